"""Takes the program's own marks out of the texts that pages, search and downloads show.

There are two kinds: a clerk's answer in a row's remarks, and the Chinese punctuation with which the readers
of documents join values in any language. Both stay in the stored reading, which the publication log digests.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from generator.core.language.narrow_marks import with_narrow_marks
from generator.core.values.entry_mark import REMARKS, has_mark, without_mark
from generator.core.values.resource import Resource
from generator.core.values.table import Table


def shown_resource(resource: Resource) -> Resource:
    """Return a record in the words that readers see. Its digests stay those of ``resource``."""
    if resource.item.is_document:
        return _shown_document(resource)
    table = resource.table
    if not has_mark("\n".join(table.texts.get(REMARKS, ()))):
        return resource
    # A table that has ``written`` cells is downloaded as it is shown, and not as its file has it.
    shown = replace(_reworded(table, REMARKS, without_mark), written=table.written or table.texts)
    return replace(resource, table=shown, digested=resource.digested or resource)


def _shown_document(resource: Resource) -> Resource:
    is_formatted = bool(resource.table.layouts)
    head = _punctuated(resource.table, is_formatted=is_formatted)
    parts = {name: _punctuated(part, is_formatted=is_formatted) for name, part in resource.parts.items()}
    if head is resource.table and all(parts[name] is part for name, part in resource.parts.items()):
        return resource
    return replace(resource, table=head, parts=parts, digested=resource.digested or resource)


def _punctuated(table: Table, *, is_formatted: bool) -> Table:
    """Return a document's table with English punctuation in its English texts."""
    for field in table.schema.fields:
        # A post's statutory name and a paragraph's formatting are both found by the exact text.
        must_stay = field.role == "post" or (is_formatted and field.role == "text")
        if field.type == "string" and field.name in table.texts and not must_stay:
            table = _reworded(table, field.name, with_narrow_marks)
    return table


def _reworded(table: Table, column: str, reword: Callable[[str], str]) -> Table:
    """Return ``table`` with ``reword`` applied to a column of text; the same object if nothing changes."""
    texts = list(map(reword, table.texts[column]))
    if texts == list(table.texts[column]):
        return table
    values = [reword(value or "") or None for value in table.values[column]]
    return replace(table, texts={**table.texts, column: texts}, values={**table.values, column: values})
