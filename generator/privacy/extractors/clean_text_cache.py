"""Remembers clean text, so that markup repeated on thousands of pages is scanned once."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from itertools import pairwise

from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.extractors.json_text import split_objects, unescaped
from generator.read.formats.text_piece import IsClean, never_clean

# The start of a fragment that is scanned by itself: a table row, a paragraph, a menu entry.
_FRAGMENT_START = lazy_regex(
    r"(?=<(?:tr|p|li|h[1-6]|nav|aside|section|header|footer|table|thead|tbody|div|ul|ol|dl|dt|dd|figure|main"
    r"|head|body|meta|link|script|details|summary|label|form|svg|g|text)\b)"
)
_MULTILINE_ROW = lazy_regex(r"<(?:tr|td|th)\b[^>]*>\s*\n")
_MIN_LINES = 20
# A line break inside a number: its lines must stay in one fragment.
_BROKEN_NUMBER = lazy_regex(r"\n(?<=[\d\s-]\n)[ \t-]*+\d")
_IN_TABLE = lazy_regex("</?t[dr]", re.IGNORECASE)
# Each page carries its own digest, which is no personal number. A manifest's digests have no label; four
# letters distinguish them from a run of digits.
_DIGEST = lazy_regex(r"sha256[\"': -]{0,4}[0-9a-f]{64}(?![0-9a-f])")
_BARE_DIGEST = lazy_regex(r'"(?=(?:[0-9]*[a-f]){4})[0-9a-f]{64}"')
_TABLE_HASH = lazy_regex(r"sha256:(?=(?:[0-9]*[a-f]){4})[0-9a-f]{64}")
_MAX_HASHES = 1_000_000
_BATCH_SIZE = 12


class CleanTextCache:
    """The hashes of the markup fragments and whole texts that were found clean.

    Table headings are scanned with any of their cells, to which they give meaning. ``prefilter`` is the
    prefilter for a fragment; ``is_clean`` knows the single values already found clean.
    """

    def __init__(self, prefilter: Callable[[str], bool], is_clean: IsClean = never_clean) -> None:
        self._prefilter = prefilter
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
        return self._prefilter(_BARE_DIGEST.sub("", _DIGEST.sub("", text)))

    def is_clean(self, column: str | None, text: str) -> bool:
        """Return whether a value needs no scan: it is known to be clean, or is a table's hash."""
        return self._is_known_clean(column, text) or (column == "hash" and bool(_TABLE_HASH.fullmatch(text)))

    def unscanned(self, text: str) -> str:
        """Return the text without cached and ruled-out fragments, keeping its line numbers."""
        text = _DIGEST.sub("", text)
        # Where every row of a table has a line of its own, lines are found many times faster.
        is_by_line = text.count("\n") > _MIN_LINES and not (
            _MULTILINE_ROW.search(text) or _BROKEN_NUMBER.search(text)
        )
        fragments = text.splitlines(keepends=True) if is_by_line else _FRAGMENT_START.split(text)
        hashes = list(map(hash, fragments))
        uncached = [number for number, fragment_hash in enumerate(hashes) if fragment_hash not in self._clean]
        self._pending += [hashes[number] for number in uncached]
        headings, below = self._tables(fragments) if "<t" in text else (set(), set())
        rest = [number for number in uncached if number not in headings and number not in below]
        to_scan = below.union(self._suspicious({number: fragments[number] for number in rest}))
        has_cells = any(_IN_TABLE.search(fragments[number]) for number in to_scan)
        if (
            has_cells
            or not headings.isdisjoint(uncached)
            or any("<td" in fragments[heading] for heading in headings)
        ):
            to_scan |= headings
        kept = []
        start = 0
        for number in sorted(to_scan):
            kept += ["\n" * "".join(fragments[start:number]).count("\n"), fragments[number]]
            start = number + 1
        return "".join(kept)

    def suspicious_objects(self, text: str) -> str:
        """Return JSON without the objects that the prefilter rules out, keeping its line numbers."""
        parts = split_objects(text)
        distinct = list(dict.fromkeys(parts))
        # The brace keeps the end of one object apart from the start of the next.
        plain = [_TABLE_HASH.sub("", unescaped(part)) + "{" for part in distinct]
        kept = {distinct[number] for number in self._suspicious(dict(enumerate(plain)))}
        return "{".join([part if part in kept else "\n" * part.count("\n") for part in parts])

    def _tables(self, fragments: Sequence[str]) -> tuple[set[int], set[int]]:
        """Return the fragments that open or head a table, and the rows below a heading like 年龄.

        Below such a heading even a bare number is personal, although the same row may be harmless elsewhere.
        """
        headings = [
            number for number, markup in enumerate(fragments) if "<th" in markup or "<table" in markup
        ]
        below: set[int] = set()
        is_sensitive = False
        for number, end in pairwise([*headings, len(fragments)]):
            fragment = fragments[number]
            is_sensitive = is_sensitive and "<table" not in fragment
            is_sensitive = is_sensitive or ("<th" in fragment and self._prefilter(fragment))
            if is_sensitive:
                below.update(row for row in range(number + 1, end) if "<td" in fragments[row])
        return set(headings), below

    def _suspicious(self, fragments: Mapping[int, str]) -> Sequence[int]:
        """Return the fragments that the prefilter matches; they are tested in groups, as most are clean.

        When only a group of fragments matches, the whole group is returned.
        """
        numbers = list(fragments)
        suspicious: list[int] = []
        for start in range(0, len(numbers), _BATCH_SIZE):
            batch = numbers[start : start + _BATCH_SIZE]
            if self._prefilter("".join([fragments[number] for number in batch])):
                suspicious += [number for number in batch if self._prefilter(fragments[number])] or batch
        # No number continues into a fragment that begins with a tag, so such groups need no joint test.
        later_starts = (fragments[number] for number in numbers[_BATCH_SIZE::_BATCH_SIZE])
        if suspicious or all(fragment.startswith("<") for fragment in later_starts):
            return suspicious
        return numbers if self._prefilter("".join(fragments.values())) else ()

    def settle(self, *, is_clean: bool) -> None:
        """Cache the texts seen since the last call, if their file was clean."""
        if is_clean and len(self._clean) < _MAX_HASHES:
            self._clean.update(self._pending)
        self._pending = []
