"""Deletes private files, and remembers the deletions that failed, as when another program has a file open."""

from __future__ import annotations

import os
import shutil
import threading
from contextlib import suppress
from pathlib import Path

from generator.core.system.atomic_write import write_atomic

_FILE = "undeleted.txt"


class Deletions:
    """The deletions below one folder. A failed one is "owed" until ``retry`` succeeds, across restarts."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._file = folder / _FILE
        self._lock = threading.RLock()
        text = self._file.read_text("utf-8", "replace") if self._file.is_file() else ""
        paths = map(Path, text.splitlines())
        self._owed = self._saved = frozenset(
            path for path in paths if path.parts and not path.anchor and ".." not in path.parts
        )

    @property
    def owed_count(self) -> int:
        """Return how many deletions are owed."""
        return len(self._owed)

    def is_owed(self, path: Path) -> bool:
        """Return whether ``path`` counts as deleted, though it may still be read."""
        return any(path.is_relative_to(self._folder / owed) for owed in self._owed)

    def delete(self, path: Path) -> None:
        """Delete a file or a folder, or as much of it as can be; raises nothing."""
        with self._lock:
            with suppress(OSError):
                if path.is_dir() and not path.is_symlink():
                    shutil.rmtree(path, ignore_errors=True)
                else:
                    path.unlink()
            self._note(path, is_owed=not _is_gone(path))

    def cancel(self, path: Path) -> None:
        """Cancel the owed deletion of a file that has been written again."""
        with self._lock:
            self._note(path, is_owed=False)

    def retry(self) -> None:
        """Try every owed deletion again."""
        with self._lock:
            for owed in self._owed:
                self.delete(self._folder / owed)

    def save(self) -> None:
        """Make sure that a restart finds what is owed; raises OSError."""
        with self._lock:
            if self._owed == self._saved:
                return
            if self._owed:
                write_atomic(self._file, "".join(f"{path}\n" for path in sorted(self._owed)).encode())
            else:
                self._file.unlink(missing_ok=True)
            self._saved = self._owed

    def _note(self, path: Path, *, is_owed: bool) -> None:
        name = path.relative_to(self._folder)
        self._owed = self._owed | {name} if is_owed else self._owed - {name}
        # A full disk must not stop the deletions.
        with suppress(OSError):
            self.save()


def _is_gone(path: Path) -> bool:
    try:
        os.lstat(path)
    except OSError as error:
        return isinstance(error, FileNotFoundError | NotADirectoryError)
    return False
