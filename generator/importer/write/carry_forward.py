"""Recomputes the balances and sums that depend on changed tables.

A figure *follows* when it is recomputed from its changed source.

For example, if January's closing balance is corrected from 900 to 950, February's opening follows from 900
to 950. To *close* a table is to keep its figures for the tables after it. A table's ``formers`` are its
sources as they were in earlier versions.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from itertools import groupby

from generator.check.arithmetic.book_balances import BookBalances
from generator.check.arithmetic.cross_table import CrossTotal
from generator.check.arithmetic.derived_amounts import (
    Key,
    Others,
    by_period,
    closing_amounts,
    derivable_columns,
    derive_amounts,
    statement_by_rows,
)
from generator.check.calendar.obligations import nil_lines
from generator.check.check_context import rows_where
from generator.check.sibling_files import PeriodFiles
from generator.core.values.period import Period, read_stem
from generator.core.values.resource import Package, Resource, in_order_of_parts
from generator.read.formats.cells.amounts import written
from generator.read.tables.canonical_rows import canonical_bytes, read_rows
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader

# A cell by column and row.
Spot = tuple[str, int]
Figures = Mapping[Spot, Decimal]


def carried_contents(
    before: Package, after: Package, movable: Container[str], changed_items: Container[str]
) -> dict[str, bytes]:
    """Return by path each ``movable`` table that follows from ``before`` to ``after``, as canonical CSV.

    A figure follows only if it agreed with its source before. In ``changed_items`` it also follows a source
    that is new: the month that is handed in late.
    """
    sources = sources_of(before)
    contents = {}
    chain = _DependencyWalker(after)
    for table, known in chain.in_order():
        if table.path not in movable:
            chain.close(table, known)
            continue
        followed, content = _follow(
            table, sources[table.path], known, follows_new=table.item.name in changed_items
        )
        if content is not None:
            contents[table.path] = content
        chain.close(followed, known)
    return contents


# What a table is computed from: the closings before it, and the tables of other items.
Known = tuple[Mapping[Key, Decimal], Others]


def sources_of(package: Package, doubted: Container[str] = ()) -> dict[str, Known]:
    """Return by path what each readable table is computed from. No figure comes from a ``doubted`` path."""
    return {table.path: known for table, known in _DependencyWalker(package, doubted).unchanged()}


def caught_up_contents(
    table: Resource, known: Known, formers: Iterable[Known], *, is_same_book: bool
) -> Iterator[bytes | None]:
    """Yield the bytes with which a table that was left behind may agree with ``known`` again.

    If the table ``is_same_book`` as the one before, its written opening only repeats the last closing, and
    always follows. Any other figure may be all that shows a typo in the entries, or that the table is another
    book. Such a figure follows only if it agreed with one of its ``formers``.
    """
    now = _derived_figures(table, *known)
    behind = [amount for spot, amount in now.items() if _stated_amount(table, spot) not in (None, amount)]
    if not behind:
        return
    is_opening_behind = table.table.balances.states_opening or set(behind) <= set(known[0].values())
    if is_opening_behind and is_same_book:
        yield _follow(table, ({}, {}), known, follows_new=True)[1]
    if check := statement_by_rows(table.item):
        # A statement by rows contains the opening from which its closing was computed.
        keys = table.table.keys((*check.by, check.label))
        amounts = table.table.amounts(check.amount)
        opened = {keys[row]: amounts[row] for row in rows_where(table.table, {check.kind: [check.opening]})}
        yield _follow(table, (opened, known[1]), known, follows_new=False)[1]
    for former in formers:
        # Skip a former state whose figures came from a period that is now missing.
        if _derived_figures(table, *former).keys() <= now.keys():
            yield _follow(table, former, known, follows_new=False)[1]


def _follow(
    table: Resource, former: Known, known: Known, *, follows_new: bool
) -> tuple[Resource, bytes | None]:
    """Return a table once its sources are ``known`` in place of ``former``, and its bytes if they change."""
    completed = with_missing_rows(table, former[1], known[1])
    updated = _updated_figures(
        completed, _derived_figures(completed, *former), known, follows_new=follows_new
    )
    content = _canonical_with(completed, updated, _derived_figures(completed, *known))
    return _with_figures(completed, updated), content


class _DependencyWalker:
    """Walks a village's tables so that each comes after those from which it is computed."""

    def __init__(self, package: Package, doubted: Container[str] = ()) -> None:
        self._package = package
        self._doubted = doubted
        self._balances: dict[str, BookBalances] = {}
        self._periods: Mapping[Period, PeriodFiles] = {}
        self._others: dict[str, list[Resource]] = {}

    def in_order(self) -> Iterator[tuple[Resource, Known]]:
        """Yield each readable table; the caller closes it before asking for the next."""
        tables = [table for table in self._package.resources if not table.private_list.is_forgotten]
        tables.sort(key=lambda table: table.item.has_check(CrossTotal))
        for name, group in groupby(tables, key=lambda table: table.item.name):
            files = list(group)
            nil = frozenset(read_stem(line.stem) for line in nil_lines(self._package, name))
            self._balances = {table.strand: BookBalances(nil) for table in files}
            self._periods = by_period(files)
            for table in in_order_of_parts(files):
                known = self._balances[table.strand].openings(table), self._others
                if table.is_held_back:
                    self.close(table, known)
                else:
                    yield table, known

    def unchanged(self) -> Iterator[tuple[Resource, Known]]:
        """Yield each readable table, and close it as it is."""
        for table, known in self.in_order():
            yield table, known
            self.close(table, known)

    def close(self, table: Resource, known: Known) -> None:
        """Keep a table's figures for the tables after it."""
        balances = self._balances[table.strand]
        files = self._periods[table.period].files
        if self._is_unreliable(table):
            if _has_derived_cells(table):
                balances.lose(table, known[0], files)
            return
        figures = _derived_figures(table, *known)
        table = _with_figures(
            table,
            {
                position: amount
                for position, amount in figures.items()
                if _stated_amount(table, position) is None
            },
        )
        # A sum over a period is unknown unless all of the period's files are reliable.
        if not any(map(self._is_unreliable, files)):
            self._others.setdefault(table.item.name, []).append(table)
        if _has_derived_cells(table):
            balances.close(table, known[0], closing_amounts(table))

    def _is_unreliable(self, table: Resource) -> bool:
        return table.is_held_back or table.path in self._doubted


def _has_derived_cells(table: Resource) -> bool:
    return not table.item.is_document and not table.item.is_private and bool(derivable_columns(table.item))


def _derived_figures(table: Resource, opened: Mapping[Key, Decimal], others: Others) -> Figures:
    amounts = derive_amounts(table, opened, others) if _has_derived_cells(table) else {}
    return {position: amount for position, amount in amounts.items() if amount is not None}


def _stated_amount(table: Resource, spot: Spot) -> Decimal | None:
    amount: Decimal | None = table.table.column(spot[0])[spot[1]]
    return amount


def _with_figures(table: Resource, figures: Mapping[Spot, Decimal | None]) -> Resource:
    if not figures:
        return table
    columns = {name: list(table.table.column(name)) for name in {name for name, _row in figures}}
    for (name, row), amount in figures.items():
        columns[name][row] = amount
    return replace(table, table=replace(table.table, values={**table.table.values, **columns}))


def _updated_figures(table: Resource, was: Figures, known: Known, *, follows_new: bool) -> Figures:
    """Return a table's recomputed figures; nothing if their sources have not changed."""
    now = _derived_figures(table, *known)
    if now == was:
        return {}
    # A cell that was left empty is written out when its source is gone.
    fixed = {
        position: amount
        for position, amount in was.items()
        if position not in now and _stated_amount(table, position) is None
    }
    recomputed = [
        position
        for position in now
        if (_stated_amount(table, position) in (None, was[position]) if position in was else follows_new)
    ]
    fixed |= _shifted_closings(table, now, recomputed)
    figures = _derived_figures(_with_figures(table, {**dict.fromkeys(recomputed), **fixed}), *known)
    return {**{position: figures[position] for position in recomputed if position in figures}, **fixed}


def _shifted_closings(table: Resource, now: Figures, recomputed: Sequence[Spot]) -> dict[Spot, Decimal]:
    """Return the closings of a statement that no ledger gives: each moves as far as its opening."""
    check = statement_by_rows(table.item)
    if check is None:
        return {}
    keys = table.table.keys((*check.by, check.label))
    name = check.amount
    openings, closings = (
        {keys[row]: (name, row) for row in rows_where(table.table, {check.kind: [word]})}
        for word in (check.opening, check.closing)
    )
    shifted = {}
    for key, position in closings.items():
        if position not in now and openings.get(key) in recomputed:
            opening = _stated_amount(table, openings[key])
            closing = _stated_amount(table, position)
            if opening is not None and closing is not None:
                shifted[position] = closing + now[openings[key]] - opening
    return shifted


def _canonical_with(table: Resource, figures: Figures, derivable: Container[Spot]) -> bytes | None:
    """Return a canonical table with ``figures``, or None when no cell changes; empty cells stay empty."""
    schema = table.item.schema
    cells = {}
    for (name, row), amount in figures.items():
        stated = _stated_amount(table, (name, row))
        if stated == amount or (stated is None and (name, row) in derivable):
            continue
        cells[name, row] = written(Decimal(amount), schema.field_named(name)) or f"{amount:f}"
    if not cells or not table.committed:
        return None
    rows = read_rows(table.committed, schema, table.path, table.mappings)
    if rows is None:
        return None
    lines = rows.by_column()
    for (name, index), cell in cells.items():
        if name in rows.header:
            lines[index][name] = cell
    return canonical_bytes(rows.header, lines)


def with_missing_rows(summary: Resource, before: Others, after: Others) -> Resource:
    """Return ``summary`` with a row of 0 above its total for each sum that only the tables ``after`` have."""
    schema = summary.item.schema
    check = statement_by_rows(summary.item)
    if check is None:
        return summary
    missing = list(_missing_row_keys(summary, check.kind, before, after))
    if not missing or not summary.committed:
        return summary
    rows = read_rows(summary.committed, schema, summary.path, summary.mappings)
    if rows is None or len(schema.primary_key) != 1:
        return summary
    key, label = schema.primary_key[0], check.label
    lines = rows.by_column()
    number = max((int(line[key]) for line in lines if line[key].isdecimal()), default=0)
    for cells in missing:
        total = {**cells, label: check.total}
        index = next((index for index, line in enumerate(lines) if total.items() <= line.items()), None)
        if index is not None:
            number += 1
            lines.insert(index, {**cells, key: str(number), check.amount: "0"})
    content = canonical_bytes(rows.header, lines)
    table, findings = read_csv(content, summary.path, TableReader(schema))
    if any(finding.is_error for finding in findings):
        return summary
    return replace(summary, table=table, committed=content)


def _missing_row_keys(
    summary: Resource, kind: str, before: Others, after: Others
) -> Iterator[Mapping[str, str]]:
    """Yield the cells that name each missing row."""
    for rule in summary.item.rules(CrossTotal):
        where, by = rule.where, rule.by
        was, now = (rule.other_sums(side.get(rule.item, ()), summary.period) for side in (before, after))
        if was is None or now is None or rule.other_series is not None or len(where.get(kind, ())) != 1:
            continue
        present = set(summary.table.keys((kind, *by)))
        for series, amount in now.items():
            cells = {kind: where[kind][0], **dict(zip(by, series, strict=True))}
            matches_filter = all(cells.get(name) in words for name, words in where.items())
            if matches_filter and amount and not was.get(series) and tuple(cells.values()) not in present:
                yield cells
