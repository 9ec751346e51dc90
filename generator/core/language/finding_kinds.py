"""What a finding is about. The kind decides whether it stops a change; see ``core.values.proof``."""

from __future__ import annotations

from enum import Enum, auto


class FindingKind(Enum):
    """The kinds of finding. The three doubts are about our reading of a file, and not about the village."""

    # The data cannot be read, cannot be true or identifies a person. This is always an error.
    INVALID = auto()
    # A row may be counted as an entry although it is none, or the reverse.
    ROW_DOUBT = auto()
    # An amount may be missing or counted twice, or have the wrong sign or side.
    AMOUNT_DOUBT = auto()
    # A text may be cut or garbled, or may not mean what its column says. No figure can settle that.
    TEXT_DOUBT = auto()
    # The record was read as it was meant, and what it says needs attention. This is a warning.
    CONDUCT = auto()
    # The program reports what it did or left out, and no figure is in doubt. This is a warning.
    NOTICE = auto()


ROW_DOUBT = FindingKind.ROW_DOUBT
AMOUNT_DOUBT = FindingKind.AMOUNT_DOUBT
TEXT_DOUBT = FindingKind.TEXT_DOUBT
CONDUCT = FindingKind.CONDUCT
NOTICE = FindingKind.NOTICE
