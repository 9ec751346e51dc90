"""Redacts corrections, so that showing old and new values side by side reveals no personal data.

Two kinds of text are hidden: a text that a later version masked (the name 张三 became 张某, "a certain
Zhang"), and a name that would appear together with a sensitive fact such as an illness or a welfare payment.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Sequence, Set
from dataclasses import replace
from difflib import SequenceMatcher, get_close_matches

from generator._internal.diff.redaction import HIDDEN, without_words
from generator._internal.diff.table_diff import CellChange, TableDiff
from generator._internal.history.corrections.correction_kinds import Correction
from generator._internal.history.corrections.former_rows import listed_rows
from generator._internal.messages import translate_message
from generator._internal.privacy.detectors.named_facts import names_and_facts
from generator._internal.privacy.detectors.placeholders import (
    NO_ENGLISH_FACT,
    NO_ENGLISH_NAME,
    name_placeholder,
)
from generator._internal.system.lazy_regex import lazy_regex

MASK = lazy_regex(f"(?:[某*＊×Xx○〇□■]|不公开|{re.escape(NO_ENGLISH_NAME)}|{re.escape(NO_ENGLISH_FACT)})+")
_WORDS = lazy_regex("[\u3400-\u9fff·]+")
_LEAST_SIMILARITY = 0.3


def without_named_facts(corrections: Sequence[Correction]) -> tuple[Correction, ...]:
    """Return ``corrections`` with names and sensitive facts hidden where those of one record contain both.

    Each version may be harmless alone, such as "visit to Zhang San" and "visit to a cancer patient". But a
    correction prints them side by side.
    """
    texts: dict[str, set[tuple[str, str]]] = {}
    for correction in corrections:
        texts.setdefault(correction.path, set()).update(_printed_texts(correction))
    hidden = {path: found for path, cells in texts.items() if (found := names_and_facts(cells))}
    return tuple(
        replace(
            correction,
            changes=without_words(correction.changes, hidden[correction.path]),
            gone=without_words(correction.gone, hidden[correction.path]),
            reason=translate_message(HIDDEN)
            if correction.reason in hidden[correction.path]
            else correction.reason,
        )
        if correction.path in hidden
        else correction
        for correction in corrections
    )


def _printed_texts(correction: Correction) -> Iterator[tuple[str, str]]:
    """Yield (column heading, text) for a correction's reason and for each cell of the rows that it lists."""
    yield "", correction.reason
    gone = () if correction.is_undone else listed_rows(correction.gone).tables
    for table in (*correction.changes.tables, *gone):
        manual = table.entered
        changed = (row for change in manual.changed for row in (change.before, change.after))
        for row in (*manual.added, *manual.removed, *changed):
            yield from zip(table.difference.columns.names, row.cells, strict=True)


def without_masked(corrections: Sequence[Correction]) -> tuple[Correction, ...]:
    """Return ``corrections`` with every text hidden that one of them masked, as in 张三 → 张** (a name)."""
    words: set[str] = set()
    for correction in corrections:
        for table in correction.changes.tables:
            words.update(_masked_words(_masked_cells(table.difference)))
        if correction.withdrawal is not None:
            words |= correction.withdrawal.masked
    return tuple(_without(correction, words) for correction in corrections) if words else tuple(corrections)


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
    from generator._internal.privacy.detectors.english.facts import latin_name_spans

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
        for at, text in enumerate(row.cells):
            if MASK.search(text):
                for old in get_close_matches(
                    text, {gone.cells[at] for gone in difference.removed}, cutoff=_LEAST_SIMILARITY
                ):
                    yield CellChange("", old, text)


def _without(correction: Correction, words: Collection[str]) -> Correction:
    changes, gone = (without_words(changes, words) for changes in (correction.changes, correction.gone))
    reason = re.sub(
        "|".join(map(re.escape, sorted(words, key=lambda word: (-len(word), word)))),
        lambda match: name_placeholder(match[0]),
        correction.reason,
    )
    withdrawal = correction.withdrawal and replace(correction.withdrawal, masked=frozenset())
    return replace(correction, changes=changes, gone=gone, reason=reason, withdrawal=withdrawal)
