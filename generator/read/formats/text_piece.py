"""The output types of text extractors: text fragments with positions, rows and notices."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

from generator.core.values.size_limits import FILE_LIMIT

# Reasons why something could not be checked; each has its words in
# generator/core/language/findings/privacy_findings.py.
DAMAGED = "damaged"
ENCODING = "encoding"
ENCRYPTED = "encrypted"
FORMAT = "format"
LINK = "symlink"
NO_TEXT = "no-text"
TOO_LARGE = "too-large"
OVER_LIMIT = "over-limit"
UNCLEAR = "unclear"
UNREAD_CODE = "unread-code"
NO_CODE_READER = "no-code-reader"
# Reasons that are only warnings, because a reviewer can judge the picture by looking at it.
LEFT_TO_A_PERSON = (UNCLEAR, UNREAD_CODE, NO_CODE_READER)
# A picture whose text this machine cannot read.
UNSEEN = "unseen"


class ReadingLimits(NamedTuple):
    """How much of a file is read, so that no file can exhaust the machine; beyond it a notice says so."""

    file_bytes: int = FILE_LIMIT
    unpacked_bytes: int = 256 * 1024 * 1024
    members: int = 5_000
    depth: int = 3
    pages: int = 2_000


class Piece(NamedTuple):
    """A text that was extracted from a file, with its position."""

    text: str
    line: int | None = None
    # The heading or key above the text.
    column: str | None = None
    # The cell and the sheet, in a workbook.
    cell: str | None = None
    sheet: str | None = None
    # The part of the file, such as a comment or a member of a zip file.
    where: str | None = None
    # The offset and the number of each further source line.
    starts: tuple[tuple[int, int], ...] = ()
    # Raw bytes were read without knowing the format. A value in them is reported only if no other piece
    # has it.
    is_raw: bool = False
    # The keys and values of the other fields of a document's record.
    beside: tuple[tuple[str, str], ...] = ()
    # A paragraph as a person reads it. Like raw bytes, it repeats other pieces.
    is_prose: bool = False

    def line_at(self, offset: int) -> int | None:
        """Return the line on which the character at ``offset`` stands."""
        position = bisect_right(self.starts, offset, key=lambda start: start[0])
        return self.starts[position - 1][1] if position else self.line


class PieceRow(NamedTuple):
    """The pieces of one row, scanned together because a name makes the words beside it personal.

    ``titles``, such as the name of the file, say something about every row, as a column would. A row
    that ``is_title_only`` repeats other pieces, and serves only as a title of the rows below it.
    """

    pieces: tuple[Piece, ...]
    titles: tuple[Piece, ...] = ()
    is_title_only: bool = False


class Notice(NamedTuple):
    """A report about the file itself: an unreadable part, or the GPS position of a photograph."""

    kind: str
    where: str


Extracted = Piece | PieceRow | Notice
# Whether a text below a heading, with nothing beside it, is known to hold neither a leak nor a mask.
IsClean = Callable[[str | None, str], bool]


def never_clean(_column: str | None, _text: str) -> bool:
    """Return False: nothing is known of any text."""
    return False


def unreadable(reason: str) -> Notice:
    """Return the notice that a file, or a part of it, could not be checked."""
    return Notice("unreadable", reason)


def with_location(location: str, lifted: Iterable[Extracted]) -> Iterator[Extracted]:
    """Yield the pieces extracted from a part of a file, with ``location`` prefixed to their positions."""
    for extracted in lifted:
        if isinstance(extracted, PieceRow):
            yield PieceRow(_located(location, extracted.pieces), _located(location, extracted.titles))
        else:
            yield extracted._replace(where=joined(location, extracted.where))


def _located(location: str, pieces: Iterable[Piece]) -> tuple[Piece, ...]:
    return tuple(piece._replace(where=joined(location, piece.where)) for piece in pieces)


def joined(location: str, where: str | None) -> str:
    """Return the position ``where`` nested inside ``location``."""
    if location and where:
        return f"{location};{where}"
    return location or where or ""


def lines_of(text: str, where: str | None = None) -> Iterator[Piece]:
    """Yield each line that holds anything."""
    for number, line in enumerate(text.split("\n"), start=1):
        if line and not line.isspace():
            yield Piece(line, number, where=where)
