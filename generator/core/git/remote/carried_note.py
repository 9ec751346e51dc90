"""Caches which private files a clone has uploaded, so the push hook can skip starting Python.

The "note" is that cache file, and "carried" means uploaded. The private files are receipts and lists of
persons.
"""

from __future__ import annotations

import os
from contextlib import suppress
from pathlib import Path

from generator.core.git.run_git import git_output

CARRIED_NOTE = "cunwu-carried"
# The lists' commit, how far it is from the remote's, and every file that is not committed.
LIST_STATUS = ("status", "--porcelain=v2", "--branch", "--untracked-files=all")


def forget_carried(root: Path) -> None:
    """Remove the note of the clone at ``root``, so that the next push checks everything."""
    if path := _note_of(root):
        with suppress(OSError):
            path.unlink()


def note_carried(root: Path, address: str, lists: Path | None) -> None:
    """Note that the server at ``address`` has the receipts that HEAD names, and the clone ``lists``."""
    path = _note_of(root)
    head = git_output(root, "rev-parse", "--verify", "--quiet", "HEAD")
    state = git_output(lists, *LIST_STATUS) if lists is not None else ""
    if path and head and state is not None:
        with suppress(OSError):  # without the note a push only takes longer
            path.write_bytes(os.fsencode(f"{head}\n{address}\n{lists or ''}\n{state}\n"))


def _note_of(root: Path) -> Path | None:
    path = git_output(root, "rev-parse", "--git-path", CARRIED_NOTE)
    return root / path if path else None
