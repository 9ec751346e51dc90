"""Contracts far below the price of like things."""

from __future__ import annotations

import pytest

from generator.audit.flags.land.low_rent import LowRent
from tests.support.flags.books import books_of
from tests.support.flags.registers import table
from tests.support.flags.sums import decision, outcome, village


def ponds(*prices, first="鱼塘"):
    rows = ({"标的": f"{at}组鱼塘" if at else first, "单价": price} for at, price in enumerate(prices))
    return table("contracts/2026", *rows, 承包方="养殖户", 数量=10, 计量单位="亩")


CASES = {
    "under half": (ponds(200, 700, 900), ["flag 6000"]),
    "half": (ponds(400, 700, 900), []),
    "too few": (ponds(200, 800), []),
    "another kind": (ponds(200, 700, 900, first="荒坡"), []),
    "decided": (ponds(200, 700, 900) | decision("2026-01-05", "同意", "合同 2020-01"), []),
}


@pytest.mark.parametrize("case", CASES)
def test_a_rent_is_held_against_like_things_of_its_village(case, tmp_path):
    files, *entries, expected = CASES[case]

    assert outcome(LowRent(), village(tmp_path, files, *entries)) == expected


def test_a_lone_contract_is_held_against_the_other_villages(tmp_path):
    villages = [books_of(tmp_path, ponds(200)), books_of(tmp_path, ponds(700, 800, 900), slug="bei")]
    facts = [fact for books in villages for fact in LowRent().facts(books)]

    assert [(flag.village, flag.amount) for flag in LowRent().compare(facts, villages[0].config)] == [
        ("xi", 6000)
    ]


def test_the_example_of_its_page_holds(tmp_path):
    (flag,) = LowRent().find(village(tmp_path, *CASES["under half"][:-1]))

    assert LowRent.example.endswith(flag.message)
