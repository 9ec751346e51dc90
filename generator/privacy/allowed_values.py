"""Compares the identifiers in a site's files with the text of the records that the allowlist covers."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from datetime import date
from pathlib import Path

from generator.core.git.cat_file import BlobReader
from generator.core.git.file_versions import changed_blobs
from generator.core.values.item import FORMATS
from generator.privacy.allowlist import Allowlist
from generator.privacy.detectors.normalise import normalise
from generator.privacy.extractors.extract import read_file
from generator.privacy.output_limits import DOWNLOAD_LIMITS, DOWNLOADS
from generator.privacy.piece_hits import hits_in
from generator.read.folders.stored_files import format_of
from generator.read.formats.text_piece import Notice, Piece, PieceRow

_SEPARATORS = re.compile(r"[\W_]+")


def identifiers_in(name: str, content: bytes, kind: str, offices: frozenset[str]) -> set[str]:
    """Return the identifiers of one ``kind`` in a site's file, without their separators."""
    identifiers = set()
    limits = DOWNLOAD_LIMITS if name in DOWNLOADS else None
    for extracted in read_file(name, content, limits):
        if isinstance(extracted, Notice):
            continue
        for piece, hit in hits_in(extracted, offices):
            if hit.kind == kind and hit.is_error:
                identifiers.add(_compact(piece.text[hit.start : hit.end]))
    return identifiers


def not_in_allowed_records(
    identifiers: set[str], kind: str, folders: Iterable[tuple[Path, str]], allowlist: Allowlist, day: date
) -> set[str]:
    """Return the ``identifiers`` that appear in no cell for which ``kind`` is allowed on ``day``.

    ``folders`` pairs each folder of records with its path in the county. Part of a cell is enough, because
    a page may shorten a text.
    """
    remaining = identifiers
    for file, content in _versions(list(folders), kind, allowlist, day):
        is_allowed = allowlist.of_file(file, day)
        cells = (piece.text for piece in _pieces(file, content) if is_allowed(piece.column or "", kind))
        text = _compact(" ".join(cells))
        remaining = {identifier for identifier in remaining if identifier not in text}
        if not remaining:
            break
    return remaining


def _versions(
    folders: list[tuple[Path, str]], kind: str, allowlist: Allowlist, day: date
) -> Iterator[tuple[str, bytes]]:
    """Yield the path and content of each record with an allowance, and then of its committed versions.

    The site keeps an earlier version of a record after an error or a rollback.
    """
    entries = [entry for entry in allowlist.in_force(day) if entry.kind == kind]

    def has_allowance(file: str) -> bool:
        return format_of(file) in FORMATS and any(entry.matches(file) for entry in entries)

    for folder, display_path in folders:
        for path in folder.rglob("*"):
            file = f"{display_path}/{path.relative_to(folder).as_posix()}"
            if has_allowance(file) and path.is_file():
                yield file, path.read_bytes()
    for folder, display_path in folders:
        if not folder.is_dir():
            continue
        with BlobReader(folder) as reader:
            for blobs in changed_blobs(folder, "."):
                for name, blob in blobs.items():
                    file = f"{display_path}/{name}"
                    if blob and has_allowance(file):
                        yield file, reader.read(blob) or b""


def _pieces(file: str, content: bytes) -> Iterator[Piece]:
    for extracted in read_file(file, content):
        if isinstance(extracted, PieceRow):
            yield from extracted.pieces
        elif isinstance(extracted, Piece):
            yield extracted


def _compact(text: str) -> str:
    return _SEPARATORS.sub("", normalise(text)).upper()
