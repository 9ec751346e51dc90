"""Joins each tender by which the village lets or sells with the contracts and disposals that may follow."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal

from generator._internal.audit.flags.works.projects import Side, offers_of, side_of
from generator._internal.audit.flags.works.tenders import WITHDRAWN
from generator._internal.checks.books.newest_rows import NO_PARTY, newest_rows
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.sameness import same_party
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import matter_of, names_matter, party_of, share_named
from generator._internal.model.table import ZERO

_YEAR = 365


@dataclass(slots=True, eq=False)
class Auction:
    """A tender with the winner's ``leases``, those of ``others`` for its thing, and the assets' ``sales``.

    The ``doubtful`` contracts fit it only in part. It ``is_withdrawn`` if its words say that one gave up.
    """

    tender: Row
    side: Side
    is_withdrawn: bool
    leases: list[Row] = field(default_factory=list)
    others: list[Row] = field(default_factory=list)
    sales: list[Row] = field(default_factory=list)
    doubtful: list[Row] = field(default_factory=list)

    @property
    def price(self) -> Decimal:
        """Return the offer that won."""
        return self.tender.number("中选价") or ZERO

    @property
    def opened(self) -> date:
        """Return the day on which the offers were opened."""
        return self.tender.day("开标日") or self.tender.resource.period.end

    @property
    def is_at_price(self) -> bool:
        """Return whether the winner's rent, of a year or of the term, or else the proceeds are the price."""
        proceeds = sum((row.number("处置收入") or ZERO for row in self.sales), ZERO)
        sums = (yearly_rent(self.leases), whole_rent(self.leases)) if self.leases else (proceeds,)
        return any(one and abs(one - self.price) < 1 for one in sums)

    @property
    def is_rent_lower(self) -> bool:
        """Return whether the winner's yearly rent is below the price, and the term does not explain it."""
        return 0 < yearly_rent(self.leases) < self.price and not self.is_at_price


def auctions_of(books: Books) -> Sequence[Auction]:
    """Return the auctions; ask through ``books.once``."""
    sides = ((tender, side_of(books, tender)) for tender in books.rows("tenders"))
    if not (letting := [(tender, side) for tender, side in sides if side.is_let]):
        return ()
    contracts, auctions = newest_rows(books, "contracts"), []
    disposals = [row for row in newest_rows(books, "assets") if row.number("处置收入")]
    for tender, side in letting:
        offers = books.once(offers_of).get(tender.resource.path, [])
        words = "。".join(
            [tender.text("说明"), *(o.text("原因") for o in offers if o.text("结果") == "中选")]
        )
        auctions.append(auction := Auction(tender, side, bool(WITHDRAWN.search(words))))
        for row in contracts:
            _place(auction, row, [offer.text("单位") for offer in offers])
        auction.sales += (
            row
            for row in disposals
            if row.resource.period.end >= auction.opened
            and names_matter(tender.text("项目"), row.role("lead"))
        )
    _share_out(auctions)
    taken = {row for auction in auctions for row in auction.leases}
    for auction in auctions:
        # The thing may have been auctioned again, or have a namesake.
        auction.doubtful += (row for row in auction.others if row in taken)
        auction.others = [row for row in auction.others if row not in taken]
    return auctions


def _share_out(auctions: Sequence[Auction]) -> None:
    """Leave each contract and disposal to the auction that names it best, or else to the latest."""
    taken: set[Row] = set()
    claims = [(one, own, row) for one in auctions for own in (one.leases, one.sales) for row in own]
    claims.sort(key=lambda one: share_named(one[2].role("lead"), one[0].tender.text("项目")))
    for auction, own, row in reversed(claims):
        if row in taken:
            own.remove(row)
            auction.doubtful.append(row)
        taken.add(row)


def _place(auction: Auction, row: Row, bidders: Sequence[str]) -> None:
    name, thing, tenant = auction.tender.text("项目"), row.role("lead"), row.text("承包方")
    is_winner, is_named = same_party(tenant, auction.tender.text("中选单位")), names_matter(name, thing)
    signed = row.day("签订日") or row.day("开始日")
    is_in_time = signed is not None and 0 <= (signed - auction.opened).days <= _YEAR
    is_much_earlier = signed is not None and (auction.opened - signed).days > _YEAR
    if is_named and is_in_time and is_winner:
        auction.leases.append(row)
    elif is_named and is_in_time and not NO_PARTY.fullmatch(party_of(tenant)):
        is_whole = share_named(matter_of(thing), name) == 1
        is_sure = is_whole or any(same_party(tenant, bidder) for bidder in bidders)
        (auction.others if is_sure else auction.doubtful).append(row)
    elif (is_named and is_winner) or ((is_named or is_winner) and not is_much_earlier):
        auction.doubtful.append(row)


def yearly_rent(leases: Sequence[Row]) -> Decimal:
    """Return what ``leases`` bring in a year."""
    return sum((row.number("年租金") or ZERO for row in leases), ZERO)


def whole_rent(leases: Sequence[Row]) -> Decimal:
    """Return what ``leases`` bring in their terms."""
    return sum((row.number("合同总额") or yearly_rent([row]) * _years(row) for row in leases), ZERO)


def _years(row: Row) -> int:
    start, end = row.day("开始日"), row.day("到期日")
    return round((end - start).days / _YEAR) if start and end else 1
