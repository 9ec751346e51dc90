"""Keeps an article from being published without a key that may repeal it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.core.config.strict_yaml.yaml_result import YamlProblem
from generator.core.values.item import TableSchema
from generator.read.documents.amendments.change_marks import KeyRole, key_role
from generator.read.documents.document_keys import KeyedRow, field_for, labelled, leaves
from generator.read.documents.typed_articles import is_never_shown


def take_statuses(rows: Sequence[KeyedRow], head: TableSchema, schema: TableSchema) -> Iterator[YamlProblem]:
    """Settle the keys that ``take_own_keys`` left, because their values look like personal data.

    A status is quoted in its article. Any other key is an error, since it may be a status too.
    """
    if head.has_plain_articles:
        return
    text = schema.name_of("text") or ""
    refused: dict[str, int] = {}
    for row in rows:
        for key in [key for key, cell in row.cells.items() if cell and not field_for(key, schema)]:
            if key_role(key) is KeyRole.CHANGES and text in row.cells:
                status = labelled(key, "; ".join(leaves(row.cells.pop(key))))
                row.cells[text] = f"{row.cells[text]}\n{status}"
            elif not is_never_shown(key, head):
                refused.setdefault(key, row.line)
    for key, line in refused.items():
        known = "text, status" if key.isascii() else "内容、状态"
        yield YamlProblem("key-unknown", line, {"key": key, "known": known})
