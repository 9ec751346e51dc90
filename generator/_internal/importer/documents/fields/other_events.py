"""Detects passages that refer to a different meeting, election or document than this one."""

from __future__ import annotations

import re

from generator._internal.formats.office.text_blocks import Paragraph
from generator._internal.importer.documents.fields.document_reading import DocumentReading
from generator._internal.system.lazy_regex import lazy_regex

# 比上届增加 and 上届任期届满 refer to this election.
_OTHER_EVENT = lazy_regex(
    r"(?<![比较与和同以])(?:[上前下]一?[次届]|上回)(?![^，。；]{0,8}(?:任期|届满))"
    r"|(?:去年|上年|上月|此前|之前|以前|曾经?)[^，。；]{0,12}(?:会议|大会|表决|选举|投票)|原定|预选|海选"
)
_THIS_EVENT = lazy_regex("[本这此][次届]|今天|今日|现在|改[为在到]|正式(?:选举|投票)")


def is_of_other_event(before: str) -> bool:
    """Return whether the words ``before`` a value have turned to another event, and not back again."""
    return bool(_OTHER_EVENT.search(_THIS_EVENT.split(before)[-1]))


def words_before(reading: DocumentReading, index: int, start: int) -> str:
    """Return a paragraph up to ``start``, prefixed with the caption above it, if any."""
    above, line = reading.blocks[index - 1] if index else None, reading.blocks[index]
    is_caption = (
        isinstance(above, Paragraph) and not above.cells and not re.search(r"。|\d[年月]", above.text)
    )
    caption = above.text if is_caption and isinstance(above, Paragraph) else ""
    return f"{caption}。{line.text[:start] if isinstance(line, Paragraph) else ''}"
