"""Hides personal data in the paths that a message or a report quotes.

Any layer may put a path into a message, and the lower ones cannot call the detectors. So this is done where
text leaves the program.
"""

from __future__ import annotations

import re

from generator.core.system.lazy_regex import lazy_regex

_SUFFIX = lazy_regex(r"\.(?:csv|tsv|ya?ml|json|md|txt|html?|xls[xm]?|et|ods|docx?|wps|pdf|png|jpe?g)\b", re.I)
_BEFORE_PATH = '\n"“<>'
_LONGEST_PATH = 1_000


def without_personal_paths(text: str) -> str:
    """Return a text with stars in the place of what pages would mask in the paths that it quotes."""
    parts = []
    done = 0
    for suffix in _SUFFIX.finditer(text):
        # The detectors are slow to import, and many commands print no path.
        from generator.privacy.file_names import without_maskable

        # A path may contain spaces, so it is taken to begin with its line, its quotation or its element.
        earliest = max(done, suffix.start() - _LONGEST_PATH)
        start = max(earliest, *(text.rfind(mark, earliest, suffix.start()) + 1 for mark in _BEFORE_PATH))
        parts += [text[done:start], without_maskable(text[start : suffix.end()])]
        done = suffix.end()
    return "".join(parts) + text[done:] if parts else text
