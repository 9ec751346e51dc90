"""Finds a ledger file that holds the same money as another file of its period.

Here a "statement" is a bank's statement, which would repeat the entries of the ledger's bank account.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Hashable, Iterator, Sequence
from decimal import Decimal

from generator.core.values.book_kinds import OwnerKind, owner_identity
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Resource
from generator.read.folders.stored_files import format_of
from generator.read.tables.csv_file import decode_csv
from generator.subjects.finance.books import Book
from generator.subjects.finance.ledger_file import ledger_file
from generator.subjects.finance.repeated_books import BookFigures, repeats

_Filed = tuple[Resource, BookFigures]


def repeated_files(files: Sequence[Resource], shown: Container[Resource]) -> dict[str, Finding]:
    """Return an error for each of a period's ``files`` that repeats another, or is a bank's statement.

    Of two files, the copy is the one that is not published yet, or else the one in YAML, or else the one
    whose slug sorts later.
    """
    findings = {}
    by_owner: dict[str, list[_Filed]] = {}
    ledgers = [file for file in files if file.table.schema.book_fields and not file.is_held_back]

    def rank(ledger: Resource) -> tuple[bool, bool, bool, str]:
        return ledger not in shown, _is_statement(ledger), format_of(ledger.path) == "yaml", ledger.slug

    ledgers.sort(key=rank)
    for ledger in ledgers:
        books = list(_books(ledger))
        originals = (
            other
            for figures in books
            for other, other_figures in _of_owner(by_owner, figures.book)
            if _is_repeated((ledger, figures), (other, other_figures))
        )
        place = Place(ledger.path)
        if by_owner and _is_statement(ledger):
            findings[ledger.path] = Finding.of("book-statement", place, is_newer=True)
        elif original := next(originals, None):
            title = original.as_part(original.period.title)
            findings[ledger.path] = Finding.of("book-repeated", place, other=title, is_newer=True)
        else:
            for figures in books:
                by_owner.setdefault(_owner_key(figures.book), []).append((ledger, figures))
    return findings


def _owner_key(book: Book) -> str:
    """Return what identifies a book's owner; "" if the name may stand for several."""
    return "" if book.owner.name == OwnerKind.GROUP.value else owner_identity(book.owner.name)


def _of_owner(by_owner: dict[str, list[_Filed]], book: Book) -> list[_Filed]:
    key = _owner_key(book)
    # The key "" may stand for any owner, so its books are compared with all the others.
    return [filed for owner in (("", key) if key else by_owner) for filed in by_owner.get(owner, ())]


def _is_repeated(first: _Filed, second: _Filed) -> bool:
    ledger, figures = first
    other, other_figures = second
    if ledger.book_set == other.book_set and figures.book == other_figures.book:
        return not (ledger.filing.split and other.filing.split)
    # Slugs such as "east" and "west" may stand for two groups, which may well have equal entries.
    has_own_slugs = all(resource.book_set and not resource.slug.isdecimal() for resource in (ledger, other))
    if has_own_slugs and not _owner_key(figures.book):
        return False
    return repeats(figures, other_figures)


def _books(ledger: Resource) -> Iterator[BookFigures]:
    file = ledger_file(ledger)
    entries: dict[Book, Counter[tuple[Hashable, Decimal]]] = {totals.book: Counter() for totals in file.books}
    for entry in (*file.entries, *file.transfers):
        entries[entry.book][entry.day, entry.amount if entry.is_income else -entry.amount] += 1
    for totals in file.books:
        yield BookFigures(totals.book, totals.opening, entries[totals.book])


def _is_statement(ledger: Resource) -> bool:
    """Return whether a file's name or title says that the bank wrote it."""
    # Imported late, because most periods have one file.
    from generator.read.formats.cells.book_names import names_a_statement

    text = decode_csv(ledger.committed or b"", ledger.path)
    lines = text.splitlines() if isinstance(text, str) else []
    # In YAML, these are the key above the list, and comments.
    above = lines[: min(ledger.table.lines, default=1) - 1]
    # A header has many cells, and one of them may be the number of the bank's slip.
    titles = [line for line in above if "," not in line.strip(", ")]
    return any(map(names_a_statement, (ledger.path.rpartition("/")[2], *titles)))
