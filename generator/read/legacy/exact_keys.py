"""Keeps the reading of documents that were published when fewer of their keys were read.

Version 0.5 left a key such as "Total seats" or one in traditional characters off the site. Reading that key
now could change the page, or take it offline with a new error. So such a document is read as before, until
the village edits it. The same goes for the values that are now read from a tally or from prose.

Up to version 0.8, a key that the schema lacks was left off the site. An upgrade must not publish its value.
Nor may it take the asterisks out of a published article.
"""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from dataclasses import replace

from generator.core.legacy.reading_options import reading_options
from generator.core.values.english_names import english_name
from generator.core.values.item import DisclosureItem
from generator.core.values.table import Table
from generator.read.folders.shown_files import ShownFiles
from generator.read.folders.stored_files import format_of
from generator.read.formats.cells.simplified import simplified
from generator.read.formats.decode_text import decode_or_none
from generator.read.tables.table_reader import TableReader

_NOT_LETTERS = bytes(range(ord("a"))) + bytes(range(ord("z") + 1, 256))


def needs_exact_keys(content: bytes, path: str, item: DisclosureItem, shown: ShownFiles) -> bool:
    """Return whether a document may have such keys, and was published by a reader of exact keys."""
    # The log is slow to read, so rule out the other documents first.
    if not shown.log.is_file():
        return False
    if format_of(path) == "yaml" and not (_has_english_name(content, item) or _is_traditional(content)):
        return False
    edition = shown.first_reader(path, hashlib.sha256(content).hexdigest())
    return reading_options(edition).has_exact_keys


def _is_traditional(content: bytes) -> bool:
    text = decode_or_none(content) or ""
    return simplified(text) != text


def _has_english_name(content: bytes, item: DisclosureItem) -> bool:
    letters = _letters(content)
    if not letters:
        return False
    names = (*item.parts, *(field.name for field in item.all_fields))
    english = (_letters(english_name(name).encode()) for name in names)
    return any(name and name in letters for name in english)


def with_exact_keys(reader: TableReader) -> TableReader:
    """Return a reader like ``reader`` that knows keys only in snake case or simplified characters."""
    return TableReader(replace(reader.schema, has_exact_keys=True), hides_values=reader.hides_values)


def hides_unknown_keys(content: bytes, path: str, shown: ShownFiles) -> bool:
    """Return whether a document was published without the keys that its schema lacks."""
    edition = shown.first_reader(path, hashlib.sha256(content).hexdigest())
    return reading_options(edition).hides_unknown_keys


def may_have_read_otherwise(head: Table, parts: Mapping[str, Table]) -> bool:
    """Return whether a document has Markdown, or may have an unknown key."""
    # A file with an unknown key may not be downloaded, unless the key was quoted in an article.
    if head.written is not None or head.layouts:
        return True
    books = (table for table in parts.values() if table.schema.is_rule_book)
    texts = (text for book in books for text in book.texts.get(book.schema.name_of("text") or "", ()))
    return any(":" in text or "：" in text for text in texts)


def as_first_published(reader: TableReader, content: bytes, path: str, shown: ShownFiles) -> TableReader:
    """Return ``reader``, or one that treats unknown keys and Markdown as the document's first reader did."""
    options = reading_options(shown.first_reader(path, hashlib.sha256(content).hexdigest()))
    if not options.hides_unknown_keys and not options.has_plain_articles:
        return reader
    schema = replace(
        reader.schema,
        hides_unknown_keys=options.hides_unknown_keys,
        has_plain_articles=options.has_plain_articles,
    )
    return TableReader(schema, hides_values=reader.hides_values)


def _letters(text: bytes) -> bytes:
    return text.lower().translate(None, _NOT_LETTERS)
