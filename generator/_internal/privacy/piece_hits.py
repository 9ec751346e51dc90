"""Passes what an extractor yields to the detectors."""

from __future__ import annotations

from collections.abc import Iterator

from generator._internal.formats.text_piece import Piece, Row
from generator._internal.privacy.detectors.detect_personal_data import detect, detect_row
from generator._internal.privacy.detectors.masking import NO_OFFICES
from generator._internal.privacy.detectors.named_facts import TITLE
from generator._internal.privacy.leaks import Match


def hits_in(extracted: Piece | Row, offices: frozenset[str] = NO_OFFICES) -> Iterator[tuple[Piece, Match]]:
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
