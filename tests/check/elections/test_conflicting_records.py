"""Two records of one vote agree, and records of different votes need not."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.pages.drawing import SmallCounty

FIRST = "election/2026-09-20.csv"
SECOND = "election/2026-09-20--2.csv"
TALLY = "Registered voters,812\nname,post,votes,result\nAnn,Chair,421,elected\nBen,Chair,251,not elected\n"
SWAPPED = TALLY.replace("Ann", "X").replace("Ben", "Ann").replace("X", "Ben")
OTHERS = TALLY.replace("Ann", "Cal").replace("Ben", "Dee")
CODES = ("election-conflict", "shown-error")


def conflicts(county: SmallCounty) -> list[list[str]]:
    records = county.book().items["election"]
    return [[finding.code for finding in record.findings if finding.code in CODES] for record in records]


@pytest.fixture
def county(tmp_path: Path) -> SmallCounty:
    small = SmallCounty(tmp_path)
    small.put(FIRST, TALLY)
    return small


@pytest.mark.parametrize(
    "text",
    [
        SWAPPED,
        OTHERS,
        TALLY.replace("251", "215"),
        TALLY.replace("812", "821"),
        f"Corrected result\n{SWAPPED}",
        "姓名,职务,结果\nBen,主任,当选\n",
    ],
)
def test_both_of_two_new_records_that_disagree_are_stopped(county: SmallCounty, text: str):
    county.put(SECOND, text)

    assert conflicts(county) == [["election-conflict"], ["election-conflict"]]


@pytest.mark.parametrize(
    ("path", "text"),
    [
        (SECOND, TALLY),
        (SECOND, "name,post,result\nAnn,Chair,elected\n"),
        (SECOND, SWAPPED.replace("Chair", "Member")),
        (
            SECOND,
            f"Runoff result\n{SWAPPED}".replace("name,", "round,name,")
            .replace("\nBen", "\nrunoff,Ben")
            .replace("\nAnn", "\nrunoff,Ann"),
        ),
        (SECOND, f"Supervisory committee election result\n{OTHERS}"),
        (SECOND, f"Cooperative election result\n{SWAPPED.replace('812', '700')}"),
        ("election/2026-09-21.csv", SWAPPED),
    ],
    ids=["equal", "winners only", "post", "round", "other body", "other voters", "date"],
)
def test_records_that_agree_or_are_of_different_votes_pass(county: SmallCounty, path: str, text: str):
    county.put(path, text)

    assert [record.errors for record in county.book().items["election"]] == [[], []]


@pytest.mark.parametrize(
    ("published", "codes"),
    [([FIRST], [[], ["election-conflict"]]), ([FIRST, SECOND], [["shown-error"], ["shown-error"]])],
)
def test_a_published_record_stays_online(county: SmallCounty, published: list[str], codes: list[list[str]]):
    county.put(SECOND, SWAPPED)
    county.log_as_published(*published)

    assert conflicts(county) == codes
