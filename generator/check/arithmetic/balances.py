"""Checks the balances of a ledger or a statement, and gives the figures of either per account.

A "series" is the rows of one account: those with the same cells in a check's ``by`` columns.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from typing import ClassVar

from generator.check.arithmetic.totals import Total
from generator.check.check import Check
from generator.check.check_context import CheckedRows
from generator.check.figures import money, series_prefix
from generator.check.options import (
    Column,
    Columns,
    ColumnWords,
    NumberColumn,
    OptionError,
    Text,
    column_with_role,
)
from generator.core.language import N_, _, join_list, with_term
from generator.core.values.finding import Finding, Place
from generator.core.values.item import DisclosureItem
from generator.core.values.per_village import per_village
from generator.core.values.resource import Resource
from generator.core.values.table import ZERO, Table
from generator.subjects.finance.balances import (
    Bookkeeping,
    Flow,
    Series,
    Turnover,
    amounts_of,
)


@dataclass(frozen=True)
class RunningBalance(Check, Bookkeeping):
    """Each balance is the previous one plus income minus expense, and ``transfers`` cancel out.

    Example: {by: [主体, 账户], transfers: {类别: [内部转账]}}
    """

    name = Bookkeeping.name
    title = N_("Balance checked row by row: previous balance + income − expense = balance of the row")
    mistake = N_(
        "The running balance is wrong: a row is missing, income and expense are swapped, "
        "or an amount was changed without updating the balances below it"
    )

    by: Columns = ()
    transfers: ColumnWords = field(default_factory=dict)

    def require_columns(self, item: DisclosureItem) -> None:
        """Require number columns for income, expense and balance."""
        _require_amounts(item, ("income", "expense", "balance"))

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a finding where a balance is not the account's previous one plus income minus expense."""
        table = rows.table
        ledger = self.series(rows.table)
        income = ledger.income
        expense = ledger.expense
        balance = ledger.balance
        for series, index, before in ledger.breaks():
            stated = balance[index]
            last = balance[before]
            assert stated is not None
            assert last is not None
            yield Finding.of(
                "running-balance",
                Place(rows.resource.path, table.lines[index], table.schema.name_of("balance")),
                stated=money(stated),
                computed=money(last + income[index] - expense[index]),
                before=money(last),
                income=money(income[index]),
                expense=money(expense[index]),
                series=series_prefix(series, table.schema, self.by),
                line=table.lines[before],
            )


_BALANCE_ROLES = ("opening", "income", "expense", "closing")
# The amount and line number of a total row that the table lacks. Line 1 is the header.
_ABSENT_TOTAL = (ZERO, 1)


@dataclass(frozen=True)
class PeriodBalance(Check):
    """The closing balance is the opening plus income minus expense, whether these are columns or rows.

    Example: {by: [主体]}
    """

    name = "period_balance"
    title = N_("Opening balance + income − expense = closing balance")
    mistake = N_(
        "The opening balance plus income minus expense does not equal the closing balance: "
        "one of the four figures was copied incorrectly"
    )
    # The option ``kind`` requires all of these other options.
    needs_with: ClassVar = {"kind": ("amount", "label", "total", *_BALANCE_ROLES)}
    # Skip this check if a total is wrong, because it would repeat that error.
    rests_on = Total

    by: Columns = ()
    # If ``kind`` is set, the four figures are in total rows instead of columns. The options ``opening``,
    # ``income``, ``expense`` and ``closing`` then give the values in the column ``kind`` that mark those
    # rows.
    kind: Column = ""
    amount: NumberColumn = ""
    label: Column = ""
    total: Text = ""
    opening: Text = ""
    income: Text = ""
    expense: Text = ""
    closing: Text = ""

    def require_columns(self, item: DisclosureItem) -> None:
        """Require number columns for opening, income, expense and closing, unless those are rows."""
        _require_amounts(item, () if self.kind else _BALANCE_ROLES)

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a finding where opening + income − expense is not the closing."""
        schema = rows.table.schema
        for flow in (flow for flow in self.flows(rows.table) if isinstance(flow, Flow)):
            computed = flow.opening + flow.income - flow.expense
            if computed != flow.closing:
                yield Finding.of(
                    "period-balance",
                    Place(rows.resource.path, flow.line, self.amount or schema.name_of("closing")),
                    series=series_prefix(flow.series, schema, self.by),
                    opening=money(flow.opening),
                    income=money(flow.income),
                    expense=money(flow.expense),
                    computed=money(computed),
                    stated=money(flow.closing),
                )

    def flows(self, table: Table) -> list[Flow | Turnover]:
        """Return the opening, income, expense and closing of each account in a statement.

        They come from the total rows if ``kind`` is set. Otherwise each row is one account.
        """
        keys = table.keys(self.by)
        lines = table.lines
        if not self.kind:
            opening, income, expense, closing = (amounts_of(table, role) for role in _BALANCE_ROLES)
            return [
                Flow(
                    series=series,
                    opening=opening[row],
                    income=income[row],
                    expense=expense[row],
                    closing=closing[row],
                    line=lines[row],
                    opening_line=lines[row],
                    is_declared=True,
                )
                for row, series in enumerate(keys)
            ]
        sums: dict[Series, dict[str, tuple[Decimal, int]]] = {}
        columns = table.column(self.kind), table.column(self.label), table.amounts(self.amount)
        for series, kind, label, amount, line in zip(keys, *columns, lines, strict=True):
            if label == self.total:
                sums.setdefault(series, {})[kind] = (amount, line)
        return [self._flow(series, figures, table) for series, figures in sums.items()]

    def _flow(
        self, series: Series, totals: Mapping[str, tuple[Decimal, int]], table: Table
    ) -> Flow | Turnover:
        """Return an account's figures from its total rows, which map a kind to its amount and line."""
        opening, opening_line = totals.get(self.opening, _ABSENT_TOTAL)
        income, _line = totals.get(self.income, _ABSENT_TOTAL)
        expense, _line = totals.get(self.expense, _ABSENT_TOTAL)
        closing, line = totals.get(self.closing, _ABSENT_TOTAL)
        # A statement with a free layout may leave out its balances. In any other, a missing row means zero.
        has_free_layout = bool(table.schema.rows.statement)
        if self.opening in totals or not has_free_layout:
            return Flow(
                series=series,
                opening=opening,
                income=income,
                expense=expense,
                closing=closing,
                line=line,
                opening_line=opening_line,
                is_declared=True,
            )
        if self.closing not in totals:
            return Turnover(series, income, expense)
        return Flow(
            series=series,
            opening=closing - income + expense,
            income=income,
            expense=expense,
            closing=closing,
            line=line,
            opening_line=line,
            is_declared=False,
        )


def _require_amounts(item: DisclosureItem, roles: Sequence[str]) -> None:
    """Raise OptionError unless each of ``roles`` has a number column, and all stated units agree."""
    columns = [column_with_role(item.schema, role, is_number=True) for role in roles]
    if len({column.unit for column in columns} - {""}) > 1:
        stated = join_list(with_term(column.name, column.unit) for column in columns if column.unit)
        raise OptionError(
            _("These columns are added and subtracted, so their unit must be the same: {columns}").format(
                columns=stated
            )
        )


def balance_check(item: DisclosureItem) -> RunningBalance | PeriodBalance | None:
    """Return the item's running or period balance check; None if the item has no balances."""
    return item.check(RunningBalance) or item.check(PeriodBalance)


def flows_of(resource: Resource) -> Sequence[Flow | Turnover]:
    """Return each account's opening, income, expense and closing; nothing if the item has no balances."""
    check = balance_check(resource.item)
    return () if check is None else _flows_in(resource.table, check)


@per_village
def _flows_in(table: Table, check: RunningBalance | PeriodBalance) -> Sequence[Flow | Turnover]:
    return check.flows(table)


def known_flows(resource: Resource) -> list[Flow]:
    """Return the period's figures for each account whose balance is known."""
    return [flow for flow in flows_of(resource) if isinstance(flow, Flow)]


def unknown_series(resource: Resource) -> list[Series]:
    """Return the accounts of a ledger whose balances are unknown."""
    return [flow.series for flow in flows_of(resource) if isinstance(flow, Turnover)]


def no_balance_text(*resources: Resource) -> str:
    """Return a sentence on why the first table with an unknown balance lacks it; "" if all are known."""
    for resource in filter(unknown_series, resources):
        missing_period = resource.chain.gap
        if missing_period is None:
            return _("The opening balance is unknown, so the balance cannot be calculated.")
        return _("The ledger for {period} is missing, so the balance cannot be calculated.").format(
            period=missing_period.title
        )
    return ""
