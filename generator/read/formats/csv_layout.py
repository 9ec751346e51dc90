"""Finds the separator and the heading of a CSV file without knowing its schema."""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Iterator, Sequence
from itertools import islice

SEPARATORS = ",\t;，；|"
_HEAD_CHARACTERS = 20_000
_HEAD_ROWS = 20
_FIGURE = re.compile(r"[-\d\s.,/]+")
# A heading has no separator, no colon and no long number.
_NO_LABEL = re.compile(r"[,\t;:：]|(?:\d[ -]?){6}")
# Spaces, except those between two ASCII characters.
_SPREAD = re.compile(r"(?<![!-~])\s+|\s+(?![!-~])")


def find_heading(text: str) -> tuple[str, int] | None:
    """Return the separator, and the index of the widest early row of labels; None if there is none."""
    head = text[:_HEAD_CHARACTERS]
    rows = (row for separator in SEPARATORS if separator in head for row in _label_rows(head, separator))
    widest = max(rows, key=lambda row: row[0], default=None)
    return widest[1:] if widest else None


def early_rows(text: str, separator: str) -> Iterator[tuple[int, list[str]]]:
    """Yield the index and the filled cells of each row that is early enough to be the heading."""
    rows = csv.reader(io.StringIO(text, newline=""), delimiter=separator, skipinitialspace=True)
    filled = ((index, list(filter(None, map(str.strip, row)))) for index, row in enumerate(rows))
    return islice((row for row in filled if row[1]), _HEAD_ROWS)


def _label_rows(text: str, separator: str) -> Iterator[tuple[int, str, int]]:
    widest = 0
    for index, cells in early_rows(text, separator):
        if any(map(_FIGURE.fullmatch, cells)):
            widest = max(widest, len(cells))
        # A title may have a date in a cell of its own, but it is narrower than the heading.
        elif len(cells) > max(widest, 1) and not any(map(_NO_LABEL.search, cells)):
            yield len(cells), separator, index


def labels_of(heading: Sequence[str]) -> list[str]:
    """Return the labels of a heading without the spaces that pad or spread them, as in 姓　名."""
    return [_SPREAD.sub("", " ".join(label.split())) for label in heading]
