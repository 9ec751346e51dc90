"""Keeps the reading of documents that were published when English keys had to be in snake case.

Version 0.5 left a key such as "Total seats" off the site. Reading that key now could change the page, or take
it offline with a new error. So such a document is read as before, until the village edits it.
"""

from __future__ import annotations

import hashlib
from dataclasses import replace

from generator._internal.model.english_names import english_name
from generator._internal.model.item import DisclosureItem
from generator._internal.records.shown_files import ShownFiles
from generator._internal.records.table_reader import TableReader

# The values of ``READER_EDITION`` that matched keys exactly. The first releases logged no edition.
_EXACT_EDITIONS = ("", "1", "2")
_NOT_LETTERS = bytes(range(ord("a"))) + bytes(range(ord("z") + 1, 256))


def needs_exact_keys(content: bytes, path: str, item: DisclosureItem, shown: ShownFiles) -> bool:
    """Return whether a document may have English keys, and was published by a reader of exact keys."""
    # The log is slow to read, so rule out the documents without any English name first.
    letters = _letters(content)
    if not letters or not shown.log.is_file():
        return False
    names = (*item.parts, *(field.name for field in item.all_fields))
    english = (_letters(english_name(name).encode()) for name in names)
    if not any(name and name in letters for name in english):
        return False
    return shown.first_reader(path, hashlib.sha256(content).hexdigest()) in _EXACT_EDITIONS


def with_exact_keys(reader: TableReader) -> TableReader:
    """Return a reader like ``reader`` that knows English names only in snake case."""
    return TableReader(replace(reader.schema, has_exact_keys=True), hides_values=reader.hides_values)


def _letters(text: bytes) -> bytes:
    return text.lower().translate(None, _NOT_LETTERS)
