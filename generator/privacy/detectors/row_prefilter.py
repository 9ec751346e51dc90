"""Fast passes that rule out the rows of a table in which nothing needs a mask."""

from __future__ import annotations

import csv
from collections.abc import Mapping, Sequence
from functools import lru_cache

from generator.privacy.detectors.birth_dates import is_birth_heading
from generator.privacy.detectors.contact_details import may_hold_contact
from generator.privacy.detectors.fact_words import lines_with_facts
from generator.privacy.detectors.masking import may_need_mask
from generator.privacy.detectors.named_facts import named_hits
from generator.privacy.detectors.personal_details import may_hold_detail
from generator.read.formats.csv_layout import find_heading, labels_of


@lru_cache(maxsize=512)
def may_mask_table(text: str) -> bool:
    """Return whether a CSV text may have a cell to mask, leaving the name of its file aside.

    The result is cached: a build asks when it scans a village, and again when it masks it.
    """
    if may_hold_contact(text) or may_hold_detail(text):
        return True
    lines = lines_with_facts(text)
    if not lines:
        return False
    head = text[: text.find("\n") + 1]
    # A quoted cell may go on in the next line.
    if head in ("", lines[0]) or any(line.count('"') % 2 for line in text.split("\n") if '"' in line):
        return True
    try:
        headings, *rows = csv.reader([head.removeprefix("\ufeff"), *lines])
    except csv.Error:
        return True
    if len(headings) < 2 or any(len(row) != len(headings) for row in rows):
        return True
    if find_heading(text) != (",", 0):
        return True
    return any(named_hits(list(zip(labels_of(headings), row, strict=True))) for row in rows)


def rows_to_mask(columns: Mapping[str, Sequence[str]]) -> list[int]:
    """Return the rows of a table that may need a mask; most columns are ruled out whole."""
    # Only its heading shows that a column holds WeChat IDs or dates of birth.
    for heading, column in columns.items():
        if may_hold_contact(heading) or is_birth_heading(heading):
            return list(range(len(column)))
    likely = [column for column in columns.values() if may_need_mask("\n".join(set(column)))]
    return sorted({row for column in likely for row, text in enumerate(column) if may_need_mask(text)})
