"""Finds the schemas with which each of a village's publications was built."""

from __future__ import annotations

from bisect import bisect_right
from functools import cached_property
from math import inf
from operator import itemgetter

from generator.compare.versions.logged_lines import logged_lines
from generator.compare.versions.timeline import Timeline
from generator.core.config.catalogue.schemas import Catalogue
from generator.core.config.county_config import CountyConfig
from generator.core.values.shown_records import SCHEMAS, VILLAGE, read_aspects
from generator.read.mapping_versions import with_schemas
from generator.read.record_path import RecordPath, has_other_schema


class LoggedSchemas:
    """The schemas by log entry. Entry 0 stands for the next publication, which has today's schemas.

    If the schemas of an entry were not logged, are not in this clone or cannot be read, those of the next
    entry apply. No difference is then found in the rows, and only the page's digests show the change.
    """

    def __init__(self, config: CountyConfig, timeline: Timeline) -> None:
        self._config = config
        self._timeline = timeline
        self._catalogues: dict[str, Catalogue | None] = {}

    def as_of(self, subject: RecordPath, line: float) -> RecordPath:
        """Return ``subject`` with the schema that it had as of log entry ``line``."""
        if not line or not self._digests:
            return subject
        start = max(bisect_right(self._digests, line, key=itemgetter(0)) - 1, 0)
        catalogues = (self._catalogue(digest) for _number, digest in self._digests[start:])
        return with_schemas(subject, next(filter(None, catalogues), None), self._config.catalogue)

    def edits(self) -> list[int]:
        """Return the log entries whose schemas differ from those of the entry before."""
        numbers = [number for number, _digest in self._digests[1:]]
        if self._digests and self._digests[-1][1] != self._config.catalogue.digest:
            numbers.append(0)
        return numbers

    def is_edited(self, subject: RecordPath, line: int) -> bool:
        """Return whether log entry ``line`` changed the columns of a record."""
        return has_other_schema(self.as_of(subject, (line or inf) - 1), self.as_of(subject, line))

    def _catalogue(self, digest: str) -> Catalogue | None:
        if digest not in self._catalogues:
            # Imported late, because most counties never edit a schema.
            from generator.read.folders.schema_versions import logged_catalogue

            self._catalogues[digest] = logged_catalogue(self._config, digest, self._timeline.head)
        return self._catalogues[digest]

    @cached_property
    def _digests(self) -> list[tuple[int, str]]:
        """Return each digest with the entry that introduced it; nothing if the log has only today's."""
        logged = self._timeline.logged
        # Every mention of the schemas in the log has today's digest, so the log need not be parsed.
        if logged.count(f"{SCHEMAS}=") == logged.count(f"{SCHEMAS}={self._config.catalogue.digest}"):
            return []
        digests: list[tuple[int, str]] = []
        for line in logged_lines(logged):
            digest = read_aspects(line.shown.get(VILLAGE, "")).get(SCHEMAS)
            if digest and not (digests and digests[-1][1] == digest):
                digests.append((line.number, digest))
        return digests
