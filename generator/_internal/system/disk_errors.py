"""Turns the OSError of a full or read-only disk into a message that says what to do.

A build and a publication add what became of the site; ``disk_problem`` words it for every other command.
"""

from __future__ import annotations

import errno
import os
import re
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from generator._internal.messages import _
from generator._internal.model.finding import HaltError, SetupError

_FULL = (errno.ENOSPC, errno.EDQUOT, errno.EFBIG)
_FORBIDDEN = (errno.EACCES, errno.EPERM, errno.EROFS)
_NO_FOLDER = (errno.EEXIST, errno.ENOTDIR)
_TEMPORARY_NAME = r"(?<=/)\.([^/]+)\.[0-9]+$"
# How git and SQLite say it.
_FULL_WORDS = re.compile("No space left on device|Disk quota exceeded|disk is full")
_SQLITE_FULL = ("SQLITE_FULL", "SQLITE_IOERR_WRITE")
_RESERVE = 4 * 1024 * 1024


def require_room(folder: Path) -> None:
    """Raise the OSError of a full disk if that of ``folder`` has next to no room."""
    if _lacks_room(folder):
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC), str(folder))


def is_disk_full(error: BaseException, *folders: Path) -> bool:
    """Return whether ``error`` comes of a full disk; not every program says so, so ``folders`` are asked."""
    is_said = (isinstance(error, OSError) and error.errno in _FULL) or _FULL_WORDS.search(str(error))
    return bool(is_said) or any(map(_lacks_room, folders))


def raise_if_database_is_full(error: Exception, path: Path) -> None:
    """Raise the OSError of a full disk if that is why SQLite could not write ``path``."""
    if getattr(error, "sqlite_errorname", "") in _SQLITE_FULL:
        raise OSError(errno.ENOSPC, str(error), str(path)) from error


def _lacks_room(folder: Path) -> bool:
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
        in_brackets = _("（{file}）").format(file=file) if file else ""
        return _("磁盘满了，没有写完{file}。请腾出空间，再运行一次").format(file=in_brackets)
    if error.errno in _FORBIDDEN:
        return _(
            "不能读写 {file}：文件夹是只读的，或当前用户没有权限。请换一个文件夹，或用文件所属的用户运行"
        ).format(file=file or error.strerror)
    return None


def problem_text(error: Exception) -> str | None:
    """Return the message for a broken set-up or disk; None for any other error, which is a crash."""
    if isinstance(error, HaltError):
        return str(error)
    if isinstance(error, SetupError):
        return _("设置有误：{problem}").format(problem=error)
    return disk_problem(error) if isinstance(error, OSError) else None


@contextmanager
def build_disk_errors(path: str) -> Iterator[None]:
    """Raise HaltError, which says what to do, where a build cannot write ``path``."""
    try:
        yield
    except OSError as error:
        file = error.filename if isinstance(error.filename, str) else path
        if error.errno in _FULL:
            problem = _("磁盘满了，写不下 {file}。写好的网页都是完整的；腾出空间以后再运行一次，会接着做完")
        elif error.errno in _NO_FOLDER:
            problem = _("{file} 应当是文件夹，那里却有一个文件：请移走它，再运行一次")
        else:
            problem = _("写不了 {file}：请看看文件夹的权限，是不是只读的盘，再运行一次（{reason}）")
        raise HaltError(problem.format(file=file, reason=error.strerror)) from error


@contextmanager
def publish_disk_errors(target: Path) -> Iterator[None]:
    """Raise SetupError, which says what to do, where a publication cannot write below ``target``."""
    served = os.path.realpath(target / "current")
    try:
        yield
    except OSError as error:
        reasons = {
            errno.ENOSPC: _("磁盘满了：请腾出空间，或用 --keep 少留几次，再运行一次"),
            errno.EDQUOT: _("空间配额用完了：请腾出空间，或用 --keep 少留几次，再运行一次"),
            errno.EROFS: _("磁盘是只读的：请管理员检查磁盘，再运行一次"),
            **dict.fromkeys((errno.EACCES, errno.EPERM), _("没有写的权限：请管理员改好权限，再运行一次")),
        }
        reason = reasons.get(error.errno or 0, os.strerror(error.errno or 0))
        message = (
            _("没有发布，网站保持原样。{path}：{reason}")
            if served == os.path.realpath(target / "current")
            else _("网站已经换好，但没有收拾完。{path}：{reason}")
        )
        raise SetupError(message.format(path=error.filename or target, reason=reason)) from None
