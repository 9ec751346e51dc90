"""Joins each tender by which the village lets or sells with the contracts that followed.

See ``projects`` for the columns of a tender, and ``land/leases`` for those of a contract.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from generator.audit.flags.works.projects import is_letting
from generator.check.cross_checks.newest_rows import newest_rows
from generator.check.cross_checks.sameness import same_party
from generator.check.cross_checks.village_books import Books
from generator.check.phrases.wording import names_matter
from generator.core.values.table import ZERO
from generator.subjects.finance.rows import Row

_YEAR = 365


class Auction(NamedTuple):
    """A tender by which the village lets or sells, with the contracts of the following year."""

    tender: Row
    price: Decimal
    opened: date
    leases: list[Row]  # the winner's contracts
    others: list[Row]  # other people's contracts for a property with a similar name


def auctions_of(books: Books) -> Sequence[Auction]:
    """Return the auctions; ask through ``books.once``."""
    auctions = []
    for tender in filter(is_letting, books.rows("tenders")):
        opened = tender.day("开标日") or tender.resource.period.end
        auction = Auction(tender, tender.number("中选价") or ZERO, opened, [], [])
        auctions.append(auction)
        for row in newest_rows(books, "contracts"):
            signed = row.day("签订日") or row.day("开始日")
            if signed and not 0 <= (signed - opened).days <= _YEAR:
                continue
            if same_party(row.text("承包方"), tender.text("中选单位")):
                auction.leases.append(row)
            elif signed and names_matter(tender.text("项目"), row.role("lead")):
                auction.others.append(row)
    # Another person's contract is in order if it results from a different auction.
    won = {row for auction in auctions for row in auction.leases}
    return [sale._replace(others=[row for row in sale.others if row not in won]) for sale in auctions]


def yearly_rent(leases: Sequence[Row]) -> Decimal:
    """Return what ``leases`` bring in a year."""
    return sum((row.number("年租金") or ZERO for row in leases), ZERO)


def whole_rent(leases: Sequence[Row]) -> Decimal:
    """Return what ``leases`` bring in their terms."""
    return sum((row.number("合同总额") or yearly_rent([row]) * _years(row) for row in leases), ZERO)


def _years(row: Row) -> int:
    start = row.day("开始日")
    end = row.day("到期日")
    return round((end - start).days / _YEAR) if start and end else 1
