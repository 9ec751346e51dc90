"""Expands a document as a person typed it into the full form of its schema.

What has no single reading stays as it was written, for the reader to report.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from typing import Any, NamedTuple

from generator._internal.config.yaml_result import Lines, YamlText
from generator._internal.formats.cells.article_numbers import article_number
from generator._internal.formats.cells.normalise_label import normalise_label
from generator._internal.model.item import TableSchema
from generator._internal.records.document_values import canonical_value
from generator._internal.records.typed_articles import number_articles, take_chapters

_Path = tuple[str | int, ...]
_EMPTY: tuple[object, ...] = ("", [], {})


class _Row(NamedTuple):
    """The head, or an entry of a list: its values and their lines by key, and its own line."""

    cells: dict[str, Any]
    lines: dict[str, int]
    line: int


def full_form(document: YamlText, head: TableSchema, parts: Mapping[str, TableSchema]) -> YamlText:
    """Return ``document`` with the schema's keys and spellings, and the lines of the file as typed."""
    if not isinstance(document.value, dict):
        return document
    rest, lists = dict(document.value), {}
    for name, schema in parts.items():
        # 应选名额 is a field if it holds one value, and a list if it holds several.
        others = (key for key in head.short.keys.get(name, ()) if not isinstance(rest.get(key, ""), str))
        key = name if name in rest else next(others, name)
        rows = _entries(document, (key,), rest[key], schema) if rest.get(key) else []
        if rows is not None:
            rest.pop(key, None)
            take_chapters([row.cells for row in rows if row.cells], schema)
            lists[name] = [row for row in rows if row.cells]
    top = _row(rest, {key: document.line_of(key) for key in rest}, 1, head)
    for name, rows in lists.items():
        if not rows and parts[name].short.in_head:
            rows.extend(_take_from_head(top, head, parts[name]))
        if not rows and lists.get(parts[name].short.implied_by):
            rows.append(_Row({}, {}, 1))
    for name, rows in lists.items():
        if rows:
            _fill(rows, parts[name], top, lists)
            number_articles([row.cells for row in rows], parts[name])
    values = {name: [row.cells for row in rows] for name, rows in lists.items() if rows}
    return replace(document, value=top.cells | values, lines=document.lines | _lines(top, lists))


def names_by_key(schema: TableSchema) -> dict[str, str]:
    """Return the name of the field that each accepted key stands for."""
    aliases = {
        key: field.name
        for field in schema.fields
        for key in (*field.aliases, *schema.short.keys.get(field.name, ()))
    }
    return aliases | {field.name: field.name for field in schema.fields}


def _row(written: Mapping[str, Any], lines: Mapping[str, int], line: int, schema: TableSchema) -> _Row:
    """Return the filled cells under the names of their fields; a second key for a field stays as it is."""
    fields = {field.name: field for field in schema.fields}
    row = _Row({}, {}, line)
    for key, value in written.items():
        name = key if key in fields else names_by_key(schema).get(normalise_label(key), key)
        if name in row.cells or written.get(name):
            name = key
        row.lines[name] = lines.get(key, line)
        if name not in fields or not isinstance(value, str):
            row.cells[name] = value
        elif value:
            row.cells[name] = canonical_value(value, fields[name])
    return row


def _entries(document: YamlText, at: _Path, value: Any, schema: TableSchema) -> list[_Row] | None:
    """Return the rows of the list ``value``; None if it has another shape."""
    names = names_by_key(schema)
    if isinstance(value, str):
        return None
    entries: Iterable[tuple[_Path, Any]] = (
        [(at, value)] if isinstance(value, dict) else (((*at, n), one) for n, one in enumerate(value))
    )
    rows: list[_Row] = []
    text = schema.name_of("text")
    for path, entry in entries:
        line = document.line_of(*path)
        if chapters := _chapters(entry, schema):
            for key, heading in chapters.items():
                if (articles := _entries(document, (*path, key), entry[key], schema)) is None:
                    return None
                rows += (_Row({schema.name_of("chapter") or "": heading}, {}, line), *articles)
        elif isinstance(entry, dict):
            lines = {name: document.line_of(*path, name) for name in entry}
            pair = _pair(entry, schema) if names.keys().isdisjoint(entry) else None
            if pair is None:
                rows.append(_row(entry, lines, line, schema))
            else:
                rows += (
                    _row({pair[0]: name, pair[1]: entry[name]}, {}, lines[name], schema) for name in entry
                )
        elif text and isinstance(entry, str) and entry.partition("：")[0].strip() not in names:
            rows.append(_row({text: entry}, {}, line, schema))
        elif entry not in _EMPTY:
            return None
    return rows


def _chapters(entry: object, schema: TableSchema) -> dict[str, str]:
    """Return the headings of an entry that holds articles, by the keys under which these stand."""
    if not isinstance(entry, dict) or not (chapter := schema.name_of("chapter")):
        return {}
    names = names_by_key(schema)
    lists = [key for key, value in entry.items() if not isinstance(value, str)]
    others = [key for key in entry if key not in lists]
    if not others and not any(key in names or article_number(key) for key in lists):
        return {key: key for key in lists}
    fields = {names.get(key) for key in others}
    is_heading = len(lists) == 1 and fields - {schema.name_of("lead")} == {chapter}
    return {lists[0]: " ".join(entry[key] for key in others)} if is_heading else {}


def _pair(entry: Mapping[str, Any], schema: TableSchema) -> tuple[str, ...] | None:
    """Return the two fields that a key and its value fill, as in 主任: 1 and 第一条: 爱护公物."""
    number, text = schema.name_of("number"), schema.name_of("text")
    if number and text and all(map(article_number, entry)):
        return number, text
    names = tuple(field.name for field in schema.fields if field.name not in schema.short.defaults)
    return names if len(names) == 2 and names[0] in schema.primary_key else None


def _take_from_head(top: _Row, head: TableSchema, schema: TableSchema) -> Iterator[_Row]:
    """Yield the row of a list whose fields stand in the head, and remove them there."""
    known = names_by_key(schema).keys() - {field.name for field in head.fields}
    cells = {key: top.cells.pop(key) for key in list(top.cells) if normalise_label(key) in known}
    if any(cells.values()):
        yield _row(cells, top.lines, min(top.lines[key] for key in cells), schema)


def _fill(rows: list[_Row], schema: TableSchema, top: _Row, lists: Mapping[str, list[_Row]]) -> None:
    """Fill the cells that go without saying; once a document has a second round, none does."""
    given = dict(schema.short.defaults)
    for name, usual in given.items():
        if any(row.cells.get(name, usual) != usual for others in lists.values() for row in others):
            return
    for name, source in schema.short.from_head.items() if len(rows) == 1 else ():
        if name not in rows[0].cells:
            given[name] = top.cells.get(source, "")
    for row in rows:
        for name, value in given.items():
            row.cells.setdefault(name, value)


def _lines(top: _Row, lists: Mapping[str, list[_Row]]) -> Lines:
    lines: Lines = {(key,): line for key, line in top.lines.items()}
    for name, rows in lists.items():
        for index, row in enumerate(rows):
            lines[name, index] = row.line
            lines.update({(name, index, key): line for key, line in row.lines.items()})
    return lines
