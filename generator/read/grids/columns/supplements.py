"""Recognises a column of extra money in a list of payments, where arithmetic proves that it was paid.

A *supplement* is paid on top of the rate, for example for a second crop. A deduction is a negative
supplement. ``draft`` is the column mapping in progress.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import combinations

from generator.core.language import _
from generator.read.formats.cells.grid import BLANK, column_name, text_cell
from generator.read.grids.columns.column_contents import Figures, figure_in, is_product
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.columns.heading_hints import (
    ADDED,
    DEDUCTED,
    OTHER_TIME,
    OWN_COST,
    PAID,
    is_money_column,
)
from generator.read.grids.heading.header_rows import HeadingLabel

_ZERO = Decimal(0)
# Every choice of columns is tried, so only the first ones take part.
_MOST_COLUMNS = 6


def settle_supplements(draft: BlockDraft, rate: HeadingLabel, amount: HeadingLabel) -> None:
    """Accept amounts that are the rate's product plus supplements, in every row.

    A row with a supplement loses its rate, because that rate does not give the row's amount.
    """
    cells = draft.cells
    amounts = cells.figures(amount)
    rates = cells.figures(rate)
    quantity = draft.in_role("quantity")
    if quantity is None and draft.answers.is_record:
        return  # such a list was always valid, and its commitment covers its rates
    quantities = cells.figures(quantity) if quantity else dict.fromkeys(amounts, Decimal(1))
    if is_product(amounts, [rates, quantities]):
        return
    for labels in _possible_supplements(draft, amounts):
        extras = _row_sums(draft, labels)
        basic_amounts = {row: figure - extras.get(row, _ZERO) for row, figure in amounts.items()}
        whole_rates = {row: figure + extras.get(row, _ZERO) for row, figure in rates.items()}
        if is_product(basic_amounts, [rates, quantities]) or is_product(amounts, [whole_rates, quantities]):
            draft.plan.cells |= {(row, rate.column): BLANK for row, extra in extras.items() if extra}
            why = _("checked in every row: it is counted in column {letters}, so its rows show no rate")
            for label in labels:
                draft.leave(label, why.format(letters=column_name(amount.column)))
            return


def add_paid_supplement(draft: BlockDraft) -> None:
    """Add supplements to the amounts, if only their sum is the total that the clerk says was paid."""
    amount = draft.in_role("amount")
    paid_totals = draft.answers.paid_totals
    if amount is None or not paid_totals or not draft.is_of_payments:
        return
    amounts = draft.cells.figures(amount)
    total = sum(amounts.values())
    if total in paid_totals:
        return
    fitting = [
        labels
        for labels in _possible_supplements(draft, amounts)
        if total + sum(_row_sums(draft, labels).values()) in paid_totals
    ]
    if len(fitting) != 1 or not all(_is_in_yuan(draft, label) for label in (amount, *fitting[0])):
        return
    # The sheet's own totals are added up too, so that they still check the rows.
    for row in draft.table.rows:
        cells = draft.grid.rows[row]
        basic = figure_in(cells[amount.column])
        extra = sum((_sign(label) * (figure_in(cells[label.column]) or _ZERO) for label in fitting[0]), _ZERO)
        if basic is not None and extra:
            draft.plan.cells[row, amount.column] = text_cell(f"{basic + extra:f}")
    why = _("counted into the amounts of column {letters}, because that gives the total that was paid")
    for label in fitting[0]:
        draft.leave(label, why.format(letters=column_name(amount.column)))


def _possible_supplements(draft: BlockDraft, amounts: Figures) -> Iterator[Sequence[HeadingLabel]]:
    """Yield each choice of the columns of money that no field takes, the smallest first."""
    mapped = {column.index for column in draft.columns}
    unmapped = (label for label in draft.labels if label.column not in mapped and may_be_part(draft, label))
    money = [label for label in unmapped if is_money_column(label, draft.cells, amounts)][:_MOST_COLUMNS]
    for size in range(1, len(money) + 1):
        yield from combinations(money, size)


def may_be_part(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether a column may be part of this payment, unlike a household's own share or an old sum."""
    if OWN_COST.search(label.text) or PAID.search(label.text):
        return False
    is_of_other_time = OTHER_TIME.search(label.text) or draft.is_of_other_period(label)
    return not is_of_other_time or bool(ADDED.search(label.text) or DEDUCTED.search(label.text))


def _row_sums(draft: BlockDraft, labels: Sequence[HeadingLabel]) -> Figures:
    sums: dict[int, Decimal] = {}
    for label in labels:
        for row, figure in draft.cells.figures(label).items():
            sums[row] = sums.get(row, _ZERO) + _sign(label) * figure
    return sums


def _sign(label: HeadingLabel) -> int:
    return -1 if DEDUCTED.search(label.lower) else 1


def _is_in_yuan(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether a column's heading leaves its figures as they are written, unlike 万元 (10,000 yuan)."""
    figures = draft.cells.figures(label)
    return all(figure_in(draft.grid.rows[row][label.column]) == figure for row, figure in figures.items())
