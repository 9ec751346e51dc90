"""Holds the dividend that the ledger paid to each group against that group's share in the plan."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from generator._internal.audit.flags.payments.likeness import total_of
from generator._internal.checks.books.linking.links import Link
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import places_of
from generator._internal.model.table import ZERO


def beyond_shares(books: Books, link: Link) -> Iterator[tuple[Row, list[LedgerEntry], Decimal]]:
    """Yield each group's row with the entries that name it alone, and by how much they exceed its share."""
    plan = link.stated.row
    groups = _groups_of(books, plan)
    paid: dict[Row, list[LedgerEntry]] = {}
    for entry in (one for one in link.all_entries if one not in link.shared and one not in link.mixed):
        text = f"{entry.summary}，{parties_of(books, entry).payee}"
        named = [row for row in groups if _names(text, row.text("组"))]
        if len(named) == 1 and len(places_of(text)) <= 1:
            paid.setdefault(named[0], []).append(entry)
    for row, entries in paid.items():
        # The plan does not say to which group its other distributions go.
        yield (
            row,
            entries,
            total_of(entries) - (row.number("金额") or ZERO) - (plan.number("其他分配") or ZERO),
        )


def shares_named(books: Books, link: Link, entry: LedgerEntry) -> list[Decimal]:
    """Return the shares in the plan of the groups that an entry names."""
    groups = _groups_of(books, link.stated.row)
    return [row.number("金额") or ZERO for row in groups if _names(entry.summary, row.text("组"))]


def _groups_of(books: Books, plan: Row) -> list[Row]:
    return [row for row in books.rows("distribution", "各组分配") if row.resource is plan.resource]


def _names(text: str, group: str) -> bool:
    return places_of(group) <= places_of(text) if places_of(group) else group in text
