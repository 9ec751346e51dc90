"""Tells whether a doubted row was already in the published version of its table."""

from __future__ import annotations

from generator.core.values.finding import Finding
from generator.core.values.resource import Resource
from generator.core.values.table import Table

# The cells by which a row is recognised in another version of its table.
IDENTIFYING_ROLES = ("date", "lead", "person", "income", "expense", "amount")
# The reader's errors that say only that a row or a figure can be read in two ways.
QUESTIONS_ON_ROWS = ("row-doubt", "number-ambiguous", "sheet-figure-unread")


def row_of(doubt: Finding, table: Table) -> int | None:
    """Return the index of the row that a finding points at, or None if that is not a row of ``table``."""
    lines = [table.line_of(row, doubt.place.column or "") for row in range(len(table))]
    return lines.index(doubt.place.line) if doubt.place.line in lines else None


def has_published_row(doubt: Finding, table: Table, published: Table) -> bool:
    """Return whether the ``published`` table has the doubted row of ``table`` at least as often."""
    row = row_of(doubt, table)
    if row is None:
        return False
    candidates = (*map(table.schema.name_of, IDENTIFYING_ROLES), doubt.place.column)
    names = [name for name in candidates if name and name in table.texts and name in published.texts]
    rows, published_rows = (
        list(zip(*(version.texts[name] for name in names), strict=True)) for version in (table, published)
    )
    return bool(rows) and rows.count(rows[row]) <= published_rows.count(rows[row])


def was_asked(question: Finding, edited: Resource, published: Resource) -> bool:
    """Return whether the reader's question is about a row of the ``published`` version too."""
    if question.code == "row-doubt":
        return has_published_row(question, edited.table, published.table)
    if all(note.facts.get("problem") != question.message for note in published.findings):
        return False
    # A figure that could not be read is in no table, so compare its line as it was written.
    lines, published_lines = ((version.committed or b"").splitlines() for version in (edited, published))
    written = dict(enumerate(lines, start=1)).get(question.place.line or 0)
    return written is not None and lines.count(written) <= published_lines.count(written)
