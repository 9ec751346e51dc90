"""Remembers clean text, so that markup repeated on thousands of pages is scanned once."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from functools import lru_cache
from itertools import accumulate, pairwise

from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.extractors.html_text import has_digit_references
from generator.privacy.extractors.json_text import split_objects, unescaped
from generator.privacy.extractors.text_shapes import ShapeFilter, Signs, hides_text, shape_of
from generator.read.formats.text_piece import IsClean, never_clean

# The line break before a row, a paragraph or another block, into which no number continues.
_BEFORE_BLOCK = re.compile(
    rb"\n(?=[ \t]*+<(?:tr|p|li|h\d|nav|aside|section|header|footer|table|thead|tbody|div|ul|ol|dl|dt|dd"
    rb"|figure|main|head|body|meta|link|script|details|summary|label|form|svg|g|text)\b)"
)
_MIN_LINES = 20
# A line break inside a number. Its second half is found much faster than the whole.
_LINE_OF_DIGITS = lazy_regex(r"""\n[ \t"'-]*+[\d*]""")
_BROKEN_NUMBER = lazy_regex(rf"""(?:[\s"'*-]|\d(?:<[^<>]*+>)*+){_LINE_OF_DIGITS.pattern}""")
_IN_TABLE = re.compile(b"</?t[dr]", re.IGNORECASE)
# Each page carries its own digest, which is no personal number. A manifest's digests have no label; four
# letters distinguish them from a run of digits.
_DIGEST = lazy_regex(r"sha256[\"': -]{0,4}[0-9a-f]{64}(?![0-9a-f])")
_BARE_DIGEST = lazy_regex(r'"(?=[0-9a-f]{64}")(?=(?:[0-9]*[a-f]){4}).{65}')
_TABLE_HASH = lazy_regex(r"sha256:(?=(?:[0-9]*[a-f]){4})[0-9a-f]{64}")
_MAX_HASHES = 1_000_000
# Shapes do not depend on the offices, so all scans of a process share them.
_shape_filter = lru_cache(maxsize=1)(ShapeFilter)


class CleanTextCache:
    """The hashes of the markup fragments and whole texts that were found clean.

    Table headings are scanned with any of their cells, to which they give meaning. ``prefilter`` is the
    prefilter for a fragment; ``is_clean`` knows the single values already found clean.
    """

    def __init__(self, prefilter: Callable[[str], bool], is_clean: IsClean = never_clean) -> None:
        self._prefilter = prefilter
        self._shapes = _shape_filter(prefilter)
        self._is_known_clean = is_clean
        self._clean: set[int] = set()
        self._pending: list[int] = []

    def may_hold(self, text: str, suffix: str) -> bool:
        """Return whether a text may hold personal data, ignoring its digests.

        False for a text already found clean under the same ``suffix``: a download
        repeats the files beside it.
        """
        text_hash = hash((suffix, text))
        if text_hash in self._clean:
            return False
        self._pending.append(text_hash)
        text = _BARE_DIGEST.sub("", _DIGEST.sub("", text))
        return self._prefilter(text) or hides_text(text)

    def is_clean(self, column: str | None, text: str) -> bool:
        """Return whether a value needs no scan: it is known to be clean, or is a table's hash."""
        return self._is_known_clean(column, text) or (column == "hash" and bool(_TABLE_HASH.fullmatch(text)))

    def unscanned(self, text: str) -> str:
        """Return the text without cached and ruled-out fragments, keeping its line numbers."""
        text = _DIGEST.sub("", text)
        # A shape cannot show which character a reference stands for.
        if has_digit_references(text):
            return text
        content = text.encode()
        shapes, signs = self._fragments(text, shape_of(content))
        lengths = [0, *accumulate(map(len, shapes))]

        def span(number: int) -> slice:
            """Return where a fragment is; the split has dropped the line break after each."""
            return slice(lengths[number] + number, lengths[number + 1] + number)

        hashes = {
            number: hash(content[span(number)])
            for number, found in signs.items()
            if found.is_suspicious or found.is_heading
        }
        uncached = {number for number, key in hashes.items() if key not in self._clean}
        self._pending += [hashes[number] for number in uncached]
        kept = []
        end = 0
        for place in map(span, _with_their_tables(uncached, shapes, signs)):
            kept += [b"\n" * content.count(b"\n", end, place.start), content[place]]
            end = place.stop
        return b"".join(kept).decode()

    def _fragments(self, text: str, shape: bytes) -> tuple[list[bytes], dict[int, Signs]]:
        """Return the shapes and signs of the parts of a page that are scanned by themselves.

        These are its lines, unless a row, a tag or a number takes several lines. Then they are its blocks.
        """
        lines = shape.split(b"\n")
        is_broken = _LINE_OF_DIGITS.search(text) and _BROKEN_NUMBER.search(text)
        if len(lines) > _MIN_LINES + 1 and not is_broken:
            signs = self._shapes.signs(lines)
            if not any(found.is_unfinished for found in signs.values()):
                return lines, signs
        blocks = _BEFORE_BLOCK.split(shape)
        return blocks, self._shapes.signs(blocks)

    def suspicious_objects(self, text: str) -> str:
        """Return JSON without the objects that the prefilter rules out, keeping its line numbers."""
        parts = split_objects(text)
        distinct = list(dict.fromkeys(parts))
        shapes = [shape_of(_TABLE_HASH.sub("", unescaped(part)).encode()) for part in distinct]
        signs = self._shapes.signs(shapes)
        kept = {distinct[number] for number, found in signs.items() if found.is_suspicious}
        return "{".join([part if part in kept else "\n" * part.count("\n") for part in parts])

    def settle(self, *, is_clean: bool) -> None:
        """Cache the texts seen since the last call, if their file was clean."""
        if is_clean and len(self._clean) < _MAX_HASHES:
            self._clean.update(self._pending)
        self._pending = []


def _with_their_tables(chosen: set[int], shapes: Sequence[bytes], signs: Mapping[int, Signs]) -> list[int]:
    """Return the ``chosen`` fragments in order, with the sensitive rows and the headings that cells need."""
    headings = {number: found for number, found in signs.items() if found.is_heading}
    to_scan = chosen | _sensitive_rows(shapes, headings)
    if (
        any(_IN_TABLE.search(shapes[number]) for number in to_scan)
        or not chosen.isdisjoint(headings)
        or any(b"<td" in shapes[heading] for heading in headings)
    ):
        to_scan.update(headings)
    return sorted(to_scan)


def _sensitive_rows(shapes: Sequence[bytes], headings: Mapping[int, Signs]) -> set[int]:
    """Return the rows below a heading like 年龄.

    Below such a heading even a bare number is personal, although the same row may be harmless elsewhere.
    """
    rows: set[int] = set()
    is_sensitive = False
    for number, end in pairwise([*headings, len(shapes)]):
        shape = shapes[number]
        is_sensitive = is_sensitive and b"<table" not in shape
        is_sensitive = is_sensitive or (headings[number].is_suspicious and b"<th" in shape)
        if is_sensitive:
            rows.update(row for row in range(number + 1, end) if b"<td" in shapes[row])
    return rows
