"""The files of the running program, by their names in a wheel."""

from __future__ import annotations

import hashlib
import os
import posixpath
from collections.abc import Container, Iterable, Iterator, Mapping
from functools import cache
from io import FileIO
from operator import attrgetter
from pathlib import Path

from generator import PACKAGE_FOLDER, SHIPPED_FOLDER
from generator.core.system.clutter import is_clutter

_PACKAGE = "generator/"
_API = ("cunwu/__init__.py", "cunwu/py.typed")
# Where a wheel keeps the files of ``_NEEDED``, which a checkout has at its top.
_SHIPPED = "generator/admin/county/shipped/"
# Not the sample's records: somebody may have tried real lists in a checkout.
_NEEDED = (
    "docs",
    "mkdocs.yml",
    "requirements/installer.lock",
    "requirements/bucket.lock",
    "requirements/run.lock",
    "schemas",
    "site_config",
)


@cache
def program_files() -> Mapping[str, str]:
    """Return the path of each file that the program needs to run, as text, which is faster than a Path."""
    top = PACKAGE_FOLDER.parent
    paths = {}
    for part in (_PACKAGE, *_API):
        for name in file_names(top, part):
            if not name.startswith(_SHIPPED):
                paths[name] = f"{top}/{name}"
    for part in _NEEDED:
        for name in file_names(SHIPPED_FOLDER, part):
            paths[_SHIPPED + name] = f"{SHIPPED_FOLDER}/{name}"
    return paths


def is_program_file(name: str, content: bytes) -> bool:
    """Return whether ``content`` is, byte for byte, the running program's own file of that name."""
    path = program_files().get(name) if name.startswith((_PACKAGE, *_API)) else None
    return path is not None and file_content(path) == content


def file_content(path: str) -> bytes:
    """Return the bytes of a file. The program has thousands, and FileIO needs the fewest system calls."""
    with FileIO(path) as file:
        return file.readall()


def files_below(folder: Path, names: tuple[str, ...]) -> dict[str, Path]:
    """Return the files that ``names`` are or hold, without compiled Python, by their paths in ``folder``."""
    return {file: folder / file for name in names for file in file_names(folder, name)}


def files_digest(base: Path, names: Iterable[str], left_out: Container[str] = ()) -> bytes:
    """Return a digest of the names and contents of the files that ``names`` are or hold, below ``base``."""
    digest = hashlib.blake2b(digest_size=16)
    files = (file for top_folder in names for file in file_names(base, top_folder))
    for name in sorted(file for file in files if file not in left_out):
        # Strings are faster than Path objects, and the package has more than a thousand files.
        content = file_content(f"{base}/{name}")
        digest.update(os.fsencode(name) + b"\0" + hashlib.sha256(content).digest())
    return digest.digest()


def file_names(base: Path, name: str) -> Iterator[str]:
    """Yield the file ``name`` below ``base``, or that folder's files, except compiled Python and clutter."""
    path = base / name
    if path.is_file():
        yield name
    if path.is_dir():
        for entry in sorted(os.scandir(path), key=attrgetter("name")):
            if is_clutter(entry.name):
                continue
            inner = posixpath.join(name, entry.name)
            if entry.is_file():
                yield inner
            elif entry.is_dir(follow_symlinks=False) and entry.name != "__pycache__":
                yield from file_names(base, inner)
