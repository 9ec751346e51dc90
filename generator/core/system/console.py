"""The callbacks through which long-running work reports its progress."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple


def _ignore(*_arguments: object) -> None:
    """Show nothing."""


class Console(NamedTuple):
    """The functions through which code below ``commands`` reaches the user."""

    # A line of standard output.
    say: Callable[[str], None]
    # A line of standard error.
    warn: Callable[[str], None]
    # The heading of a step.
    begin: Callable[[str], None] = _ignore
    # A line that a hook prints only with --verbose.
    detail: Callable[[str], None] = _ignore
    # A line that sums up a step, and the colour in which a terminal shows it.
    highlight: Callable[[str, str], None] = _ignore
    # A part of a report, which a pipe gets unchanged.
    write: Callable[[str], None] = _ignore
    # How many sites are built, of how many, and the name of the last.
    progress: Callable[[int, int, str], None] = _ignore
    # How many pictures are read, of how many.
    pictures_read: Callable[[int, int], None] = _ignore

    def relay(self, output: str) -> None:
        """Say what another program printed."""
        if output:
            self.say(output.removesuffix("\n"))
