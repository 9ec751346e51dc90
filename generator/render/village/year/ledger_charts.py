"""A ledger over time: the line of its closing balances, and columns of income and spending.

The macros ``plots.line`` and ``plots.columns`` draw them. All entities are added up, and amounts are in 元.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from datetime import date, timedelta
from decimal import ROUND_HALF_UP, Decimal
from itertools import groupby, pairwise
from typing import NamedTuple

from generator.check.arithmetic.continuity import left_behind
from generator.core.language import _, join_list
from generator.core.values.period import Period, month_name
from generator.core.values.resource import Resource
from generator.core.values.table import ZERO
from generator.read.formats.cells.units import money_factor
from generator.render.data.ledger_summary import LedgerSummary, balances_by_period, closing_of
from generator.render.data.money_sums import MoneySums
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import (
    day,
    join_words,
    ledger_figure,
    month_text,
    rounded_amount,
)
from generator.render.parts.page_language import is_english_page
from generator.render.village.year.chart_periods import PeriodFlow, period_flows, periods_of
from generator.subjects.finance.coverage import Coverage
from generator.subjects.finance.totals import EntityTotals, added_up

# The height of the longest upward and the longest downward column together, in pixels.
_COLUMNS_HEIGHT = 168
# The room for a label at each end, in pixels.
_LABEL_HEIGHT = 26
# A phone has room for this many labels of three letters.
_MOST_WIDE_TICKS = 8
# A label that is nearer to an edge than this, in per cent of the width, is aligned with the edge.
_EDGE = 20
# If more periods than this share the highest figure, none is called the highest.
_MOST_PEAKS = 3


class BalanceLine(NamedTuple):
    """Balances as SVG paths in a square of 100; a missing period breaks the line."""

    title: str
    # Says how the last balance differs from the first.
    finding: str
    line: str
    area: str
    dots: str
    end: str
    # The height of the axis.
    zero: int
    # The first and the last balance, as (date, figure).
    first: tuple[str, str]
    last: tuple[str, str]


class FlowColumn(NamedTuple):
    """One period's column: ``left`` in per cent, ``up`` and ``down`` in pixels, and the exact figures.

    ``url`` is its page; a missing or empty period has none. A missing one has no figures either.
    """

    label: str
    title: str
    left: int
    up: int = 0
    down: int = 0
    income: str = ""
    expense: str = ""
    url: str = ""


class PeakLabel(NamedTuple):
    """The figure at the end of a longest column; ``x`` in per cent, ``y`` in pixels."""

    tone: str
    text: str
    x: int
    y: int
    anchor: str


class FlowChart(NamedTuple):
    """Income up and spending down from one ``axis``, on one scale; a negative total has no column.

    ``width`` is a column's, in per cent. ``findings`` say in words what the chart shows.
    """

    income: str
    expense: str
    findings: tuple[str, ...]
    columns: tuple[FlowColumn, ...]
    peaks: tuple[PeakLabel, ...]
    width: int
    axis: int
    height: int
    is_monthly: bool = True
    title: str = ""


def is_in_money(summary: LedgerSummary) -> bool:
    """Return whether a ledger counts money, and not points or hours."""
    return money_factor(summary.unit) is not None


def in_yuan(summary: LedgerSummary, accounts: Sequence[EntityTotals] | None = None) -> EntityTotals:
    """Return the totals of ``accounts``, or of all the ledger's entities, added up in 元."""
    factor = money_factor(summary.unit) or 1
    accounts = summary.accounts if accounts is None else accounts
    if factor == 1 and len(accounts) == 1:
        return accounts[0]
    return added_up(accounts[0].entity if len(accounts) == 1 else "", accounts, factor)


def short_title(period: Period) -> str:
    """Return a month without its year, and any other period's title."""
    month = period.start.month
    if period.kind == "month":
        return month_text(month)
    return period.title


def balance_line(
    summaries: Sequence[LedgerSummary], covered_until: Callable[[Resource], date | None], coverage: Coverage
) -> BalanceLine | None:
    """Return the line of one ledger's newest balances; ``summaries`` are oldest first.

    None for fewer than two periods, for a ledger that counts no money, and without a newest balance.
    """
    files = [summary for summary in summaries if summary.accounts and is_in_money(summary)]
    ledgers = balances_by_period(files)
    closings = {ledger.resource.period: closing_of([ledger]) for ledger in ledgers}
    periods = periods_of([summary for summary in ledgers if closings[summary.resource.period] is not None])
    known = [summary for _period, summary in periods if summary is not None]
    if known and known[0].is_opening_assumed:
        # Nobody stated what the village had before its first ledger, so the line starts with the next one.
        del known[0]
        periods = periods_of(known)
    if len(known) < 2:
        return None
    opening = in_yuan(known[0]).opening
    closing = closings[ledgers[-1].resource.period]
    if opening is None or closing is None:
        return None
    values: list[Decimal | None] = [opening]
    for period, _summary in periods:
        is_empty = period.months <= coverage.empty_months(period.end.year)
        values.append(values[-1] if is_empty else closings.get(period))
    stated = [value for value in values if value is not None]
    top = max(*stated, ZERO)
    span = top - min(*stated, ZERO) or 1
    zero = _whole(top * 100 / span)
    points = [
        None if value is None else (index * 100 // len(periods), _whole((top - value) * 100 / span))
        for index, value in enumerate(values)
    ]
    runs = [[point for point in run if point] for is_stated, run in groupby(points, bool) if is_stated]
    paths = [" ".join(f"{x},{y}" for x, y in run) for run in runs]
    since = day(known[0].resource.period.start - timedelta(days=1))
    until = day(covered_until(known[-1].resource)) or known[-1].resource.period.title
    is_monthly = all(period.kind == "month" for period, _summary in periods)
    title = (
        _("The balance at the end of each month")
        if is_monthly
        else _("The balance at the end of each period")
    )
    return BalanceLine(
        title=title,
        finding=_comparison(known, since, coverage),
        line="".join(f"M{path}" for path in paths),
        area="".join(f"M{path}V{zero}H{run[0][0]}z" for path, run in zip(paths, runs, strict=True)),
        # Each dot is a line of almost no length.
        dots="".join(f"M{x},{y}h.01" for run in runs for x, y in run),
        end="M{},{}h.01".format(*runs[-1][-1]),
        zero=zero,
        first=(since, rounded_amount(opening)),
        last=(until, rounded_amount(closing)),
    )


def _comparison(ledgers: Sequence[LedgerSummary], since: str, coverage: Coverage) -> str:
    """Return how the balance has changed; where books came or went, that of the entities in every ledger."""
    entities = [{account.entity for account in ledger.accounts} for ledger in ledgers]
    everyone = set[str]().union(*entities)
    steady = entities[0].intersection(*entities)
    for compared in (everyone, steady):
        if compared and not sum(
            _joined(before, after, compared, coverage) for before, after in pairwise(ledgers)
        ):
            difference = _rise(ledgers[0], ledgers[-1], compared)
            wording = (
                "{change}"
                if compared is everyone
                else _("Excluding accounts added or omitted since then: {change}")
            )
            return wording.format(change=_change(difference, since))
    if any(left_behind(file) for ledger in ledgers for file in ledger.resources):
        return _("Some opening balances do not match the previous period, so balances are not compared")
    return _("Some books were added or dropped during this time, so the balances cannot be compared")


def _joined(before: LedgerSummary, after: LedgerSummary, entities: set[str], coverage: Coverage) -> Decimal:
    """Return what books of ``entities`` that came or went between two ledgers add to the balance."""
    if not coverage.joins(before.resource.period, after.resource.period):
        # Across a gap money has moved too: only whole entities are known to have come or gone.
        entities = entities - (
            {account.entity for account in before.accounts} & {account.entity for account in after.accounts}
        )
    return -_rise(after, before, entities)


def _rise(opened: LedgerSummary, closed: LedgerSummary, entities: set[str]) -> Decimal:
    """Return the closing of one ledger on the line less the opening of another."""
    opening = _totals_of(opened, entities).opening
    closing = _totals_of(closed, entities).closing
    assert opening is not None
    assert closing is not None
    return closing - opening


def _totals_of(ledger: LedgerSummary, entities: set[str]) -> EntityTotals:
    return in_yuan(ledger, [account for account in ledger.accounts if account.entity in entities])


def _change(difference: Decimal, since: str) -> str:
    if not difference:
        return _("The same as on {day}").format(day=since)
    wording = _("{amount} more than on {day}") if difference > 0 else _("{amount} less than on {day}")
    return wording.format(day=since, amount=rounded_amount(abs(difference)))


def recent_flows(
    village_data: VillageData, summaries: Sequence[LedgerSummary], empty: Sequence[Period]
) -> FlowChart | None:
    """Return the columns of the newest twelve periods; None for fewer than two, or if no money moved.

    The ``empty`` periods are zero. While one period is incomplete, none is called the highest.
    """
    flows, sums = period_flows(village_data, list(filter(is_in_money, summaries)), empty)
    if len(flows) < 2:
        return None
    kinds = {flow.period.kind for flow in flows}
    peak_in = max(range(len(flows)), key=lambda index: flows[index].income)
    peak_out = max(range(len(flows)), key=lambda index: flows[index].expense)
    most_in = max(flows[peak_in].income, ZERO)
    most_out = max(flows[peak_out].expense, ZERO)
    if not most_in + most_out:
        return None
    scale = _COLUMNS_HEIGHT / (most_in + most_out)
    step = Decimal(100) / len(flows)
    width = min(int(step * 3 / 4), 16)
    axis = _LABEL_HEIGHT + _length(most_in, scale)

    def column(index: int, flow: PeriodFlow) -> FlowColumn:
        period = flow.period
        left = _whole(step * index + (step - width) / 2)
        first, last = period.start.month, period.end.month
        quarter = f"{first}-{last}" if "month" in kinds else str(last // 3)
        number = {"month": str(first), "quarter": quarter}.get(period.kind, period.text)
        label = named_tick(period, len(flows)) or number
        if flow.is_missing:
            return FlowColumn(label, period.title, left)
        return FlowColumn(
            label,
            period.title,
            left,
            up=_length(flow.income, scale),
            down=_length(flow.expense, scale),
            income=ledger_figure(flow.income),
            expense=ledger_figure(flow.expense),
            url=_page_of(village_data, flow.source) if flow.source else "",
        )

    columns = tuple(column(index, flow) for index, flow in enumerate(flows))
    peaks = (
        peak_label(
            "in", rounded_amount(most_in), columns[peak_in].left, width, axis - columns[peak_in].up - 6
        ),
        peak_label(
            "out", rounded_amount(most_out), columns[peak_out].left, width, axis + columns[peak_out].down + 20
        ),
    )
    is_monthly = kinds == {"month"}
    if is_monthly:
        title = sums.choose(_("Monthly income and spending"), _("Money in and out by month"))
    else:
        title = sums.choose(_("Income and spending by period"), _("Money in and out by period"))
    return FlowChart(
        income=sums.label("income"),
        expense=sums.label("expense"),
        findings=tuple(_findings(sums, flows, most_in, most_out)),
        columns=columns,
        peaks=tuple(peak for peak, most in zip(peaks, (most_in, most_out), strict=True) if most),
        width=width,
        axis=axis,
        height=_COLUMNS_HEIGHT + 2 * _LABEL_HEIGHT,
        is_monthly=is_monthly,
        title=title,
    )


def _page_of(village_data: VillageData, resource: Resource) -> str:
    """Return a table's address, or that of its item if the period has several tables."""
    if resource.position:
        return village_data.item_url(resource.item.name)
    return village_data.resource_url(resource)


def _findings(
    sums: MoneySums, flows: Sequence[PeriodFlow], most_in: Decimal, most_out: Decimal
) -> Iterator[str]:
    is_one_year = flows[0].period.start.year == flows[-1].period.start.year
    names = [short_title(flow.period) if is_one_year else flow.period.title for flow in flows]
    totals = {index: flow for index, flow in enumerate(flows) if not flow.is_missing}
    if parts := [names[index] for index, flow in totals.items() if flow.is_partial]:
        yield _("The accounts for {period} may be incomplete; the chart shows what is published").format(
            period=join_words(parts)
        )
    if wider := [names[index] for index, flow in totals.items() if flow.differs_from_page]:
        yield _("The figures for {period} include money that is neither income nor spending").format(
            period=join_words(wider)
        )
    for figure, most, wording in (
        (
            "income",
            most_in,
            sums.choose(_("Highest income: {amount} in {period}"), _("Most money in: {amount} in {period}")),
        ),
        (
            "expense",
            most_out,
            sums.choose(
                _("Highest spending: {amount} in {period}"), _("Most money out: {amount} in {period}")
            ),
        ),
    ):
        peaks = [names[index] for index, flow in totals.items() if getattr(flow, figure) == most]
        if (
            most
            and not parts
            and len({flow.period.kind for flow in flows}) == 1
            and len(peaks) < min(len(totals), _MOST_PEAKS + 1)
        ):
            yield wording.format(period=join_list(peaks), amount=rounded_amount(most))
    if negative := [names[index] for index, flow in totals.items() if min(flow.income, flow.expense) < 0]:
        yield _("A total for {period} is negative and is not shown in the chart; see the table below").format(
            period=join_list(negative)
        )


def named_tick(period: Period, columns: int) -> str:
    """Return the label under one of a chart's ``columns`` in English: Jul, J or Q3; "" in other languages."""
    if not is_english_page():
        return ""
    if period.kind == "quarter":
        return f"Q{period.end.month // 3}"
    letters = 3 if columns <= _MOST_WIDE_TICKS else 1
    return month_name(period.start.month)[:letters] if period.kind == "month" else ""


def peak_label(tone: str, text: str, left: int, width: int, y: int) -> PeakLabel:
    """Return a label that is centred on its column, unless it would then cross an edge of the chart."""
    middle = left + width // 2
    if middle < _EDGE:
        return PeakLabel(tone, text, left, y, "start")
    if middle > 100 - _EDGE:
        return PeakLabel(tone, text, left + width, y, "end")
    return PeakLabel(tone, text, middle, y, "middle")


def _length(value: Decimal, scale: Decimal) -> int:
    return max(1, _whole(value * scale)) if value > 0 else 0


def _whole(value: Decimal) -> int:
    return int(value.to_integral_value(ROUND_HALF_UP))
