"""Checks that income and expense match their category, and that negatives are explained.

A "side" is income or expense.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Literal

from generator.check.arithmetic.balances import RunningBalance, known_flows
from generator.check.check import Rule
from generator.check.check_context import CheckedRows, rows_where
from generator.check.figures import money
from generator.check.options import Columns, NumberColumn, Texts, Where
from generator.core.language import N_, join_list
from generator.core.values.finding import Finding, Place
from generator.core.values.item import DisclosureItem
from generator.core.values.resource import WAIVED, Resource


@dataclass(frozen=True)
class Sides(Rule):
    """Income and expense categories are in the matching column, and an opening is an account's first row.

    Example: {carried: {类别: [上月结转]}, income: {类别: [利息]}, expense: {类别: [办公费]}}
    """

    name = "sides"
    title = N_(
        "Income and expenses have their own categories, "
        "and a brought-forward balance appears only in the first row"
    )
    mistake = N_(
        "Income has an expense category or vice versa, or a brought-forward balance is not in the first row"
    )
    needs = ("opening|carried|income|expense",)

    # The categories of an account's first row: ``opening`` for a newly declared balance, and ``carried`` for
    # a balance brought forward from the previous period.
    opening: Where = field(default_factory=dict)
    carried: Where = field(default_factory=dict)
    income: Where = field(default_factory=dict)
    expense: Where = field(default_factory=dict)

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield warnings for income with an expense category, the reverse, and misplaced opening balances."""
        for where, other_side in ((self.income, "expense"), (self.expense, "income")):
            if where:
                yield from _wrong_side_findings(rows.resource, where, other_side)
        for where in (self.opening, self.carried):
            if where:
                yield from _late_openings(rows.resource, where)


def categories_of(
    item: DisclosureItem, *sides: Literal["opening", "carried", "income", "expense"]
) -> frozenset[str]:
    """Return the ledger categories that the schema lists under the given options of its ``Sides`` rules.

    For example, "income" gives the categories of income, such as 利息 (interest).
    """
    listed: list[Where] = [getattr(rule, side) for rule in item.rules(Sides) for side in sides]
    return frozenset(word for where in listed for words in where.values() for word in words)


def _rows_with_right_balance(resource: Resource, rows: Sequence[int]) -> Sequence[int]:
    """Return those of ``rows`` whose balance is right; the balance check already reports the others."""
    if not rows:
        return rows
    table = resource.table
    if check := resource.item.check(RunningBalance):
        broken = {index for _series, index, _before in check.series(table).breaks()}
        return [index for index in rows if index not in broken]
    flows = known_flows(resource)
    lines = {flow.line for flow in flows if flow.opening + flow.income - flow.expense != flow.closing}
    return [index for index in rows if table.lines[index] not in lines]


def _wrong_side_findings(resource: Resource, where: Where, role: str) -> Iterator[Finding]:
    """Yield a warning for each row that matches ``where`` but has an amount in the column of ``role``.

    Rows with a wrong balance are skipped, because the balance check already reports them.
    """
    table = resource.table
    column = resource.table.schema.name_of(role)
    if column is None:
        return
    amounts = table.column(column)
    wrong = [index for index in rows_where(table, where) if amounts[index]]
    # A category that maps to a valid one on this side is not a mistake. Its warning is still created, but
    # hidden, because existing publication logs store hashes that were computed with this warning.
    written = [
        index
        for name in where.keys() & table.schema.open_fields.keys()
        if table.values[name] != table.texts.get(name)
        for index, word in enumerate(table.written_words(name))
        if amounts[index] and word in where[name] and word != table.values[name][index]
    ]
    for index in _rows_with_right_balance(resource, sorted({*wrong, *written})):
        place = Place(resource.path, table.lines[index], next(iter(where)))
        message_args = {"amount": money(amounts[index]), "category": _category(resource, where, index)}
        waived = {} if index in wrong else {WAIVED: "yes"}
        yield Finding.of("category-side", place, column=column, **message_args, **waived)


def _late_openings(resource: Resource, where: Where) -> Iterator[Finding]:
    """Yield a warning for each opening balance that is not its account's first row, or that moves money.

    A ledger that covers several months may repeat the balance in later rows.
    """
    table = resource.table
    check = resource.item.check(RunningBalance)
    rows = rows_where(table, where)
    if not rows or check is None:
        return
    ledger = check.series(table)
    first = {series_rows[0] for series_rows in ledger.rows.values()}
    # In a ledger that covers several months, each month may begin with a row that repeats the balance.
    is_longer = resource.period.kind in resource.item.accepts.also_covers
    for index in rows:
        if not (index in first or is_longer) or ledger.income[index] or ledger.expense[index]:
            place = Place(resource.path, table.lines[index], next(iter(where)))
            yield Finding.of("category-opening", place, category=_category(resource, where, index))


def _category(resource: Resource, where: Where, index: int) -> str:
    return join_list(str(resource.table.column(name)[index]) for name in where)


def carried_lines(resource: Resource) -> frozenset[int]:
    """Return the line numbers of balances brought forward from the last period; in a statement, all lines."""
    table, item = resource.table, resource.item
    if not item.has_check(RunningBalance):
        return frozenset(table.lines)
    rows = [index for rule in item.rules(Sides) if rule.carried for index in rows_where(table, rule.carried)]
    return frozenset(table.lines[index] for index in rows)


@dataclass(frozen=True)
class Reversals(Rule):
    """A negative amount says what it reverses: one of ``words`` appears in a column of ``told_in``.

    Example: {column: 支出, told_in: [摘要], words: [冲, 退]}
    """

    name = "reversals"
    title = N_("A negative amount says which entry it reverses")
    mistake = N_("A negative amount does not say which entry it reverses")

    column: NumberColumn
    told_in: Columns
    words: Texts
    unless: Columns = ()

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a warning for each negative amount whose row does not say which entry it reverses.

        Bookkeepers cancel an entry with a negative amount in the same column, so an unexplained minus sign is
        probably a typo. A row that fills one of the columns ``unless`` needs no explanation.
        """
        amounts = rows.table.column(self.column)
        negative = [index for index in rows.indexes if amounts[index] is not None and amounts[index] < 0]
        for index in _rows_with_right_balance(rows.resource, negative):
            explanation = "".join(str(rows.table.column(name)[index] or "") for name in self.told_in)
            is_linked = any(rows.table.column(name)[index] for name in self.unless)
            if not is_linked and not any(word.lower() in explanation.lower() for word in self.words):
                message_args = {"amount": money(amounts[index]), "told_in": join_list(self.told_in)}
                yield Finding.of(
                    "reversal-untold", rows.place(index, self.column), column=self.column, **message_args
                )
