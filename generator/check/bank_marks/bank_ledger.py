"""Extracts from the ledger the rows and balances that a bank statement can confirm, by book and month.

Stored accounts and reconciliation marks refer to a book by a key, which they call its *entity*. The key is
the owner's name followed by the account's, as in 村集体 专户. An owner's only current account has the owner
alone as its key, and keeps that key if the owner later opens other accounts.

A mark is the public record that a month agreed with the bank; see ``standing_marks``. A ledger is
"undivided" if it does not separate cash from bank. ``books`` is the village's checked records; see
``cross_checks.village_books``.
"""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from typing import TypeVar

from generator.check.arithmetic.village_balance import closing_balances
from generator.check.bank_marks.lines import LineKind, MoneyLine, kind_of, total
from generator.check.cross_checks.village_books import Books, months_between
from generator.core.language import translate_term
from generator.core.values.book_kinds import AccountKind, OwnerKind, standard_name
from generator.core.values.item import Field
from generator.core.values.period import Period
from generator.core.values.receipt import ROLE
from generator.core.values.resource import in_order_of_parts
from generator.core.values.table import ZERO
from generator.read.registers.marks_file import Mark, read_marks
from generator.subjects.finance.books import Book
from generator.subjects.finance.ledger_file import LedgerFile
from generator.subjects.finance.rows import Row

_Key = TypeVar("_Key")


@dataclass(slots=True)
class LedgerMonth:
    """One book's bank transactions in one month, as the ledger records them.

    Transfers and reversals are included. ``paths`` are the ledger files that they come from. ``book`` and
    ``name`` are as that month's ledger has them, and are empty if the book did not exist then.
    """

    opening: Decimal = ZERO
    lines: list[MoneyLine] = field(default_factory=list)
    paths: set[str] = field(default_factory=set)
    book: Book | None = None
    name: str = ""

    @property
    def is_undivided(self) -> bool:
        """Return whether the ledger names no account, so that the rows may include cash."""
        return self.book is not None and not self.book.account.name

    @property
    def needs_statement(self) -> bool:
        """Return whether money was in a current account. A fixed deposit has no monthly statement."""
        is_current = self.book is not None and self.book.account.kind is AccountKind.BANK
        return is_current and bool(self.opening or self.lines)

    @property
    def closing(self) -> Decimal:
        """Return the balance at the month's end."""
        return self.opening + total(self.lines)

    @property
    def digest(self) -> str:
        """Return a hash of the opening balance and rows, without row numbers, receipts or derived cells."""
        return self._digest(lambda _row, _column, text: text)

    def has_digest(self, digest: str) -> bool:
        """Return whether ``digest`` was made of these rows, by this version or by version 0.5."""
        return digest == self.digest or digest == self._digest(Row.digested)

    def _digest(self, spell: Callable[[Row, Field, str], str]) -> str:
        rows = sorted("\x1f".join(_entered(line.row, spell)) for line in self.lines if line.row)
        return hashlib.sha256("\n".join((f"{self.opening:.2f}", *rows)).encode()).hexdigest()


def _entered(row: Row, spell: Callable[[Row, Field, str], str]) -> Iterator[str]:
    # Yield "column=text" for each filled cell that the clerk entered. ``spell`` gives the text to hash.
    schema = row.table.schema
    for column in schema.fields:
        if not column.is_derived and column.role != ROLE and column.name not in schema.primary_key:
            number = row.number(column.name)
            if number == 0:
                continue
            text = row.text(column.name) if number is None else f"{number:.2f}"
            if text:
                yield f"{column.name}={spell(row, column, text)}"


def undivided_months(books: Books) -> frozenset[Period]:
    """Return the months whose ledger does not separate cash from bank. Call it through ``books.once``."""
    return frozenset(
        month
        for file in books.ledger.files.values()
        if any(not totals.book.account.name for totals in file.books)
        for month in _months_of(file)
    )


def bank_months(books: Books) -> frozenset[Period]:
    """Return the months for which the balance of every current account is known."""
    unknown: set[Period] = set()
    for file in books.ledger.files.values():
        if any(
            totals.closing is None and totals.book.account.kind is AccountKind.BANK for totals in file.books
        ):
            unknown.update(_months_of(file))
    return books.months - unknown


def bank_ledger(books: Books) -> dict[str, dict[Period, LedgerMonth]]:
    """Return the months of each book other than cash, by its key. Call it through ``books.once``."""
    marks = read_marks(books.package.marks)
    marked = {entity for _month, entity in marks}
    keys: dict[str, str] = {}
    by_entity: dict[str, dict[Period, LedgerMonth]] = {}
    before: dict[str, LedgerMonth] = {}
    for period, months in _books_by_month(books):
        for new, old in _renamed(before, months):
            if new not in marked and new not in keys:
                keys[new] = keys.pop(old)
        for owner, accounts in _current_accounts(months).items():
            is_only = len(accounts) == 1 and owner not in by_entity and accounts[0].name not in keys
            if is_only or _are_marked_together(accounts, marks.get((period.text, owner))):
                keys |= {account.name: owner for account in accounts if account.name not in marked}
        for name, month in months.items():
            key = keys.setdefault(name, name)
            _add(by_entity.setdefault(key, {}), period, month)
        before = months
    divided = bank_months(books) - books.once(undivided_months)
    completed = {}
    for key, entity_months in by_entity.items():
        periods = sorted(divided.union(entity_months))
        completed[key] = {period: entity_months.get(period) or LedgerMonth() for period in periods}
    return completed


def book_title(name: str) -> str:
    """Return the key or name of a book in the reader's language."""
    owner, space, account = name.partition(" ")
    return translate_term(owner) + space + translate_term(account)


def _current_accounts(months: Mapping[str, LedgerMonth]) -> dict[str, list[LedgerMonth]]:
    """Return the current accounts by owner: a group's name, or the standard word for another body."""
    accounts: dict[str, list[LedgerMonth]] = {}
    for month in months.values():
        book = month.book
        if book and book.account.kind is AccountKind.BANK:
            owner = month.name.removesuffix(f" {book.account.name}")
            if book.owner.kind is not OwnerKind.GROUP:
                owner = standard_name("entity", owner) or owner
            accounts.setdefault(owner, []).append(month)
    return accounts


def _are_marked_together(accounts: Sequence[LedgerMonth], mark: Mark | None) -> bool:
    """Return whether ``mark`` covers several accounts at once, as the marks of version 0.5 may."""
    if mark is None or len(accounts) < 2:
        return False
    opening = sum((account.opening for account in accounts), ZERO)
    lines = [line for account in accounts for line in account.lines]
    return LedgerMonth(opening, lines).has_digest(mark.digest)


def _renamed(before: Mapping[str, LedgerMonth], now: Mapping[str, LedgerMonth]) -> Iterator[tuple[str, str]]:
    """Yield the new and the old name of each book that alone opens with the balance of one that is gone.

    A renamed book keeps its key, so that a payment which clears a month later still finds its row.
    """
    gone = [
        month
        for name, month in before.items()
        if name not in now and month.closing and not month.is_undivided
    ]
    new = [month for name, month in now.items() if name not in before]
    for old in gone:
        heirs = [month for month in new if month.opening == old.closing]
        if len(heirs) == 1 and sum(month.closing == old.closing for month in gone) == 1:
            yield heirs[0].name, old.name


def _books_by_month(books: Books) -> Iterator[tuple[Period, dict[str, LedgerMonth]]]:
    """Yield each month with its books by name. A book without rows keeps its last balance."""
    files = books.ledger.files
    listed: dict[Period, dict[str, LedgerMonth]] = {}
    split_books: set[tuple[Period, Book | None]] = set()
    for ledger in in_order_of_parts([file.resource for file in files.values()]):
        for period, month in _file_months(files[ledger.path]):
            # Only the first part of a split book has the month's opening balance.
            is_later_part = ledger.filing.split and (period, month.book) in split_books
            if ledger.filing.split:
                split_books.add((period, month.book))
            added = replace(month, opening=ZERO) if is_later_part else month
            _add(listed.setdefault(period, {}), month.name, added)
    balances = list(closing_balances(file.resource for file in files.values()))
    for period in sorted(bank_months(books)):
        begun = [balance for balance_period, balance in balances if balance_period.start <= period.start]
        resting: dict[str, LedgerMonth] = {}
        for account in begun[-1].accounts if begun else ():
            file = files[account.source.path]
            book = file.book_of(account.series)
            if account.yuan is not None and book.account.kind is not AccountKind.CASH:
                name = _name_of(file, book)
                _add(resting, name, LedgerMonth(account.yuan, book=book, name=name))
        yield period, resting | listed.get(period, {})


def _add(months: dict[_Key, LedgerMonth], key: _Key, month: LedgerMonth) -> None:
    """Store ``month`` under ``key``, added to what is already there."""
    other = months.get(key, LedgerMonth())
    months[key] = LedgerMonth(
        other.opening + month.opening,
        sorted(other.lines + month.lines, key=lambda line: line.day),
        other.paths | month.paths,
        other.book if other.is_undivided else month.book,
        month.name,
    )


def _name_of(file: LedgerFile, book: Book) -> str:
    """Return a book's name. An owner's accounts that only have the schema's words are compared together."""
    fields = {column.role: column for column in file.resource.table.schema.fields}
    owner = book.owner.name or (fields["entity"].default if "entity" in fields else "")
    account = book.account
    if not account.name:
        return owner
    if account.kind is not AccountKind.UNKNOWN:
        standard_names = fields["account"].constraints.get("enum", ())
        if account.name in standard_names:
            return owner
    return f"{owner} {account.name}".strip()


def _months_of(file: LedgerFile) -> Iterator[Period]:
    return months_between(file.resource.period.start, file.resource.period.end)


def _file_months(file: LedgerFile) -> Iterator[tuple[Period, LedgerMonth]]:
    """Yield each month of each of a file's books, other than cash and books with an unknown balance."""
    closings = {totals.book: totals.closing for totals in file.books}
    # Money that came into cash may have been withdrawn from the bank on the same date.
    drawn = {
        (entry.day, -entry.amount)
        for entry in (*file.entries, *file.transfers)
        if entry.is_income and entry.book.account.kind is AccountKind.CASH
    }
    for series, rows in file.series.rows.items():
        book = file.book_of(series)
        closing = closings[book]
        if closing is None or book.account.kind is AccountKind.CASH:
            continue
        lines = list(_lines(file, rows, drawn))
        balance = closing - total(lines)
        for period in _months_of(file):
            month_lines = [line for line in lines if period.start <= line.day <= period.end]
            yield period, LedgerMonth(balance, month_lines, {file.resource.path}, book, _name_of(file, book))
            balance += total(month_lines)


def _lines(
    file: LedgerFile, rows: Iterable[int], drawn: Container[tuple[date, Decimal]]
) -> Iterator[MoneyLine]:
    """Yield the transactions in ``rows``. ``drawn`` has the date and amount of each possible withdrawal."""
    resource = file.resource
    period = resource.period
    series = file.series
    days = file.days
    for index in rows:
        amount = series.income[index] - series.expense[index]
        if not amount:
            continue
        row = Row(resource, resource.table, index)
        day = min(max(days[index] or period.end, period.start), period.end)
        text = file.descriptions[index]
        is_reversal = min(series.income[index], series.expense[index]) < 0
        kind = LineKind.REVERSAL if is_reversal else kind_of(text, amount)
        if not kind and (day, amount) in drawn:
            kind = LineKind.CASH
        yield MoneyLine(day, amount, text, "", kind, row, line=row.line)
