"""The same name with the same unusual area on the lists of two villages.

A *claim* is a name together with an area. An area is *unusual* if it is not a multiple of 0.1 mu, and few
rows of its list have it.
"""

from __future__ import annotations

import json
import zlib
from array import array
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal
from hashlib import blake2b
from itertools import chain
from typing import NamedTuple

from generator.audit.flags.flagged_rows import flagged_row
from generator.audit.flags.lists.list_entries import ListEntry, subsidy_lists
from generator.audit.flags.red_flag import CountyRedFlag
from generator.check.cross_checks.village_books import Books
from generator.check.figures import money
from generator.core.config.county_config import CountyConfig
from generator.core.language import N_, _
from generator.core.values.flag import Flag, FlaggedRow, short_digest
from generator.core.values.resource import Resource
from generator.core.values.spoken_references import row_keys
from generator.subjects.subsidies.batch import list_batch

_TENTH = Decimal("0.1")
_HASH_BYTES = 8


class AreaList(NamedTuple):
    """A list that pays by area, packed because a county has 100,000 rows. It is cached only encrypted."""

    scheme: str
    end: date
    salt: str
    table: FlaggedRow
    names: bytes  # a hash of every name; the rows with an unusual area come first
    claims: bytes  # a hash of the name and area of each unusual row
    details: bytes  # the line, key, area and amount of each unusual row, as compressed JSON


class _Claim(NamedTuple):
    row: FlaggedRow
    end: date
    area: Decimal
    amount: Decimal


class PaidInTwoVillages(CountyRedFlag[AreaList]):
    """One name claims the same unusual area in two villages."""

    name = "paid-in-two-villages"
    kind = N_("One household paid twice")
    title = N_("The same name and area appear in two villages")
    question = N_("Is this the same person? Was one plot claimed in both villages?")
    rule = N_(
        "In one scheme and year, two villages list the same name with the same area, "
        "and that area is not a multiple of 0.1 mu. An area that more than {most} of a list's rows have, "
        "or a name that appears in more than {most} villages, is too common to be flagged."
    )
    example = N_("Two villages each pay ¥480.70 for 4.37 mu to a person of the same name.")
    why = N_("Each village checks only its own list, so neither notices the second payment.")
    innocent = N_("Two people have the same name and happen to farm the same area.")
    look_at = N_("Compare the household registers and bank accounts for the two rows.")
    needs = ("subsidy",)
    names_persons = True

    most: int = 3

    def facts(self, books: Books) -> Iterator[AreaList]:
        """Yield each list that pays by area."""
        for resource, entries in books.once(subsidy_lists):
            if by_area := [entry for entry in entries if entry.unit == "亩" and entry.quantity]:
                yield self._packed(resource, by_area)

    def _packed(self, resource: Resource, entries: Sequence[ListEntry]) -> AreaList:
        # Where land was allotted per person, many households have the same odd area.
        counts = Counter(entry.quantity for entry in entries)
        areas = {
            area: f"{area.normalize():f}"
            for area, count in counts.items()
            if area % _TENTH and count <= self.most
        }
        unusual = [entry for entry in entries if entry.quantity in areas]
        others = [entry for entry in entries if entry.quantity not in areas]
        table = resource.table
        keys = row_keys(table, table.schema)
        details = [
            (table.lines[entry.position], keys[entry.position], areas[entry.quantity], f"{entry.amount:.2f}")
            for entry in unusual
        ]
        return AreaList(
            scheme=list_batch(resource).scheme,
            end=resource.period.end,
            salt=resource.private_list.salt,
            table=flagged_row(entries[0].row),
            names=b"".join(_hash(entry.household[1]) for entry in (*unusual, *others)),
            claims=b"".join(_hash(f"{entry.household[1]} {areas[entry.quantity]}") for entry in unusual),
            details=zlib.compress(json.dumps(details).encode(), 1),
        )

    def compare(self, facts: Sequence[AreaList], config: CountyConfig) -> Iterator[Flag]:
        """Yield a flag in each of the villages that share a claim."""
        years: dict[str, list[AreaList]] = defaultdict(list)
        for fact in facts:
            if fact.scheme:
                years[f"{fact.scheme}/{fact.end.year}"].append(fact)
        for subject, lists in years.items():
            for claims in self._shared_claims(lists):
                yield from (self._flag_on(claim, claims, subject) for claim in claims)

    def _shared_claims(self, lists: Sequence[AreaList]) -> list[list[_Claim]]:
        """Return, for each name and area that several villages have, the first such row of each village."""
        counts = _count_villages([(area_list.table.village, area_list.claims) for area_list in lists])
        shared = {claim for claim, count in counts.items() if 1 < count <= self.most}
        if not shared:
            return []
        namesakes = _count_villages([(area_list.table.village, area_list.names) for area_list in lists])
        by_claim: dict[int, dict[str, _Claim]] = defaultdict(dict)
        for area_list in lists:
            hashes = zip(array("Q", area_list.claims), array("Q", area_list.names), strict=False)
            for index, (claim, name) in enumerate(hashes):
                if claim in shared and namesakes[name] <= self.most:
                    by_claim[claim].setdefault(area_list.table.village, _unpacked(area_list, index))
        return [list(by_village.values()) for by_village in by_claim.values()]

    def _flag_on(self, village_claim: _Claim, claims: Sequence[_Claim], subject: str) -> Flag:
        sentence = _(
            "This household received ¥{amount} for {area} mu. "
            "Another village lists the same name and area for the same scheme and year."
        ).format(amount=money(village_claim.amount), area=village_claim.area)
        rows = (village_claim.row, *(claim.row for claim in claims if claim is not village_claim))
        return Flag(
            name=self.name,
            village=village_claim.row.village,
            subject=f"{subject}/{village_claim.area}",
            day=village_claim.end,
            amount=village_claim.amount,
            message=sentence,
            rows=rows,
            is_likely=True,
            is_dated=False,
        )


def _hash(text: str) -> bytes:
    return blake2b(text.encode(), digest_size=_HASH_BYTES).digest()


def _count_villages(hashes: Sequence[tuple[str, bytes]]) -> Counter[int]:
    """Count the villages that have each hash, given a village's slug and the hashes for each list."""
    by_village: dict[str, bytes] = defaultdict(bytes)
    for village, packed in hashes:
        by_village[village] += packed
    return Counter(chain.from_iterable(set(array("Q", packed)) for packed in by_village.values()))


def _unpacked(source: AreaList, index: int) -> _Claim:
    line, key, area, amount = json.loads(zlib.decompress(source.details))[index]
    claim = source.claims[index * _HASH_BYTES : (index + 1) * _HASH_BYTES].hex()
    row = source.table._replace(
        line=line,
        key=key,
        digest=short_digest(source.salt, claim, amount),
        unsealed=short_digest("", claim, amount) if source.salt else "",
        cells=(("数量", area), ("单位", "亩"), ("金额", amount)),
        receipts=(),
    )
    return _Claim(row, source.end, Decimal(area), Decimal(amount))
