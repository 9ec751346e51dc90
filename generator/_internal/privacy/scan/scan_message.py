"""Scans a commit message. Every commit waits for this module to load, so it imports no reader of files."""

from __future__ import annotations

from generator._internal.formats.text_piece import lines_of
from generator._internal.privacy.leaks import Leak
from generator._internal.privacy.scan.leak_scanner import LeakScanner
from generator._internal.privacy.scan.stored_names import always_new
from generator._internal.privacy.scan.tally import Tally

COMMIT_MESSAGE = "commit-message"


def scan_message(text: str, *, tally: Tally | None = None) -> list[Leak]:
    """Return the leaks in the message of a commit that is about to be made."""
    leaks = LeakScanner().scan("", lines_of(text, COMMIT_MESSAGE), is_content=False, is_new=always_new)
    if tally is not None:
        tally.count(leaks)
    return leaks
