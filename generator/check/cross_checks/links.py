"""Links each ledger entry to its contract or project, its category, its meeting and its period.

All guessing from an entry's description happens here. A guess never overrides what the clerk has stated in a
column, and public pages use no guesses.

A "thing" is a contract, project, fund or debt; see ``things``. An entry's ``summary`` is its description.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal
from functools import cache, cached_property, lru_cache
from pathlib import Path
from typing import cast

from generator.check.arithmetic.own_words import proposal_for, proposed_category
from generator.check.cross_checks.meetings import Meeting, meetings_of
from generator.check.cross_checks.parties import parties_of
from generator.check.cross_checks.sameness import same_party
from generator.check.cross_checks.things import UNSPECIFIED, CitedThing, things_of
from generator.check.cross_checks.village_books import Books
from generator.check.phrases import wording
from generator.check.phrases.named_times import days_named, period_named
from generator.core.config.strict_yaml.yaml_reader import read_any
from generator.core.values.nature import Nature
from generator.core.values.period import Period
from generator.read.formats.cells.plain_text import plain
from generator.read.registers.link_file import LinkedEntry, read_links
from generator.subjects.finance.citations import Ref, bracketed_refs, read_refs
from generator.subjects.finance.rows import LedgerEntry

# A description mentions a name if it contains at least this fraction of the name.
_NAMED = 0.6


def stated_cell(books: Books, entry: LedgerEntry, role: str) -> str:
    """Return the entry's cell in the column with ``role``, or else the value added after publication."""
    cell = entry.row.role(role)
    if cell or not books.package.links:
        return cell
    return books.once(later_links).get(linked_entry(entry), {}).get(role, "")


def stated_refs(books: Books, entry: LedgerEntry) -> tuple[Ref, ...]:
    """Return the references in the entry's link column, or else those in brackets in its text."""
    cell = stated_cell(books, entry, "link")
    return read_refs(cell) if cell else bracketed_refs(entry.summary + entry.remark)


def later_links(books: Books) -> Mapping[LinkedEntry, dict[str, str]]:
    """Return the links that the clerk added after publication. Call it through ``books.once``."""
    return read_links(books.package.links)


def linked_entry(entry: LedgerEntry) -> LinkedEntry:
    """Return the key (number, date and amount) that identifies ``entry`` in the private file of links."""
    number = "".join(map(entry.row.text, entry.row.table.schema.primary_key))
    return LinkedEntry(number.lstrip("0"), entry.day, entry.booked)


class Link:
    """The contract or project, category, meeting and period of one ledger entry. Guesses are made lazily.

    ``stated_things`` are the contracts, projects, funds or debts that its ``stated_refs`` name.
    """

    def __init__(self, books: Books, entry: LedgerEntry) -> None:
        self._books = books
        self._entry = entry
        self._things = things_of(books)
        self.refs = stated_refs(books, entry)
        self.stated_things = self._things.meant(self.refs, entry.day) if self.refs else ()

    @cached_property
    def category(self) -> str:
        """Return the entry's category, or a guess from its description if it is empty or "other"."""
        entry = self._entry
        if entry.category in UNSPECIFIED:
            return _suggested_category(entry) or entry.category
        return entry.category

    @cached_property
    def nature(self) -> Nature | None:
        """Return why the entry is neither income nor expense, such as being a loan; else None."""
        natures = self._entry.row.resource.item.category_rules.natures
        is_linked = any(thing.item != "debts" for thing in self.stated_things)
        return natures.get(self._entry.category if is_linked else self.category)

    @cached_property
    def things(self) -> tuple[CitedThing, ...]:
        """Return what the entry explicitly refers to, or else the best guess, provided there is no tie."""
        if self.stated_things or not self._things.all:
            return self.stated_things
        best = max(self.evidence.values(), default=0)
        if not best:
            return ()
        likeliest = tuple(thing for thing, weight in self.evidence.items() if weight == best)
        return likeliest if len(likeliest) == 1 else ()

    @cached_property
    def evidence(self) -> Mapping[CitedThing, float]:
        """Return a score for each contract, project, fund or debt that fits the entry's category and year.

        A score of 0 means that nothing else fits.
        """
        entry = self._entry
        fitting = self._things.fitting(entry, self.nature or entry.category)
        if not fitting:
            return {}
        payee = parties_of(self._books, entry).payee
        amount = abs(entry.amount)
        return {thing: self._weigh(thing, payee, amount) for thing in fitting}

    def _weigh(self, thing: CitedThing, payee: str, amount: Decimal) -> float:
        """Score how well ``thing`` matches the entry: up to 3 for its name, 2 for party and 1 for amount."""
        entry = self._entry
        share = wording.share_named(thing.name, entry.summary)
        # A dividend payment rarely mentions its distribution plan by name, so match it by category and year.
        if thing.item == "distribution" and self.category == "分红":
            # The name counts in full in the year after the plan, and is just enough in any other year.
            share = float(entry.day.year == thing.row.resource.period.end.year + 1) or _NAMED
        has_name = share >= _NAMED
        party = wording.party_of(thing.party)
        has_party = False
        if len(party) > 1:
            has_party = party in entry.summary or bool(payee and same_party(thing.party, payee))
        has_amount = amount in thing.sums
        score = 3 * share * has_name + 2 * has_party + has_amount
        if not score or wording.are_apart(thing.name, entry.summary):
            return 0
        # If the description suggests another category, such as a loan's interest, the entry matches only if
        # the amount agrees, and the name or the party does too.
        if thing.is_booked_as(entry, self.nature or self.category):
            return score
        is_confirmed = has_amount and (has_name or has_party)
        return score if is_confirmed else 0

    @cached_property
    def named_meeting(self) -> str:
        """Return the text that cites the entry's meeting: its meeting cell, or a remark with a date.

        The meeting need not be on record.
        """
        entry = self._entry
        if cell := stated_cell(self._books, entry, "meeting"):
            return cell
        if not entry.remark:
            return ""
        is_named = any(word in entry.remark for word in _word_lists()["meeting"])
        return entry.remark if is_named and any(days_named(entry.remark, entry.day)) else ""

    @cached_property
    def meetings(self) -> tuple[Meeting, ...]:
        """Return the recorded meetings that the entry cites, or else those about its contract or project."""
        meetings = meetings_of(self._books)
        if self.named_meeting:
            return meetings.named(self.named_meeting, self._entry.day)
        return tuple(dict.fromkeys(meeting for thing in self.things for meeting in meetings.of_thing(thing)))

    @cached_property
    def period(self) -> Period | None:
        """Return the period that the entry pays for, which may be any range of months."""
        entry = self._entry
        return period_named(stated_cell(self._books, entry, "for_period") or entry.summary, entry.day)

    @cached_property
    def guessed(self) -> frozenset[str]:
        """Return the names of this link's properties whose values were guessed, not stated by the clerk."""
        is_suggested = self.category != self._entry.category
        parts = {
            "things": self.things != self.stated_things,
            "category": is_suggested,
            "nature": is_suggested and self.nature,
            "period": self.period and not stated_cell(self._books, self._entry, "for_period"),
        }
        return frozenset(name for name, is_guessed in parts.items() if is_guessed)


class Links:
    """Creates and caches the ``Link`` of each ledger entry in a village."""

    def __init__(self, books: Books) -> None:
        self._books = books
        self._links: dict[LedgerEntry, Link] = {}
        self._pools: dict[str, list[LedgerEntry]] = {}

    def __getitem__(self, entry: LedgerEntry) -> Link:
        link = self._links.get(entry)
        if link is None:
            link = Link(self._books, entry)
            self._links[entry] = link
        return link

    @cached_property
    def _by_thing(self) -> Mapping[CitedThing, Sequence[LedgerEntry]]:
        by_thing: dict[CitedThing, list[LedgerEntry]] = {}
        for entry in self._books.ledger.net_entries:
            if entry.amount:
                for thing in self[entry].things:
                    by_thing.setdefault(thing, []).append(entry)
        return by_thing

    def entries_of(self, thing: CitedThing) -> Sequence[LedgerEntry]:
        """Return the incomes and payments of ``thing`` by date, net of reversals. A refund is negative."""
        return self._by_thing.get(thing, ())

    def pool(self, thing: CitedThing) -> Sequence[LedgerEntry]:
        """Return the entries that no table accounts for, and whose category fits the item of ``thing``."""
        if thing.item not in self._pools:
            pool = []
            for entry in self._books.ledger.net_entries:
                if not entry.amount:
                    continue
                link = self[entry]
                is_fitting = thing.is_booked_as(entry, link.nature or link.category)
                if is_fitting and not any(linked.has_side(entry) for linked in link.things):
                    pool.append(entry)
            self._pools[thing.item] = pool
        return self._pools[thing.item]

    def candidates(self, entry: LedgerEntry) -> Sequence[CitedThing]:
        """Return the contracts, projects, funds and debts that ``entry`` could link to, likeliest first."""
        evidence = self[entry].evidence
        return sorted(evidence, key=lambda thing: -evidence[thing])


def links_of(books: Books) -> Links:
    """Return the links of the village's ledger entries, which are cached on ``books``."""
    return books.once(Links)


def matter_of(entry: LedgerEntry) -> str:
    """Return an entry's topic: its description without dates, numbers and words such as "paid"."""
    return wording.matter_of(entry.summary)


def same_matter(first: LedgerEntry, second: LedgerEntry) -> bool:
    """Return whether two entries have mostly the same topic, and do not name different places."""
    shares = (
        wording.share_named(matter_of(entry), other.summary)
        for entry, other in ((first, second), (second, first))
    )
    return any(share >= _NAMED for share in shares) and not wording.are_apart(first.summary, second.summary)


def says(entry: LedgerEntry, words: str) -> bool:
    """Return whether the entry's description contains a word from the list ``words`` in words.yaml."""
    return bool(words_in(entry.summary, words))


def words_said(entry: LedgerEntry, words: str) -> Sequence[str]:
    """Return the words from the list ``words`` in words.yaml that the entry's description contains."""
    return words_in(entry.summary, words)


@lru_cache(maxsize=8_192)
def words_in(text: str, words: str) -> Sequence[str]:
    """Return the words from the list ``words`` in words.yaml that ``text`` contains.

    A word does not count inside one of the longer words in the list ``not_<words>``.
    """
    text = plain(text)
    lists = _word_lists()
    present_words = [word for word in lists[words] if word in text]
    if present_words:
        for longer in lists.get(f"not_{words}", ()):
            text = text.replace(longer, "/")
    return tuple(word for word in present_words if word in text)


def is_about(entry: LedgerEntry, meeting: Meeting) -> bool:
    """Return whether the meeting's minutes contain two consecutive characters of the entry's topic."""
    texts = (meeting.title, meeting.text, *(decision.matter for decision in meeting.decisions))
    return any(pair in text for pair in wording.pairs_of(matter_of(entry)) for text in texts)


@cache
def _word_lists() -> Mapping[str, Sequence[str]]:
    text = Path(__file__).with_name("words.yaml").read_text(encoding="utf-8")
    return cast(Mapping[str, Sequence[str]], read_any(text).value)


def _suggested_category(entry: LedgerEntry) -> str:
    """Guess an entry's standard category from its custom category, or else from its description."""
    item = entry.row.resource.item
    side = "income" if entry.is_income else "expense"
    # The reader may have cut a sub-account, which says more about the money than its account does.
    words = entry.row.table.former.digested_categories
    word = words[entry.row.index] if words else entry.filed_as
    by_word = "" if entry.category else proposal_for(item, word, side)
    rules = item.category_rules
    return by_word or proposed_category(entry.summary, rules.suggested.get(side, {}), rules.natures)
