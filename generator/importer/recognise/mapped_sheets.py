"""Reads a sheet with the mapping saved for its headings, and proposes one if its columns are unclear.

A *mapping* says which field each heading means, such as that "Paid" is the expense. A *proposal* is a
mapping that the clerk is asked to accept. A *direction* says whether a single column of amounts is income
or expense.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import cache

from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.item import DisclosureItem, TableSchema
from generator.core.values.mapped_item import mapped_schema
from generator.core.values.village import Village
from generator.importer.recognise.draft_table import RecognisedWorkbook
from generator.importer.recognise.import_context import SheetContext
from generator.importer.recognise.parsed_table import AssumedDirection, ParsedTable
from generator.importer.recognise.sheet_proposals import SheetProposals
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.header_names import DEBIT, Vocabulary, heading_set
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.columns.mapped_direction import direction_of
from generator.read.grids.columns.mapped_headings import heads_people, mapping_for, top_rows
from generator.read.grids.proposals.candidate_mappings import side_answers
from generator.read.grids.proposals.column_kinds import ColumnKind, ledger_columns
from generator.read.grids.proposals.proposal import Proposal
from generator.read.grids.proposals.propose_mappings import (
    is_mapping_question,
    is_one_stray_column,
    propose_mappings,
    totals_of,
)
from generator.read.registers.mapping_file import merged, target_names


def read_mapped(
    grid: Grid,
    item: DisclosureItem,
    village: Village | None,
    sheet: SheetContext,
    result: RecognisedWorkbook,
    read: Callable[[SheetContext, RecognisedWorkbook], None],
) -> None:
    """Add a sheet's tables to ``result`` by calling ``read``, a second time if a proposal is accepted."""
    context = sheet.context
    earlier = list(result.drafts)
    choice = SheetProposals(grid, sheet)
    saved = context.headed(village, item.name) if village else ()
    schema = mapped_schema(item.schema, saved)

    def is_currency_open() -> bool:
        # Nothing is written for a sheet without a village, so its proposals may name any currency.
        return not schema.currency and (village is None or context.is_currency_open(village, item.name))

    def attempt(mapping: ColumnMapping) -> RecognisedWorkbook:
        # The earlier sheets' drafts give this one its opening balances.
        recognised = RecognisedWorkbook(list(earlier))
        read(_with_mapping(sheet, mapping), recognised)
        del recognised.drafts[: len(earlier)]
        return recognised

    def propose(settled: ColumnMapping) -> list[Proposal]:
        if (stored := context.stored_proposals()) is not None:
            return stored
        answers = merged(
            context.confirmed(village, item.name), ColumnMapping(settled.columns, settled.values)
        )
        proposals = propose_mappings(
            grid, schema, sheet.asked.period, answers, may_set_currency=is_currency_open()
        )
        return [
            proposal for proposal in proposals if not any(map(context.hides, _quoted_texts(proposal.mapping)))
        ]

    def ask(proposals: Sequence[Proposal]) -> list[CellFinding]:
        attempts = [attempt(proposal.mapping) for proposal in proposals]
        tried = list(map(_with_imported_totals, proposals, attempts))
        covers = frozenset(
            (draft.village.slug, draft.period.text) for attempt in attempts for draft in attempt.drafts
        )
        if not tried:
            return []
        return [choice.question(tried, is_currency_open=is_currency_open())._replace(covers=covers)]

    given = context.confirmed(None, item.name).columns
    mapping = mapping_for(top_rows(grid) if saved else (), saved, Vocabulary(item.schema))
    given_sides = _given_sides(grid, item, sheet)
    if mapping.headings:
        mapping = merged(mapping, ColumnMapping(given, given_sides))
    recognised = attempt(mapping)
    to_save = None
    assumed = None
    if item.is_ledger and not item.is_private:
        questions = _questions(recognised, item)
        proposals = []
        if questions:
            proposals = propose(mapping)
        elif (
            any(finding.finding.code == "sheet-date" for finding in _errors(recognised))
            and is_currency_open()
        ):
            # In a later ledger, a missing date is a typo. In a village's first ledger it may be a habit.
            proposals = [proposal for proposal in propose(mapping) if "date" in proposal.mapping.optional]
        elif mapping.headings and context.accepted:
            proposals = propose(ColumnMapping())  # a new answer overrides the saved one
        if to_save := choice.accepted(proposals):
            recognised = attempt(to_save)
        elif questions and not proposals and not _has_dates(grid, schema):
            recognised.drafts[:] = map(_asking_only_for_dates, recognised.drafts)
        elif questions or (proposals and (choice.number or _errors(recognised))):
            if not is_one_stray_column([question.finding for question in questions], proposals):
                # Most other errors follow from the unknown columns, and go away with them.
                remaining = _errors(attempt(proposals[0].mapping)) if proposals else ()
                answered = frozenset(finding.identity for finding in _errors(recognised))
                answered -= {finding.identity for finding in remaining if finding not in questions}
                recognised.findings += (finding._replace(answers=answered) for finding in ask(proposals))
                recognised.findings += _new_village_questions(remaining, recognised)
        else:
            if (given or given_sides) and recognised.drafts:
                answered_sides = replace(mapping, values={**mapping.values, **given_sides})
                to_save = _answered(grid, recognised.drafts[0], answered_sides, sheet)
            side = direction_of(mapping, item.schema)
            if side and item.schema.name_of(side) not in given.values():
                assumed = AssumedDirection(side, cache(lambda: ask(propose(ColumnMapping()))))
    result.drafts += [
        replace(draft, mapping=to_save, assumed_direction=assumed) for draft in recognised.drafts
    ]
    result.findings += recognised.findings
    result.skipped += recognised.skipped
    result.dispositions += recognised.dispositions


def _given_sides(grid: Grid, item: DisclosureItem, sheet: SheetContext) -> dict[tuple[str, str], str]:
    """Return the sides that this import's options give to the words of a ledger's columns."""
    given = sheet.context.confirmed(None, item.name)
    if not (given.values and item.is_ledger):
        return {}
    return side_answers(ledger_columns(grid, item.schema), given, Vocabulary(item.schema))


def _quoted_texts(mapping: ColumnMapping) -> list[str]:
    """Return the texts of a sheet that its mapping repeats in the public mappings.yaml."""
    return [*mapping.headings, *(word for _heading, word in mapping.values)]


def _has_dates(grid: Grid, schema: TableSchema) -> bool:
    return any(column.kind is ColumnKind.DATES for column in ledger_columns(grid, schema))


def _asking_only_for_dates(draft: ParsedTable) -> ParsedTable:
    """Return a ledger that has no dates with only that error. Proposals need the dates."""
    day = draft.item.schema.name_of("date")
    errors = [finding for finding in draft.findings if finding.finding.is_error]
    missing = (error for error in errors if error.finding.code == "sheet-column-missing")
    question = next((finding for finding in missing if finding.finding.place.column == day), None)
    if question is None:
        return draft
    later = frozenset(error.identity for error in errors if error is not question)
    findings = (
        finding._replace(answers=later) if finding is question else finding for finding in draft.findings
    )
    return replace(draft, findings=tuple(findings))


def _with_imported_totals(proposal: Proposal, recognised: RecognisedWorkbook) -> Proposal:
    """Return a proposal with the totals of the import, which also reads file names and saved answers."""
    if proposal.totals is None or not recognised.drafts:
        return proposal
    for place in (error.finding.place for error in _errors(recognised)):
        # A row whose description is unreadable may pass for a total.
        if place.column == proposal.schema.name_of("lead"):
            return replace(proposal, totals=None, unread_line=place.line)
    records = [record for draft in recognised.drafts for record in draft.records]
    return replace(proposal, totals=totals_of(records))


def _with_mapping(sheet: SheetContext, mapping: ColumnMapping) -> SheetContext:
    """Return a context in which ``mapping`` overrides the answers that were saved for any sheet."""
    if not mapping.headings:
        return sheet

    def confirmed(village: Village | None, item: str) -> ColumnMapping:
        # A currency that the clerk has just given is kept, so that the reader compares it with the ledger's.
        return merged(sheet.context.confirmed(village, item), replace(mapping, currency=""))

    return replace(sheet, context=replace(sheet.context, confirmed=confirmed), mapping=mapping)


def _questions(recognised: RecognisedWorkbook, item: DisclosureItem) -> list[CellFinding]:
    """Return a sheet's errors that a proposal can answer."""
    return [finding for finding in _errors(recognised) if is_mapping_question(finding.finding, item.schema)]


def _new_village_questions(
    remaining: Sequence[CellFinding], recognised: RecognisedWorkbook
) -> list[CellFinding]:
    """Return the question about the village that would follow a proposal, so one command can answer both."""
    asked = {finding.identity for finding in _errors(recognised)}
    return [
        finding
        for finding in remaining
        if finding.finding.code == "sheet-village-absent" and finding.identity not in asked
    ]


def _errors(recognised: RecognisedWorkbook) -> list[CellFinding]:
    findings = [*recognised.findings, *(finding for draft in recognised.drafts for finding in draft.findings)]
    return [finding for finding in findings if finding.finding.is_error]


def _answered(
    grid: Grid, draft: ParsedTable, saved: ColumnMapping, sheet: SheetContext
) -> ColumnMapping | None:
    """Return the mapping that lets a commit read the sheet as this import did; None if it needs none."""
    schema = draft.item.schema
    headings = tuple(column.heading for column in ledger_columns(grid, schema))
    # "Debit" is a mark in the rows, and is answered like a heading.
    topics = (*headings, DEBIT)
    is_answered = heading_set(topics) & heading_set(sheet.context.confirmed(None, draft.item.name).columns)
    if not (is_answered or saved.values):
        return None
    if any(map(sheet.context.hides, _quoted_texts(replace(saved, headings=headings)))):
        return None
    plain = Vocabulary(schema)
    answers = Vocabulary(
        schema, merged(sheet.context.confirmed(draft.village, draft.item.name), saved).columns
    )
    columns = {}
    for heading in topics:
        name = answers.answer(heading)
        if name is None and not plain.field_called(heading):
            name = _guessed_field(heading, draft, plain)
        if name is not None and name in target_names([draft.item]) and not heads_people(heading, plain):
            columns[heading] = name
    # The files that the importer writes have only known headings, and no mapping may change their meaning.
    if not (columns or saved.values) or all(map(plain.field_called, headings)):
        return None
    return replace(saved, columns=columns, headings=headings)


def _guessed_field(heading: str, draft: ParsedTable, vocabulary: Vocabulary) -> str | None:
    """Return the field that the importer chose for a column, unless that is a single amount's direction."""
    name = draft.headings.get(normalise_label(heading)) or None
    sides = {field.name for field in vocabulary.sides.values()}
    names = list(draft.headings.values())
    is_repeated = names.count(name or "") > 1
    is_lone_side = name in sides and not sides.issubset(names)
    if is_repeated or is_lone_side:
        return None
    return name
