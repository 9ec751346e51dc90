"""Gives each row the titles that say something about it: the names of its file and sheet, and lines above."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from generator.core.config.catalogue.forbidden_columns import is_person_heading
from generator.privacy.detectors.analyse_text import analyse_text
from generator.privacy.detectors.masking import masked_text
from generator.privacy.detectors.named_facts import TITLE
from generator.privacy.leaks import FILENAME
from generator.read.folders.stored_files import is_named_freely, record_stem
from generator.read.formats.csv_text import split_table
from generator.read.formats.text_piece import Extracted, Piece, PieceRow

# Each title is compared with every row, so a file cannot have any number of them.
_MOST_TITLES = 12
_LONGEST_TITLE = 300


def name_title(path: str) -> str:
    """Return a file's name as a title; "" if it has neither a keyword nor a person's name."""
    stem = path.rpartition("/")[2].rpartition(".")[0]
    # Most records are named after their period alone.
    return _as_title(stem) if stem.strip("0123456789-QH") else ""


def has_telling_name(path: str, text: str) -> bool:
    """Return whether the name of a CSV file may matter to the rows of its ``text``."""
    if not name_title(path):
        return False
    headings = text.partition("\n")[0].split(",")
    # A first line with one cell is a title, and not the heading.
    return sum(map(bool, headings)) < 2 or not _is_list_heading(headings)


def table_titles(path: str, text: str = "") -> tuple[str, ...]:
    """Return the titles of a CSV file: its name, and the cells above the heading in ``text``."""
    table = split_table(text) if text else None
    _separator, rows, position = table or (",", [], -1)
    return titles_above(path, rows, position)


def titles_above(path: str, rows: Sequence[Sequence[str]], position: int) -> tuple[str, ...]:
    """Return the titles of a table whose heading is the row at ``position``, which is -1 if it has none."""
    return titles_of(path, (cell for row in rows[: max(position, 0)] for cell in row if cell))


def titles_of(path: str, texts: Iterable[str]) -> tuple[str, ...]:
    """Return the titles of a table: its file's name, and ``texts`` such as the cells above its heading."""
    titles = dict.fromkeys((name_title(path), *map(_as_title, texts)))
    return tuple(filter(None, titles))[:_MOST_TITLES]


def with_titles(path: str, extracts: Iterable[Extracted]) -> Iterator[Extracted]:
    """Yield what was extracted from a file, each row with its titles, and a record's fields with its name."""
    name = name_title(path)
    of_file: tuple[Piece, ...] = (Piece(name, where=FILENAME),) if name else ()
    is_named_record = bool(name and (record_stem(path) or is_named_freely(path)))
    sheet = None
    titles = of_file
    # The last row before the first that has headings is the heading itself.
    above: tuple[Piece, ...] = ()
    for extracted in extracts:
        if isinstance(extracted, PieceRow) and extracted.pieces:
            if extracted.pieces[0].sheet != sheet:
                sheet = extracted.pieces[0].sheet
                titles = of_file + _title_pieces([Piece(sheet or "", sheet=sheet, where="sheet-name")])
                above = ()
            if not any(piece.column for piece in extracted.pieces):
                titles = (titles + _title_pieces(above))[:_MOST_TITLES]
                above = extracted.pieces
                if not extracted.is_title_only:
                    yield PieceRow(extracted.pieces, of_file)
                continue
            if _is_list_heading(piece.text for piece in above):
                titles = ()
            above = ()
            yield PieceRow(extracted.pieces, titles) if titles else extracted
        elif is_named_record and isinstance(extracted, Piece) and extracted.column:
            yield extracted._replace(beside=(*extracted.beside, (TITLE, name)))
        else:
            yield extracted


def _is_list_heading(headings: Iterable[str]) -> bool:
    """Return whether these are the headings of a list of people, whose title only names its scheme."""
    return any(map(is_person_heading, headings))


def _title_pieces(pieces: Iterable[Piece]) -> tuple[Piece, ...]:
    titles = ((piece, _as_title(piece.text)) for piece in pieces)
    return tuple(piece._replace(text=title) for piece, title in titles if title)


def _as_title(text: str) -> str:
    """Return a title with its own leaks masked; "" if it has no keyword or name that could affect a row."""
    if len(text) > _LONGEST_TITLE:
        return ""
    analysis = analyse_text(text)
    return masked_text(text) if analysis.facts or analysis.names else ""
