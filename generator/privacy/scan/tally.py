"""How much a privacy scan has read."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from generator.privacy.leaks import UNREADABLE, Leak


@dataclass(slots=True)
class Tally:
    """Counts of ``files`` read, ``unchecked`` (partly unreadable) files, ``unseen`` pictures."""

    files: int = 0
    unchecked: int = 0
    unseen: int = 0

    def count(self, leaks: Sequence[Leak]) -> None:
        """Count one file with what was found in it."""
        self.files += 1
        self.unchecked += any(leak.kind == UNREADABLE for leak in leaks)
