"""Decides whether the text of a cell is personal data, which the desk's pages hide."""

from __future__ import annotations

from collections.abc import Callable
from functools import lru_cache

from generator.privacy.detectors.detect_personal_data import detect
from generator.read.formats.cells.title_dates import without_days

_PERSONAL_DIGITS = 15


def personal_text_filter(offices: frozenset[str]) -> Callable[[str], bool]:
    """Return a function that says whether a text is personal; the phone numbers of ``offices`` are not."""

    @lru_cache(maxsize=20_000)
    def hides(text: str) -> bool:
        # Dates are not counted, because two of them have as many digits as a bank account number.
        digits = sum(map(str.isdigit, without_days(text)))
        return bool(text) and (digits >= _PERSONAL_DIGITS or bool(detect(text, offices=offices)))

    return hides
