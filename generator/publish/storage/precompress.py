"""Writes and checks the .gz and .br beside a release's files."""

from __future__ import annotations

import gzip
import hashlib
import os
import posixpath
import stat
import zlib
from collections.abc import Callable, Collection, Iterable, Iterator
from functools import cache, lru_cache
from importlib import import_module
from io import BufferedWriter, FileIO
from pathlib import Path
from types import ModuleType

GZIP = ".gz"
BROTLI = ".br"
_TEXTS = frozenset(
    {".html", ".css", ".js", ".json", ".jsonl", ".csv", ".ics", ".xml", ".svg", ".yaml", ".txt", ".md"}
)
# The size in bytes below which compression saves less than its own headers cost.
_SMALLEST = 1024
# The highest gzip level takes 50% longer and saves only 1% more.
_GZIP_LEVEL = 7
# A high Brotli level is slow, and pays only for assets, which browsers cache permanently. Level 11 would take
# twice as long again, and save only 4% more.
_BROTLI_ASSET_LEVEL = 10
_BROTLI_LEVEL = 5
ASSETS = "assets/"
# Brotli window sizes, in bits. A window larger than the text takes 25% longer and saves nothing.
_WINDOWS = range(16, 23)


def compress(folder: Path, paths: Iterable[str], former: Path | None, *, allows_brotli: bool = True) -> int:
    """Write the compressed copies of ``paths`` below ``folder``; return how many had to be made.

    A file that is linked to the one in the release ``former`` shares that one's copies. Without the
    package brotli only .gz is made.

    Only text files above ``_SMALLEST`` bytes are compressed, and a copy is written only if it is smaller.
    """
    endings = (GZIP, BROTLI) if allows_brotli and _brotli() else (GZIP,)
    count = 0
    for path in paths:
        source = f"{folder}/{path}"
        status = _stat_of(source)
        if status is None or not is_worth_compressing(path, status.st_size):
            continue
        older = f"{former}/{path}" if former is not None else ""
        older_status = _stat_of(older) if older else None
        is_same = older_status is not None and os.path.samestat(status, older_status)
        missing = [ending for ending in endings if not (is_same and _link(older, source, ending))]
        if not missing:
            continue
        content = Path(source).read_bytes()
        pack = _compressed_asset if path.startswith(ASSETS) else _compressed
        for ending in missing:
            packed = pack(content, ending, path)
            if len(packed) < len(content):
                write_bytes(packed, f"{source}{ending}")
                count += 1
    return count


def write_bytes(content: bytes, path: Path | str) -> None:
    """Write a file with fewer system calls than ``open`` makes, since a city's site has a million files."""
    with BufferedWriter(FileIO(path, "w")) as file:
        file.write(content)


def gzipped(content: bytes) -> bytes:
    """Return ``content`` compressed with gzip, without a time stamp so that the result is reproducible."""
    return gzip.compress(content, _GZIP_LEVEL, mtime=0)


def original_of(path: str, known: Collection[str]) -> str | None:
    """Return the original in ``known`` of a compressed copy ("a.css" for "a.css.gz"), or None."""
    for ending in (GZIP, BROTLI):
        original = path.removesuffix(ending)
        if original != path and original in known:
            return original
    return None


def without_copies(paths: Iterable[str]) -> Iterator[str]:
    """Yield ``paths`` without those that are compressed copies of another of them."""
    all_paths = dict.fromkeys(paths)
    yield from (path for path in all_paths if original_of(path, all_paths) is None)


def decompresses_to(packed: bytes, path: str, digest: str, length: int) -> bool:
    """Return whether ``packed``, the copy at ``path``, decompresses to content with this SHA-256.

    Decompression stops after ``length`` bytes. A format that this machine cannot read counts as a mismatch.
    """
    decompress = gunzip if path.endswith(GZIP) else _decompress_brotli
    content = decompress(packed, length)
    return content is not None and hashlib.sha256(content).hexdigest() == digest


def is_worth_compressing(path: str, size: int) -> bool:
    """Return whether the file at ``path`` is a text, and long enough."""
    return size > _SMALLEST and posixpath.splitext(path)[1] in _TEXTS


def _stat_of(path: str) -> os.stat_result | None:
    """Return the stat of a regular file, else None; avoids pathlib, which is slow for this many files."""
    try:
        status = os.stat(path)  # noqa: PTH116
    except OSError:
        return None
    return status if stat.S_ISREG(status.st_mode) else None


def _link(older: str, source: str, ending: str) -> bool:
    """Hard-link the compressed copy of the identical file ``older``; return False where it has none."""
    if _stat_of(f"{older}{ending}") is None:
        return False
    os.link(f"{older}{ending}", f"{source}{ending}")
    return True


def _compressed(content: bytes, ending: str, path: str) -> bytes:
    brotli = _brotli()
    if ending == GZIP or brotli is None:
        return gzipped(content)
    quality = _BROTLI_ASSET_LEVEL if path.startswith(ASSETS) else _BROTLI_LEVEL
    window = min(max(len(content).bit_length(), _WINDOWS.start), _WINDOWS.stop - 1)
    compressed: bytes = brotli.compress(content, mode=brotli.MODE_TEXT, quality=quality, lgwin=window)
    return compressed


# Cached, because every site has the same few assets, and they take longer to compress than a whole village.
# Each asset takes two entries, and a cache too small for all of them would never hit.
_compressed_asset = lru_cache(maxsize=256)(_compressed)


def gunzip(packed: bytes, most: int) -> bytes | None:
    """Return what a gzip file holds; None where it is broken or holds more than ``most`` bytes."""
    # 31 selects the gzip format with the largest window.
    decompressor = zlib.decompressobj(wbits=31)
    try:
        content = decompressor.decompress(packed, most + 1)
    except zlib.error:
        return None
    return content if decompressor.eof and not decompressor.unused_data and len(content) <= most else None


def _decompress_brotli(packed: bytes, length: int) -> bytes | None:
    brotli = _brotli()
    if brotli is None:
        return None
    decompressor = brotli.Decompressor()
    step: Callable[..., bytes] = decompressor.process
    content = b""
    try:
        content = step(packed, output_buffer_limit=length + 1)
        while content and len(content) <= length and not decompressor.is_finished():
            more = step(b"", output_buffer_limit=length + 1 - len(content))
            if not more:
                break
            content += more
    except brotli.error:
        return None
    return content if decompressor.is_finished() and len(content) <= length else None


@cache
def _brotli() -> ModuleType | None:
    """Return the brotli package if it is installed and can limit its output, else None."""
    try:
        module = import_module("brotli")
    except ImportError:
        return None
    return module if hasattr(module.Decompressor, "can_accept_more_data") else None
