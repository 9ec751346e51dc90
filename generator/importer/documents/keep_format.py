"""Writes a corrected document in the format of its file: YAML, Markdown, plain text or CSV.

A *tally* is an election's result as a table, with a row for each candidate.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from itertools import zip_longest

from generator.core.config.strict_yaml.yaml_document import read_yaml
from generator.core.config.strict_yaml.yaml_reader import read_spans
from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import DisclosureItem, TableSchema
from generator.core.values.names import language_of_headings, names_in
from generator.editing.edit_document import edited_document, language_of_document
from generator.editing.next_version import EditError
from generator.read.documents.amendments.change_marks import read_mark, read_note
from generator.read.documents.document_file import known_values, typed_document
from generator.read.documents.document_keys import field_for, main_list
from generator.read.documents.document_yaml import document_text, fields_of, meant_fields, rows_of
from generator.read.documents.full_form import full_form
from generator.read.folders.stored_files import format_of
from generator.read.formats.cells.article_numbers import UNNUMBERED, usual_label
from generator.read.formats.csv_text import format_csv, split_table
from generator.read.formats.decode_text import decode_or_none, encoded_like

_Fields = Mapping[str, str]
# Each replacement is tested by reading the whole file again, so their number is limited.
_MOST_REPLACED = 12
_FRONT_MATTER = lazy_regex(r"(?s)\s*---\s*\n(.*?)\n---")


def new_document(name: str, item: DisclosureItem, fields: _Fields, language: str) -> bytes:
    """Return a YAML file in ``language``. Raises EditError unless it reads back as the Chinese one does."""
    content = document_text(item, fields, language=language).content
    canonical = document_text(item, fields).content
    if content != canonical and not has_same_fields(
        item, fields_of(item, content), fields_of(item, canonical)
    ):
        raise EditError(name, _("with English headings and choices, its rows would be read differently"))
    return content


def has_same_fields(item: DisclosureItem, fields: _Fields, others: _Fields) -> bool:
    """Return whether two versions of a document differ at most in the language of their choices."""
    return meant_fields(item, fields) == meant_fields(item, others)


def in_format_of(
    name: str, existing: bytes, item: DisclosureItem, fields: _Fields, county_language: str = ""
) -> bytes | None:
    """Return the file ``name`` so that it reads back as exactly ``fields``; None if its format cannot.

    The file keeps the language of its keys, and one without keys gets them in the county's language.
    Raises EditError if the file would lose a comment or an extra key.
    """

    def read(text: str) -> _Fields:
        return fields_of(item, text.encode(), name)

    stored = decode_or_none(existing) or ""
    language = _language_of(stored, name, item)
    if language is None:
        language = county_language
    for text in _versions(stored, name, item, fields, read, language):
        if has_same_fields(item, read(text), fields):
            return encoded_like(text, existing)
    return None


def _language_of(stored: str, name: str, item: DisclosureItem) -> str | None:
    """Return the language of a document's keys, front matter or headings; None if it has none."""
    if format_of(name) == "csv":
        table = split_table(stored)
        labels = table[1][table[2]] if table and table[1] else []
        fields = ((label, field_for(label, item.parts[main_list(item.parts)])) for label in labels)
        headings = {field.name: label for label, field in fields if field}
        return language_of_headings(headings) if headings else None
    if format_of(name) != "yaml":
        front_matter = _FRONT_MATTER.match(stored)
        stored = front_matter[1] if front_matter else ""
    return language_of_document(read_yaml(stored).value, item)


def _versions(
    stored: str,
    name: str,
    item: DisclosureItem,
    fields: _Fields,
    read: Callable[[str], _Fields],
    language: str,
) -> Iterator[str]:
    """Yield the texts that the file may get, beginning with those that change it least."""
    if format_of(name) == "yaml":
        yield edited_document(stored, item, read(stored), fields)
    yield _edited(stored, fields, read)
    if _has_other_text(stored, name, item, read(stored)):
        why = _("its comments, totals or extra columns do not fit the new content")
        raise EditError(name, why, _("Make this change in the file itself"))
    if format_of(name) == "yaml":
        yield document_text(item, fields, language=language).content.decode()
    elif format_of(name) == "csv":
        yield _table(item, fields, language)
    else:
        yield from _texts(item, fields, language)


def _has_other_text(stored: str, name: str, item: DisclosureItem, fields: _Fields) -> bool:
    """Return whether a readable document has text that is not among its ``fields``, or their names."""
    if not fields:
        return False
    if format_of(name) == "yaml" and read_spans(stored)[1]:
        return True
    if format_of(name) == "yaml" or (format_of(name) == "csv" and item.layout != "election"):
        typed = typed_document(stored, name, item.schema, item.parts)
        record = full_form(typed, item.schema, item.parts, name).value
        return bool(known_values(record, item.schema, item.parts) != record)
    table = split_table(stored) if format_of(name) == "csv" else None
    if table is None:
        return False
    _separator, rows, heading = table
    # A row without a candidate is a total or a note, and a column without a field is the clerk's own.
    part = main_list(item.parts)
    names = {row.get(name) for row in rows_of(fields, part) for name in item.parts[part].primary_key}
    schemas = (item.schema, *item.parts.values())

    def is_known(label: str) -> bool:
        return not label.strip() or any(field_for(label, schema) for schema in schemas)

    other_rows = (row for row in rows[heading + 1 :] if names.isdisjoint(map(str.strip, row)))
    return not all(map(is_known, rows[heading])) or not all(is_known(row[0]) for row in other_rows if row)


def _edited(text: str, fields: _Fields, read: Callable[[str], _Fields]) -> str:
    """Return ``text`` with changed values replaced where they stand, so that its layout stays."""
    old = read(text)
    changed = [key for key in old if old[key] != fields.get(key)] if old.keys() == fields.keys() else []
    if len(changed) <= _MOST_REPLACED:
        for key in changed:
            wrong = fields.items() - read(text).items()
            former = old[key]
            new = fields[key]
            if former not in text:
                former, new = _as_written(former, new)
            # The old value may occur several times. Keep the first replacement that leaves fewer fields
            # wrong.
            places = re.finditer(re.escape(former), text)
            tries = (f"{text[: place.start()]}{new}{text[place.end() :]}" for place in places)
            text = next(
                (attempt for attempt in tries if fields.items() - read(attempt).items() < wrong), text
            )
    return text


def _as_written(former: str, new: str) -> tuple[str, str]:
    """Return the part of an article that changed, without what the reader adds from keys and headings."""
    pairs = zip_longest(former.splitlines(), new.splitlines(), fillvalue="")
    changed = [pair for pair in pairs if pair[0] != pair[1]]
    if len(changed) == 1 and all(changed[0]):
        former, new = changed[0]
    former_note = read_note(former)
    new_note = read_note(new)
    if former_note and new_note and former_note[0] == new_note[0]:
        return former_note[1], new_note[1]
    return read_mark(former)[1] or former, read_mark(new)[1]


def _texts(item: DisclosureItem, fields: _Fields, language: str) -> Iterator[str]:
    """Yield the articles as text below the other fields, and then all of them as front matter."""
    part = main_list(item.parts)
    head = {key: text for key, text in fields.items() if not key.startswith(f"{part}.")}
    names = [item.parts[part].name_of(role) or "" for role in ("chapter", "number", "label", "lead", "text")]
    blocks = []
    for row in rows_of(fields, part):
        chapter, number, label, title, text = (row.get(name, "") for name in names)
        label = label or (usual_label(int(number)) if number.isdecimal() else "")
        opening = f"{'' if label == UNNUMBERED else label} {f'【{title}】' if title else ''}"
        blocks += [f"## {line}" for line in chapter.splitlines()] + f"{opening}{text}".strip().splitlines()
    front_matter = document_text(item, head, language=language).content.decode()
    yield "\n\n".join((f"---\n{front_matter}---", *blocks)) + "\n"
    yield f"---\n{document_text(item, fields, language=language).content.decode()}---\n"


def _table(item: DisclosureItem, fields: _Fields, language: str) -> str:
    """Return a row for each article or candidate, with a candidate's round and post in further columns."""
    part = main_list(item.parts)
    rows = rows_of(fields, part)
    for name, schema in item.parts.items():
        if name != part:
            for other in rows_of(fields, name):
                for row in rows:
                    if all(row.get(key) == other.get(key) for key in schema.primary_key):
                        row.update(other)
    columns = list(dict.fromkeys(name for row in rows for name in row))
    head_names = names_in(language, item.schema)
    head = [
        (head_names.column(field.name), head_names.stored_cell(field, fields[field.name]))
        for field in item.schema.fields
        if field.name in fields
    ]
    of_lists = (field for schema in (*item.parts.values(), item.parts[part]) for field in schema.fields)
    names = names_in(language, TableSchema(tuple({field.name: field for field in of_lists}.values())))
    body = (names.cells(columns, (row.get(name, "") for name in columns)) for row in rows)
    return format_csv([*head, names.columns(columns), *body])
