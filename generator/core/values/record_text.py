"""A title, note or name that describes a record as a whole. It may name a person, so no page shows it."""

from __future__ import annotations

from enum import Enum, auto
from typing import NamedTuple


class TextRole(Enum):
    """What a text is to its record."""

    # The first line, the key above a YAML list, or a document's title.
    TITLE = auto()
    # A further line above the header that is not a sentence.
    SUBTITLE = auto()
    # A label or a seal that says whose record it is.
    OWNER = auto()
    # Any other text above, between or below the rows.
    NOTE = auto()
    # The name of a sheet, file or folder.
    NAME = auto()


class RecordText(NamedTuple):
    """A text with its spaces and its label. ``line`` counts from 1, and ``column`` from 0."""

    text: str
    role: TextRole
    line: int | None = None
    column: int | None = None
