"""Finds a county's schemas, vocabularies, laws, code lists and profiles, which are its "rule files".

A county made by version 0.6.0 or earlier has a copy of every such file, and a file that it lacks was deleted
on purpose. A newer county has only the files that it adds or changes. Its lock says so, and the program's
built-in files then count as if they were in the county's folders.

The "lock" is site_config/engine.lock, which names the version of the program that the county was made for.
"""

from __future__ import annotations

import fnmatch
import json
import os
from pathlib import Path

from generator import SHIPPED_FOLDER
from generator.core.config.config_reader import Section, read_named_text, section_of
from generator.core.config.engine_version import LOCK
from generator.core.system.clutter import is_clutter

RULE_FOLDERS = ("schemas", "site_config/profiles")
# The key of the lock that is true if the county uses the built-in files.
BUILT_IN_KEY = "built_in_schemas"


def lock_allows_built_in(lock: bytes) -> bool:
    """Return whether a lock file says that its county uses the built-in files."""
    try:
        return json.loads(lock)[BUILT_IN_KEY] is True
    except (ValueError, KeyError, TypeError):
        return False


def uses_built_in(root: Path) -> bool:
    """Return whether the county at ``root`` takes the rule files that it lacks from the program."""
    try:
        return lock_allows_built_in((root / LOCK).read_bytes())
    except OSError:
        return False


def built_in_folders(root: Path) -> list[Path]:
    """Return the program's folders from which the county at ``root`` takes rule files, if any."""
    if not uses_built_in(root):
        return []
    return [SHIPPED_FOLDER / folder for folder in RULE_FOLDERS]


def files_in(folder: Path) -> list[str]:
    """Return the names of the files in ``folder``, which need not exist."""
    try:
        with os.scandir(folder) as entries:
            return [entry.name for entry in entries if os.path.isfile(entry)]  # noqa: PTH113
    except (FileNotFoundError, NotADirectoryError, PermissionError):
        return []


class RuleFiles:
    """The rule files of the county at ``root``, by their paths below it, such as "schemas/finance.yaml"."""

    def __init__(self, root: Path) -> None:
        self._bases = (root, SHIPPED_FOLDER) if uses_built_in(root) else (root,)

    def names(self, folder: str, pattern: str) -> list[str]:
        """Return the paths of the files in ``folder`` that match a glob ``pattern``, in order."""
        names = {name for base in self._bases for name in files_in(base / folder)}
        return sorted(f"{folder}/{name}" for name in fnmatch.filter(names, pattern) if not is_clutter(name))

    def path(self, name: str) -> Path:
        """Return where a file is stored. The county's own file wins over the built-in one."""
        return Path(self._location(name))

    def has(self, name: str) -> bool:
        """Return whether the county or the program provides a file."""
        return self.path(name).is_file()

    def text(self, name: str) -> tuple[str, str]:
        """Return the path and the text of a file; raises SetupError."""
        return read_named_text(name, self._location(name))

    def section(self, name: str) -> Section:
        """Return the mapping in a file; raises SetupError."""
        return section_of(*self.text(name))

    def _location(self, name: str) -> str:
        """Return a file's path as text, which is faster than a Path. A county has hundreds of rule files."""
        paths = [os.path.join(base, name) for base in self._bases]  # noqa: PTH118
        # A broken link of the county's must be reported, and not replaced by the built-in file.
        return next(filter(os.path.lexists, paths), paths[0])
