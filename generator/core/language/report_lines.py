"""Keeps each line of a text report on one line, so that a cell cannot pass for a line of the report."""

from __future__ import annotations

import re
from collections.abc import Iterable

from generator.core.language.translate import for_user, join_texts

# Begins each further line of a finding that lists its proposals.
CONTINUATION = "\n    "
# Everything that a terminal, an editor or ``str.splitlines`` takes for the end of a line.
_LINE_BREAK = re.compile(r"\r\n|[\n\r\v\f\x1c-\x1e\x85\u2028\u2029]")


def one_line(text: str) -> str:
    """Return ``text`` with each line break written as a backslash and an n."""
    if not _LINE_BREAK.search(text):
        return text
    # The result no longer knows its message, so it must be translated first.
    return _LINE_BREAK.sub(r"\\n", for_user(text))


def with_continuations(text: str) -> str:
    """Return ``one_line(text)``, but keep the indented lines in which a finding lists its proposals."""
    if not _LINE_BREAK.search(text.replace(CONTINUATION, "")):
        return text
    return CONTINUATION.join(map(one_line, for_user(text).split(CONTINUATION)))


def lines_text(lines: Iterable[str], indent: str = "") -> str:
    """Return ``lines`` as one text without a final line break. All but the first get the ``indent``."""
    return join_texts(f"\n{indent}", map(one_line, lines))


def report_text(lines: Iterable[str]) -> str:
    """Return a report in which each of ``lines`` is exactly one line."""
    return "".join(f"{one_line(line)}\n" for line in lines)
