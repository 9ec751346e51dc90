"""Shares the ledger's entries out among stated sums: by key, or else by name, party and amount."""

from __future__ import annotations

import re
from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterable, Sequence
from decimal import Decimal
from itertools import islice
from operator import attrgetter

from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.linking.cited_keys import CitedKeys
from generator._internal.checks.books.linking.entry_fit import (
    core_of,
    distinct_core,
    has_own_name,
    is_entity,
    is_filed_as,
    is_of_kind,
    is_side_cost,
    may_be,
    name_share,
    share_a_word,
)
from generator._internal.checks.books.linking.entry_parties import BALANCE, COST_OF_WORKS, EntryParties
from generator._internal.checks.books.linking.left_words import left_words
from generator._internal.checks.books.linking.links import Link, claim_of
from generator._internal.checks.books.other_money import is_mixed, most_towards, other_part
from generator._internal.checks.books.paid_periods import (
    LATE,
    Whose,
    is_in_time,
    most_meant,
    whose_period,
    years_paid_for,
)
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.stated_sums import READERS, ZERO, StatedSum
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import (
    are_apart,
    names_matter,
    pairs_of,
    places_of,
    plain,
    share_named,
)

# These tables show money again that another may show too, so each has the whole ledger to itself.
_REPEATING = frozenset({"relief_funds", "operating_funds", "assist_government", "receivables", "debts"})
# The ledger has many other incomes in the categories of these.
_OFTEN_ALIKE = (kinds.RENT, kinds.GRANT, kinds.SALE, kinds.RECEIVABLE)
# A refund that was taken off an entry is none of these, though it may well settle a debt.
_NEVER_REFUNDS = (kinds.COMPENSATION, kinds.GRANT, kinds.RUNNING_COSTS, kinds.GIFT, kinds.DIVIDEND)
# How many entries that share a word or an amount are compared with one row.
_MOST_CANDIDATES = 40
_DAY = attrgetter("day")
_PETTY = Decimal(500)


def links_of(
    books: Books,
    items: Iterable[str],
    payee: Callable[[LedgerEntry], str] = lambda _entry: "",
    *,
    by_key_only: bool = False,
) -> list[Link]:
    """Return a link for each sum that the tables of ``items`` state. No yuan is spent on two rows."""
    links = [Link(stated) for item in items for stated in READERS[item](books) if stated.amount >= 0]
    for is_income in (True, False):
        if own := [link for link in links if link.stated.is_income == is_income]:
            _Linker(books, books.incomes if is_income else books.payments, own, payee).run(by_key_only)
    return links


class _Linker:
    """Shares out one side of the ledger, the surest links first."""

    def __init__(
        self,
        books: Books,
        entries: Sequence[LedgerEntry],
        links: list[Link],
        payee: Callable[[LedgerEntry], str],
    ) -> None:
        self._books, self._entries, self._links = books, entries, links
        sums = [link.stated for link in links]
        self._keys, self._parties = CitedKeys(books, entries, sums), EntryParties(sums, payee)
        pools: dict[str, dict[object, Decimal]] = {}
        self._unspent = {link: pools.setdefault(_pool(link), {}) for link in links}
        self._joined: set[tuple[Link, LedgerEntry]] = set()
        self._taken: dict[object, Decimal] = {}
        self._takers: dict[LedgerEntry, StatedSum] = {}
        self._index: dict[object, list[LedgerEntry]] = {}
        self._offered: dict[Link, list[LedgerEntry]] = {}
        self._refused: dict[Link, set[LedgerEntry]] = {}
        self._skipped: dict[object, int] = {}

    def run(self, by_key_only: bool) -> None:
        for link in self._links:
            link.has_keys = link.stated.key is not None and link.stated.key[0] in self._keys.words
        self._fill(self._declared, lambda _link, _entry: True, in_time=True)
        self._fill(self._declared, lambda _link, _entry: True, in_time=False)
        for in_time in () if by_key_only else (True, False):
            for test in (
                self._is_same,
                self._is_part,
                self._is_similar_part,
                self._has_amount,
                self._is_lump,
                self._is_of_series,
            ):
                self._fill(self._candidates, test, in_time=in_time)
        for link in self._links:
            self._add_surplus(link, self._declared(link))
        for link in self._links:
            if not by_key_only and link.stated.kind in (kinds.WORKS, kinds.DIVIDEND, kinds.LOAN):
                self._add_surplus(link, [e for e in self._candidates(link) if self._is_further(link, e)])
            if link.missing and not by_key_only:
                self._add_taken(link)
        largest: dict[LedgerEntry, StatedSum] = {}
        for link in sorted(self._links, key=lambda link: link.stated.amount):
            if link.stated.kind in (kinds.GRANT, kinds.RUNNING_COSTS):
                largest.update(dict.fromkeys(link.entries, link.stated))
        running = {e for link in self._links if link.stated.kind is kinds.RUNNING_COSTS for e in link.entries}
        for link in self._links:
            link.is_weak = not self._is_strong(link, largest) or any(
                self._parties.lacks_giver(link.stated, e, is_running=e in running) for e in link.likely
            )
            link.contrary = {e for e in link.all_entries if self._parties.is_contrary(link.stated, e)}
            refused = (e for e in self._refused.get(link, ()) if self._left(link, e) == link.missing != 0)
            link.refused = sorted(refused, key=attrgetter("day", "row.index"))
        self._mark_shared()
        if not by_key_only:
            self._mark_unrelated()

    def _mark_unrelated(self) -> None:
        """Mark the entries that speak of more than the rows of a table which took them."""
        takers: dict[tuple[LedgerEntry, str], list[Link]] = {}
        for link in self._links:
            for entry in dict.fromkeys((*link.entries, *link.surplus, *link.shared)):
                takers.setdefault((entry, link.stated.item), []).append(link)
        for (entry, _item), links in takers.items():
            # Of these it is known, and told, that they hold other money.
            if any(entry in link.read or entry in link.mixed for link in links):
                continue
            if words := left_words([link.stated for link in links], entry, self._parties.payee(entry)):
                for link in links:
                    link.unrelated[entry] = words

    def _add_taken(self, link: Link) -> None:
        """Give a short link the entries that went to other rows, and fit it as well or at least name it."""
        stated, open_to = link.stated, self._candidates(link)
        near: dict[LedgerEntry, None] = {}
        for token in self._tokens(link):
            entries = self._index[token]
            home = bisect_left(entries, stated.start, key=_DAY)
            near.update(dict.fromkeys(entries[home : home + _MOST_CANDIDATES]))
        # Candidates leave out what was spent before the row's turn.
        taken = [e for e in near if e in self._takers and is_in_time(stated, e)]
        fitting = (
            e for e in taken if self._is_open_to(stated, e) and not self._parties.is_other_matter(stated, e)
        )
        link.rivals = {e: self._takers[e] for e in (*open_to, *fitting) if self._is_rival(link, e)}
        own = {*link.entries, *link.surplus, *link.rivals}
        link.elsewhere = {
            e: self._takers[e]
            for e in taken
            if e not in own
            and self._takers[e].row is not stated.row
            and (names_matter(e.summary, stated.name) or self._parties.names_own_party(stated, e))
        }

    def _mark_shared(self) -> None:
        """Mark the entries that several rows of a table took or are cited by, with no parts given."""
        claims: dict[object, list[tuple[Link, LedgerEntry]]] = {}
        for link in self._links:
            cited = (
                entry
                for entry in self._declared(link)
                if entry in self._keys.parts
                and is_in_time(link.stated, entry)
                and self._most(link.stated, entry)
            )
            for entry in dict.fromkeys((*link.entries, *link.surplus, *cited)):
                if self._part(link, entry) is None:
                    claims.setdefault(claim_of(link, entry), []).append((link, entry))
        for own in claims.values():
            for link, entry in own if len(own) > 1 else ():
                link.shared.add(entry)

    def _is_strong(self, link: Link, largest: dict[LedgerEntry, StatedSum]) -> bool:
        """Return whether the likely entries have the sum's amount, its name or party, and its category.

        None may be a part of a larger grant of another table; ``largest`` has each entry's. A link that is
        topped up, has an entry of mixed nature or from outside its time, or whose entries disagree with
        each other, is never strong.
        """
        stated, likely = link.stated, [entry for entry in link.entries if entry in link.likely]
        if link.mixed or link.outside or len(likely) < len(link.entries):
            return not (link.mixed or link.outside or likely)
        if not likely:
            return True
        if len(likely) > 1 and not self._parties.agree(stated, likely):
            return False
        total = sum(_own(stated, entry) for entry in link.entries)
        whole = stated.row.number("收到") if stated.kind is kinds.COMPENSATION else None
        return any(one and abs(total - one) < 1 for one in (stated.amount, whole)) and all(
            is_filed_as(stated.kind, entry)
            and (has_own_name(stated, entry) or self._parties.names_own_party(stated, entry))
            and largest.get(entry, stated).amount <= stated.amount
            for entry in likely
        )

    def _is_rival(self, link: Link, entry: LedgerEntry) -> bool:
        stated, taker = link.stated, self._takers.get(entry, link.stated)
        return (
            taker.row is not stated.row
            and taker.row.resource is stated.row.resource
            and taker.kind is stated.kind
            and is_of_kind(stated.kind, entry)
            and (name_share(stated, entry) > 0 or self._is_lump(link, entry))
            and name_share(stated, entry) >= name_share(taker, entry)
            and self._parties.names_party(stated, entry) >= self._parties.names_party(taker, entry)
            and self._most(stated, entry) > 0
        )

    def _fill(
        self,
        offered: Callable[[Link], Iterable[LedgerEntry]],
        fits: Callable[[Link, LedgerEntry], bool],
        *,
        in_time: bool,
    ) -> None:
        for link in [link for link in self._links if link.booked != link.stated.amount]:
            for entry in offered(link):
                left = self._left(link, entry)
                if left and is_in_time(link.stated, entry) == in_time and fits(link, entry):
                    share = min(link.missing, left, self._most_left(link, entry))
                    if share > 0 and (link, entry) not in self._joined:
                        self._joined.add((link, entry))
                        link.entries.append(entry)
                        link.booked += share
                        self._spend(link, entry, share)
                    if not link.missing:
                        break

    def _add_surplus(self, link: Link, entries: Iterable[LedgerEntry]) -> None:
        for entry in entries:
            if not self._left(link, entry):
                continue
            left = self._left(link, entry) - entry.amount + most_towards(link.stated, entry)
            is_ahead = link.stated.kind is kinds.RENT and (
                len(years_paid_for(entry)) > 1 or re.search("预[收交缴]|一次", entry.summary + entry.remark)
            )
            # What is left of a mixed entry may be its other money, unless that would be the most of it.
            is_other = entry in link.mixed and left <= link.booked and is_mixed(link.stated, entry)
            if (
                left > 0
                and not (is_ahead or is_other)
                and is_in_time(link.stated, entry)
                and self._most(link.stated, entry)
            ):
                link.take(entry, left)
                self._spend(link, entry, left)

    def _part(self, link: Link, entry: LedgerEntry) -> Decimal | None:
        return self._keys.parts[entry].get(link.stated.key) if entry in self._keys.parts else None

    def _left(self, link: Link, entry: LedgerEntry) -> Decimal:
        if entry in self._keys.parts and (part := self._part(link, entry)):
            return self._unspent[link].get((entry, link.stated.key), part)
        return self._unspent[link].get(entry, entry.amount)

    def _spend(self, link: Link, entry: LedgerEntry, share: Decimal) -> None:
        stated, part, cited = link.stated, self._part(link, entry), self._keys.by_entry.get(entry, ())
        self._unspent[link][(entry, stated.key) if part else entry] = self._left(link, entry) - share
        self._takers.setdefault(entry, stated)
        self._taken[_share_of(link, entry)] = self._taken.get(_share_of(link, entry), ZERO) + share
        if stated.key not in cited:
            link.likely.add(entry)
        if whose_period(stated, entry) is not Whose.OWN:
            link.outside.add(entry)
        if part or other_part(stated, entry):
            link.read.add(entry)
        elif is_mixed(stated, entry) or len({word for word, _key in cited}) > 1:
            link.mixed.add(entry)

    def _most(self, stated: StatedSum, entry: LedgerEntry) -> Decimal:
        if stated.kind in _NEVER_REFUNDS and entry in self._books.netted_refunds:
            return ZERO
        return most_meant(stated, entry, is_cited=entry in self._keys.by_entry)

    def _most_left(self, link: Link, entry: LedgerEntry) -> Decimal:
        """Return the most that a row can take, so that the next row is not left with the other money."""
        stated, most = link.stated, self._most(link.stated, entry)
        if not (taken := self._taken.get(_share_of(link, entry))):
            return most
        if other_part(stated, entry):
            return most - taken
        return ZERO if whose_period(stated, entry) is not Whose.OWN and is_mixed(stated, entry) else most

    def _declared(self, link: Link) -> Sequence[LedgerEntry]:
        return self._keys.by_key.get(link.stated.key, ())

    def _candidates(self, link: Link) -> Sequence[LedgerEntry]:
        """Return the entries of the row's time that share something with it, and cite no other row."""
        if link in self._offered:
            return self._offered[link]
        if not self._index:
            self._make_index()
        stated, is_whole = link.stated, True
        near: dict[LedgerEntry, None] = {}
        for token in self._tokens(link):
            entries, mark = self._index[token], (_pool(link), token, stated.start)
            first = bisect_left(entries, stated.start - stated.leeway, key=_DAY)
            home = bisect_left(entries, stated.start, key=_DAY)
            end = bisect_right(entries, stated.end + LATE, key=_DAY)
            at = self._skipped.get(mark, home)
            while at < end and not self._left(link, entries[at]):
                at += 1
            self._skipped[mark], is_whole = at, is_whole and end - at <= _MOST_CANDIDATES
            near.update(dict.fromkeys(entries[at : min(end, at + _MOST_CANDIDATES)]))
            near.update(dict.fromkeys(entries[max(first, home - _MOST_CANDIDATES) : home]))
        found = [e for e in near if self._is_open_to(stated, e)]
        if refused := {e for e in found if self._parties.is_other_matter(stated, e)}:
            self._refused.setdefault(link, set()).update(refused)
            found = [e for e in found if e not in refused]
        if is_whole:
            self._offered[link] = found
        return found

    def _tokens(self, link: Link) -> list[object]:
        """Return what the index has of a row, the rarest first."""
        stated = link.stated
        pairs = sorted(pairs_of(core_of(stated.name)) | pairs_of(stated.party))
        tokens = [round(link.missing), *pairs, *sorted(places_of(stated.name)), stated.kind, ""]
        return sorted(filter(self._index.get, tokens), key=lambda token: len(self._index[token]))

    def _is_open_to(self, stated: StatedSum, entry: LedgerEntry) -> bool:
        """Return whether an entry cites no other row, and names no other place or tenant."""
        is_bound = stated.item not in _REPEATING and entry in self._keys.by_entry
        return not (
            is_bound or are_apart(stated.name, entry.summary) or self._parties.is_anothers(stated, entry)
        )

    def _make_index(self) -> None:
        used = list(dict.fromkeys(link.stated.kind for link in self._links))
        least = min([_PETTY, *(link.missing for link in self._links if link.missing)])
        self._index[None] = []
        for entry in self._entries:
            # Most payments are petty, and of the sums that tables state only a dividend is paid in such.
            if entry.is_income or entry.amount >= least or "分" in entry.summary:
                payee = self._parties.payee(entry)
                core = core_of(entry.summary)
                tokens: list[object] = [round(entry.amount), *pairs_of(core), *pairs_of(payee)]
                tokens += places_of(entry.summary)
                tokens += [kind for kind in used if is_of_kind(kind, entry)]
                for token in set(tokens if core else [*tokens, ""]):
                    self._index.setdefault(token, []).append(entry)

    def _is_same(self, link: Link, entry: LedgerEntry) -> bool:
        stated = link.stated
        return (
            abs(_own(stated, entry) - link.missing) < 1
            and name_share(stated, entry) == 1
            and may_be(stated, entry)
        )

    def _is_part(self, link: Link, entry: LedgerEntry) -> bool:
        stated = link.stated
        # A bill is paid under its creditor and matter, often with no word for a debt.
        is_bill = stated.kind is kinds.PAYABLE and self._parties.names_party(stated, entry)
        is_named = (is_bill or is_of_kind(stated.kind, entry)) and name_share(stated, entry) == 1
        return is_named and share_a_word(stated.name, entry.summary) and not is_side_cost(stated, entry)

    def _is_similar_part(self, link: Link, entry: LedgerEntry) -> bool:
        stated = link.stated
        if not is_of_kind(stated.kind, entry) or not self._is_unclaimed(stated, entry):
            return False
        if stated.kind is kinds.DIVIDEND:
            return is_entity(stated, entry)
        core, name = core_of(entry.summary), core_of(stated.name + "，" + stated.row.text("指定用途"))
        is_named = name_share(stated, entry) > 0.5 or share_named(core, name) > 0.7
        is_named = is_named and (not distinct_core(stated.name) or share_a_word(name, entry.summary))
        is_tenant = stated.kind in (kinds.RENT, kinds.LOAN, kinds.GIFT) and self._parties.names_party(
            stated, entry
        )
        return (is_named or is_tenant or self._parties.says_only_party(stated, entry)) and not is_side_cost(
            stated, entry
        )

    def _has_amount(self, link: Link, entry: LedgerEntry) -> bool:
        stated = link.stated
        amounts = (link.missing, stated.row.number("收到") if stated.kind is kinds.COMPENSATION else None)
        if not any(one and abs(_own(stated, entry) - one) < 1 for one in amounts) or not self._is_unclaimed(
            stated, entry
        ):
            return False
        core, name = core_of(entry.summary), core_of(stated.name + "，" + stated.row.text("指定用途"))
        if self._parties.names_party(stated, entry) or (
            share_a_word(name, entry.summary) and may_be(stated, entry)
        ):
            return True
        is_hinted = (
            not distinct_core(core)
            or set(distinct_core(core)) & set(distinct_core(name))
            or stated.kind not in _OFTEN_ALIKE
            or (stated.kind is kinds.RECEIVABLE and stated.kind.words.search(entry.summary))
        )
        return bool(is_hinted) and is_of_kind(stated.kind, entry) and is_entity(stated, entry)

    def _is_lump(self, link: Link, entry: LedgerEntry) -> bool:
        """Return whether an entry is of the row's kind and says no more, such as 「收各户承包费」."""
        stated = link.stated
        if not is_of_kind(stated.kind, entry) or not is_entity(stated, entry):
            return False
        if stated.kind is kinds.RUNNING_COSTS:
            return stated.start <= entry.day <= stated.end and self._is_unclaimed(stated, entry)
        return len(core_of(entry.summary)) < 2 and self._is_unclaimed(stated, entry)

    def _is_of_series(self, link: Link, entry: LedgerEntry) -> bool:
        """Return whether payments on one subject, which recalls a project's name, add up to what it lacks."""
        stated, core = link.stated, core_of(entry.summary)
        if (
            stated.kind is not kinds.WORKS
            or not is_of_kind(stated.kind, entry)
            or set(core).isdisjoint(stated.name)
        ):
            return False
        series = (self._left(link, one) for one in self._candidates(link) if core_of(one.summary) == core)
        return sum(series) == link.missing

    def _is_unclaimed(self, stated: StatedSum, entry: LedgerEntry) -> bool:
        """Return whether no other table has taken the entry for another matter."""
        taker = self._takers.get(entry)
        return (
            taker is None
            or taker.item == stated.item
            or taker.amount == stated.amount
            or stated.item in ("debts", "receivables")
            # Running costs under a generic name may be the total of several grants.
            or (stated.item == "operating_funds" and not distinct_core(stated.name))
            or share_a_word(taker.name, stated.name)
        )

    def _is_further(self, link: Link, entry: LedgerEntry) -> bool:
        """Return whether an entry is clearly of the row's matter, although the row's sum is made up."""
        stated, text = link.stated, entry.summary
        if stated.kind is kinds.DIVIDEND:
            return is_of_kind(stated.kind, entry) and is_entity(stated, entry)
        if stated.kind is kinds.LOAN:
            return (
                is_of_kind(stated.kind, entry)
                and self._parties.names_party(stated, entry)
                and not is_side_cost(stated, entry)
            )
        share, is_works = name_share(stated, entry), is_of_kind(stated.kind, entry)
        is_at_place = bool(places_of(stated.name) & places_of(text))
        is_builder = self._parties.names_party(stated, entry)
        meeting = plain(stated.row.text("决议"))
        is_cited = bool(re.search(r"\d", meeting)) and meeting in plain(entry.remark)
        is_price = not is_side_cost(stated, entry)
        if self._is_unclaimed(stated, entry) and (
            (is_builder and (is_cited or (is_price and (is_at_place or BALANCE.search(text)))))
            or (is_cited and is_works and is_price and (is_at_place or share > 0.3))
        ):
            return True
        if any(abs(entry.amount - paid.amount) * 100 <= paid.amount for paid in islice(link.entries, 50)):
            return share > 0.5 or (is_works + is_builder + is_at_place + (share > 0) >= 2)
        if is_side_cost(stated, entry):
            return False
        if share == 1 and COST_OF_WORKS.search(text) and self._is_unclaimed(stated, entry):
            return True
        is_named = share > 0.7 or (share > 0.3 and (is_at_place or is_builder))
        return (is_works and (is_named or self._parties.says_only_party(stated, entry))) or (
            is_builder and is_named
        )


def _own(stated: StatedSum, entry: LedgerEntry) -> Decimal:
    return entry.amount - other_part(stated, entry)


def _share_of(link: Link, entry: LedgerEntry) -> object:
    """Return what is equal for the rows that draw on one part of ``entry``; each year's rent has its own."""
    stated = link.stated
    return entry, stated.item, stated.start.year if stated.kind is kinds.RENT else None


def _pool(link: Link) -> str:
    return link.stated.item if link.stated.item in _REPEATING else ""
