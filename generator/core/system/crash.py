"""Ends the program with the exit code of a crash.

Python itself ends with 1, which scripts and hooks read as "the records have errors". This module imports
nothing of ours and no library, since it also reports their failure to load.
"""

from __future__ import annotations

import sys
from typing import NoReturn

# EX_SOFTWARE of sysexits.h.
CRASHED = 70
# The notice is in both languages, because the translations may be what failed to load.
_NOTICE = (
    "程序自己出了错，没有做完（退出码 70）。请把上面的英文原样报告；刚装过或升级过的，先重新安装。\n"
    "cunwu crashed and did not finish (exit code 70). Please report the traceback above.\n"
)


def print_crash() -> None:
    """Print the exception that is being handled, and what to do about it."""
    import traceback

    traceback.print_exc()
    sys.stderr.write(_NOTICE)


def exit_crashed() -> NoReturn:
    """Print the exception that is being handled, and exit with ``CRASHED``."""
    try:
        print_crash()
    finally:
        # Also where nothing can be written any more.
        raise SystemExit(CRASHED)
