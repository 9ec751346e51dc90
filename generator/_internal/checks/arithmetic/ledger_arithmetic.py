"""Checks running balances, period balances, products and total rows."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from decimal import ROUND_HALF_UP, Decimal
from decimal import Context as Precision
from functools import reduce
from typing import Any

from generator._internal.checks.arithmetic.balances import books_of, flows_of, series_prefix
from generator._internal.checks.check_context import CheckContext
from generator._internal.checks.check_options import (
    COLUMN,
    COLUMNS,
    NUMBER,
    NUMBERS,
    TEXT,
    WORDS,
    CheckDefinition,
)
from generator._internal.messages import N_
from generator._internal.model.finding import Finding, Place
from generator._internal.model.item import TableSchema
from generator._internal.model.resource import Resource
from generator._internal.model.table import OF_WHICH, ZERO

Options = Mapping[str, Any]
# Precise enough for the product of any cells that the column parsers accept.
_EXACT = Precision(prec=100)
ONE = Decimal(1)


def money(amount: Decimal | int) -> str:
    """Return an amount as pages print it, 12,345.60, with more places only where it has more."""
    return f"{amount:,.2f}" if amount == round(amount, 2) else f"{amount:,f}"


def running_balance(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a finding where a row's balance is not the series' last balance plus income minus expense."""
    table = resource.table
    column = _role(table.schema, "balance")
    books = books_of(table, options)
    income, expense, balance = books.income, books.expense, books.balance
    for series, index, before in books.breaks():
        yield Finding.of(
            "running-balance",
            Place(resource.path, table.lines[index], column),
            stated=money(balance[index]),
            computed=money(balance[before] + income[index] - expense[index]),
            before=money(balance[before]),
            income=money(income[index]),
            expense=money(expense[index]),
            series=series_prefix(series, table.schema, options),
            line=table.lines[before],
        )


RUNNING_BALANCE_CHECK = CheckDefinition(
    "running_balance",
    running_balance,
    title=N_("逐行核对结余：上一行结余 ＋ 收入 － 支出 ＝ 本行结余"),
    mistake=N_("结余接不上：漏了一行、收入和支出写反，或改了金额没有改下面各行的结余"),
    options={"by": COLUMNS, "transfers": WORDS},
    roles=("income", "expense", "balance"),
)


def period_balance(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a finding where opening + income − expense is not the closing."""
    schema = resource.table.schema
    column = options.get("amount") or schema.name_of("closing")
    for flow in flows_of(resource):
        computed = flow.opening + flow.income - flow.expense + flow.moved
        if computed != flow.closing:
            yield Finding.of(
                "period-balance",
                Place(resource.path, flow.line, column),
                series=series_prefix(flow.series, schema, options),
                opening=money(flow.opening),
                income=money(flow.income),
                expense=money(flow.expense),
                computed=money(computed),
                stated=money(flow.closing),
            )


PERIOD_BALANCE_CHECK = CheckDefinition(
    "period_balance",
    period_balance,
    title=N_("上期结余 ＋ 收入 － 支出 ＝ 本期结余"),
    mistake=N_("上期结余加收入减支出，不等于本期结余：四个数里有一个抄错"),
    options={
        "by": COLUMNS,
        "kind": COLUMN,
        "amount": NUMBER,
        "label": COLUMN,
        "total": TEXT,
        "opening": TEXT,
        "income": TEXT,
        "expense": TEXT,
        "closing": TEXT,
    },
    needs_with={"kind": ("amount", "label", "total", "opening", "income", "expense", "closing")},
    roles=("opening", "income", "expense", "closing"),
    roles_unless="kind",
    rests_on="total",
)


def product(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a finding where an amount is not the product of its factors, rounded half up to its step."""
    table = resource.table
    target = options["is"]
    step = table.schema.field_named(target).step or Decimal("0.01")
    columns = [table.column(name) for name in options["of"]]
    stated_all = table.column(target)
    # An exact product needs no rounding; Decimal compares 572.0000 and 572.00 as equal.
    if _are_exact_products(columns, stated_all):
        return
    rows = zip(zip(*columns, strict=True), stated_all, strict=True)
    for index, (factors, stated) in enumerate(rows):
        if stated is None or None in factors:
            continue
        computed = reduce(_EXACT.multiply, factors, ONE)
        if computed == stated:
            continue
        rounded = computed.quantize(step, ROUND_HALF_UP, _EXACT)
        if rounded == stated:
            continue
        yield Finding.of(
            "product",
            Place(resource.path, table.line_of(index, target), target),
            factors=" × ".join(
                f"{name} {factor}" for name, factor in zip(options["of"], factors, strict=True)
            ),
            target=target,
            computed=rounded,
            stated=stated,
        )


PRODUCT_CHECK = CheckDefinition(
    "product",
    product,
    title=N_("金额等于各项相乘"),
    mistake=N_("数量、标准和金额乘不上：改了一个，没有改金额"),
    options={"of": NUMBERS, "is": NUMBER},
    needs=("of", "is"),
)


def _are_exact_products(columns: Sequence[Sequence[Any]], stated: Sequence[Any]) -> bool:
    """Return whether every cell is filled in and every product exact, which nearly every list's are."""
    try:
        products = columns[0]
        for column in columns[1:]:
            products = list(map(_EXACT.multiply, products, column))
    except TypeError:
        return False
    return list(products) == list(stated)


def total(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a finding where a total row is not the sum of the other rows of its group, or is absent.

    A row labelled 其中… is a part of the row above it and is not added.
    """
    table = resource.table
    by = tuple(options.get("by", ()))
    labels = table.column(options["label"])
    for name in options["of"]:
        amounts = table.amounts(name)
        sums: dict[tuple[Any, ...], Decimal] = {}
        stated: dict[tuple[Any, ...], list[tuple[Decimal, int]]] = {}
        for index, series in enumerate(table.keys(by)):
            if labels[index] == options["total"]:
                stated.setdefault(series, []).append((amounts[index], table.lines[index]))
            elif not str(labels[index]).startswith(OF_WHICH):
                sums[series] = sums.get(series, ZERO) + amounts[index]
        for series, computed in sums.items():
            facts = {"series": series_prefix(series, table.schema, options), "total": options["total"]}
            if series not in stated:
                yield Finding.of("total-missing", Place(resource.path, table.lines[-1], name), **facts)
            for amount, line in stated.get(series, ()):
                if amount != computed:
                    place = Place(resource.path, line, name)
                    yield Finding.of("total", place, stated=money(amount), computed=money(computed), **facts)


TOTAL_CHECK = CheckDefinition(
    "total",
    total,
    title=N_("合计等于各行相加"),
    mistake=N_("合计写的和各行相加不同，或者漏了合计行"),
    options={"by": COLUMNS, "label": COLUMN, "total": TEXT, "of": NUMBERS},
    needs=("label", "total", "of"),
)


def _role(schema: TableSchema, role: str) -> str:
    name = schema.name_of(role)
    assert name is not None, role  # guaranteed by require_valid_checks
    return name
