"""A count never becomes a candidate, and a person never becomes a count, without a question."""

from __future__ import annotations

import pytest

from generator.read.documents.document_file import read_published_document
from tests.support.elections import read_election_text as read

ENGLISH = ("Mara Lind", "Tom Reed")
CHINESE = ("王建国", "李秀英")
STATIONS = "Station,Mara Lind,Tom Reed\nSchool,198,120\nHall,223,131\n"


def rivals_of(label: str) -> tuple[str, str]:
    return ENGLISH if label.isascii() else CHINESE


def in_rows(label: str, votes: int, result: str = "") -> str:
    first, second = rivals_of(label)
    return f'Name,Votes,Result\n{first},421,\n{second},251,\n"{label}",{votes},{result}\n'


def in_columns(label: str, school: int, hall: int) -> str:
    first, second = rivals_of(label)
    return f'Station,{first},{second},"{label}"\nSchool,198,120,{school}\nHall,223,131,{hall}\n'


def names(text: str, file: str = "2026.csv") -> list[str]:
    _head, parts, findings = read(text, file)
    assert findings == [], text
    return list(parts["候选人"].column("姓名"))


def questions(text: str, file: str = "2026.csv") -> list[tuple[int, str]]:
    return [(finding.place.line, finding.code) for finding in read(text, file)[2]]


@pytest.mark.parametrize("label", ["On the roll", "Spoilt (Village Hall)"])
def test_a_known_count_is_not_a_candidate(label: str):
    assert names(in_rows(label, 829)) == list(rivals_of(label))
    assert names(in_columns(label, 437, 392)) == list(rivals_of(label))


@pytest.mark.parametrize(
    ("label", "half"),
    [("Wrongly Filled", 5), ("Votes for Ed Lake", 40)],
)
def test_a_doubtful_label_is_questioned_until_it_has_a_result(label: str, half: int):
    assert questions(in_rows(label, 2 * half)) == [(4, "candidate-or-count")]
    assert questions(in_columns(label, half, half)) == [(1, "candidate-column")]
    assert label in names(in_rows(label, 2 * half, "not elected"))
    assert label in names(in_columns(f"{label} (not elected)", half, half))


def test_only_the_column_that_exceeds_all_votes_is_questioned():
    (finding,) = read("投票站,箱内点出,顾为民,陶艳玲\n村部,310,182,121\n小学,244,139,98\n")[2]

    assert "箱内点出" in finding.message
    assert "顾为民" not in finding.message


def test_the_first_label_that_the_question_offers_fits_a_count_of_ballots():
    (finding,) = read(in_rows("箱内点出", 690))[2]
    offered = finding.hint.partition("如「")[2].partition("」")[0]

    assert names(in_rows(offered, 690)) == list(CHINESE)


@pytest.mark.parametrize("label", ["BLANK, Ann", "王有数"])
def test_a_name_beside_a_word_of_counts_is_a_candidate(label: str):
    assert names(in_rows(label, 91))[-1] == label


def test_an_unusual_name_is_not_questioned_even_in_a_landslide():
    half = 4
    name = "高兴"
    assert names(in_rows(name, 2 * half))[-1] == name
    assert names(in_columns(name, half, half))[-1] == name


def test_a_name_is_questioned_if_its_votes_are_a_sum_that_beats_the_winner():
    text = "Name,Votes,Result\nMara Lind,421,elected\nTom Reed,251,\nAnn Lee,672,\n"

    assert questions(text) == [(4, "candidate-or-count")]


def test_more_votes_than_voters_are_left_to_the_checks():
    tally = "Name,Votes,Result\nMara Lind,342,elected\nTom Reed,2230,\n"

    assert questions(tally) == [(3, "candidate-or-count")]
    assert questions(f"{tally}Ballots cast,571,\n") == []


def test_a_write_in_who_is_named_in_a_remark_is_not_dropped():
    tally = "姓名,得票,说明\n王建国,421,\n另选他人,9,{}\n"

    assert questions(tally.format("张小明")) == [(3, "candidate-or-count")]
    assert "张小明5票、李四4票" in read(tally.format("张小明5票、李四4票"))[0].texts["说明"][0]


@pytest.mark.parametrize(
    ("text", "question"),
    [
        (f"{STATIONS}Whole village,418,249\n", (4, "row-doubt")),
        (
            "Station,Name,Votes\nA,Ann,40\nA,Bo,9\nB,Ann,30\nB,Bo,8\nBoth,Ann,70\nBoth,Bo,71\n",
            (6, "row-doubt"),
        ),
        ("Name,Station 1,Station 2,Both stations\nAnn,40,30,70\nBo,9,8,71\n", (3, "station-sum")),
    ],
)
def test_a_wrong_total_is_not_added_as_a_station(text: str, question: tuple[int, str]):
    assert questions(text) == [question]


def test_a_published_tally_keeps_its_figures_and_gets_a_note():
    _head, parts, findings = read(in_rows("Stayed home", 9), reader=read_published_document)

    assert list(parts["候选人"].column("得票")) == [421, 251, 9]
    assert [finding.code for finding in findings] == ["shown-error"]


@pytest.mark.parametrize(
    ("file", "text"),
    [
        ("2026.csv", "Name,Votes\nAnn,686 votes Elected\nBo,1\n"),
        ("2026.yaml", "candidates: {Ann: 686, Bo: 1, Total: 687}\n"),
    ],
)
def test_votes_are_read_with_a_unit_and_from_a_bare_list(file: str, text: str):
    _head, parts, findings = read(text, file)

    assert (parts["候选人"].keys(("姓名", "得票")), findings) == ([("Ann", 686), ("Bo", 1)], [])


def test_a_finding_in_a_bare_list_has_its_line():
    assert questions("- {name: Ann, votes: 686}\n- {name: Bo, votes: many}\n", "2026.yaml") == [
        (2, "cell-type")
    ]
