"""Rewrites a history and returns only its commits. Today's code also updates the ids that texts cite."""

from __future__ import annotations

from pathlib import Path

from generator._internal.git.purge.filter_repo import rewrite_refs
from generator._internal.git.purge.value_patterns import ValuePatterns


def rewrite(
    root: Path, patterns: ValuePatterns, files: tuple[str, ...], spared: tuple[str, ...] = ()
) -> dict[str, str]:
    """Rewrite every ref of the repository at ``root`` and return its commits, old id → new id."""
    return dict(rewrite_refs(root, patterns, files, spared, {}).commits)
