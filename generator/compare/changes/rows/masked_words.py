"""Finds the words that an edit replaced by a mask, as when the name 张三 became 张某 ("a certain Zhang")."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Set
from difflib import SequenceMatcher, get_close_matches

from generator.compare.changes.rows.file_diff import FileChanges
from generator.compare.changes.rows.table_diff import CellChange, TableDiff
from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.detectors.placeholders import MASK_CHARACTERS, MASK_WORDS, NO_ENGLISH_NAME

# A run of the characters or words that replace part of a name, such as 某 or *.
MASK = lazy_regex(f"(?:[{MASK_CHARACTERS}]|{'|'.join(map(re.escape, MASK_WORDS))})+")
# Chinese characters, and the dot in a transliterated name.
_WORDS = lazy_regex("[\u3400-\u9fff·]+")
_LEAST_SIMILARITY = 0.3


def words_masked_in(changes: FileChanges) -> frozenset[str]:
    """Return the words that the edits of one file replaced by a mask."""
    cells = (cell for table in changes.tables for cell in _masked_cells(table.difference))
    return frozenset(_masked_words(cells))


def words_masked_between(old: Set[tuple[str, str]], new: Set[tuple[str, str]]) -> frozenset[str]:
    """Return the words of the ``old`` cells that the ``new`` cells mask. A cell is (column, text)."""
    dropped: dict[str, list[str]] = {}
    for column, text in old - new:
        dropped.setdefault(column, []).append(text)
    cells = (
        CellChange(column, before, text)
        for column, text in new - old
        if MASK.search(text)
        for before in get_close_matches(text, dropped.get(column, ()), cutoff=_LEAST_SIMILARITY)
    )
    return frozenset(_masked_words(cells))


def _masked_words(cells: Iterable[CellChange]) -> Iterator[str]:
    """Yield each Chinese text and each name in Latin letters that an edit replaced by a mask.

    A single masked character is yielded together with the character before it.
    """
    for cell in cells:
        if NO_ENGLISH_NAME in cell.after:
            yield from _removed_latin_names(cell)
        matcher = SequenceMatcher(None, cell.before, cell.after, autojunk=False)
        for kind, start, end, new_start, new_end in matcher.get_opcodes():
            is_masked = kind == "replace" and MASK.search(cell.after, new_start, new_end)
            if is_masked and _WORDS.search(cell.before, start, end):
                yield cell.before[max(0, min(start, end - 2)) : end]


def _removed_latin_names(cell: CellChange) -> Iterator[str]:
    # Comparing characters would not do: a name has letters in common with its placeholder.
    from generator.privacy.detectors.english.facts import latin_name_spans

    for start, end in latin_name_spans(cell.before):
        name = cell.before[start:end]
        if name not in cell.after:
            yield name


def _masked_cells(difference: TableDiff) -> Iterator[CellChange]:
    """Yield the cell changes whose new value contains a mask.

    This includes rows that changed so much that the diff reports them as one removed and one added row.
    """
    yield from (cell for row in difference.changed for cell in row.cells if MASK.search(cell.after))
    if not difference.removed:
        return
    for row in difference.added:
        for index, text in enumerate(row.cells):
            if not MASK.search(text):
                continue
            removed_texts = {removed.cells[index] for removed in difference.removed}
            for old in get_close_matches(text, removed_texts, cutoff=_LEAST_SIMILARITY):
                yield CellChange("", old, text)
