"""Finds and describes what a correction changes in a village's other tables.

``cunwu carry``, an import, the desk and a revert all report this result.

For example, correcting an expense in March changes April's opening and closing balances. The "desk" is the
web application for clerks. A "flow" is one account's opening balance, money in, money out and closing
balance. An "idle" book has a balance, but no rows in the period.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from decimal import Decimal
from enum import Enum, auto
from itertools import groupby
from typing import Any, NamedTuple

from generator.check.arithmetic.balances import RunningBalance
from generator.check.arithmetic.continuity import (
    Continuity,
    account_prefix,
    carried_flows,
    ledger_balances,
)
from generator.check.arithmetic.derived_amounts import closing_amounts
from generator.check.calendar.obligations import nil_lines
from generator.check.derived_cells import complete_package
from generator.check.figures import money, series_prefix
from generator.core.language import N_, _, as_aside, join_clauses, join_texts, pgettext
from generator.core.values.period import read_stem
from generator.core.values.resource import Package, Resource
from generator.editing.written_closings import written_closings
from generator.read.tables.table_reader import TableReader
from generator.subjects.finance.village_balance import AccountBalance


class ClosingKind(Enum):
    """How a file writes a closing balance. Such a figure is what proves the file's entries."""

    # The last of a column of running balances.
    RUNNING = auto()
    # In a row or a title of its own, beside the last entry alone, or in a statement.
    STATED = auto()


class LaterChange(NamedTuple):
    """A table whose figures change because of another table. ``lines`` has a sentence for each account.

    ``closing`` is set if a closing balance that the file writes is replaced, which needs the clerk's consent.
    """

    resource: Resource
    lines: tuple[str, ...]
    is_rewritten: bool
    closing: ClosingKind | None = None

    @property
    def text(self) -> str:
        """Return the change as one sentence."""
        return join_texts(N_("; "), self.lines) or _("its totals are recomputed from the entries")

    @property
    def titled_text(self) -> str:
        """Return the table's title, with the change in brackets."""
        return self.resource.title + as_aside(self.text)

    @property
    def notice(self) -> str:
        """Return what somebody who approves the change must know."""
        if self.closing is None:
            text = _("“{title}” follows: {change}")
        else:
            text = _("“{title}” follows: {change}. Compare its new closing balance with the passbook.")
        return text.format(title=self.resource.title, change=self.text)


def later_changes(before: Package, after: Package, causes: Container[str] = ()) -> list[LaterChange]:
    """Return the tables whose figures differ, except those at the paths ``causes``.

    Pass both packages as they were read, before any check has run.

    A table is listed even if its file stays as it is, because its page shows the computed balances.
    """
    written_before = _by_path(before)
    written_after = _by_path(after)
    completed_before = complete_package(before)
    completed_after = complete_package(after)
    tables_before = _by_path(completed_before)
    idle_before = _idle_books(completed_before)
    idle_after = _idle_books(completed_after)
    changes = []
    for new in completed_after.resources:
        old = tables_before.get(new.path)
        if old is None or new.path in causes or new.item.is_private or new.item.is_document:
            continue
        lines = (
            *_flow_lines(old, new),
            *_idle_lines(idle_before.get(new.path, ()), idle_after.get(new.path, ())),
        )
        if old.committed != new.committed:
            closing = _replaced_closing(written_before[new.path], written_after[new.path])
            changes.append(LaterChange(new, lines, is_rewritten=True, closing=closing))
        elif lines:
            changes.append(LaterChange(new, lines, is_rewritten=False))
    return changes


def _replaced_closing(old: Resource, new: Resource) -> ClosingKind | None:
    """Return how a file writes the closing balances that its ``new`` version replaces; None if all stay."""
    if not old.item.has_check(RunningBalance):
        if old.item.has_check(Continuity) and _replaces(closing_amounts(old), closing_amounts(new)):
            return ClosingKind.STATED
        return None
    reader = TableReader(old.item.schema, mappings=old.mappings)
    was = written_closings(old.committed or b"", old.path, reader)
    now = written_closings(new.committed or b"", new.path, reader)
    if was.apart != now.apart or _replaces(was.lone, now.lone):
        return ClosingKind.STATED
    return ClosingKind.RUNNING if _replaces(was.running, now.running) else None


def _replaces(old: Mapping[Any, Decimal], new: Mapping[Any, Decimal]) -> bool:
    return any(new.get(account, amount) != amount for account, amount in old.items())


def _by_path(package: Package) -> dict[str, Resource]:
    return {resource.path: resource for resource in package.resources}


def _flow_lines(old: Resource, new: Resource) -> Iterator[str]:
    """Yield the changed figures of each account that both versions know."""
    if not new.item.has_check(Continuity) or old.is_held_back or new.is_held_back:
        return
    former = {flow.series: flow for flow in carried_flows(old)}
    for now in carried_flows(new):
        was = former.get(now.series)
        if was is None:
            continue
        figures = (
            (pgettext("short", "Opening balance"), was.opening, now.opening),
            (_("Money in"), was.income, now.income),
            (_("Money out"), was.expense, now.expense),
            (pgettext("short", "Closing balance"), was.closing, now.closing),
        )
        changes = [_figure_text(*figure) for figure in figures if figure[1] != figure[2]]
        if changes:
            yield account_prefix(new, now) + join_clauses(changes)


def _figure_text(label: str, was: Decimal, now: Decimal) -> str:
    return label + f" {money(was)} → {money(now)}"


def _idle_books(completed: Package) -> dict[str, Sequence[AccountBalance]]:
    """Return the books that a period's balance includes although no file lists them, by its first file."""
    books = {}
    ledgers = (resource for resource in completed.resources if resource.item.is_ledger)
    for name, group in groupby(ledgers, key=lambda ledger: ledger.item.name):
        files = list(group)
        first_paths = {file.period: file.path for file in reversed(files)}
        nil = frozenset(read_stem(line.stem) for line in nil_lines(completed, name))
        for period, balance in ledger_balances(files, nil).items():
            books[first_paths[period]] = balance.carried
    return books


def _idle_lines(before: Sequence[AccountBalance], after: Sequence[AccountBalance]) -> Iterator[str]:
    former = {account.key: account.closing for account in before}
    for account in after:
        was = former.get(account.key)
        if was is not None and account.closing is not None and was != account.closing:
            prefix = series_prefix(account.series, account.source.table.schema, account.by)
            yield prefix + _figure_text(pgettext("short", "Closing balance"), was, account.closing)
