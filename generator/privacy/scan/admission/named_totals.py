"""Finds persons in what is headed as a table of totals.

A table of totals is the public summary of a private list. It counts people, and must not name any.
"""

from __future__ import annotations

import re

from generator.core.names.find_names import find_names
from generator.core.values.item import TableSchema
from generator.privacy.detectors.fact_words import may_state_facts
from generator.privacy.detectors.person_names import is_person
from generator.privacy.extractors.yaml_comments import comment_start
from generator.read.folders.totals_table import is_count, totals_rows
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.row_words import names_a_scheme, proposed_role
from generator.read.formats.decode_text import decode_or_none
from generator.read.formats.yaml_table import may_be_yaml_table, yaml_table
from generator.read.grids.heading.footers import is_footer


def lists_persons(content: bytes, schema: TableSchema) -> bool:
    """Return whether a file is not a table of totals according to ``schema``, or names a person."""
    return totals_rows(content, schema) is None or named_row(content, schema) is not None


def named_row(content: bytes, schema: TableSchema) -> int | None:
    """Return the first line on which a table of totals names a person other than those who sign it."""
    row = _named_csv_row(content, schema)
    text = decode_or_none(content) or ""
    table = yaml_table(text)
    if row is not None:
        return row if table is None else table.line_of(row)
    if not may_be_yaml_table(text):
        return None
    # Comments, and all lines of a file with errors, are not read as rows, but git would still keep them.
    for number, line in enumerate(text.split("\n"), 1):
        unread = line if table is None else line[comment_start(line) :].lstrip("#")
        if _holds_name(normalise_label(unread)) or _holds_english_name(unread):
            return number
    return None


def _holds_english_name(text: str) -> bool:
    """Return whether a text names someone beside a figure, or names several people."""
    if not text.strip() or is_footer(text):
        return False
    from generator.privacy.detectors.english.facts import latin_name_spans

    count = len(latin_name_spans(text))
    return count > 1 or (count == 1 and any(map(str.isdigit, text)))


def _named_csv_row(content: bytes, schema: TableSchema) -> int | None:
    for number, row in enumerate(totals_rows(content, schema) or (), 1):
        counts = [re.sub(r"\D", "", text) for field, text in row if field and is_count(field)]
        if row and is_footer(row[0][1]):
            continue
        if any(_holds_name(normalise_label(text)) for _field, text in row):
            return number
        if "1" not in counts:
            continue
        # A name in Latin letters is recognised only as an unknown label on a row that counts one person.
        for lead in (text for field, text in row if field and field.role == "lead"):
            if not (names_a_scheme(lead) or proposed_role(lead) or may_state_facts(lead)):
                return number
    return None


def _holds_name(text: str) -> bool:
    if is_footer(text):
        return False
    if find_names(text):
        return True
    return is_person(text) and ("某" in text or "*" in text)
