"""A number is found however people part it, in one text and over neighbouring cells."""

from __future__ import annotations

import random
from collections.abc import Sequence
from itertools import accumulate, pairwise

import pytest

from generator.privacy.detectors.detect_personal_data import detect, detect_row
from generator.privacy.detectors.joined_numbers import rejoined_lines
from tests.support.privacy.generators import MAKERS


def cut(kind: str, lengths: Sequence[int]) -> list[str]:
    """Return a number of a kind in pieces of these lengths."""
    number = MAKERS[kind](random.Random(repr(lengths)))
    assert len(number) == sum(lengths)
    return [number[start:end] for start, end in pairwise(accumulate(lengths, initial=0))]


@pytest.mark.parametrize("lengths", [(3, 4, 4), (3, 8), (7, 4), (3, 3, 5), (1, 10)])
def test_a_mobile_number_in_usual_pieces_is_found_by_itself(lengths: tuple[int, ...]):
    text = " ".join(cut("mobile", lengths))

    # A hit that ended sooner would leave figures to be read.
    assert [(hit.kind, hit.start, hit.end) for hit in detect(text)] == [("mobile", 0, len(text))]


@pytest.mark.parametrize(
    "lengths",
    [(4, 4, 3), (4, 3, 4), (5, 6), (6, 5), (3, 5, 3), (2, 9), (3, 2, 2, 2, 2), (3, 2, 3, 3), (3, 4, 2, 2)],
)
def test_a_mobile_number_in_odd_pieces_is_found_where_the_words_say_telephone(lengths: tuple[int, ...]):
    assert [hit.kind for hit in detect("电话 " + " ".join(cut("mobile", lengths)))] == ["mobile"]


@pytest.mark.parametrize("letters", ["TEL", "WX", "VX", "V", "QQ", "T", "M", "P", "MOB", "PH"])
def test_a_mobile_number_is_found_behind_letters_that_say_telephone(letters: str):
    (number,) = cut("mobile", (11,))

    assert [hit.kind for hit in detect(f"{letters}{number}")] == ["mobile"]
    assert detect(f"LK{number}") == []


@pytest.mark.parametrize("letters", ["NO", "CARD", "ZH"])
def test_a_card_is_found_behind_letters_that_say_number(letters: str):
    (number,) = cut("card", (19,))

    assert [hit.kind for hit in detect(f"{letters}{number}")] == ["bank-card"]
    assert detect(f"LK{number}") == []


@pytest.mark.parametrize("line", ["6234 5678", "623 5678", "62345678", "6235678"])
def test_a_line_without_its_area_is_found_where_the_words_say_telephone(line: str):
    assert [hit.kind for hit in detect(f"电话 {line}")] == ["landline"]


@pytest.mark.parametrize(("grade", "end"), [("43", 20), ("93", 18), ("49", 18)])
def test_the_number_of_a_disability_card_is_a_hit_to_its_last_figure(grade: str, end: int):
    numbers = (MAKERS["id"](random.Random(seed)) for seed in range(99))
    number = next(number for number in numbers if number.isdigit())

    assert [(hit.start, hit.end) for hit in detect(number + grade)] == [(0, end)]


@pytest.mark.parametrize(
    ("heading", "kind", "lengths"),
    [
        *(("身份证号", "old", lengths) for lengths in ((6, 6, 3), (6, 9), (12, 3))),
        *(("卡号", "card", lengths) for lengths in ((4, 4, 4, 4, 3), (6, 13), (8, 11), (10, 9), (6, 6, 7))),
        *(("电话", "mobile", lengths) for lengths in ((3, 4, 4), (3, 8), (7, 4))),
    ],
)
def test_a_number_cut_over_cells_is_found_in_all_of_them(heading: str, kind: str, lengths: tuple[int, ...]):
    pieces = cut(kind, lengths)

    hits = detect_row([(heading, piece) for piece in pieces])

    assert [index for index, _hit in hits] == list(range(len(pieces)))


@pytest.mark.parametrize("heading", ["身份证后四位", "身份证尾号"])
def test_the_last_figures_of_an_identity_number_are_found_in_their_own_column(heading: str):
    assert [hit.kind for hit in detect("204X", heading)] == ["masked-id"]
    assert detect("204X", "型号") == []


def test_a_plate_with_only_two_figures_is_one():
    assert [hit.kind for hit in detect("渝" + "AB1" + "C2D")] == ["plate"]


@pytest.mark.parametrize("kind", ["permit", "foreigner"])
def test_a_residence_permit_cut_over_cells_is_found_in_all_of_them(kind: str):
    hits = detect_row([("备注", piece) for piece in cut(kind, (6, 8, 4))])

    assert [(index, hit.kind) for index, hit in hits] == [(index, "residence-permit") for index in range(3)]


def test_a_mobile_number_that_wraps_in_a_narrow_cell_is_rejoined():
    pieces = cut("mobile", (5, 5, 1))

    lines = rejoined_lines("\n".join(["电话", "备注", "甲", *pieces]))

    assert (4, "".join(pieces)) in lines
