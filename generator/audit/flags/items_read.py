"""Lists all the items that a red flag reads: those that it names, and those that are read with them."""

from __future__ import annotations

from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.meetings import MEETING_ITEMS


def items_read(red_flag: RedFlag) -> tuple[str, ...]:
    """Return the items of which a held-back table may change what ``red_flag`` finds."""
    named = (*red_flag.needs, *red_flag.also_reads)
    return tuple(dict.fromkeys((*named, *(MEETING_ITEMS if "meeting" in named else ()))))
