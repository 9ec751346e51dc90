"""Finds the ledger entries that name a project or a contract, and cites those that the clerk confirms.

A *thing* is a row of an item with ``things``; 「（项目 2026-02）」 in a summary puts the entry on its page.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal

from generator._internal.diff.text_table import cell_number
from generator._internal.formats.cells.normalise_label import normalise_label
from generator._internal.importer.recognise.parsed_table import ParsedTable
from generator._internal.importer.recognise.rows.row_records import Record
from generator._internal.model.item import DisclosureItem
from generator._internal.model.resource import Package
from generator._internal.model.table import Table
from generator._internal.system.lazy_regex import lazy_regex

# A summary may leave these words out of a name.
_GENERAL_ENDING = lazy_regex("(?:建设|工程|项目|承包|租赁|合同|协议)+$")
_CITABLE_KEY = lazy_regex("[A-Za-z0-9-]+")
_CITATION = lazy_regex(r"（\w+ [A-Za-z0-9-]+）")
_SHORTEST_NAME = 3
# File, sheet and ``LinkOffer.name``.
LinkKey = tuple[str, str, str]


@dataclass(frozen=True, slots=True)
class CitableThing:
    """A thing with the ``word`` by which texts cite its kind: 项目, 合同."""

    word: str
    key: str
    title: str

    @property
    def citation(self) -> str:
        """Return what a text ends with to refer to this thing."""
        return f"（{self.word} {self.key}）"


@dataclass(frozen=True, slots=True)
class LinkOffer:
    """An entry as the sheet has it, a thing that it names, and the clerk's answer if there is one.

    A link that ``is_published`` counts as accepted until she says otherwise.
    """

    record: Record
    thing: CitableThing
    is_accepted: bool | None = None
    is_published: bool = False

    @property
    def name(self) -> str:
        """Return how a form names this offer within its sheet."""
        return f"{self.record.row + 1}.{self.record.block} {self.thing.word} {self.thing.key}"

    def is_of(self, record: Record) -> bool:
        """Return whether this offer is about the entry that ``record`` was made from."""
        return _place(record) == _place(self.record)


def citable_things(
    ledger: ParsedTable, package: Package, drafts: Iterable[ParsedTable]
) -> list[CitableThing]:
    """Return the things listed since the year before a ledger's, stored or among ``drafts``, newest first."""
    tables: list[tuple[DisclosureItem, Mapping[str, Sequence[str]]]] = [
        (resource.item, resource.table.texts)
        for resource in package.resources
        if not resource.is_held_back and resource.period.end.year >= ledger.period.end.year - 1
    ]
    for draft in (draft for draft in drafts if draft.village == ledger.village):
        names = (column.name for column in draft.item.schema.fields)
        tables.append(
            (draft.item, {name: [record.cells[name] for record in draft.records] for name in names})
        )
    things = {}
    for item, texts in tables:
        if item.things is not None and item.things.cited and not item.is_private:
            titles = texts.get(item.schema.name_of("lead") or "", ())
            for key, title in zip(texts.get(item.things.key, ()), titles, strict=False):
                if _CITABLE_KEY.fullmatch(key):
                    things[item.things.cited, key] = CitableThing(item.things.cited, key, title)
    return list(reversed(things.values()))


def with_citations(
    draft: ParsedTable,
    things: Sequence[CitableThing],
    answers: Mapping[LinkKey, bool],
    published: Table | None = None,
) -> tuple[ParsedTable, tuple[LinkOffer, ...]]:
    """Return a ledger with the accepted citations in its summaries, and all offers, answered or not.

    ``published`` is the table that it corrects.
    """
    lead = draft.item.schema.name_of("lead")
    if lead is None or not things:
        return draft, ()
    longest = draft.item.schema.field_named(lead).constraints.get("maxLength")
    names = [(thing, _names_of(thing)) for thing in things]
    records, offers = [], []
    for record in draft.records:
        summary = record.cells[lead]
        for offer in () if record.is_opening else _offers(record, summary, names):
            cited = summary + offer.thing.citation
            if _cites_kind(summary, offer.thing) or (longest and len(cited) > longest):
                continue
            is_published = published is not None and _is_cited_in(published, offer, draft.records, lead)
            is_accepted = answers.get((record.file, record.sheet, offer.name), is_published or None)
            offers.append(replace(offer, is_accepted=is_accepted, is_published=is_published))
            summary = cited if is_accepted else summary
        is_same = summary == record.cells[lead]
        records.append(record if is_same else replace(record, cells={**record.cells, lead: summary}))
    return replace(draft, records=tuple(records)), tuple(offers)


def _is_cited_in(published: Table, offer: LinkOffer, records: Sequence[Record], lead: str) -> bool:
    """Return whether the published entry that an offer's entry stands for cites the thing.

    It has the same day and summary. Of several, it is the one with the same amounts, else the one that no
    other of ``records`` stands for. Where that leaves a choice, all of them must cite the thing.
    """
    day = published.schema.name_of("date") or ""
    money = [name for role in ("income", "expense") if (name := published.schema.name_of(role))]

    def entry(cells: Mapping[str, str]) -> tuple[str | None, str]:
        return cells.get(day), _CITATION.sub("", cells.get(lead, ""))

    def amounts(cells: Mapping[str, str]) -> list[Decimal]:
        return [cell_number(cells.get(name, "")) for name in money]

    own, texts = offer.record.cells, published.texts
    rows = (
        {name: column[index] for name, column in texts.items()}
        for index, date in enumerate(texts.get(day, ()))
        if date == own.get(day)
    )
    old = [row for row in rows if entry(row) == entry(own)]
    new = [record for record in records if entry(record.cells) == entry(own)] if old else []
    same = [row for row in old if amounts(row) == amounts(own)]
    twins = [record for record in new if amounts(record.cells) == amounts(own)]
    if same and len(same) == len(twins):
        # Only their order tells equal payments apart.
        same = [row for row, record in zip(same, twins, strict=True) if offer.is_of(record)]
    left = [row for row in old if all(amounts(row) != amounts(record.cells) for record in new)]
    candidates = same or left or old
    return bool(candidates) and all(offer.thing.citation in row[lead] for row in candidates)


def _names_of(thing: CitableThing) -> tuple[str, ...]:
    title = normalise_label(thing.title)
    short = _GENERAL_ENDING.sub("", title)
    names = (short if len(short) >= _SHORTEST_NAME else title, normalise_label(thing.word + thing.key))
    return tuple(name for name in names if len(name) >= _SHORTEST_NAME)


def _offers(
    record: Record, summary: str, names: Iterable[tuple[CitableThing, tuple[str, ...]]]
) -> Iterator[LinkOffer]:
    text = normalise_label(summary)
    return (LinkOffer(record, thing) for thing, called in names if any(name in text for name in called))


def _cites_kind(summary: str, thing: CitableThing) -> bool:
    return re.search(rf"[（(]{re.escape(thing.word)} ?{_CITABLE_KEY.pattern}[）)]", summary) is not None


def _place(record: Record) -> tuple[str, str, int, int]:
    return record.file, record.sheet, record.row, record.block
