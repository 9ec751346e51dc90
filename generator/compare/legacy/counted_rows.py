"""Finds the publications in which a row's link had the row's current number, as in cunwu 0.7 and before.

Later releases keep a row's first number in its link, even if rows are inserted above it; see
``corrections.reference_register``.
"""

from __future__ import annotations

from generator.compare.versions.logged_lines import logged_lines
from generator.core.config.engine_version import is_older
from generator.core.values.shown_records import READER, VILLAGE, read_aspects

_FIRST_WITH_REFERENCES = "0.8.0"
# The edition of the readers tells the development versions before that release from 0.7.0 itself.
_FIRST_EDITION = 5


class CountedPublications:
    """``logged`` is one village's part of the log."""

    def __init__(self, logged: str) -> None:
        self._lines: set[int] = set()
        lines = logged_lines(logged)
        edition = 0
        for line in lines:
            if VILLAGE in line.shown:
                text = read_aspects(line.shown[VILLAGE]).get(READER, "")
                edition = int(text) if text.isdecimal() else 0
            if edition < _FIRST_EDITION and is_older(line.engine, _FIRST_WITH_REFERENCES):
                self._lines.add(line.number)
        self._includes_past = bool(lines) and lines[0].number in self._lines

    def include(self, moment: int | str) -> bool:
        """Return whether a log entry, or a commit from before the log began, was published that way."""
        return self._includes_past if isinstance(moment, str) else moment in self._lines
