"""Flags the rows of a list of payments whose amount and position suggest a total, whatever their label.

A *line* is a sheet row with figures. Unlike the search for totals, these tests also apply to complete rows
under the schema's own header, and they only ever raise a question.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import accumulate

from generator.read.grids.row_data.figure_line import FigureLine, Naming, TableFacts
from generator.read.grids.sums.line_search import LineSearch
from generator.read.grids.sums.odd_lines import is_near_sum
from generator.read.grids.sums.payment_sums import is_sum_of_others, outweighs_others

# Among fewer other rows, a large payment is no surprise.
_MIN_OTHERS = 3


def unlabelled_totals(search: LineSearch) -> Iterator[FigureLine]:
    """Yield each row that is counted as a payment, but may be a total."""
    facts = search.facts
    if not facts.is_of_payments:
        return
    amount = facts.names[0]
    for block in search.blocks:
        payments = [line for line in block if line not in search.roles and line.amounts.get(amount)]
        amounts = [line.amounts[amount] for line in payments]
        lines = list(_sums_of_schemes(payments, amounts)) if facts.is_of_schemes else []
        if payments and _stands_out(payments[-1], amounts):
            lines.append(payments[-1])
        yield from (line for line in lines if _is_open(line, facts))


def _is_open(line: FigureLine, facts: TableFacts) -> bool:
    """Return whether a row has no answer yet, and its file has a place for one."""
    if line.worded or line.is_recalled:
        return False
    return facts.has_remarks or not line.is_settled


def _sums_of_schemes(payments: Sequence[FigureLine], amounts: Sequence[Decimal]) -> Iterator[FigureLine]:
    """Yield the row whose money is the sum of the others. Households overlap, so they need not add up."""
    # A total that was not updated still adds up the first rows.
    is_outdated = outweighs_others(amounts) and amounts[-1] in accumulate(amounts[:-1])
    if not (is_outdated or is_sum_of_others(amounts)):
        return
    line = payments[amounts.index(max(amounts))]
    if not line.is_only_row_of_group:
        yield line


def _stands_out(last: FigureLine, amounts: Sequence[Decimal]) -> bool:
    """Return whether the last row is large enough to be a total, although it may be outdated or mistyped.

    The more its label looks like a recipient's, the closer its amount must be to the sum.
    """
    if last.naming is Naming.KNOWN or last.is_only_row_of_group or not outweighs_others(amounts):
        return False
    *others, figure = amounts
    is_near = is_near_sum(figure, sum(others, Decimal(0)))
    if last.naming is Naming.UNLIKE:
        return is_near or len(others) >= _MIN_OTHERS
    return is_near and len(others) >= _MIN_OTHERS and figure > 2 * max(others)
