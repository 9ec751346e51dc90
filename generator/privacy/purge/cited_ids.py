"""Finds and replaces the git ids that a message, a file or a name cites, in full or abbreviated."""

from __future__ import annotations

import re
from bisect import bisect_left
from collections.abc import Callable, Iterable

from generator.core.git.remote.submission_refs import BRANCH
from generator.privacy.purge.value_patterns import REMOVED

# git describe writes "-g" before an id.
_ID = rb"(?:(?<![0-9A-Za-z])|(?<=-g))(?P<id>[0-9a-f]{7,64})(?![0-9A-Za-z])"
_CITATION = re.compile(_ID)
# Links and the lists' repository know a submission by its name, so a name is never changed.
_CITATION_OR_SUBMISSION = re.compile(re.escape(BRANCH).encode() + rb"[^\s/]+-\d{4}-\d\d-\d\d-\w{7}\b|" + _ID)


class CitedIds:
    """Recognises citations of the objects ``ids``. An erased citation is replaced by ``mark``.

    Files contain amounts and voucher numbers, so a run of decimal digits is a citation only in a message.
    """

    def __init__(self, ids: Iterable[str], mark: str = REMOVED) -> None:
        self._ids = sorted(ids)
        self._mark = mark

    def occur_in(self, text: bytes, *, is_message: bool) -> bool:
        """Return whether ``text`` cites one of the objects, even in a submission's name."""
        return any(self._cited(match, is_message=is_message) for match in _CITATION.finditer(text))

    def replaced_in(self, text: bytes, successor: Callable[[str], str | None], *, is_message: bool) -> bytes:
        """Return ``text`` citing each object's ``successor``, or marked as erased where that is None."""

        def replacement(match: re.Match[bytes]) -> bytes:
            cited = self._cited(match, is_message=is_message)
            if cited is None:
                return match[0]
            new = successor(cited)
            if new is None:
                return self._mark.encode(_encoding_of(text))
            return new[: len(match[0])].encode()

        return _CITATION_OR_SUBMISSION.sub(replacement, text)

    def removed_from_text(self, text: str, *, is_message: bool) -> str:
        """Return ``text`` with every citation marked as erased."""
        content = text.encode("utf-8", "surrogateescape")
        removed = self.replaced_in(content, lambda _cited: None, is_message=is_message)
        return removed.decode("utf-8", "surrogateescape")

    def _cited(self, match: re.Match[bytes], *, is_message: bool) -> str | None:
        """Return the full id that ``match`` cites, or None."""
        if match["id"] is None:
            return None
        start = match["id"].decode()
        if start.isdigit() and not is_message:
            return None
        position = bisect_left(self._ids, start)
        if position < len(self._ids) and self._ids[position].startswith(start):
            return self._ids[position]
        return None


def _encoding_of(text: bytes) -> str:
    try:
        text.decode("utf-8")
    except UnicodeDecodeError:
        return "gb18030"
    return "utf-8"
