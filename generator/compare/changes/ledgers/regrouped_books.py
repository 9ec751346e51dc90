"""Compares a period's books as a whole, if entries moved between files or a book has another name.

Row numbers mean nothing across files, so the comparison of single files cannot follow such entries.

Files are "regrouped" when they are split, joined or renamed, as when March's ledger becomes one file for cash
and one for the bank. See ``book_rows`` for "book".
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal

from generator.compare.changes.ledgers.book_pairing import BookPairing
from generator.compare.changes.ledgers.book_rows import (
    BookName,
    BookRow,
    FiledBook,
    is_other_owner,
    read_books,
)
from generator.compare.changes.ledgers.renamed_money import RenamedMoney
from generator.compare.changes.meanings import AccountRenamed, Meaning, OwnerChanged
from generator.compare.changes.record_change import Cause, ChangeKind, RecordChange, edits_digest
from generator.compare.changes.rows.balance_changes import BalanceChange
from generator.compare.changes.rows.file_diff import FileChanges, TableChange
from generator.compare.changes.rows.manual_changes import ManualChanges, with_amounts
from generator.compare.changes.rows.match_columns import ColumnMatch
from generator.compare.changes.rows.table_diff import CellChange, RowAt, RowChange, TableDiff
from generator.compare.changes.rows.text_table import TextTable
from generator.compare.changes.village_state import RecordVersion, VillageState
from generator.core.values.book_kinds import AccountKind, account_kind
from generator.core.values.resource import Resource
from generator.core.values.table import ZERO
from generator.privacy.extractors.titles import table_titles
from generator.read.formats.cells.units import money_factor
from generator.subjects.finance.balances import unit_of


def compare_books(
    changes: Sequence[RecordChange], before: VillageState, after: VillageState
) -> Iterator[RecordChange]:
    """Yield a new change, paired by book, for each ledger file whose books were regrouped."""
    renamed = RenamedMoney(before, changes[0].subject.name)
    groups = _overlapping([change for change in changes if change.rows.refusal is None])
    for group in sorted(groups, key=lambda group: _version(group[0]).period.start, reverse=True):
        if not _may_be_regrouped(group):
            continue
        old = {change.key: before.resource(change.before) for change in group if change.before}
        new = {change.key: after.resource(change.after) for change in group if change.after}
        unread = {key for files in (old, new) for key, resource in files.items() if resource is None}
        old_files = {key: resource for key, resource in old.items() if resource and key not in unread}
        new_files = {key: resource for key, resource in new.items() if resource and key not in unread}
        units = {unit_of(file) for files in (old_files, new_files) for file in files.values()}
        if not (old_files and new_files) or len(units) > 1:
            continue
        schema = next(iter(new_files.values())).item.schema
        linked = _linked_files(BookPairing(read_books(old_files), read_books(new_files), schema))
        if not linked:
            continue
        linked_changes = {change.key: change for change in group if change.key in linked}
        old_linked = {key: resource for key, resource in old_files.items() if key in linked}
        new_linked = {key: resource for key, resource in new_files.items() if key in linked}
        yield from _Regrouping(linked_changes, old_linked, new_linked, renamed).changes()


def _overlapping(changes: Sequence[RecordChange]) -> list[list[RecordChange]]:
    """Group the files whose periods overlap. A file that was given another period stays alone."""
    groups: list[list[RecordChange]] = []
    moved = []
    end = None
    for change in sorted(changes, key=lambda record_change: _version(record_change).period.start):
        period = _version(change).period
        if change.before and change.before.period != period:
            moved.append([change])
        elif end is not None and period.start <= end:
            groups[-1].append(change)
            end = max(end, period.end)
        else:
            groups.append([change])
            end = period.end
    return groups + moved


def _version(change: RecordChange) -> RecordVersion:
    version = change.after or change.before
    assert version is not None
    return version


def _may_be_regrouped(group: Sequence[RecordChange]) -> bool:
    """Return False if the comparison of each file is certainly complete, which saves reading it again."""
    edits = [table.entered for change in group for table in change.rows.tables]
    has_old = any(change.before for change in group)
    has_lost_rows = any(edit.removed or edit.changed for edit in edits)
    if len(group) > 1 and has_old and has_lost_rows:
        return True
    return any(
        change.before and change.after and _books_in(change.before) != _books_in(change.after)
        for change in group
    )


def _books_in(version: RecordVersion) -> object:
    # The key "" is the file's main table.
    table = version.readable_tables[""]
    book = version.subject.schema.ledger_columns.book
    positions = [table.columns.index(name) for name in book if name in table.columns]
    return version.named_book, {tuple(row[position] for position in positions) for row in table.rows()}


def _linked_files(pairing: BookPairing) -> set[str]:
    """Return the files that an entry or a balance left or joined, and those with a renamed book."""
    linked = set()
    for old, new in pairing.pairs:
        if old.file != new.file:
            linked |= {old.file, new.file}
    for name, other in pairing.books.items():
        old_book = pairing.old[name]
        new_book = pairing.new[other]
        # An edited opening balance still counts as the same one if the book's first file was replaced.
        is_same_opening = old_book.opening == new_book.opening or (
            new_book.opening_row is not None
            and new_book.files[0] not in old_book.files
            and old_book.files[0] not in new_book.files
        )
        has_moved = old_book.files[0] != new_book.files[0] and is_same_opening
        if name != other or (has_moved and old_book.opening):
            linked |= {*old_book.files, *new_book.files}
    return linked


@dataclass(slots=True)
class _Edits:
    """What is reported for one file of the later state."""

    added: list[RowAt] = field(default_factory=list)
    removed: list[RowAt] = field(default_factory=list)
    changed: list[RowChange] = field(default_factory=list)
    # The rows whose opening balance was edited.
    openings: list[RowChange] = field(default_factory=list)
    # The unedited rows, each paired with its former place.
    kept: list[RowChange] = field(default_factory=list)
    # The entries of dates that had no record before.
    first: list[RowAt] = field(default_factory=list)
    effects: list[BalanceChange] = field(default_factory=list)
    meanings: list[Meaning] = field(default_factory=list)
    # The keys of the files from which rows came.
    sources: set[str] = field(default_factory=set)


class _Regrouping:
    """Reports each edit once, for the file that now has the entry or its book."""

    def __init__(
        self,
        changes: Mapping[str, RecordChange],
        old: Mapping[str, Resource],
        new: Mapping[str, Resource],
        renamed: RenamedMoney,
    ) -> None:
        self._renamed = renamed
        self._changes = changes
        self._old = old
        self._new = new
        sample = next(iter(new.values()))
        self._item = sample.item
        self._schema = sample.item.schema
        self._unit = unit_of(sample)
        self._names = tuple(column.name for column in self._schema.fields)
        self._pairing = BookPairing(read_books(old), read_books(new), self._schema)
        self._edits = {key: _Edits() for key in new}
        # By book and then by file, how much the edits that the file reports changed the book's balance.
        self._moved: defaultdict[BookName, dict[str, Decimal]] = defaultdict(dict)
        # By old file, the new files that have its entries, and the number of unchanged entries.
        self._successors: defaultdict[str, set[str]] = defaultdict(set)
        self._refiled: defaultdict[str, int] = defaultdict(int)

    def changes(self) -> Iterator[RecordChange]:
        """Yield the change of each file."""
        self._add_pairs()
        self._add_unpaired()
        self._add_books()
        return map(self._change, self._changes.values())

    def _add_pairs(self) -> None:
        for old, new in self._pairing.pairs:
            self._link(old.file, new.file)
            columns = list(self._pairing.columns)
            if self._pairing.is_rebooked(old, new):
                columns += self._schema.ledger_columns.book
            values = zip(columns, old.stated(columns), new.stated(columns), strict=True)
            cells = tuple(
                CellChange(name, old.cells.get(name, ""), new.cells.get(name, ""))
                for name, was, now in values
                if was != now
            )
            if cells:
                self._edits[new.file].changed.append(RowChange(self._row(old), self._row(new), cells))
                self._count(self._later_name(old), -old.net, new.file)
                self._count(new.book.identity, new.net, new.file)
            else:
                self._edits[new.file].kept.append(RowChange(self._row(old), self._row(new), ()))
                self._refiled[old.file] += old.file != new.file

    def _add_unpaired(self) -> None:
        for row in self._pairing.removed:
            file = self._home_of(row)
            self._link(row.file, file)
            self._edits[file].removed.append(self._row(row))
            self._count(self._later_name(row), -row.net, file)
        for row in self._pairing.added:
            if self._was_covered(row):
                self._edits[row.file].added.append(self._row(row))
                self._count(row.book.identity, row.net, row.file)
            else:
                self._edits[row.file].first.append(self._row(row))

    def _was_covered(self, row: BookRow) -> bool:
        """Return whether an entry belongs to a period that already had a record."""
        periods = [resource.period for resource in self._old.values()]
        is_within = any(period.start <= row.day <= period.end for period in periods)
        return is_within or row.file in self._old or self._new[row.file].period in periods

    def _home_of(self, row: BookRow) -> str:
        """Return the file of the later state in which a removed row would be."""
        book = self._pairing.new.get(self._later_name(row))
        files = book.files if book else sorted(self._new, key=lambda key: key != row.file)
        covering = (
            key for key in files if self._new[key].period.start <= row.day <= self._new[key].period.end
        )
        return next(covering, files[0])

    def _add_books(self) -> None:
        pairing = self._pairing
        for name, old in pairing.old.items():
            if name in pairing.books:
                self._add_continued(old, pairing.new[pairing.books[name]])
                continue
            first = old.opening_row or old.entries[0]
            file = next(iter(self._moved[name]), None) or self._home_of(first)
            self._link(first.file, file)
            if old.opening_row and old.opening:
                self._edits[file].removed.append(self._row(old.opening_row))
            self._add_effects(old.name, file, -(old.opening or ZERO), is_gone=True)
        for name, new in pairing.new.items():
            if name not in pairing.books.values():
                if new.opening_row and new.opening:
                    self._edits[new.files[0]].added.append(self._row(new.opening_row))
                self._add_effects(new.name, new.files[0], new.opening or ZERO, is_new=True)

    def _add_continued(self, old: FiledBook, new: FiledBook) -> None:
        file = new.files[0]
        edits = self._edits[file]
        self._link(old.files[0], file)
        edits.meanings += self._renamings(old, new)
        opening = self._opening_change(old, new)
        cell = None
        if old.opening_row and new.opening_row and not opening:
            edits.kept.append(RowChange(self._row(old.opening_row), self._row(new.opening_row), ()))
        elif old.opening_row and new.opening_row and old.period.start == new.period.start:
            column = self._schema.ledger_columns.balance
            typed = CellChange(column, old.opening_row.cells[column], new.opening_row.cells[column])
            edits.openings.append(RowChange(self._row(old.opening_row), self._row(new.opening_row), (typed,)))
            cell = (column, new.opening_row.line)
        self._add_effects(new.name, file, opening, cell=cell)

    def _renamings(self, old: FiledBook, new: FiledBook) -> Iterator[Meaning]:
        was = old.name
        now = new.name
        factor = money_factor(self._unit) or ZERO
        # A file that leaves out a name continues the book of the period before, whatever that is called.
        is_edited = len(self._changes) == 1 and Cause.FILE_NAME not in self._changes[new.files[0]].causes
        is_owner_stated = is_edited or bool(was.owner and now.owner)
        is_account_stated = is_edited or bool(was.account and now.account)
        if is_other_owner(was.owner, now.owner):
            yield OwnerChanged((was.owner, now.owner), factor * self._renamed.count(old, new))
        elif was.identity.owner != now.identity.owner and is_owner_stated:
            yield AccountRenamed((was.owner, now.owner))
        if was.identity.account != now.identity.account and is_account_stated:
            # Money that was in the bank and is now in cash has moved, whatever the edit looks like.
            kinds = {account_kind(was.account), account_kind(now.account)} - {AccountKind.UNKNOWN}
            moved = self._renamed.count(old, new) if len(kinds) > 1 else ZERO
            yield AccountRenamed((was.account, now.account), factor * moved)

    def _opening_change(self, old: FiledBook, new: FiledBook) -> Decimal:
        """Return the change of a book's balance on the first date that both states cover."""
        if old.opening is None or new.opening is None:
            return ZERO
        change = new.opening - old.opening
        if new.period.start < old.period.start:
            change += sum((row.net for row in new.entries if row.day < old.period.start), ZERO)
        elif old.period.start < new.period.start:
            earlier = sum((row.net for row in old.entries if row.day < new.period.start), ZERO)
            # A file that was given a later period takes its entries along.
            change -= earlier if old.period.overlaps(new.period) else ZERO
        return change

    def _add_effects(
        self,
        name: BookName,
        file: str,
        opening: Decimal,
        *,
        is_new: bool = False,
        is_gone: bool = False,
        cell: tuple[str, int] | None = None,
    ) -> None:
        """Report a book's changed ``opening`` balance for ``file``, and each edit's effect beside the edit.

        A balance that changed in a file without the edit would count as a mistake of its own.
        """
        moved = self._moved[name.identity]
        closing = opening + moved.get(file, ZERO)
        if opening or closing:
            effect = BalanceChange(
                series=name.label,
                unit=self._unit,
                opening=opening,
                closing=closing,
                is_new=is_new,
                is_gone=is_gone,
                cell=cell,
            )
            self._edits[file].effects.append(effect)
        for other_file, amount in moved.items():
            if other_file != file and amount:
                self._edits[other_file].effects.append(BalanceChange(name.label, self._unit, ZERO, amount))

    def _later_name(self, old: BookRow) -> BookName:
        return self._pairing.books.get(old.book.identity, old.book.identity)

    def _count(self, book: BookName, amount: Decimal, file: str) -> None:
        moved = self._moved[book]
        moved[file] = moved.get(file, ZERO) + amount

    def _link(self, old: str, new: str) -> None:
        if old != new:
            self._edits[new].sources.add(old)
            self._successors[old].add(new)

    def _row(self, row: BookRow) -> RowAt:
        return RowAt(row.line, tuple(row.cells.get(name, "") for name in self._names))

    def _change(self, alone: RecordChange) -> RecordChange:
        edits = self._edits.get(alone.key, _Edits())
        entered = ManualChanges(
            tuple(edits.added), tuple(edits.removed), tuple(edits.changed), effects=tuple(edits.effects)
        )
        rows = self._file_changes(alone.key, entered, edits.openings)
        kind = ChangeKind.CHANGED if rows or edits.meanings else ChangeKind.REARRANGED
        if alone.kind is ChangeKind.MOVED and alone.before and alone.before.period != alone.subject.period:
            kind = ChangeKind.MOVED
        return replace(
            alone,
            kind=kind,
            rows=rows,
            meanings=tuple(dict.fromkeys(edits.meanings)),
            first_rows=self._file_changes(alone.key, ManualChanges(tuple(edits.first), (), ())),
            kept_rows=self._file_changes(alone.key, ManualChanges((), (), ()), edits.kept),
            sources=tuple(sorted(edits.sources)),
            successors=tuple(self._changes[key].subject for key in sorted(self._successors[alone.key])),
            refiled=self._refiled[alone.key],
            file_digest=edits_digest(alone.rows),
        )

    def _file_changes(
        self, key: str, entered: ManualChanges, unedited: Sequence[RowChange] = ()
    ) -> FileChanges:
        if not (entered or entered.effects or unedited):
            return FileChanges()
        names = self._names
        table = self._new[key].table
        difference = TableDiff(
            ColumnMatch(names, names, names, names),
            self._schema.primary_key,
            entered.added,
            entered.removed,
            (*unedited, *entered.changed),
            unchanged=len(table) - len(entered.added) - len(entered.changed),
        )
        columns = [table.texts.get(name, [""] * len(table)) for name in names]
        later = TextTable(names, list(zip(*columns, strict=True)), table.lines)
        entered = with_amounts(entered, difference, self._schema, self._item)
        return FileChanges(
            (TableChange("", self._schema, difference, entered, later, titles=self._titles()),)
        )

    def _titles(self) -> tuple[str, ...]:
        """Return the titles of all the files. Any of them may tie a payee to an illness or to welfare."""
        titles: list[str] = []
        for change in self._changes.values():
            for version in filter(None, (change.before, change.after)):
                titles += (*table_titles(version.path), *version.readable_tables[""].titles)
        return tuple(dict.fromkeys(titles))
