"""Follows a book whose entries are in several files of one period, or move to a file with another slug.

Files with different slugs may hold different books of the same name, such as two unnamed ones. Such books are
told apart by their balances: each has its own opening, or continues the earlier files of its own slug.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from itertools import groupby
from typing import Any, NamedTuple

from generator.core.values.book_kinds import OwnerKind
from generator.core.values.resource import Resource, SplitPart
from generator.core.values.table import ZERO
from generator.read.books.closing_balances import opening_of, rows_by_key

_Series = tuple[Any, ...]


class _Stretch(NamedTuple):
    """The rows of one book in one file. ``entries`` are the date and the net amount of each row with money.

    ``opening`` is the balance that the rows state or imply, and ``start`` the date of the first row.
    ``owner`` and ``account`` are "" if the book does not name them.
    """

    owner: str
    account: str
    opening: Decimal | None
    has_opening_row: bool
    start: date
    entries: list[tuple[date, Decimal]]

    @property
    def days(self) -> list[date]:
        return sorted(day for day, _amount in self.entries) or [self.start]


class _File(NamedTuple):
    ledger: Resource
    books: dict[_Series, _Stretch]

    @property
    def span(self) -> tuple[date, date]:
        days = [day for stretch in self.books.values() for day, _amount in stretch.entries]
        days = days or [stretch.start for stretch in self.books.values()]
        return min(days), max(days)

    @property
    def states_opening(self) -> bool:
        return any(stretch.opening is not None for stretch in self.books.values())


def with_split_books(ledgers: Sequence[Resource]) -> Iterator[Resource]:
    """Yield one item's ``ledgers``, oldest first, with their fields ``split`` and ``taken_over``."""
    known = _KnownBooks()
    for _period, group in groupby(ledgers, key=lambda one: one.period):
        ordered = [replace(one, split=None, taken_over={}) for one in group]
        files = [_read(one) for one in ordered if one.table.lines]
        files = _with_takeovers(_with_splits(files, known), known)
        known.add(files)
        followed = {file.ledger.path: file.ledger for file in files}
        yield from (followed.get(one.path, one) for one in ordered)


def _read(ledger: Resource) -> _File:
    table = ledger.table
    columns = table.schema.ledger_columns
    incomes = table.amounts(columns.income)
    expenses = table.amounts(columns.expense)
    dates = table.values.get(table.schema.name_of("date") or "", [None] * len(table))
    days = [day or ledger.period.start for day in dates]
    books = {}
    for series, rows in rows_by_key(table.keys(columns.book)).items():
        entries = [(days[row], incomes[row] - expenses[row]) for row in rows if incomes[row] or expenses[row]]
        first = rows[0]
        cells = zip(map(table.schema.field_named, columns.book), series, strict=True)
        names = {field.role: str(cell) for field, cell in cells if cell and cell != field.default}
        books[series] = _Stretch(
            owner=names.get("entity", ""),
            account=names.get("account", ""),
            opening=opening_of(table, rows),
            has_opening_row=not (incomes[first] or expenses[first]),
            start=days[first],
            entries=entries,
        )
    return _File(ledger, books)


class _KnownBooks:
    """The books of the earlier periods: for each name, the book sets that have it, with their balances."""

    def __init__(self) -> None:
        self._closings: dict[_Series, dict[str, Decimal | None]] = {}

    def sets_of(self, series: _Series) -> list[str]:
        return list(self._closings.get(series, ()))

    def closing(self, book_set: str, series: _Series) -> Decimal | None:
        return self._closings.get(series, {}).get(book_set)

    def add(self, files: Sequence[_File]) -> None:
        for ledger, books in sorted(files, key=lambda file: file.ledger.part_index):
            for series, stretch in books.items():
                closings = self._closings.setdefault(series, {})
                if series in ledger.taken_over:
                    closings[ledger.book_set] = closings.pop(ledger.taken_over[series])
                closings[ledger.book_set] = _closing(stretch, closings.get(ledger.book_set))


def _closing(stretch: _Stretch, carried: Decimal | None) -> Decimal | None:
    opening = carried if stretch.opening is None else stretch.opening
    return None if opening is None else opening + sum((amount for _day, amount in stretch.entries), ZERO)


class _Split:
    """The files that continue one another's books within a period, in order."""

    def __init__(self, first: _File, known: _KnownBooks) -> None:
        self.files: list[_File] = []
        self._known = known
        # For each book, the last file that has it, and the balance at the end of that file.
        self._last: dict[_Series, _File] = {}
        self._closings: dict[_Series, Decimal | None] = {}
        self._first_openings: dict[_Series, Decimal | None] = {}
        self.add(first)

    def add(self, file: _File) -> None:
        self.files.append(file)
        for series, stretch in file.books.items():
            if series not in self._last:
                self._first_openings[series] = stretch.opening
                sets = self._known.sets_of(series)
                book_set = sets[0] if len(sets) == 1 else file.ledger.book_set
                self._closings[series] = self._known.closing(book_set, series)
            self._last[series] = file
            self._closings[series] = _closing(stretch, self._closings[series])

    def is_continued_by(self, file: _File) -> bool:
        shared = [series for series in file.books if series in self._last]
        return bool(shared) and all(self._continues(series, file) for series in shared)

    def _continues(self, series: _Series, file: _File) -> bool:
        before = self._last[series]
        earlier = before.books[series]
        later = file.books[series]
        if len(self._known.sets_of(series)) > 1 or _is_copy(earlier, later):
            return False
        own_set = file.ledger.book_set
        has_own_past = own_set != before.ledger.book_set and own_set in self._known.sets_of(series)
        if has_own_past and self._first_openings[series] not in (None, self._known.closing(own_set, series)):
            # The earlier file opens a new book beside the one that this file continues.
            return False
        is_in_order = earlier.days[-1] <= later.days[0]
        is_named = bool(later.account or later.owner)
        has_plain_names = _has_plain_name(before.ledger) and _has_plain_name(file.ledger)
        if later.opening is None:
            return is_in_order or (is_named and has_plain_names)
        if later.opening and later.opening == self._closings[series]:
            return is_in_order and bool(earlier.entries)
        # A book that opens where the other file ends continues it. Its opening is then checked like any.
        opens_afterwards = bool(earlier.entries) and earlier.days[-1] < later.start
        return opens_afterwards and has_plain_names and (later.has_opening_row or is_named)


def _has_plain_name(ledger: Resource) -> bool:
    """Return whether a file's slug is at most a number. A word, such as "east", may stand for an owner."""
    return not ledger.book_set or ledger.book_set.isdecimal()


def _is_copy(first: _Stretch, other: _Stretch) -> bool:
    shared = (Counter(first.entries) & Counter(other.entries)).total()
    return 2 * shared > min(len(first.entries), len(other.entries))


def _with_splits(files: Sequence[_File], known: _KnownBooks) -> list[_File]:
    """Return one period's files, of which those that hold parts of the same book have a ``split``."""
    by_date = sorted(files, key=lambda file: (file.span, not file.states_opening))
    # If the files' dates overlap, the opening balance need not be in the file with the first entry.
    opening_first = sorted(by_date, key=lambda file: not file.states_opening)
    splits = min(_splits_in(by_date, known), _splits_in(opening_first, known), key=len)
    marked = []
    for split in splits:
        if len(split.files) == 1:
            marked += split.files
            continue
        others = [file for other in splits if other is not split for file in other.files]
        book_set = _set_for(split.files, others)
        for index, file in enumerate(split.files, 1):
            marked.append(file._replace(ledger=replace(file.ledger, split=SplitPart(book_set, index))))
    return marked


def _splits_in(files: Sequence[_File], known: _KnownBooks) -> list[_Split]:
    splits: list[_Split] = []
    for file in files:
        for split in splits:
            first = split.files[0]
            named_first = _named_like(first, file, known)
            trial = split if named_first is first or split.files[1:] else _Split(named_first, known)
            named = _named_like(file, first, known)
            if trial.is_continued_by(named):
                trial.add(named)
                splits[splits.index(split)] = trial
                break
        else:
            splits.append(_Split(file, known))
    return splits


def _named_like(file: _File, other: _File, known: _KnownBooks) -> _File:
    """Return ``file`` with the names that ``other`` took from earlier periods, if both files omit them."""
    if len(file.books) != 1 or len(other.books) != 1:
        return file
    [own] = file.books
    [series] = other.books
    if known.sets_of(own) or not known.sets_of(series):
        return file
    table = file.ledger.table
    omitted = table.unstated & other.ledger.table.unstated
    cells = zip(table.schema.ledger_columns.book, series, strict=True)
    names = {column: [name] * len(table) for column, name in cells if column in omitted}
    return _read(replace(file.ledger, table=table.with_words(names))) if names else file


def _set_for(parts: Sequence[_File], others: Sequence[_File]) -> str:
    """Return the book set of a split: that of the files without a slug, unless it has such a book already."""
    books = {series for file in parts for series in file.books}
    if any(not file.ledger.book_set and not books.isdisjoint(file.books) for file in others):
        return max(file.ledger.book_set for file in parts)
    return ""


def _with_takeovers(files: Sequence[_File], known: _KnownBooks) -> list[_File]:
    """Return one period's files, each with the books that it continues from another book set."""
    holders: dict[_Series, set[str]] = {}
    for ledger, books in files:
        for series in books:
            holders.setdefault(series, set()).add(ledger.book_set)
    marked = []
    seen: set[_Series] = set()
    for file in sorted(files, key=lambda file: file.ledger.part_index):
        taken_over = {}
        for series, stretch in file.books.items():
            if series in seen or len(holders[series]) > 1:
                continue
            if (former := _former_set(series, stretch, file.ledger, known)) is not None:
                taken_over[series] = former
        seen.update(file.books)
        marked.append(file._replace(ledger=replace(file.ledger, taken_over=taken_over)))
    return marked


def _former_set(series: _Series, book: _Stretch, ledger: Resource, known: _KnownBooks) -> str | None:
    """Return the other book set from which a period's only book of this name takes its balance, if any."""
    sets = known.sets_of(series)
    others = [one for one in sets if one != ledger.book_set]
    if len(others) != 1:
        return None
    [former] = others
    if ledger.book_set not in sets:
        return former if _is_same_book(book, ledger, former) else None
    # A numbered file that had no balance and has stopped may have been a part of this book. So the book's
    # balance is unknown until a file states it.
    may_be_part = former.isdecimal() and _has_plain_name(ledger) and known.closing(former, series) is None
    return former if may_be_part else None


def _is_same_book(book: _Stretch, ledger: Resource, former_set: str) -> bool:
    """Return whether a book's name identifies it in a file with another slug."""
    if book.owner not in ("", OwnerKind.GROUP.value):
        return True
    has_plain_names = _has_plain_name(ledger) and (not former_set or former_set.isdecimal())
    return has_plain_names and bool(book.account)
