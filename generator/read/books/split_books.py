"""Follows a book whose entries are in several files of one period, or move to a file with another slug.

Only its owner and its account identify a book. Files that name the same book, or none, hold parts of that
book, whatever their slugs and balances. The continuity check then reports an opening that does not connect.
A file is *apart* if it is not joined to the others, as a copy is not. The ``books`` package defines *series*,
*slug* and *book set*.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import groupby
from typing import Any

from generator.core.values.resource import Resource, SplitPart
from generator.read.books.book_parts import BookEnd, BookFile, follow_books, in_book_order, read_books

_Series = tuple[Any, ...]
_Ends = Mapping[_Series, BookEnd]


def with_split_books(ledgers: Sequence[Resource]) -> Iterator[Resource]:
    """Yield one item's ``ledgers``, oldest first, with their fields ``split`` and ``taken_over``."""
    ends: dict[_Series, BookEnd] = {}
    for _period, group in groupby(ledgers, key=lambda ledger: ledger.period):
        ordered = [
            replace(ledger, filing=ledger.filing._replace(split=None, taken_over={})) for ledger in group
        ]
        files = [read_books(ledger) for ledger in ordered if can_be_part(ledger)]
        files = _with_common_names(files, ends)
        apart = [read_books(ledger) for ledger in ordered if ledger.table.lines and not can_be_part(ledger)]
        _forget_books_apart(apart, ends)
        followed = {}
        for parts in _files_by_book(files, apart):
            for file in _with_split(in_book_order(parts, ends), apart):
                filing = file.ledger.filing._replace(taken_over=_former_sets(file, ends))
                ledger = replace(file.ledger, filing=filing)
                follow_books([file._replace(ledger=ledger)], ends)
                followed[ledger.path] = ledger
        yield from (followed.get(ledger.path, ledger) for ledger in ordered)


def can_be_part(ledger: Resource) -> bool:
    """Return whether a ledger's rows belong with those of the other files that have the same book."""
    return bool(ledger.table.lines) and not ledger.is_uncounted and not ledger.filing.is_kept_apart


def _forget_books_apart(files: Sequence[BookFile], ends: dict[_Series, BookEnd]) -> None:
    """Remove from ``ends`` the books that are kept apart from now on, so that no file takes them over."""
    for ledger, books in files:
        if not (ledger.filing.is_kept_apart and ledger.book_set):
            continue
        for series in books.keys() & ends.keys():
            if ends[series].file.ledger.book_set == ledger.book_set:
                del ends[series]


def _with_common_names(files: Sequence[BookFile], ends: _Ends) -> list[BookFile]:
    """Give all files that omit their book's names the names that one of them took from earlier periods."""
    single = [file for file in files if len(file.books) == 1]
    continued = [file for file in single if file.books.keys() <= ends.keys()]
    named = []
    for file in files:
        if len(file.books) == 1 and not file.books.keys() <= ends.keys():
            choices = {series for other in continued for series in other.books if _omits_same(file, other)}
            named.append(_renamed(file, choices.pop()) if len(choices) == 1 else file)
        else:
            named.append(file)
    return named


def _omits_same(file: BookFile, other: BookFile) -> bool:
    """Return whether the only books of two files differ in no name that either file states."""
    table = file.ledger.table
    omitted = table.unstated & other.ledger.table.unstated
    [only_book] = file.books
    [series] = other.books
    cells = zip(table.schema.ledger_columns.book, only_book, series, strict=True)
    return all(column in omitted or name == other_name for column, name, other_name in cells)


def _renamed(file: BookFile, series: _Series) -> BookFile:
    table = file.ledger.table
    cells = zip(table.schema.ledger_columns.book, series, strict=True)
    names = {column: [name] * len(table) for column, name in cells}
    return read_books(replace(file.ledger, table=table.with_words(names)))


def _files_by_book(files: Sequence[BookFile], apart: list[BookFile]) -> list[list[BookFile]]:
    """Return one period's files in groups that share no book, and add each copy of a file to ``apart``.

    The checks refuse a copy. It is left out here, so that the original keeps its balances meanwhile.
    """
    groups: list[list[BookFile]] = []
    for file in files:
        sharing = [group for group in groups if any(_shared_books(file, part) for part in group)]
        parts = [part for group in sharing for part in group]
        if any(_is_copy(file, part) for part in parts):
            apart.append(file)
            continue
        groups = [group for group in groups if group not in sharing]
        groups.append(sorted([*parts, file], key=lambda part: part.ledger.slug))
    return groups


def _shared_books(file: BookFile, other: BookFile) -> set[_Series]:
    return file.books.keys() & other.books.keys()


def _is_copy(file: BookFile, other: BookFile) -> bool:
    return any(file.books[series].is_copy_of(other.books[series]) for series in _shared_books(file, other))


def _with_split(parts: list[BookFile], apart: Sequence[BookFile]) -> list[BookFile]:
    """Return the ordered ``parts`` of a book, each with its ``split`` if there are several.

    They join the book set of the files without a slug, unless a file that is ``apart`` has their book there.
    """
    if len(parts) == 1:
        return parts
    book_set = ""
    if any(not file.ledger.book_set and _shared_books(file, part) for file in apart for part in parts):
        book_set = max(part.ledger.book_set for part in parts)
    numbered = []
    for number, part in enumerate(parts, 1):
        filing = part.ledger.filing._replace(split=SplitPart(book_set, number))
        numbered.append(part._replace(ledger=replace(part.ledger, filing=filing)))
    return numbered


def _former_sets(file: BookFile, ends: _Ends) -> dict[_Series, str]:
    """Return the books that ``file`` continues from another book set, each with that set."""
    sets = {series: ends[series].file.ledger.book_set for series in file.books if series in ends}
    return {series: book_set for series, book_set in sets.items() if book_set != file.ledger.book_set}
