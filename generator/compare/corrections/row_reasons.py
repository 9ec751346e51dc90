"""Finds the reason that was given for each row of a correction."""

from __future__ import annotations

from typing import NamedTuple

from generator.compare.corrections.correction_kinds import Correction, RowPlace
from generator.core.language import join_statements


class RowReason(NamedTuple):
    """The reasons for one row, joined into ``text``. ``is_incomplete`` means that some edit has none."""

    text: str
    is_incomplete: bool


class RowReasons:
    """The reasons of one correction by row. The correction is read once, however many rows are asked for."""

    def __init__(self, correction: Correction) -> None:
        self._whole = RowReason(correction.reason, correction.is_unexplained)
        # The rows that a commit edited without giving a reason.
        self._silent_rows = correction.silent_rows if correction.is_unexplained else frozenset()
        self._by_row: dict[RowPlace, list[str]] = {}
        for edit in correction.edits:
            self._by_row.setdefault(edit.row, []).append(edit.reason)

    def of(self, row: RowPlace) -> RowReason:
        """Return the reason for ``row``, or that of the whole correction if no edit is traced to the row."""
        if row not in self._by_row:
            return self._whole
        reasons = dict.fromkeys(filter(None, self._by_row[row]))
        if not all(reason in self._whole.text for reason in reasons):
            # If the combined reason was masked, keep it: the reasons of the single edits are not masked.
            return self._whole
        return RowReason(join_statements(reasons), row in self._silent_rows)
