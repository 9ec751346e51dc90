"""How much a privacy scan has read."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from generator.privacy.leaks import UNREADABLE, Leak


@dataclass(slots=True)
class Tally:
    """The counts of one scan."""

    files: int = 0  # the files that were read
    unchecked: int = 0  # the files with an unreadable part
    unseen: int = 0  # the pictures whose text this machine could not read

    def count(self, leaks: Sequence[Leak]) -> None:
        """Count one file with what was found in it."""
        self.files += 1
        self.unchecked += any(leak.kind == UNREADABLE for leak in leaks)
