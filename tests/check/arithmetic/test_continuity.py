"""Continuity: money that an account held is in the next table, with its sum, or somebody is told."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from generator.check.arithmetic.continuity import continuity
from generator.check.registry import check_sequence
from generator.core.values.finding import Finding
from generator.core.values.period import Period
from generator.core.values.resource import PrivateList, Resource
from tests.support.checks.ledgers import BANK, CASH, GROUP, file_of, ledger
from tests.support.counties import changed, verdict_on, written


def continuity_findings(resources: list[Resource], *nil: str) -> list[str]:
    """Return what is found as file:line:code."""
    declared = {(Period.parse(stem.partition("--")[0]), stem.partition("--")[2]) for stem in nil}
    return [line_of(finding) for finding in continuity(resources, declared)]


def line_of(finding: Finding) -> str:
    return f"{finding.place.file.removesuffix('.csv')}:{finding.place.line or ''}:{finding.code}"


BOTH, ONE = {BANK: "100", CASH: "5"}, {BANK: "100"}


@pytest.mark.parametrize(
    ("months", "nil", "expected"),
    [
        # What goes on as it was.
        ({"2026-01": BOTH, "2026-02": BOTH}, [], []),
        ({"2025-12": BOTH, "2026-01": BOTH}, [], []),
        ({"2026-01": {BANK: "100", CASH: "0"}, "2026-02": ONE}, [], []),
        # An account with money is not there any more: told once, and over every kind of pause.
        (
            {"2026-01": BOTH, "2026-02": ONE, "2026-03": ONE},
            [],
            ["2026-02::balance-missing", "2026-03::balance-missing"],
        ),
        ({"2025-12": BOTH, "2026-01": ONE}, [], ["2026-01::balance-missing"]),
        ({"2026-01": BOTH, "2026-03": ONE}, ["2026-02"], ["2026-03::balance-missing"]),
        ({"2026-01": BOTH, "2026-03": ONE}, [], ["2026-03::balance-missing"]),
        # It comes back with what it had, or with something else.
        ({"2026-01": BOTH, "2026-02": ONE, "2026-03": BOTH}, [], ["2026-02::balance-missing"]),
        (
            {"2026-01": BOTH, "2026-02": ONE, "2026-03": {BANK: "100", CASH: "4"}},
            [],
            ["2026-02::balance-missing", "2026-03:3:continuity"],
        ),
        # Another balance is an error, except where nobody knows what happened in between.
        ({"2026-01": ONE, "2026-02": {BANK: "90"}}, [], ["2026-02:2:continuity"]),
        ({"2026-01": ONE, "2026-03": {BANK: "90"}}, ["2026-02"], ["2026-03:2:continuity"]),
        ({"2026-01": ONE, "2026-03": {BANK: "90"}}, [], []),
        # Money from an account that nobody knew, and one that only has another name now.
        ({"2026-01": ONE, "2026-02": BOTH}, [], ["2026-02:3:balance-unknown"]),
        ({"2026-01": ONE, "2026-03": BOTH}, [], []),
        ({"2026-01": BOTH, "2026-02": {BANK: "100", GROUP: "5"}}, [], ["2026-02:3:balance-renamed"]),
        # The files of one month are one: accounts move between them, and each goes on in its own.
        ({"2026-01": BOTH, "2026-02--bank": ONE, "2026-02--cash": {CASH: "5"}}, [], []),
        ({"2026-01--bank": ONE, "2026-01--cash": {CASH: "5"}, "2026-02": BOTH}, [], []),
        ({"2026-01": BOTH, "2026-02--bank": ONE}, [], ["2026-02--bank::balance-missing"]),
        (
            {"2026-01": ONE, "2026-01--mill": {BANK: "7"}, "2026-02": ONE, "2026-02--mill": {BANK: "7"}},
            [],
            [],
        ),
        ({"2026-01": ONE, "2026-01--mill": {BANK: "7"}, "2026-02": ONE}, [], ["2026-02::balance-missing"]),
        ({"2026-01": ONE, "2026-01--mill": {BANK: "7"}, "2026-02": ONE}, ["2026-02--mill"], []),
    ],
)
def test_no_money_comes_or_goes_between_periods(
    months: dict[str, dict[str, str]], nil: list[str], expected: list[str]
):
    assert (
        continuity_findings([ledger(stem, accounts) for stem, accounts in months.items()], *nil) == expected
    )


def test_an_account_that_is_left_out_is_named_with_its_sum_and_its_period():
    (finding,) = continuity([ledger("2026-01", BOTH), ledger("2026-02", ONE)], ())

    assert finding.message == "村委会 现金：2026年1月期末（第 3 行）有 5.00，本表没有接着写"


def test_an_account_that_is_published_for_the_first_time_says_so():
    months = [ledger("2026-01", ONE), ledger("2026-02", ONE)]

    assert continuity_findings([*months, ledger("2026-02--group", {GROUP: "9"}, "期初")]) == []
    assert continuity_findings([*months, ledger("2026-02--group", {GROUP: "9"})]) == [
        "2026-02--group:2:balance-unknown"
    ]


def test_a_held_back_table_is_compared_with_nothing_and_its_accounts_are_not_missed():
    wrong = ledger("2026-02", {BANK: "一百"})

    assert wrong.is_held_back
    assert (
        continuity_findings([ledger("2026-01", BOTH), wrong, ledger("2026-03", {BANK: "90", CASH: "5"})])
        == []
    )
    assert continuity_findings([ledger("2026-01", BOTH), wrong, ledger("2026-03", ONE)]) == [
        "2026-03::balance-missing"
    ]


def test_a_list_that_was_forgotten_has_lost_no_money():
    forgotten = replace(ledger("2026-02", {}), private_list=PrivateList(is_forgotten=True))

    assert (
        continuity_findings([ledger("2026-01", BOTH), forgotten, ledger("2026-03", {BANK: "90", CASH: "5"})])
        == []
    )


def test_accounts_that_a_later_version_tells_apart_by_other_columns_are_not_compared():
    before, after = ledger("2026-01", BOTH), ledger("2026-02", {BANK: "90"})
    laws = {**after.item.written_checks, "running_balance": {"by": ["账户"]}, "continuity": {"by": ["账户"]}}
    after = replace(after, item=replace(after.item, written_checks=laws))

    assert list(check_sequence([before, after], ())) == []


STATEMENTS = {
    "special_funds": ("X01,村集体,修路,县财政,修路,{0},0,0,{0},", "X02,村集体,修渠,县财政,修渠,{0},0,0,{0},"),
    "operating_funds": ("J01,村集体,办公,财政,{0},0,0,0,{0},", "J02,村集体,会议,财政,{0},0,0,0,{0},"),
    "assist_government": ("1,巡护,林业局,文,0,{0},0,0,{0},0,好", "2,普查,统计局,文,0,{0},0,0,{0},0,好"),
}


@pytest.mark.parametrize("name", STATEMENTS)
def test_no_fund_comes_or_goes_between_quarters(name: str):
    first, second = STATEMENTS[name]
    both = file_of(name, "2025Q4", [first.format("8.00"), second.format("3.00")])

    def next_with(*rows: str) -> list[str]:
        return continuity_findings([both, file_of(name, "2026Q1", list(rows))])

    assert next_with(first.format("8.00"), second.format("3.00")) == []
    assert next_with(first.format("8.00")) == ["2026Q1::balance-missing"]
    assert next_with(first.format("8.00"), second.format("2.00")) == ["2026Q1:3:continuity"]
    third = second.replace("X02", "X03").replace("J02", "J03").replace("2,普查", "3,统计")
    assert next_with(first.format("8.00"), second.format("3.00"), third.format("9")) == [
        "2026Q1:4:balance-unknown"
    ]


def test_a_finding_on_a_series_of_persons_gives_only_the_line():
    rows = ["A-0001,2025-01-04,V003,期初,转入,,,12.0,,", "A-0002,2025-01-04,V012,期初,转入,,,7.0,,"]
    later = ["A-0003,2026-01-01,V003,上年结转,结余,,,12.0,,"]
    both = [file_of("volunteer_bank", "2025", rows), file_of("volunteer_bank", "2026", later)]

    (finding,) = continuity(both, ())

    assert finding.message == "2025年期末（第 3 行）有 7.00，本表没有接着写"


def test_a_month_that_starts_from_another_balance_is_held_back_and_the_next_is_not(county: Path):
    village = "content/dong/xi"
    header = (county / f"{village}/finance/2026-02.csv").read_text(encoding="utf-8").split("\n")[0]
    rows = "001,2026-03-01,,上月结转,村集体,银行,上月结转,,,11479.50,\n"
    rows += "002,2026-03-01,,上月结转,村集体,现金,上月结转,,,150.00,\n"
    written(county, f"{village}/finance/2026-03.csv", f"{header}\n{rows}")
    changed(county, f"{village}/finance/2026-02.csv", ("250.00", "260.00"), ("150.00", "160.00"))

    assert verdict_on(county).held_back == [f"{village}/finance/2026-02.csv"]

    # Declared 本期无 in the register, the month carries what January closed with.
    (county / village / "finance/2026-02.csv").unlink()
    changed(county, f"{village}/publications.csv", ("2026-02,1,公开", "2026-02,1,本期无"))
    assert verdict_on(county).held_back == [f"{village}/finance/2026-03.csv"]


def test_claims_and_gifts_do_not_vanish_either():
    owed = "Z01,村集体,应收款,承包户,旧欠,{},0.00,0.00,{},,"
    given = "K01,村集体,2026-01-15,乡亲会,助学款,元,{},0.00,0.00,{},0.00,"
    for name, row in (("debts", owed), ("donations", given)):
        other = row.format(5, 5).replace("01,", "02,", 1)
        before = file_of(name, "2026Q1", [row.format(300, 300), other])

        assert continuity_findings([before, file_of(name, "2026Q2", [row.format(300, 300), other])]) == []
        assert continuity_findings([before, file_of(name, "2026Q2", [other])]) == ["2026Q2::balance-missing"]
        assert continuity_findings([before, file_of(name, "2026Q2", [row.format(30, 30), other])]) == [
            "2026Q2:2:continuity"
        ]
