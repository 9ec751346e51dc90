"""Scans every file below a folder for personal data, whether or not the folder is a county.

A ``CountyContext`` holds the offices' public numbers and the folders that contain records.
``CountyContext(offices, ("",))`` treats every file as a record.
"""

from __future__ import annotations

import os
import stat
from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from fnmatch import fnmatchcase
from functools import cache, lru_cache
from io import FileIO
from pathlib import Path
from types import MappingProxyType
from typing import NamedTuple

from generator.core.git.run_git import git_output
from generator.core.system.clutter import is_clutter
from generator.core.system.shown_names import printable
from generator.core.values.size_limits import (
    LIMITS,
    PUBLISHED_LIMITS,
    ReadLimits,
    size_limit,
)
from generator.privacy.county_context import NAMES, CountyContext, read_county_context
from generator.privacy.detectors.prefilter import may_block, may_match
from generator.privacy.extractors.clean_text_cache import CleanTextCache
from generator.privacy.extractors.extract import read_file
from generator.privacy.leaks import Leak
from generator.privacy.output_limits import DOWNLOAD_LIMITS, DOWNLOADS
from generator.privacy.scan.admission.admit_file import Admission
from generator.privacy.scan.admission.county_layout import CountyLayout, is_setup
from generator.privacy.scan.leak_scanner import LeakScanner
from generator.privacy.scan.refused_files import refusals
from generator.privacy.scan.tally import Tally
from generator.read.folders.find_files import FolderEntries, VillageFiles, sorted_entries
from generator.read.folders.source_file import SourceFile
from generator.read.formats.text_piece import (
    DAMAGED,
    FORMAT,
    LINK,
    OVER_LIMIT,
    TOO_LARGE,
    Extracted,
    ReadingLimits,
    unreadable,
)

# The history scan reads .git object by object. Other files that git ignores are scanned, unless they are
# clutter: such a file is still published when it is in the wrong folder.
_GIT_FOLDER = ".git"
PICTURES = (".jpg", ".jpeg", ".png", ".webp", ".tif", ".tiff", ".gif", ".bmp", ".avif", ".pdf")


class _Entry(NamedTuple):
    path: str
    display_path: str
    problem: str = ""  # why the file cannot be scanned, such as TOO_LARGE or LINK
    content: bytes | None = None


def scan_path(
    path: Path,
    *,
    exclude: Sequence[str] = (),
    tally: Tally | None = None,
    limits: ReadingLimits | None = None,
    progress: Callable[[int, int], None] = lambda done, total: None,
) -> Iterator[Leak]:
    """Yield the leaks in the files at or below ``path``, in order of file and position.

    File names are relative to ``path``. Folders matching ``exclude`` are skipped. Symbolic links are
    reported, not followed. Pictures are read first, on all cores, with calls of ``progress(done, total)``.
    """
    entries = [
        _limited(entry, limits or ReadingLimits(), PUBLISHED_LIMITS) for entry in _entries(path, exclude)
    ]
    context = read_county_context(
        (entry.display_path, Path(entry.path).read_bytes())
        for entry in entries
        if not entry.problem and _name(entry.path) in NAMES and os.access(entry.path, os.R_OK)
    )
    if context.roots:
        entries = _without_untracked_clutter(entries)
    yield from _refused_files(entries)
    picture_leaks = _scanned_pictures(entries, context, limits, progress)
    yield from _scan(
        entries, context, tally or Tally(), limits or ReadingLimits(), picture_leaks=picture_leaks
    )


def _without_untracked_clutter(entries: list[_Entry]) -> list[_Entry]:
    """Return a county's ``entries`` without the clutter that git does not track, which is never public."""

    @cache
    def tracked_in(folder: Path) -> list[str]:
        return (git_output(folder, "ls-files", "-z") or "").split("\0")

    return [
        entry
        for entry in entries
        if not is_clutter(entry.display_path) or _name(entry.path) in tracked_in(Path(entry.path).parent)
    ]


def _refused_files(entries: Sequence[_Entry]) -> Iterator[Leak]:
    """Yield the lists of people in the public folders of a county. A folder's files count as stored."""
    paths = {entry.display_path: entry.path for entry in entries if not entry.problem}

    def read(name: str) -> bytes:
        return (_read(paths[name], ReadingLimits()) or b"") if name in paths else b""

    layout = CountyLayout((name, read(name)) for name in filter(is_setup, paths))
    admission = Admission(layout, read, paths.keys)
    for entry in entries:
        # Elsewhere the folder may hold built sites and private lists, which git never sees.
        if layout.placement(entry.display_path).is_content:
            yield from refusals(admission, entry.display_path, read(entry.display_path), None)


def _scanned_pictures(
    entries: Iterable[_Entry],
    context: CountyContext,
    limits: ReadingLimits | None,
    progress: Callable[[int, int], None],
) -> Mapping[str, Sequence[Leak]]:
    pictures = [entry for entry in entries if not entry.problem and entry.path.lower().endswith(PICTURES)]
    if not pictures:
        return {}
    # The picture reader is slow to import.
    from generator.privacy.scan.scan_pictures import Picture, scan_pictures

    to_scan = [Picture(entry.path, context.holds(entry.display_path)) for entry in pictures]
    return scan_pictures(to_scan, context.offices, progress, limits)


def scan_entries(
    named: Iterable[tuple[Path, str]],
    *,
    offices: frozenset[str] = frozenset(),
    tally: Tally | None = None,
    listing: VillageFiles | None = None,
    over_limit: Container[str] = (),
) -> list[Leak]:
    """Return the leaks in a county's own folders and files; ``named`` pairs each path with its display name.

    They are records, so an unreadable part is an error. The folders and files of a village's ``listing`` are
    not opened a second time; any other file among them is read from the disk. The files with the display
    names ``over_limit`` are refused instead of being scanned.
    """
    entries: list[_Entry] = []
    for path, display_path in named:
        if path.is_dir() and not path.is_symlink():
            entries += _walk(os.fspath(path), f"{display_path}/", (), listing.folders if listing else {})
        else:
            entries.append(_entry(path)._replace(display_path=display_path))
    entries = _without_untracked_clutter(entries)
    sources = {file.path: file for file in listing.all_files} if listing else {}
    # A record that can be read is within its limit, which saves asking for its size.
    read = {path for path, file in sources.items() if file.is_record and isinstance(file.read(), bytes)}
    # A custom page may be longer than a village's record.
    limits = LIMITS if listing else PUBLISHED_LIMITS
    entries = [entry if entry.path in read else _limited(entry, ReadingLimits(), limits) for entry in entries]
    entries = [
        entry._replace(problem=OVER_LIMIT) if entry.display_path in over_limit else entry for entry in entries
    ]
    return list(
        _scan(entries, CountyContext(offices, ("",)), tally or Tally(), ReadingLimits(), sources=sources)
    )


def scan_output(
    folder: Path,
    *,
    offices: frozenset[str] = frozenset(),
    only: Container[str] | None = None,
    tally: Tally | None = None,
    only_errors: bool = False,
) -> list[Leak]:
    """Return the leaks in a built site: pages, downloads, search index, feeds and images.

    ``offices`` are the public telephone numbers. ``only`` names the new files below ``folder``; None
    means all; where it maps a name to bytes, these are scanned and the file is not read. An unreadable file
    is an error. Mask styles of names are compared in the records, since pages mask all names alike.
    With ``only_errors``, text that can give only warnings is not read.
    """
    context = CountyContext(offices, ("",))
    entries = [entry for entry in _entries(folder, ()) if only is None or entry.display_path in only]
    if isinstance(only, Mapping):
        entries = [
            _Entry(entry.path, entry.display_path, entry.problem, only[entry.display_path])
            for entry in entries
        ]
    downloads = [entry for entry in entries if entry.display_path in DOWNLOADS]
    others = [entry for entry in entries if entry.display_path not in DOWNLOADS]
    tally = tally or Tally()
    scanner = LeakScanner(offices, _clean_output(offices, only_errors), only_errors=only_errors)
    clean_cache = CleanTextCache(may_block if only_errors else may_match, scanner.is_clean)
    leaks = list(_scan(others, context, tally, ReadingLimits(), scanner=scanner, clean_cache=clean_cache))
    return [*leaks, *_scan(downloads, context, tally, DOWNLOAD_LIMITS)] if downloads else leaks


@lru_cache(maxsize=1)
def _clean_output(_offices: frozenset[str], _only_errors: bool) -> set[int]:
    """Return the hashes of the texts that this process found clean in sites; villages share most texts."""
    return set()


def _scan(
    entries: Sequence[_Entry],
    context: CountyContext,
    tally: Tally,
    limits: ReadingLimits,
    *,
    scanner: LeakScanner | None = None,
    clean_cache: CleanTextCache | None = None,
    picture_leaks: Mapping[str, Sequence[Leak]] = MappingProxyType({}),
    sources: Mapping[str, SourceFile] = MappingProxyType({}),
) -> Iterator[Leak]:
    scanner = scanner or LeakScanner(context.offices)
    for entry in entries:
        leaks = [*scanner.scan_name(entry.display_path)]
        if entry.problem == TOO_LARGE:
            leaks.append(scanner.refuse_unopened(entry.display_path))
        elif entry.problem == OVER_LIMIT:
            leaks.append(scanner.refuse_over_limit(entry.display_path))
        elif entry.path in picture_leaks:
            leaks += (
                leak._replace(file=scanner.shown(entry.display_path)) for leak in picture_leaks[entry.path]
            )
        else:
            name = entry.display_path
            content, extracts = _extract(entry, sources.get(entry.path), limits, clean_cache)
            if content is None or clean_cache is not None:
                leaks += scanner.scan(name, extracts, is_content=context.holds(name))
            else:
                leaks += scanner.scan_source(name, content, extracts, limits, is_content=context.holds(name))
        tally.count(leaks)
        if clean_cache is not None:
            clean_cache.settle(is_clean=not leaks)
        yield from leaks
    tally.unseen += scanner.unseen
    yield from scanner.scan_mask_styles()


def _extract(
    entry: _Entry, source: SourceFile | None, limits: ReadingLimits, clean_cache: CleanTextCache | None
) -> tuple[bytes | None, Iterable[Extracted]]:
    """Return the bytes of a file, or None if it is unreadable, and its pieces, which are extracted lazily."""
    if entry.problem:
        return None, [unreadable(entry.problem)]
    if source is not None and isinstance(content := source.read(), bytes):
        return content, read_file(source.name, content, limits, parse_yaml=source.parse_yaml)
    stored = _read(entry.path, limits) if entry.content is None else entry.content
    if stored is None:
        return None, [unreadable(DAMAGED)]
    return stored, read_file(_name(entry.path), stored, limits, clean_texts=clean_cache)


def _limited(entry: _Entry, limits: ReadingLimits, of_records: ReadLimits) -> _Entry:
    """Return ``entry`` with a problem if its file is too large to be opened."""
    if entry.problem:
        return entry
    with suppress(OSError):
        size = os.lstat(entry.path).st_size
        if size > size_limit(entry.path, limits.file_bytes, of_records):
            return entry._replace(problem=TOO_LARGE)
    return entry


def _read(path: str, limits: ReadingLimits) -> bytes | None:
    try:
        with FileIO(path) as file:
            # read(n) allocates n bytes, so the limit is passed only for a file that exceeds it.
            is_huge = os.fstat(file.fileno()).st_size > limits.file_bytes
            return file.read(limits.file_bytes + 1) if is_huge else file.read()
    except OSError:
        return None


def _entries(path: Path, exclude: Sequence[str]) -> Iterator[_Entry]:
    if path.is_dir() and not path.is_symlink():
        yield from _walk(os.fspath(path), "", exclude, {})
    else:
        yield _entry(path)


def _walk(folder: str, prefix: str, exclude: Sequence[str], listed: FolderEntries) -> Iterator[_Entry]:
    try:
        entries = listed[folder] if folder in listed else sorted_entries(folder)
    except OSError:
        yield _Entry(folder, prefix.rstrip("/"), DAMAGED)
        return
    for entry in entries:
        display_path = prefix + printable(entry.name)
        if entry.is_dir(follow_symlinks=False):
            if entry.name != _GIT_FOLDER and not any(fnmatchcase(entry.name, name) for name in exclude):
                yield from _walk(entry.path, f"{display_path}/", exclude, listed)
        elif entry.is_file(follow_symlinks=False):
            yield _Entry(entry.path, display_path)
        else:
            yield _Entry(entry.path, display_path, LINK if entry.is_symlink() else FORMAT)


def _entry(path: Path) -> _Entry:
    mode = path.lstat().st_mode
    if stat.S_ISLNK(mode):
        return _Entry(os.fspath(path), path.name, LINK)
    # A pipe or a device: reading it might never end.
    return _Entry(os.fspath(path), path.name, "" if stat.S_ISREG(mode) else FORMAT)


def _name(path: str) -> str:
    return path.rpartition(os.sep)[2]
