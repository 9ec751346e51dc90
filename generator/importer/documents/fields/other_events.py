"""Detects passages that refer to a different meeting, election or document than this one."""

from __future__ import annotations

import re

from generator.importer.documents.fields.document_reading import DocumentReading
from generator.read.formats.office.text_blocks import Paragraph


def words_before(reading: DocumentReading, index: int, start: int) -> str:
    """Return a paragraph up to ``start``, prefixed with the caption above it, if any."""
    above = reading.blocks[index - 1] if index else None
    line = reading.blocks[index]
    caption = ""
    if isinstance(above, Paragraph) and not above.cells and not re.search(r"。|\d[年月]", above.text):
        caption = above.text
    words = line.text[:start] if isinstance(line, Paragraph) else ""
    return f"{caption}。{words}"
