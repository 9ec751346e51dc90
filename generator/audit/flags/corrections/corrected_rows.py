"""Describes the rows of a correction: deleted rows as they were, and the others as they are now."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from generator.audit.flags.corrections.corrected_books import CorrectedBooks
from generator.audit.flags.corrections.correction_cases import CorrectionCase
from generator.audit.flags.corrections.later_rows import found_again, not_rewritten
from generator.audit.flags.flagged_rows import flagged_row, quoted
from generator.audit.flags.red_flag import title_of_rows
from generator.compare.changes.rows.file_diff import TableChange
from generator.compare.changes.rows.manual_changes import largest_of, weight_of
from generator.compare.changes.rows.redaction import redact_text
from generator.compare.changes.rows.table_diff import RowAt
from generator.core.language import (
    _,
    join_clauses,
    join_statements,
    join_texts,
    translate_term,
    with_note,
)
from generator.core.system.shown_names import mask_digits
from generator.core.values.flag import FlaggedRow
from generator.core.values.receipt import ROLE
from generator.subjects.finance.rows import Row

_MOST_NAMED = 8


def corrected_rows(case: CorrectionCase, books: CorrectedBooks) -> tuple[list[FlaggedRow], str]:
    """Return the deleted rows, then the changed and added ones, and what a flag must say about them.

    If there is no row to show, the flag cites the whole table.
    """
    path, record = case.correction.path, case.correction.subject
    whole = FlaggedRow(
        village=books.village.slug,
        item=record.name,
        stem=record.stem,
        file=mask_digits(path),
        line=0,
        key="",
        title=record.title,
        digest="",
    )
    if record.item is None or record.item.is_private:
        return [whole], ""
    deleted, sentences = _deleted(case, books, whole)
    sentences += _added(case, books)
    standing, lost = _standing(case, books)
    if standing and any(table.entered.removed for table in case.correction.changes.tables):
        sentences += _("{rows}: edited or added at the same time, and still in the table. ").format(
            rows=title_of_rows(standing)
        )
    if lost:
        sentences += _(
            "Of the rows edited or added at that time, {count} could not be found in the current table. "
            "They may have been edited or deleted since, or the table may be withheld. "
        ).format(count=lost)
    return [*deleted, *map(flagged_row, standing)] or [whole], sentences


def _standing(case: CorrectionCase, books: CorrectedBooks) -> tuple[list[Row], int]:
    """Return the changed and added rows that the table still has, largest first, and count the others."""
    correction = case.correction
    resources = books.resources(correction.subject.name)
    resource = next((resource for resource in resources if resource.path == correction.path), None)
    for table in correction.changes.tables:
        if not table.schema.fields or table.part:
            continue
        largest = largest_of(replace(table.entered, removed=()), table.difference, table.schema)
        after = [row if isinstance(row, RowAt) else row.after for row in largest]
        if resource is None:
            return [], len(after)
        rows = [Row(resource, resource.table, index) for index in found_again(after, table, resource.table)]
        return rows, len(after) - len(rows)
    return [], 0


def _deleted(case: CorrectionCase, books: CorrectedBooks, whole: FlaggedRow) -> tuple[list[FlaggedRow], str]:
    """Return the largest deleted rows, masked as on the page of corrections, and their sentence."""
    correction = case.correction
    if not any(table.entered.removed for table in correction.changes.tables):
        return [], ""
    masked = books.masked(correction)
    gone: list[tuple[TableChange, RowAt]] = []
    for table, shown in zip(correction.changes.tables, masked.tables, strict=True):
        as_shown = dict(zip(table.entered.removed, shown.entered.removed, strict=True))
        deleted_rows = sorted(
            not_rewritten(table), key=lambda row: -weight_of(row, table.difference, table.schema)
        )
        gone += ((table, as_shown[row]) for row in deleted_rows)
    rewritten = sum(len(table.entered.removed) for table in correction.changes.tables) - len(gone)
    rest = ""
    if rewritten:
        rest = _("Earlier versions of rewritten rows are not listed ({count} in total). ").format(
            count=rewritten
        )
    if not gone:
        return [], _(
            "Each missing row matches a new row with the same date and name, "
            "so the rows appear to have been rewritten rather than deleted. "
        ) + rest
    rows = []
    names = []
    for table, row in gone[:_MOST_NAMED]:
        place = _place(table, row, _("formerly line {line}"))
        cells = _quoted_cells(table, row, books)
        title = _("{table} (deleted: {place})").format(table=whole.title, place=place)
        rows.append(whole._replace(title=title, cells=cells))
        names.append(_named(place, table, cells))
    return rows, _("Deleted: {rows}. ").format(rows=_listed(names, len(gone))) + rest


def _added(case: CorrectionCase, books: CorrectedBooks) -> str:
    """Return the sentence on the largest added rows, masked as on the page of corrections."""
    if not any(table.entered.added for table in case.correction.changes.tables):
        return ""
    added = [(table, row) for table in books.masked(case.correction).tables for row in table.entered.added]
    added.sort(key=lambda addition: -weight_of(addition[1], addition[0].difference, addition[0].schema))
    names = []
    for table, row in added[:_MOST_NAMED]:
        place = _place(table, row, _("then line {line}"))
        cells = _quoted_cells(table, row, books)
        names.append(_named(place, table, cells))
    return _("Added: {rows}. ").format(rows=_listed(names, len(added)))


def _place(table: TableChange, row: RowAt, by_line: str) -> str:
    """Return a document's field or part, or else the row's line in the words ``by_line``."""
    if not table.schema.fields:
        return redact_text(row.cells[0])
    return translate_term(table.part) or by_line.format(line=row.line)


def _named(place: str, table: TableChange, cells: tuple[tuple[str, str], ...]) -> str:
    words = join_clauses(_naming(table, cells))
    return with_note(place, words) if words else place


def _listed(names: list[str], count: int) -> str:
    listed = join_statements(names)
    if count > len(names):
        return _("{rows} and others, {count} in total").format(rows=listed, count=count)
    return listed


def _quoted_cells(table: TableChange, row: RowAt, books: CorrectedBooks) -> tuple[tuple[str, str], ...]:
    return tuple((name, quoted(books, text, ())) for name, text in _cells(table, row))


def _cells(table: TableChange, row: RowAt) -> Iterator[tuple[str, str]]:
    """Yield the filled cells of a row, less those about persons and its receipts."""
    texts = dict(zip(table.difference.columns.names, row.cells, strict=True))
    for field in table.schema.fields:
        if (text := texts.get(field.name)) and not field.privacy and field.role not in ("person", ROLE):
            yield field.name, redact_text(text, field.name) if field.type == "string" else text


def _naming(table: TableChange, cells: tuple[tuple[str, str], ...]) -> Iterator[str]:
    """Yield the cells by which a reader knows a row: its key, its day, its lead and its money."""
    for name, text in cells:
        field = table.schema.field_named(name)
        if field.role in ("date", "lead") or (name in table.difference.key and not text.isdecimal()):
            yield text
        elif field.unit.endswith("元") and not field.is_derived:
            yield join_texts(" ", (translate_term(name), text, translate_term(field.unit)))
