"""Distinguishes newly added personal text, which is refused, from stored text, which is masked."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from functools import cache
from pathlib import Path

from generator.privacy.file_names import path_hits
from generator.privacy.piece_hits import hits_in
from generator.read.formats.text_piece import Notice

# Whether the text of a cell, a value or a line is not stored yet.
IsNew = Callable[[str], bool]


def never_new(_text: str) -> bool:
    """Return False: everything is stored already."""
    return False


def always_new(_text: str) -> bool:
    """Return True: nothing is stored yet."""
    return True


def new_against(earlier: Callable[[], Iterable[tuple[str, bytes]]]) -> IsNew:
    """Return the ``IsNew`` test for the texts of a file, and for the parts of its path.

    ``earlier`` returns the paths and bytes of what the file replaces. It is called only on demand.
    """
    stored = cache(lambda: {text for old in earlier() for text in _maskable_texts(*old)})
    return lambda text: text not in stored()


def new_against_file(path: Path) -> IsNew:
    """Return the ``IsNew`` test for content that is about to replace the file at ``path``."""

    def earlier() -> list[tuple[str, bytes]]:
        if path.is_file():
            return [(path.as_posix(), path.read_bytes())]
        return [(next(filter(Path.is_dir, path.parents), Path()).as_posix(), b"")]

    return new_against(earlier)


def _maskable_texts(path: str, content: bytes) -> Iterator[str]:
    # The scan of a commit message imports this module, and reads no file.
    from generator.privacy.extractors.extract import read_file

    parts = path.split("/")
    yield from (parts[index] for index, hit in path_hits(path) if hit.mask)
    for extracted in read_file(path, content):
        if not isinstance(extracted, Notice):
            yield from (piece.text for piece, hit in hits_in(extracted) if hit.mask)
