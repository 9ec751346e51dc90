"""Compares paths as git and findings write them: relative, and with slashes."""

from __future__ import annotations

from collections.abc import Iterable


def is_below(path: str, folders: Iterable[str]) -> bool:
    """Return whether ``path`` is one of ``folders`` or is in one of them."""
    return any(path == folder or path.startswith(f"{folder}/") for folder in folders)
