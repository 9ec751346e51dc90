"""Checksummed cache files, for data that is cached outside the build's SQLite database."""

from __future__ import annotations

import hashlib
import os
import shutil
from pathlib import Path

from generator.core.system.atomic_write import replacing, write_all
from generator.core.system.disk_errors import build_disk_errors

PARTIAL = ".part"
_DIGITS = 32


def read_cache(path: Path) -> bytes | None:
    """Return the content cached at ``path``; None where the file is missing or damaged."""
    try:
        with open(path, "rb", buffering=0) as file:  # noqa: PTH123 (thousands of files)
            stored = file.read()
    except OSError:
        return None
    head, content = stored[:_DIGITS], stored[_DIGITS + 1 :]
    return content if head == _digest(content) else None


def write_cache(path: Path, content: bytes, writer: str = "") -> None:
    """Keep ``content`` at ``path``, whole or not at all; raises HaltError where it cannot be written.

    ``writer`` is a name unique to this process, for when others may write the same file.
    """
    make_folder(str(path.parent))
    write_bytes_atomic(str(path), _digest(content) + b"\n" + content, writer)


def remove_file(path: Path) -> None:
    """Remove a file, or a folder in its location; raises HaltError."""
    with build_disk_errors(str(path)):
        try:
            path.unlink(missing_ok=True)
        except (IsADirectoryError, PermissionError):
            if not path.is_dir():
                raise
            shutil.rmtree(path)


def make_folder(folder: str) -> bool:
    """Make ``folder`` and those above it, and return whether it is new; raises HaltError if it cannot be."""
    with build_disk_errors(folder):
        try:
            os.mkdir(folder)  # noqa: PTH102 (paths stay text on the hot path)
        except (FileExistsError, FileNotFoundError) as error:
            os.makedirs(folder, exist_ok=True)  # noqa: PTH103
            return isinstance(error, FileNotFoundError)
    return True


def write_bytes_atomic(path: str, content: bytes, writer: str = "") -> None:
    """Write a file at once, in place of whatever bears its name: a reader sees the old one or the new.

    Raises HaltError; where writing fails nothing is left of the new one.
    """
    draft = f"{path}.{writer}{PARTIAL}" if writer else f"{path}{PARTIAL}"
    with build_disk_errors(path), replacing(path, draft, clears_folders=True) as file:
        write_all(file, content)


def _digest(content: bytes) -> bytes:
    return hashlib.blake2b(content, digest_size=_DIGITS // 2).hexdigest().encode()
