"""Writes a corrected document into its YAML file, which keeps its keys, its comments and its extra keys."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from generator.core.config.strict_yaml.yaml_document import read_yaml
from generator.core.config.strict_yaml.yaml_edit import with_cells
from generator.core.values.item import DisclosureItem, TableSchema
from generator.core.values.names import language_of_headings, names_in, standard_choice
from generator.editing.pairing import Cells, paired_rows
from generator.editing.sheet import EditedRow
from generator.editing.yaml_sheet import YamlSheet
from generator.read.documents.document_keys import field_for, names_list, outer_field
from generator.read.documents.document_yaml import document_text, rows_of
from generator.read.formats.yaml_table import YamlTable, with_one_spelling


def language_of_document(written: object, item: DisclosureItem) -> str | None:
    """Return the language of the keys in a document's parsed YAML; None if it has no keys."""
    if not isinstance(written, dict) or not written:
        return None
    headings = {}
    for key in written:
        field = outer_field(key, item.schema, item.parts)
        headings[field.name if field else key] = key
    return language_of_headings(headings)


def edited_document(text: str, item: DisclosureItem, old: Cells, new: Cells) -> str:
    """Return the YAML ``text``, which has the form fields ``old``, with the fields ``new``.

    The caller must read the result, because a document has short forms that this function cannot edit.
    """
    written = read_yaml(text).value
    language = language_of_document(written, item)
    if language is None or not isinstance(written, dict):
        return text
    fields = ((key, outer_field(key, item.schema, item.parts)) for key in written)
    file_keys = {field.name: key for key, field in fields if field}
    cells = _changed_cells(item.schema, old, new, file_keys, language)
    for part, schema in item.parts.items():
        before = rows_of(old, part)
        after = rows_of(new, part)
        if before == after:
            continue
        key = next((key for key in written if key == part or names_list(key, part, item.schema)), None)
        if key is not None:
            text = _edited_list(text, key, schema, before, after, language)
        elif schema.short.in_head and len(before) <= len(after) == 1:
            cells |= _changed_cells(schema, (*before, {})[0], after[0], file_keys, language)
        elif not before:
            list_fields = {name: cell for name, cell in new.items() if name.startswith(f"{part}.")}
            added = document_text(item, list_fields, language=language)
            text = text.rstrip("\n") + "\n" + added.content.decode()
    return with_cells(text, cells)


def _changed_cells(
    schema: TableSchema, old: Cells, new: Cells, file_keys: Mapping[str, str], language: str
) -> dict[str, str]:
    """Return the cells that differ, under the keys that the file has for them or would give them."""
    names = names_in(language, schema)
    cells = {}
    for field in schema.fields:
        cell = new.get(field.name, "")
        if standard_choice(field, cell) != standard_choice(field, old.get(field.name, "")):
            cells[file_keys.get(field.name) or names.column(field.name)] = names.stored_cell(field, cell)
    return cells


def _edited_list(
    text: str,
    key: str,
    schema: TableSchema,
    before: Sequence[Cells],
    after: Sequence[Cells],
    language: str,
) -> str:
    """Return ``text`` with the rows ``after`` in the list under ``key``, if its entries are rows."""
    document = read_yaml(text)
    entries = document.value[key]
    if not _is_table(entries) or len(entries) != len(before):
        return text
    entries = with_one_spelling(entries)
    keys = tuple(dict.fromkeys(written_key for entry in entries for written_key in entry))
    file_keys = {field.name: written_key for written_key in keys if (field := field_for(written_key, schema))}
    sheet = YamlSheet(text, YamlTable(document, key, keys, tuple(entries)), [schema.fields[0].name])
    heading, *stored = sheet.rows
    columns = {written_key: column for column, written_key in heading.cells.items()}
    # The reader fills in what all the stored entries leave out, such as the round of an election.
    implied = {name: cell for row in before[:1] for name, cell in row.items() if name not in file_keys}
    pairs = paired_rows(schema, before, after)
    sheet.rows = [heading]
    for index, cells in enumerate(after):
        if index in pairs:
            row = stored[pairs[index]]
            former = before[pairs[index]]
        else:
            row = EditedRow({})
            former = {name: cell for name, cell in implied.items() if cells.get(name) == cell}
        sheet.rows.append(row)
        for written_key, cell in _changed_cells(schema, former, cells, file_keys, language).items():
            if written_key not in columns:
                columns[written_key] = sheet.add_column(written_key, [heading], len(sheet.columns))
            row.cells[columns[written_key]] = cell
    return sheet.text()


def _is_table(entries: Any) -> bool:
    if not isinstance(entries, list) or not all(isinstance(entry, dict) for entry in entries):
        return False
    return all(isinstance(cell, str) for entry in entries for cell in entry.values())
