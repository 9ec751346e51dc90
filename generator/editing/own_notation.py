"""Writes a number or a date in the notation of the cells around it."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from generator.read.formats.cells.amounts import is_plain_decimal

_SPACES = "' \u00a0\u202f"
_MINUS = re.compile("[-−－](?=[^\\w]?[0-9])")
_DIGITS = re.compile("[0-9]+")
_CENTURY = 100


def number_in(cell: str) -> Decimal | None:
    """Return the number in a canonical cell; None if the cell is empty or could not be parsed."""
    return Decimal(cell) if is_plain_decimal(cell) else None


class WrittenNumber(NamedTuple):
    """A number within a text: its place, its size without the sign, and how it is written."""

    start: int
    end: int
    size: Decimal
    places: int
    group_mark: str


class Notation:
    """How a file writes numbers. ``point`` is its decimal mark."""

    def __init__(self, point: str) -> None:
        self._point = point
        group_marks = re.escape(_SPACES + ("," if point == "." else "."))
        whole = rf"[0-9]{{1,3}}(?:(?P<mark>[{group_marks}])[0-9]{{3}})+(?![0-9])|[0-9]++"
        # A number that touches a slash, 年, 月 or 日, or is joined to another by a hyphen, is part of a date.
        self._pattern = re.compile(
            rf"(?<![0-9/])(?<![0-9][-.,])(?P<whole>{whole})(?:{re.escape(point)}(?P<part>[0-9]++))?+"
            r"(?![年月日/]|[-.][0-9])"
        )

    @classmethod
    def of(cls, samples: Iterable[tuple[str, Decimal]]) -> Notation:
        """Return the notation in which the most cells give the numbers that the reader found in them."""
        pairs = list(samples)
        return max((cls("."), cls(",")), key=lambda notation: sum(notation.holds(*pair) for pair in pairs))

    def numbers(self, text: str) -> Iterator[WrittenNumber]:
        """Yield the numbers in a text."""
        for match in self._pattern.finditer(text):
            part = match["part"] or ""
            size = Decimal("".join(_DIGITS.findall(match["whole"])) + "." + part)
            yield WrittenNumber(match.start(), match.end(), size, len(part), match["mark"] or "")

    def holds(self, text: str, number: Decimal) -> bool:
        """Return whether ``number`` appears in a text, with either sign."""
        return any(written.size == abs(number) for written in self.numbers(text))

    def written(self, number: Decimal, like: WrittenNumber | None = None) -> str:
        """Return ``number`` with the decimal places and the grouping of the number that it is ``like``."""
        places = max(like.places if like else 0, len(f"{number.normalize():f}".partition(".")[2]))
        marks = {ord(","): like.group_mark if like else "", ord("."): self._point}
        return f"{number:,.{places}f}".translate(marks)

    def replaced(self, text: str, old: Decimal, new: Decimal) -> str | None:
        """Return ``text`` with ``new`` in the place of ``old``; None if ``old`` does not appear in it."""
        matching = [written for written in self.numbers(text) if written.size == abs(old)]
        if not matching:
            return None
        # An amount follows its label, which may contain a date or a group's number.
        written = matching[-1]
        before = text[: written.start]
        after = text[written.end :]
        if (old < 0) == (new < 0):
            return before + self.written(abs(new), written) + after
        signs = list(_MINUS.finditer(text, 0, written.start + 1))
        if signs:
            before = before[: signs[-1].start()] + before[signs[-1].end() :]
        elif before.endswith("(") and after.startswith(")"):
            before = before[:-1]
            after = after[1:]
        else:
            before += "-"
        return before + self.written(abs(new), written) + after


def date_like(model_text: str, model: str, day: str) -> str:
    """Return the ISO date ``day`` as ``model_text`` writes the ISO date ``model``; else as it is."""
    try:
        old = date.fromisoformat(model)
        new = date.fromisoformat(day)
    except ValueError:
        return day
    parts = [(old.year, new.year), (old.month, new.month), (old.day, new.day)]
    parts.append((old.year % _CENTURY, new.year % _CENTURY))
    runs = _DIGITS.findall(model_text)
    if old.day not in map(int, runs):
        return day
    # 2026/10/12 does not show whether a single digit would get a leading zero.
    shows_padding = model_text == model or min(old.month, old.day) < 10
    is_padded = shows_padding and all(len(run) > 1 for run in runs)
    replacements = []
    for run in runs:
        part = next((part for part in parts if part[0] == int(run)), None)
        if part is None:
            return day
        parts.remove(part)
        replacements.append(f"{part[1]:02}" if is_padded else str(part[1]))
    return _DIGITS.sub(lambda _match: replacements.pop(0), model_text)
