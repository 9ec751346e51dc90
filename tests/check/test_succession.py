"""Succession: what merged and split villages closed with is what the new ones open with, all told."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest

from generator.check.reports.county_check import check_county
from generator.check.succession import succession_findings, successions
from generator.core.values.resource import Package, Resource
from generator.core.values.village import Village
from tests.support.checks.ledgers import BANK, CASH, ledger
from tests.support.checks.small import VILLAGE
from tests.support.counties import AS_OF, EXAMPLES, county_at

LAST, FIRST = date(2026, 2, 28), date(2026, 3, 1)


def old(slug: str, *successors: str) -> Village:
    return replace(VILLAGE, slug=slug, name=slug, valid_to=LAST, successors=successors)


def new(slug: str, since: date | None = FIRST) -> Village:
    return replace(VILLAGE, slug=slug, name=slug, valid_from=since)


@pytest.mark.parametrize(
    ("villages", "expected"),
    [
        ([old("a", "c"), old("b", "c"), new("c")], [("ab", "c")]),
        ([old("a", "b", "c"), new("b"), new("c")], [("a", "bc")]),
        ([old("a", "c"), old("b", "c", "d"), new("c"), new("d")], [("ab", "cd")]),
        ([old("a", "c"), old("b", "d"), new("c"), new("d")], [("a", "c"), ("b", "d")]),
        ([old("a", "c"), new("c", None)], []),
        ([old("a", "gone")], []),
        ([new("a"), new("b")], []),
    ],
)
def test_villages_that_share_a_successor_are_looked_at_together(
    villages: list[Village], expected: list[tuple[str, str]]
):
    pairs = [
        ("".join(v.slug for v in closed), "".join(v.slug for v in heirs))
        for closed, heirs in successions(villages)
    ]

    assert pairs == expected


def package(slug: str, *tables: Resource) -> Package:
    return Package(replace(VILLAGE, slug=slug, name=slug), tables, (), ())


@pytest.mark.parametrize(
    ("heirs", "expected"),
    [
        ([{BANK: "150", CASH: "5"}], []),
        ([{BANK: "155"}], []),
        ([{BANK: "100"}, {BANK: "55"}], []),
        ([{BANK: "150"}], ["期初结余合计 150.00，a、b撤销时的期末结余合计 155.00"]),
        ([{BANK: "100"}, {BANK: "56"}], ["期初结余合计 156.00，a、b撤销时的期末结余合计 155.00"]),
        ([{BANK: "一百"}], []),
    ],
)
def test_the_new_villages_open_with_all_that_the_old_ones_had(
    heirs: list[dict[str, str]], expected: list[str]
):
    closed = [
        package("a", ledger("2026-01", {BANK: "7"}), ledger("2026-02", {BANK: "100"})),
        package("b", ledger("2026-02", {BANK: "50", CASH: "5"})),
    ]

    findings = succession_findings(
        closed, [package("c", ledger("2026-03", opening, "期初")) for opening in heirs]
    )

    assert [finding.message for finding in findings] == expected


def test_after_a_missing_month_nobody_knows():
    closed = [package("a", ledger("2026-01", {BANK: "7"}))]

    assert list(succession_findings(closed, [package("c", ledger("2026-03", {BANK: "1"}))])) == []


def test_check_tells_of_it_whichever_of_the_villages_is_asked_for(tmp_path: Path):
    root = county_at(tmp_path, EXAMPLES / "bad/balance-handed-on")

    for below in ([], ["content/dong/xin"]):
        findings = check_county(root, as_of=AS_OF, workers=1, below=below).findings
        assert "balance-handed-on" in [finding.code for finding in findings]
