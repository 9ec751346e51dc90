"""Matches the owners and accounts (the "books") of each ledger with those of the ledgers before it.

A ledger may omit their names, or spell them differently. A *series* is a row's cells that name its book.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import groupby
from typing import Any

from generator.core.language import join_list, join_texts, translate_term
from generator.core.values.book_kinds import OwnerKind, owner_identity, owner_kind
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Resource
from generator.core.values.table import Table
from generator.read.books.closing_balances import ClosingBalances, opening_of, rows_by_key
from generator.read.grids.omitted_names import omitted_names

_Series = tuple[Any, ...]


def with_books(resources: Sequence[Resource]) -> list[Resource]:
    """Return ``resources`` with each ledger's books named as the earlier ledgers name them.

    ``resources`` must be sorted by item and period. Only earlier ledgers are consulted, so that adding a
    later file never changes a published one.

    If an omitted name leaves several choices, the ledger gets a finding instead.
    """
    named: list[Resource] = []
    for (_item, book_columns), group in groupby(
        resources, lambda resource: (resource.item.name, resource.item.schema.rows.accounts)
    ):
        tables = list(group)
        named += _across_files(list(_followed(tables, book_columns))) if book_columns else tables
    return named


def _across_files(ledgers: list[Resource]) -> Iterable[Resource]:
    """Return one item's ledgers with the books that continue in a file with another slug."""
    has_slugs = any(ledger.filing.split or ledger.book_set for ledger in ledgers)
    if not has_slugs or not all(ledger.item.schema.book_fields for ledger in ledgers):
        # The file from which a ledger took over a book may since have been replaced by another version.
        return [
            replace(ledger, filing=ledger.filing._replace(taken_over={}))
            if ledger.filing.taken_over
            else ledger
            for ledger in ledgers
        ]
    # Imported late, because most villages have no ledger with a slug of its own.
    from generator.read.books.split_books import with_split_books

    if any(ledger.filing.is_kept_apart for ledger in ledgers):
        from generator.read.books.legacy_continuations import with_later_files_apart

        ledgers = with_later_files_apart(ledgers)
    return with_split_books(ledgers)


def _followed(ledgers: Sequence[Resource], book_columns: Sequence[str]) -> Iterator[Resource]:
    last: dict[str, Resource] = {}
    earlier: dict[_Series, None] = {}
    labelled: set[frozenset[str]] = set()
    closings = ClosingBalances()
    is_by_book = False
    for _period, group in groupby(ledgers, key=lambda resource: resource.period):
        files = _with_earlier_owners(list(group), earlier)
        # A file's ``book_label`` is the owner or account in its name. Once a village has such a file, its
        # slugs no longer say which book a file continues.
        is_by_book = is_by_book or any(resource.filing.book_label for resource in files)
        before = _Before(last, files, book_columns) if is_by_book else None
        for index, file in enumerate(files):
            ledger = file
            if _omitted_columns(file.table) and before:
                ledger = _continued(file, before.choices_for(file), closings)
            elif _omitted_columns(file.table) and file.slug in last:
                ledger = _continued(file, _books(last[file.slug].table, book_columns), closings)
            ledger = _with_shared_books(ledger, earlier)
            if ledger.filing.ignored_labels:
                from generator.read.books.merged_accounts import with_checked_labels

                ledger = with_checked_labels(ledger, earlier, labelled)
            files[index] = ledger
        for ledger in files:
            earlier |= _books(ledger.table, book_columns)
            if ledger.table.lines and not ledger.is_held_back:
                last[ledger.slug] = ledger
                closings.add(ledger.table)
        yield from files


def _books(table: Table, book_columns: Sequence[str]) -> dict[_Series, None]:
    return dict.fromkeys(table.keys(book_columns))


def _omitted_columns(table: Table) -> list[str]:
    """Return the columns of a ledger's book that its file leaves empty, or that only a title suggests."""
    suggested = table.schema.name_of("entity") if table.titles.likely_owner else None
    return [name for name in table.schema.ledger_columns.book if name in table.unstated or name == suggested]


class _Before:
    """The previous period's books, in a village whose files are named after books.

    A file's slug does not say which books it continues there.
    """

    def __init__(
        self, last: Mapping[str, Resource], files: Sequence[Resource], book_columns: Sequence[str]
    ) -> None:
        self._last = last
        self._book_columns = book_columns
        newest = max((resource.period for resource in last.values()), default=None)
        previous = [resource.table for resource in last.values() if resource.period == newest]
        self._books = [book for table in previous for book in _books(table, book_columns)]
        self._by_name: dict[str, list[_Series]] = {}
        for book in self._books:
            for name in book:
                self._by_name.setdefault(name, []).append(book)
        self._taken = {book for file in files if file.filing.book_label for book in self.choices_for(file)}

    def choices_for(self, file: Resource) -> Collection[_Series]:
        """Return the books that ``file`` may continue."""
        stated = [name for name in self._book_columns if name not in _omitted_columns(file.table)]
        if file.filing.book_label and stated:
            names = dict.fromkeys(file.table.column(stated[0]))
            books = [book for name in names for book in self._by_name.get(name, ())]
        elif file.slug and file.slug in self._last:
            return _books(self._last[file.slug].table, self._book_columns)
        else:
            books = [book for book in self._books if not file.filing.book_label and book not in self._taken]
        if file.table.schema.name_of("entity") in stated:
            return books
        # A file that names no owner is not a group's.
        return [book for book in books if OwnerKind.GROUP not in map(owner_kind, book)]


def _with_earlier_owners(files: list[Resource], earlier: Collection[_Series]) -> list[Resource]:
    """Give each owner the name that it first had, so that 一组 and 第1组 are one owner on every page."""
    fields = files[0].table.schema.book_fields
    position = next((index for index, field in enumerate(fields) if field.role == "entity"), None)
    if position is None:
        return files
    column = fields[position].name
    known = {book[position] for book in earlier}
    present = {name for file in files for name in set(file.table.column(column))}
    if present <= known:
        return files
    # A new owner is renamed only if exactly one owner of the same identity has disappeared.
    gone = _by_identity(known - present)
    renamed = {
        names[0]: gone[identity][0]
        for identity, names in _by_identity(present - known).items()
        if len(names) == len(gone.get(identity, ())) == 1
    }
    if len(files) == len(known) == len(present) == 1 and _is_posted_by_committee(files[0], *known):
        renamed = dict(zip(present, known, strict=True))
    return [_renamed(file, column, renamed) for file in files] if renamed else files


def _is_posted_by_committee(ledger: Resource, owner: str | None) -> bool:
    """Return whether the committee in a file's name may only be who posts the ledger of ``owner``."""
    is_named = OwnerKind.COMMITTEE in map(owner_kind, ledger.filing.book_label)
    return is_named and owner is not None and owner_kind(owner) is not OwnerKind.GROUP


def _by_identity(names: Collection[str | None]) -> dict[str, list[str]]:
    by_identity: dict[str, list[str]] = {}
    for name in filter(None, names):
        by_identity.setdefault(owner_identity(name), []).append(name)
    return by_identity


def _renamed(ledger: Resource, column: str, names: Mapping[str, str]) -> Resource:
    cells = [names.get(name, name) for name in ledger.table.texts[column]]
    return replace(ledger, table=ledger.table.with_words({column: cells}))


def _with_shared_books(ledger: Resource, earlier: Collection[_Series]) -> Resource:
    """Return ``ledger`` with each new name that has no balance replaced by the book that it must mean."""
    table = ledger.table
    fields = table.schema.book_fields
    book_columns = [field.name for field in fields]
    if not fields or ledger.is_held_back or all(book in earlier for book in _books(table, book_columns)):
        return ledger
    from generator.read.grids.rows.shared_books import book_rows, shared_books

    # A further file of a period is a book of its own.
    continued = () if ledger.filing.book_label and ledger.slug else earlier
    rows = book_rows(table)
    shared = shared_books(rows, fields, continued, joins_unknown_accounts=table.balances.has_closing_row)
    if ledger.filing.joins_unknown_accounts:
        from generator.read.books.merged_accounts import with_merge_note

        joined = shared_books(rows, fields, continued, joins_unknown_accounts=True)
        ledger = ledger if joined == shared else with_merge_note(ledger)
        shared = joined
    if not shared:
        return ledger
    books = [shared.get(series, series) for series in table.keys(book_columns)]
    return replace(ledger, table=table.with_words(_columns(book_columns, books)))


def _columns(names: Sequence[str], rows: Sequence[_Series]) -> dict[str, list[str]]:
    return dict(zip(names, map(list, zip(*rows, strict=True)), strict=True))


def _book_name(book: _Series) -> str:
    return join_texts(" ", (translate_term(str(cell)) for cell in book))


def _continued(ledger: Resource, before: Collection[_Series], closings: ClosingBalances) -> Resource:
    """Return ``ledger`` with its omitted names taken from the books ``before``."""
    # Drop the finding of an earlier run. This runs again when the previous ledger is replaced by another
    # version.
    findings = tuple(finding for finding in ledger.findings if finding.code != "book-unnamed")
    ledger = replace(ledger, findings=findings)
    table = ledger.table
    if not before:
        return ledger
    book_columns = table.schema.ledger_columns.book
    omitted = _omitted_columns(table)
    blank = [""] * len(table)
    keys = list(
        zip(*(blank if name in omitted else table.column(name) for name in book_columns), strict=True)
    )
    titled = tuple(_suggested_name(table, name) for name in book_columns)
    # Balances are slow to follow, and cannot matter if there is only one book to choose.
    has_choice = len(before) > 1 or any(titled)
    balances = {book: closings.of(book) if has_choice else None for book in before}

    by_book = {}
    for stated, rows in rows_by_key(keys).items():
        opening = opening_of(table, rows) if has_choice else None
        by_book[stated] = omitted_names(stated, opening, titled, balances)

    positions = {name: book_columns.index(name) for name in omitted}
    if any(position not in names for names in by_book.values() for position in positions.values()):
        books = join_list(map(_book_name, before))
        finding = Finding.of("book-unnamed", Place(ledger.path), columns=join_list(omitted), books=books)
        return replace(ledger, findings=(*ledger.findings, finding))
    columns = {name: [by_book[key][position].name for key in keys] for name, position in positions.items()}
    unstated = table.unstated.union(omitted)
    for name, position in positions.items():
        if set(columns[name]) == {titled[position]}:
            unstated -= {name}
    return replace(ledger, table=replace(table.with_words(columns), unstated=unstated))


def _suggested_name(table: Table, column: str) -> str:
    """Return the owner that a ledger's titles suggest for ``column``, spelt as the earlier ledgers do."""
    if not table.titles.likely_owner or column != table.schema.name_of("entity"):
        return ""
    if column in table.unstated or not len(table):
        return table.titles.likely_owner
    return table.texts[column][0]
