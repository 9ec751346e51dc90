"""Redacts corrections, so that showing old and new values side by side reveals no personal data.

Two kinds of text are hidden from everybody: a text that a later version masked (the name 张三 became 张某, "a
certain Zhang"), and a name that would appear together with a sensitive fact such as an illness or a welfare
payment. Public pages also lose the texts that ``compare/changes/disclosure.py`` keeps for auditors.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cache, partial

from generator.compare.changes.disclosure import (
    for_public,
    removed_names,
    texts_naming,
    without_masked_names,
)
from generator.compare.changes.rows.masked_words import words_masked_in
from generator.compare.changes.rows.redaction import HIDDEN, without_words
from generator.compare.corrections.correction_kinds import Correction
from generator.compare.corrections.former_rows import listed_rows
from generator.core.language import translate_message
from generator.core.values.resource import Package
from generator.privacy.detectors.named_facts import names_and_facts
from generator.privacy.detectors.placeholders import (
    name_placeholder,
)


def without_named_facts(corrections: Sequence[Correction]) -> tuple[Correction, ...]:
    """Return ``corrections`` with names and sensitive facts hidden where those of one record contain both.

    Each version may be harmless alone, such as "visit to Zhang San" and "visit to a cancer patient". But a
    correction prints them side by side.
    """
    texts: dict[str, set[tuple[str, str]]] = {}
    for correction in corrections:
        texts.setdefault(correction.path, set()).update(_printed_texts(correction))
    hidden = {path: words for path, cells in texts.items() if (words := names_and_facts(cells))}
    results = []
    for correction in corrections:
        if correction.path not in hidden:
            results.append(correction)
            continue
        words = hidden[correction.path]
        redacted = replace(
            correction,
            changes=without_words(correction.changes, words),
            gone=without_words(correction.gone, words),
            meanings=without_masked_names(correction.meanings, words),
            reason=translate_message(HIDDEN) if correction.reason in words else correction.reason,
        )
        results.append(redacted)
    return tuple(results)


def _printed_texts(correction: Correction) -> Iterator[tuple[str, str]]:
    """Yield (column heading, text) for a correction's reason and for each cell of the rows that it lists."""
    yield "", correction.reason
    yield from (("", name) for meaning in correction.meanings for name in meaning.names)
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
        words |= words_masked_in(correction.changes)
        if correction.withdrawal is not None:
            words |= correction.withdrawal.masked
    return tuple(_without(correction, words) for correction in corrections) if words else tuple(corrections)


def _without(correction: Correction, words: Collection[str]) -> Correction:
    changes, gone = (without_words(changes, words) for changes in (correction.changes, correction.gone))
    reason = _with_placeholders(correction.reason, words)
    withdrawal = correction.withdrawal and replace(correction.withdrawal, masked=frozenset())
    meanings = without_masked_names(correction.meanings, words)
    return replace(
        correction, changes=changes, gone=gone, meanings=meanings, reason=reason, withdrawal=withdrawal
    )


def _with_placeholders(text: str, names: Collection[str]) -> str:
    longest_first = sorted(names, key=lambda name: (-len(name), name))
    pattern = "|".join(map(re.escape, longest_first))
    return re.sub(pattern, lambda match: name_placeholder(match[0]), text, flags=re.IGNORECASE)


def names_removed_by(corrections: Iterable[Correction]) -> set[str]:
    """Return the names of private people that any of the ``corrections`` removed."""
    names: set[str] = set()
    for correction in corrections:
        names |= removed_names(correction.subject.item, correction.changes, correction.meanings)
    return names


def without_removed_names(
    corrections: Sequence[Correction], names: Collection[str], package: Package
) -> Sequence[Correction]:
    """Return a village's corrections for public pages, without the removed ``names``.

    Earlier and later corrections lose the names too, and so do the reasons. A text that the same item shows
    today is not hidden.
    """
    if not names:
        return corrections
    shown = cache(partial(_shown_texts, package))
    public = []
    for correction in corrections:
        subject = correction.subject
        texts = texts_naming(names, subject.item, correction.changes, correction.meanings)
        changes = correction.changes
        meanings = correction.meanings
        if texts:
            changes, meanings = for_public(changes, meanings, texts - shown(subject.name))
        reason = _with_placeholders(correction.reason, names)
        public.append(replace(correction, changes=changes, meanings=meanings, reason=reason))
    return public


def _shown_texts(package: Package, item_name: str | None = None) -> set[str]:
    """Return the cells that the site shows today, of all items or of one."""
    texts: set[str] = set()
    for resource in package.resources:
        if resource.item.is_private or resource.is_withheld or item_name not in (None, resource.item.name):
            continue
        for table in (resource.table, *resource.parts.values()):
            texts.update(*table.texts.values())
    return texts


def without_withheld(corrections: Sequence[Correction], package: Package) -> Sequence[Correction]:
    """Return a village's corrections for public pages, without the texts that any of them withholds.

    A text that is on the site again is not hidden.
    """
    withheld = {text for correction in corrections for text in correction.withheld}
    if not withheld:
        return corrections
    withheld -= _shown_texts(package)
    public = []
    for correction in corrections:
        changes, meanings = for_public(correction.changes, correction.meanings, withheld)
        public.append(replace(correction, changes=changes, meanings=meanings, withheld=frozenset()))
    return public
