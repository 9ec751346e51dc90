"""Checks that a ledger's amounts are on their category's side, and that negative ones are explained."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from generator._internal.checks.arithmetic.balances import books_of, flows_of
from generator._internal.checks.arithmetic.ledger_arithmetic import money
from generator._internal.checks.check_context import CheckContext, rows_where, rule_rows
from generator._internal.checks.check_options import COLUMNS, NUMBER, TEXTS, WORDS, CheckDefinition
from generator._internal.messages import N_
from generator._internal.model.finding import Finding, Place
from generator._internal.model.resource import Resource

Options = Mapping[str, Any]
_OTHER_SIDE = {"income": "expense", "expense": "income"}
# The categories of a balance with which an account begins: declared for the first time, or brought forward.
OPENINGS = ("opening", "carried")


def sides(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a warning for income under a category of expenses and the reverse, and for late openings."""
    for rule in options["rules"]:
        for side, other in _OTHER_SIDE.items():
            if side in rule:
                yield from _crossed(resource, rule[side], other)
        for opening in OPENINGS:
            if opening in rule:
                yield from _late_openings(resource, rule[opening])


SIDES_CHECK = CheckDefinition(
    "sides",
    sides,
    title=N_("收入和支出各用自己的类别，结转只在第一行"),
    mistake=N_("收入写了支出的类别，或支出写了收入的类别；「上月结转」写在了中间"),
    rule_options={"opening": WORDS, "carried": WORDS, "income": WORDS, "expense": WORDS},
    rule_needs=("opening|carried|income|expense",),
)


def _in_balance(resource: Resource, rows: Sequence[int]) -> Sequence[int]:
    """Return those of ``rows`` whose balance is right; the balance check already reports the others."""
    if not rows:
        return rows
    table, checks = resource.table, resource.item.laws
    if "running_balance" in checks:
        broken = {index for _series, index, _before in books_of(table, checks["running_balance"]).breaks()}
        return [index for index in rows if index not in broken]
    flows = flows_of(resource)
    lines = {flow.line for flow in flows if flow.opening + flow.income - flow.expense != flow.closing}
    return [index for index in rows if table.lines[index] not in lines]


def _crossed(resource: Resource, where: Mapping[str, list[str]], role: str) -> Iterator[Finding]:
    """Yield a warning for each row of ``where`` with an amount in the column that is not for it."""
    table, column = resource.table, resource.table.schema.name_of(role)
    if column is None:
        return
    amounts = table.column(column)
    for index in _in_balance(resource, [index for index in rows_where(table, where) if amounts[index]]):
        place = Place(resource.path, table.lines[index], next(iter(where)))
        facts = {"amount": money(amounts[index]), "category": _category(resource, where, index)}
        yield Finding.of("category-side", place, column=column, **facts)


def _late_openings(resource: Resource, where: Mapping[str, list[str]]) -> Iterator[Finding]:
    """Yield a warning for each row of ``where`` that is not the first of its account, or moves money."""
    table, checks = resource.table, resource.item.laws
    rows = rows_where(table, where)
    if not rows or "running_balance" not in checks:
        return
    books = books_of(table, checks["running_balance"])
    first = {series_rows[0] for series_rows in books.rows.values()}
    for index in rows:
        if index not in first or books.income[index] or books.expense[index]:
            place = Place(resource.path, table.lines[index], next(iter(where)))
            yield Finding.of("category-opening", place, category=_category(resource, where, index))


def _category(resource: Resource, where: Mapping[str, list[str]], index: int) -> str:
    return "、".join(str(resource.table.column(name)[index]) for name in where)


def carried_lines(resource: Resource) -> frozenset[int]:
    """Return the lines whose balance is brought forward from the last period; in a statement, all."""
    table, checks = resource.table, resource.item.laws
    if "running_balance" not in checks:
        return frozenset(table.lines)
    rules = checks.get("sides", {}).get("rules", ())
    rows = [index for rule in rules if "carried" in rule for index in rows_where(table, rule["carried"])]
    return frozenset(table.lines[index] for index in rows)


def reversals(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a warning for each negative amount whose row does not say which entry it reverses.

    Bookkeepers reverse an entry in red on its own side; an unexplained minus is a typing mistake.
    """
    for rule in options["rules"]:
        table, rows = rule_rows(resource, rule)
        amounts = table.column(rule["column"])
        rows = [index for index in rows if amounts[index] is not None and amounts[index] < 0]
        for index in _in_balance(resource, rows):
            explanation = "".join(str(table.column(name)[index] or "") for name in rule["told_in"])
            if not any(word in explanation for word in rule["words"]):
                place = Place(resource.path, table.line_of(index, rule["column"]), rule["column"])
                facts = {
                    "column": rule["column"],
                    "amount": money(amounts[index]),
                    "told_in": "、".join(rule["told_in"]),
                }
                yield Finding.of("reversal-untold", place, **facts)


REVERSALS_CHECK = CheckDefinition(
    "reversals",
    reversals,
    title=N_("负数写明冲销哪一笔"),
    mistake=N_("写了负数，没有说明冲销哪一笔"),
    rule_options={"column": NUMBER, "told_in": COLUMNS, "words": TEXTS},
    rule_needs=("column", "told_in", "words"),
)
