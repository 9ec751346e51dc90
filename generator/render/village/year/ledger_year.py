"""A village's books by calendar year: which periods a year has, which it lacks, and their sums.

A year's "bill" is its page, the annual statement. "Statements" are the tables of sums that count where
ledgers are missing; see ``counted_books``.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from typing import NamedTuple

from generator.core.language import pgettext
from generator.core.values.resource import Resource
from generator.core.values.table import ZERO
from generator.read.formats.cells.units import money_factor
from generator.render.answers.answer import kept_remarks
from generator.render.answers.counted_books import (
    counted_books,
    counted_summaries,
    keeps_village_money,
    money_tables,
)
from generator.render.answers.remarks.uncounted_tables import held_back_remark
from generator.render.answers.time_spans import (
    STATEMENTS,
    bill_url,
    covered_span,
)
from generator.render.answers.year_answers import year_remarks
from generator.render.data.item_coverage import item_coverage
from generator.render.data.ledger_summary import LedgerSummary
from generator.render.data.money_sums import MoneySums
from generator.render.data.village_data import VillageData
from generator.subjects.finance.coverage import Coverage


class LedgerYear(NamedTuple):
    """One year: its published periods, oldest first, and those that are held back.

    ``url`` is the address of its bill. Where statements count, ``item`` is theirs, and ``ledgers`` is the
    year by its ledgers alone, if it has any. ``coverage`` is that of the same books over all years.
    """

    year: int
    item: str
    summaries: tuple[LedgerSummary, ...]
    held_back: tuple[Resource, ...]
    url: str
    coverage: Coverage
    ledgers: LedgerYear | None = None

    @property
    def sums(self) -> MoneySums:
        """Return what all entities received and paid out, and the words for it."""
        return MoneySums(self.summaries)


def year_url(village_data: VillageData, year: int | None = None) -> str:
    """Return the permanent address of a year; without ``year`` that of the newest, whichever it is."""
    return f"{village_data.url}year/" + (f"{year}/" if year is not None else "")


def ledger_years(village_data: VillageData) -> tuple[LedgerYear, ...]:
    """Return the years in which the village has a ledger or statements, the newest first."""
    return village_data.once(_ledger_years)


def _ledger_years(village_data: VillageData) -> tuple[LedgerYear, ...]:
    if not _has_address(village_data):
        return ()
    ledger = _ledger_item(village_data)
    books = counted_books(village_data, ledger)

    def bill(year: int, item: str, coverage: Coverage) -> LedgerYear:
        shown = counted_summaries(village_data, coverage.files(year))
        held = tuple(coverage.held_in(year))
        return LedgerYear(year, item, shown, held, bill_url(village_data, ledger, year), coverage)

    years = []
    for year in reversed(books.years):
        items = {resource.item.name for resource in (*books.files(year), *books.held_in(year))}
        if STATEMENTS in items:
            has_ledgers = any(
                resource.period.end.year == year for resource in money_tables(village_data, ledger)
            )
            ledgers = bill(year, ledger, item_coverage(village_data, ledger)) if has_ledgers else None
            years.append(bill(year, STATEMENTS, books)._replace(ledgers=ledgers))
        elif items:
            years.append(bill(year, ledger, books))
    return tuple(years)


def bill_of(village_data: VillageData, resource: Resource) -> str:
    """Return the address of the bill that counts a published ledger of money; "" for another table."""
    name = resource.item.name
    if resource.item.is_private or name != _ledger_item(village_data) or not _has_address(village_data):
        return ""
    return bill_url(village_data, name, resource.period.end.year)


def main_ledger_item(village_data: VillageData) -> str | None:
    """Return the item whose monthly rows are the village's money: the first ledger kept in 元."""
    for item in village_data.shown_items():
        if keeps_village_money(item):
            return item.name
    return None


def _ledger_item(village_data: VillageData) -> str:
    names = [name for name, resources in village_data.items.items() if resources[-1].item.is_ledger]
    return (main_ledger_item(village_data) or "") if len(names) > 1 else "".join(names)


def _has_address(village_data: VillageData) -> bool:
    """Return whether ``year/`` is free: a county may have an item of that name."""
    return "year" not in village_data.config.catalogue.versions


def span_of(village_data: VillageData, year: LedgerYear) -> str:
    """Return the published months in words."""
    if not year.summaries:
        return pgettext("date", "{year}").format(year=year.year)
    return covered_span(village_data, year.coverage, year.year)


def left_out(village_data: VillageData, year: LedgerYear) -> Iterator[str]:
    """Yield the note on what the year's sums leave out, and the doubts about them."""
    counted = [summary.resource for summary in year.summaries]
    if not counted:
        yield from map(held_back_remark, year.held_back)
        return
    yield from kept_remarks(year_remarks(village_data, counted, year.held_back))


def category_sums(summaries: Sequence[LedgerSummary], *, is_income: bool) -> list[tuple[str, Decimal]]:
    """Return one side's categories with their sums in 元 over all entities, the largest first."""
    sums: dict[str, Decimal] = {}
    for summary in MoneySums(summaries).summaries:
        factor = money_factor(summary.unit) or 1
        for (_entity, category), value in (summary.income_by if is_income else summary.expense_by).items():
            sums[category] = sums.get(category, ZERO) + factor * value
    return sorted(sums.items(), key=lambda entry: (-entry[1], entry[0]))
