"""Regular expressions that are compiled on first use."""

from __future__ import annotations

import re
from typing import Any, cast


class _LazyRegex:
    def __init__(self, pattern: str, flags: int) -> None:
        self.pattern, self._flags = pattern, flags

    def __getattr__(self, name: str) -> Any:
        # Stored on the instance, so later calls go straight to the compiled pattern's method.
        attribute = vars(self)[name] = getattr(re.compile(self.pattern, self._flags), name)
        return attribute


def lazy_regex(pattern: str, flags: int = 0) -> re.Pattern[str]:
    """Return a stand-in for ``re.compile(pattern, flags)``; call its methods, do not pass it to ``re``.

    Each range of Chinese characters takes milliseconds to compile, and clean records need few patterns.
    """
    return cast("re.Pattern[str]", _LazyRegex(pattern, flags))
