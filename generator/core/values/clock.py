"""The clock that a command passes to code which runs for a long time, and so must ask for the time again."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date, datetime
from typing import NamedTuple

from generator.core.values.publication_log import CHINA


class Clock(NamedTuple):
    """``now`` returns the present moment, with its time zone."""

    now: Callable[[], datetime]

    def today(self) -> date:
        """Return the date on a villager's calendar, wherever the machine is."""
        return china_date(self.now())


def china_date(moment: datetime) -> date:
    """Return the date in China at ``moment``, whatever the server's time zone."""
    return moment.astimezone(CHINA).date()
