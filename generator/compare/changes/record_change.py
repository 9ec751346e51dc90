"""What happened to one record between two states of a village."""

from __future__ import annotations

from dataclasses import dataclass, field
from decimal import Decimal
from enum import StrEnum
from typing import NamedTuple

from generator.compare.changes.amounts import amount_of, is_joined_to_earlier
from generator.compare.changes.meanings import Meaning
from generator.compare.changes.rows.file_diff import FileChanges, TableChange
from generator.compare.changes.rows.row_updates import only_adds_receipts
from generator.compare.changes.rows.table_diff import CellChange, RowAt
from generator.compare.changes.village_state import RecordVersion
from generator.core.values.flag import short_digest
from generator.core.values.table import ZERO
from generator.read.record_path import RecordPath


class ChangeKind(StrEnum):
    """What became of a record."""

    ADDED = "added"
    REMOVED = "removed"
    CHANGED = "changed"
    # The record has another period or name, and may have been edited too.
    MOVED = "moved"
    # Rows only moved into or out of the file. Any edit of those rows is reported for the file that has them.
    REARRANGED = "rearranged"
    # Only values changed that the site never showed, such as votes by polling station.
    UNSHOWN = "unshown"
    # All values are equal.
    FORMATTING = "formatting"


class Cause(StrEnum):
    """An input that differs between the two states."""

    CONTENT = "content"
    FILE_NAME = "file name"
    MAPPING = "mapping"
    WORDS = "words"
    SCHEMA = "schema"


class ListedRow(NamedTuple):
    """A ``row`` that was added to or removed from a ``table`` of the record with this ``key``."""

    key: str
    table: TableChange
    row: RowAt


class MovedEntry(NamedTuple):
    """An entry of a ledger in the period that it left, and in the one that it joined."""

    old: ListedRow
    new: ListedRow


@dataclass(frozen=True, slots=True)
class RecordChange:
    """The change of one record. ``before`` or ``after`` is None if that state has no such record.

    ``rows`` are the added, removed and edited rows, or the reason why the versions cannot be compared.
    """

    key: str
    kind: ChangeKind
    subject: RecordPath
    before: RecordVersion | None
    after: RecordVersion | None
    rows: FileChanges = field(default_factory=FileChanges)
    causes: frozenset[Cause] = frozenset()
    meanings: tuple[Meaning, ...] = ()
    # Whether an edit of the schema made all or part of the change.
    is_redefined: bool = False
    # The entries of dates that had no record before, in a file that also took over published entries.
    first_rows: FileChanges = field(default_factory=FileChanges)
    # The unedited rows of regrouped files, each paired with its former place. They may come from ``sources``.
    kept_rows: FileChanges = field(default_factory=FileChanges, repr=False)
    # The added entries that were removed from another period.
    moved_in: tuple[MovedEntry, ...] = field(default=(), repr=False)
    # The numbers that changed in cells which the site never showed. Text in such cells is never quoted.
    unshown: tuple[CellChange, ...] = ()
    # The keys of the records from which rows came.
    sources: tuple[str, ...] = ()
    # The records that took this one's place, and how many of its rows they have unchanged.
    successors: tuple[RecordPath, ...] = ()
    refiled: int = 0
    # The amount in yuan by which opening balances changed, beyond what earlier periods explain.
    opened: Decimal = ZERO
    # Whether the record only repeats the figures of others, and how many later ones carry its balance.
    only_follows: bool = False
    followed_by: int = 0
    # Texts that left through a withdrawal, a mapping or a schema, and that no public page may quote.
    withheld: frozenset[str] = field(default=frozenset(), repr=False)
    # Words that a mask replaced, and that no report may quote.
    masked: frozenset[str] = field(default=frozenset(), repr=False)
    # Set if the rows were paired by book: the ``edits_digest`` of the file when it is compared alone.
    file_digest: str = ""
    # The amount in yuan, computed before any cell is masked.
    amount: Decimal = ZERO

    @property
    def is_by_book(self) -> bool:
        """Return whether the rows were paired by their books, and not by their places in one file."""
        return bool(self.file_digest)

    @property
    def deletes_rows(self) -> bool:
        """Return whether a row is gone that has not moved to another file."""
        return any(table.entered.removed for table in self.rows.tables)

    @property
    def needs_reason(self) -> bool:
        """Return whether this would be a correction if the earlier version had been published."""
        if self.subject.item is None or self.only_follows:
            return False
        if self.kind is ChangeKind.CHANGED and self.is_redefined:
            # A schema is the county's decision, so only a row that was edited too needs a reason.
            return any(table.entered for table in self.rows.tables)
        if self.kind is ChangeKind.CHANGED:
            return bool(self.meanings) or not only_adds_receipts(self.rows)
        return self.kind in (ChangeKind.REMOVED, ChangeKind.MOVED)


def counted_amount(change: RecordChange) -> Decimal:
    """Return the amount of an unmasked change. Publishing a record for the first time moves no money."""
    item = change.subject.item
    if change.kind is ChangeKind.ADDED or change.only_follows:
        return amount_of(item, (), change.meanings)
    is_joined = bool(change.refiled) and is_joined_to_earlier(change.subject, change.successors)
    return amount_of(item, change.rows.tables, change.meanings, change.opened, counts_balances=not is_joined)


def edits_digest(rows: FileChanges) -> str:
    """Return a digest of the edited rows. The stored answers to red flags depend on it."""
    edits: list[object] = []
    for entered in (table.entered for table in rows.tables):
        edits += (("added", row.cells) for row in entered.added)
        edits += (("removed", row.cells) for row in entered.removed)
        edits += ((row.before.cells, row.cells) for row in entered.changed)
    return short_digest(*map(repr, edits))
