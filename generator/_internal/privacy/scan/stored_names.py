"""Distinguishes newly added sensitive names (rejected) from already stored ones (masked)."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from functools import cache
from pathlib import Path

from generator._internal.formats.text_piece import Piece, Row
from generator._internal.privacy.detectors.named_facts import hits_beside, named_hits

# Whether the text of a cell, a value or a line is not stored yet.
IsNew = Callable[[str], bool]
# On a picture or in an office file nothing can be reworded: there a name is only a warning.
_REWORDABLE = (".csv", ".yaml", ".yml", ".md", ".txt")


def never_new(_text: str) -> bool:
    """Return False: everything is stored already."""
    return False


def always_new(_text: str) -> bool:
    """Return True: nothing is stored yet."""
    return True


def new_against(name: str, earlier: Callable[[], Iterable[bytes]]) -> IsNew:
    """Return the ``IsNew`` test for the file ``name``; its ``earlier`` versions are read only on demand."""
    stored = cache(
        lambda: {text for content in earlier() for text in _texts_with_sensitive_names(name, content)}
    )
    return (lambda text: text not in stored()) if name.lower().endswith(_REWORDABLE) else never_new


def new_against_file(path: Path) -> IsNew:
    """Return the ``IsNew`` test for content that is about to replace the file at ``path``."""
    return new_against(path.name, lambda: [path.read_bytes()] if path.is_file() else [])


def _texts_with_sensitive_names(name: str, content: bytes) -> Iterator[str]:
    # The scan of a commit message imports this module, and reads no file.
    from generator._internal.privacy.extractors.extract import read_file

    for extracted in read_file(name, content):
        if isinstance(extracted, Row):
            cells = [(piece.column or "", piece.text) for piece in extracted.pieces]
            yield from (cells[index][1] for index, _hit in named_hits(cells))
        elif isinstance(extracted, Piece) and hits_beside(
            extracted.text, extracted.column or "", extracted.beside
        ):
            yield extracted.text
