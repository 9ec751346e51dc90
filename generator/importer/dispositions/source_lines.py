"""A paragraph or table row of an imported document, and what the importer did with it."""

from __future__ import annotations

from dataclasses import dataclass, field

TAKEN = "taken"  # copied into a field
UNDERSTOOD = "understood"  # recognised, but not needed
LEFT_OUT = "left_out"
OPEN = "open"  # waiting for the clerk to keep it or leave it out


@dataclass(frozen=True, slots=True)
class SourceLine:
    """A paragraph or table row with its ``disposition``, the fields it filled, and their ``values``.

    ``why`` says what an understood line is, why one is left out, or what is doubtful about an open one.
    Lines count from 1. ``is_text`` is false for a picture and the like, of which ``text`` is a description.
    """

    text: str
    fields: tuple[str, ...]
    disposition: str = TAKEN
    why: str = ""
    number: int = 0
    values: tuple[tuple[str, str], ...] = field(default=(), repr=False)
    is_text: bool = True
    is_row: bool = False
    is_header: bool = False
