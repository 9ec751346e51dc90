"""Checks a table against other tables of the same village.

A rule's "other" tables are those of the item that it names. An "idle" book has no rows in a period, and
keeps its last balance. "Own words" are a village's custom categories; see ``own_words``.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal
from functools import cache

from generator.check.arithmetic.balances import RunningBalance
from generator.check.arithmetic.totals import Total
from generator.check.arithmetic.village_balance import balance_on
from generator.check.check import CrossRule, Rule
from generator.check.check_context import CheckedRows, cited, possible_cells
from generator.check.figures import money, series_prefix
from generator.check.options import (
    Articles,
    Column,
    Columns,
    DateColumn,
    NumberColumn,
    OtherColumn,
    OtherColumns,
    OtherDateColumn,
    OtherNumberColumn,
    Text,
    Texts,
)
from generator.core.language import N_, _
from generator.core.values.finding import Finding
from generator.core.values.period import Period
from generator.core.values.resource import Resource, only_held_back
from generator.core.values.table import OF_WHICH, ZERO, Table, known_sum
from generator.read.folders.stored_files import canonical_path
from generator.subjects.finance.balances import Series
from generator.subjects.finance.coverage import Coverage
from generator.subjects.finance.ledger import Ledger
from generator.subjects.finance.ledger_file import ledger_file
from generator.subjects.finance.village_balance import AccountBalance

_ONE_DAY = timedelta(days=1)
_YEAR = 366


@dataclass(frozen=True)
class Reference(CrossRule):
    """A value that refers to another item's record exists in that item.

    Example: {column: 凭证, item: finance, to: 凭证号}
    """

    name = "reference"
    title = N_("Referenced records exist")
    mistake = N_("Written differently from the other table, so it is not found there")

    column: Column
    to: OtherColumn

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a warning where a cell names something that the other item does not list.

        Where the village discloses nothing of that item there is nothing to compare with.
        """
        if not rows.context.others.get(self.item):
            return
        targets = {cell for other in self.others(rows) for _index, cell in other.filled(self.to)}
        is_hidden = rows.table.schema.field_named(self.column).privacy or rows.resource.item.is_private
        for index, cell in rows.filled(self.column):
            if cell not in targets:
                value = _("This cell") if is_hidden else _("“{value}”").format(value=cell)
                message_args = {"value": value, "item": self.other_title(rows), "to": self.to}
                yield Finding.of("reference-missing", rows.place(index, self.column), **message_args)


@dataclass(frozen=True)
class CrossTotal(CrossRule):
    """A total equals the matching total of another item for the same period.

    Example: {of: 金额, item: finance, other: 支出, other_where: {类别: [干部报酬]}}
    """

    name = "cross_total"
    title = N_("Agrees with the total in the other table")
    mistake = N_("The total differs from the other table: one was changed, the other was not")

    of: NumberColumn
    other: OtherNumberColumn
    by: Columns = ()
    label: Column = ""
    total: Text = ""
    other_by: OtherColumns = ()
    other_series: OtherColumns | None = None
    if_used: OtherColumn = ""

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a finding where a sum differs from that of the other item's tables of the period.

        This table's rows are grouped by ``by``, and the other item's by ``other_by``. Total rows and 其中
        ("of which") rows are left out. With ``other_series`` the values are balances: each account's last row
        counts, and an account without rows keeps its earlier balance.

        An empty sum is skipped. The whole rule is skipped unless the other tables cover the period or, for
        balances, reach its end. ``if_used`` names one of the ``other_by`` columns: a group is skipped if the
        other tables never have its value in that column.
        """
        period = rows.resource.period
        other_sums = self.other_sums(rows.context.others.get(self.item, ()), period)
        if other_sums is None or any(map(rows.table.has_default, self.by)):
            return
        position = None
        used = set()
        if self.if_used in self.other_by:
            position = self.other_by.index(self.if_used)
            used = {key[position] for key in other_sums}
        in_own_words = cache(lambda: self._in_own_words(rows))
        for key, (stated, index) in self._sums(rows).items():
            if position is not None and key[position] not in used:
                continue
            # A balance that no table states may belong to a long-dormant account.
            computed = other_sums.get(key, ZERO if self.other_series is None else stated)
            if stated == computed:
                continue
            # The balance of the accounts that the last period lists is accepted too. So is the balance on
            # the ledger's pages, which adds the idle books, and which the message quotes.
            listed = self._listed_balances(rows)
            computed = listed.get(key, computed)
            shown = self._with_idle_books(rows, listed).get(key, computed)
            if stated in (computed, shown):
                continue
            # Tolerate a difference that custom categories can explain: the clerk may have counted them under
            # another standard category than the program does.
            within, whole = in_own_words()
            if not ZERO <= stated - computed + within.get(key, ZERO) <= whole:
                what = series_prefix(key, rows.table.schema, self.by)
                message_args = {
                    "what": what,
                    "own": self.of,
                    "item": self.other_title(rows),
                    "other": self.other,
                }
                sums = {"stated": money(stated), "computed": money(shown)}
                yield Finding.of(
                    "cross-total", rows.place(index, self.of), period=period.title, **message_args, **sums
                )

    def _listed_balances(self, rows: CheckedRows) -> dict[Series, Decimal]:
        """Return the balances in the ledgers that end with this table; nothing for any other kind of rule."""
        period = rows.resource.period
        last = [
            resource
            for resource in rows.context.others.get(self.item, ())
            if resource.period.end == period.end
        ]
        if self.other_series is None or not all(map(self._asks_for_ledger_balance, last)):
            return {}
        return self.other_sums(last, period) or {}

    def _with_idle_books(self, rows: CheckedRows, listed: Mapping[Series, Decimal]) -> dict[Series, Decimal]:
        """Return the ``listed`` balances with the books that the ledger carries to the end of this table."""
        sums = dict(listed)
        if not listed:
            return sums
        published = rows.context.others[self.item]
        periods = (files for (item, _period), files in rows.context.ledgers.items() if item == self.item)
        held = only_held_back(file for period in periods for file in period.files)
        balances = Ledger(map(ledger_file, published)).balances(Coverage(published, held))
        for period, balance in balances.items():
            if period.end == rows.resource.period.end:
                for key, closing in self._selected_closings(balance.carried):
                    sums[key] = sums.get(key, ZERO) + (closing or ZERO)
        return sums

    def _in_own_words(self, rows: CheckedRows) -> tuple[dict[Series, Decimal], Decimal]:
        """Return how much of the other item's money has a custom category: in each group, and in total."""
        within: dict[Series, Decimal] = {}
        whole = ZERO
        for other in rows.context.others.get(self.item, ()):
            if not _lies_in(other.period, rows.resource.period):
                continue
            table, selected = self.select_other(other)
            keys = _standard_keys(table, self.other_by)
            counted = set(selected)
            rows_with_own_words = {
                index
                for name in table.schema.open_fields.keys() & {*self.other_by, *self.other_where}
                for index, word in enumerate(table.written_words(name))
                if table.schema.open_fields[name].is_own(word) or word != table.column(name)[index]
            }
            for index in rows_with_own_words:
                amount = abs(table.column(self.other)[index] or ZERO)
                whole += amount
                if index in counted:
                    within[keys[index]] = within.get(keys[index], ZERO) + amount
        return within, whole

    def other_sums(self, others: Sequence[Resource], period: Period) -> dict[Series, Decimal] | None:
        """Return the other item's sums by ``other_by``; None if its tables do not cover ``period``.

        For balances (``other_series``) the result is never None: unknown balances are left out instead.
        """
        # Skip ledgers that do not state the categories or accounts by which this rule groups or filters.
        named = (*self.other_by, *self.other_where)
        unclear = {resource.period for resource in others if _has_unclear_books(resource, named)}
        others = [resource for resource in others if resource.period not in unclear]
        others = [
            resource
            for resource in others
            if not (resource.table.unstated and any(map(resource.table.has_default, named)))
        ]
        if self.other_series is not None:
            return self._other_balances(_contiguous_up_to(period.end, others), period.end)
        if not (within := covering(others, period)):
            return None
        sums: dict[Series, Decimal] = {}
        for other in within:
            table, indexes = self._detail_rows(other)
            keys = _standard_keys(table, self.other_by)
            amounts = table.amounts(self.other)
            for index in indexes:
                sums[keys[index]] = sums.get(keys[index], ZERO) + amounts[index]
        return sums

    def _sums(self, rows: CheckedRows) -> dict[Series, tuple[Decimal, int]]:
        """Return the sum and the last row's index for each group of rows with equal ``by`` cells."""
        keys = rows.table.keys(self.by)
        sums: dict[Series, tuple[Decimal, int]] = {}
        for index, amount in rows.filled(self.of):
            label = str(rows.table.column(self.label)[index]) if self.label else ""
            # Skip the total row, if the rule names one, and the 其中 ("of which") rows.
            if not (label == self.total != "" or label.startswith(OF_WHICH)):
                sums[keys[index]] = (sums.get(keys[index], (ZERO, 0))[0] + amount, index)
        return sums

    def _other_balances(self, others: Sequence[Resource], day: date) -> dict[Series, Decimal]:
        """Return the other item's known balances on ``day``, added up by ``other_by``."""
        if all(map(self._asks_for_ledger_balance, others)):
            balances = self._selected_closings(balance_on(day, others).accounts)
        else:
            balances = self._last_cells(others)
        sums: dict[Series, Decimal | None] = {}
        for key, amount in balances:
            sums[key] = known_sum((sums.get(key, ZERO), amount))
        return {key: amount for key, amount in sums.items() if amount is not None}

    def _asks_for_ledger_balance(self, other: Resource) -> bool:
        check = other.item.check(RunningBalance)
        if check is None or self.other != other.item.schema.name_of("balance"):
            return False
        # The rule identifies accounts as the ledger does, and groups and filters only by those columns.
        return set(self.other_series or ()) == set(check.by) >= {*self.other_by, *self.other_where}

    def _selected_closings(
        self, accounts: Sequence[AccountBalance]
    ) -> Iterator[tuple[Series, Decimal | None]]:
        """Yield the ``other_by`` cells and the closing of each account that ``other_where`` selects."""
        for account in accounts:
            field_named = account.source.table.schema.field_named
            cells = {name: field_named(name).standard_name(cell) for name, cell in account.cells.items()}
            conditions = self.other_where.items()
            if all(cells[name] in possible_cells(field_named(name), words) for name, words in conditions):
                yield tuple(cells[name] for name in self.other_by), account.closing

    def _last_cells(self, others: Sequence[Resource]) -> Iterator[tuple[Series, Decimal | None]]:
        """Yield each series' last value in a column that is not a ledger's balance, for a custom rule."""
        last: dict[tuple[str, Series], tuple[Series, Decimal | None]] = {}
        for other in others:
            table, indexes = self._detail_rows(other)
            series = table.keys(self.other_series or ())
            keys = _standard_keys(table, self.other_by)
            is_unknown = self.other in table.unknown_columns
            amounts = table.column(self.other) if is_unknown else table.amounts(self.other)
            for index in indexes:
                last[other.slug, series[index]] = (keys[index], amounts[index])
        yield from last.values()

    def _detail_rows(self, other: Resource) -> tuple[Table, Sequence[int]]:
        """Return the selected rows of ``other``, without total rows and 其中 ("of which") rows.

        Those rows are kept if the rule selects rows by their label.
        """
        table, indexes = self.select_other(other)
        total = other.item.check(Total)
        if self.other_part or total is None or total.label in self.other_where:
            return table, indexes
        labels = table.column(total.label)
        return table, [
            index
            for index in indexes
            if labels[index] != total.total and not str(labels[index]).startswith(OF_WHICH)
        ]


def _standard_keys(table: Table, names: Sequence[str]) -> list[Series]:
    return list(zip(*map(table.standard_column, names), strict=True)) if names else table.keys(names)


def _has_unclear_books(ledger: Resource, columns: Sequence[str]) -> bool:
    """Return whether another table may count one of a ledger's books under any standard word, or none.

    A statement may or may not include a fixed deposit in 银行 (bank). A file that is named after a book may
    have a sibling that names none.
    """
    table = ledger.table
    return any(
        ledger.filing.book_label or not field.is_standard(field.standard_name(name))
        for field in table.schema.book_fields
        if field.name in columns
        for name in set(table.texts[field.name])
    )


def _contiguous_up_to(end: date, others: Sequence[Resource]) -> Sequence[Resource]:
    """Return the unbroken run of tables whose last period ends on ``end``, oldest first; it may be empty."""
    contiguous: list[Resource] = []
    first = end + _ONE_DAY if end < date.max else end
    for other in sorted(others, key=lambda resource: resource.period.end, reverse=True):
        if other.period.end > end:
            continue
        if other.period.end + _ONE_DAY < first:
            break
        first = min(first, other.period.start)
        contiguous.append(other)
    return contiguous[::-1]


def _lies_in(inner: Period, outer: Period) -> bool:
    return outer.start <= inner.start and inner.end <= outer.end


def covering(others: Sequence[Resource], period: Period) -> list[Resource]:
    """Return the tables that are within ``period``, or an empty list unless they cover all of it."""
    day = period.start
    within = [other for other in others if _lies_in(other.period, period)]
    for other in sorted(within, key=lambda resource: resource.period.start):
        if other.period.start > day:
            return []
        day = max(day, other.period.end + _ONE_DAY)
    return within if day > period.end else []


@dataclass(frozen=True)
class Exclusive(Rule):
    """Nobody is on two lists at once.

    Example: {columns: [组, 户主], schemes: [dibao, tekun]}
    """

    name = "exclusive"
    title = N_("No one receives two benefits that exclude each other")
    mistake = N_("The same person is entered under two benefits that exclude each other")
    looks_across = True

    columns: Columns
    schemes: Texts

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a warning, without the name, where a person is on two exclusive lists of a month."""
        resource, name = rows.resource, self.columns[-1]
        if resource.slug not in self.schemes:
            return
        for other in rows.context.others.get(resource.item.name, ()):
            is_other_list = other.slug in self.schemes and other.slug != resource.slug
            # Comparing the paths reports each pair of lists only once.
            if not is_other_list or other.path > resource.path or not _same_month(other, resource):
                continue
            table, indexes = self.select(other)
            keys = rows.table.keys(self.columns)
            other_keys = table.keys(self.columns)
            lines = {other_keys[index]: table.line_of(index, name) for index in indexes}
            for index in rows.indexes:
                if keys[index] in lines and None not in keys[index]:
                    message_args = {
                        "scheme": other.scheme,
                        "file": canonical_path(other.unique_path),
                        "line": lines[keys[index]],
                    }
                    yield Finding.of("exclusive", rows.place(index, name), **message_args)


def _same_month(first: Resource, second: Resource) -> bool:
    return Period.holding(first.period.start, "month") == Period.holding(second.period.start, "month")


@dataclass(frozen=True)
class Precedes(CrossRule):
    """A date comes before the matching date in another item.

    Example: {column: 公布日, item: election, other: 选举日, articles: {village: [VC25-40]}}
    """

    name = "precedes"
    title = N_("Comes before the date that it must precede")
    mistake = N_("The date is later than the day it must precede")

    column: DateColumn
    other: OtherDateColumn
    articles: Articles

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a warning where a row's date is not before the nearest date in the other item's column.

        A date that is over a year late is taken to be unrelated. One of ``articles`` must apply on the date.
        """
        days = sorted({day for other in self.others(rows) for _index, day in other.filled(self.other)})
        for index, step_day in rows.filled(self.column):
            day = nearest(days, step_day)
            if day is None or step_day < day or (step_day - day).days > _YEAR:
                continue
            for article in rows.articles(self.articles, step_day):
                message_args = {
                    "column": self.column,
                    "date": step_day,
                    "other": self.other,
                    "other_date": day,
                }
                message_args |= {"item": self.other_title(rows), "basis": cited(article.citation)}
                yield Finding.of("too-late", rows.place(index, self.column), **message_args)


def nearest(days: Sequence[date], day: date) -> date | None:
    """Return the date in the sorted ``days`` that is nearest to ``day``; in a tie, the earlier one."""
    after = bisect_left(days, day)
    return min(days[max(0, after - 1) : after + 1], key=lambda other: abs((other - day).days), default=None)
