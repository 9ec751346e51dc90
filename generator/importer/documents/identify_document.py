"""Identifies the item and village of a document from its first lines and its file name."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import PurePath

from generator.importer.documents.text_source import Block, Paragraph
from generator.importer.recognise.table_identity import (
    CountyIndex,
    UnidentifiedTableError,
    item_of,
    villages_in,
)
from generator.model.village import Village

# Title words that identify a document besides its item's title, the most specific first.
_TITLE_WORDS: Mapping[str, tuple[str, ...]] = {
    "village_rules": ("村规民约", "居民公约", "村民公约"),
    "election": ("选举结果", "当选", "补选", "罢免", "换届"),
    "meeting": ("会议记录", "会议纪要", "会议决议", "会议决定"),
    "notice": ("通知", "公告", "通告", "启事", "提醒", "告知书", "倡议书"),
}
_FIRST_LINES = 6


def identify_document(
    name: str, blocks: Sequence[Block], county_index: CountyIndex
) -> tuple[str, Village | None]:
    """Return the name of a text's item ("" if unknown) and its village, or None."""
    lines = [block.text for block in blocks if isinstance(block, Paragraph)]
    texts = [*lines[:_FIRST_LINES], PurePath(name).stem]
    villages = {
        named.slug: named for text in [*texts, *lines[-3:]] for named in villages_in(county_index, text)
    }
    village = next(iter(villages.values())) if len(villages) == 1 else None
    return _item(texts, county_index), village


def _item(texts: Sequence[str], county_index: CountyIndex) -> str:
    documents = {name: versions for name, versions in county_index.items.items() if versions[-1].is_document}
    for text in texts:
        for item, words in _TITLE_WORDS.items():
            if item in documents and any(word in text for word in words):
                return item
        try:
            return item_of(CountyIndex(documents, county_index.villages), [text])[0]
        except UnidentifiedTableError:
            continue
    return ""
