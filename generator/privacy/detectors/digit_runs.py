"""Joins the digits of a text across separators, keeping the position of each digit.

A ``position`` is always an index into the joined digits; ``start`` and ``end`` are offsets in the text.

A "run" is a stretch of adjacent digits. For example, "12-345 and 6" has three runs, and its joined digits
are "123456". The gap before the 3 is WEAK, and that before the 6 is WIDE.
"""

from __future__ import annotations

import re
from bisect import bisect_right
from itertools import pairwise
from typing import NamedTuple

# Separates the cells of a row when they are joined into one text.
CELL = "\x1f"
# The gap before a digit: NEAR is none, WEAK a separator within a number, WIDE words or a cell border,
# FAR too wide to join.
NEAR = 0
WEAK = 1
WIDE = 2
FAR = 3
# For each gap, a table that maps the wider gaps to 1 and the others to 0.
_BREAKS = [bytes(gap > widest for gap in range(256)) for widest in range(FAR)]
_MAX_GAP = 12
# Digits, or an X that may be the check digit of an identity number: after 17 digits, or on its own.
_RUN = re.compile(r"[0-9]+|(?<=[0-9]{17})[X×](?![X×*])|(?<![A-Z×*])[X×](?![0-9A-Z×*])")
_SEPARATORS = frozenset(" -._/\\()·+\n\r\u200b'\"")


class DigitRun(NamedTuple):
    """A run of digits, or one check digit X."""

    at: int  # its position in the joined digits
    # Its span in the text.
    start: int
    end: int


class JoinedDigits(NamedTuple):
    """All digits of a normalised text; ``gaps[i]`` is the gap before digit ``i``, and FAR at the end."""

    text: str
    digits: str
    gaps: bytes
    runs: tuple[DigitRun, ...]
    starts: tuple[int, ...]

    def gap_within(self, position: int, length: int) -> int:
        """Return the widest gap inside ``length`` digits from ``position``; FAR if too few remain."""
        if position + length > len(self.digits):
            return FAR
        return max(self.gaps[position + 1 : position + length], default=NEAR)

    def starts_of(self, length: int, widest: int) -> list[int]:
        """Return the runs' positions from which ``length`` digits follow with no gap above ``widest``."""
        breaks = self.gaps.translate(_BREAKS[widest])
        return [start for start in self.starts if 1 not in breaks[start + 1 : start + length]]

    def is_edge(self, position: int) -> bool:
        """Return whether a run begins or the digits end at ``position``."""
        return self.gaps[position] != NEAR or position == len(self.digits)

    def shape(self, position: int, length: int) -> tuple[int, ...]:
        """Return the lengths of the groups into which gaps cut ``length`` digits from ``position``."""
        stop = position + length
        inner_cuts = (index for index in range(position + 1, stop) if self.gaps[index] != NEAR)
        cuts = [position, *inner_cuts, stop]
        return tuple(after - before for before, after in pairwise(cuts))

    def run_index(self, position: int) -> int:
        """Return the index of the run that holds the digit ``position``."""
        return bisect_right(self.starts, position) - 1

    def runs_within(self, position: int, length: int) -> tuple[DigitRun, ...]:
        """Return the runs that hold ``length`` digits from ``position``."""
        return self.runs[self.run_index(position) : self.run_index(position + length - 1) + 1]

    def span(self, position: int, length: int) -> tuple[int, int]:
        """Return the span in the text of ``length`` digits from ``position``."""
        first = self.runs[self.run_index(position)]
        last = self.runs[self.run_index(position + length - 1)]
        return first.start + position - first.at, last.start + position + length - last.at


def join_digits(text: str) -> JoinedDigits:
    """Return the joined digits of a normalised ``text``."""
    chunks: list[str] = []
    gaps = bytearray()
    runs: list[DigitRun] = []
    position = 0
    previous_end = 0
    for match in _RUN.finditer(text):
        start, end = match.span()
        gap = _gap(text, previous_end, start) if runs else FAR
        chunk = match[0].replace("×", "X")
        if gap == NEAR and chunk != "X":
            gap = WEAK
        chunks.append(chunk)
        gaps.append(gap)
        gaps.extend(bytes(end - start - 1))
        runs.append(DigitRun(position, start, end))
        position += end - start
        previous_end = end
    gaps.append(FAR)
    return JoinedDigits(text, "".join(chunks), bytes(gaps), tuple(runs), tuple(run.at for run in runs))


def _gap(text: str, start: int, end: int) -> int:
    if start == end:
        return NEAR
    if end - start > _MAX_GAP:
        return FAR
    between = text[start:end]
    if CELL in between:
        return WIDE if between.strip(" ") == CELL else FAR
    if end - start <= 4 and _SEPARATORS.issuperset(between):
        return WEAK
    return WIDE
