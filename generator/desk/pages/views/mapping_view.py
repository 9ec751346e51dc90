"""The form in which a clerk maps the headings and words of a sheet to those of its schema."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass

from generator.core.values.item import DisclosureItem, Field
from generator.desk.pages.views.sheet_view import allowed_words
from generator.desk.pages.views.upload_view import Tab, unsure_categories
from generator.desk.stores.import_cache import (
    HEADING_QUESTIONS,
    ImportedUpload,
)
from generator.desk.stores.uploads import Upload
from generator.importer.import_results import ImportedTable
from generator.read.formats.cells.grid import Grid, parse_cell_name
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.grids.cell_findings import HIDDEN, CellFinding
from generator.read.grids.layouts.english_words import chinese_heading
from generator.read.registers.mapping_file import column_choices

# A sheet's heading is among this many of its first rows.
_HEADING_ROWS = 20


@dataclass(frozen=True, slots=True)
class MappingView:
    """The form in which a clerk maps headings, missing columns and spellings."""

    # (heading, mapped column)
    headings: tuple[tuple[str, str | None], ...]
    columns: tuple[str, ...]
    # (column, constant, enum values, description)
    missing: tuple[tuple[str, str, tuple[str, ...], str], ...]
    # (column, spelling, mapped value, enum values)
    spellings: tuple[tuple[str, str, str, tuple[str, ...]], ...]
    is_asked: bool
    # The headings that nothing is asked about, each with the column that it is read as.
    others: tuple[tuple[str, str], ...] = ()
    # (heading, the sheet's own text) for each heading that the sheet has in English.
    written: tuple[tuple[str, str], ...] = ()


def mapping_view(
    imported: ImportedUpload, tab: Tab, imported_tables: Sequence[ImportedTable], hides: Callable[[str], bool]
) -> MappingView | None:
    """Return the form that maps a sheet's headings and words; None where there is nothing to map."""
    if tab.grid is None:
        return None
    upload = imported.upload
    questions = _findings_with(tab, *HEADING_QUESTIONS)
    headings = _asked_headings(imported, tab, questions)
    headings |= {text: name for text, name in upload.columns.items() if has_heading(tab.grid, text)}
    others = _other_headings(imported_tables, headings, hides)
    missing = [
        cell_finding.finding.place.column or ""
        for cell_finding in _findings_with(tab, "sheet-column-missing")
    ]
    to_fill = [*missing, *(name for name in upload.constants if name not in missing)]
    spellings = _unmapped_spellings(imported, tab, imported_tables)
    spellings |= upload.values
    if not (headings or others or to_fill or spellings):
        return None
    items = _items_of(imported, tab, imported_tables)
    fields = {column.name: column for item in items for column in item.schema.fields}
    shown_headings = tuple((text, name) for text, name in headings.items() if not hides(text))
    columns = dict.fromkeys(name for item in items for name in column_choices(item))
    missing_columns = tuple(_missing_column(name, fields.get(name), upload) for name in to_fill)
    shown_spellings = tuple(
        (name, text, word, allowed_words(fields[name]))
        for (name, text), word in spellings.items()
        if name in fields and not hides(text)
    )
    return MappingView(
        headings=shown_headings,
        others=tuple(others.items()),
        written=tuple(_english_headings(tab.grid, items).items()),
        columns=tuple(columns),
        missing=missing_columns,
        spellings=shown_spellings,
        is_asked=bool(questions or missing),
    )


def _findings_with(tab: Tab, *codes: str) -> list[CellFinding]:
    return [cell_finding for cell_finding in tab.findings if cell_finding.finding.code in codes]


def _asked_headings(
    imported: ImportedUpload, tab: Tab, questions: Sequence[CellFinding]
) -> dict[str, str | None]:
    """Return the headings that findings ask about, each with the column that the clerk chose, if any."""
    findings = (*questions, *_findings_with(tab, "sheet-state"))
    texts = (_heading_in(imported, tab, finding) for finding in findings)
    return {text: imported.upload.columns.get(text) for text in texts if text}


def _other_headings(
    imported_tables: Sequence[ImportedTable], headings: Iterable[str], hides: Callable[[str], bool]
) -> dict[str, str]:
    """Return the sheet's headings other than ``headings``, each with the column that it is read as."""
    listed = set(map(normalise_label, headings))
    return {
        text: name
        for table in imported_tables
        for text, name in table.draft.headings.items()
        if text not in listed and not hides(text)
    }


def _unmapped_spellings(
    imported: ImportedUpload, tab: Tab, imported_tables: Sequence[ImportedTable]
) -> dict[tuple[str, str], str]:
    """Return an empty answer for each (column, text) that the clerk can map to an allowed value.

    These are invalid values, descriptions whose category is uncertain, and the village's custom words.
    """
    spellings: dict[tuple[str, str], str] = {}
    for finding in tab.findings:
        if finding.finding.code == "cell-enum" and (text := _text_at(imported, tab, finding.cell)):
            spellings.setdefault((finding.finding.place.column or "", text), "")
    for table in imported_tables:
        category = table.draft.item.schema.name_of("category") or ""
        spellings |= {(category, text): "" for _record, text, _likely in unsure_categories(tab, table)}
        for name, column in table.draft.item.schema.open_fields.items():
            own_word_records = (record for record in table.draft.records if column.is_own(record.cells[name]))
            spellings |= {(name, record.cells[name]): "" for record in own_word_records}
    return spellings


def _items_of(
    imported: ImportedUpload, tab: Tab, imported_tables: Sequence[ImportedTable]
) -> Sequence[DisclosureItem]:
    """Return the items of a sheet's tables; if no table was read, the item that the clerk chose."""
    if imported_tables:
        return [table.draft.item for table in imported_tables]
    chosen = imported.upload.hints_of(tab.file, tab.sheet).item
    return imported.snapshot.config.catalogue.versions.get(chosen, ())[-1:]


def _missing_column(name: str, column: Field | None, upload: Upload) -> tuple[str, str, tuple[str, ...], str]:
    """Return one entry of ``MappingView.missing``."""
    constant = upload.constants.get(name, "")
    if column is None:
        return name, constant, (), ""
    return name, constant, allowed_words(column), column.description


def _heading_in(imported: ImportedUpload, tab: Tab, finding: CellFinding) -> str:
    """Return the heading that a finding asks about, which may span several rows of the sheet."""
    text = _text_at(imported, tab, finding.cell)
    heading = str(finding.finding.facts.get("heading", HIDDEN))
    return text if heading == HIDDEN or normalise_label(heading) == normalise_label(text) else heading


def _text_at(imported: ImportedUpload, tab: Tab, cell: str) -> str:
    position = parse_cell_name(cell)
    if (
        position is None
        or tab.grid is None
        or position[0] >= len(tab.grid.rows)
        or position[1] >= tab.grid.width
    ):
        return ""
    return imported.upload.edits.get(
        (tab.file, tab.sheet, cell), tab.grid.rows[position[0]][position[1]].text
    ).strip()


def _english_headings(grid: Grid, items: Iterable[DisclosureItem]) -> dict[str, str]:
    """Return a sheet's English headings by the Chinese ones that the importer reads them as."""
    texts = [cell.text for row in grid.rows[:_HEADING_ROWS] for cell in row if not cell.is_blank]
    written: dict[str, str] = {}
    for item in items:
        vocabulary = Vocabulary(item.schema)
        for text in filter(str.isascii, texts):
            if (heading := chinese_heading(text, vocabulary)) != text:
                written.setdefault(heading, text)
    return written


def has_heading(grid: Grid, text: str) -> bool:
    """Return whether one of a sheet's first rows has the heading ``text``."""
    cells = (cell for row in grid.rows[:_HEADING_ROWS] for cell in row if not cell.is_blank)
    # The text of a heading of several rows ends with that of its lowest cell.
    return any(normalise_label(text).endswith(normalise_label(cell.text)) for cell in cells)
