"""Checks arithmetic within one row, and between a document's fields and its tables.

The "head" of a YAML document is its top-level fields, and a "part" is one of its tables.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from decimal import Decimal

from generator.check.check import Rule
from generator.check.check_context import CheckedRows
from generator.check.figures import money
from generator.check.options import (
    Column,
    Columns,
    HeadNumberColumn,
    NumberColumn,
    NumberColumns,
    Texts,
)
from generator.core.language import N_, join_list
from generator.core.values.credit_code import has_credit_check
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Resource
from generator.core.values.table import OF_WHICH, ZERO, Table


@dataclass(frozen=True)
class Sums(Rule):
    """One cell equals the sum of some cells in its row, minus others.

    Example: {is: 实到, of: [赞成, 反对, 弃权]}
    """

    name = "sums"
    title = N_("Within a row, the total agrees with its parts")
    mistake = N_("The total of a row does not match its parts: usually a wrong sign or an empty cell")

    is_: NumberColumn
    of: NumberColumns
    less: NumberColumns = ()

    @property
    def signs(self) -> dict[str, int]:
        """Return +1 or -1 for each column, such that the signed cells of a correct row add up to 0."""
        return {self.is_: -1} | dict.fromkeys(self.of, 1) | dict.fromkeys(self.less, -1)

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a finding where a cell is not the sum of others in its row.

        A row is skipped when the sum is empty, or when all its terms other than derived ones are empty.
        """
        table = rows.table
        added, subtracted = ([table.amounts(name) for name in names] for names in (self.of, self.less))
        term_columns = [
            table.column(name)
            for name in (*self.of, *self.less)
            if not table.schema.field_named(name).is_derived
        ]
        for index, stated in rows.filled(self.is_):
            computed = sum((amounts[index] for amounts in added), ZERO)
            computed -= sum((amounts[index] for amounts in subtracted), ZERO)
            if stated == computed or all(part[index] is None for part in term_columns):
                continue
            terms = " ＋ ".join(_term(table, name, index) for name in self.of)
            terms += "".join(f" － {_term(table, name, index)}" for name in self.less)
            message_args = {"target": self.is_, "stated": money(stated), "computed": money(computed)}
            yield Finding.of("sums", rows.place(index, self.is_), terms=terms, **message_args)


def _term(table: Table, name: str, index: int) -> str:
    value = table.column(name)[index]
    return f"{name} {money(ZERO if value is None else value)}"


@dataclass(frozen=True)
class Limits(Rule):
    """One cell is not more than another.

    Example: {less: 党员, more: 人数}
    """

    name = "limits"
    title = N_("A part is no more than the whole")
    mistake = N_("A part is larger than the whole: the two cells were swapped")

    less: NumberColumn
    more: NumberColumn

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a finding where one cell exceeds another of its row that it is a part of."""
        for index, less, more in rows.filled(self.less, self.more):
            if less > more:
                counts = {"less_count": money(less), "more_count": money(more)}
                yield Finding.of(
                    "limits", rows.place(index, self.less), less=self.less, more=self.more, **counts
                )


@dataclass(frozen=True)
class Counts(Rule):
    """A number in a document's header equals the number of rows in one of its tables.

    Example: {stated: 场次, part: 活动}
    """

    name = "counts"
    title = N_("The stated number equals the entries listed")
    mistake = N_("The stated number differs from the entries listed below")
    needs = ("part",)

    stated: HeadNumberColumn
    by: Columns | None = None

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a finding where a stated count differs from the number of rows listed.

        With ``by`` a person may be listed twice: any count from the distinct keys up to all rows is
        accepted.
        """
        least = most = len(rows.indexes)
        if self.by is not None:
            keys = rows.table.keys(self.by)
            least = len({keys[index] for index in rows.indexes})
        for stated, place in _head_cells(rows.resource, self.stated):
            if not least <= stated <= most:
                yield Finding.of(
                    "counts", place, rows=most, target=self.stated, stated=stated, part=self.rows_title()
                )


@dataclass(frozen=True)
class PartTotals(Rule):
    """A number in a document's header equals the sum of a column in one of its tables.

    Example: {stated: 人次, part: 活动, of: 人次}
    """

    name = "part_totals"
    title = N_("The stated total equals the sum of the rows")
    mistake = N_("The stated total differs from the sum of the rows below")
    needs = ("part",)

    stated: HeadNumberColumn
    of: NumberColumn

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a finding where a stated total is not the sum of a column, not counting "of which" rows."""
        if not rows.indexes and rows.table.schema.name_of("round"):
            # The record of a run-off has no rows of the first round, to which the total belongs.
            return
        amounts = rows.table.amounts(self.of)
        label = rows.table.schema.name_of("lead")
        labels = rows.table.column(label) if label is not None else [""] * len(rows.table)
        whole = (index for index in rows.indexes if not str(labels[index]).startswith(OF_WHICH))
        computed = sum((amounts[index] for index in whole), ZERO)
        for stated, place in _head_cells(rows.resource, self.stated):
            if stated != computed:
                message_args = {"target": self.stated, "part": self.rows_title(), "column": self.of}
                yield Finding.of(
                    "part-totals", place, stated=money(stated), computed=money(computed), **message_args
                )


def _head_cells(resource: Resource, name: str) -> Iterator[tuple[Decimal | int, Place]]:
    """Yield the value and position of a document's top-level field ``name``, if it is filled in."""
    for index, stated in enumerate(resource.table.column(name)):
        if stated is not None:
            yield stated, Place(resource.path, resource.table.line_of(index, name), name)


@dataclass(frozen=True)
class Distinct(Rule):
    """Duties that must be separated are not held by the same person.

    Example: {columns: [保管, 核对]}
    """

    name = "distinct"
    title = N_("Duties that should be kept apart are not held by one person")
    mistake = N_("Two duties that should be kept apart are recorded under one person")

    columns: Columns

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a warning where one person holds two roles that must be separate."""
        for index in rows.indexes:
            seen: dict[object, str] = {}
            for name in self.columns:
                cell = rows.table.column(name)[index]
                if cell is not None and cell in seen:
                    yield Finding.of("distinct", rows.place(index, name), first=seen[cell], second=name)
                seen.setdefault(cell, name)


@dataclass(frozen=True)
class CreditCode(Rule):
    """A unified social credit code has a valid check digit and one of the expected prefixes.

    Example: {column: 代码, prefixes: ["54", N2]}
    """

    name = "credit_code"
    title = N_("The check digit of the unified social credit code is correct")
    mistake = N_("Unified social credit code miscopied: 18 characters, without the letters I, O, S, V, Z")

    column: Column
    prefixes: Texts = ()

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a finding for a code with a wrong check digit, or another kind of organisation's prefix."""
        for index, code in rows.filled(self.column):
            place = rows.place(index, self.column)
            if not has_credit_check(code):
                yield Finding.of("credit-code", place, value=code)
            elif self.prefixes and not code.startswith(self.prefixes):
                yield Finding.of("credit-code-kind", place, value=code, allowed=join_list(self.prefixes))
