"""Amendments apply in the order in which they take effect."""

from __future__ import annotations

import pytest

from generator.subjects.rules.amendment import amendment_period, in_order, read_amendment
from generator.subjects.rules.edition import read_edition
from tests.support.subjects.records import held_back
from tests.support.subjects.rules import edition, rules_records

REPEAL = "title: Amendment\nrepeal: [1]\n"


def test_amendments_are_ordered_by_their_start_and_then_by_their_adoption():
    records = rules_records(
        {
            "2026": edition(),
            "2026--a": f"{REPEAL}adopted: 2026-02-01\neffective: 2026-07-02",
            "2026--b": f"{REPEAL}adopted: 2026-04-01\neffective: 2026-07-01",
            "2026--c": f"{REPEAL}adopted: 2026-03-01\neffective: 2026-07-01",
            "2026--d": f"{REPEAL}adopted: 2026-06-30",
        }
    )

    assert [amendment.resource.slug for amendment in in_order(records.values())] == ["d", "c", "b", "a"]


def test_an_amendment_is_not_an_edition_and_is_not_read_while_it_is_held_back():
    [record] = rules_records({"2026": REPEAL}).values()

    assert read_edition(record) is None
    assert read_amendment(record) is not None
    assert read_amendment(held_back(record)) is None


@pytest.mark.parametrize(
    ("dates", "period"),
    [
        ("adopted: 2026-03-15\neffective: 2026-07-20", "2026-03-15"),
        ("effective: 2026-07-20", "2026-07-20"),
        ("", "2026"),
    ],
)
def test_an_amendment_is_dated_by_its_adoption_its_start_or_its_file(dates: str, period: str):
    [record] = rules_records({"2026": REPEAL + dates}).values()

    assert amendment_period(read_amendment(record)).text == period
