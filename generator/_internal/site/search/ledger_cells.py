"""Tells the search page how to add up a year's ledger rows as they stand in the index."""

from __future__ import annotations

from generator._internal.model.table import ZERO
from generator._internal.site.answers.answer import Answer
from generator._internal.site.answers.ledger_answers import ledgers_of_year, year_remarks
from generator._internal.site.search.search_text import cell_roles
from generator._internal.site.village_data import VillageData
from generator._internal.site.year.passing_money import entries_in, money_of

_FIRST_CELLS = ["date", "lead", "income", "expense"]
_FEN = 100


def ledger_cells(village_data: VillageData, year: Answer) -> dict[str, object] | None:
    """Return the ledgers behind the answer on a ``year``; None if their lines do not begin alike.

    Each of ``pages`` has its address, the cell of its entity, the rows that are no income or spending, and
    those that may have been given back. The page adds nothing up unless all its rows give ``fen``.
    """
    counted, held = ledgers_of_year(village_data, year.item, year.end.year)
    refunded = {place for refund in money_of(village_data, year.item).refunds for place in refund.shares}
    pages, sums = [], [ZERO, ZERO]
    for resource in counted:
        table = village_data.tables.get(resource.path)
        roles = cell_roles(table) if table is not None else []
        if roles[: len(_FIRST_CELLS)] != _FIRST_CELLS:
            return None
        entries = village_data.once(entries_in, resource)
        for entry in entries:
            sums[not entry.is_income] += entry.amount
        skipped = set(range(len(resource.table))).difference(entry.row.index for entry in entries)
        pages.append(
            (
                village_data.resource_url(resource).removeprefix(village_data.url),
                roles.index("entity") if "entity" in roles else -1,
                sorted(skipped),
                sorted(row for path, row in refunded if path == resource.path),
            )
        )
    remarks = year_remarks(village_data, counted, held)
    return {"pages": pages, "fen": [int(_FEN * one) for one in sums], "remarks": remarks}
