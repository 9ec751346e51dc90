"""Finds the reasons for corrections that a change adds to publications.csv."""

from __future__ import annotations

from collections.abc import Iterable
from functools import cached_property

from generator.compare.changes.record_change import RecordChange
from generator.core.config.county_config import CountyConfig
from generator.core.values.resource import Publication, RegisterKind
from generator.core.values.village import Village
from generator.read.package_reader import PackageReader
from generator.read.record_path import RecordPath

REGISTER = "publications.csv"


class RegisteredReasons:
    """``changes`` are those of one village, whose later state is on disk."""

    def __init__(self, changes: Iterable[RecordChange], village: Village, config: CountyConfig) -> None:
        self._village = village
        self._config = config
        registers = (change for change in changes if change.key.endswith(f"/{REGISTER}"))
        tables = (table for change in registers for table in change.rows.tables)
        self._lines = {row.line for table in tables for row in table.difference.added}

    def of(self, subject: RecordPath) -> list[str]:
        """Return the notes of the record's new corrections."""
        wanted = (subject.name, subject.stem, RegisterKind.CORRECTED)
        return [row.note for row in self._added if row.note and (row.item, row.stem, row.kind) == wanted]

    @cached_property
    def _added(self) -> list[Publication]:
        rows = PackageReader(self._config).read_publications(self._village) if self._lines else ()
        return [row for row in rows if row.line in self._lines]
