"""Discards cached page frames that this program did not render on this machine."""

from __future__ import annotations

import shutil
from pathlib import Path

_MARKER = "made-here"
_NOTE = "made-here.txt"


def discard_foreign_cache(folder: Path, program: str) -> None:
    """Empty the ``folder`` of page frames, unless an earlier call for ``program`` created it.

    Frames become part of every page, so a file that arrived in a commit or an archive could publish any HTML.
    A marker proves the origin: the system assigns its inode and change time, and the author of an archive
    cannot predict either. ``program`` is the content digest of cunwu.
    """
    origin = _origin(folder / _MARKER, program)
    if not folder.is_symlink() and _recorded_origin(folder / _NOTE) == origin != "":
        return
    if folder.is_symlink() or folder.is_file():
        folder.unlink()
    shutil.rmtree(folder, ignore_errors=True)
    adopt_frames(folder, program)


def adopt_frames(folder: Path, program: str) -> None:
    """Mark ``folder`` as this machine's own. It must be new, or hold only authentic frames."""
    marker = folder / _MARKER
    marker.mkdir(parents=True)
    (folder / _NOTE).write_text(_origin(marker, program), encoding="utf-8")


def _origin(marker: Path, program: str) -> str:
    try:
        stat = marker.lstat()
    except OSError:
        return ""
    return f"{stat.st_ino} {stat.st_ctime_ns} {program}"


def _recorded_origin(note: Path) -> str:
    try:
        return note.read_text(encoding="utf-8")
    except (OSError, UnicodeDecodeError):
        return ""
