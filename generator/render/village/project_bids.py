"""The bids for a project, from the tenders that are linked to it.

The code reads these Chinese names of the tender's schema: 报价 (the list of bids, and a bid's price),
是否合格 (whether it qualified; 不合格 is "no"), 原因 (the reason) and 结果 (the result; 中选 is "chosen").
开标日 is the project's column for the date on which the bids were opened.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from generator.core.language import _, translate_term
from generator.core.values.resource import Resource
from generator.render.answers.documents import dated_title, head_cell, title_notes
from generator.render.data.lookups.thing_finder import Thing, ThingMention
from generator.render.data.village_data import VillageData


class Bid(NamedTuple):
    """One bid. ``note`` says whether it was disqualified, and quotes the recorded reason."""

    bidder: str
    figure: str
    is_chosen: bool
    note: str


class Tender(NamedTuple):
    """A tender with its bids, the chosen one first."""

    title: str
    url: str
    bids: tuple[Bid, ...]
    # Warnings, such as that a later notice changed the tender.
    notes: tuple[str, ...]


def tenders_of(village_data: VillageData, project: Thing) -> Iterator[Tender]:
    """Yield the project's published tenders that list their bids, oldest first."""
    for tender in village_data.items.get("tenders", ()):
        table = tender.parts.get("报价")
        if table and tender.path in village_data.tables and _is_for(village_data, tender, project):
            bids = [_bid(ThingMention(tender, table, index, "")) for index in range(len(table))]
            bids.sort(key=lambda bid: not bid.is_chosen)
            notes = tuple(title_notes(village_data, tender))
            yield Tender(dated_title(tender), village_data.resource_url(tender), tuple(bids), notes)


def _is_for(village_data: VillageData, tender: Resource, project: Thing) -> bool:
    """Return whether the tender cites the project, or the project's row cites the tender by its date."""
    if cited := village_data.things.by_row.get((tender.path, 0)):
        return any(thing.id == project.id for thing in cited)
    # Several tenders may be opened on one date, so the name must match too.
    is_same_date = head_cell(tender, "date") == project.newest.cell("开标日")
    return bool(is_same_date and head_cell(tender, "lead") == project.title)


def _bid(row: ThingMention) -> Bid:
    verdict = translate_term("不合格") if row.cell("是否合格") == "不合格" else ""
    note = _(": ").join(filter(None, (verdict, row.cell("原因"))))
    return Bid(row.text("lead"), row.figure("报价"), row.cell("结果") == "中选", note)
