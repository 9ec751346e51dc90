"""Matches a table inside a document's text to one of the document's lists, and reads its rows."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from generator.importer.documents.text_source import DocumentTable
from generator.importer.recognise.footers import is_footer
from generator.importer.recognise.rows.row_kinds import is_total
from generator.importer.recognise.value_aliases import spellings_for
from generator.model.item import DisclosureItem, Field, TableSchema
from generator.readers.header_names import ColumnMapping, Vocabulary
from generator.readers.normalise_label import normalise_label

_WHETHER = "是否"


def read_list_table(
    item: DisclosureItem, table: DocumentTable
) -> tuple[str, Mapping[int, dict[str, str]], int]:
    """Return the list that a table fills, its records by row, and the row of the heading.

    The list is "" where the table fills none. Totals and footers are not records.
    """
    best: tuple[int, str, int, list[Field | None]] = (1, "", 0, [])
    for number, row in enumerate(table.rows[:10]):
        for part, schema in item.parts.items():
            columns = _columns(schema, row)
            count = len({column.name for column in columns if column is not None})
            if count > best[0]:
                best = (count, part, number, columns)
    _count, part, start, columns = best
    if not part:
        return "", {}, 0
    schema = item.parts[part]
    spellings = spellings_for(schema, ColumnMapping(), {})
    rows: dict[int, dict[str, str]] = {}
    for number, row in enumerate(table.rows[start + 1 :], start + 1):
        if _is_total_or_footer(row, sum(column is not None for column in columns)):
            continue
        cells: dict[str, str] = {}
        for heading, column, text in zip(table.rows[start], columns, row, strict=False):
            if column is not None and text:
                word = _yes_no_value(heading, column, text)
                cells[column.name] = spellings.get((column.name, normalise_label(word)), word)
        if cells:
            rows[number] = cells
    for column in schema.fields:
        words = column.constraints.get("enum", ())
        if (
            column.role == "round"
            and column.is_required
            and not any(column.name in row for row in rows.values())
        ):
            rows = {number: {column.name: str(words[0]), **row} for number, row in rows.items()}
    return part, rows, start


def _is_total_or_footer(row: Sequence[str], headed: int) -> bool:
    """Return whether a row is a total, a footer or a note of a single cell."""
    filled = [text for text in row if text]
    return bool(filled) and (
        is_total(filled[0]) or (len(filled) == 1 and (headed > 2 or is_footer(filled[0])))
    )


def _columns(schema: TableSchema, headings: Sequence[str]) -> list[Field | None]:
    """Return the field of each heading; of two headings for one field the first wins."""
    vocabulary = Vocabulary(schema)
    found: list[Field | None] = []
    for heading in headings:
        column = vocabulary.field_of("", heading) if heading else None
        found.append(None if column in found else column)
    return found


def _yes_no_value(heading: str, column: Field, text: str) -> str:
    """Return the word that 是 or 否 means under a heading such as 是否当选."""
    subject = normalise_label(heading).partition(_WHETHER)[2]
    words = [str(word) for word in column.constraints.get("enum", ())]
    if subject in words and text in ("是", "√", "✓"):
        return subject
    return f"未{subject}" if text in ("否", "×") and f"未{subject}" in words else text
