"""What paid-in-two-villages asks about, and what it takes for a coincidence."""

from __future__ import annotations

from decimal import Decimal

import pytest

from generator.audit.flags.lists.two_villages import PaidInTwoVillages
from tests.support.flags.books import books_of
from tests.support.flags.registers import subsidies

CLAIM = "一组,向某乙,4.37"


def farmland(*rows):
    return subsidies("2026--farmland", *rows)


def flags_of(root, *villages):
    rule = PaidInTwoVillages()
    books = [
        books_of(root, {}, private=lists, slug=slug) for slug, lists in zip("abcd", villages, strict=False)
    ]
    return list(
        rule.compare([fact for village_books in books for fact in rule.facts(village_books)], books[0].config)
    )


def test_each_village_gets_a_flag_with_both_rows_and_without_the_name(tmp_path):
    other = subsidies("2026Q2--farmland-2", "一组,田某甲,3", "五组,向某乙,4.370")

    flags = flags_of(tmp_path, farmland(CLAIM), other)

    places = [[(row.village, row.line) for row in flag.rows] for flag in flags]
    assert places == [[("a", 2), ("b", 3)], [("b", 3), ("a", 2)]]
    assert {flag.amount for flag in flags} == {Decimal("480.70")}
    assert "向某乙" not in repr(flags)


HONEST = {
    "another area": [farmland(CLAIM), farmland("一组,向某乙,4.38")],
    "another name": [farmland(CLAIM), farmland("一组,向某丙,4.37")],
    "a round area": [farmland("一组,向某乙,4.5")] * 2,
    "another year": [farmland(CLAIM), subsidies("2025--farmland", CLAIM)],
    "another scheme": [farmland(CLAIM), subsidies("2026--paddy-rice", CLAIM)],
    "a recovery": [farmland(CLAIM), subsidies("2026--recovered--farmland", CLAIM)],
    "one village": [farmland(CLAIM) | subsidies("2026--farmland-2", CLAIM)],
    "a common name": [farmland(f"一组,向某乙,{area}") for area in ("4.37", "4.37", "2", "3")],
    "a common area": [farmland(*(f"一组,向某{name},4.37" for name in "甲乙丙丁")), farmland(CLAIM)],
}


@pytest.mark.parametrize("case", HONEST)
def test_a_coincidence_is_not_flagged(tmp_path, case):
    assert flags_of(tmp_path, *HONEST[case]) == []


def test_an_answer_outlasts_renumbering_but_not_a_change_of_person(tmp_path):
    first = flags_of(tmp_path, farmland(CLAIM), farmland(CLAIM))[0]
    moved = flags_of(tmp_path, farmland("一组,田某甲,3.11", CLAIM), farmland(CLAIM))[0]
    renamed = flags_of(tmp_path, *[farmland("一组,向某丙,4.37")] * 2)[0]

    assert first.id == moved.id == renamed.id
    assert first.digest == moved.digest != renamed.digest
