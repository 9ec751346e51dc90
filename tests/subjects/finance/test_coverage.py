"""Each month of a village's books is published, empty, held back or missing."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from functools import cache

import pytest

from generator.core.values.period import Period, read_stem
from generator.core.values.resource import Resource
from generator.subjects.finance.coverage import Coverage, entries_outside, month_of
from tests.support.subjects.ledgers import july, ledger_of, opening, payment
from tests.support.subjects.records import read_records


@cache
def any_ledger() -> Resource:
    return july(opening(900)).resource


def filed_as(stem: str) -> Resource:
    period, slug = read_stem(stem)
    return replace(any_ledger(), period=period, slug=slug, path=stem)


def coverage_of(*published: str, held: Sequence[str] = (), empty: Sequence[str] = ()) -> Coverage:
    return Coverage(list(map(filed_as, published)), list(map(filed_as, held)), list(map(read_stem, empty)))


def test_a_year_covers_its_published_and_empty_months():
    coverage = coverage_of("2025-12", "2026Q1", "2026-06", held=["2026-05"], empty=["2026-04", "2027-01"])

    assert coverage.months(2026) == {1, 2, 3, 4, 6}
    assert coverage.years == [2025, 2026, 2027]


def test_a_month_with_a_held_back_file_is_not_complete():
    coverage = coverage_of("2026-01", "2026-02", held=["2025-01", "2026-02--2"])

    assert coverage.complete_months(2026) == {1}


def test_a_file_of_several_months_is_listed_once():
    coverage = coverage_of("2026Q1", "2026-04", "2026-12")

    assert [file.stem for file in coverage.files(2026)] == ["2026Q1", "2026-04", "2026-12"]
    assert [file.stem for file in coverage.files(2026, [4, 3])] == ["2026Q1", "2026-04"]


def test_a_period_with_a_file_is_not_empty_whatever_is_declared():
    coverage = coverage_of("2026-02", held=["2026-04"], empty=["2026Q1", "2026-03", "2026-04"])

    assert coverage.empty == [Period.parse("2026-03")]


def test_an_empty_quarter_includes_its_empty_months():
    assert coverage_of("2026-03", empty=["2026-05", "2026Q2"]).empty == [Period.parse("2026Q2")]


@pytest.mark.parametrize(
    ("declared", "months"),
    [(["2026-02--east"], set()), (["2026-02--east", "2026-02--west"], {2}), (["2026-02"], {2})],
)
def test_a_month_is_empty_only_if_every_book_of_the_month_before_is(declared: list[str], months: set[int]):
    coverage = coverage_of("2025-12--east", "2026-01--east", "2026-01--west", "2026-03--east", empty=declared)

    assert coverage.empty_months(2026) == months


def test_a_quiet_time_runs_through_adjoining_empty_periods_only():
    coverage = coverage_of("2025-11", "2026-04", empty=["2025-12", "2026Q1", "2026-06"])

    assert coverage.quiet_until(date(2025, 11, 30)) == date(2026, 3, 31)
    assert coverage.quiet_until(date(2025, 11, 29)) == date(2025, 11, 29)
    assert coverage.quiet_since(date(2026, 4, 1)) == date(2025, 12, 1)
    assert coverage.quiet_since(date(2026, 4, 2)) == date(2026, 4, 2)


@pytest.mark.parametrize(
    ("later", "empty", "is_joined"),
    [
        ("2026-02", [], True),
        ("2026-03", [], False),
        ("2026-03", ["2026-02"], True),
        ("2026-04", ["2026-02"], False),
        ("2026-04", ["2026-03"], False),
    ],
)
def test_two_periods_join_unless_a_month_between_them_is_missing(
    later: str, empty: list[str], is_joined: bool
):
    coverage = coverage_of("2026-01", later, empty=empty)

    assert coverage.joins(Period.parse("2026-01"), Period.parse(later)) is is_joined


def test_a_dated_ledger_can_be_divided_into_months():
    assert coverage_of("2026Q1", "2026Q2").summable_months([1, 2, 3, 4], [2026]) == {1, 2, 3, 4}


@pytest.mark.parametrize(("years", "months"), [([2026], {1, 2, 3}), ([2025, 2026], set())])
def test_a_statement_counts_with_all_of_its_months_or_not_at_all(years: list[int], months: set[int]):
    text = "行次,主体,类别,项目,金额\n1,村集体,收入,合计,70\n"
    statements = read_records({f"finance_summary/{stem}.csv": text for stem in ("2025", "2026Q1", "2026Q2")})

    assert Coverage(statements).summable_months([1, 2, 3, 4], years) == months


def test_an_entry_counts_in_the_nearest_month_of_the_period_that_booked_it():
    days = ["2025-12-31", "2026-01-31", "2026-02-01", "2026-03-31", "2026-04-01"]
    rows = [payment(day, amount) for amount, day in enumerate(days, 11)]
    [file] = ledger_of({"2026Q1": [opening(900), *rows]}).files.values()

    assert list(map(month_of, file.entries)) == [1, 1, 2, 3, 3]
    assert [entry.amount for entry in entries_outside(file, {1, 2}, with_passing=False)] == [14, 15]
    assert entries_outside(file, {1, 2, 3}, with_passing=False) == []
