"""Gives the amount and the changes of meaning of each commit to a record, as plain values."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import TypedDict

from generator.compare.changes.rows.file_diff import FileChanges
from generator.compare.changes.rows.redaction import redact_text
from generator.compare.corrections.correction_kinds import Correction
from generator.compare.corrections.masked_corrections import without_named_facts
from generator.compare.corrections.moved_money import moved_money
from generator.compare.diff.book_titles import title_with_book
from generator.compare.diff.diff_phrases import column_lines
from generator.compare.diff.meaning_phrases import meaning_lines
from generator.core.values.village import Village
from generator.privacy.detectors.masking import without_any_name


class ChangeDict(TypedDict):
    """What one commit did to a record as a whole; docs/reference/corrections.md explains the keys."""

    file: str
    title: str
    day: str
    commit: str
    amount: str
    meanings: list[str]
    reason: str


def record_changes(corrections: Sequence[Correction], village: Village) -> Iterator[ChangeDict]:
    """Yield those of the committed ``corrections`` that moved money or changed a meaning."""
    edits = [
        correction if _has_earlier_rows(correction) else replace(correction, changes=FileChanges())
        for correction in corrections
    ]
    for correction in without_named_facts([edit for edit in edits if not edit.is_rearranged]):
        amount = moved_money(correction)
        meanings = [*meaning_lines(correction.meanings), *_redefined_columns(correction)]
        if not (amount or meanings):
            continue
        is_list = correction.subject.item is not None and correction.subject.item.is_private
        yield {
            "file": correction.path,
            "title": village.name + " " + title_with_book(correction.subject),
            "day": correction.day.isoformat(),
            "commit": next(reversed(correction.origin.authored), ""),
            "amount": f"{amount:.2f}",
            "meanings": meanings,
            "reason": redact_text(without_any_name(correction.reason) if is_list else correction.reason),
        }


def _redefined_columns(correction: Correction) -> Iterator[str]:
    """Yield the columns that a schema dropped or added, which no row's history shows."""
    if not correction.is_redefined:
        return
    for table in correction.changes.tables:
        yield from column_lines(table.difference.columns)


def _has_earlier_rows(correction: Correction) -> bool:
    """Return False for the commit that adds a record, whose rows move no money."""
    return any(table.difference.columns.before for table in correction.changes.tables)
