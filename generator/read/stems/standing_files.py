"""Finds the file that holds a record, and chooses one if several files name the same period.

Such files are *twins*, as 2026-10.csv and 2026年10月.csv are, and the chosen one is the *standing file*. A
*further book* is not a twin: it is named after another owner or account, such as cash beside bank, and gets a
canonical name such as 2026-10--book-cash.csv.
"""

from __future__ import annotations

import hashlib
import os
from collections.abc import Iterable, Sequence
from contextlib import suppress
from pathlib import Path, PurePosixPath

from generator.core.config.county_config import CountyConfig
from generator.core.config.folder_names import in_own_folder, item_file, item_folders
from generator.core.git.file_versions import committed_version
from generator.core.system.shown_names import mask_digits
from generator.core.values.item import FORMATS, TABLE_FORMATS
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.resource import BOOK_SLUG
from generator.read.folders.guest_tables import is_guest
from generator.read.folders.shown_files import ShownFiles
from generator.read.folders.source_file import read_bytes
from generator.read.folders.stored_files import (
    book_in_name,
    book_path,
    canonical_path,
    format_of,
    is_named_freely,
    name_rank,
    record_key,
    record_stem,
    short_book_path,
    stored_files,
)


def stored_records(folder: Path, formats: Sequence[str] = TABLE_FORMATS) -> dict[str, Path]:
    """Return the file of each record of an item, keyed and sorted by canonical name, such as 2026-10.

    ``folder`` may have any of the item's names.
    """
    by_stem: dict[str, Path] = {}
    for stored_in in item_folders(folder):
        paths = [path for suffix in formats for path in stored_files(stored_in, suffix)]
        names = canonical_names(stored_in, [path.name for path in paths])
        for path in paths:
            stem = record_key(names.get(path.name, path.name))
            if stem != path.name and by_stem.setdefault(stem, path) != path:
                by_stem[stem] = standing_file((by_stem[stem], path), formats[0])
    return dict(sorted(by_stem.items()))


def stored_file(folder: Path, stem: str, *formats: str) -> Path:
    """Return the existing file of a record, however it is named, or else the path for a new file.

    ``formats`` are the suffixes that the item accepts. The default is those of a public table.
    """
    formats = formats or TABLE_FORMATS
    return stored_records(folder, formats).get(stem) or item_file(folder / f"{stem}.{formats[0]}")


def stored_table(village_folder: Path, item: str, stem: str, config: CountyConfig) -> Path:
    """Return the path of an item's table, or the path for a new one if it does not exist.

    The table may be in the folder of another item whose schema says that it ``also_holds`` this one.
    """
    versions = config.catalogue.versions
    for item_versions in versions.values():
        host = item_versions[-1]
        if host.accepts.also_holds != item:
            continue
        path = stored_file(village_folder / host.name, stem)
        if path.is_file() and is_guest(path.read_bytes(), host, versions[item][-1]):
            return path
    formats = versions[item][-1].formats if item in versions else ()
    return stored_file(village_folder / item, stem, *formats)


def canonical_names(folder: Path, names: Sequence[str], read_from: Path | None = None) -> dict[str, str]:
    """Return the canonical name of those files of an item's ``folder`` whose own names do not give it.

    The commit hook reads copies of the files, which are in ``read_from``.
    """
    free = [name for name in names if is_named_freely(f"{folder.name}/{name}")]
    if not free:
        return _further_books(folder, names)
    # Imported late, because most files are named after their period.
    from generator.read.stems.free_names import free_stems

    stems = free_stems(folder, read_from)
    dated = {name: _with_stem(name, stems[name]) for name in free if stems.get(name)}
    return dated | _further_books(folder, [dated.get(name, name) for name in names])


def _with_stem(path: str, stem: str) -> str:
    return PurePosixPath(path).with_stem(stem).as_posix()


def _further_books(folder: Path, names: Sequence[str]) -> dict[str, str]:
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
        path.rpartition("/")[0]: [] for path in logged if depends_on_folder(path)
    }
    if not folders:
        return logged
    for path in logged:
        folder, _slash, name = path.rpartition("/")
        if folder in folders:
            folders[folder].append(name)
    for folder, names in folders.items():
        for name, canonical in canonical_names(root / folder, names).items():
            logged[f"{folder}/{name}"] = in_own_folder(f"{folder}/{canonical}")
    return logged


def depends_on_folder(path: str) -> bool:
    """Return whether a file's canonical path depends on the files beside it."""
    return bool(book_in_name(path)) or is_named_freely(path)


def logged_path(root: Path, path: str) -> str:
    """Return the canonical path of one file, even if that ``depends_on_folder``."""
    if is_named_freely(path):
        from generator.read.stems.free_names import free_stem

        stem = free_stem(root / path)
        return in_own_folder(_with_stem(path, stem)) if stem else path
    canonical = canonical_path(path)
    if not book_in_name(path):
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
    folder, _slash, name = path.rpartition("/")
    village, slash, _item = folder.rpartition("/")
    key = record_key(name)
    keys = (key, key.partition(f"--{BOOK_SLUG}")[0])
    if not record_stem(name):
        return [path] if (root / path).exists() else []
    paths: list[str] = []
    for stored_in in item_folders(root / folder):
        with suppress(OSError):
            # Strings are faster than Path objects, and the first publication calls this for every record.
            names = os.listdir(stored_in)  # noqa: PTH208
            paths += (f"{village}{slash}{stored_in.name}/{name}" for name in names)
    return [path for path in paths if record_key(path.rpartition("/")[2]) in keys or is_named_freely(path)]


def logged_file(root: Path, path: str) -> Path | None:
    """Return the actual file below ``root`` for a canonical ``path`` from the publication log, or None."""
    files = [root / name for name in spellings_of(root, path)]
    return standing_file(files) if files[1:] else next(iter(files), None)


def path_on_disk(root: Path, path: str) -> str:
    """Convert a canonical ``path`` from the publication log to the actual one, for use in a message."""
    folder, _slash, name = path.rpartition("/")
    file = stored_records(root / folder, FORMATS).get(record_key(name))
    if file is None:
        return path
    return f"{file.parent.relative_to(root).as_posix()}/{mask_digits(file.name)}"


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
    if is_named_freely(path.as_posix()):
        return _once_held(path, _online_digest(Path(logged_path(Path(), path.as_posix()))))
    return _once_held(path, _online_digest(_book_file(path)) or _online_digest(path))


def _once_held(path: Path, digest: str) -> bool:
    if not digest:
        return False
    content = read_bytes(str(path), "")
    if isinstance(content, bytes) and hashlib.sha256(content).hexdigest() == digest:
        return True
    return committed_version(path.parent, path.name, digest) is not None
