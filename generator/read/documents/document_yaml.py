"""Converts between a document's form fields and its YAML file.

A document may contain lists (tables), which its schema declares under ``parts``; ``part`` is the name of one.
"""

from __future__ import annotations

import json
import re
from bisect import bisect_right
from collections.abc import Container, Iterator, Mapping, Sequence
from typing import NamedTuple

from generator.core.config.strict_yaml.yaml_result import Lines, YamlProblem, YamlText
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import DisclosureItem, Field
from generator.core.values.names import Names, names_in, standard_choice
from generator.read.documents.document_file import known_values, typed_document
from generator.read.documents.document_keys import main_list
from generator.read.documents.elections.stated_round import take_stated_round
from generator.read.documents.full_form import full_form
from generator.read.tables.csv_file import decode_csv

_PLAIN_KEY = lazy_regex(r"\w{1,100}")
# Text that starts with a Chinese character or bracket cannot be mistaken for a date, a number or YAML syntax.
_PLAIN_SCALAR = lazy_regex(r"[\u4e00-\u9fff（《“][^\n]*")
_UNPRINTABLE = lazy_regex(r"[\x00-\x08\x0b-\x1f\x7f-\x9f\u2028\u2029\ufeff]")


class DocumentText(NamedTuple):
    """A document as bytes, with the names of its ``fields`` and the ``lines`` on which they start."""

    content: bytes
    lines: tuple[int, ...]
    fields: tuple[str, ...]

    def field_at(self, line: int | None, column: str | None, item: DisclosureItem) -> str:
        """Return the field that a finding at a line and column is about, "" for the whole document."""
        index = bisect_right(self.lines, line or 1) - 1
        part, dot, rest = (self.fields[index] if index >= 0 else "").partition(".")
        if dot and part in item.parts:
            row = f"{part}.{rest.partition('.')[0]}"
            names = [field.name for field in item.parts[part].fields]
            return f"{row}.{column}" if column in names else row
        top_names = {*(field.name for field in item.schema.fields), *item.parts}
        return column if column in top_names else ""


def field_name(part: str, row: int, column: str) -> str:
    """Return the form name of a cell in a document's list; top-level fields keep their own names."""
    return f"{part}.{row}.{column}"


def given_name(name: str) -> str:
    """Return a form field's name for display, with rows counted from 1: "list.0.x" becomes "list.1.x"."""
    return ".".join(str(int(word) + 1) if word.isdecimal() else word for word in name.split("."))


def named_field(name: str, names: Names) -> str:
    """Return a field's name for --set, such as "list.1.x", with its list and its column in ``names``."""
    return ".".join(map(names.column, name.split(".")))


def rows_of(fields: Mapping[str, str], part: str) -> list[dict[str, str]]:
    """Return the non-empty rows of the list ``part``, in order, from a form's flat ``fields``."""
    rows: dict[int, dict[str, str]] = {}
    prefix = f"{part}."
    for name, text in fields.items():
        if not text or not name.startswith(prefix):
            continue
        number, dot, column = name.removeprefix(prefix).partition(".")
        if dot and number.isdecimal():
            rows.setdefault(int(number), {})[column] = text
    return [rows[number] for number in sorted(rows)]


def document_text(
    item: DisclosureItem, fields: Mapping[str, str], asked: Container[str] = (), *, language: str = ""
) -> DocumentText:
    """Return form fields as YAML in schema order, with keys and choices in ``language``.

    Empty fields are omitted unless they are in ``asked``.
    """
    lines: list[str] = []
    starts: list[int] = []
    names: list[str] = []

    def add(name: str, written: Sequence[str]) -> None:
        starts.append(len(lines) + 1)
        names.append(name)
        lines.extend(written)

    head_names = names_in(language, item.schema)
    for field in item.schema.fields:
        if fields.get(field.name) or field.name in asked:
            add(field.name, _entry(field, fields.get(field.name, ""), "", head_names))
    list_keys = names_in(language).columns(item.parts)
    for key, (part, schema) in zip(list_keys, item.parts.items(), strict=True):
        rows = rows_of(fields, part)
        row_names = names_in(language, schema)
        if rows:
            add(part, [f"{key}:"])
        for number, row in enumerate(rows):
            prefix = "  - "
            for column in schema.fields:
                if row.get(column.name) or (column.name in asked and column.is_required):
                    entry = _entry(column, row.get(column.name, ""), "    ", row_names)
                    # The first key of a row has the list's dash in place of its four spaces of indentation.
                    add(field_name(part, number, column.name), [prefix + entry[0][4:], *entry[1:]])
                    prefix = "    "
    text = "\n".join(lines) + "\n" if lines else "{}\n"
    return DocumentText(text.encode("utf-8"), tuple(starts), tuple(names))


def meant_fields(item: DisclosureItem, fields: Mapping[str, str]) -> dict[str, str]:
    """Return form fields for a comparison, in which a choice equals its English name."""
    columns = {("", field.name): field for field in item.schema.fields}
    for part, schema in item.parts.items():
        columns |= {(part, field.name): field for field in schema.fields}
    meant = {}
    for name, text in fields.items():
        part, _dot, rest = name.partition(".")
        column = columns.get(("", name)) or columns.get((part, rest.partition(".")[2]))
        meant[name] = standard_choice(column, text) if column else text
    return meant


def _entry(field: Field, cell: str, indent: str, names: Names) -> list[str]:
    key = names.column(field.name)
    text = names.stored_cell(field, cell)
    name = key if _PLAIN_KEY.fullmatch(key) else json.dumps(key, ensure_ascii=False)
    if "\n" in text and not _UNPRINTABLE.search(text):
        return [f"{indent}{name}: |-", *(f"{indent}  {line}" if line else "" for line in text.split("\n"))]
    is_plain = (
        _PLAIN_SCALAR.fullmatch(text) and ": " not in text and " #" not in text and text[-1] not in ": "
    )
    return [f"{indent}{name}: {text if is_plain else json.dumps(text, ensure_ascii=False)}"]


def tidy_text(text: str) -> str:
    """Return ``text`` without spaces around its lines and without empty lines at its ends.

    Several empty lines in a row are reduced to one.
    """
    lines = [line.strip() for line in text.replace("\r\n", "\n").replace("\r", "\n").split("\n")]
    return re.sub(r"\n{3,}", "\n\n", "\n".join(lines)).strip("\n")


def fields_of(item: DisclosureItem, content: bytes, file: str = "") -> dict[str, str]:
    """Return the form fields of an existing document, or {} if it cannot be read.

    The suffix of ``file`` selects the format. The default is YAML.
    """
    text = decode_csv(content, "")
    if not isinstance(text, str):
        return {}
    typed = typed_document(text, file, item.schema, item.parts)
    record = full_form(typed, item.schema, item.parts, file).value
    if not isinstance(record, dict):
        return {}
    return dict(_fields(item, known_values(record, item.schema, item.parts)))


def expanded_fields(
    item: DisclosureItem, fields: Mapping[str, str], lines: Lines
) -> tuple[dict[str, str], Sequence[YamlProblem]]:
    """Return form fields as a committed file would be read, and the problems, placed by ``lines``."""
    head = {name: text for name, text in fields.items() if name.partition(".")[0] not in item.parts}
    lists = {part: rows for part in item.parts if (rows := rows_of(fields, part))}
    document = full_form(YamlText({**head, **lists}, lines, ()), item.schema, item.parts)
    return dict(_fields(item, document.value)), document.doubts


def with_round_of_file(item: DisclosureItem, fields: Mapping[str, str], file: str) -> dict[str, str]:
    """Return an election's fields with the round that the name of its file states, which is not stored."""
    head = {name: text for name, text in fields.items() if name.partition(".")[0] not in item.parts}
    lists = {part: rows_of(fields, part) for part in item.parts}
    if item.layout != "election" or not lists.get(main_list(item.parts)):
        return dict(fields)
    take_stated_round(head, lists, item.parts, file)
    return dict(_fields(item, {**head, **lists}))


def _fields(item: DisclosureItem, record: Mapping[str, object]) -> Iterator[tuple[str, str]]:
    for field in item.schema.fields:
        text = record.get(field.name)
        if isinstance(text, str) and text:
            yield field.name, text
    for part in item.parts:
        rows = record.get(part)
        for number, row in enumerate(rows if isinstance(rows, list) else ()):
            if isinstance(row, dict):
                for column, text in row.items():
                    if isinstance(text, str) and text:
                        yield field_name(part, number, column), text
