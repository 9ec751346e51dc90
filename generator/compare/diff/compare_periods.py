"""Compares two periods of an item within one snapshot: row by row, or by sums for a ledger."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal

from generator.check.arithmetic.balances import RunningBalance
from generator.check.arithmetic.totals import Total
from generator.compare.changes.rows.balance_changes import BalanceChange, effects_of, summarise_balances
from generator.compare.changes.rows.file_diff import FileChanges, TableChange, tables_by_part
from generator.compare.changes.rows.manual_changes import find_manual_changes
from generator.compare.changes.rows.redaction import redacted
from generator.compare.changes.rows.table_diff import compare_tables
from generator.compare.changes.rows.text_table import (
    EMPTY,
    ZERO,
    CompareProblem,
    Row,
    TextTable,
    are_readable,
    cell_number,
)
from generator.compare.changes.snapshots import Snapshot
from generator.compare.diff.compare_snapshots import (
    FileChangeKind,
    FileDiff,
    SnapshotDiff,
)
from generator.core.config.county_config import CountyConfig
from generator.core.language import _
from generator.core.system.relative_paths import is_below
from generator.core.values.item import DisclosureItem, TableSchema
from generator.core.values.period import read_stem
from generator.read.folders.stored_files import canonical_path
from generator.read.record_path import RecordPath, parse_record_path

_SUMMED_BY = ("entity", "category")


def compare_periods(
    snapshot: Snapshot,
    config: CountyConfig,
    names: Mapping[str, str],
    periods: tuple[str, str],
    below: tuple[str, ...] = (),
) -> SnapshotDiff:
    """Return how the second of ``periods`` differs from the first, for each item that has both.

    A ledger has different entries in every period, so its sums by entity and category are compared. Rows of
    other tables are matched by their label or key. YAML documents are skipped. ``below`` restricts the
    folders or files.
    """
    files = []
    looked_at = 0
    for first, second in period_pairs(snapshot, config, periods, below):
        looked_at += 1
        old = snapshot.read(first.path)
        new = snapshot.read(second.path)
        subject = first.holding(old)
        other = second.holding(new)
        changes = _changes(old, new, subject, other) if subject.name == other.name else None
        if changes:
            title = (names.get(subject.village, "") + " " + subject.title + " → " + other.title).strip()
            files.append(FileDiff(other, title, FileChangeKind.CHANGED, redacted(changes)))
    return SnapshotDiff(periods[0], periods[1], tuple(files), looked_at=looked_at)


def period_pairs(
    snapshot: Snapshot, config: CountyConfig, periods: tuple[str, str], below: tuple[str, ...]
) -> Iterator[tuple[RecordPath, RecordPath]]:
    """Yield each table of the first period with the second period's table of the same folder and slug."""
    paths = {canonical_path(path): path for path in sorted(snapshot.content_ids, reverse=True)}
    for path in sorted(paths.values()):
        subject = parse_record_path(path, config)
        if subject.item is None or subject.item.is_document:
            continue
        period, slug = read_stem(subject.stem)
        if period.text != periods[0] or (below and not is_below(path, below)):
            continue
        file_stem = f"{periods[1]}--{slug}" if slug else periods[1]
        if later := paths.get(canonical_path(path).replace(f"/{subject.stem}.", f"/{file_stem}.")):
            yield subject, parse_record_path(later, config)


def _changes(
    before: bytes | None, after: bytes | None, subject: RecordPath, later: RecordPath
) -> FileChanges:
    old = tables_by_part(before, subject)
    new = tables_by_part(after, later)
    if isinstance(old, CompareProblem):
        return FileChanges(refusal=old, unread="before")
    if isinstance(new, CompareProblem):
        return FileChanges(refusal=new, unread="after")
    item = later.item
    assert item is not None
    earlier = old.get("", EMPTY)
    now = new.get("", EMPTY)
    balances: tuple[BalanceChange, ...] = ()
    # The schemas by whose keys the rows are matched. They are tried in order until one gives a diff.
    schemas = [item.schema]
    if item.is_private:
        # A list of persons is only a summary of names and values, so its first column is the key.
        schemas = [TableSchema((), earlier.columns[:1])]
    elif item.has_check(RunningBalance):
        for unread, table in (("before", earlier), ("after", now)):
            if problem := _unreadable_amount(table, item.schema):
                return FileChanges(refusal=problem, unread=unread)
        balances = _balance_changes(earlier, now, item)
        schema = _sum_schema(item.schema)
        earlier = _sums(earlier, schema)
        now = _sums(now, schema)
        schemas = [schema]
    elif key := _cross_period_key(item):
        schemas.insert(0, TableSchema(item.schema.fields, key))
        # Row numbers are irrelevant once rows are matched by their label.
        numbers = [name for name in item.schema.primary_key if name not in key]
        earlier = _without(earlier, numbers)
        now = _without(now, numbers)
    for schema in schemas:
        difference = compare_tables(earlier, now, schema)
        if not isinstance(difference, CompareProblem):
            manual = replace(find_manual_changes(difference, earlier, now, schema, None), effects=balances)
            is_same = not difference and not balances
            return FileChanges(() if is_same else (TableChange("", schema, difference, manual, now),))
    assert isinstance(difference, CompareProblem)
    return FileChanges(refusal=difference)


def _unreadable_amount(table: TextTable, schema: TableSchema) -> CompareProblem | None:
    numeric = {field.name for field in schema.fields if field.is_numeric}
    for row, line in zip(table.rows(), table.lines, strict=True):
        for name, cell in zip(table.columns, row, strict=True):
            if name in numeric and not are_readable(cell):
                return CompareProblem(_("amount unknown"), line, name)
    return None


def _cross_period_key(item: DisclosureItem) -> tuple[str, ...]:
    """Return the columns that identify a row across periods, taken from the item's "total" check."""
    check = item.check(Total)
    return (*check.by, check.label) if check else ()


def _without(table: TextTable, names: Sequence[str]) -> TextTable:
    """Return a table without some of its columns."""
    remaining = [index for index, name in enumerate(table.columns) if name not in names]
    rows = [tuple(row[index] for index in remaining) for row in table.rows()]
    return TextTable(tuple(table.columns[index] for index in remaining), rows, table.lines)


def _balance_changes(before: TextTable, after: TextTable, item: DisclosureItem) -> tuple[BalanceChange, ...]:
    old = summarise_balances(before, before.columns, item)
    new = summarise_balances(after, after.columns, item)
    return effects_of(old, new) if old is not None and new is not None else ()


def _sum_schema(schema: TableSchema) -> TableSchema:
    """Return the schema of a ledger's sums: entity, category, income and expense."""
    key_fields = [field for field in schema.fields if field.role in _SUMMED_BY and not field.privacy]
    money = [field for field in schema.fields if field.role in ("income", "expense")]
    return TableSchema((*key_fields, *money), tuple(field.name for field in key_fields))


def _sums(table: TextTable, schema: TableSchema) -> TextTable:
    """Return a ledger's sums by entity and category, without rows that are all zero."""
    positions = {name: position for position, name in enumerate(table.columns)}
    money = [field.name for field in schema.fields if field.name not in schema.primary_key]
    sums: dict[tuple[str, ...], list[Decimal]] = {}
    for row in table.rows():
        key = tuple(row[positions[name]] if name in positions else "" for name in schema.primary_key)
        totals = sums.setdefault(key, [ZERO] * len(money))
        for index, name in enumerate(money):
            if name in positions:
                totals[index] += cell_number(row[positions[name]])
    rows: list[Row] = []
    for key, totals in sums.items():
        if any(totals):
            cells = (str(total) if total else "" for total in totals)
            rows.append((*key, *cells))
    # A computed sum is not on any line of the file, so its line number is 0.
    return TextTable(tuple(field.name for field in schema.fields), rows, [0] * len(rows))
