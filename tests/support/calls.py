"""Counts the calls of Python functions, which unlike seconds do not depend on how busy the machine is."""

from __future__ import annotations

import cProfile
from collections.abc import Callable


def calls_of(work: Callable[[], object]) -> int:
    """Run ``work``, and return how many times a Python function was called or a generator resumed."""
    with cProfile.Profile(builtins=False) as profile:
        work()
    return sum(entry.callcount for entry in profile.getstats())
