"""Tells whom a ledger entry names, and whether that is the party of a stated sum."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from functools import cache

from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.linking.entry_fit import (
    core_of,
    distinct_core,
    has_name,
    name_share,
)
from generator._internal.checks.books.named_party import is_business
from generator._internal.checks.books.phrases.dividend_words import DIVIDEND_HINTS
from generator._internal.checks.books.phrases.other_names import (
    is_plainly_other,
    other_party,
)
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.sameness import same_party
from generator._internal.checks.books.stated_sums import StatedSum
from generator._internal.checks.books.wording import (
    firm_of,
    is_opposite,
    party_of,
    plain,
    subject_of,
)
from generator._internal.system.lazy_regex import lazy_regex

COST_OF_WORKS = lazy_regex("(?:材料|[人施]工|劳务|机械)[费款]")
BALANCE = lazy_regex("[尾余]款|进度款|结算款")
_TREASURY = lazy_regex("财政|政府|上级|街道|[镇乡][里级]?$")
_TOWN = lazy_regex(r"^\w{0,6}?[县镇乡村](?=\w{4})")
_SEVERAL = lazy_regex("等|[户民]$")
_MEMBERS = lazy_regex("全体|[成社]员|股[民东]|^补发?")


class EntryParties:
    """Holds the payees and words of entries against the parties of ``sums``."""

    def __init__(self, sums: Iterable[StatedSum], payee: Callable[[LedgerEntry], str]) -> None:
        self.payee = cache(payee)
        rents = (one for one in sums if one.kind is kinds.RENT)
        self._tenants = {party_of(one.party): one for one in rents if not _SEVERAL.search(one.party)}
        self._lengths = set(map(len, self._tenants)) - {0, 1}
        self._named: dict[LedgerEntry, list[StatedSum]] = {}

    def agree(self, stated: StatedSum, entries: Sequence[LedgerEntry]) -> bool:
        """Return whether ``entries`` have one category and one party; 一组成员 and 二组成员 are one."""
        parties = [self.payee(entry) for entry in entries if self.payee(entry)]
        if stated.kind is kinds.DIVIDEND and len(parties) < len(entries):
            # A dividend has no name to hold them against, so their words say whom they went to.
            said = (DIVIDEND_HINTS.sub("", _MEMBERS.sub("", core_of(one.summary))) for one in entries)
            parties += [] if len(own := set(said)) == 1 else own
        return len({entry.category for entry in entries}) == 1 and all(
            subject_of(one) == subject_of(parties[0]) or same_party(one, parties[0]) for one in parties
        )

    def names_party(self, stated: StatedSum, entry: LedgerEntry) -> bool:
        """Return whether the words or the payee of an entry are the row's party."""
        if self.payee(entry) and same_party(stated.party, self.payee(entry)):
            return True
        party = party_of(stated.party)
        if stated.kind is kinds.WORKS:
            _town, own, trade = firm_of(party)
            party = own + trade[:2]
            # The own part alone may be a place's name.
            if trade and f"付{own}" in entry.summary and BALANCE.search(entry.summary):
                return True
        text = plain(entry.summary + entry.remark + self.payee(entry))
        return len(party) > 1 and (party in text or _TOWN.sub("", plain(stated.party)) in text)

    def names_own_party(self, stated: StatedSum, entry: LedgerEntry) -> bool:
        """Return whether an entry names the row's party, unless that is an office, which grants much."""
        is_short_name = len(said := distinct_core(entry.summary)) > 2 and said in stated.party
        return stated.kind is not kinds.GRANT and (is_short_name or self.names_party(stated, entry))

    def lacks_giver(self, stated: StatedSum, entry: LedgerEntry, *, is_running: bool) -> bool:
        """Return whether an entry does not name a grant's giver, and no treasury stands for it.

        None does for a firm, nor with money that ``is_running`` costs too.
        """
        if stated.kind is not kinds.GRANT or not stated.party or self.names_party(stated, entry):
            return False
        return is_business(stated.party) or (is_running and not _TREASURY.search(stated.party))

    def says_only_party(self, stated: StatedSum, entry: LedgerEntry) -> bool:
        """Return whether an entry names the party, and no matter."""
        rest = plain(entry.summary).replace(plain(stated.party), "").replace(party_of(stated.party), "")
        return self.names_party(stated, entry) and len(core_of(rest)) < 2

    def is_anothers(self, stated: StatedSum, entry: LedgerEntry) -> bool:
        """Return whether an entry names another tenant, whose contract it fits as well."""
        if stated.kind is not kinds.RENT or "等" in entry.summary:
            return False
        if entry not in self._named:
            text = plain(entry.summary + self.payee(entry))
            parts = (text[at : at + length] for length in self._lengths for at in range(len(text)))
            self._named[entry] = [self._tenants[part] for part in parts if part in self._tenants]
        is_theirs = any(name_share(one, entry) >= name_share(stated, entry) for one in self._named[entry])
        return is_theirs and not self.names_party(stated, entry)

    def is_contrary(self, stated: StatedSum, entry: LedgerEntry) -> bool:
        """Return whether an entry names another place or payer. Payees have red flags of their own."""
        return is_opposite(stated.name, entry.summary) or bool(
            stated.is_income and other_party(stated, entry.summary, self.payee(entry))
        )

    def is_other_matter(self, stated: StatedSum, entry: LedgerEntry) -> bool:
        """Return whether an entry is without the row's party, and names another place, or payer and thing."""
        if is_opposite(stated.name, entry.summary):
            return not self.names_own_party(stated, entry)
        payer = self.payee(entry)
        if not payer or not stated.is_income or stated.kind is kinds.GRANT or "等" in payer + entry.summary:
            return False
        said = distinct_core(plain(entry.summary).replace(plain(payer), "").replace(party_of(payer), ""))
        return (
            len(set(said) - set(stated.name)) > 1
            and not has_name(stated, entry)
            and not self.names_own_party(stated, entry)
            and bool(other_party(stated, entry.summary, payer))
            and is_plainly_other(stated, payer)
        )
