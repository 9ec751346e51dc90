"""Lays out the time axis of a chart, and adds up the money of each period on it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal
from itertools import dropwhile
from typing import NamedTuple

from generator.check.arithmetic.continuity import first_gap
from generator.core.values.period import Period
from generator.core.values.resource import Resource, publishable
from generator.core.values.table import ZERO
from generator.render.answers.ledger_payments import file_of
from generator.render.answers.remarks.caveats import is_complete
from generator.render.answers.time_spans import files_of
from generator.render.data.ledger_summary import LedgerSummary, by_period
from generator.render.data.money_sums import MoneySums
from generator.render.data.village_data import VillageData
from generator.subjects.finance.coverage import is_dated, month_of
from generator.subjects.finance.rows import EntryKind
from generator.subjects.finance.totals import SIDES

MOST_PERIODS = 12


class PeriodFlow(NamedTuple):
    """What came in and went out in one period, in 元. An empty or missing period has no ``source``."""

    period: Period
    income: Decimal = ZERO
    expense: Decimal = ZERO
    source: Resource | None = None
    is_missing: bool = False
    # Whether rows may be missing from the sums.
    is_partial: bool = False
    # Whether the sums include passing money that the period's own page leaves out of income and spending.
    differs_from_page: bool = False


def periods_of(
    summaries: Sequence[LedgerSummary], empty: Sequence[Period] = ()
) -> list[tuple[Period, LedgerSummary | None]]:
    """Return the newest twelve periods of a chart. A missing or ``empty`` one has no summary."""
    filed = {summary.resource.period: summary for summary in by_period(summaries)}
    covered = {*filed, *empty}
    periods: list[Period] = []
    for period in sorted(covered):
        while periods and period.kind != "day" and (gap := first_gap(periods[-1], period, (), "")):
            periods.append(gap)
        periods.append(period)
    recent = dropwhile(lambda period: period not in covered, periods[-MOST_PERIODS:])
    return [(period, filed.get(period)) for period in recent]


def period_flows(
    village_data: VillageData, summaries: Sequence[LedgerSummary], empty: Sequence[Period]
) -> tuple[list[PeriodFlow], MoneySums]:
    """Return the newest twelve periods, and the words for their sums.

    The periods are months, however the books are filed, unless a longer table has no dated entries.
    """
    periods = periods_of(summaries, empty)
    known = [summary for _period, summary in periods if summary is not None]
    files = {
        ledger_summary.resource.period: publishable(files_of(village_data, ledger_summary.resource))
        for ledger_summary in known
    }
    longer = [
        file for period, period_files in files.items() if period.kind != "month" for file in period_files
    ]
    is_monthly = all(len(file.period.months) > 1 and is_dated(file) for file in longer)
    words = MoneySums(known)
    # One period with unclassified money is enough to make the sums of all periods neutral.
    neutral = [summary for summary in known if summary.unclassified][:1]
    flows: list[PeriodFlow] = []
    for period, summary in periods:
        if summary is None:
            parts = period.parts("month") if is_monthly else [period]
            flows += [PeriodFlow(part, is_missing=period not in empty) for part in parts]
            continue
        sums = MoneySums([summary], beside=neutral)
        on_page = MoneySums([summary])
        is_partial = not is_complete(village_data, files[period])
        flow = PeriodFlow(
            period,
            sums.total("income"),
            sums.total("expense"),
            summary.resource,
            is_partial=is_partial,
            differs_from_page=any(sums.total(side) != on_page.total(side) for side in SIDES),
        )
        if is_monthly and period.kind != "month":
            flows += _by_month(village_data, flow, files[period], with_passing=words.is_neutral)
        else:
            flows.append(flow)
    while flows and flows[-1].is_missing:
        flows.pop()
    return list(dropwhile(lambda flow: flow.is_missing, flows[-MOST_PERIODS:])), words


def _by_month(
    village_data: VillageData, whole: PeriodFlow, resources: Sequence[Resource], *, with_passing: bool
) -> Iterator[PeriodFlow]:
    """Yield the months of a longer period. Those that an unfinished ledger has not reached are missing."""
    income = defaultdict[int, Decimal](Decimal)
    expense = defaultdict[int, Decimal](Decimal)
    months_with_passing = set()
    for resource in resources:
        file = file_of(village_data, resource)
        for entry in file.counted(with_passing=with_passing):
            side = income if entry.is_income else expense
            side[month_of(entry)] += entry.amount * file.yuan_per_unit
            if entry.kind is EntryKind.PASSING:
                months_with_passing.add(month_of(entry))
    last = max(
        whole.period.start, *(village_data.covered_until(resource) or date.min for resource in resources)
    )
    for month in whole.period.parts("month"):
        if month.start > last:
            yield PeriodFlow(month, is_missing=True)
        else:
            yield whole._replace(
                period=month,
                income=income[month.start.month],
                expense=expense[month.start.month],
                differs_from_page=whole.differs_from_page and month.start.month in months_with_passing,
            )
