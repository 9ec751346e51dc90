"""Suggests links from ledger entries to *things* (projects and contracts) and meetings, and applies them.

Under a schema without the column 关联 (link), a thing is cited in the summary: 「（项目 2026-02）」.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from generator.check.cross_checks.links import links_of
from generator.check.cross_checks.meetings import meetings_of
from generator.check.cross_checks.things import things_of
from generator.check.cross_checks.village_books import Books
from generator.core.language.languages import ENGLISH
from generator.importer.links.link_choices import MEETING, LinkChoice, is_worth_asking, link_choices
from generator.importer.recognise.answers.saved_answers import ItemAnswers
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.recognise.published_rows import Cells, added_citations, agreed, rows_like
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.grids.row_data.row_answers import wording_of
from generator.read.grids.row_data.row_records import Record
from generator.read.registers.mapping_file import schema_name
from generator.subjects.finance.citations import bracketed_refs, link_cell, read_refs, without_citation
from generator.subjects.finance.rows import LedgerEntry

# File, sheet and ``LinkOffer.name_of`` a choice.
LinkKey = tuple[str, str, str]
MOST_QUESTIONS = 3
_ROLES = ("link", "meeting")
# How answers.yaml spells the topic of each role, and the answer "none of these".
_TOPICS = {"link": "关联", "meeting": MEETING}
_NONE = "无"


@dataclass(frozen=True, slots=True)
class LinkOffer:
    """An entry as the sheet has it, what it may belong to, and the clerk's answer if there is one.


    An accepted choice comes first. An answer that ``is_earlier`` was published or remembered, and applies
    until the clerk changes it. An unanswered offer may mix things and meetings; an answered one has one kind.
    """

    record: Record
    choices: tuple[LinkChoice, ...]
    is_accepted: bool | None = None
    is_earlier: bool = False

    @property
    def choice(self) -> LinkChoice:
        """Return the accepted choice, or else the likeliest."""
        return self.choices[0]

    def name_of(self, choice: LinkChoice) -> str:
        """Return how a form names a choice within its sheet."""
        return f"{self.record.row + 1}.{self.record.block} {choice.name}"

    def key_of(self, choice: LinkChoice) -> LinkKey:
        """Return the key of an answer about a choice."""
        return self.record.file, self.record.sheet, self.name_of(choice)

    def is_of(self, record: Record) -> bool:
        """Return whether this offer is about the entry that ``record`` was made from."""
        offered = self.record
        is_same_sheet = offered.file == record.file and offered.sheet == record.sheet
        return is_same_sheet and offered.row == record.row and offered.block == record.block

    def answered(self, name: str | None, *, is_earlier: bool = False) -> LinkOffer:
        """Return the offer with the choice called ``name``, or with none; as it is for any other name."""
        choices = tuple(sorted(self.choices, key=lambda choice: choice.name != name))
        is_known = name in (_NONE, choices[0].name)
        return LinkOffer(self.record, choices, name != _NONE, is_earlier) if is_known else self


def with_published_links(draft: ParsedTable, published: Mapping[str, Sequence[Cells]]) -> ParsedTable:
    """Return a ledger with the links that its entries are ``published`` with, and that its sheet lacks."""
    schema = draft.item.schema
    day = schema.name_of("date") or ""
    lead = schema.name_of("lead") or ""
    columns = [name for name in map(schema.name_of, _ROLES) if name]
    by_day: dict[str, list[Record]] = {}
    for record in draft.records:
        by_day.setdefault(record.cells.get(day, ""), []).append(record)
    records = []
    for record in draft.records:
        when = record.cells.get(day, "")
        rows = rows_like(record, published.get(when, ()), schema, by_day[when])
        kept = {}
        for name in columns:
            if record.cells[name]:
                continue
            if cell := agreed(row.get(name, "") for row in rows):
                kept[name] = cell
        summary = agreed(row[lead] for row in rows)
        if summary and summary.startswith((f"{record.cells[lead]}（", f"{record.cells[lead]} (")):
            kept[lead] = summary
        records.append(replace(record, cells={**record.cells, **kept}) if kept else record)
    return replace(draft, records=tuple(records))


@dataclass(frozen=True, slots=True)
class LinkQuestions:
    """Links the entries of an imported ledger to things and meetings."""

    draft: ParsedTable
    sheet: Sequence[Record]  # the draft's entries as the clerk wrote them
    books: Books  # the village's records, including the draft
    answers: Mapping[LinkKey, bool]  # those of this upload
    remembered: ItemAnswers
    published: Mapping[str, Sequence[Cells]]  # the rows that the draft corrects, by date

    def settle(self) -> tuple[ParsedTable, tuple[LinkOffer, ...]]:
        """Return the ledger with the accepted links, and all offers, answered or not."""
        records = list(self.draft.records)
        offers = []
        asked = 0
        learnt: dict[tuple[str, str], str] = {}
        entries = [
            draft_entry
            for draft_entry in self.books.ledger.entries
            if draft_entry.row.resource.stem == self.draft.stem
        ]
        for entry in sorted(entries, key=lambda ledger_entry: -ledger_entry.amount):
            index = entry.row.index
            kept = list(self._kept(entry))
            for offer in kept:
                offers.append(offer.answered(self._answer(offer), is_earlier=True))
                if not offers[-1].is_accepted:
                    records[index] = self._without(records[index], offer.choice)
            if not (choices := self._recalled(entry, self._choices(entry))):
                continue
            answered = list(self._answered(entry, choices, learnt))
            is_known = kept or (answered and answered[0].is_earlier)
            if not is_known and asked < MOST_QUESTIONS and is_worth_asking(self.books, entry):
                asked += 1
                if not answered:
                    offers.append(LinkOffer(self.sheet[index], choices))
            for offer in answered:
                offers.append(offer)
                if offer.is_accepted:
                    records[index] = self._with(records[index], offer.choice)
        for key, answer in learnt.items():
            self.remembered.learn(*key, answer)
        offers.sort(key=lambda offer: offer.record.row)
        return self._categorised(entries, records), tuple(offers)

    def _categorised(self, entries: Sequence[LedgerEntry], records: list[Record]) -> ParsedTable:
        """Return the ledger of ``records``, in which a link decides a category that nobody has stated."""
        column = self._column("category")
        for entry in entries:
            record = records[entry.row.index]
            cell = record.cells.get(self._column("link"))
            refs = read_refs(cell) if cell else bracketed_refs(record.cells[self._column("lead")])
            if not (refs and column in record.left_to_link) or self._is_published(record):
                continue
            things = things_of(self.books).meant(refs, entry.day)
            category = agreed(thing.category for thing in things if thing.is_booked_as(entry, entry.category))
            side = "income" if entry.is_income else "expense"
            if category in self.draft.item.category_rules.suggested.get(side, ()):
                cells = {**record.cells, column: category}
                records[entry.row.index] = replace(record, cells=cells, inferred=record.inferred - {column})
        return replace(self.draft, records=tuple(records))

    def _recalled(self, entry: LedgerEntry, choices: tuple[LinkChoice, ...]) -> tuple[LinkChoice, ...]:
        """Mark the thing that the clerk picked earlier, if no other fits better, and its meeting."""
        picked = self.remembered.saved.get(_TOPICS["link"], {}).values()
        evidence = links_of(self.books)[entry].evidence
        best = max(evidence.values(), default=0)
        name = agreed(
            str(thing.ref) for thing in evidence if evidence[thing] == best and str(thing.ref) in picked
        )
        names = (name, self.remembered.answer(MEETING, name))
        return tuple(choice._replace(is_remembered=choice.name in names) for choice in choices)

    def _answered(
        self, entry: LedgerEntry, choices: Sequence[LinkChoice], learnt: dict[tuple[str, str], str]
    ) -> Iterator[LinkOffer]:
        """Yield what is answered of an entry's thing and of its meeting; add new answers to ``learnt``."""
        is_named = choices[0].is_likely and choices[0].role == "link"
        # ``wording_of`` drops figures, so 1 号门面 and 2 号门面 need the choice or the amount to differ.
        subject = f"{wording_of(entry.summary)}|{choices[0].name if is_named else entry.amount}"
        for role, topic in _TOPICS.items():
            offer = LinkOffer(
                self.sheet[entry.row.index], tuple(choice for choice in choices if choice.role == role)
            )
            if not offer.choices:
                continue
            if not self._is_published(self.draft.records[entry.row.index]):
                offer = offer.answered(self.remembered.answer(topic, subject), is_earlier=True)
            if answer := self._answer(offer):
                offer = offer.answered(answer)
                learnt[topic, subject] = answer
            if offer.is_accepted is not None:
                yield offer
            if offer.is_accepted and not offer.choice.has_meeting:
                # The answer about the meeting also applies to the thing's later payments, in any wording.
                subject = offer.choice.name

    @property
    def _language(self) -> str:
        return self.books.config.settings.language

    def _column(self, role: str) -> str:
        return self.draft.item.schema.name_of(role) or ""

    def _is_published(self, record: Record) -> bool:
        rows = self.published.get(record.cells[self._column("date")], ())
        return bool(rows_like(record, rows, self.draft.item.schema))

    def _choices(self, entry: LedgerEntry) -> tuple[LinkChoice, ...]:
        """Return the choices that the schema has a place for."""
        longest = self.draft.item.schema.field_named(self._column("lead")).constraints.get("maxLength")

        def is_citable(choice: LinkChoice) -> bool:
            cited = choice.ref.citation_in(self._language)
            is_too_long = longest and len(entry.summary + cited) > longest
            return bool(self.books.citations(cited)) and not is_too_long

        return tuple(
            choice
            for choice in link_choices(self.books, entry)
            if self._column(choice.role) or is_citable(choice)
        )

    def _kept(self, entry: LedgerEntry) -> Iterator[LinkOffer]:
        """Yield an accepted offer for each link that an entry has from its published version."""
        written = self.sheet[entry.row.index]
        link, meeting = (
            "" if written.cells.get(self._column(role)) else entry.row.role(role) for role in _ROLES
        )
        names = (citation.strip(" ()（）") for citation in added_citations(entry.summary))
        cited = [name for name in names if name not in written.cells[self._column("lead")]]
        choices = []
        # A link whose target does not exist is offered too, so that the clerk can remove it.
        for ref in read_refs(link or ";".join(cited)):
            titles = (thing.name for thing in things_of(self.books).named(ref, entry.day))
            choices.append(LinkChoice(*ref, next(titles, ref.key)))
        if meeting:
            titles = (
                f"{named_meeting.day} {named_meeting.title}"
                for named_meeting in meetings_of(self.books).named(meeting, entry.day)
            )
            choices.append(LinkChoice(MEETING, meeting, next(titles, meeting)))
        return (LinkOffer(written, (choice,), is_accepted=True, is_earlier=True) for choice in choices)

    def _answer(self, offer: LinkOffer) -> str | None:
        """Return the name of what the clerk chose in this import, at the desk or with --map."""
        summary = normalise_label(offer.record.cells[self._column("lead")])
        given = {
            (schema_name(column, Vocabulary(self.draft.item.schema)), normalise_label(cell))
            for (column, text), cell in self.remembered.given.items()
            if normalise_label(text) == summary
        }
        for choice in offer.choices:
            cells = {(self._column(choice.role), normalise_label(choice.cell(tag))) for tag in ("", ENGLISH)}
            if self.answers.get(offer.key_of(choice)) or not cells.isdisjoint(given):
                return choice.name
        is_refused = any(
            offer.key_of(choice) in self.answers or (self._column(choice.role), word) in given
            for choice in offer.choices
            for word in (_NONE, "none", "None")
        )
        return _NONE if is_refused else None

    def _with(self, record: Record, choice: LinkChoice) -> Record:
        lead = self._column("lead")
        column = self._column(choice.role)
        if column:
            cell = {column: choice.cell(self._language)}
        else:
            cell = {lead: record.cells[lead] + choice.ref.citation_in(self._language)}
        return replace(record, cells={**record.cells, **cell})

    def _without(self, record: Record, choice: LinkChoice) -> Record:
        lead = self._column("lead")
        column = self._column(choice.role)
        cells = {**record.cells, lead: without_citation(record.cells[lead], choice.ref)}
        if column:
            refs = read_refs(cells[column]) if choice.role == "link" else ()
            kept = (ref for ref in refs if str(ref) not in (choice.name, choice.key))
            cells[column] = link_cell(kept, self._language)
        return replace(record, cells=cells)
