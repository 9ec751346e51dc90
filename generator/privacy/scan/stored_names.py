"""Distinguishes newly added personal text, which is refused, from stored text, which is masked.

Text is "stored" if the file that is being replaced has it already. Refusing it would not take it out of
git's history, and would block every correction of that file.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from functools import cache
from pathlib import Path

from generator.core.config.folder_names import in_own_folder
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
        folder = next(filter(Path.is_dir, path.parents), Path())
        files = [(file.as_posix(), file.read_bytes()) for file in present_parts(path)]
        return [*files, (folder.as_posix(), b"")]

    return new_against(earlier)


def is_part_of_same_record(path: str, other: str) -> bool:
    """Return whether two paths are the same file, or files of one item whose periods overlap.

    A clerk may move rows between such files, and a row that moved is not new text.
    """
    # The scan of a commit message imports this module, and compares no records.
    from generator.core.values.period import read_stem
    from generator.read.folders.stored_files import record_stem

    if path == other:
        return True
    if in_own_folder(path).rpartition("/")[0] != in_own_folder(other).rpartition("/")[0]:
        return False
    stem = record_stem(path)
    other_stem = record_stem(other)
    return bool(stem and other_stem) and read_stem(stem)[0].overlaps(read_stem(other_stem)[0])


def present_parts(path: Path) -> list[Path]:
    """Return the existing files among ``path`` and the other parts of its record."""
    beside = sorted(path.parent.glob("*"))
    parts = (file for file in beside if is_part_of_same_record(path.as_posix(), file.as_posix()))
    return [file for file in parts if file.is_file()]


def _maskable_texts(path: str, content: bytes) -> Iterator[str]:
    # The scan of a commit message imports this module, and reads no file.
    from generator.privacy.extractors.extract import read_file

    parts = path.split("/")
    yield from (parts[index] for index, hit in path_hits(path) if hit.mask)
    for extracted in read_file(path, content):
        if not isinstance(extracted, Notice):
            yield from (piece.text for piece, hit in hits_in(extracted) if hit.mask)
