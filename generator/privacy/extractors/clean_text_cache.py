"""Remembers clean text, so that markup repeated on thousands of pages is scanned once."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence

from generator.system.lazy_regex import lazy_regex

# The start of a fragment that is scanned by itself: a table row, a paragraph, a menu entry.
_FRAGMENT_START = lazy_regex(
    r"(?=<(?:tr|p|li|h[1-6]|nav|aside|section|header|footer|table|thead|tbody|div|ul|ol|dl|dt|dd|figure|main"
    r"|head|body|meta|link|script|details|summary|label|form|svg|g|text)\b)"
)
_OPEN_ROW, _LINES = re.compile(r"<(?:tr|td|th)\b[^>]*>\s*\n"), 20
# Each page carries its own digest, which is no personal number. A manifest's digests have no label; four
# letters distinguish them from a run of digits.
_DIGEST = lazy_regex(r"sha256[\"': -]{0,4}[0-9a-f]{64}(?![0-9a-f])")
_BARE_DIGEST = lazy_regex(r'"(?=(?:[0-9]*[a-f]){4})[0-9a-f]{64}"')
_MAX_HASHES, _BATCH_SIZE = 1_000_000, 12


class CleanTextCache:
    """The hashes of the markup fragments and whole texts that were found clean.

    Table headings are never skipped, since they give meaning to the cells below. ``may_say`` is the
    prefilter for a fragment.
    """

    def __init__(self, may_say: Callable[[str], bool]) -> None:
        self._prefilter = may_say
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

    def strange(self, text: str) -> str:
        """Return the text without cached and ruled-out fragments, keeping its line numbers."""
        text = _DIGEST.sub("", text)
        # Where every row of a table has a line of its own, lines are found many times faster.
        is_by_line = text.count("\n") > _LINES and _OPEN_ROW.search(text) is None
        fragments = text.splitlines(keepends=True) if is_by_line else _FRAGMENT_START.split(text)
        hashes = list(map(hash, fragments))
        is_sensitive = False
        fresh: list[int] = []
        to_scan: set[int] = set()
        for number, fragment in enumerate(fragments):
            is_opening, is_heading = "<table" in fragment, "<th" in fragment
            if is_opening or is_heading:
                is_sensitive = (is_sensitive and not is_opening) or (is_heading and self._prefilter(fragment))
                to_scan.add(number)
            elif hashes[number] not in self._clean:
                fresh.append(number)
                if is_sensitive and "<td" in fragment:
                    # Below a heading like 年龄, even a bare number is personal.
                    to_scan.add(number)
        to_scan.update(self._suspicious(fragments, [number for number in fresh if number not in to_scan]))
        self._pending += [hashes[number] for number in fresh]
        return "".join(
            fragment if number in to_scan else "\n" * fragment.count("\n")
            for number, fragment in enumerate(fragments)
        )

    def _suspicious(self, fragments: Sequence[str], numbers: Sequence[int]) -> Sequence[int]:
        """Return the fragments that the prefilter matches; they are tested together first, as most are clean.

        When only a group of fragments matches, the whole group is returned.
        """
        if not self._prefilter("".join([fragments[number] for number in numbers])):
            return ()
        suspicious: list[int] = []
        for start in range(0, len(numbers), _BATCH_SIZE):
            batch = numbers[start : start + _BATCH_SIZE]
            if self._prefilter("".join([fragments[number] for number in batch])):
                suspicious += [number for number in batch if self._prefilter(fragments[number])] or batch
        return suspicious or numbers

    def settle(self, *, is_clean: bool) -> None:
        """Cache the texts seen since the last call, if their file was clean."""
        if is_clean and len(self._clean) < _MAX_HASHES:
            self._clean.update(self._pending)
        self._pending = []
