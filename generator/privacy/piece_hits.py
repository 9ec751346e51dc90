"""Passes what an extractor yields to the detectors.

A ``Piece`` is a text with its position in a file, and a ``PieceRow`` is the cells of one row. A "hit" is a
span of a piece that looks personal. ``offices`` are the contacts that may be published.
"""

from __future__ import annotations

from collections.abc import Iterator

from generator.privacy.detectors.detect_personal_data import detect, detect_row
from generator.privacy.detectors.masking import NO_OFFICES
from generator.privacy.detectors.named_facts import TITLE
from generator.privacy.leaks import Match
from generator.read.formats.text_piece import Piece, PieceRow


def hits_in(
    extracted: Piece | PieceRow, offices: frozenset[str] = NO_OFFICES
) -> Iterator[tuple[Piece, Match]]:
    """Yield each hit with the piece that it is in, which may be one of a row's titles."""
    if isinstance(extracted, Piece):
        for hit in detect(extracted.text, extracted.column or "", offices=offices, beside=extracted.beside):
            yield extracted, hit
        return
    cells = [(piece.column or "", piece.text) for piece in extracted.pieces]
    titles = [(TITLE, title.text) for title in extracted.titles]
    pieces = extracted.pieces + extracted.titles
    for index, hit in detect_row(cells, offices=offices, beside=titles):
        yield pieces[index], hit
