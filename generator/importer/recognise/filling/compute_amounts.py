"""Computes the missing term of a sum or product from a row's other cells, by the item's checks."""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence
from decimal import ROUND_HALF_UP, Decimal
from math import prod

from generator.check.arithmetic.row_arithmetic import Sums
from generator.check.arithmetic.totals import Product
from generator.core.values.item import DisclosureItem, Field
from generator.read.formats.cells.amounts import written
from generator.read.grids.row_data.row_records import Record

_ZERO = Decimal(0)


def compute_amounts(records: Sequence[Record], item: DisclosureItem, on_sheet: Container[str]) -> list[str]:
    """Fill in the amounts that can be computed, and return the names of their columns.

    An empty cell in a column of the sheet counts as zero; a column that the sheet lacks is unknown.
    """
    filled: dict[str, None] = {}
    product = item.check(Product)
    rules = [rule for rule in item.rules(Sums) if not rule.part]
    for record in records:
        if product and not record.cells[product.is_]:
            filled |= dict.fromkeys(_fill_product(record.cells, product, item))
        for rule in rules:
            filled |= dict.fromkeys(_fill_sum(record.cells, rule, item, on_sheet))
    return list(filled)


def _fill_product(cells: dict[str, str], rule: Product, item: DisclosureItem) -> Iterator[str]:
    factors = [cells[name] for name in rule.of]
    if all(factors):
        target = item.schema.field_named(rule.is_)
        yield from _fill(cells, target, prod(map(Decimal, factors), start=Decimal(1)))


def _fill_sum(
    cells: dict[str, str], rule: Sums, item: DisclosureItem, on_sheet: Container[str]
) -> Iterator[str]:
    """Fill in the one cell of a sum that is unknown."""
    signs = rule.signs
    empty = (name for name in signs if not cells[name])
    unknown = [name for name in empty if name == rule.is_ or name not in on_sheet]
    if len(unknown) == 1 and any(cells[name] for name in signs):
        known_sum = sum((sign * Decimal(cells[name] or 0) for name, sign in signs.items()), _ZERO)
        yield from _fill(cells, item.schema.field_named(unknown[0]), -signs[unknown[0]] * known_sum)


def _fill(cells: dict[str, str], column: Field, amount: Decimal) -> Iterator[str]:
    """Fill in an amount unless it is below its column's minimum."""
    if column.step is not None:
        amount = amount.quantize(column.step, ROUND_HALF_UP)
    if amount >= Decimal(column.constraints.get("minimum", amount)):
        cells[column.name] = written(amount, column) or ""
        yield column.name
