"""Reads which rows of the tables the ledger's entries cite by their keys."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from decimal import Decimal

from generator._internal.checks.books.phrases.written_sums import parts_in
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.stated_sums import ZERO, StatedSum
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import (
    names_matter,
    plain,
)
from generator._internal.system.lazy_regex import lazy_regex

# Keys as clerks write them by hand: 合同2025-01、2025-02两户合交.
_KEY = "[A-Za-z0-9]++(?:-[A-Za-z0-9]++)++"
_LOOSE_KEYS = lazy_regex(rf"(\w\w)(?:编?号)?[:： ]*({_KEY}(?: *[、，,和及/] *{_KEY})*)")


class CitedKeys:
    """The keys of ``sums`` that ``entries`` cite.

    ``parts`` has the entries that cite several, with each key's part if they give all. ``words`` are the
    kinds of key, such as 合同, that were cited in the declared form.
    """

    def __init__(self, books: Books, entries: Iterable[LedgerEntry], sums: Iterable[StatedSum]) -> None:
        self.by_key: dict[object, list[LedgerEntry]] = {}
        self.by_entry: dict[LedgerEntry, list[tuple[str, str]]] = {}
        self.parts: dict[LedgerEntry, dict[object, Decimal]] = {}
        known = {one.key: one for one in sums}
        self.words: set[str] = set()
        for entry in entries:
            text = f"{entry.summary}；{entry.remark}"
            keys = books.citations(text)
            self.words.update(key[0] for key in keys if key in known)
            for word, run in _LOOSE_KEYS.findall(text) if "-" in text else ():
                keys += [(word, key) for key in re.findall(_KEY, run)]
            # A key that no row has may be mistyped, and binds the entry to nothing.
            for key in dict.fromkeys(keys):
                if key in known:
                    self.by_key.setdefault(key, []).append(entry)
                    self.by_entry.setdefault(entry, []).append(key)
            if len(cited := self.by_entry.get(entry, ())) > 1:
                self.parts[entry] = _parts(entry, [known[key] for key in cited])
        # A row takes what is its alone before what it shares.
        for own in self.by_key.values() if self.parts else ():
            own.sort(key=self.parts.__contains__)


def _parts(entry: LedgerEntry, cited: Sequence[StatedSum]) -> dict[object, Decimal]:
    """Return the part of each key, if the entry's own words give them all."""
    parts: dict[object, Decimal] = {}
    for words, amount in parts_in(entry.summary, entry.amount) or parts_in(entry.remark, entry.amount):
        written = re.findall("[a-z0-9-]+", words)
        by_key = {one.key for one in cited if one.key and plain(one.key[1]) in written}
        by_name = {
            one.key
            for one in cited
            if names_matter(words, one.name) or (one.party and plain(one.party) in words)
        }
        meant = by_key & by_name if by_key and by_name else by_key | by_name
        if len(meant) != 1:
            return {}
        key = meant.pop()
        parts[key] = parts.get(key, ZERO) + amount
    return parts if len(parts) == len(cited) else {}
