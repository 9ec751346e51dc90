"""Gives an imported record the titles that the privacy scan reads as further cells of its row."""

from __future__ import annotations

from generator.privacy.detectors.named_facts import TITLE
from generator.privacy.extractors.titles import name_title
from generator.read.grids.row_data.row_records import Record


def title_cells(record: Record, path: str) -> list[tuple[str, str]]:
    """Return the titles of a record's source, and the name of the file at ``path`` that will store it."""
    return [(TITLE, title) for title in (*record.titles, name_title(path)) if title]
