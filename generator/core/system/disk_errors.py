"""Turns the OSError of a full or read-only disk into a message that says what to do.

A build and a publication add what became of the site; ``disk_problem`` words it for every other command.
"""

from __future__ import annotations

import errno
import os
import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.core.system.windows import IS_WINDOWS
from generator.core.values.finding import HaltError, SetupError

_FULL = (errno.ENOSPC, errno.EDQUOT, errno.EFBIG)
_FORBIDDEN = (errno.EACCES, errno.EPERM, errno.EROFS)
_NO_FOLDER = (errno.EEXIST, errno.ENOTDIR)
# The temporary file of ``write_atomic``, such as .index.html.1234. The group is the real name.
_TEMPORARY_NAME = r"(?<=[/\\])\.([^/\\]+)\.[0-9]+$"
# The messages of git and SQLite for a full disk.
_FULL_WORDS = lazy_regex("No space left on device|Disk quota exceeded|disk is full")
_SQLITE_FULL = ("SQLITE_FULL", "SQLITE_IOERR_WRITE")
_RESERVE = 4 * 1024 * 1024


def require_room(folder: Path) -> None:
    """Raise the OSError of a full disk if that of ``folder`` has next to no room."""
    if _lacks_room(folder):
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC), str(folder))


def is_disk_full(error: BaseException, *folders: Path) -> bool:
    """Return whether a full disk caused ``error``. Not every program says so, so ``folders`` are checked."""
    if isinstance(error, OSError) and error.errno in _FULL:
        return True
    return bool(_FULL_WORDS.search(str(error))) or any(map(_lacks_room, folders))


def raise_if_database_is_full(error: Exception, path: Path) -> None:
    """Raise the OSError of a full disk if that is why SQLite could not write ``path``."""
    if getattr(error, "sqlite_errorname", "") in _SQLITE_FULL:
        raise OSError(errno.ENOSPC, str(error), str(path)) from error


def _lacks_room(folder: Path) -> bool:
    # Every command loads this module, and shutil would load three compression libraries with it.
    import shutil

    try:
        usage = shutil.disk_usage(folder)
    except OSError:
        return False
    # Some network drives report no size at all.
    return usage.total > 0 and usage.free < _RESERVE


def disk_problem(error: OSError) -> str | None:
    """Return what is wrong with the disk and what to do; None where ``error`` has another cause."""
    # Name the file itself, not its temporary copy.
    file = re.sub(_TEMPORARY_NAME, r"\1", str(error.filename2 or error.filename or ""))
    if error.errno in _FULL:
        in_brackets = _("({file})").format(file=file) if file else ""
        return _("The disk is full: not everything was written{file}. Free up space and run it again").format(
            file=in_brackets
        )
    # Windows reports a file that another program holds open in the same way as a missing permission.
    if IS_WINDOWS and error.errno == errno.EACCES and Path(file).is_file():
        return _(
            "Cannot read or write {file}. Close the file in Excel or WPS, and try again. "
            "If it is not open, check that it is not read-only"
        ).format(file=file)
    if error.errno in _FORBIDDEN:
        return _(
            "Cannot read or write {file}: the folder is read-only, or this user does not have permission. "
            "Choose another folder, or run it as the user who owns the files"
        ).format(file=file or error.strerror)
    return None


def problem_text(error: Exception) -> str | None:
    """Return the message for a broken set-up or disk; None for any other error, which is a crash."""
    if isinstance(error, HaltError):
        return str(error)
    if isinstance(error, SetupError):
        return _("Error in the settings: {problem}").format(problem=error)
    return disk_problem(error) if isinstance(error, OSError) else None


@contextmanager
def build_disk_errors(path: str) -> Iterator[None]:
    """Raise HaltError, which says what to do, where a build cannot write ``path``."""
    try:
        yield
    except OSError as error:
        file = error.filename if isinstance(error.filename, str) else path
        if error.errno in _FULL:
            problem = _(
                "the disk is full: no room for {file}. Every page that was written is intact; "
                "free up space and run again to resume"
            )
        elif error.errno in _NO_FOLDER:
            problem = _("{file} should be a folder, but it is a file: move it and run again")
        else:
            problem = _(
                "{file} cannot be written: "
                "check the folder's permissions and whether the disk is read-only, then run again ({reason})"
            )
        raise HaltError(problem.format(file=file, reason=error.strerror)) from error


@contextmanager
def publish_disk_errors(target: Path) -> Iterator[None]:
    """Raise SetupError, which says what to do, where a publication cannot write below ``target``."""
    served = os.path.realpath(target / "current")
    try:
        yield
    except OSError as error:
        reasons = {
            errno.ENOSPC: _(
                "the disk is full: free up space, or keep fewer sites with --keep, and run again"
            ),
            errno.EDQUOT: _(
                "the quota is used up: free up space, or keep fewer sites with --keep, and run again"
            ),
            errno.EROFS: _("the disk is read-only: ask the administrator to check it, then run again"),
            **dict.fromkeys(
                (errno.EACCES, errno.EPERM),
                _("permission denied: ask the administrator to grant write access, then run again"),
            ),
        }
        reason = reasons.get(error.errno or 0, os.strerror(error.errno or 0))
        message = (
            _("Nothing was published; the site stays as it was. {path}: {reason}")
            if served == os.path.realpath(target / "current")
            else _("The new site is live, but the cleanup did not finish. {path}: {reason}")
        )
        raise SetupError(message.format(path=error.filename or target, reason=reason)) from None
