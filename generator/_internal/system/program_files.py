"""The files of the running program, by their names in a wheel."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache
from pathlib import Path

from generator._internal import PACKAGE_FOLDER, SHIPPED_FOLDER

_PACKAGE = "generator/"
_API = ("cunwu/__init__.py", "cunwu/py.typed")
_SHIPPED = "generator/_internal/scaffold/shipped/"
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
def program_files() -> Mapping[str, Path]:
    """Return the path of each file that the program needs to run."""
    own = {_PACKAGE + name: path for name, path in files_below(PACKAGE_FOLDER, ("",)).items()}
    own |= files_below(PACKAGE_FOLDER.parent, _API)
    shipped = {_SHIPPED + name: path for name, path in files_below(SHIPPED_FOLDER, _NEEDED).items()}
    return {name: path for name, path in own.items() if not name.startswith(_SHIPPED)} | shipped


def is_program_file(name: str, content: bytes) -> bool:
    """Return whether ``content`` is, byte for byte, the running program's own file of that name."""
    path = program_files().get(name) if name.startswith((_PACKAGE, *_API)) else None
    return path is not None and path.read_bytes() == content


def files_below(folder: Path, names: tuple[str, ...]) -> dict[str, Path]:
    """Return the files that ``names`` are or hold, without compiled Python, by their paths in ``folder``."""
    paths = (path for name in names for path in (folder / name, *sorted((folder / name).rglob("*"))))
    files = (path for path in paths if "__pycache__" not in path.parts and path.is_file())
    return {path.relative_to(folder).as_posix(): path for path in files}
