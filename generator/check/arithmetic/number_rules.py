"""Checks percentages, parts of a whole, sums in words, budgets and ceilings."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from decimal import Decimal
from itertools import accumulate

from generator.check.check import Rule
from generator.check.check_context import CheckedRows, cited
from generator.check.figures import money, money_or_count, series_prefix
from generator.check.options import (
    Articles,
    Column,
    Columns,
    Factor,
    NumberColumn,
    NumberColumns,
    Text,
)
from generator.check.phrases.tender_sides import hints_at_letting, said_to_let
from generator.core.language import N_, join_clauses
from generator.core.values.finding import Finding
from generator.core.values.table import OF_WHICH
from generator.read.formats.cells.numerals import read_sum
from generator.subjects.finance.balances import Series


@dataclass(frozen=True)
class Ratios(Rule):
    """A percentage or average matches the numbers it is computed from; ``times`` is 100 by default.

    Example: {is: 参选率, of: 参加投票, base: 登记选民}
    """

    name = "ratios"
    title = N_("Percentages and averages recalculated from the head counts")
    mistake = N_("Percentages and averages not updated with the head counts")

    is_: NumberColumn
    of: NumberColumn
    base: NumberColumn
    times: Factor = "100"

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a finding where a percentage or average is not ``of`` × ``times`` ÷ ``base``.

        It is computed exactly and rounded half up to as many places as were written down.
        """
        for index, stated, part, base in rows.filled(self.is_, self.of, self.base):
            if not base:
                continue
            decimals = max(0, -int(Decimal(stated).as_tuple().exponent))
            computed = rounded((part, Decimal(self.times)), base, decimals)
            if computed != stated:
                message_args = {"target": self.is_, "of_name": self.of, "base_name": self.base}
                message_args |= {
                    "of": money_or_count(part),
                    "base": money_or_count(base),
                    "computed": f"{computed:f}",
                }
                yield Finding.of("ratio", rows.place(index, self.is_), stated=stated, **message_args)


def rounded(factors: Iterable[Decimal | int], divisor: Decimal | int, decimals: int) -> Decimal:
    """Return the product of ``factors`` ÷ ``divisor``, rounded half up (away from 0) to ``decimals``.

    The calculation uses integers, so it is exact however large the numbers are.
    """
    total_denominator, total_numerator = Decimal(divisor).as_integer_ratio()
    total_numerator *= 10**decimals
    for factor in factors:
        numerator, denominator = Decimal(factor).as_integer_ratio()
        total_numerator = total_numerator * numerator
        total_denominator = total_denominator * denominator
    sign = "-" if (total_numerator < 0) != (total_denominator < 0) else ""
    whole = (2 * abs(total_numerator) + abs(total_denominator)) // (2 * abs(total_denominator))
    return Decimal(f"{sign}{whole}E-{decimals}")


@dataclass(frozen=True)
class OfWhich(Rule):
    """Rows marked 其中 (of which) do not exceed the row above them.

    Example: {label: 项目, of: [金额]}
    """

    name = "of_which"
    title = N_("“Of which” rows do not exceed the whole")
    mistake = N_("The “of which” rows add up to more than the row they belong to")

    label: Column
    of: NumberColumns
    by: Columns = ()

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a finding where 其中 ("of which") rows add up to more than the row that they break down.

        They may add up to less, because a breakdown need not be complete. A parent row whose amount is empty
        or negative is not checked.
        """
        table = rows.table
        for series, top, parts in self._rows_with_subrows(rows):
            for name in self.of:
                whole = table.column(name)[top]
                amounts = table.amounts(name)
                sums = list(accumulate(amounts[index] for index in parts))
                if whole is None or whole < 0 or sums[-1] <= whole:
                    continue
                index = next(index for index, sum_ in zip(parts, sums, strict=True) if sum_ > whole)
                message_args = {
                    "whole": table.column(self.label)[top] or "",
                    "line": table.line_of(top, name),
                }
                values = {"parts": money(sums[-1]), "amount": money(whole)}
                prefix = series_prefix(series, table.schema, self.by)
                yield Finding.of("of-which", rows.place(index, name), series=prefix, **message_args, **values)

    def _rows_with_subrows(self, rows: CheckedRows) -> Iterator[tuple[Series, int, list[int]]]:
        """Yield the group, the index and the "of which" rows of each row that has such a breakdown."""
        labels = rows.table.column(self.label)
        series = rows.table.keys(self.by)
        wholes: dict[Series, tuple[int, list[int]]] = {}
        for index in rows.indexes:
            key = series[index]
            if str(labels[index]).startswith(OF_WHICH):
                if key in wholes:
                    wholes[key][1].append(index)
                continue
            if key in wholes and wholes[key][1]:
                yield key, *wholes[key]
            wholes[key] = (index, [])
        for key, (top, parts) in wholes.items():
            if parts:
                yield key, top, parts


@dataclass(frozen=True)
class InWords(Rule):
    """An amount spelled out in Chinese financial numerals equals the amount in digits.

    Example: {number: 实际, words: 大写}
    """

    name = "in_words"
    title = N_("The amount in words agrees with the figure")
    mistake = N_("The amount in words does not agree with the figure")

    number: NumberColumn
    words: Column

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a finding where an amount in Chinese words is unreadable, or differs from its number."""
        for index, number, words in rows.filled(self.number, self.words):
            amount = read_sum(words)
            if amount is None:
                yield Finding.of("sum-in-words-form", rows.place(index, self.words))
            elif amount != number:
                message_args = {"target": self.number, "stated": money(number), "read": money(amount)}
                yield Finding.of("sum-in-words", rows.place(index, self.words), **message_args)


@dataclass(frozen=True)
class Budget(Rule):
    """The actual amount does not exceed the budgeted amount.

    ``unless_let`` names the columns with a tender's title and its selection method. If they show that the
    village is leasing out or selling, a price above the plan is good and is not reported.

    Example: {plan: 预算, actual: 结算}
    """

    name = "budget"
    title = N_("Within the plan or budget")
    mistake = N_("Over the plan or budget, without a reason")

    plan: NumberColumn
    actual: NumberColumn
    unless_let: Columns = ()

    def _is_let(self, rows: CheckedRows, index: int) -> bool:
        # Return whether a row's tender leases out or sells something, so that the village is paid.
        cells = [str(rows.table.values[column][index] or "") for column in self.unless_let]
        name, *others = cells or [""]
        method = join_clauses(others)
        is_let = said_to_let(name, method)
        return hints_at_letting(name, method) if is_let is None else is_let

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a warning where the actual amount exceeds the plan, unless the village is the one paid."""
        for index, plan, actual in rows.filled(self.plan, self.actual):
            if actual > plan and not self._is_let(rows, index):
                message_args = {"plan_name": self.plan, "actual_name": self.actual}
                sums = {"plan": money(plan), "actual": money(actual), "more": money(actual - plan)}
                yield Finding.of("budget-exceeded", rows.place(index, self.actual), **message_args, **sums)


@dataclass(frozen=True)
class NotNegative(Rule):
    """A number is never below zero.

    Example: {column: 结余, where: {账户: [现金]}}
    """

    name = "not_negative"
    title = N_("Not less than 0")
    mistake = N_("Negative balance: income and expense swapped, or an income left out")

    column: NumberColumn

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a finding where a physical quantity, such as cash, is negative."""
        for index, value in rows.filled(self.column):
            if value < 0:
                place = rows.place(index, self.column)
                yield Finding.of("not-negative", place, column=self.column, value=money(value))


@dataclass(frozen=True)
class Ceilings(Rule):
    """A number does not exceed a threshold set by the county or by a statute.

    Example: {column: 结余, threshold: cash_limit, where: {账户: [现金]}}
    """

    name = "ceilings"
    title = N_("Within the set limit")
    mistake = N_("Over the set limit, with no explanation in the remarks")
    needs = ("threshold|articles",)

    column: NumberColumn
    threshold: Text = ""
    articles: Articles = field(default_factory=dict)

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a warning where a number exceeds what the county has set, or an article allows.

        A threshold that the county has not set is not checked.
        """
        most: list[tuple[Decimal, str]] = []
        if self.threshold in rows.context.thresholds:
            most.append((rows.context.thresholds[self.threshold], ""))
        for article in rows.articles(self.articles):
            if article.number("most"):
                most.append((Decimal(article.number("most")), article.citation))
        for limit, basis in most:
            for index, value in rows.filled(self.column):
                if value > limit:
                    message_args = {
                        "column": self.column,
                        "value": money_or_count(value),
                        "limit": money_or_count(limit),
                    }
                    place = rows.place(index, self.column)
                    yield Finding.of("threshold-exceeded", place, basis=cited(basis), **message_args)
