"""Reads and compares the version of this program and the one that a repository was made for.

setup.py gives a wheel the release and its commit as version: ``0.4.0+20270105t083000.g1a2b3c4d5e``.
"""

from __future__ import annotations

import json
import re
from pathlib import Path

from generator import PACKAGE_FOLDER, SHIPPED_FOLDER

LOCK = "site_config/engine.lock"
_COMMIT_TIME = re.compile(r"\+([0-9]{8}t[0-9]{6})\.")


def engine_version() -> str:
    """Return the version of this program. A checkout gives only its release, as its commit keeps changing."""
    # Importing this takes longer than a build in which nothing changed.
    from importlib.metadata import version

    installed = version("cunwu")
    return release_of(installed) if PACKAGE_FOLDER.parent == SHIPPED_FOLDER else installed


def release_of(version: str) -> str:
    """Return ``version`` without its local part."""
    return version.partition("+")[0]


def engine_of(root: Path) -> str:
    """Return the version of the engine for which the county at ``root`` was made, "" where none is named."""
    try:
        return str(json.loads((root / LOCK).read_bytes())["engine"])
    except (OSError, ValueError, KeyError, TypeError):
        return ""


def is_older(engine: str, other: str) -> bool:
    """Return whether version ``engine`` is older than ``other``; False if either is "".

    Two wheels of one release are ordered by the times of their commits, where both name one.
    """
    if not engine or not other:
        return False
    if _numbers(engine) != _numbers(other):
        return _numbers(engine) < _numbers(other)
    first = _COMMIT_TIME.search(engine)
    second = _COMMIT_TIME.search(other)
    return first is not None and second is not None and first[1] < second[1]


def _numbers(version: str) -> tuple[int, ...]:
    return tuple(int(part) for part in re.findall(r"[0-9]+", release_of(version))[:3])
