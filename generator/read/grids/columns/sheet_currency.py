"""Compares the currency of a table's fields with each currency that the sheet states, wherever it does.

A *sign* is any mention of a currency, such as $, USD or 美元.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from generator.core.language import _
from generator.core.values.item import Field
from generator.read.formats.cells.grid import BLANK, Grid
from generator.read.formats.money.currencies import (
    are_currencies,
    currencies_in,
    is_foreign_currency,
    means_unit,
    split_currency,
)
from generator.read.formats.money.notation import without_emphasis
from generator.read.formats.money.stated_money import foreign_sums, names_yuan, stated_money
from generator.read.grids.cell_findings import CellFinding, FindingFactory
from generator.read.grids.columns.column_contents import figure_in
from generator.read.grids.columns.column_plan import BlockDraft, ColumnPlan
from generator.read.grids.columns.money_texts import MoneyText
from generator.read.grids.heading.split_tables import SheetTable

PLAIN_CHARACTERS = "0123456789.-"


class OtherCurrency(NamedTuple):
    """The error about a currency. ``of_table`` is that currency, unless only an entry's words name it."""

    finding: CellFinding
    of_table: str


class _Sign(NamedTuple):
    currency: str
    row: int | None
    column: int | None
    is_of_table: bool = True


def take_currencies(draft: BlockDraft) -> None:
    """Note the currencies in a column of them, which ``other_currency`` compares with the fields'."""
    schema = draft.vocabulary.schema
    if not draft.unplaced or not any(map(_has_currency, schema.fields)):
        return
    for label in list(draft.unplaced):
        signs = draft.cells.texts(label)
        if not are_currencies(signs.values()):
            continue
        # Yuan in a table in yuan change nothing, so that column is left out like any other.
        if not schema.currency and not any(map(is_foreign_currency, signs.values())):
            continue
        draft.leave(label, _("the unit of each row's amounts"))
        draft.plan.currencies += signs.items()
        draft.plan.cells |= {(row, label.column): BLANK for row in signs}


def other_currency(
    grid: Grid,
    table: SheetTable,
    plan: ColumnPlan,
    texts: Sequence[MoneyText],
    confirmed: str,
    reporter: FindingFactory,
) -> OtherCurrency | None:
    """Return the first currency of a table's amounts that is not the one in which they would be published.

    ``grid`` has the amounts as they were written. ``confirmed`` is the currency that the clerk gave, if any.
    """
    fields = {column.index: column.field for column in plan.columns}
    money = {index: field for index, field in fields.items() if _has_currency(field)}
    if not money:
        return None
    unit = next(iter(money.values())).unit
    columns = [index for index in money if index not in plan.added]
    if not columns:
        # The amounts are under a heading that is not mapped yet, and mapping it would not help.
        columns = [label.column for label in table.heading.labels if label.column not in fields]
    # A name may look like a currency, and an unread column may repeat the amounts in another one.
    read = [index for index, field in fields.items() if field.role != "person"]
    signs = (
        _Sign(confirmed, table.heading.row, next(iter(columns), None)),
        *_in_headings(table, columns),
        *(_Sign(sign, row, next(iter(columns), None)) for row, sign in plan.currencies),
        *_in_amounts(grid, table, columns),
        *_in_texts(grid, texts, columns, read),
    )
    others = [sign for sign in signs if sign.currency and not means_unit(sign.currency, unit)]
    if not others:
        return None
    sign = max(others, key=lambda other: other.is_of_table)
    code = "CNY" if means_unit("CNY", unit) else unit
    finding = reporter.finding("currency-other", sign.row, sign.column, currency=sign.currency, unit=code)
    return OtherCurrency(finding, sign.currency if sign.is_of_table else "")


def _has_currency(field: Field) -> bool:
    return field.unit == "元" or (field.holds_money and is_foreign_currency(field.unit))


def _in_headings(table: SheetTable, columns: Sequence[int]) -> Iterator[_Sign]:
    for label in table.heading.labels:
        if label.column in columns:
            stated = stated_money(label.written, is_title=True).currency
            for currency in (stated, *currencies_in(label.written)):
                yield _Sign(currency, table.heading.row, label.column)


def _in_amounts(grid: Grid, table: SheetTable, columns: Sequence[int]) -> Iterator[_Sign]:
    for column in columns:
        for row in table.rows:
            cell = grid.rows[row][column]
            # The cell parser reports a number format with a wrong currency, which is usually an accident.
            if cell.stored is None and cell.text.strip(PLAIN_CHARACTERS):
                yield _Sign(split_currency(without_emphasis(cell).text)[1], row, column)


def _in_texts(
    grid: Grid, texts: Sequence[MoneyText], columns: Sequence[int], read: Sequence[int]
) -> Iterator[_Sign]:
    for text in texts:
        stated = text.stated
        if not text.is_in_entry:
            if stated.currency:
                yield _Sign(stated.currency, text.row, text.column)
            elif stated.factors and names_yuan(text.text):
                yield _Sign("CNY", text.row, text.column)
        elif text.column in read and text.row is not None:
            if stated.currency:
                yield _Sign(stated.currency, text.row, text.column, is_of_table=False)
            # The amount 500 beside "Gift of US$500" has not been converted.
            for figure, currency in foreign_sums(text.text) if stated.names_currency else ():
                if any(figure_in(grid.rows[text.row][column]) in (figure, -figure) for column in columns):
                    yield _Sign(currency, text.row, text.column, is_of_table=False)
