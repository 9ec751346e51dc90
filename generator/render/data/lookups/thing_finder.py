"""Groups rows from different tables that are about one subject (a "thing"), such as a road.

A thing's "key" is its number in its own table, such as 2026-02 for a project. Other tables cite it by that
key.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from functools import cached_property
from itertools import pairwise
from typing import Any, NamedTuple, TypeAlias

from generator.check.arithmetic.cross_table import CrossTotal, Reference
from generator.check.cross_checks.newest_rows import is_same_thing
from generator.check.phrases.wording import are_apart
from generator.core.values.item import DisclosureItem, ThingRule
from generator.core.values.period import Period
from generator.core.values.resource import Resource, without_lists
from generator.core.values.spoken_references import is_sayable, row_references
from generator.core.values.table import Table
from generator.render.parts.number_text import in_unit, plain_amount
from generator.subjects.finance.citations import citation_pattern, read_refs, written_citations
from generator.subjects.finance.rows import Row

# The permanent identity of a thing: its item, and its key within that item.
ThingId: TypeAlias = tuple[str, str]
# The unfinished states: not started, under construction, suspended, and (of a contract) running.
_OPEN = ("未开工", "施工中", "停工", "执行中")


@dataclass(frozen=True, slots=True)
class ThingMention:
    """A row, or the header of a document, that concerns a thing; ``row`` is its key on the page."""

    resource: Resource
    table: Table
    index: int
    row: str

    def cell(self, name: str | None) -> Any:
        """Return the typed cell of the column ``name``; None where there is no such column."""
        return self.table.column(name)[self.index] if name and name in self.table.values else None

    @property
    def is_owed(self) -> bool:
        """Return whether the row has a balance of its own that is not zero; a ledger's is its account's."""
        return self.table.schema.rows.accounts is None and bool(self.text("balance"))

    def goes_on_in(self, later: ThingMention) -> bool:
        """Return whether a row of a later table is about the same thing."""
        return is_same_thing(
            Row(self.resource, self.table, self.index), Row(later.resource, later.table, later.index)
        )

    def whole_column(self, rule: ThingRule) -> str:
        """Return the column of which ``rule.done`` is a share in this row."""
        return rule.of if self.cell(rule.final) is None else rule.final

    def text(self, role: str) -> str:
        """Return the words of the column that plays ``role``, "" where there are none."""
        return str(self.value(role) or "")

    def value(self, role: str) -> Any:
        """Return the typed cell of the column that plays ``role``; None where there is no such column."""
        return self.cell(self.table.schema.name_of(role))

    def figure(self, name: str) -> str:
        """Return the number in the column ``name`` with its unit; "" if the cell holds no number."""
        number = self.cell(name)
        if not isinstance(number, Decimal | int):
            return ""
        return in_unit(plain_amount(Decimal(number)), self.table.schema.field_named(name).unit)


class Thing(NamedTuple):
    """One subject: the rows that define it (``own``), oldest first, and those that cite it (``others``)."""

    id: ThingId
    own: tuple[ThingMention, ...]
    others: tuple[ThingMention, ...]

    @property
    def newest(self) -> ThingMention:
        """Return the row with the thing's current status."""
        return self.own[-1]

    @property
    def rule(self) -> ThingRule:
        """Return the ``things`` rule of the thing's item."""
        rule = self.newest.resource.item.things
        assert rule is not None  # only rows of such items are ``own``
        return rule

    @property
    def key(self) -> str:
        """Return the key as the tables write it; ``id`` adds a year if a later thing has taken it."""
        return self.newest.table.texts[self.rule.key][self.newest.index]

    @property
    def title(self) -> str:
        """Return the thing's name, or its key if it has no name."""
        return self.newest.text("lead") or self.key

    def last_before(self, period: Period) -> ThingMention | None:
        """Return the thing's last row before ``period``, if no table of that period has one."""
        earlier = [mention for mention in self.own if mention.resource.period.start <= period.end]
        return earlier[-1] if earlier and earlier[-1].resource.period.start < period.start else None


class Things:
    """An index of the subjects in a village's public tables; lists of persons are ignored."""

    def __init__(self, resources: Iterable[Resource], tables: Mapping[str, Table]) -> None:
        # A thing's payments are added up and compared with its price in yuan.
        public = [resource for resource in without_lists(resources) if not resource.item.schema.currency]
        self._public_tables = [
            (resource, tables[resource.path]) for resource in public if resource.path in tables
        ]
        self._held_back = [
            resource for resource in public if resource.is_held_back and resource.item.things is not None
        ]

    @cached_property
    def _by_key(self) -> Mapping[ThingId, Mapping[ThingId, Sequence[ThingMention]]]:
        """Return the rows of each thing that has had a key, oldest first."""
        defining_rows: dict[ThingId, list[ThingMention]] = {}
        for resource, table in self._public_tables:
            rule = resource.item.things
            if rule is not None:
                for entry, key in zip(_entries(resource, table), table.texts.get(rule.key, ()), strict=False):
                    if key:
                        defining_rows.setdefault((resource.item.name, key), []).append(entry)
        return {key: _told_apart(key, entries) for key, entries in defining_rows.items()}

    def _meant(self, key: ThingId, year: int, text: str = "") -> ThingId:
        """Return the thing with ``key`` that ``text`` names, or else the one that had the key in ``year``."""
        things = self._by_key.get(key, {})
        if len(things) < 2:
            return key
        begun = [thing_id for thing_id, rows in things.items() if rows[0].resource.period.end.year <= year]
        names = {thing_id: rows[-1].text("lead") for thing_id, rows in things.items()}
        named = [
            thing_id
            for thing_id, name in names.items()
            if name and name in text and not are_apart(name, text)
        ]
        if len(named) == 1:
            return named[0]
        return begun[-1] if begun else next(iter(things))

    def in_year(self, key: ThingId, year: int) -> Thing | None:
        """Return the thing that an item's table of ``year`` lists under a key."""
        return self.by_id.get(self._meant(key, year))

    @cached_property
    def by_id(self) -> Mapping[ThingId, Thing]:
        """Return each thing by its item and key, in order of the first row with that key."""
        defining_rows = {
            thing_id: rows for things in self._by_key.values() for thing_id, rows in things.items()
        }
        citing_rows: dict[ThingId, list[ThingMention]] = {}
        if defining_rows:
            for resource, table in self._public_tables:
                cited: dict[ThingId, list[ThingMention]] = {}
                # A meeting's decisions on a thing replace the mention in the head of its minutes.
                for linked_table in (
                    table,
                    *(part for part in resource.parts.values() if part.schema.name_of("link")),
                ):
                    cited |= self._citing_rows(resource, linked_table)
                for thing, entries in cited.items():
                    citing_rows.setdefault(thing, []).extend(entries)
        return {
            thing: Thing(thing, tuple(entries), tuple(citing_rows.get(thing, ())))
            for thing, entries in defining_rows.items()
        }

    def _citing_rows(self, resource: Resource, table: Table) -> dict[ThingId, list[ThingMention]]:
        citations = sorted({(thing, index) for _column, index, thing in self._citations(resource, table)})
        entries = list(_entries(resource, table)) if citations else []
        rows = dict[ThingId, list[ThingMention]]()
        for thing, index in citations:
            rows.setdefault(thing, []).append(entries[index])
        return rows

    @cached_property
    def by_row(self) -> Mapping[tuple[str, int], Sequence[Thing]]:
        """Return the things that a row names, by its record's path and its index."""
        things: dict[tuple[str, int], list[Thing]] = {}
        for thing in self.by_id.values():
            for entry in thing.others:
                things.setdefault((entry.resource.path, entry.index), []).append(thing)
        return things

    def cited_by(self, entry: ThingMention) -> Sequence[Thing]:
        """Return the things that a table's row cites."""
        return self.by_row.get((entry.resource.path, entry.index), ())

    def left_open(self, thing: Thing, period: Period) -> ThingMention | None:
        """Return a thing's last row before ``period``, if it is unfinished and no later row continues it."""
        entry = thing.last_before(period)
        if entry is None or not thing.rule.now or entry.cell(thing.rule.now[0]) not in _OPEN:
            return None
        record, term = entry.resource, entry.resource.item.in_force
        # An expired lease may be let again to anybody, so any later row of that name continues it.
        has_run_out = term is not None and (entry.cell(term.last) or date.max) < period.start
        for later in self._by_name.get((record.item.name, entry.text("lead")), ()):
            is_between = record.period < later.resource.period and later.resource.period.start <= period.end
            if is_between and (has_run_out or entry.goes_on_in(later)):
                return None
        return entry

    @cached_property
    def _by_name(self) -> Mapping[tuple[str, str], Sequence[ThingMention]]:
        rows: dict[tuple[str, str], list[ThingMention]] = {}
        for entry in (entry for thing in self.by_id.values() for entry in thing.own):
            if name := entry.text("lead"):
                rows.setdefault((entry.resource.item.name, name), []).append(entry)
        return rows

    @property
    def held(self) -> Iterator[tuple[ThingId, Resource]]:
        """Yield the things that only held-back tables list, so that their addresses keep working."""
        for resource in self._held_back:
            column = resource.item.things.key if resource.item.things is not None else ""
            for key in dict.fromkeys(resource.table.texts.get(column, ())):
                if key and (resource.item.name, key) not in self.by_id:
                    yield (resource.item.name, key), resource

    def named_in(self, resource: Resource, table: Table) -> Iterator[tuple[str, int, Thing]]:
        """Yield column, row and thing where a cell of ``table`` names one by its key."""
        if not self.by_id:
            return
        for column, index, thing in self._citations(resource, table):
            if thing in self.by_id:
                yield column, index, self.by_id[thing]

    def label_and_thing(self, text: str) -> tuple[str, Thing | None]:
        """Return ``text`` without its bracketed citations of things, and the first thing cited."""
        label = text
        things = []
        if self._item_by_word:
            for citation in written_citations(text, tuple(self._item_by_word)):
                key = (self._item_by_word[citation.word], citation.key)
                thing = self.by_id.get(key)
                # （合同 已到期）, "(contract expired)", cites nothing, and "(project 2026)" may be prose.
                if thing is not None or (is_sayable(citation.key) and citation.word in citation.text):
                    label = label.replace(citation.text, "").strip()
                    # Without a year, a key that several things have had proves none of them.
                    things.append(thing if len(self._by_key.get(key, ())) == 1 else None)
        return label, things[0] if things else None

    @cached_property
    def _item_by_word(self) -> Mapping[str, str]:
        """Return the name of each item with things, by the word with which texts cite them."""
        items = {resource.item.name: resource.item for resource, _table in self._public_tables}
        return {item.things.cited: name for name, item in items.items() if item.things and item.things.cited}

    def _citations(self, resource: Resource, table: Table) -> Iterator[tuple[str, int, ThingId]]:
        for column, index, key in self._cited_keys(resource.item, table):
            yield column, index, self._meant(key, resource.period.end.year, table.texts[column][index])

    def _cited_keys(self, item: DisclosureItem, table: Table) -> Iterator[tuple[str, int, ThingId]]:
        for rule in item.rules(Reference):
            if rule.part or rule.other_part or not self._is_key(rule.item, rule.to):
                continue
            for index, text in enumerate(table.texts.get(rule.column, ())):
                yield rule.column, index, (rule.item, text)
        # A summary table cites a thing only to explain a total of many things.
        if not self._item_by_word or item.has_check(CrossTotal):
            return
        column = table.schema.name_of("link") or ""
        links = {index: read_refs(cell) for index, cell in enumerate(table.texts.get(column, ())) if cell}
        for index, refs in links.items():
            for ref in refs:
                items = (name for word, name in self._item_by_word.items() if ref.word in ("", word))
                if len(keys := [(name, ref.key) for name in items if (name, ref.key) in self._by_key]) == 1:
                    yield column, index, keys[0]
        words = tuple(self._item_by_word)
        pattern = citation_pattern(words)
        for field in table.schema.fields:
            texts = table.texts.get(field.name, ())
            if field.type != "string" or "enum" in field.constraints or not pattern.search("\n".join(texts)):
                continue
            for index, text in enumerate(texts):
                for citation in written_citations(text, words):
                    # The column of links overrules a citation of the same kind in the text.
                    if all(ref.word != citation.word for ref in links.get(index, ())):
                        yield field.name, index, (self._item_by_word[citation.word], citation.key)

    def _is_key(self, item: str, column: str) -> bool:
        rules = (
            resource.item.things for resource, _table in self._public_tables if resource.item.name == item
        )
        return any(rule is not None and rule.key == column for rule in rules)


def _told_apart(key: ThingId, entries: Sequence[ThingMention]) -> dict[ThingId, list[ThingMention]]:
    """Split the rows of a key where a new year gives it to something else; the newest keeps the bare key."""
    runs = [[entries[0]]]
    for before, entry in pairwise(entries):
        is_new_year = entry.resource.period.end.year != before.resource.period.end.year
        if is_new_year and not before.goes_on_in(entry):
            runs.append([])
        runs[-1].append(entry)
    earlier = {(key[0], f"{key[1]}@{run[0].resource.period.end.year}"): run for run in runs[:-1]}
    return {**earlier, key: runs[-1]}


def _entries(resource: Resource, table: Table) -> Iterator[ThingMention]:
    keys = [""] * len(table) if resource.item.is_document else row_references(table)
    for index, key in enumerate(keys):
        yield ThingMention(resource, table, index, key)
