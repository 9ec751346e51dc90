"""Finds the tables and rows from which a declared answer is computed.

A "declared" answer is one that a schema defines under ``answers``. If its rule names a column as ``each``,
there is one answer for every value in that column, and that value is the ``key`` of the answer's rows.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from generator.check.arithmetic.stray_totals import declared_total, entry_rows
from generator.core.values.answer_rule import RowChoice
from generator.core.values.resource import Resource
from generator.core.values.table import Table
from generator.read.tables.row_doubts import has_no_reliable_sum
from generator.render.answers.figures import Rows
from generator.render.answers.remainders import with_remainders
from generator.render.answers.time_spans import files_of, series_of
from generator.render.data.village_data import VillageData

# The key of the only group of an answer without ``each``.
ALL = object()


class AnswerRows:
    """The rows of a record's ``files`` and of earlier records, by their cell in ``each_column``."""

    def __init__(
        self, village_data: VillageData, resource: Resource, files: Sequence[Resource], each_column: str
    ) -> None:
        self._village = village_data
        self._resource = resource
        self._files = files
        self._each = each_column
        self._total_row = declared_total(resource.item)
        self._rows: dict[tuple[str, str, bool, bool], dict[Any, Rows]] = {}
        self._years: dict[str, list[Resource]] = {}

    def chosen(self, resource: Resource, choice: RowChoice, key: Any) -> Rows:
        """Return the rows of ``choice`` whose value of ``each`` is ``key``."""
        rows = self.groups(resource, choice).get(key)
        if rows is None:
            return Rows(self.table(resource, choice.part).schema, ())
        return rows.chosen(choice, resource.period.end.year)

    def groups(self, resource: Resource, choice: RowChoice) -> dict[Any, Rows]:
        """Return the rows by their value of ``each``; total rows only for a choice that names them."""
        label, total = self._total_row
        has_totals = total in choice.where.get(label, ())
        key = (resource.path, choice.part, choice.is_over_year, has_totals)
        if key not in self._rows:
            files = self._files if resource is self._resource else files_of(self._village, resource)
            resources = self.year(resource) if choice.is_over_year else files
            tables = [self.table(record, choice.part) for record in resources]
            entries = [
                (table, index)
                for table in tables
                for index in (range(len(table)) if has_totals else entry_rows(resource.item, table))
            ]
            rows = Rows(tables[-1].schema, entries)
            self._rows[key] = rows.grouped(self._each) if self._each else {ALL: rows}
        return self._rows[key]

    def table(self, resource: Resource, part: str) -> Table:
        """Return a record's public table, or its list ``part``."""
        return resource.table_of(part) if part else self._village.once(with_remainders, resource)

    def same_year(self, resource: Resource) -> list[Resource]:
        """Return all records of the year up to ``resource``."""
        return [
            other
            for other in series_of(self._village, resource)
            if other.period.end.year == resource.period.end.year and other.period <= resource.period
        ]

    def year(self, resource: Resource) -> list[Resource]:
        """Return the tables of the year up to ``resource`` that can be added to it."""
        if resource.path not in self._years:
            others = self.same_year(resource)
            self._years[resource.path] = [
                record for record in others if record is resource or self.is_comparable(record)
            ]
        return self._years[resource.path]

    def is_comparable(self, other: Resource) -> bool:
        """Return whether another table is public, has the same columns, and can be added up."""
        item = self._resource.item
        has_same_columns = other.item is item or (
            other.item.schema == item.schema and other.item.parts == item.parts
        )
        is_doubtful = has_no_reliable_sum(other)
        return other.path in self._village.tables and has_same_columns and not is_doubtful
