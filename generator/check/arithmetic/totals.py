"""Checks total rows and products."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal
from functools import reduce
from typing import Any

from generator.check.check import Check
from generator.check.check_context import CheckedRows
from generator.check.figures import money, series_prefix
from generator.check.options import Column, Columns, NumberColumn, NumberColumns, Text
from generator.core.language import N_, join_texts, translate_term
from generator.core.values.finding import Finding, Place
from generator.core.values.item import DisclosureItem
from generator.core.values.list_commitment import COUNTED_UNITS
from generator.core.values.rounded_payments import EXACT, payment_step, rounded
from generator.core.values.table import OF_WHICH, ZERO, Table
from generator.subjects.finance.balances import Series

ONE = Decimal(1)


@dataclass(frozen=True)
class Total(Check):
    """The row ``total`` in column ``label`` is the sum of the rows above it.

    Example: {by: [主体], label: 项目, total: 合计, of: [金额]}
    """

    name = "total"
    title = N_("The total equals the sum of the rows")
    mistake = N_("The total differs from the sum of the rows, or the total row is missing")

    label: Column
    total: Text
    of: NumberColumns
    by: Columns = ()

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a finding where a total row is not the sum of the other rows of its group, or is absent.

        A row labelled 其中 ("of which") is a part of the row above it, and is not added.
        """
        table, path = rows.table, rows.resource.path
        labels = table.column(self.label)
        for name in self.of:
            amounts = table.amounts(name)
            sums: dict[Series, Decimal] = {}
            stated: dict[Series, list[tuple[Decimal, int]]] = {}
            for index, series in enumerate(table.keys(self.by)):
                if labels[index] == self.total:
                    stated.setdefault(series, []).append((amounts[index], table.lines[index]))
                elif not str(labels[index]).startswith(OF_WHICH):
                    sums[series] = sums.get(series, ZERO) + amounts[index]
            for series, computed in sums.items():
                message_args = {"series": series_prefix(series, table.schema, self.by), "total": self.total}
                if series not in stated:
                    yield Finding.of("total-missing", Place(path, table.lines[-1], name), **message_args)
                for amount, line in stated.get(series, ()):
                    if amount != computed:
                        figures = {"stated": money(amount), "computed": money(computed)}
                        yield Finding.of("total", Place(path, line, name), **figures, **message_args)


def total_row(item: DisclosureItem) -> tuple[str, str]:
    """Return the column and the word that label the item's total rows; both "" if it has none."""
    check = item.check(Total)
    return (check.label, check.total) if check else ("", "")


@dataclass(frozen=True)
class Product(Check):
    """One column equals the product of other columns.

    Example: {of: [数量, 标准], is: 金额}
    """

    name = "product"
    title = N_("The amount equals the product of its factors")
    mistake = N_("Quantity times rate does not equal the amount: one was changed without updating the amount")

    of: NumberColumns
    is_: NumberColumn

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a finding where an amount is not the product of its factors, after rounding half up.

        Payments at a rate may be rounded further than their column is, if the whole table rounds alike.
        """
        table = rows.table
        # An exact product needs no rounding; Decimal compares 572.0000 and 572.00 as equal.
        if _are_exact_products([table.column(name) for name in self.of], table.column(self.is_)):
            return
        step = table.schema.field_named(self.is_).step or Decimal("0.01")
        filled = list(rows.filled(self.is_, *self.of))
        pairs = [(reduce(EXACT.multiply, factors, ONE), stated) for _index, stated, *factors in filled]
        paid_step = payment_step(pairs) if self._is_of_payments(table) else step
        for (index, _stated, *factors), (computed, stated) in zip(filled, pairs, strict=True):
            expected = rounded(computed, step)
            if stated in (computed, expected, rounded(computed, paid_step)):
                continue
            named = zip(map(translate_term, self.of), factors, strict=True)
            terms = join_texts(" × ", (name + f" {factor}" for name, factor in named))
            place = rows.place(index, self.is_)
            facts = {"factors": terms, "target": self.is_, "computed": expected, "stated": stated}
            if per_person := self._per_person(table, index, computed, stated):
                yield Finding.of("product-per-person", place, **facts, **per_person)
            else:
                yield Finding.of("product", place, **facts)

    def _is_of_payments(self, table: Table) -> bool:
        """Return whether the result is an amount in yuan that is paid at a rate."""
        column = table.schema.field_named(self.is_)
        return column.role == "amount" and column.unit == "元" and table.schema.name_of("standard") in self.of

    def _per_person(self, table: Table, index: int, computed: Decimal, stated: Decimal) -> dict[str, Any]:
        """Detect a rate per person that was entered as the household's rate; return facts for the message.

        The result is empty unless ``stated`` equals ``computed`` times the row's number of persons.
        """
        rate = table.schema.name_of("standard")
        if rate in self.of and table.schema.name_of("person"):
            for field in table.schema.fields:
                persons = table.column(field.name)[index] if field.unit in COUNTED_UNITS else None
                if rate and persons and field.name not in self.of and computed * persons == stated:
                    return {
                        "persons": field.name,
                        "column": rate,
                        "rate": table.column(rate)[index] * persons,
                    }
        return {}


def _are_exact_products(columns: Sequence[Sequence[Any]], stated: Sequence[Any]) -> bool:
    """Return whether all cells are filled in and all products are exact. This is the usual, fast path."""
    try:
        products = columns[0]
        for column in columns[1:]:
            products = list(map(EXACT.multiply, products, column))
    except TypeError:
        return False
    return list(products) == list(stated)
