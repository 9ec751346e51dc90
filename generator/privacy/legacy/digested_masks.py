"""Selects the masks that the digests of the publication log include: only those that version 0.6 made.

Those masks hide a Chinese name in a row that has a Chinese keyword. In place of any other mask, the stored
text is digested, so that masking more in a published record does not log a correction.

A "digest" is the hash of a record by which the log notices a change. ``stored`` is a record as its file has
it, and ``masked`` is the same record with personal text hidden.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from generator.core.values.resource import Publication, Resource
from generator.core.values.table import Table
from generator.privacy.detectors.fact_words import stated_facts
from generator.privacy.detectors.masking import IsAllowed
from generator.privacy.detectors.normalise import plain_text
from generator.privacy.detectors.placeholders import NO_FACT, NO_NAME
from generator.privacy.leaks import DETAIL_KINDS
from generator.read.formats.decode_text import decode_or_none

_LINE_TEXTS = ("prepared_by", "reviewed_by", "location", "note", "receipts")


def keeping_details(is_allowed: IsAllowed) -> IsAllowed:
    """Return a test that also allows addresses and dates of birth.

    A cell with a masked name is digested with its other masks, and these must be the same in every version.
    """
    return lambda column, kind: kind in DETAIL_KINDS or is_allowed(column, kind)


def digested_resource(stored: Resource, masked: Resource) -> Resource:
    """Return a masked resource as the log digests it."""
    table = _digested_table(stored.table, masked.table)
    parts = {name: _digested_table(part, masked.parts[name]) for name, part in stored.parts.items()}
    has_masked_cell = table is not stored.table or any(
        parts[name] is not stored.parts[name] for name in parts
    )
    if not has_masked_cell and not _has_masked_comment(stored, masked):
        return stored
    return replace(masked, table=table, parts=parts)


def digested_line(stored: Publication, masked: Publication) -> Publication:
    """Return a masked line of publications.csv as the log digests it."""
    kept = {
        name: getattr(masked, name)
        for name in _LINE_TEXTS
        if _has_chinese_mask(getattr(stored, name), getattr(masked, name))
    }
    return replace(stored, **kept)


def _digested_table(stored: Table, masked: Table) -> Table:
    texts: dict[str, list[str]] = {}
    for name, cells in masked.texts.items():
        if cells is stored.texts[name]:
            continue
        for row, (before, after) in enumerate(zip(stored.texts[name], cells, strict=True)):
            others = (column[row] for column in stored.texts.values())
            if _has_chinese_mask(before, after) and _has_chinese_keyword(others):
                if name not in texts:
                    texts[name] = list(stored.texts[name])
                texts[name][row] = after
    return replace(stored, texts={**stored.texts, **texts}) if texts else stored


def _has_masked_comment(stored: Resource, masked: Resource) -> bool:
    before = decode_or_none(stored.committed or b"") or ""
    after = decode_or_none(masked.committed or b"") or ""
    return stored.item.is_document and _has_chinese_mask(before, after) and _has_chinese_keyword([before])


def _has_chinese_mask(before: str, after: str) -> bool:
    is_hidden_fact = after == NO_FACT and _has_chinese_keyword([before])
    return is_hidden_fact or after.count(NO_NAME) > before.count(NO_NAME)


def _has_chinese_keyword(texts: Iterable[str]) -> bool:
    return any(any(stated_facts(plain_text(text))) for text in texts)
