"""Pairs the books and the entries of two states of a ledger, whichever files they are in.

See ``book_rows`` for "book". A book's "identity" is its name without differences of spelling. The column with
the role "lead" has an entry's description.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping

from generator.compare.changes.ledgers.book_rows import BookName, BookRow, FiledBook
from generator.core.values.item import TableSchema
from generator.read.tables.row_matching import RowMatching

Books = Mapping[BookName, FiledBook]


class BookPairing:
    """``books`` maps each old book to the new one that continues it, by identity.

    ``pairs`` has the entries of both states as (old, new). The others are ``removed`` or ``added``.
    """

    def __init__(self, old: Books, new: Books, schema: TableSchema) -> None:
        self.old = old
        self.new = new
        self.schema = schema
        derived = {*schema.primary_key, schema.ledger_columns.balance, *schema.ledger_columns.book}
        # The columns that say what an entry is, wherever it is filed.
        self.columns = [column.name for column in schema.fields if column.name not in derived]
        self.books = self._continued_books()
        self.pairs: list[tuple[BookRow, BookRow]] = []
        self.removed: list[BookRow] = []
        self.added: list[BookRow] = []
        self._pair_entries()

    def is_rebooked(self, old: BookRow, new: BookRow) -> bool:
        """Return whether an entry left its book for another one."""
        return self.books.get(old.book.identity) != new.book.identity

    def _continued_books(self) -> dict[BookName, BookName]:
        """Pair books of the same name first. Then pair removed and added books that share most rows."""
        books = {name: name for name in self.old if name in self.new}
        books_by_mark: dict[object, list[BookName]] = {}
        sizes: dict[BookName, int] = {}
        for name, book in self.new.items():
            if name not in books:
                marks = self._marks(book)
                sizes[name] = len(marks)
                for mark in marks:
                    books_by_mark.setdefault(mark, []).append(name)
        candidates = []
        for name, book in self.old.items():
            if name in books:
                continue
            marks = self._marks(book)
            shared = Counter(other for mark in marks for other in books_by_mark.get(mark, ()))
            for other, count in shared.items():
                # The two books share at least half of the marks of the smaller one.
                if 2 * count >= min(len(marks), sizes[other]):
                    candidates.append((-count, name, other))
        for _count, name, other in sorted(candidates):
            if name not in books and other not in books.values():
                books[name] = other
        gone = [name for name in self.old if name not in books]
        arrived = [name for name in self.new if name not in books.values()]
        if len(gone) == len(arrived) == 1:
            old = self.old[gone[0]]
            new = self.new[arrived[0]]
            # Two books without entries and with different balances have nothing in common.
            are_idle = not (old.entries or new.entries) and old.opening != new.opening
            if old.files == new.files and not are_idle:
                books[gone[0]] = arrived[0]
        return books

    def _marks(self, book: FiledBook) -> set[object]:
        """Return what identifies a book under any name: its entries and its opening balance."""
        lead = self.schema.name_of("lead") or ""
        # An entry has two marks, so that one remains if its amount or its description was edited.
        marks: set[object] = {(row.day, row.net) for row in book.entries}
        marks |= {(row.day, row.cells.get(lead)) for row in book.entries}
        return marks | {book.opening} if book.opening else marks

    def _pair_entries(self) -> None:
        old = [row for book in self.old.values() for row in book.entries]
        new = [row for book in self.new.values() for row in book.entries]
        pairing = RowMatching(
            {
                index: self._cells(row, self.books.get(row.book.identity, row.book.identity))
                for index, row in enumerate(old)
            },
            {index: self._cells(row, row.book.identity) for index, row in enumerate(new)},
        )
        names = ["file", "book", *self.columns]
        day = self.schema.name_of("date")
        lead = self.schema.name_of("lead")
        money = (self.schema.ledger_columns.income, self.schema.ledger_columns.expense)
        # The most certain matches come first.
        for compared in (
            names,
            ("book", *self.columns),
            self.columns,
            ("book", day, lead),
            ("book", lead, *money),
            ("book", day, *money),
            (day, lead),
            ("file", day, *money),
            (day, *money),
            ("book", day),
        ):
            if pairing.old and pairing.new and None not in compared:
                pairing.pair_equal([names.index(str(name)) for name in compared])
        self.pairs = [(old[former], new[index]) for index, former in sorted(pairing.pairs.items())]
        self.removed = [old[index] for index in pairing.old]
        self.added = [new[index] for index in pairing.new]

    def _cells(self, row: BookRow, book: BookName) -> tuple[str, ...]:
        return (row.file, "\0".join(book), *row.stated(self.columns))
