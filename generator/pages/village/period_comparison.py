"""The table of income and spending per period, and of this year against the last."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal

from markupsafe import Markup

from generator.messages import _, translate_term
from generator.model.period import Period
from generator.model.table import ZERO
from generator.pages.charts import bar_percent
from generator.pages.ledger_summary import LedgerSummary
from generator.pages.number_text import amount
from generator.pages.templating.escaping import escape_html

_Sides = tuple[Decimal, Decimal]


def comparison_table(summaries: Sequence[LedgerSummary], entity: str, most: int) -> Markup | None:
    """Return the newest ``most`` periods of one entity with their two sides; None where no money moved.

    Each bar has its figure as text, for print and screen readers. ``summaries`` are oldest first; if they
    include the same periods of the year before, the sums of both years follow.
    """
    sides = {
        summary.resource.period: (account.income, account.expense)
        for summary in summaries
        for account in summary.accounts
        if account.entity == entity
    }
    shown = list(sides.items())[-most:]
    longest = max((abs(value) for _period, pair in shown for value in pair), default=ZERO)
    if not longest:
        return None
    newest = summaries[-1]
    unit, income, expense = (
        escape_html(translate_term(term)) for term in (newest.unit, newest.income, newest.expense)
    )
    rows = "".join(_row(period.title, pair, longest) for period, pair in reversed(shown))
    years = list(_years(sides))
    most_of_years = max((abs(value) for _title, pair in years for value in pair), default=ZERO) or longest
    sums = "".join(_row(title, pair, most_of_years) for title, pair in years)
    return Markup(  # noqa: S704 (headings and titles are escaped, the rest is numbers)
        f'<table class="sheet over"><thead><tr><th scope="col">{unit}</th>'
        f'<th scope="col" class="num">{income}</th><th scope="col" class="num">{expense}</th></tr></thead>'
        f"<tbody>{rows}{sums}</tbody></table>"
    )


def _years(sides: dict[Period, _Sides]) -> Iterator[tuple[str, _Sides]]:
    """Yield the sums of the newest year and of the same periods a year before, if all are published."""
    year = max(period.end.year for period in sides)
    this_year = [period for period in sides if period.end.year == year]
    before = {
        (period.start.month, period.end.month): period for period in sides if period.end.year == year - 1
    }
    last_year = [before.get((period.start.month, period.end.month)) for period in this_year]
    if None in last_year:
        return
    last = max(period.end.month for period in this_year)
    for row_year, periods in ((year, this_year), (year - 1, last_year)):
        pairs = [sides[period] for period in periods if period is not None]
        title = _("{year} 年到 {month} 月").format(year=row_year, month=last)
        yield title, (sum((pair[0] for pair in pairs), ZERO), sum((pair[1] for pair in pairs), ZERO))


def _row(title: str, pair: _Sides, longest: Decimal) -> str:
    income, expense = pair
    cells = _cell("in", income, longest) + _cell("out", expense, longest)
    return f'<tr><th scope="row">{escape_html(title)}</th>{cells}</tr>'


def _cell(tone: str, value: Decimal, longest: Decimal) -> str:
    width = bar_percent(value, longest)
    bar = f'<svg class="bar" aria-hidden="true"><rect width="{width}%" height="100%"/></svg>'
    return f'<td class="num {tone}">{amount(value)}{bar}</td>'
