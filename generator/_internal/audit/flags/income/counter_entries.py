"""Finds the entries that go the other way than a stated sum and point at it, whatever their verb."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal

from generator._internal.audit.flags.income.linked import all_links, linked_entries
from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.linking.links import Link
from generator._internal.checks.books.netting import DEPOSIT
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.phrases.references import reference_in, voucher_number
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import names_matter, party_of, plain
from generator._internal.system.lazy_regex import lazy_regex

_MAY_CITE_VOUCHER = lazy_regex("记|凭证|[银现][收付]")
_BAD_DEBT = lazy_regex("[坏呆][账帐]|核销.*(?:应收|欠|租|承包)|(?:应收|欠|租|承包).*核销")
_FOR_SPENDING = (kinds.GRANT, kinds.RUNNING_COSTS, kinds.GIFT)
# How many booked entries with its key, voucher or amount one is compared with, so that time stays linear.
_REACH = 40

_Booked = Sequence[tuple[Link, LedgerEntry]]


def counter_entries(books: Books) -> Mapping[LedgerEntry, kinds.StatedSum]:
    """Return those that were not deducted and that no row accounts for; ask through ``books.once``."""
    index: dict[object, list[tuple[Link, LedgerEntry]]] = defaultdict(list)
    for link in books.once(all_links):
        for one in link.entries:
            for sign in (link.stated.key, one.amount, ("voucher", voucher_number(one.row.role("voucher")))):
                index[one.is_income, sign].append((link, one))
    if not index:
        return {}
    linked, found = books.once(linked_entries), {}
    used = _stated_as_used(books)
    for entry in books.net_entries:
        if not entry.amount or entry in linked or entry in books.netted_refunds:
            continue
        stated = _vouched(entry, index) or _named(books, entry, index)
        if stated is None or _is_deposit(books, entry):
            continue
        if stated.kind in _FOR_SPENDING and used[stated.item, stated.name] >= entry.amount:
            used[stated.item, stated.name] -= entry.amount
        else:
            found[entry] = stated
    return found


def may_undo_proceeds(books: Books, entry: LedgerEntry) -> bool:
    """Return whether a payment is named as one that may take back a rent or a price, and so buys nothing."""
    stated = books.once(counter_entries).get(entry)
    return stated is not None and stated.kind in (kinds.RENT, kinds.SALE)


def write_offs(books: Books, least: Decimal) -> Iterator[tuple[Row, Decimal | None]]:
    """Yield the other payments that write money off, each with the rows that were paid as much before."""
    for entry in (one for one in books.payments if one.amount >= least and _BAD_DEBT.search(one.summary)):
        if entry not in books.once(counter_entries) and entry not in books.once(linked_entries):
            yield entry.row, entry.amount
            yield from (
                (link.stated.row, None)
                for link in books.once(all_links)
                if link.stated.kind in (kinds.RENT, kinds.RECEIVABLE, kinds.SALE)
                and any(one.amount == entry.amount and one.day <= entry.day for one in link.entries)
            )


def _vouched(entry: LedgerEntry, index: Mapping[object, _Booked]) -> kinds.StatedSum | None:
    """Return the sum that was booked under a voucher which ``entry`` cites."""
    if not _MAY_CITE_VOUCHER.search(text := f"{entry.summary}/{entry.remark}"):
        return None
    named = reference_in(text, entry.day)
    for number in sorted(named.vouchers):
        for link, one in reversed(index.get((not entry.is_income, ("voucher", number)), ())):
            is_then = any(time.holds(one.day, entry.day) for time in named.times)
            if is_then or (not named.times and one.day <= entry.day):
                return link.stated
    return None


def _named(books: Books, entry: LedgerEntry, index: Mapping[object, _Booked]) -> kinds.StatedSum | None:
    """Return the sum whose key ``entry`` cites, or whose matter or party it names with a booked amount."""
    text = entry.summary + entry.remark
    for key in books.citations(text):
        if cited := index.get((not entry.is_income, key)):
            return min(cited, key=lambda one: abs(one[1].day - entry.day))[0].stated
    for link, _one in index.get((not entry.is_income, entry.amount), ())[-_REACH:]:
        stated, party = link.stated, party_of(link.stated.party)
        has_party = len(party) > 1 and party in plain(text + parties_of(books, entry).payee)
        if has_party or names_matter(text, stated.name):
            return stated
    return None


def _is_deposit(books: Books, entry: LedgerEntry) -> bool:
    """Return whether ``entry`` is a deposit that comes in, or one of an amount that came in."""
    return bool(DEPOSIT.search(entry.summary)) and (
        entry.is_income or entry.amount in books.once(_deposits_received)
    )


def _deposits_received(books: Books) -> set[Decimal]:
    return {one.amount for one in books.incomes if DEPOSIT.search(one.summary)}


def _stated_as_used(books: Books) -> dict[tuple[str, str], Decimal]:
    """Return by item and name what the tables show as spent of the money that was given to be spent."""
    used: dict[tuple[str, str], Decimal] = defaultdict(Decimal)
    for stated in (link.stated for link in books.once(all_links) if link.stated.kind in _FOR_SPENDING):
        row = stated.row
        unit = 10_000 if "万元" in (row.text("单位"), row.text("计量单位")) else 1
        used[stated.item, stated.name] += (row.number("使用") or row.number("支出") or 0) * unit
    return used
