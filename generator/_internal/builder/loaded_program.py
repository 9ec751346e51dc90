"""Notices that the program's code changed under a process that builds more than once, such as a server."""

from __future__ import annotations

import os
from pathlib import Path

from generator._internal.messages import _
from generator._internal.model.finding import SetupError

# By folder, a hash of the modules' times and sizes at this process's first build.
_first_seen: dict[Path, int] = {}


def require_unchanged_program(folder: Path) -> None:
    """Raise SetupError if a module below ``folder`` changed since the first call.

    Otherwise pages rendered by the old code in memory would be cached under the new code's digest, and later
    builds would reuse them.
    """
    seen = {}
    folders = [str(folder)]
    for path in folders:
        with os.scandir(path) as entries:
            for entry in entries:
                if entry.name.endswith(".py"):
                    stat = entry.stat()
                    seen[entry.path] = stat.st_mtime_ns, stat.st_size
                elif entry.name != "__pycache__" and entry.is_dir(follow_symlinks=False):
                    folders.append(entry.path)
    state = hash(frozenset(seen.items()))
    if _first_seen.setdefault(folder, state) != state:
        raise SetupError(_("cunwu was changed or upgraded while it was running; restart it"))
