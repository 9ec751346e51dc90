"""Recognises the entries of a ledger that moved from one published period to another.

Such an entry is one mistake. It counts in the period that it left, and not in the one that it joined.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from generator.compare.changes.meanings import EntriesArrived, EntriesLeft
from generator.compare.changes.record_change import Cause, ChangeKind, ListedRow, MovedEntry, RecordChange
from generator.compare.changes.rows.plain_cells import CellFields
from generator.compare.changes.rows.refiled_rows import undated_entry
from generator.core.values.period import Period


def with_moved_entries(changes: Sequence[RecordChange]) -> Iterator[RecordChange]:
    """Yield those changes of one ledger item that lost an entry to another period, or gained one from it."""
    # A new record is left out, because its entry may just be the next payment of a monthly wage.
    edits = [
        change for change in changes if change.kind is ChangeKind.CHANGED and Cause.CONTENT in change.causes
    ]
    if len(edits) < 2:
        return
    periods = {change.key: change.subject.period for change in edits}
    added = _entries_by_content(edits, "added")
    arrived: defaultdict[str, list[MovedEntry]] = defaultdict(list)
    left: defaultdict[str, Counter[Period]] = defaultdict(Counter)
    for content, removed in _entries_by_content(edits, "removed").items():
        if len(removed) != 1 or len(added[content]) != 1:
            continue
        [old] = removed
        [new] = added[content]
        if periods[old.key] != periods[new.key]:
            arrived[new.key].append(MovedEntry(old, new))
            left[old.key][periods[new.key]] += 1
    for change in edits:
        departures = [EntriesLeft(period, count) for period, count in sorted(left[change.key].items())]
        if departures or arrived[change.key]:
            with_departures = replace(change, meanings=(*change.meanings, *departures))
            yield _with_arrivals(with_departures, arrived[change.key], periods)


def _entries_by_content(changes: Iterable[RecordChange], side: str) -> defaultdict[Hashable, list[ListedRow]]:
    """Return the "added" or the "removed" entries, by what they state and the book in their file's name."""
    entries: defaultdict[Hashable, list[ListedRow]] = defaultdict(list)
    for change in changes:
        item = change.subject.item
        version = change.after or change.before
        assert item is not None
        assert version is not None
        book = frozenset(version.named_book.items())
        for table in change.rows.tables:
            fields = CellFields(item, table.part, table.difference.columns.names)
            for row in table.entered.added if side == "added" else table.entered.removed:
                if content := undated_entry(fields, row.cells):
                    entries[book, content].append(ListedRow(change.key, table, row))
    return entries


def _with_arrivals(
    change: RecordChange, entries: Sequence[MovedEntry], periods: Mapping[str, Period]
) -> RecordChange:
    counts = Counter(entry.old.key for entry in entries)
    meanings = (EntriesArrived(periods[key], count, key) for key, count in sorted(counts.items()))
    [table] = change.rows.tables
    repeats = table.entered.repeats.union(("added", entry.new.row.line) for entry in entries)
    marked = replace(table, entered=replace(table.entered, repeats=repeats))
    return replace(
        change,
        rows=replace(change.rows, tables=(marked,)),
        meanings=(*change.meanings, *meanings),
        moved_in=tuple(entries),
    )
