"""Reads and compares the engine version that a county's repository was made for."""

from __future__ import annotations

import json
import re
from pathlib import Path

LOCK = "site_config/engine.lock"


def engine_of(root: Path) -> str:
    """Return the version of the engine for which the county at ``root`` was made, "" where none is named."""
    try:
        return str(json.loads((root / LOCK).read_bytes())["engine"])
    except (OSError, ValueError, KeyError, TypeError):
        return ""


def is_older(engine: str, other: str) -> bool:
    """Return whether version ``engine`` is older than ``other``; False if either is ""."""
    return bool(engine and other) and _numbers(engine) < _numbers(other)


def _numbers(version: str) -> tuple[int, ...]:
    return tuple(int(part) for part in re.findall(r"[0-9]+", version)[:3])
