"""One kind of money over time: columns for its latest periods, and bars for its years.

A "kind" is one category of income or of spending (see ``money_kinds``). ``year.bill`` is that year's
``LedgerYear``. A period's sum is "exact" if nothing is missing from it and no uncategorised money may belong
to it.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from decimal import Decimal
from typing import NamedTuple

from generator.core.language import _, pgettext
from generator.core.values.period import Period
from generator.core.values.table import ZERO
from generator.render.answers.time_spans import dated, months_text
from generator.render.answers.year_comparison import comparable_months
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import ledger_figure, money_text, rounded_amount
from generator.render.village.year.bill_parts import BillRow, share_of
from generator.render.village.year.chart_periods import periods_of
from generator.render.village.year.ledger_charts import PeakLabel, named_tick, peak_label, short_title
from generator.render.village.year.ledger_year import left_out
from generator.render.village.year.money_kinds import (
    KindPeriod,
    KindYear,
    MoneyKind,
    is_comparable_sum,
    money_kinds,
    total_in_months,
    total_of,
)

# The baseline of the figure above the tallest column, in pixels.
_PEAK_BASELINE = 18


class Slot(NamedTuple):
    """A period on the chart's axis. ``books`` is None if it is missing; ``url`` is below the village."""

    period: Period
    tick: str
    books: KindPeriod | None
    url: str = ""


class ChartColumn(NamedTuple):
    """A slot with its figure as printed. ``mark`` appears below a missing or incomplete period."""

    slot: Slot
    figure: str
    mark: str = ""


class PeriodChart(NamedTuple):
    """Columns as two SVG paths, in a box that is 100 high and 2 wide for each column.

    ``path`` has the newest year and ``earlier_path`` the years before it. ``highest`` is the period that
    ``title`` names, if one is known to have the largest sum.
    """

    title: str
    columns: tuple[ChartColumn, ...]
    path: str
    earlier_path: str
    peak: PeakLabel
    years: tuple[str, ...]
    highest: Period | None


class YearChart(NamedTuple):
    """A row for each year, oldest first. Only the rows that cover the same months have bars."""

    title: str
    rows: tuple[BillRow, ...]


def period_chart(village_data: VillageData, kind: MoneyKind, year: int) -> PeriodChart | None:
    """Return the last twelve periods up to ``year``; None for a single period, or without a positive sum."""
    slots = village_data.once(_slots, year)
    sums = [slot.books.sums.get(kind, ZERO) if slot.books else ZERO for slot in slots]
    most = max(sums)
    if len(slots) < 2 or most <= 0:
        return None
    columns = tuple(_column(kind, slot, value) for slot, value in zip(slots, sums, strict=True))
    strokes = [
        f"M{2 * index + 1} 100v-{share_of(value, most)}" if value > 0 else ""
        for index, value in enumerate(sums)
    ]
    earlier = sum(slot.period.end.year < year for slot in slots)
    tallest = sums.index(most)
    lengths = {slot.period.kind for slot in slots}
    is_known = len(lengths) == 1 and sums.count(most) == 1 and not any(column.mark for column in columns)
    highest = slots[tallest].period if is_known else None
    plain_title = _("Month by month") if lengths == {"month"} else _("Period by period")
    years = dict.fromkeys((slots[0].period.end.year, year))
    return PeriodChart(
        title=_peak_title(kind, highest, year) if highest else plain_title,
        columns=columns,
        path="".join(strokes[earlier:]),
        earlier_path="".join(strokes[:earlier]),
        peak=peak_label(
            kind.tone, money_text(most), tallest * 100 // len(slots), 100 // len(slots), _PEAK_BASELINE
        ),
        years=tuple(pgettext("date", "{year}").format(year=number) for number in years),
        highest=highest,
    )


def _slots(village_data: VillageData, last_year: int) -> list[Slot]:
    years = {
        year.bill.year: year for year in money_kinds(village_data).years[::-1] if year.bill.year <= last_year
    }
    published = {kind_period.period: kind_period for year in years.values() for kind_period in year.periods}
    empty = [period for period in years[last_year].bill.coverage.empty if period.end.year <= last_year]
    slots = []
    periods = list(periods_of([kind_period.summaries[0] for kind_period in published.values()], empty))
    for period, summary in periods:
        months = "-".join(map(str, dict.fromkeys((period.start.month, period.end.month))))
        tick = named_tick(period, len(periods)) or months
        if summary is not None:
            resource = summary.resource
            page = "" if resource.position else f"{resource.stem}/"
            slots.append(Slot(period, tick, published[period], f"{resource.item.name}/{page}"))
        elif period in empty:
            slots.append(Slot(period, tick, KindPeriod(period, (), {}, is_sound=True)))
        else:
            slots.append(Slot(period, tick, None))
    return slots


def _column(kind: MoneyKind, slot: Slot, value: Decimal) -> ChartColumn:
    if slot.books is None:
        return ChartColumn(slot, _("No published figures"), pgettext("missing figure", "–"))
    if slot.books.is_exact(kind):
        return ChartColumn(slot, ledger_figure(value))
    return ChartColumn(slot, f"{ledger_figure(value)}*" if value else _("unknown"), "*")


def _peak_title(kind: MoneyKind, period: Period, year: int) -> str:
    wording = kind.choose(
        earned=_("Income was highest in {period}"),
        spent=_("Spending was highest in {period}"),
        came=_("Money in was highest in {period}"),
        went=_("Money out was highest in {period}"),
    )
    return wording.format(period=short_title(period) if period.end.year == year else period.title)


def year_remarks(village_data: VillageData, kind: MoneyKind, year: KindYear) -> tuple[str, ...]:
    """Return what a year's sum of ``kind`` leaves out."""
    remarks = village_data.once(_left_out)[year.bill.year]
    unsorted = sum((amount for period in year.periods for amount in period.unsorted(kind)), ZERO)
    if not unsorted:
        return remarks
    wording = (
        _("A further {amount} received could not be assigned to a category and is not included.")
        if kind.side == "income"
        else _("A further {amount} of money out could not be assigned to a category and is not included.")
    )
    return (*remarks, wording.format(amount=money_text(unsorted)))


def _left_out(village_data: VillageData) -> dict[int, tuple[str, ...]]:
    return {
        year.bill.year: tuple(left_out(village_data, year.bill)) for year in money_kinds(village_data).years
    }


def year_chart(
    village_data: VillageData, kind: MoneyKind, url_of: Callable[[KindYear], str]
) -> YearChart | None:
    """Return the years whose sum of ``kind`` is known; None if there is only one."""
    years = [year for year in money_kinds(village_data).years if _has_sum(kind, year)]
    if len(years) < 2:
        return None
    compared, sums = _same_months(village_data, kind, years)
    if not all(map(is_comparable_sum, sums.values())):
        sums = {}
    rows = []
    for year in reversed(years):
        number = year.bill.year
        row = BillRow(
            year.span,
            money_text(total_of(kind, year.periods)),
            share_of(sums[number], max(sums.values())) if number in sums else 0,
            kind.tone if year is years[0] else "nil",
            notes=year_remarks(village_data, kind, year),
            url=url_of(year),
        )
        if number in sums and compared < year.months:
            months = months_text(compared)
            row = row._replace(
                label=_("{months} {year}").format(year=number, months=months),
                figure=money_text(sums[number]),
                notes=(
                    pgettext("total", "{span}: {amount}").format(span=row.label, amount=row.figure),
                    *row.notes,
                ),
            )
        rows.append(row)
    if not sums:
        return YearChart(_("By year"), tuple(rows))
    title = _change(sums)
    lead = money_kinds(village_data).newest_year(kind)
    if lead is not years[0] or compared < lead.months:
        # Without its own months, the title would be read as a statement about the page's main figure.
        title = dated(title, rows[-1].label)
    return YearChart(title, tuple(rows))


def _has_sum(kind: MoneyKind, year: KindYear) -> bool:
    """Return whether a year has entries of ``kind``, or its categories prove that it has none."""
    if kind in year.labels:
        return True
    return kind.is_standard and all(period.is_exact(kind) for period in year.periods)


def _same_months(
    village_data: VillageData, kind: MoneyKind, years: Sequence[KindYear]
) -> tuple[set[int], dict[int, Decimal]]:
    """Return the months that the two newest years can compare, and the sum of each year that has them all."""
    newest, before, *older = years
    coverage = newest.bill.coverage

    def shared_with(other: KindYear, months: set[int]) -> set[int]:
        numbers = (newest.bill.year, other.bill.year)
        months = months & village_data.once(comparable_months, coverage, *numbers)
        inexact = (
            kind_period.period.months
            for kind_period in (*newest.periods, *other.periods)
            if not kind_period.is_exact(kind)
        )
        return coverage.summable_months(months.difference(*inexact), numbers)

    months = shared_with(before, newest.months)
    if not months:
        return months, {}
    compared = [newest, before, *(year for year in older if shared_with(year, months) == months)]
    return months, {year.bill.year: total_in_months(village_data, kind, year, months) for year in compared}


def _change(sums: dict[int, Decimal]) -> str:
    newest, before, *_older = sums
    difference = sums[newest] - sums[before]
    if not difference:
        return _("Unchanged from the same months of {year}").format(year=before)
    wording = (
        _("Up {amount} on the same months of {year}")
        if difference > 0
        else _("Down {amount} on the same months of {year}")
    )
    return wording.format(year=before, amount=rounded_amount(abs(difference)))
