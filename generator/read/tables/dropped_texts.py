"""Detects whether an edit removes text from a file, even if the new version cannot be parsed.

This matters because the purpose of the edit may be to remove a person's name.
"""

from __future__ import annotations

import re
import unicodedata
from collections import Counter
from collections.abc import Iterator

from generator.core.values.resource import Resource
from generator.read.formats.decode_text import decode_or_none, searchable_texts

# A text with fewer letters and fewer digits than this, such as the voucher number 记-012, cannot identify a
# person.
_FEWEST_LETTERS = 2
_FEWEST_DIGITS = 7


def drops_a_text(earlier: Resource, content: bytes) -> bool:
    """Return whether a free text or receipt occurs less often in ``content`` than in ``earlier``.

    Only texts that are long enough to identify a person count: two letters or seven digits. Encoding,
    separators, quotes and line breaks make no difference.
    """
    written = _decoded(earlier.committed or b"")
    texts = set(_free_cells(earlier))
    if earlier.item.is_document:
        # Also look for YAML comments, which are published in the document's download, and for backslash
        # escapes, whose parsed text does not appear literally in the file.
        texts.update(re.findall(r"[#\\].*", written))
    old = _lines(written)
    new = _lines(_decoded(content))
    wanted = {line for text in texts for line in _lines(text) if _may_identify(line)}
    if not earlier.item.is_document:
        # Only the rows that differ are searched, so that a long table stays quick.
        same = Counter(old) & Counter(new)
        old, new = (list((Counter(lines) - same).elements()) for lines in (old, new))
    before = "".join(old)
    after = "".join(new)
    return any(after.count(text) < before.count(text) for text in wanted)


def _decoded(content: bytes) -> str:
    return decode_or_none(content) or "\n".join(searchable_texts(content))


def _lines(text: str) -> list[str]:
    """Return the letters and digits of each line."""
    return [re.sub(r"\W+", "", line) for line in unicodedata.normalize("NFKC", text).splitlines()]


def _free_cells(resource: Resource) -> Iterator[str]:
    """Yield the text cells of a record, except the schema's fixed choices and defaults."""
    words = {word for field in resource.item.all_fields for word in field.constraints.get("enum", ())}
    for table in (resource.table, *resource.parts.values()):
        for field in table.schema.fields:
            if field.type == "string":
                yield from set(table.texts.get(field.name, ())) - words - {field.default}


def _may_identify(text: str) -> bool:
    digits = sum(map(str.isdecimal, text))
    return len(text) - digits >= _FEWEST_LETTERS or digits >= _FEWEST_DIGITS
