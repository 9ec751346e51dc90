"""Tells the payments that give back what the village owes from those that lend, where words fit both."""

from __future__ import annotations

from decimal import Decimal

from generator._internal.audit.flags.income.linked import all_links
from generator._internal.audit.flags.payments.likeness import names_payee, same_payee
from generator._internal.checks.books.named_party import is_firm
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import plain
from generator._internal.system.lazy_regex import lazy_regex

OWED_TO_US = ("应收款", "其他债权")
# The noun for a loan does not say who lent it.
LOAN_NOUN = lazy_regex("(?<![暂预出挪续再又])借款(?![给予]|用于)")
_PRINCIPAL = lazy_regex("借款的?本[金息]")
_BORROWED = lazy_regex("^(?!.*[还退回]).*借")
_OWN_COSTS = ("工程建设", "维修养护", "环境卫生", "办公费", "会议学习", "水电费")


def is_repayment(books: Books, entry: LedgerEntry) -> bool | None:
    """Return whether a payment of a 借款 goes to the lender; None if it only may."""
    if entry in books.once(_on_our_debts) or ("借款本息" in entry.summary and books.resources("debts")):
        return True
    rows = [row for row in books.rows("debts") if is_party_of(books, entry, row, is_any_time=True)]
    if any(row.text("种类") in OWED_TO_US for row in rows):
        return False
    if _PRINCIPAL.search(entry.summary) or "息" in entry.summary:
        return None
    return None if "付" in entry.summary and entry.amount <= _owed(books, entry, rows) else False


def may_refund_outlay(books: Books, entry: LedgerEntry) -> bool:
    """Return whether 垫付 may be what the payee did: a person is paid a cost of the village's own."""
    payee = parties_of(books, entry).payee
    is_to_person = bool(payee) and not is_firm(payee) and not names_payee(books, entry.summary, entry)
    return entry.summary.startswith("垫") and entry.category in _OWN_COSTS and is_to_person


def is_party_of(books: Books, entry: LedgerEntry, debt: Row, *, is_any_time: bool = False) -> bool:
    """Return whether an entry names a debt's party; unless ``is_any_time``, by the end of its table."""
    party, text = plain(debt.text("对方")), plain(entry.summary + parties_of(books, entry).payee)
    return (is_any_time or entry.day <= debt.resource.period.end) and len(party) > 1 and party in text


def _on_our_debts(books: Books) -> set[LedgerEntry]:
    """Return the entries by which the table of debts has the village owe more or less."""
    links = (link for link in books.once(all_links) if link.stated.item == "debts")
    return {one for link in links if link.stated.row.text("种类") not in OWED_TO_US for one in link.entries}


def _owed(books: Books, entry: LedgerEntry, rows: list[Row]) -> Decimal:
    """Return what the payee is owed by the last of its ``rows`` so far, or else has lent by the ledger."""
    if begun := [row for row in rows if row.resource.period.start <= entry.day]:
        last = (row for row in begun if row.resource is begun[-1].resource)
        return sum((row.number("期末余额") or Decimal(0) for row in last), Decimal(0))
    lent = (one for one in books.once(_borrowed) if one.day <= entry.day)
    own = (one for one in lent if same_payee(books, one, entry) or names_payee(books, one.summary, entry))
    return sum((one.amount for one in own), Decimal(0))


def _borrowed(books: Books) -> list[LedgerEntry]:
    return [one for one in books.incomes if _BORROWED.search(one.summary)]
