"""Finds in a village's log when an unchanged file got another mapping, another name or other words.

Any of these changes how the file is read, so the log entry "rereads" the record. A "mapping" in mappings.yaml
says what the columns mean, the "words" in words.csv assign the village's own categories to standard ones, and
a ledger's file name may state its owner and account. For "aspects", see ``core.values.shown_records``.
"""

from __future__ import annotations

from bisect import bisect_right
from datetime import date
from functools import cached_property
from itertools import pairwise
from math import inf
from operator import itemgetter

from generator.compare.versions.logged_lines import LoggedLine, is_held_back, logged_lines
from generator.core.legacy.reading_options import reading_options
from generator.core.values.resource import WORDS, Resource
from generator.core.values.shown_records import (
    APART,
    MAPPING,
    NAMED,
    READER,
    VILLAGE,
    book_digest,
    read_aspects,
    read_named,
)
from generator.read.folders.find_files import LEDGER
from generator.read.folders.stored_files import book_in_name, record_stem


class LoggedReadings:
    """``logged`` is one village's part of the log. It is parsed only if a question depends on it."""

    def __init__(self, logged: str) -> None:
        self._logged = logged

    @cached_property
    def lines(self) -> dict[int, LoggedLine]:
        """Return the log entries by number."""
        return {line.number: line for line in logged_lines(self._logged)}

    def day_of(self, line: int, as_of: date) -> date:
        """Return the date of a log entry. The next one is dated ``as_of``, but not before the last."""
        if line:
            return self.lines[line].day
        return max(as_of, self.lines[max(self.lines)].day)

    def logs_names(self, line: float) -> bool:
        """Return whether the log had the aspect ``NAMED`` by entry ``line``."""
        return bool(self._names) and self._names[0][0] <= line

    def named(self, record: str, line: float) -> str | None:
        """Return the digest of the book in a record's file name as of entry ``line``; None if not logged."""
        if not record.startswith(f"{LEDGER}/") or not self.logs_names(line):
            return None
        _number, names = self._names[bisect_right(self._names, line, key=itemgetter(0)) - 1]
        return names.get(record_stem(record), "")

    def differs(self, record: str, resource: Resource) -> bool:
        """Return whether a record now has another mapping or name than in the last log entry."""
        named = book_digest(book_in_name(resource.path))
        if not (named or resource.mappings or self._has_readings) or record not in self._aspects:
            return False
        if self._aspects[record][-1][1].get(MAPPING, "") != resource.mapping_digest:
            return True
        return self.named(record, inf) not in (None, named)

    @cached_property
    def rereads(self) -> dict[int, list[str]]:
        """Return by log entry the records whose mapping, name or words it changed."""
        if not self._has_readings:
            return {}
        rereads: dict[int, list[str]] = {}
        for record, history in self._aspects.items():
            for (_earlier, before), (number, after) in pairwise(history):
                names = [MAPPING]
                if WORDS in self.lines[number].files:
                    names.append(APART)
                if any(before.get(name) != after.get(name) for name in names):
                    rereads.setdefault(number, []).append(record)
        ledgers = {record_stem(record): record for record in self._ledgers()}
        if not ledgers:
            return rereads
        for (_earlier, before), (number, after) in pairwise(self._names):
            # The files whose digest was added, removed or changed.
            for stem in sorted({stem for stem, _digest in before.items() ^ after.items()}):
                if stem in ledgers and ledgers[stem] not in rereads.get(number, ()):
                    rereads.setdefault(number, []).append(ledgers[stem])
        return rereads

    def _ledgers(self) -> list[str]:
        """Return the names of the ledgers that had a page."""
        return [record for record in self._aspects if record.startswith(f"{LEDGER}/") and record_stem(record)]

    @cached_property
    def _has_readings(self) -> bool:
        return any(f"{name}=" in self._logged for name in (MAPPING, APART, NAMED))

    @cached_property
    def _aspects(self) -> dict[str, list[tuple[int, dict[str, str]]]]:
        """Return each record's aspects by log entry, whenever they changed while it was on the site."""
        aspects: dict[str, list[tuple[int, dict[str, str]]]] = {}
        for number, line in self.lines.items():
            for record, text in line.shown.items():
                if text and not is_held_back(text):
                    aspects.setdefault(record, []).append((number, read_aspects(text)))
        return aspects

    @cached_property
    def _names(self) -> list[tuple[int, dict[str, str]]]:
        """Return the aspect ``NAMED`` by log entry, from the first release that logged it."""
        names = []
        for number, line in self.lines.items():
            aspects = read_aspects(line.shown.get(VILLAGE, ""))
            if reading_options(aspects.get(READER, "")).logs_file_names:
                names.append((number, read_named(aspects.get(NAMED, ""))))
        return names
