"""Collects the headings, keys and choices of a committed file, for the wording of its findings."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from generator.check.reports.file_words import FileWords
from generator.core.config.strict_yaml.yaml_document import read_yaml
from generator.core.values.item import Field, TableSchema
from generator.read.documents.document_keys import field_for, main_list, names_list, outer_field
from generator.read.folders.stored_files import format_of
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.csv_text import split_table
from generator.read.formats.yaml_table import as_csv
from generator.read.record_path import RecordPath


def record_words(text: str, subject: RecordPath) -> FileWords:
    """Return the spellings in ``text``, the content of the file ``subject``."""
    parts = subject.item.parts if subject.item else {}
    words = FileWords(subject.schema, parts)
    if subject.item is not None and not subject.item.is_document:
        _add_table(words, as_csv(text), subject.schema)
    elif format_of(subject.path) == "csv":
        _add_table(words, text, parts.get(main_list(parts), subject.schema))
        if parts:
            _add_labels(words, text, subject.schema, parts)
    elif format_of(subject.path) == "yaml":
        _add_document(words, text, subject.schema, parts)
    return words


def heading_fields(headings: Sequence[str], schema: TableSchema) -> list[Field | None]:
    """Return the field that each of a table's headings names."""
    vocabulary = Vocabulary(schema)
    return [
        vocabulary.field_called(heading) or vocabulary.field_called(vocabulary.in_chinese(heading))
        for heading in headings
    ]


def _add_table(words: FileWords, text: str, schema: TableSchema) -> None:
    _separator, rows, header = split_table(text) or (",", [], -1)
    if header < 0:
        return
    for index, field in enumerate(heading_fields(rows[header], schema)):
        if field:
            words.add_heading(field.name, rows[header][index])
            words.add_cells(field, (row[index] for row in rows[header + 1 :] if index < len(row)))


def _add_labels(words: FileWords, text: str, head: TableSchema, parts: Mapping[str, TableSchema]) -> None:
    """Note the labels around the rows of a tally, such as "Registered voters: 812"."""
    _separator, rows, _header = split_table(text) or (",", [], -1)
    labels = (cell.partition(":")[0].strip("# 0123456789") for row in rows for cell in row)
    for label in dict.fromkeys(filter(str.isascii, labels)):
        if label and (field := outer_field(label, head, parts)):
            words.add_heading(field.name, label)


def _add_document(words: FileWords, text: str, head: TableSchema, parts: Mapping[str, TableSchema]) -> None:
    document = read_yaml(text, ()).value
    if not isinstance(document, dict):
        return
    for key, value in document.items():
        part = next((name for name in parts if names_list(key, name, head)), "")
        # A list may have the same name as one of its columns, and most findings are about the column.
        schema = parts.get(part or main_list(parts), head)
        for inner_key, cell in _nested_keys(value):
            _add_key(words, field_for(inner_key, schema, cell), inner_key, cell)
        if part and not isinstance(value, str):
            words.add_heading(part, key)
        else:
            _add_key(words, outer_field(key, head, parts), key, value)


def _add_key(words: FileWords, field: Field | None, key: str, value: object) -> None:
    if field and isinstance(value, str):
        words.add_heading(field.name, key)
        words.add_cells(field, [value])


def _nested_keys(value: object) -> Iterator[tuple[str, str]]:
    """Yield each key at any depth of ``value`` that has a single value, with that value."""
    if isinstance(value, list):
        for entry in value:
            yield from _nested_keys(entry)
    elif isinstance(value, dict):
        for key, content in value.items():
            if isinstance(content, str):
                yield key, content
            else:
                yield from _nested_keys(content)
