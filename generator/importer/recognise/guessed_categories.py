"""Settles the categories that were guessed from descriptions, once transfers and links are known."""

from __future__ import annotations

from dataclasses import replace

from generator.check.arithmetic.own_words import set_apart
from generator.core.values.finding import Finding
from generator.importer.recognise.parsed_table import ParsedTable
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.row_data.row_records import Record

UNCONFIRMED_INCOME = "sheet-income-unconfirmed"
_GUESSES = ("sheet-category-guessed", "sheet-category-unsure")


def without_outdated_guesses(draft: ParsedTable) -> ParsedTable:
    """Return ``draft`` without the notes on guesses that a transfer or a link has since replaced."""
    category = draft.item.schema.name_of("category") or ""
    outdated = {
        note
        for note, record in _guesses(draft).items()
        if category not in record.inferred or record.cells[category] != note.finding.facts["value"]
    }
    return replace(draft, findings=tuple(note for note in draft.findings if note not in outdated))


def without_guessed_income(draft: ParsedTable) -> ParsedTable:
    """Return ``draft`` with each guess at a category of income turned into a question for the clerk.

    Until the clerk answers, the row has no category, so no page says that the village earned the money.
    """
    schema = draft.item.schema
    category = schema.name_of("category") or ""
    questions = {}
    cleared = {}
    for note, record in _guesses(draft).items():
        unknown = schema.field_named(category).default
        guess = record.cells[category]
        is_money_in = side_of(record) == "income"
        if unknown and is_money_in and guess not in (unknown, *set_apart(draft.item)):
            facts = {**note.finding.facts, "value": unknown, "likely": guess}
            questions[note] = note._replace(
                finding=Finding.of(UNCONFIRMED_INCOME, note.finding.place, **facts)
            )
            cleared[id(record)] = replace(record, cells={**record.cells, category: unknown})
    return replace(
        draft,
        records=tuple(cleared.get(id(record), record) for record in draft.records),
        findings=tuple(questions.get(note, note) for note in draft.findings),
    )


def _guesses(draft: ParsedTable) -> dict[CellFinding, Record]:
    """Return each note on a guessed category, with the row that it is about."""
    # Income and expense side by side share their line numbers, so the side is part of a row's position.
    records = {
        (record.file, record.sheet, record.row + 1, side_of(record)): record for record in draft.records
    }
    guesses = {}
    for note in draft.findings:
        finding = note.finding
        if finding.code in _GUESSES:
            position = (finding.place.file, note.sheet, finding.place.line or 0, str(finding.facts["side"]))
            if position in records:
                guesses[note] = records[position]
    return guesses


def side_of(record: Record) -> str:
    """Return whether a ledger row is on the "income" or the "expense" side."""
    return "income" if record.income else "expense"
