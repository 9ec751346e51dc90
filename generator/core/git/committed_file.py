"""Checks whether git has a copy of a file, so that a command may safely remove something from the file."""

from __future__ import annotations

from pathlib import Path

from generator.core.git.run_git import has_git, try_git


def is_committed(path: Path, content: bytes) -> bool:
    """Return whether the last commit of the repository around ``path`` has ``content`` in that file."""
    if not has_git():
        return False
    result = try_git(path.parent, "cat-file", "blob", f"HEAD:./{path.name}")
    # Git for Windows may have changed the line endings when it checked the file out.
    return not result.returncode and result.stdout.splitlines() == content.splitlines()
