"""Writes a site's files, each atomically and only when its bytes change."""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterable, Iterator, Mapping, Set
from pathlib import Path
from typing import NamedTuple

from generator.core.git.run_git import git_output
from generator.core.language import _
from generator.core.system.cache_file import PARTIAL, make_folder, write_bytes_atomic
from generator.core.system.relative_paths import is_below
from generator.core.values.finding import SetupError
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import SET_UP_PATHS
from generator.core.values.site import File

FileStat = tuple[int, int]


class WriteResult(NamedTuple):
    """The files that are on disk after writing, and how many were changed and removed."""

    paths: Set[str]
    changed: int
    removed: int


def write_files(folder: Path, files: Iterable[File], former: Iterable[str], writer: str = "") -> WriteResult:
    """Write ``files`` below ``folder``, and delete the paths in ``former`` that are not among them.

    If other processes might write the same files, pass a ``writer`` name that is unique to this one. It keeps
    their temporary files apart.
    """
    paths: set[str] = set()
    base = str(folder)
    # By folder, whether it was just created, so that it has no files to compare with.
    is_fresh: dict[str, bool] = {}
    changed = 0
    for file in files:
        path = f"{base}/{file.path}"
        parent = path.rpartition("/")[0]
        if parent not in is_fresh:
            is_fresh[parent] = make_folder(parent)
        if is_fresh[parent] or not _has_content(path, file.content):
            write_bytes_atomic(path, file.content, writer)
            changed += 1
        paths.add(file.path)
    removed = sum(_remove(folder, name) for name in former if name not in paths)
    return WriteResult(paths, changed, removed)


def file_stats(folder: Path, names: Iterable[str]) -> dict[str, FileStat]:
    """Return the size and the modification time (in ns) of each of the existing files ``names``."""
    stats = {}
    for name in sorted(names):
        stat = os.stat(f"{folder}/{name}")  # noqa: PTH116 (thousands of files)
        stats[name] = (stat.st_size, stat.st_mtime_ns)
    return stats


def partial_files(folder: Path, names: Iterable[str]) -> Iterator[str]:
    """Yield the temporary files that interrupted writes left in the folders of ``names``."""
    for parent in sorted({name.rpartition("/")[0] for name in names}):
        try:
            inside = sorted(os.listdir(folder / parent))  # noqa: PTH208 (names are all that is needed)
        except FileNotFoundError:
            continue
        base = f"{parent}/" if parent else ""
        yield from (f"{base}{name}" for name in inside if name.endswith(PARTIAL))


def _has_content(path: str, content: bytes) -> bool:
    try:
        with open(path, "rb", buffering=0) as file:  # noqa: PTH123
            return os.fstat(file.fileno()).st_size == len(content) and file.read() == content
    except (FileNotFoundError, IsADirectoryError):
        return False


def _remove(folder: Path, name: str) -> bool:
    """Remove a file and the folders that it leaves empty; return whether it existed.

    A path that points outside ``folder`` is ignored, even if a cache or manifest lists it.
    """
    if name.startswith("/") or ".." in name.split("/"):
        return False
    path = folder / name
    try:
        path.unlink()
    except (FileNotFoundError, NotADirectoryError):  # a page has taken the place of its folder
        return False
    except IsADirectoryError:
        shutil.rmtree(path)
    for parent in path.parents:
        if parent == folder:
            break
        try:
            parent.rmdir()
        except OSError:
            break
    return True


def is_unchanged(folder: Path, stats: Mapping[str, Iterable[int]]) -> bool:
    """Return whether every file still has the size and modification time given in ``stats``."""
    base = str(folder)
    try:
        for name, (size, time) in stats.items():
            stat = os.stat(f"{base}/{name}")  # noqa: PTH116
            if stat.st_size != size or stat.st_mtime_ns != time:
                return False
    except OSError:
        return False
    return True


# The mode that git gives a symbolic link.
_LINK = "120000"
# The configuration paths where symbolic links are forbidden. Custom pages and templates are exempt, because
# their readers never follow a link out of the folder.
WITHOUT_LINKS = tuple(name for name in SET_UP_PATHS if name not in ("docs", "overrides"))
_LOGS = f"{LOG.partition('.')[0]}*"


def require_own_output(root: Path, folders: Iterable[Path]) -> None:
    """Raise SetupError if git tracks build output, or a symbolic link among the configuration or log files.

    Committed pages or caches in ``folders`` would be trusted, so a village with personal data could skip the
    privacy scan. A symbolic link could make the build overwrite or publish the file that it points to.
    """
    inside = [folder.relative_to(root).as_posix() for folder in folders if folder.is_relative_to(root)]
    paths = (*inside, *WITHOUT_LINKS, _LOGS)
    listed = git_output(root, "ls-files", "--stage", "-z", "--", *paths) or ""
    for entry in filter(None, listed.split("\0")):
        metadata, _tab, path = entry.partition("\t")
        if is_below(path, inside):
            raise SetupError(
                _(
                    "this is build output and must not be kept in the repository: "
                    "remove it with git rm -r --cached, commit, delete it and build again"
                ),
                file=path,
            )
        if metadata.startswith(_LINK):
            raise SetupError(_("links are not allowed here; use the file itself"), file=path)
