"""Warns of rows in a ledger that add up, but are probably mistakes."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from generator.check.cross_checks.village_books import Books
from generator.check.figures import money, series_prefix
from generator.core.config.catalogue.chart import read_title
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Resource
from generator.subjects.finance.ledger_file import LedgerFile
from generator.subjects.finance.rows import EntryKind
from generator.subjects.finance.unmatched_transfers import (
    IN_TRANSIT,
    days_of_other_half,
    inflow,
    transfers_without_half,
)


def overdrawn_books(books: Books) -> Iterator[Finding]:
    """Yield a warning at the row from which a book stays below zero until the end of its file.

    A book that was already below zero at the end of its previous file is not reported again.
    """
    overdrawn: set[object] = set()
    for file in books.ledger.files.values():
        resource = file.resource
        schema = resource.table.schema
        amounts = file.series
        for series, rows in amounts.rows.items():
            book = resource.book_set, series
            closing = amounts.balance[rows[-1]]
            if closing is None or closing >= 0:
                overdrawn.discard(book)
            elif book not in overdrawn:
                overdrawn.add(book)
                # The positions, from 1, of the rows that are not overdrawn. The last is the index of the
                # next row.
                covered = [
                    position for position, row in enumerate(rows, 1) if (amounts.balance[row] or 0) >= 0
                ]
                place = Place(resource.path, resource.table.lines[rows[max(covered, default=0)]])
                name = series_prefix(series, schema, schema.rows.accounts or ())
                yield Finding.of("balance-negative", place, series=name, closing=money(closing))


def entries_without_amounts(resource: Resource) -> Iterator[Finding]:
    """Yield a doubt for each row of a ledger that has no income or expense, and is not a balance."""
    if not resource.item.is_ledger:
        return
    file = LedgerFile(resource)
    for row in file.rows_without_amounts:
        if file.kinds[row] is not EntryKind.OPENING and not _needs_no_amount(file, row):
            yield Finding.of("amount-missing", Place(resource.path, resource.table.lines[row]))


def _needs_no_amount(file: LedgerFile, row: int) -> bool:
    """Return whether a row is a balance by its words, or is its book's only row, as in "no transactions"."""
    from generator.read.formats.cells.row_words import balance_role

    return bool(balance_role(file.descriptions[row])) or [row] in file.series.rows.values()


def half_transfers(books: Books) -> Iterator[Finding]:
    """Yield a warning for each transfer whose other half is in none of the village's books.

    An owner who publishes only one book has nowhere to enter the other half, and gets no warning.
    """
    ledger = books.ledger
    runs = [run for run in transfers_without_half(ledger.transfers) if inflow(run)]
    if not runs:
        return
    kept = {(file.resource.book_set, book.book) for file in ledger.files.values() for book in file.books}
    counts = Counter(book.owner for _book_set, book in kept)
    for run in runs:
        net = inflow(run)
        entry = min(run, key=lambda ledger_entry: abs(inflow([ledger_entry]) - net))
        if counts[entry.book.owner] > 1 and books.covers(*days_of_other_half([entry], IN_TRANSIT)):
            place = Place(entry.row.resource.path, entry.row.line)
            yield Finding.of("transfer-half", place, amount=money(abs(net)))


def unknown_accounts(books: Books) -> Iterator[Finding]:
    """Yield a warning for each entry that stays unclassified because its counter account is not known.

    The account is not quoted, since it may name a person. The reader reports a column without any known name.
    """
    for file in books.ledger.files.values():
        table = file.resource.table
        # The accounts from a separate column such as 对方科目 (counter account), by row.
        beside = {row: account.text for row, account in table.written_accounts.items() if account.is_beside}
        unclassified = (row for row in beside if file.kinds[row] is EntryKind.UNCLASSIFIED)
        unknown = [row for row in unclassified if not read_title(beside[row])]
        if len(unknown) < len(beside):
            for row in unknown:
                yield Finding.of("account-unknown", Place(file.resource.path, table.lines[row]))
