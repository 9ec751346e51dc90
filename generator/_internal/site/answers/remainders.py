"""What is still to be paid or left: fills in a blank cell from its row, and says when the money is due."""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import date
from typing import NamedTuple

from generator._internal.checks.arithmetic.row_arithmetic import Sums
from generator._internal.messages import _
from generator._internal.model.item import TableSchema
from generator._internal.model.resource import Resource
from generator._internal.model.table import Table
from generator._internal.site.answers.figures import Rows, figure_of
from generator._internal.site.parts.number_text import day
from generator._internal.site.village_data import VillageData

_DUE = ("约定付款日", "约定日")
# In the note of a row without a remainder, these words may take that back.
UNPAID = re.compile("欠|[未没]有?[交缴付收还]")


class DueColumns(NamedTuple):
    """The column of the money that is still to be paid, and that of its agreed day."""

    amount: str
    day: str


def due_columns(schema: TableSchema) -> DueColumns | None:
    """Return the two columns, if a table has both."""
    due = next((one.name for one in schema.fields if one.name in _DUE and one.type == "date"), None)
    amount = due and (schema.name_of("balance") or schema.name_of("closing"))
    return DueColumns(amount, due) if amount and due else None


def due_sentence(
    village_data: VillageData, rows: Rows, columns: DueColumns, end: date, *, is_other_money: bool = False
) -> str:
    """Return what is overdue in a table that ends on ``end``, and the days of the rest; "" without days.

    A day that has passed only since ``end`` proves nothing, nor does one to come: it may be the last of many.
    If the rows are other money than was told of before, their amount is named.
    """
    parts, (late, passed, early) = [], _by_day(village_data, rows, columns, end)
    for own, wording in (
        (late, _("{amount}过了约定的日子")),
        (passed, _("{amount}约定 {day}付，现在日子已经过了，这张表看不出后来付了没有")),
        (early, _("{amount}在表里的约定日是 {day}")),
    ):
        if own.rows and (figure := figure_of(own, columns.amount, "sum")):
            whole = _("这 {amount}").format(amount=figure.text) if is_other_money else _("这些钱")
            amount = whole if len(own.rows) == len(rows.rows) else figure.text
            days = set(own.cells(columns.day))
            when = _("{day}或更早").format(day=day(max(days))) if own is passed and len(days) > 1 else ""
            parts.append(wording.format(amount=amount, day=when or _first_of(days)))
            if own is late and len(days) == 1:
                parts[-1] = _("{text}（{qualifiers}）").format(text=parts[-1], qualifiers=_first_of(days))
    is_whole = len(rows.rows) in (len(late.rows), len(passed.rows), len(early.rows))
    return (
        (_("{text}。") if is_whole else _("其中 {text}。")).format(text=_("；").join(parts)) if parts else ""
    )


def due_phrases(village_data: VillageData, rows: Rows, columns: DueColumns, end: date) -> list[str]:
    """Return what must stand beside the name of one who has yet to pay, if an agreed day is still to come."""
    early = _by_day(village_data, rows, columns, end)[-1]
    wording = _("约定日是 {day}") if len(early.rows) == len(rows.rows) else _("有的约定日是 {day}")
    return [wording.format(day=_first_of(set(early.cells(columns.day))))] if early.rows else []


def _by_day(village_data: VillageData, rows: Rows, columns: DueColumns, end: date) -> tuple[Rows, ...]:
    late, passed, early = (list[tuple[Table, int]]() for _kind in range(3))
    for row, amount, due in zip(rows.rows, *map(rows.cells, columns), strict=True):
        if due is not None and amount is not None and amount > 0:
            (early if not village_data.is_past(due) else late if due < end else passed).append(row)
    return Rows(rows.schema, late), Rows(rows.schema, passed), Rows(rows.schema, early)


def _first_of(days: set[date]) -> str:
    return day(min(days)) if len(days) == 1 else _("{day}或更晚").format(day=day(min(days)))


def with_remainders(village_data: VillageData, resource: Resource) -> Table:
    """Return a record's public table with those cells computed; a blank term is never taken for zero."""
    table = village_data.tables[resource.path]
    for rule in resource.item.rules(Sums):
        if rule.part or rule.where or rule.is_ != table.schema.name_of("balance"):
            continue
        cells = list(table.column(rule.is_))
        for row in (row for row, cell in enumerate(cells) if cell is None):
            added, less = ([table.column(name)[row] for name in names] for names in (rule.of, rule.less))
            if None not in (*added, *less):
                cells[row] = sum(added) - sum(less)
        table = replace(table, values={**table.values, rule.is_: cells})
    return table
