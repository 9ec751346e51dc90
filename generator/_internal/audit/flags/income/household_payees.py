"""Tells which payments that count as paid to households went to a firm, an office or an officer."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from generator._internal.audit.flags.red_flag import RedFlag
from generator._internal.checks.books.named_party import is_business, is_office
from generator._internal.checks.books.officers import may_be_in_office
from generator._internal.checks.books.parties import is_ours, parties_of
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.village_books import Books
from generator._internal.messages import _
from generator._internal.model.flag import NotCompared


def is_to_business(books: Books, entry: LedgerEntry) -> bool:
    """Return whether the payee is a firm, and neither a bank nor the village's own."""
    payee = parties_of(books, entry).payee
    return is_business(payee) and not is_ours(books, payee)


def not_to_households(red_flag: RedFlag, books: Books, paid: Iterable[LedgerEntry]) -> Iterator[NotCompared]:
    """Yield a note on those of the payouts whose payee is an organisation or an officer."""
    rows = [
        (entry.row, entry.amount)
        for entry in paid
        if (payee := parties_of(books, entry).payee)
        and (is_business(payee) or is_office(payee) or may_be_in_office(books, payee, entry.day))
    ]
    reason = _(
        "有的钱算作了发到户的，记下的收款方却像是单位，或者和村干部同名；可能是代发或本人应得的，无法核对。"
    )
    yield from red_flag.unproved(books, reason, rows)
