"""How released versions read totals by their words and told them in sentences."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from decimal import Decimal

from generator._internal.checks.arithmetic.stray_totals import entry_rows
from generator._internal.messages import _, ngettext, pgettext, translate_term
from generator._internal.model.item import Field
from generator._internal.model.list_commitment import standard_of
from generator._internal.model.resource import Resource
from generator._internal.model.table import ZERO, Table
from generator._internal.site.answers.plain_answers import standard_words
from generator._internal.site.ledger_summary import LedgerSummary, by_category
from generator._internal.site.parts.number_text import (
    amount,
    exact_amount,
    in_unit,
    join_sentences,
    month_day,
    rounded_amount,
)
from generator._internal.subjects.finance.totals import EntityTotals

_ZERO = Decimal(0)
_CUMULATIVE = re.compile("累计|承|接上|接前")
_NOT_ADDED = re.compile("标准|单价|比例|率$|年限|月数")
_BALANCE_ROLES = ("balance", "closing", "opening")


@dataclass(frozen=True, slots=True)
class TotalMismatch:
    """A ``stated`` total of ``column`` that differs from the ``counted`` sum of its rows."""

    column: str
    stated: Decimal
    counted: Decimal
    is_balance: bool


@dataclass(slots=True)
class RunningTotals:
    """Adds up the rows of a table as they come: since the top, the last total, the last group."""

    fields: Mapping[str, Field]
    all: dict[str, Decimal] = field(default_factory=dict)
    section: dict[str, Decimal] = field(default_factory=dict)
    larger: dict[str, Decimal] = field(default_factory=dict)
    last: dict[str, Decimal] = field(default_factory=dict)
    carried: dict[str, Decimal] = field(default_factory=dict)
    series: dict[str, dict[tuple[str, ...], Decimal]] = field(default_factory=dict)
    group: str = ""
    of_group: dict[str, Decimal] = field(default_factory=dict)

    def add(self, amounts: Mapping[str, Decimal], series: tuple[str, ...], group: str = "") -> None:
        """Add the amounts of a record that belongs to the account ``series`` and to ``group``."""
        if group != self.group:
            self.group = group
            self.of_group.clear()
        for name, value in amounts.items():
            for sums in (self.all, self.section, self.larger, self.of_group):
                sums[name] = sums.get(name, _ZERO) + value
            self.last[name] = value
            self.series.setdefault(name, {})[series] = value

    def compare(self, word: str, stated: Mapping[str, Decimal]) -> tuple[list[TotalMismatch], bool]:
        """Return where a total differs from the rows, and whether it could be checked at all."""
        if _CUMULATIVE.search(word):
            is_checked = all(self._fits(name, value) for name, value in stated.items())
            if not is_checked and not self.all:
                self.carried.update(stated)
            self._start_section(word)
            return [], is_checked
        if not self.all:
            # Some forms have their total on top.
            return [], False
        mismatches = [
            TotalMismatch(name, amount, self._expected(name), self._is_balance(name))
            for name, amount in stated.items()
            if not self._fits(name, amount) and not _NOT_ADDED.search(name)
        ]
        self._start_section(word)
        return mismatches, True

    def _start_section(self, word: str) -> None:
        self.section.clear()
        if "小计" not in word:
            self.larger.clear()

    def _is_balance(self, name: str) -> bool:
        return self.fields[name].role in _BALANCE_ROLES

    def _expected(self, name: str) -> Decimal:
        sums = self.last if self._is_balance(name) else self.section or self.larger or self.all
        return sums.get(name, _ZERO)

    def _fits(self, name: str, amount: Decimal) -> bool:
        carried = self.carried.get(name, _ZERO)
        candidates = [sums.get(name, _ZERO) for sums in (self.section, self.larger, self.all, self.of_group)]
        candidates += [candidate + carried for candidate in candidates]
        if self._is_balance(name):
            candidates += [self.last.get(name, _ZERO), sum(self.series.get(name, {}).values(), _ZERO)]
        return amount in candidates


def amounts_of(record: Mapping[str, str], names: Iterable[str]) -> dict[str, Decimal]:
    """Return the numbers of a record's cells that are filled in."""
    return {name: Decimal(record[name]) for name in names if record.get(name)}


def ledger_sentence(summary: LedgerSummary, account: EntityTotals, before: EntityTotals | None) -> str:
    """Return what one entity received and spent in a period, against the period before."""
    unit = summary.unit
    income = _compared_amount(summary.income, account.income, before.income if before else None, unit)
    expense = _compared_amount(summary.expense, account.expense, before.expense if before else None, unit)
    if account.entity:
        sentence = _("{entity} in this period: {income}; {expense}.").format(
            entity=translate_term(account.entity), income=income, expense=expense
        )
    else:
        sentence = _("In this period: {income}; {expense}.").format(income=income, expense=expense)
    largest = summary.largest.get(account.entity)
    if largest is None or unit != "元":
        return sentence
    placeholders = {"expense": translate_term(summary.expense), "label": translate_term(largest.label)}
    figure = in_unit(amount(largest.amount), unit)
    if largest.day:
        largest_sentence = _("The largest ({expense}) was “{label}” on {day}: {amount}.").format(
            day=month_day(largest.day), amount=figure, **placeholders
        )
    else:
        largest_sentence = _("The largest ({expense}) was “{label}”: {amount}.").format(
            amount=figure, **placeholders
        )
    return join_sentences(sentence, largest_sentence)


def _compared_amount(name: str, now: Decimal, before: Decimal | None, unit: str) -> str:
    """Return the phrase for income or expense, compared with the period before."""
    placeholders = {"side": translate_term(name), "amount": rounded_amount(now, unit)}
    if before is None:
        return _("{side} {amount}").format(**placeholders)
    if now == before:
        return _("{side} {amount}, the same as in the previous period").format(**placeholders)
    difference = rounded_amount(abs(now - before), unit)
    if now > before:
        return _("{side} {amount}, {difference} more than in the previous period").format(
            difference=difference, **placeholders
        )
    return _("{side} {amount}, {difference} less than in the previous period").format(
        difference=difference, **placeholders
    )


def year_sentence(year: int, account: EntityTotals, summaries: list[LedgerSummary]) -> str:
    """Return what one entity received and spent so far this year, and on what most."""
    earned = by_category((summary.income_by for summary in summaries), account.entity)
    paid = by_category((summary.expense_by for summary in summaries), account.entity)
    unit = (summaries[-1].unit if summaries else "") or "元"
    return join_sentences(
        _("In {year}, {entity} received {income} and spent {expense}.").format(
            year=year,
            entity=translate_term(account.entity),
            income=_with_largest_category(account.income, earned, unit),
            expense=_with_largest_category(account.expense, paid, unit),
        ),
        _("Every entry can be looked up."),
    )


def _with_largest_category(value: Decimal, categories: list[tuple[str, Decimal]], unit: str) -> str:
    total = rounded_amount(value, unit)
    if not categories or not categories[0][1]:
        return total
    return _("{total}, most of it {category} ({amount})").format(
        total=total, category=translate_term(categories[0][0]), amount=rounded_amount(categories[0][1], unit)
    )


def list_sentence(resource: Resource, table: Table) -> str:
    """Return how many rows a list has and what its amounts add up to."""
    name = table.schema.name_of("amount")
    rows = entry_rows(resource.item, table)
    count = len(rows)
    if name is None or not count:
        return ngettext("{count} entry, listed in full.", "{count} entries, listed in full.", count).format(
            count=count
        )
    unit = table.schema.field_named(name).unit or "元"
    column = table.column(name)
    cells = [column[row] for row in rows]
    amounts = [value for value in cells if value is not None] or [ZERO]
    total = sum(amounts, ZERO)
    if table.schema.name_of("person") is not None or resource.item.is_private:
        opening = ngettext(
            "{title}: {count} household (person), {total} in total",
            "{title}: {count} households (persons), {total} in total",
            count,
        )
    else:
        opening = ngettext(
            "{title}: {count} entry, {total} in total", "{title}: {count} entries, {total} in total", count
        )
    phrases = [
        opening.format(
            title=resource.scheme or translate_term(resource.item.title),
            count=count,
            total=in_unit(exact_amount(total), unit),
        )
    ]
    if blank := sum(value is None for value in cells):
        phrases.append(_("rows without an amount, not in the total: {count}").format(count=blank))
    phrases += standard_words(standard_of(table), table.schema)
    text = pgettext("clauses", ", ").join(phrases)
    smallest = min(amounts)
    largest = max(amounts)
    if smallest == largest:
        return _("{text}.").format(text=text)
    return _("{text}; the smallest is {smallest}, the largest {largest}.").format(
        text=text,
        smallest=in_unit(exact_amount(smallest), unit),
        largest=in_unit(exact_amount(largest), unit),
    )
