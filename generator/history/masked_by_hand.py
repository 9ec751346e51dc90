"""Keeps a text that a clerk has masked out of the corrections, where it would stand as the old value."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from difflib import SequenceMatcher

from generator.diff.file_diff import FileChanges
from generator.diff.redaction import without_words
from generator.history.correction_kinds import Correction

_MASK = re.compile("(?:[某*＊×Xx○〇□■]|不公开)+")
_WORDS = re.compile("[\u3400-\u9fff·]+")


def without_masked(corrections: Sequence[Correction]) -> tuple[Correction, ...]:
    """Return ``corrections`` without the cells that hold what one of them replaced by a mask (张某, 张**)."""
    words = {word for one in corrections for word in _masked_words(one.changes)}
    return tuple(_without(one, words) for one in corrections) if words else tuple(corrections)


def _masked_words(changes: FileChanges) -> Iterator[str]:
    """Yield each piece of Chinese text that gave way to a mask; a single character with its surname."""
    for table in changes.tables:
        for cell in (cell for row in table.difference.changed for cell in row.cells):
            if not _MASK.search(cell.after):
                continue
            matcher = SequenceMatcher(None, cell.before, cell.after, autojunk=False)
            for kind, start, end, new_start, new_end in matcher.get_opcodes():
                is_masked = kind == "replace" and _MASK.search(cell.after, new_start, new_end)
                if is_masked and _WORDS.search(cell.before, start, end):
                    yield cell.before[max(0, min(start, end - 2)) : end]


def _without(correction: Correction, words: Collection[str]) -> Correction:
    changes, gone = (without_words(one, words) for one in (correction.changes, correction.gone))
    reason = re.sub(
        "|".join(map(re.escape, sorted(words, key=lambda word: (-len(word), word)))),
        "某某",
        correction.reason,
    )
    return replace(correction, changes=changes, gone=gone, reason=reason)
