"""Finds the payments that hand on what the village collected for others."""

from __future__ import annotations

from datetime import timedelta
from decimal import Decimal

from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import names_matter, subject_of
from generator._internal.system.lazy_regex import lazy_regex

_COLLECTED = affirmed("代收")
_HANDED_ON = affirmed("上[缴交解]|[代解转][缴交]|代[收付]")
_VERBS = lazy_regex(f"{_HANDED_ON.pattern}|的")
_HEALTH_COVER = lazy_regex("新农合|合作医疗")
_HELD_FOR = timedelta(92)
_MOST_COMPARED = 200


def handed_on(books: Books) -> set[LedgerEntry]:
    """Return the payments that earlier collections for their matter cover; ask through ``books.once``."""
    held: dict[LedgerEntry, Decimal] = {}
    found = set()
    for entry in books.net_entries:
        if entry.is_income and _COLLECTED.search(entry.summary):
            held[entry] = entry.amount
        elif held and not entry.is_income and _HANDED_ON.search(entry.summary):
            held = {one: left for one, left in held.items() if left and entry.day - one.day <= _HELD_FOR}
            matter, rest = _matter(entry), entry.amount
            own = [e for e in list(held)[-_MOST_COMPARED:] if names_matter(matter, _matter(e))]
            own = own or [
                e for e in list(held)[-_MOST_COMPARED:] if held[e] == rest and _is_short_for(e, matter)
            ]
            if sum(held[one] for one in own) >= rest:
                found.add(entry)
                for one in own:
                    share = min(rest, held[one])
                    held[one], rest = held[one] - share, rest - share
    return found


def _matter(entry: LedgerEntry) -> str:
    return _HEALTH_COVER.sub("医保", _VERBS.sub("", entry.summary))


def _is_short_for(collected: LedgerEntry, matter: str) -> bool:
    """Return whether either name has all characters of the other: 医保 and 医疗保险."""
    ours, theirs = set(subject_of(_matter(collected))), set(subject_of(matter))
    return len(ours & theirs) > 1 and (ours <= theirs or theirs <= ours)
