"""Compares a year with the same months of the year before, by the dates of their entries."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from generator.core.language import _, join_list, translate_term
from generator.core.values.period import Period
from generator.render.answers.counted_books import counted_summaries
from generator.render.answers.ledger_payments import file_of
from generator.render.answers.remarks.caveats import entities_of, is_beyond_doubt
from generator.render.data.money_sums import MoneySums
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import day
from generator.subjects.finance.coverage import Coverage, entries_outside
from generator.subjects.finance.totals import SIDES


class YearComparison(NamedTuple):
    """The sums of two years over the same ``months``, by side and in 元. ``words`` names the sums.

    Both years have published the ``common`` months. A common month is not compared if its books are in
    doubt, or belong to different entities.
    """

    common: set[int]
    months: set[int]
    words: MoneySums
    now: Mapping[str, Decimal]
    before: Mapping[str, Decimal]


def compare_with_last_year(village_data: VillageData, coverage: Coverage, year: int) -> YearComparison:
    """Return the comparison that every page and answer shows."""
    return village_data.once(_compare, coverage, year)


def _compare(village_data: VillageData, coverage: Coverage, year: int) -> YearComparison:
    years = (year, year - 1)
    months = coverage.summable_months(village_data.once(comparable_months, coverage, *years), years)
    now, before = (
        counted_summaries(village_data, coverage.files(compared_year, months)) for compared_year in years
    )
    return YearComparison(
        common=_common_months(village_data, coverage, *years),
        months=months if now or before else set(),
        words=MoneySums((*before, *now)),
        now=_totals(village_data, MoneySums(now, beside=before), months),
        before=_totals(village_data, MoneySums(before, beside=now), months),
    )


def _totals(village_data: VillageData, sums: MoneySums, months: set[int]) -> dict[str, Decimal]:
    totals = {side: sums.total(side) for side in SIDES}
    for summary in sums.summaries:
        file = file_of(village_data, summary.resource)
        for entry in entries_outside(file, months, with_passing=sums.is_neutral):
            totals["income" if entry.is_income else "expense"] -= entry.amount * file.yuan_per_unit
    return totals


def finished_months(village_data: VillageData, coverage: Coverage, year: int) -> set[int]:
    """Return the months of a year that the books cover to the last day, with nothing held back."""
    unfinished = (file.period.months for file in coverage.files(year) if not village_data.is_whole(file))
    return coverage.complete_months(year).difference(*unfinished)


def _common_months(village_data: VillageData, coverage: Coverage, year: int, other: int) -> set[int]:
    if not coverage.files(other):
        return set()
    months = finished_months(village_data, coverage, year) & finished_months(village_data, coverage, other)
    return coverage.summable_months(months, (year, other))


def comparable_months(village_data: VillageData, coverage: Coverage, year: int, other: int) -> set[int]:
    """Return the months in which the books of two years are beyond doubt and have the same entities."""
    months = set()
    for month in _common_months(village_data, coverage, year, other):
        if _changed_entities(coverage, year, other, month):
            continue
        if all(is_beyond_doubt(village_data, coverage.files(number, [month])) for number in (year, other)):
            months.add(month)
    return months


def _changed_entities(coverage: Coverage, year: int, other: int, month: int) -> set[str]:
    now, before = (
        entities_of(coverage.listing_files(compared_year, month)) for compared_year in (year, other)
    )
    return now ^ before


def no_year_before(village_data: VillageData, item: str, first: Period) -> str:
    """Return why the year that begins with the period ``first`` has nothing to be compared with."""
    first_day = village_data.first_day(item)
    if date(first.start.year - 1, first.start.month, 1) < first_day <= first.end:
        return _("Disclosure began on {day}, so there is no previous year to compare with yet.").format(
            day=day(first_day)
        )
    return _(
        "The accounts for the same period of {year} are missing or incomplete, "
        "so the years cannot be compared."
    ).format(year=first.start.year - 1)


def not_compared(coverage: Coverage, year: int) -> str:
    """Return why months that a year has in common with the year before are not compared."""
    now, before = (entities_of(coverage.files(compared_year)) for compared_year in (year, year - 1))
    if changed := sorted(now ^ before):
        return _("Only one of the two years has accounts for {entities}, so they are not compared.").format(
            entities=join_list(map(translate_term, changed))
        )
    return _("The accounts for the two years are incomplete or need checking, so they are not compared.")
