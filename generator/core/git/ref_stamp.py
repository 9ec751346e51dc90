"""Detects from git's own files, without starting git, whether refs may have moved.

A "stamp" is a value that is only compared with an earlier one: if both are equal, nothing has moved.
"""

from __future__ import annotations

import os
from collections.abc import Iterator
from pathlib import Path

# What a linked working tree and the reftable format have; their refs are kept elsewhere.
_OTHER_LAYOUTS = ("commondir", "reftable")
_LOCKS = ("*.lock", "refs/**/*.lock", "logs/**/*.lock")


def ref_stamp(store: Path, *folders: str) -> object:
    """Return a value that changes with HEAD, and with the refs directly in ``folders`` ("refs/heads/desk").

    ``store`` is the git directory. If it keeps its refs in another layout, the value equals no other.
    """
    head = _content(store / "HEAD")
    branch = os.fsdecode(head.removeprefix(b"ref: ").strip())
    tip = _content(store / branch) if branch.startswith("refs/") else b""
    if not tip and any((store / name).exists() for name in _OTHER_LAYOUTS):
        return object()
    return head, tip, file_stamp(store / "packed-refs"), *(_listing(store / folder) for folder in folders)


def loose_ref(store: Path, name: str) -> str:
    """Return what the file of HEAD or of a full ref names, an object or another ref; "" if there is none."""
    content = _content(store / name) if name == "HEAD" or name.startswith("refs/") else b""
    return os.fsdecode(content.removeprefix(b"ref: ").strip())


def file_stamp(path: Path | str) -> tuple[int, ...]:
    """Return a value that changes when a file is written or replaced; () where there is none."""
    try:
        stat = os.stat(path)  # noqa: PTH116
    except OSError:
        return ()
    return stat.st_mtime_ns, stat.st_size, stat.st_ino


def lock_files(store: Path) -> Iterator[Path]:
    """Yield the locks in the git directory ``store``, which a git that is killed leaves behind."""
    for pattern in _LOCKS:
        yield from (path for path in store.glob(pattern) if not path.name.startswith("cunwu"))


def _content(path: Path) -> bytes:
    try:
        return path.read_bytes()
    except OSError:
        return b""


def _listing(folder: Path) -> tuple[object, ...]:
    # Include the names, because two changes in quick succession may give the folder the same timestamp.
    try:
        return file_stamp(folder), os.listdir(folder)  # noqa: PTH208 (there may be thousands)
    except OSError:
        return ()
