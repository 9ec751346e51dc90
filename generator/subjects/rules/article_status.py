"""Finds the notes that may put an article out of force, such as "Status: Suspended".

A further column or key of an article is read as a paragraph of that form. It may repeal the article under
any heading and in any words, so a note counts unless it is known to be something else.
"""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.values.text_layout import NO_LAYOUT
from generator.read.documents.amendments.change_marks import KeyRole, key_role, read_note
from generator.read.formats.cells.article_numbers import read_label
from generator.read.formats.cells.meanings.matcher import MeaningWords
from generator.subjects.rules.article import ArticleLine

_REJECTED = MeaningWords("rejected")
_YUAN = MeaningWords("yuan")
_ENDS_OF_PROSE = tuple(".;,!。；，！")


def status_notes(lines: Sequence[ArticleLine]) -> list[str]:
    """Return the paragraphs of an article that may say that it does not apply."""
    return [line.text for line in lines if _may_end_force(line, is_whole_text=len(lines) == 1)]


def _may_end_force(line: ArticleLine, *, is_whole_text: bool) -> bool:
    note = read_note(line.text)
    is_point = line.layout._replace(styles=()) != NO_LAYOUT or read_label(line.text) is not None
    if note is None or is_point:
        return False
    heading, value = note
    if key_role(value) is KeyRole.START:
        # The value is "In force".
        return False
    if key_role(heading) or _REJECTED.find(line.text):
        return True
    # A sentence or a fine is a part of the rule, which is always quoted whole.
    return not (is_whole_text or value.endswith(_ENDS_OF_PROSE) or _YUAN.find(value))
