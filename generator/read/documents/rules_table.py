"""Converts a CSV file with a row for each article to the keys and values of the same rules in YAML."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import zip_longest
from typing import Any

from generator.core.config.strict_yaml.yaml_result import Lines, YamlText
from generator.core.values.item import TableSchema
from generator.core.values.size_limits import ReadLimits
from generator.read.documents.amendments.change_marks import KeyRole, key_role
from generator.read.documents.document_grid import damaged_rows, document_grid, unread_document
from generator.read.documents.document_keys import KeyedRow, field_for, labelled, main_list, role_for
from generator.read.formats.cells.article_numbers import NAMED, UNNUMBERED, is_article, read_label
from generator.read.formats.cells.text_file import TextProblem

# The cells of each filled row, by its line.
_Rows = Mapping[int, Sequence[str]]
_OF_NUMBERS = (KeyRole.ARTICLE, KeyRole.NUMBER, KeyRole.SERIAL)
_MOST_ROWS_ABOVE = 20
_LONGEST_NUMBER = 20
_LONGEST_COMPOUND = 6


def rules_table_document(
    text: str, head: TableSchema, parts: Mapping[str, TableSchema], limits: ReadLimits
) -> YamlText:
    """Return the rules in a CSV text, or the first problem that prevents reading its rows."""
    try:
        grid = document_grid(text, parts[main_list(parts)], limits)
        texts = ([cell.text.strip() for cell in cells] for cells in grid.rows)
        rows = {line: cells for line, cells in enumerate(texts, 1) if any(cells)}
        document = rules_in_rows(rows, head, parts)
    except TextProblem as problem:
        return unread_document(problem)
    return replace(document, doubts=tuple(damaged_rows(text, grid)))


def rules_in_rows(rows: _Rows, head: TableSchema, parts: Mapping[str, TableSchema]) -> YamlText:
    """Return the rules in the rows of a table; raises TextProblem."""
    main = main_list(parts)
    top, articles = _read_rows(rows, head, parts[main])
    lines: Lines = {(key,): line for key, line in top.lines.items()}
    for index, article in enumerate(articles):
        lines[main, index] = article.line
    return YamlText(top.cells | {main: [article.cells for article in articles]}, lines, ())


def _read_rows(rows: _Rows, head: TableSchema, schema: TableSchema) -> tuple[KeyedRow, list[KeyedRow]]:
    """Return the top-level fields and the articles."""
    header_line = _header_line(rows, schema)
    headings = rows[header_line]
    below = {line: cells for line, cells in rows.items() if line > header_line and cells != headings}
    entries = [_entry(cells, headings, line) for line, cells in below.items()]
    if not entries:
        raise TextProblem("rows-missing", header_line)
    number = _number_heading(headings, entries, head, schema)
    text = _text_heading([heading for heading in headings if heading != number], schema)
    if not text:
        raise _no_header(header_line)
    top = KeyedRow({}, {}, 1)
    for line, cells in rows.items():
        if line < header_line:
            _read_line_above(list(filter(None, cells)), line, top, head)
    articles = []
    for entry in entries:
        if _is_field_row(entry, number, head):
            _read_line_above(list(entry.cells.values()), entry.line, top, head)
        else:
            articles.append(_article(entry, number, text, schema))
    _take_shared_columns(articles, top, head)
    if number:
        _keep_numbers(articles, schema)
    return top, articles


def _no_header(line: int) -> TextProblem:
    return TextProblem("header-absent", line, {"columns": "条,标题,内容"})


def _header_line(rows: _Rows, schema: TableSchema) -> int:
    """Return the line of the first row that has the most headings, including one for the articles' text."""
    counts = {}
    for line in list(rows)[:_MOST_ROWS_ABOVE]:
        if _text_heading(rows[line], schema):
            counts[line] = sum(bool(field_for(cell, schema) or key_role(cell)) for cell in rows[line] if cell)
        elif is_article(rows[line][0]):
            # A table below an article is a part of that article.
            break
    if not counts:
        raise _no_header(min(rows, default=1))
    header_line = max(counts, key=counts.__getitem__)
    headings = rows[header_line]
    for heading in filter(None, headings):
        if headings.count(heading) > 1:
            raise TextProblem("header-duplicate", header_line, {"column": heading})
    return header_line


def _text_heading(headings: Sequence[str], schema: TableSchema) -> str:
    """Return the heading of the articles' text, or "". A heading such as "Rule" is the last choice."""
    headings = list(filter(None, headings))
    choices = [heading for heading in headings if key_role(heading) is KeyRole.TEXT]
    choices += (heading for heading in headings if role_for(heading, schema) == "text")
    choices += (heading for heading in headings if key_role(heading) is KeyRole.ARTICLE)
    compounds = [heading for heading in headings if key_role(_last_word(heading)) is KeyRole.TEXT]
    if len(compounds) == 1:
        choices += compounds
    return choices[0] if choices else ""


def _last_word(heading: str) -> str:
    """Return the noun that ends a short heading, such as "rule_text" or 条款内容; "" for a longer text."""
    if not heading.isascii():
        return heading[-2:] if len(heading) <= _LONGEST_COMPOUND else ""
    words = heading.replace("_", " ").split()
    return words[-1] if len(words) == 2 else ""


def _entry(cells: Sequence[str], headings: Sequence[str], line: int) -> KeyedRow:
    """Return the filled cells of a row by their headings."""
    entry = {heading: cell for heading, cell in zip_longest(headings, cells, fillvalue="") if cell}
    if "" in entry:
        width = max(column for column, cell in enumerate(cells, 1) if cell)
        raise TextProblem("row-cells", line, {"cells": width, "columns": sum(map(bool, headings))})
    return KeyedRow(entry, {}, line)


def _number_heading(
    headings: Sequence[str], entries: Sequence[KeyedRow], head: TableSchema, schema: TableSchema
) -> str:
    """Return the heading of the articles' numbers, or "". "Article" may head either numbers or texts."""
    choices = [heading for heading in headings if heading and key_role(heading) in _OF_NUMBERS]
    choices += (heading for heading in headings if heading and role_for(heading, schema) == "number")
    # A column that only counts the rows gives way to the numbers of the adopted text.
    choices.sort(key=lambda heading: key_role(heading) is not KeyRole.ARTICLE)
    choices += (heading for heading in headings if key_role(_last_word(heading)) is KeyRole.NUMBER)
    if not field_for(headings[0], schema) and not field_for(headings[0], head):
        choices.append(headings[0])
    for heading in choices:
        cells = [entry.cells[heading] for entry in entries if heading in entry.cells and len(entry.cells) > 1]
        has_numbers = bool(cells) and 2 * sum(map(_is_number, cells)) >= len(cells)
        if has_numbers and role_for(heading, schema) != "label":
            return heading
    return ""


def _is_number(cell: str) -> bool:
    """Return whether a cell only numbers an article, as 第三条, 1.1 and 2a do."""
    label = read_label(cell)
    if label and not label.rest:
        return True
    return len(cell) <= _LONGEST_NUMBER and bool(re.fullmatch(r"[A-Za-z. -]*\d[\d.]*[a-z]?", cell))


def _is_field_row(entry: KeyedRow, number: str, head: TableSchema) -> bool:
    """Return whether a row among the articles gives a top-level field, as "Adopted,2026-06-08" does."""
    key = _key_and_value(next(iter(entry.cells.values())))[0]
    return number in entry.cells and not _is_number(entry.cells[number]) and bool(field_for(key, head))


def _key_and_value(cell: str) -> tuple[str, str]:
    key, _colon, value = cell.replace("：", ":", 1).partition(":")
    return key.strip(), value.strip()


def _read_line_above(cells: Sequence[str], line: int, top: KeyedRow, head: TableSchema) -> None:
    """Add a key with its value, the title, or a paragraph of the preamble to ``top``."""
    text = cells[0].removeprefix("# ")
    key, value = _key_and_value(text)
    if len(cells) == 2 and not value:
        value = cells[1]
    elif len(cells) > 1:
        raise TextProblem("row-unread", line)
    elif not value or not (field_for(key, head) or key_role(key) or key.lower() in head.unshown):
        has_title = any(role_for(known, head) == "lead" for known in top.cells)
        # A line such as "Exported: 2026-08-05" is not a title.
        key = head.name_of("text" if has_title or value else "lead") or ""
        value = text
    top.cells[key] = f"{top.cells.get(key, '')}\n{value}".strip()
    top.lines.setdefault(key, line)


def _article(entry: KeyedRow, number: str, text: str, schema: TableSchema) -> KeyedRow:
    """Return a row with the schema's names for its number and its text."""
    cells: dict[str, Any] = {}
    text_name = schema.name_of("text") or ""
    if text in entry.cells:
        cells[text_name] = entry.cells[text]
    for heading, cell in entry.cells.items():
        if heading == number and _is_number(cell):
            cells[schema.name_of("number") or heading] = cell
        elif heading == number and len(entry.cells) == 1:
            cells[schema.name_of("chapter") or heading] = cell
        elif heading == number:
            raise TextProblem("row-unread", entry.line)
        elif heading == text or (number and role_for(heading, schema) == "number" and cell.isdecimal()):
            continue
        elif role_for(heading, schema) == "text":
            cells[text_name] = f"{cells.get(text_name, '')}\n{labelled(heading, cell)}".strip()
        else:
            cells[heading] = cell
    return entry._replace(cells=cells)


def _take_shared_columns(articles: Sequence[KeyedRow], top: KeyedRow, head: TableSchema) -> None:
    """Move to ``top`` each column in which all articles have the same title, date, village or year."""
    if not articles:
        return
    for heading, cell in list(articles[0].cells.items()):
        key = _head_key(heading, head)
        is_shared = all(article.cells.get(heading) == cell for article in articles)
        stated = [other for other in top.cells if _head_key(other, head) == key]
        # The title of a lone article is its own.
        is_own_title = key == head.name_of("lead") and len(articles) == 1
        if not key or not is_shared or is_own_title or any(top.cells[other] != cell for other in stated):
            continue
        if not stated:
            top.cells[key] = cell
            top.lines[key] = articles[0].line
        for article in articles:
            del article.cells[heading]


def _head_key(heading: str, head: TableSchema) -> str:
    """Return the top-level key that a column may stand for, or ""."""
    if heading.lower() in head.unshown:
        return heading
    field = field_for(heading, head)
    return field.name if field and (field.type == "date" or field.role == "lead") else ""


def _keep_numbers(articles: Sequence[KeyedRow], schema: TableSchema) -> None:
    """Make the writer's numbers labels unless all are whole numbers, and give no number to other rows."""
    number, label, text = (schema.name_of(role) or "" for role in ("number", "label", "text"))
    numbered = [article.cells for article in articles if number in article.cells]
    wholes = [_whole_number(cells[number]) for cells in numbered]
    for article in articles:
        if number not in article.cells and text in article.cells:
            article.cells[label] = UNNUMBERED
    for cells, whole in zip(numbered, wholes, strict=True):
        if all(wholes):
            cells[number] = whole
        else:
            cells[label] = cells.pop(number)


def _whole_number(cell: str) -> str:
    """Return 3 for "3", "3." or "Article 3"; "" for any other label, such as 3.1, 3a or （三）."""
    label = read_label(cell)
    if label is None or label.rest or len(label.number) > 1 or label.style not in (NAMED, "1"):
        return ""
    return str(label.number[0])
