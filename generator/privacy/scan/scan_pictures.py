"""Scans many pictures on all cores, and caches each result by the picture's digest."""

from __future__ import annotations

import hashlib
import json
import os
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from functools import partial
from pathlib import Path

from generator.core.system.cache_file import read_cache, write_cache
from generator.core.system.parallel_map import parallel_map
from generator.core.values.finding import HaltError, Severity
from generator.ocr.reader import models_folder, ocr_cache_folder, ocr_problem, use_models
from generator.privacy.allowlist import Allowlist, ruleset_hash
from generator.privacy.extractors.extract import read_file
from generator.privacy.leaks import Leak
from generator.privacy.scan.leak_scanner import LeakScanner
from generator.read.formats.text_piece import ReadingLimits


@dataclass(frozen=True, slots=True)
class Picture:
    """A picture or scanned PDF to scan; ``sha256`` is set when the file is named by its digest.

    ``is_content`` marks one of the county's records or receipts, where an unreadable part is an error.
    """

    path: str
    is_content: bool
    sha256: str = ""


def scan_pictures(
    pictures: Sequence[Picture],
    offices: frozenset[str],
    progress: Callable[[int, int], None],
    limits: ReadingLimits | None = None,
) -> dict[str, list[Leak]]:
    """Return the leaks of each picture by its path; the leaks name no file.

    Each result is cached at once, so an interrupted run resumes. The caller must scan the pictures missing
    from the result: unreadable ones, and files with masked values, which are compared across files.
    """
    if not pictures or ocr_problem():
        return {}
    folder = ocr_cache_folder() / ruleset_hash(offices, Allowlist(), date.min)[:16]
    leaks_by_path = {
        picture.path: _cached_leaks(folder, picture, picture.sha256) for picture in pictures if picture.sha256
    }
    uncached = [picture for picture in pictures if leaks_by_path.get(picture.path) is None]
    make_state = partial(_PictureScanner, models_folder(), folder, offices, limits or ReadingLimits())
    results = parallel_map(_PictureScanner.scan, uncached, make_state=make_state)
    for done, (picture, leaks) in enumerate(zip(uncached, results, strict=True), start=1):
        leaks_by_path[picture.path] = leaks
        progress(done, len(uncached))
    return {path: leaks for path, leaks in leaks_by_path.items() if leaks is not None}


class _PictureScanner:
    """Scans pictures one by one in a worker process."""

    def __init__(
        self, models: Path | None, folder: Path, offices: frozenset[str], limits: ReadingLimits
    ) -> None:
        use_models(models)
        self._folder = folder
        self._offices = offices
        self._limits = limits

    def scan(self, picture: Picture) -> list[Leak] | None:
        """Return the leaks in a picture, from the cache if it was scanned before."""
        path = Path(picture.path)
        try:
            if path.stat().st_size > self._limits.file_bytes:
                return None
            content = path.read_bytes()
        except OSError:
            return None
        sha256 = hashlib.sha256(content).hexdigest()
        leaks = _cached_leaks(self._folder, picture, sha256)
        if leaks is None:
            scanner = LeakScanner(self._offices)
            leaks = scanner.scan(
                "", read_file(path.name, content, self._limits), is_content=picture.is_content
            )
            # A stored receipt is scanned nowhere else, so a mask on it must not hide its other numbers.
            if scanner.has_masks and not picture.sha256:
                return None
            # Without a writable cache the picture is scanned again next time.
            with suppress(HaltError, OSError):
                serialised = json.dumps([leak.facts() for leak in leaks]).encode()
                write_cache(_cache_path(self._folder, picture, sha256), serialised, str(os.getpid()))
        return leaks


def _cache_path(folder: Path, picture: Picture, sha256: str) -> Path:
    return folder / ("records" if picture.is_content else "files") / sha256[:2] / sha256[2:]


def _cached_leaks(folder: Path, picture: Picture, sha256: str) -> list[Leak] | None:
    serialised = read_cache(_cache_path(folder, picture, sha256))
    return None if serialised is None else list(_leaks_from(serialised))


def _leaks_from(serialised: bytes) -> Iterator[Leak]:
    for fields in json.loads(serialised):
        yield Leak(**(fields | {"file": "", "severity": Severity(fields["severity"])}))
