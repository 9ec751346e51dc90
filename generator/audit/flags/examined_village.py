"""The result of examining one village, which the build caches for the worklist, the desk and the reports.

*Facts* are what a village contributes to the rules that compare villages. A *note* says why a rule could
not be applied.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from typing import NamedTuple

from generator.audit.flags.find_flags import VillageFlags, village_flags
from generator.audit.flags.flag_log import FlagLog, read_flag_log
from generator.audit.flags.former_thresholds import with_causes
from generator.audit.flags.spot_check import SpotCheck
from generator.check.cross_checks.village_books import Books
from generator.core.values.flag import NotCompared
from generator.core.values.period import Period


class ExaminedVillage(NamedTuple):
    """A village's flags, their question log, and the last day and missing months of its ledger."""

    found: VillageFlags
    log: FlagLog
    ledger_end: date | None
    gaps: tuple[Period, ...] = ()

    def summary(self) -> ExaminedVillage:
        """Return a copy without the sentences that only the village's own page shows.

        The county's pages count the rules that could not be applied, so each such rule keeps one empty note.
        """
        notes = dict.fromkeys(NotCompared(note.name, note.village, "") for note in self.found.not_compared)
        return self._replace(found=replace(self.found, not_compared=tuple(notes), spot_check=SpotCheck()))

    def without_facts(self) -> ExaminedVillage:
        """Return a copy without the facts, which no page needs once the villages have been compared."""
        return self._replace(found=replace(self.found, facts={}))


def examine(books: Books) -> ExaminedVillage:
    """Return all that the worklist needs of one village."""
    ends = (month.end for month in books.months if month.start <= books.as_of)
    log = read_flag_log(books.village, books.config, books.as_of)
    found = with_causes(village_flags(books), books, log)
    return ExaminedVillage(found, log, max(ends, default=None), tuple(books.gaps))
