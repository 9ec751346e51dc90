"""Reads the emphasis and the lists in the articles of a YAML or CSV file, as in a Markdown file."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from generator.core.config.strict_yaml.yaml_result import YamlText
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import TableSchema
from generator.core.values.size_limits import LIMITS
from generator.core.values.text_layout import PREAMBLE, Layouts, keyed_layouts
from generator.read.documents.document_keys import leaves
from generator.read.formats.markdown.limit import has_more_marks

_MAY_BE_FORMATTED = lazy_regex(r"(?m)[*_]|^ *(?:[-+]|\d+[.)]) ")
# The only characters that formatting may remove or add.
_MARKS = lazy_regex(r"[-+*_`·•●\[\]()（）\s]")


def with_formatting(document: YamlText, head: TableSchema, name: str, schema: TableSchema) -> YamlText:
    """Return rules with plain texts and their layouts. ``name`` and ``schema`` are of the articles."""
    rows = document.value.get(name)
    if not isinstance(rows, list) or head.has_plain_articles:
        return replace(document, layouts={})
    if has_more_marks("\n".join(leaves(document.value)), LIMITS.prose_marks):
        return document
    record, preamble_layouts = _formatted(document.value, head, PREAMBLE)
    layouts = {**document.layouts, **preamble_layouts}
    # The articles of a running text have been read as Markdown already.
    read_lines = {line for line, _index, _digest in document.layouts}
    rows = list(rows)
    for index, row in enumerate(rows):
        line = document.line_of(name, index)
        if isinstance(row, dict) and line not in read_lines:
            rows[index], row_layouts = _formatted(row, schema, line)
            layouts.update(row_layouts)
    return replace(document, value=record | {name: rows}, layouts=layouts)


def _formatted(row: dict[str, Any], schema: TableSchema, line: int) -> tuple[dict[str, Any], Layouts]:
    """Return a row without the marks in its text. A text stays as it is if Markdown would drop any more."""
    name = schema.name_of("text") or ""
    written = row.get(name)
    if not isinstance(written, str) or not _MAY_BE_FORMATTED.search(written):
        return row, {}
    # The parser is slow to load, and most rules are plain.
    from generator.read.documents.prose.markdown_lines import markdown_lines

    written_lines = written.splitlines()
    paragraphs = [paragraph for _number, paragraph in markdown_lines(written_lines)]
    text = "\n".join(paragraph.text for paragraph in paragraphs)
    layouts = keyed_layouts(line, text, [paragraph.layout for paragraph in paragraphs])
    has_all_lines = len(paragraphs) == sum(1 for written_line in written_lines if written_line.strip())
    if not layouts or not has_all_lines or _MARKS.sub("", text) != _MARKS.sub("", written):
        return row, {}
    return row | {name: text}, layouts
