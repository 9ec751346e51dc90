"""Warns of each option of an import that matched nothing in any of its files, and says why."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.core.language import _
from generator.core.values.finding import Finding, Place
from generator.core.values.period import Period
from generator.importer.import_options import ImportOptions
from generator.importer.import_results import ImportReport
from generator.importer.recognise.columns.rate_columns import MONTHLY_ROLL
from generator.importer.recognise.parsed_table import ParsedTable
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.grids.cell_findings import CellFinding, SkippedKind
from generator.read.grids.row_data.row_answers import wording_of
from generator.read.registers.mapping_file import column_choices, schema_name


class UnusedOptions:
    """Collects which options were used, from the reports of one command. A folder gives several reports."""

    def __init__(self, options: ImportOptions, for_documents: Sequence[str] = ()) -> None:
        self._options = options
        self._for_documents = for_documents
        self._file = ""
        self._used: set[str] = set()
        self._reasons: dict[str, str] = {}

    def note(self, report: ImportReport) -> None:
        """Compare the options with the tables and documents of ``report``."""
        if report.documents:
            # A document reports its own unknown fields and paragraphs.
            self._used.update(self._for_documents)
            self._used.update(f"--set {name}" for name in self._options.confirmed.constants)
        if not report.placed:
            return
        self._file = self._file or report.placed[0].file
        for option, reason in self._outcomes(report):
            if reason:
                self._reasons.setdefault(option, reason)
            else:
                self._used.add(option)

    def findings(self) -> list[tuple[str, CellFinding]]:
        """Return a warning for each option that no report has used."""
        place = Place(self._file)
        return [
            (self._file, CellFinding(Finding.of("sheet-option-unused", place, option=option, why=reason)))
            for option, reason in self._reasons.items()
            if option not in self._used
        ]

    def _outcomes(self, report: ImportReport) -> Iterator[tuple[str, str]]:
        """Yield options with the reason why a table did not use them, or with "" if it did."""
        mapping = self._options.confirmed
        texts = _texts(report) if mapping.columns or mapping.values else set()
        for draft in {table.draft.item.name: table.draft for table in report.placed}.values():
            for heading, name in mapping.columns.items():
                yield f"--map {heading}={name}", _why_heading(heading, name, draft, texts)
            for name, spelling in mapping.values:
                yield f"--map {name}:{spelling}", _why_spelling(name, spelling, draft, texts)
        period = self._options.asked.typed_period
        for table in report.placed:
            # One table that keeps the period does not excuse another that was filed elsewhere.
            if period and (reason := _why_period(period, table.draft)):
                yield f"--period {period.text}", reason
            for name in mapping.constants:
                yield f"--set {name}", _why_constant(name, table.draft)
        for file, sheet, cell in self._options.rows:
            yield f"--row {cell}", _why_row(file, sheet, cell, report)
        if self._options.accepted:
            is_used = any(table.draft.mapping for table in report.placed)
            yield "--accept", "" if is_used else _("no proposed mapping has this number")
        for option in self._for_documents:
            yield option, _("it applies only to the paragraphs of a document")


def _texts(report: ImportReport) -> set[str]:
    grids = (grid for workbook in report.workbooks.values() for grid in workbook.grids)
    written = {cell.text for grid in grids for row in grid.rows for cell in row}
    return set(map(normalise_label, written))


def _no_such_column(name: str, draft: ParsedTable) -> str:
    names = ", ".join(field.name for field in draft.item.schema.fields)
    return _("this item has no column “{text}”; its columns are {names}").format(text=name, names=names)


def _why_heading(heading: str, name: str, draft: ParsedTable, texts: set[str]) -> str:
    vocabulary = Vocabulary(draft.item.schema)
    label = normalise_label(heading)
    # A heading of two rows is the text of two cells.
    is_stacked = any(label[:split] in texts and label[split:] in texts for split in range(1, len(label)))
    if not (label in texts or is_stacked or label in map(vocabulary.in_chinese, texts)):
        return _("the sheet has no such heading")
    is_english = name.isascii() and vocabulary.field_called(name)
    if not name or name in column_choices(draft.item) or is_english or vocabulary.is_amount(name):
        return ""
    return _no_such_column(name, draft)


def _why_spelling(name: str, spelling: str, draft: ParsedTable, texts: set[str]) -> str:
    if Vocabulary(draft.item.schema).field_called(name) is None:
        # The option answers a question about something other than a column.
        return ""
    wording = wording_of(spelling)
    if any(wording in wording_of(text) for text in (*texts, *draft.names)):
        return ""
    return _("no cell has this text")


def _why_period(period: Period, draft: ParsedTable) -> str:
    is_explained = any(note.finding.code == MONTHLY_ROLL for note in draft.findings)
    if draft.period == period or is_explained:
        return ""
    reason = _("the sheet states {period}, so its rows are filed under that period")
    return reason.format(period=draft.period.title)


def _why_constant(name: str, draft: ParsedTable) -> str:
    name = schema_name(name, Vocabulary(draft.item.schema))
    if all(field.name != name for field in draft.item.schema.fields):
        return _no_such_column(name, draft)
    added = {column for record in draft.records for column in record.added.values()}
    if draft.records and name not in added and all(name in block for block in draft.columns):
        return _("the sheet has this column, and its own cells are used")
    if draft.records and all(name in record.renamed_books for record in draft.records):
        return _(
            "the sheet has no balance of its own, so it continues the previous period's book under that "
            "book's name. To start a separate book, add a row with its opening balance"
        )
    return ""


def _why_row(file: str, sheet: str, cell: str, report: ImportReport) -> str:
    line = "".join(filter(str.isdecimal, cell))
    for source, skipped in report.skipped:
        is_named = source == file and sheet in ("", skipped.sheet) and str(skipped.row) == line
        if is_named and skipped.kind is SkippedKind.HEADING:
            return _("that row is a heading, or is empty")
    workbook = report.workbooks.get(file)
    grids = [grid for grid in workbook.grids if sheet in ("", grid.name)] if workbook else []
    rows = [row for grid in grids for number, row in enumerate(grid.rows, 1) if str(number) == line]
    if rows and all(row_cell.is_blank for row in rows for row_cell in row):
        return _("that row is a heading, or is empty")
    return ""
