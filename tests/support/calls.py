"""Counts the calls of Python functions, which unlike seconds do not depend on how busy the machine is."""

from __future__ import annotations

import cProfile
import sysconfig
from collections import Counter
from collections.abc import Callable

_STANDARD = (sysconfig.get_path("stdlib"), "<frozen ")


def is_standard_library(file: str) -> bool:
    """Return whether the code from ``file`` is part of Python itself."""
    return file.startswith(_STANDARD) and "site-packages" not in file


def calls_of(work: Callable[[], object]) -> int:
    """Run ``work``, and return the total of its ``calls_by_file``."""
    return calls_by_file(work).total()


def calls_by_file(work: Callable[[], object]) -> Counter[str]:
    """Run ``work``, and return how many times a Python function was called or a generator resumed.

    The standard library is left out, because its calls vary with the depth of paths, with cached bytecode,
    and with the timing of other processes.
    """
    with cProfile.Profile(builtins=False) as profile:
        work()
    calls = Counter[str]()
    for entry in profile.getstats():
        if not isinstance(entry.code, str) and not is_standard_library(entry.code.co_filename):
            calls[entry.code.co_filename] += entry.callcount
    return calls
