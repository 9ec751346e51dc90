"""Finds the payments on a debt that the table of debts does not account for."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from decimal import Decimal

from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.links import Link
from generator._internal.checks.books.other_money import is_other_nature
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.sameness import same_party
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import names_matter, party_of, plain
from generator._internal.flags.income.linked import all_links
from generator._internal.system.lazy_regex import lazy_regex

_ON_A_DEBT = lazy_regex("欠|[尾余]款|质保金|付清|垫[资款]|^[归偿]?还")
_OWED = ("借款", "应付款", "其他债务")


def paid_beyond_debts(books: Books) -> Iterator[tuple[LedgerEntry, Row, Decimal]]:
    """Yield each such payment with the debt's row of that time, and what no table has of the payment."""
    entries = [e for e in books.payments if _ON_A_DEBT.search(e.summary) and "利息" not in e.summary]
    debts: dict[tuple[str, str], list[Row]] = defaultdict(list)
    for row in books.rows("debts") if entries else ():
        if row.text("种类") in _OWED:
            debts[party_of(row.text("对方")), row.role("lead")].append(row)
    takers: dict[LedgerEntry, list[Link]] = defaultdict(list)
    for link in books.once(all_links) if debts else ():
        for entry in link.all_entries:
            takers[entry].append(link)
    left: dict[Row, Decimal] = {}
    for entry in entries if debts else ():
        if entry in takers:
            yield from _rest_of(entry, takers[entry])
            continue
        current = (_row_at(own, entry) for own in debts.values())
        rows = [row for row in current if row and _names(books, entry, row)]
        excess = entry.amount
        # A debt that is still open in its last table may be paid afterwards.
        for row in (row for row in rows if row.resource.period.end < entry.day):
            rest = left.get(row, row.number("期末余额") or kinds.ZERO)
            left[row], excess = max(kinds.ZERO, rest - excess), max(kinds.ZERO, excess - rest)
        if rows and excess:
            yield entry, rows[0], excess


def _rest_of(entry: LedgerEntry, links: list[Link]) -> Iterator[tuple[LedgerEntry, Row, Decimal]]:
    """Yield what is left of the last payment that one payable took, if no other row has a part of it."""
    link = links[0]
    if len(links) == 1 and link.stated.kind is kinds.PAYABLE and link.entries[-1:] == [entry]:
        yield entry, link.stated.row, sum(one.amount for one in link.entries) - link.booked


def _row_at(rows: list[Row], entry: LedgerEntry) -> Row | None:
    """Return the debt's latest row up to the payment's period, unless the debt only arose in that period."""
    begun = [row for row in rows if row.resource.period.start <= entry.day]
    row = max(begun, key=lambda row: row.resource.period.start, default=None)
    is_new = row and len(begun) == 1 and entry.day <= row.resource.period.end and not row.number("期初余额")
    return None if is_new else row


def _names(books: Books, entry: LedgerEntry, row: Row) -> bool:
    """Return whether a payment names the debt's creditor or, if it names no other payee, its matter."""
    if row.text("种类") == "借款" and "欠" not in entry.summary and is_other_nature(kinds.LOAN, entry):
        return False
    creditor, payee = row.text("对方"), parties_of(books, entry).payee
    if party_of(creditor) in plain(entry.summary) or (payee and same_party(creditor, payee)):
        return True
    return not payee and names_matter(_ON_A_DEBT.sub("", entry.summary), _ON_A_DEBT.sub("", row.role("lead")))
