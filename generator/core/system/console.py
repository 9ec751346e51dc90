"""Where long work reports as it goes."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Console:
    """Takes lines: ``say`` those of standard output, ``warn`` those of standard error, ``begin`` headings."""

    say: Callable[[str], None]
    warn: Callable[[str], None]
    begin: Callable[[str], None] = lambda heading: None

    def relay(self, output: str) -> None:
        """Say what another program printed."""
        if output:
            self.say(output.removesuffix("\n"))
