"""Regular expressions that are compiled on first use."""

from __future__ import annotations

import re
from functools import cached_property
from typing import Any, cast

_all_patterns: list[re.Pattern[str]] = []


class _LazyRegex:
    def __init__(self, pattern: str, flags: int) -> None:
        self.pattern, self._flags = pattern, flags

    def __getattr__(self, name: str) -> Any:
        # Stored on the instance, so later calls go straight to the compiled pattern's method.
        attribute = vars(self)[name] = getattr(self._compiled, name)
        return attribute

    @cached_property
    def _compiled(self) -> re.Pattern[str]:
        return re.compile(self.pattern, self._flags)


def lazy_regex(pattern: str, flags: int = 0) -> re.Pattern[str]:
    """Return a stand-in for ``re.compile(pattern, flags)``; call its methods, do not pass it to ``re``.

    Each range of Chinese characters takes milliseconds to compile, and clean records need few patterns.
    """
    regex = cast("re.Pattern[str]", _LazyRegex(pattern, flags))
    _all_patterns.append(regex)
    return regex


def compile_all() -> None:
    """Compile the patterns of all loaded modules before forking, so that each fork need not do it."""
    for regex in _all_patterns:
        regex.search("")
