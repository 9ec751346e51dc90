"""Stores receipts in a folder outside git, each file named by its SHA-256."""

from __future__ import annotations

import hashlib
import os
from collections.abc import Container, Iterable, Iterator
from contextlib import suppress
from functools import lru_cache, partial
from pathlib import Path
from typing import Protocol

from generator.core.config.settings import Settings
from generator.core.system.atomic_write import write_atomic
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import logged_erasures
from generator.core.values.receipt import KINDS, SHA256, Stored, picture_size, stored_name

# The file that lists erased receipts, which no store may keep. Each line has a hash and then the reason.
ERASED = "site_config/erased_receipts.txt"
# Read the publication log in pieces of at most this size. A log entry can be megabytes long, but the entry
# for an erasure is short.
_MAX_LINE_BYTES = 1 << 16
_PDF_SIGNATURE = b"%PDF-"
# The modification time of every new file, in seconds since 1970. The value is arbitrary.
_FIXED_MTIME = 1_000_000_000


class ReceiptStore(Protocol):
    """Stores receipts by name (ab/abcd….jpg)."""

    def get(self, name: str) -> bytes | None:
        """Return the bytes stored under ``name``, or None."""

    def put(self, name: str, content: bytes) -> None:
        """Store ``content`` under ``name`` atomically."""

    def stat_text(self, name: str) -> str:
        """Return a text that changes whenever the file ``name`` does; "" when the file is missing."""

    def names(self) -> Iterator[str]:
        """Yield all stored names, in order."""


class ReceiptFolder:
    """A receipt store in a local folder.

    ``demo_folder`` is a second, read-only folder with the generated receipts of the demo. Receipts whose
    hashes are in ``erased`` count as missing, even if their files still exist.
    """

    def __init__(self, folder: Path, demo_folder: Path | None = None, erased: Container[str] = ()) -> None:
        self._folder = folder
        self._erased = erased
        self._folders = (folder,) if demo_folder is None else (folder, demo_folder)

    def _folders_for(self, name: str) -> tuple[Path, ...]:
        if self._erased and digest_of(name) in self._erased:
            return ()
        return self._folders

    def get(self, name: str) -> bytes | None:
        """Return the bytes of a stored file, or None if it is missing or unreadable."""
        for folder in self._folders_for(name):
            with suppress(OSError):
                return (folder / name).read_bytes()
        return None

    def put(self, name: str, content: bytes) -> None:
        """Write a file atomically.

        A new file gets a fixed modification time. Otherwise every pipeline run would see it as changed.
        """
        is_new = not self.stat_text(name)
        write_atomic(self._folder / name, content)
        if is_new:
            os.utime(self._folder / name, (_FIXED_MTIME, _FIXED_MTIME))

    def stat_text(self, name: str) -> str:
        """Return a file's size and modification time as text; "" if the file is missing."""
        for folder in self._folders_for(name):
            with suppress(OSError):
                status = os.stat(f"{folder}/{name}")  # noqa: PTH116 (one for each of a county's receipts)
                return f"{status.st_size}:{status.st_mtime_ns}"
        return ""

    def holds(self, sha256: str) -> bool:
        """Return whether the store has the receipt with this hash; an erased one counts as missing."""
        return any(self.stat_text(stored_name(sha256, kind)) for kind in KINDS)

    def remove(self, digests: Iterable[str]) -> None:
        """Delete the files of these receipts."""
        for sha256 in digests:
            for kind in KINDS:
                (self._folder / stored_name(sha256, kind)).unlink(missing_ok=True)

    def names(self) -> Iterator[str]:
        """Yield the names of the receipts, skipping other files."""
        if not self._folder.is_dir():
            return
        for folder in sorted(path.name for path in self._folder.iterdir() if len(path.name) == 2):
            yield from sorted(
                f"{folder}/{path.name}" for path in (self._folder / folder).glob("*.*") if _is_receipt(path)
            )


def store_of(settings: Settings) -> ReceiptStore | None:
    """Return the county's receipt store, or None if none is configured."""
    if settings.receipts is None:
        return None
    erased = erased_receipts(settings.root) if settings.root is not None else ()
    return ReceiptFolder(settings.receipts, settings.demo_receipts, erased)


def digest_of(name: str) -> str:
    """Return the SHA-256 of the receipt that is stored under ``name``."""
    return name.rpartition("/")[2].partition(".")[0]


def erased_receipts(root: Path) -> set[str]:
    """Return the hashes of the receipts that the county at ``root`` has erased.

    An erasure in the publication log still counts if a revert or a restore has removed it from the file
    ``ERASED``.
    """
    try:
        status = (root / LOG).stat()
    except OSError:
        return set(erasure_reasons(root))
    return {*erasure_reasons(root), *_erasures_in_log(root / LOG, (status.st_size, status.st_mtime_ns))}


def erasure_reasons(root: Path) -> dict[str, str]:
    """Return why each receipt in the county's file ``ERASED`` was erased, by its digest; "" if unknown."""
    path = root / ERASED
    if not path.is_file():
        return {}
    reasons = {}
    for line in path.read_text("utf-8-sig", "replace").splitlines():
        for digest in SHA256.findall(line):
            reasons[digest] = SHA256.sub("", line).strip()
    return reasons


@lru_cache(maxsize=1)  # Cached, because this is called for every village.
def _erasures_in_log(log: Path, _stat: tuple[int, int]) -> frozenset[str]:
    """Return the erasures in the file ``log``. Its size and time in ``_stat`` serve as the cache's key."""
    with log.open("rb") as file:
        return logged_erasures(iter(partial(file.readline, _MAX_LINE_BYTES), b""))


def receipt_stat(store: ReceiptStore | None, sha256: str) -> str:
    """Return a text that changes whenever the stored receipt does."""
    return "" if store is None else "|".join(store.stat_text(stored_name(sha256, kind)) for kind in KINDS)


def look_up(store: ReceiptStore | None, sha256: str) -> Stored:
    """Read a receipt from ``store``, and return its format, its size and whether it matches its hash.

    If the receipt is missing or there is no store, the result holds only the hash.
    """
    if store is None:
        return Stored(sha256)
    for kind in KINDS:
        content = store.get(stored_name(sha256, kind))
        if content is not None:
            return stored_of(sha256, kind, content)
    return Stored(sha256)


def stored_of(sha256: str, kind: str, content: bytes) -> Stored:
    """Return the format, size and pixel dimensions of a receipt whose file has the bytes ``content``.

    The result has ``is_changed`` set if the bytes do not have the hash ``sha256`` or the format ``kind``.
    """
    size = picture_size(content) if kind == "jpg" else (0, 0)
    is_kind = content.startswith(_PDF_SIGNATURE) if kind == "pdf" else size != (0, 0)
    if not is_kind or hashlib.sha256(content).hexdigest() != sha256:
        return Stored(sha256, kind, len(content), is_changed=True)
    return Stored(sha256, kind, len(content), *size)


def _is_receipt(path: Path) -> bool:
    return path.suffix.removeprefix(".") in KINDS and SHA256.fullmatch(path.stem) is not None
