"""Copies of folders that no test changes: read once, written as often as tests ask for one of their own."""

from __future__ import annotations

import os
import shutil
from functools import cache
from io import FileIO
from pathlib import Path


def lay(source: Path, target: Path, *, without: str = "") -> Path:
    """Write the files of the folder ``source`` below ``target``, over what is there; return ``target``.

    A file called ``without`` stays behind. Neither times nor permissions are kept: no test asks for them.
    """
    folders: set[str] = set()
    for name, content in _files_of(source):
        path = f"{target}/{name}"
        folder, _slash, file_name = path.rpartition("/")
        if file_name == without:
            continue
        if folder not in folders:
            os.makedirs(folder, exist_ok=True)  # noqa: PTH103 (a copy has hundreds of paths, and stays text)
            folders.add(folder)
        with open(path, "wb", buffering=0) as file:  # noqa: PTH123
            file.write(content)
    return target


def copy_whole(source: Path, target: Path) -> Path:
    """Return ``target`` with all that ``source`` holds, links, times and permissions too."""
    return shutil.copytree(source, target, symlinks=True, copy_function=_copy_file, dirs_exist_ok=True)


def _copy_file(source: str, target: str) -> None:
    """Copy a small file with its permissions and times, in fewer system calls than ``shutil.copy2``."""
    with FileIO(source) as original, FileIO(target, "w") as copy:
        status = os.fstat(original.fileno())
        copy.write(original.readall())
        os.chmod(copy.fileno(), status.st_mode)  # noqa: PTH101 (the file is open)
        os.utime(copy.fileno(), ns=(status.st_atime_ns, status.st_mtime_ns))


@cache
def _files_of(source: Path) -> tuple[tuple[str, bytes], ...]:
    paths = sorted(path for path in source.rglob("*") if path.is_file())
    return tuple((path.relative_to(source).as_posix(), path.read_bytes()) for path in paths)
