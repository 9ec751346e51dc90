"""Carries the reminders that a clerk saw to the reviewer, as notes of the submission.

Notes stay in the public history, so a reminder is written without the values that it quotes. Where a value is
a cell of its row, the note names the column, and the reviewer's page reads the cell from the table.

A "reminder" is a warning of the import. A note has the finding's code, the row numbers and the message, as in
``code [3, 5] text with {column}``. Findings that are "read back" become notes "by rule", and report values
that the importer filled in. Their numbers are the sheet's rows, while a reminder's count the table's rows.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass

from generator.core.config.county_language import county_language
from generator.core.language import WORDING, _, join_list, ngettext, translate_term, with_label
from generator.core.language.languages import ENGLISH
from generator.core.language.stored_notes import translatable_note
from generator.core.language.translate import desk_term, translated_as
from generator.core.values.finding import Finding
from generator.core.values.names import Names, names_in
from generator.core.values.table import Table
from generator.desk.stores.import_cache import ImportedUpload
from generator.desk.submissions.submission_message import BY_RULE, REMINDED
from generator.importer.import_results import ImportedTable
from generator.read.grids.cell_findings import CellFinding
from generator.read.registers.party_file import HEADER as PARTY_HEADER

_OMITTED = "…"
_AND = "、"
_LISTED = 30
# These ask nothing of the reviewer.
_FOR_THE_CLERK = frozenset({"sheet-personal-column", "sheet-scheme-withheld"})
# Placeholders that say where or how many.
_POSITIONS = frozenset({"rows", "cells", "columns", "count", "line", "key"})
# A cell, a column or a row, such as C5, C or 5.
_POSITION = re.compile(r"[A-Z]{0,3}[0-9]{0,5}")
_CELL = re.compile(r"\{([^{}]+)\}")
_NOTE = re.compile(r"(\S+) \[([0-9、, ]*)\] (.*)")
# A Chinese character or punctuation mark.
_CHINESE = re.compile(r"[\u3001-\u9fff\uff01-\uff5e]")


@dataclass(frozen=True, slots=True)
class ClerkReminder:
    """A finding of the import about the row at ``index``, or about the table."""

    code: str
    index: int | None
    text: str


def reminder_notes(table: ImportedTable, imported: ImportedUpload) -> list[tuple[str, str]]:
    """Return kind and text of a note for each reminder about a table, and for what was filled in by rule."""
    config = imported.snapshot.config
    seen = list(_seen(table, imported))
    with county_language(config.root):
        return list(_notes(table, seen, names_in(config.settings.language, table.draft.item.schema)))


def _notes(
    table: ImportedTable, seen: Iterable[tuple[str, CellFinding]], names: Names
) -> Iterator[tuple[str, str]]:
    draft = table.draft
    columns = [field.name for field in draft.item.schema.fields]
    standard_words = [
        word for field in draft.item.schema.open_fields.values() for word in (*field.words, field.default)
    ]
    records = () if draft.item.is_document else draft.records
    indexes = {}
    for position, record in enumerate(records):
        indexes[record.file or table.file, record.sheet or draft.sheet, str(record.row + 1)] = position
    grouped: dict[tuple[str, str, str], list[int]] = {}
    for file, cell_finding in seen:
        index = indexes.get((file, cell_finding.sheet, re.sub("^[A-Z]+", "", cell_finding.cell)))
        is_of_row = index is not None and not cell_finding.is_read_back
        cells = records[index].cells if index is not None and is_of_row else {}
        # A proposed category does not appear in any cell of the row, so the note has to spell it out.
        proposals = [word for word in standard_words if word not in cells.values()]
        text = without_contents(cell_finding.finding, (*columns, *PARTY_HEADER, *proposals), cells, names)
        if not is_of_row and not cell_finding.is_read_back:
            place = _place(cell_finding, columns, bool(records))
            if place:
                text = with_label(place, text)
        rows = grouped.setdefault(
            (BY_RULE if cell_finding.is_read_back else REMINDED, cell_finding.finding.code, text), []
        )
        if index is None:
            continue
        number = records[index].row + 1 if cell_finding.is_read_back else index + 1
        if number not in rows:
            rows.append(number)
    for (kind, code, text), rows in grouped.items():
        more = _(" ({count} such rows)").format(count=len(rows)) if len(rows) > _LISTED else ""
        numbers = join_list(map(str, rows[:_LISTED]))
        yield kind, f"{code} [{numbers}] {text}{more}"


def _seen(table: ImportedTable, imported: ImportedUpload) -> Iterator[tuple[str, CellFinding]]:
    """Yield the warnings that the clerk saw about a table and its files, without those of other tables."""
    report = imported.report
    table_findings = set(table.findings)
    loose = set(report.findings)
    files = {file for file, _sheet in table.sheets}
    others = {sheet for other in report.placed for sheet in other.sheets} - set(table.sheets)
    for file, cell_finding in (*imported.findings, *report.read_back()):
        # The list of guesses would copy cells into the history. Another note counts the guessed rows.
        if cell_finding.is_read_back and cell_finding.finding.code == "sheet-category-guessed":
            continue
        is_about = cell_finding in table_findings or (
            (file, cell_finding) in loose and (file, cell_finding.sheet) not in others
        )
        is_reminder = not cell_finding.finding.is_error and cell_finding.finding.code not in _FOR_THE_CLERK
        if is_about and is_reminder and file in files | {table.file}:
            yield file, cell_finding


def _place(cell_finding: CellFinding, columns: Collection[str], is_sheet: bool) -> str:
    if is_sheet and cell_finding.cell and _POSITION.fullmatch(cell_finding.cell):
        text = (
            _("Original sheet, row {cell}") if cell_finding.cell.isdecimal() else _("Original sheet, {cell}")
        )
        return text.format(cell=cell_finding.cell)
    column = cell_finding.finding.place.column or ""
    return translate_term(column) if column in columns else ""


def without_contents(
    finding: Finding, columns: Collection[str], cells: Mapping[str, str], names: Names
) -> str:
    """Return a finding's message with only ``columns`` and positions filled in; ``cells`` are its row's."""

    def filled(placeholder: re.Match[str]) -> str:
        value = str(finding.facts.get(placeholder[1], ""))
        parts = value.split(_AND)
        is_position = placeholder[1] in _POSITIONS and all(map(_POSITION.fullmatch, parts))
        is_columns = all(part in columns for part in parts)
        if value and (is_position or is_columns):
            return join_list(map(desk_term, parts))
        column = next((name for name in columns if value and cells.get(name) == value), None)
        return _OMITTED if column is None else f"{{{names.column(column)}}}"

    wording = WORDING.get(finding.code)
    text = re.sub(r"\{(\w+)[^}]*\}", filled, wording.message_for({})) if wording else ""
    return text if text.strip(_OMITTED) else _("The clerk was given a warning; compare with the original")


def reminders_in(notes: Iterable[tuple[str, str]], shown: Table | None) -> Iterator[ClerkReminder]:
    """Yield the reminders among a table's notes, with the cells of the table as it is ``shown``."""
    for code, numbers, text in _parsed(notes, REMINDED):
        indexes = [number - 1 for number in numbers if shown is not None and 0 < number <= len(shown)]
        for index in indexes:
            assert shown is not None
            yield ClerkReminder(code, index, _with_cells(text, _cells_of(shown, index)))
        if not indexes:
            yield ClerkReminder(code, None, _with_cells(text, {}))


def _cells_of(table: Table, index: int) -> dict[str, str]:
    """Return the cells of a row under the names that a Chinese and an English note have for its columns."""
    english = names_in(ENGLISH, table.schema)
    cells = {name: texts[index] for name, texts in table.texts.items()}
    return cells | {english.column(name): english.cell(name, cell) for name, cell in cells.items()}


def by_rule_in(notes: Iterable[tuple[str, str]]) -> Iterator[str]:
    """Yield what a table's notes say was filled in by rule."""
    for _code, numbers, note in _parsed(notes, BY_RULE):
        listed = join_list(map(str, numbers))
        rows = ngettext("Row {numbers}", "Rows {numbers}", len(numbers)).format(numbers=listed)
        text = _with_cells(note, {})
        yield with_label(rows, text) if numbers else text


def _parsed(notes: Iterable[tuple[str, str]], wanted: str) -> Iterator[tuple[str, list[int], str]]:
    for kind, text in notes:
        if kind == wanted and (match := _NOTE.fullmatch(text)):
            yield match[1], [int(number[:9]) for number in re.findall("[0-9]+", match[2])], match[3]


def _with_cells(text: str, cells: Mapping[str, str]) -> str:
    """Return a note with its row's cells; a clause whose value was not kept is left out."""
    text = _CELL.sub(lambda name: name[0] if cells.get(name[1]) else _OMITTED, text)
    if not _CHINESE.search(text):
        # The clauses of an English note depend on each other, so none is left out.
        return _CELL.sub(lambda name: cells[name[1]], text)
    whole = translatable_note(text, cells)
    clauses = re.split("(?<=[，；：。])", text.replace(f"「{_OMITTED}」", _("the text (see the original)")))
    text = "".join(clause for clause in clauses if _OMITTED not in clause).rstrip("，；：")
    text = _CELL.sub(lambda name: cells[name[1]], text)
    if not text:
        return _("The clerk was given a warning; compare with the original")
    # A translation has other clauses, so it shows the whole note, with dots for the missing values.
    return translated_as(text, whole)
