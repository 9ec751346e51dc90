"""The sum at the head of a year's page, which has the lines of a month's."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta

from generator.core.language import _, pgettext
from generator.render.data.ledger_summary import balance_scope
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import month_day
from generator.render.parts.owner_scope import with_scope
from generator.render.village.year.bill_parts import BalanceSpan, balance_span, previous_balance
from generator.render.village.year.ledger_year import LedgerYear
from generator.render.village.year.month_sum import (
    SumLine,
    difference_line,
    left_out_lines,
    lines_between,
    movements,
)


def year_sum(village_data: VillageData, year: LedgerYear) -> Sequence[SumLine]:
    """Return the lines from the year's first opening balance to its last closing balance."""
    span = balance_span(village_data, year.summaries, year.coverage)
    steps = list(movements(span.sums.summaries))
    if span.joined and span.opening is not None and span.closing is not None:
        periods = span.sums.summaries
        earlier = [period.period_balance for period in periods if period.period_balance is not None]
        left_out = left_out_lines(periods[-1], [previous_balance(village_data, periods[0]), *earlier])
        excess = span.joined + sum(line.value for line in left_out)
        if excess and span.has_gap:
            sign = 1 if excess > 0 else -1
            steps.append(SumLine(_("Change outside the published months"), abs(excess), sign))
        elif excess:
            steps.insert(0, difference_line(periods, excess))
        steps += left_out
    return lines_between(span.opening, steps, span.closing, _balance_labels(span, year.year))


def _balance_labels(span: BalanceSpan, year: int) -> tuple[str, str]:
    opening = pgettext("in a year's sum", "Opening balance")
    if span.start > date(year, 1, 1):
        opening = pgettext("in a year's sum", "Balance on {day}").format(
            day=month_day(span.start - timedelta(days=1))
        )
    closing = pgettext("short", "Closing balance")
    if span.last:
        closing = pgettext("in a year's sum", "Balance on {day}").format(day=month_day(span.last))
    return opening, with_scope(closing, balance_scope(span.sums.summaries))
