"""Finds the money that names the party or the matter of a table's row, and that no row accounts for."""

from __future__ import annotations

from collections.abc import Callable, Collection, Container, Iterator, Sequence
from datetime import timedelta
from decimal import Decimal

from generator._internal.audit.flags.income.linked import all_links, linked_entries
from generator._internal.audit.flags.payments.likeness import same_payee
from generator._internal.audit.flags.payments.nearby import between
from generator._internal.audit.flags.red_flag import RedFlag
from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.netting import DEPOSIT, REFUND, has_bounced
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.sameness import party_groups
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import (
    firm_of,
    is_description,
    matter_of,
    pairs_of,
    party_of,
    places_of,
    plain,
    subject_of,
)
from generator._internal.messages import _
from generator._internal.model.flag import NotCompared
from generator._internal.system.lazy_regex import lazy_regex

_YEAR, _MOST_READ = timedelta(365), 200
_GIVEN_BACK = lazy_regex(f"{REFUND.pattern}|退[给付赔]|返[还回给]|[交缴]回")


def loose_money(
    red_flag: RedFlag, books: Books, sums: Sequence[kinds.Kind], least: Decimal, named: Container[LedgerEntry]
) -> Iterator[NotCompared]:
    """Yield notes on such money for the rows of ``sums``, less the entries that are ``named`` already."""
    for find, reason in (
        (_with_parties, _("账上还有付给表里的对方、或者从对方收来的钱，对不上表里的哪一行，没有算进去。")),
        (_with_matters, _("账上还有写着表里一件事的名称或部分名称的钱，对不上表里的哪一行，没有算进去。")),
    ):
        rows = [
            (entry.row, entry.amount)
            for entry, kind in books.once(find)
            if kind in sums and entry.amount >= least and entry not in named
        ]
        yield from red_flag.unproved(books, reason, rows)


def loose_refunds(books: Books) -> list[LedgerEntry]:
    """Return what reads like money given back, other than a deposit, and is neither netted nor linked."""
    found = [
        entry
        for entry in books.net_entries
        if entry.amount
        and (_GIVEN_BACK.search(entry.summary) or has_bounced(entry))
        and not DEPOSIT.search(entry.summary)
    ]
    if not found:
        return []
    linked = books.once(linked_entries)
    return [entry for entry in found if entry not in linked and entry not in books.netted_refunds]


def _not_netted(books: Books) -> list[LedgerEntry]:
    """Return the entries with money, less the refunds that were taken off others."""
    return [entry for entry in books.net_entries if entry.amount and entry not in books.netted_refunds]


def _with_matters(books: Books) -> list[tuple[LedgerEntry, kinds.Kind]]:
    """Return each other entry that no row took, and that has a row's name and goes its money's way."""
    matters: dict[str, dict[object, kinds.StatedSum]] = {}
    for stated in (link.stated for link in books.once(all_links)):
        if len(name := subject_of(stated.name)) > 1:
            for words in (name, *(pairs_of(stated.name) if stated.kind is kinds.WORKS else ())):
                matters.setdefault(words, {})[name, places_of(stated.name), stated.is_income] = stated
    if not matters:
        return []
    known = books.once(linked_entries).union(entry for entry, _kind in books.once(_with_parties))
    names_in = _finder(matters)
    found = []
    for entry in (one for one in _not_netted(books) if one not in known):
        said = (one for name in names_in(subject_of(entry.summary)) for one in matters[name].values())
        for stated in said:
            if stated.is_income == entry.is_income and _has_name(stated, entry):
                found.append((entry, stated.kind))
                break
    return found


def _has_name(stated: kinds.StatedSum, entry: LedgerEntry) -> bool:
    """Return whether an entry has a row's place and name; of a project, most of it in any order will do."""
    places, said = places_of(stated.name), subject_of(entry.summary)
    if not places <= places_of(entry.summary):
        return False
    signs = set(matter_of(stated.name))
    is_most = 2 * len(signs.intersection(said)) + bool(places) > len(signs)
    return subject_of(stated.name) in said or (is_most and entry.day >= stated.start)


def spent_unstated(books: Books) -> Iterator[list[tuple[Row, Decimal | None]]]:
    """Yield each fund's row with what it shows as kept and the ledger as paid out, and those payments."""
    for item in ("special_funds", "relief_funds", "donations"):
        for row in books.rows(item):
            kept, name = row.number("结余") or row.number("结存"), matter_of(row.role("lead"))
            if not kept or (row.text("单位") or row.text("计量单位")) not in ("", "元"):
                continue
            period, key = row.resource.period, (books.cited_as.get(item), row.text("编号"))
            paid = [
                one
                for one in between(books.payments, period.start, period.end)
                if (len(name) > 1 and name in one.summary)
                or (key[1] in (text := one.summary + one.remark) and key in books.citations(text))
            ]
            if (excess := sum(one.amount for one in paid) - (row.number("使用") or kinds.ZERO)) > 0:
                yield [(row, min(excess, kept)), *((one.row, None) for one in paid)]


def _with_parties(books: Books) -> list[tuple[LedgerEntry, kinds.Kind]]:
    """Return each entry that no row took and that names a row's party, with the kind of that row's money."""
    links = books.once(all_links)
    # A builder who is a creditor too counts as a builder. An office grants much that no table has to show.
    parties = {
        one.party: one.kind
        for one in sorted((link.stated for link in links), key=lambda one: one.kind is kinds.WORKS)
        if one.kind is not kinds.GRANT and not is_description(one.party)
    }
    if not parties:
        return []
    linked = books.once(linked_entries)
    payees = {e: parties_of(books, e).payee for e in _not_netted(books) if e not in linked}
    heads = party_groups((*parties, *filter(None, payees.values())))
    by_head = {heads[party]: kind for party, kind in parties.items()}
    by_name = {name: kind for party, kind in parties.items() for name in _names(party)}
    names_in = _finder(by_name)
    found = []
    for entry, payee in payees.items():
        said = (by_name[name] for name in names_in(plain(f"{entry.summary},{entry.remark}")))
        if kind := by_head.get(heads.get(payee, "")) or next(said, None):
            found.append((entry, kind))
    return found


def _finder(names: Collection[str]) -> Callable[[str], Iterator[str]]:
    """Return what yields the ``names`` in a text from left to right, the longest first."""
    starts, lengths = {name[:2] for name in names}, sorted(set(map(len, names)), reverse=True)

    def find(text: str) -> Iterator[str]:
        places = (at for at in range(len(text)) if text[at : at + 2] in starts)
        return filter(names.__contains__, (text[at : at + length] for at in places for length in lengths))

    return find


def _names(party: str) -> list[str]:
    """Return how a summary may write a party: in full, or as 顺发建筑 or 付顺发 of 试验县顺发建筑工程公司."""
    _town, own, trade = firm_of(party)
    return [name for name in (party_of(party), own + trade[:2], trade and f"付{own}") if len(name) > 1]


def later_from_payee(books: Books, entry: LedgerEntry) -> list[LedgerEntry]:
    """Return what a payment's payee paid in within a year, that is neither netted nor another table's."""
    if not parties_of(books, entry).payee:
        return []
    later = between(books.once(_loose_incomes), entry.day, entry.day + _YEAR)
    return [one for one in later[:_MOST_READ] if same_payee(books, one, entry)]


def _loose_incomes(books: Books) -> list[LedgerEntry]:
    taken = books.netted_refunds.union(books.once(linked_entries))
    return [one for one in books.incomes if one not in taken and not DEPOSIT.search(one.summary)]
