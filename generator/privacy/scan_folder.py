"""Scan folder: every file below a folder, whether it is a county or not, read once and judged."""

from __future__ import annotations

import os
import posixpath
import stat
from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from io import FileIO
from pathlib import Path
from types import MappingProxyType
from typing import Any

from generator.config.county_config import printable
from generator.config.yaml_document import read_yaml
from generator.privacy.detect_personal_data import office_lines
from generator.privacy.extractors.clean_text_cache import CleanTextCache
from generator.privacy.extractors.decode_text import decode_or_none
from generator.privacy.extractors.extract import may_say, read_file
from generator.privacy.extractors.text_piece import (
    DAMAGED,
    FORMAT,
    LINK,
    Extracted,
    Limits,
    unreadable,
)
from generator.privacy.leak_scanner import LeakScanner
from generator.privacy.leaks import UNREADABLE, Leak
from generator.readers.find_files import FolderEntries, VillageFiles, sorted_entries
from generator.readers.source_file import SourceFile

# Git's own store is read by its history, object by object; nothing else is skipped unasked:
# a file that git ignores is published all the same when it lies in the wrong folder.
_STORE = ".git"
_PICTURES = (".jpg", ".jpeg", ".png", ".webp", ".tif", ".tiff", ".gif", ".bmp", ".avif", ".pdf")
SETTINGS = "site_config/county.yaml"
# Files whose contacts are telephones of offices.
NAMES = frozenset(("village.yaml", "township.yaml", "county.yaml"))
_PHONES = ("phone", "office_phone")
_ROOTS = {"content": "content", "private_content": ""}


@dataclass(frozen=True, slots=True)
class CountyContext:
    """The telephones that are public, and the folders that hold records."""

    offices: frozenset[str]
    roots: tuple[str, ...]

    def holds(self, file: str) -> bool:
        """Return whether a file is one of the county's records."""
        return any(file.startswith(root) for root in self.roots)


@dataclass(slots=True)
class Tally:
    """How much was looked at: files (or versions of files) read, files of which a part was not, and pictures
    whose text was not.
    """

    files: int = 0
    unchecked: int = 0
    unseen: int = 0

    def count(self, leaks: Sequence[Leak]) -> None:
        """Count one file with what was found in it."""
        self.files += 1
        self.unchecked += any(leak.kind == UNREADABLE for leak in leaks)


@dataclass(frozen=True, slots=True)
class _Entry:
    path: str
    shown: str
    problem: str = ""


def scan_path(
    path: Path,
    *,
    exclude: Sequence[str] = (),
    tally: Tally | None = None,
    limits: Limits | None = None,
    progress: Callable[[int, int], None] = lambda done, total: None,
) -> Iterator[Leak]:
    """Yield what must not get out of the files at or below ``path``, in order of file and of place.

    Files are named below ``path``. Folders called as in ``exclude`` are left out. Links are named and not
    followed. Pictures are read first, on all cores; ``progress`` is told how many of how many are done.
    """
    entries = list(_entries(path, exclude))
    surroundings = read_surroundings(
        (entry.shown, Path(entry.path).read_bytes())
        for entry in entries
        if not entry.problem and _name(entry.path) in NAMES and os.access(entry.path, os.R_OK)
    )
    seen = _scanned_pictures(entries, surroundings, limits, progress)
    yield from _scan(entries, surroundings, tally or Tally(), limits or Limits(), seen=seen)


def _scanned_pictures(
    entries: Iterable[_Entry],
    surroundings: CountyContext,
    limits: Limits | None,
    progress: Callable[[int, int], None],
) -> Mapping[str, Sequence[Leak]]:
    pictures = [entry for entry in entries if not entry.problem and entry.path.lower().endswith(_PICTURES)]
    if not pictures:
        return {}
    # What reads pictures takes long to load.
    from generator.privacy.scan_pictures import Picture, scan_pictures

    asked = [Picture(entry.path, surroundings.holds(entry.shown)) for entry in pictures]
    return scan_pictures(asked, surroundings.offices, progress, limits)


def scan_entries(
    named: Iterable[tuple[Path, str]],
    *,
    offices: frozenset[str] = frozenset(),
    tally: Tally | None = None,
    listing: VillageFiles | None = None,
) -> list[Leak]:
    """Return what must not get out of a county's own folders and files, each with the name it is shown by.

    They are records: what cannot be checked in them is an error. The folders and files of a village's
    ``listing`` are not opened a second time; whatever else lies among them is read from the disk.
    """
    entries: list[_Entry] = []
    for path, shown in named:
        if path.is_dir() and not path.is_symlink():
            entries += _below(os.fspath(path), f"{shown}/", (), listing.folders if listing else {})
        else:
            entries.append(replace(_entry(path), shown=shown))
    sources = {file.path: file for file in listing.all_files} if listing else {}
    return list(_scan(entries, CountyContext(offices, ("",)), tally or Tally(), Limits(), sources=sources))


def scan_output(
    folder: Path,
    *,
    offices: frozenset[str] = frozenset(),
    only: Container[str] | None = None,
    tally: Tally | None = None,
) -> list[Leak]:
    """Return what must not get out of a finished output: pages, downloads, search index, feeds, images.

    ``offices`` are the telephones that are public. ``only`` names the files that are new, below ``folder``;
    None means all. What cannot be checked is no reader's business: an error. Masks of names are compared in
    the records, not here, where one style is drawn for all.
    """
    surroundings = CountyContext(offices, ("",))
    entries = [entry for entry in _entries(folder, ()) if only is None or entry.shown in only]
    return list(_scan(entries, surroundings, tally or Tally(), Limits(), CleanTextCache(may_say)))


def _scan(
    entries: Sequence[_Entry],
    surroundings: CountyContext,
    tally: Tally,
    limits: Limits,
    familiar: CleanTextCache | None = None,
    seen: Mapping[str, Sequence[Leak]] = MappingProxyType({}),
    sources: Mapping[str, SourceFile] = MappingProxyType({}),
) -> Iterator[Leak]:
    judge = LeakScanner(surroundings.offices)
    for entry in entries:
        leaks = [*judge.judge_name(entry.shown)]
        if entry.path in seen:
            leaks += (replace(leak, file=judge.shown(entry.shown)) for leak in seen[entry.path])
        else:
            pieces = _extract(entry, sources.get(entry.path), limits, familiar)
            leaks += judge.judge(entry.shown, pieces, is_content=surroundings.holds(entry.shown))
        tally.count(leaks)
        if familiar is not None:
            familiar.settle(is_clean=not leaks)
        yield from leaks
    tally.unseen += judge.unseen
    yield from judge.judge_styles()


def _extract(
    entry: _Entry, source: SourceFile | None, limits: Limits, familiar: CleanTextCache | None
) -> Iterable[Extracted]:
    if entry.problem:
        return [unreadable(entry.problem)]
    # A file too large to be a record is still scanned, up to the scan's own limit.
    if source is not None and isinstance(content := source.read(), bytes):
        return read_file(source.name, content, limits, parse_yaml=source.parse_yaml)
    try:
        with FileIO(entry.path) as file:
            # Asked for more than there is, Python would set that much memory aside for each file.
            is_huge = os.fstat(file.fileno()).st_size > limits.file_bytes
            content = file.read(limits.file_bytes + 1) if is_huge else file.read()
    except OSError:
        return [unreadable(DAMAGED)]
    return read_file(_name(entry.path), content, limits, familiar=familiar)


def _entries(path: Path, exclude: Sequence[str]) -> Iterator[_Entry]:
    if path.is_dir() and not path.is_symlink():
        yield from _below(os.fspath(path), "", exclude, {})
    else:
        yield _entry(path)


def _below(folder: str, prefix: str, exclude: Sequence[str], listed: FolderEntries) -> Iterator[_Entry]:
    try:
        entries = listed[folder] if folder in listed else sorted_entries(folder)
    except OSError:
        yield _Entry(folder, prefix.rstrip("/"), DAMAGED)
        return
    for entry in entries:
        shown = prefix + printable(entry.name)
        if entry.is_dir(follow_symlinks=False):
            if entry.name != _STORE and not any(fnmatchcase(entry.name, name) for name in exclude):
                yield from _below(entry.path, f"{shown}/", exclude, listed)
        elif entry.is_file(follow_symlinks=False):
            yield _Entry(entry.path, shown)
        else:
            yield _Entry(entry.path, shown, LINK if entry.is_symlink() else FORMAT)


def _entry(path: Path) -> _Entry:
    mode = path.lstat().st_mode
    if stat.S_ISLNK(mode):
        return _Entry(os.fspath(path), path.name, LINK)
    # A pipe or a device: reading it might never end.
    return _Entry(os.fspath(path), path.name, "" if stat.S_ISREG(mode) else FORMAT)


def _name(path: str) -> str:
    return path.rpartition(os.sep)[2]


def read_surroundings(files: Iterable[tuple[str, bytes]]) -> CountyContext:
    """Return what ``files`` (those called as in NAMES, with their paths) say; what is broken says nothing."""
    phones: list[str] = []
    roots: list[str] = []
    for path, content in files:
        value = read_yaml(decode_or_none(content) or "").value
        if not isinstance(value, dict):
            continue
        phones.extend(_phones(value))
        if path == SETTINGS or path.endswith(f"/{SETTINGS}"):
            roots.extend(_roots(path.removesuffix(SETTINGS), value))
    return CountyContext(office_lines(phones), tuple(roots))


def _phones(value: dict[str, Any]) -> Iterator[str]:
    contacts = value.get("contacts")
    for entry in (value, *(contacts if isinstance(contacts, list) else ())):
        if isinstance(entry, dict):
            yield from (entry[key] for key in _PHONES if isinstance(entry.get(key), str))


def _roots(top: str, value: dict[str, Any]) -> Iterator[str]:
    for key, usual in _ROOTS.items():
        folder = value.get(key) or usual
        if isinstance(folder, str) and folder:
            yield posixpath.normpath(f"{top}{folder}") + "/"
