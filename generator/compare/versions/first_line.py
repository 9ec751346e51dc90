"""Detects when a village's first publication leaves its pages unchanged, to skip a rebuild.

A "line" in the names here is an entry of the publication log. It holds the SHA-256 of each data file
("record") and the logged properties of its page ("aspects").
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date
from typing import NamedTuple

from generator.compare.versions.logged_lines import first_day_of_log
from generator.compare.versions.public_versions import (
    BY_PREFIX,
    HEAD_PREFIX,
    REGISTERED_PREFIX,
    SHOWN_PREFIX,
)
from generator.core.system.packed_text import digest_of


class HarmlessLine(NamedTuple):
    """The first log entry that would not change a village's pages; its ``digest`` is "" if there is none.

    ``past_until`` is set for a village whose records were edited or corrected before. The entry must then be
    the county's first and have a later date, and it may still change the village's red flags.
    """

    digest: str = ""
    past_until: date | None = None

    @property
    def certain_digest(self) -> str:
        """Return the digest if the entry changes neither pages nor red flags on any date, otherwise ""."""
        return self.digest if self.past_until is None else ""

    def matches(self, logged: str) -> bool:
        """Return whether a village's part of the log consists of this entry."""
        if not self.digest or self.digest != first_line_digest(logged):
            return False
        if self.past_until is None:
            return True
        first_day = first_day_of_log(logged)
        return first_day is not None and self.past_until < first_day


NO_HARMLESS_LINE = HarmlessLine()


def expected_first_line(folder: str, records: Mapping[str, str], shown: Mapping[str, str]) -> str:
    """Return the ``first_line_digest`` of a log entry with these file hashes and page properties."""
    versions = (f"{digest} {record}" for record, digest in records.items())
    return _digest(folder, [*versions, *(f"{SHOWN_PREFIX}{text} {record}" for record, text in shown.items())])


def first_line_digest(logged: str) -> str:
    """Return a digest of a village's only log entry; "" if the village has no entry or several.

    The date, the authors and the hash of publications.csv are left out, because pages use them only for
    corrections.
    """
    if not logged or f"\n{HEAD_PREFIX}" in logged:
        return ""
    head, *lines = logged.split("\n")[:-1]
    # The folder is the last of the six fields; ``log_by_folder`` shows the format.
    folder = head.removeprefix(HEAD_PREFIX).split(" ", 5)[-1]
    return _digest(folder, [line for line in lines if not line.startswith((BY_PREFIX, REGISTERED_PREFIX))])


def _digest(folder: str, lines: Iterable[str]) -> str:
    return digest_of(folder, "\n".join(sorted(lines)))
