"""The red flag on rents far below those of similar properties."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from decimal import Decimal
from statistics import median
from typing import NamedTuple

from generator.audit.flags.flagged_rows import without_officers
from generator.audit.flags.land.leases import (
    BUILDINGS,
    IN_YEAR,
    Lease,
    is_decided,
    kind_of,
    names_unseen_meeting,
    running_leases,
)
from generator.audit.flags.red_flag import CountyRedFlag
from generator.check.cross_checks.village_books import Books
from generator.check.figures import money
from generator.check.phrases.wording import subject_of
from generator.core.config.county_config import CountyConfig
from generator.core.language import N_, _
from generator.core.values.flag import Flag, NotCompared
from generator.core.values.table import ZERO
from generator.read.formats.cells.plain_text import plain


class _Priced(NamedTuple):
    """A contract for ``quantity`` units, each at ``price`` a year."""

    price: Decimal
    quantity: Decimal
    lease: Lease


class Rents(NamedTuple):
    """A village's rents for one kind of property."""

    kind: tuple[str, str]  # the kind and its unit
    prices: list[Decimal]  # in ascending order
    drafts: list[tuple[Decimal, Decimal, Flag]]  # the price, quantity and unfinished flag of the cheapest


class LowRent(CountyRedFlag[Rents]):
    """A property is let for under half the price of similar ones in its village, or else in the county."""

    name = "low-rent"
    kind = N_("Letting below market rent")
    title = N_("Rent far below that of similar properties")
    question = N_("Why is it so much cheaper than similar properties? Was it put up for open bidding?")
    rule = N_(
        "The unit price is less than {percent}% of the median for contracts of the same type and unit, "
        "and no meeting approved the contract. "
        "It is first compared with the village's own contracts, if there are at least {in_village} others. "
        "The {cheapest} cheapest of each type are also compared with contracts in other villages, "
        "if there are at least {in_county}. The flag's amount is the annual shortfall against the median."
    )
    example = N_(
        "Three ponds are let at 200, 700 and ¥900 per mu. "
        "The first rent is less than half the median of the other two, which is ¥800."
    )
    why = N_(
        "Letting property cheaply to a friend costs the collective the difference, "
        "and the books show no mistake."
    )
    innocent = N_("The site is poor, or the tenant pays for repairs.")
    look_at = N_(
        "Compare it with similar properties on site. "
        "Ask the tenant what is really paid, and whether it is sublet."
    )
    needs = ("contracts",)
    also_reads = ("meeting", "resources")
    reads_parties = False

    percent: int = 50
    in_village: int = 2
    in_county: int = 3
    cheapest: int = 8

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each contract that is cheap within its village."""
        sentence = _(
            "The unit price is ¥{price} a year; the median of similar contracts in the village is {usual}."
        )
        for priced in books.once(_unit_prices).values():
            for offer, usual in self._undecided(books, priced):
                if self._is_low(offer.price, usual):
                    flag = _worded(
                        self.flag([offer.lease.row], None, ""), sentence, offer.price, offer.quantity, usual
                    )
                    is_unseen = names_unseen_meeting(books, offer.lease)
                    yield self.gap([offer.lease.row], flag.amount, flag.message) if is_unseen else flag

    def facts(self, books: Books) -> Iterator[Rents]:
        """Yield the village's prices of each kind."""
        for kind, priced in books.once(_unit_prices).items():
            rest = [
                offer
                for offer, usual in self._undecided(books, priced)
                if not self._is_low(offer.price, usual)
            ]
            drafts = [
                (offer.price, offer.quantity, without_officers(self.flag([offer.lease.row], None, ""), books))
                for offer in rest[: self.cheapest]
                if not names_unseen_meeting(books, offer.lease)
            ]
            yield Rents(kind, [offer.price for offer in priced], drafts)

    def compare(self, facts: Sequence[Rents], config: CountyConfig) -> Iterator[Flag]:
        """Yield a flag for each contract that is cheap beside those of the other villages."""
        sentence = _(
            "The unit price is ¥{price} a year; "
            "the median of similar contracts in the other villages is {usual}."
        )
        county: dict[tuple[str, str], list[Decimal]] = {}
        for price, kind in sorted((price, fact.kind) for fact in facts for price in fact.prices):
            county.setdefault(kind, []).append(price)
        for fact in facts:
            usual = _median_without(county[fact.kind], fact.prices, least=self.in_county)
            for price, quantity, draft in fact.drafts:
                if self._is_low(price, usual):
                    yield _worded(draft, sentence, price, quantity, usual)

    def _undecided(self, books: Books, priced: Sequence[_Priced]) -> Iterator[tuple[_Priced, Decimal]]:
        prices = [offer.price for offer in priced]
        for offer in priced:
            if not is_decided(books, offer.lease):
                yield offer, _median_without(prices, [offer.price], least=self.in_village)

    def _is_low(self, price: Decimal, usual: Decimal) -> bool:
        return price * 100 < usual * self.percent


def _worded(draft: Flag, sentence: str, price: Decimal, quantity: Decimal, usual: Decimal) -> Flag:
    message = sentence.format(price=money(round(price, 2)), usual=money(round(usual, 2)))
    return draft._replace(amount=round((usual - price) * quantity, 2), message=message, is_estimate=True)


def _unit_prices(books: Books) -> dict[tuple[str, str], list[_Priced]]:
    """Return the running contracts by kind and unit, cheapest first. A property let whole has no unit."""
    resources = (row for row in books.rows("resources") if row.text("种类") != "其他")
    registered = {plain(row.text("名称")): row.text("种类") for row in resources}
    by_kind: dict[tuple[str, str], list[_Priced]] = {}
    for lease in running_leases(books):
        kind = registered.get(plain(lease.name)) or kind_of(lease.name) or subject_of(lease.name)
        unit = lease.row.text("计量单位")
        quantity = lease.row.number("数量")
        if not (kind and unit and quantity) or lease.rent is None:
            continue
        if unit in IN_YEAR:
            unit = ""
            quantity = Decimal(1)
        elif lease.area and kind not in BUILDINGS:
            unit = "亩"
            quantity = lease.area
        by_kind.setdefault((kind, unit), []).append(_Priced(lease.rent / quantity, quantity, lease))
    return {kind: sorted(priced, key=lambda offer: offer.price) for kind, priced in by_kind.items()}


def _median_without(prices: Sequence[Decimal], excluded: Sequence[Decimal], *, least: int) -> Decimal:
    """Return the median of ``prices`` without ``excluded`` (both sorted), or 0 below ``least`` prices."""
    count = len(prices) - len(excluded)
    if count < max(least, 1):
        return ZERO
    middle = [(count - 1) // 2, count // 2]
    # Shift the middle indexes past each excluded price, instead of copying the whole county's prices.
    position = -1
    for price in excluded:
        position = max(position + 1, bisect_left(prices, price))
        middle = [index + (position <= index) for index in middle]
    return median(prices[index] for index in middle)
