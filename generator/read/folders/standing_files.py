"""Finds the file that holds a record, and chooses one if several files name the same period.

Such files are *twins*, as 2026-10.csv and 2026年10月.csv are, and the chosen one is the *standing file*. A
*further book* is not a twin: it is named after another owner or account, such as cash beside bank, and gets a
canonical name such as 2026-10--book-cash.csv.
"""

from __future__ import annotations

import hashlib
import os
from collections.abc import Iterable, Sequence
from pathlib import Path

from generator.core.git.file_versions import committed_version
from generator.core.system.shown_names import mask_digits
from generator.core.values.item import FORMATS, TABLE_FORMATS
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.resource import BOOK_SLUG
from generator.read.folders.shown_files import ShownFiles
from generator.read.folders.source_file import read_bytes
from generator.read.folders.stored_files import (
    book_in_name,
    book_path,
    canonical_path,
    format_of,
    name_rank,
    record_key,
    short_book_path,
    stored_files,
)


def stored_records(folder: Path, formats: Sequence[str] = TABLE_FORMATS) -> dict[str, Path]:
    """Return the file of each record in ``folder``, keyed and sorted by canonical name, such as 2026-10."""
    by_stem: dict[str, Path] = {}
    paths = [path for suffix in formats for path in stored_files(folder, suffix)]
    books = further_books(folder, [path.name for path in paths])
    for path in paths:
        stem = record_key(books.get(path.name, path.name))
        if stem != path.name and by_stem.setdefault(stem, path) != path:
            by_stem[stem] = standing_file((by_stem[stem], path), formats[0])
    return dict(sorted(by_stem.items()))


def stored_file(folder: Path, stem: str, *formats: str) -> Path:
    """Return the existing file of a record, however it is named, or else the path for a new file.

    ``formats`` are the suffixes that the item accepts. The default is those of a public table.
    """
    formats = formats or TABLE_FORMATS
    return stored_records(folder, formats).get(stem, folder / f"{stem}.{formats[0]}")


def further_books(folder: Path, names: Sequence[str]) -> dict[str, str]:
    """Return the canonical name of each file that is a further book of its period, and not a duplicate.

    One file of a period has no slug, as if it were alone. Each other file that is named after another book
    gets a slug from that book, and keeps it once it is published.
    """
    prefix = f"{folder.name}/"
    if not any(book_in_name(prefix + name) for name in names):
        return {}
    periods: dict[str, dict[str, str]] = {}
    for name in names:
        periods.setdefault(record_key(name), {})[name] = _book_file(folder / name).name
    by_path: dict[str, str] = {}
    for files in periods.values():
        books = {name: book for name, book in files.items() if book != canonical_path(name)}
        if not books:
            continue
        online = {name for name, book in books.items() if _is_online(folder / book)}
        tables = [name for name in files if format_of(name) in TABLE_FORMATS]
        rest = [folder / name for name in tables if name not in online]
        first = standing_file(rest) if rest[1:] else next(iter(rest), None)
        # A book may have a file in each format, and these are duplicates of each other.
        first_book = record_key(files[first.name]) if first else ""
        by_path |= {name: book for name, book in books.items() if record_key(book) != first_book}
    return by_path


def logged_paths(root: Path, paths: Iterable[str]) -> dict[str, str]:
    """Return the canonical path of each file below ``root``, given all files of the same periods."""
    logged = {path: canonical_path(path) for path in paths}
    folders: dict[str, list[str]] = {
        path.rpartition("/")[0]: []
        for path, logged_path in logged.items()
        if logged_path != path and book_in_name(path)
    }
    if not folders:
        return logged
    for path in logged:
        folder, _slash, name = path.rpartition("/")
        if folder in folders:
            folders[folder].append(name)
    for folder, names in folders.items():
        books = further_books(root / folder, names)
        logged |= {f"{folder}/{name}": f"{folder}/{book}" for name, book in books.items()}
    return logged


def logged_path(root: Path, path: str) -> str:
    """Return the canonical path of one file, which depends on its folder if it is named after a book."""
    canonical = canonical_path(path)
    if canonical == path or not book_in_name(path):
        return canonical
    book = _book_file(root / path)
    if _is_online(book):
        return book.relative_to(root).as_posix()
    return logged_paths(root, [path, *_of_period(root, canonical)])[path]


def spellings_of(root: Path, path: str) -> list[str]:
    """Return the files below ``root`` whose canonical path is ``path``."""
    logged = logged_paths(root, _of_period(root, path))
    return sorted(
        stored_path
        for stored_path in logged
        if logged[stored_path] == path and (root / stored_path).is_file()
    )


def _of_period(root: Path, path: str) -> list[str]:
    """Return the files that may have the canonical ``path``, and the other books of their period."""
    folder, slash, name = path.rpartition("/")
    key = record_key(name)
    keys = (key, key.partition(f"--{BOOK_SLUG}")[0])
    try:
        # Use strings rather than Path objects for speed: the first publication calls this for every record.
        names = os.listdir(root / folder)  # noqa: PTH208
    except OSError:
        return []
    return [f"{folder}{slash}{file_name}" for file_name in names if record_key(file_name) in keys]


def logged_file(root: Path, path: str) -> Path | None:
    """Return the actual file below ``root`` for a canonical ``path`` from the publication log, or None."""
    files = [root / name for name in spellings_of(root, path)]
    return standing_file(files) if files[1:] else next(iter(files), None)


def path_on_disk(root: Path, path: str) -> str:
    """Convert a canonical ``path`` from the publication log to the actual one, for use in a message."""
    folder, _slash, name = path.rpartition("/")
    file = stored_records(root / folder, FORMATS).get(record_key(name))
    return f"{folder}/{mask_digits(file.name)}" if file and file.name != name else path


def standing_file(twins: Iterable[Path], usual_format: str = "csv") -> Path:
    """Choose among files of the same record: the published one, or else the most canonically named."""

    def rank(path: Path) -> tuple[object, ...]:
        return not _was_published(path), name_rank(path.as_posix(), usual_format)

    return min(twins, key=rank)


def _book_file(path: Path) -> Path:
    """Return the ``book_path`` of a file. A page that version 0.6 published keeps its address."""
    book = Path(book_path(path.as_posix()))
    short_book = Path(short_book_path(path.as_posix()))
    if short_book != book and _once_held(path, _online_digest(short_book)):
        return short_book
    return book


def _is_online(path: Path) -> bool:
    """Return whether the table with the canonical ``path`` is online, in either format."""
    others = (path.with_suffix(f".{suffix}") for suffix in TABLE_FORMATS)
    return any(map(_online_digest, {path, *others}))


def _online_digest(path: Path) -> str:
    root = next((folder for folder in path.parents if (folder / LOG).is_file()), None)
    return ShownFiles(root / LOG).online(path.relative_to(root).as_posix()) if root else ""


def _was_published(path: Path) -> bool:
    """Return whether the file holds, or once held, the version that is online."""
    return _once_held(path, _online_digest(_book_file(path)) or _online_digest(path))


def _once_held(path: Path, digest: str) -> bool:
    if not digest:
        return False
    content = read_bytes(str(path), "")
    if isinstance(content, bytes) and hashlib.sha256(content).hexdigest() == digest:
        return True
    return committed_version(path.parent, path.name, digest) is not None
