"""Recognises the row that numbers the columns of a form: 甲 乙 1 2, or (1) (2) (3)=(1)×(2)."""

from __future__ import annotations

from collections.abc import Sequence

from generator.readers.amounts import is_nothing
from generator.readers.grid import Cell
from generator.readers.normalise_label import normalise_label
from generator.system.lazy_regex import lazy_regex

_LETTER = lazy_regex(r"栏[次号目]?|列[次号]|\(?[甲乙丙丁戊己庚辛壬癸A-Za-z]\)?(?:=.+)?")
# A spreadsheet turns (1) into -1.
_NUMBER = lazy_regex(r"[-(]?([0-9]{1,2})\)?栏?(?:\(?[=≥≤].+)?")
_LEAST_FIGURES = 3


def numbers_columns(row: Sequence[Cell], headed: int) -> bool:
    """Return whether a row below ``headed`` headings holds letters, then numbers that count up by one."""
    texts = [normalise_label(cell.text) for cell in row if not cell.is_blank and not is_nothing(cell.text)]
    letters = next((place for place, text in enumerate(texts) if not _LETTER.fullmatch(text)), len(texts))
    matches = [_NUMBER.fullmatch(text) for text in texts[letters:]]
    numbers = [int(match[1]) for match in matches if match]
    if len(numbers) < len(matches) or len(texts) < 2 or 2 * len(texts) < headed:
        return False
    # Tables side by side each start again.
    steps = zip([0, *numbers], numbers, strict=False)
    if any(number not in (before + 1, 1) for before, number in steps) or numbers[:2] == [1, 1]:
        return False
    return bool(letters) or len(numbers) >= _LEAST_FIGURES or not all(map(str.isdigit, texts))
