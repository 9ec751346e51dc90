"""The inputs of a check: the rows to validate, and access to statutes and other tables."""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from typing import Any

from generator.check.sibling_files import PeriodFiles
from generator.core.config.catalogue.due_dates import Workdays
from generator.core.config.catalogue.statutes import StatuteArticle, Statutes
from generator.core.config.county_config import CountyConfig
from generator.core.language import _
from generator.core.values.finding import Place
from generator.core.values.item import FALSE_TEXTS, TRUE_TEXTS, Field
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.core.values.table import Table


@dataclass(frozen=True, slots=True)
class CheckContext:
    """What a check needs besides its rows: statutes, today's date, thresholds in yuan and other tables."""

    statutes: Statutes
    as_of: date
    thresholds: Mapping[str, Decimal]
    workdays: Workdays
    # By item, its resources that are not held back, oldest first.
    others: Mapping[str, Sequence[Resource]] = field(default_factory=dict)
    # The resources that have been published with their present content.
    shown: Container[Resource] = ()
    # The files of each ledger by item and period, including those that are held back.
    ledgers: Mapping[tuple[str, Period], PeriodFiles] = field(default_factory=dict)
    # The village's readable records of elections, for the rules that span a vote and its run-off.
    elections: Sequence[Resource] = ()

    @classmethod
    def of(cls, config: CountyConfig, as_of: date) -> CheckContext:
        """Return the context for ``config`` on ``as_of``, still without other tables."""
        return cls(config.law, as_of, config.settings.thresholds, config.workdays)


# This class is not frozen: an instance is created for each rule and table, and creating a frozen one takes
# four times as long.
@dataclass(slots=True)
class CheckedRows:
    """The rows that a check applies to, as ``indexes`` into one ``table`` of ``resource``.

    ``shared`` is a cache in which the rules of one check can share row selections.
    """

    resource: Resource
    context: CheckContext
    table: Table
    indexes: Sequence[int]
    shared: dict[object, Sequence[int]]

    def filled(self, *names: str) -> Iterator[tuple[Any, ...]]:
        """Yield the index and the cells of each row in which the columns ``names`` are all filled in."""
        indexes = self.indexes
        columns = [self.table.column(name) for name in names]
        for column in columns:
            indexes = [index for index in indexes if column[index] is not None]
        return zip(indexes, *[map(column.__getitem__, indexes) for column in columns], strict=True)

    def place(self, index: int, name: str) -> Place:
        """Return the position of a row's cell in the column ``name``."""
        return Place(self.resource.path, self.table.line_of(index, name), name)

    def articles(
        self, by_kind: Mapping[str, Sequence[str]], day: date | None = None
    ) -> Sequence[StatuteArticle]:
        """Return the statute articles for this kind of village that are in force on ``day``.

        ``day`` defaults to the end of the table's period.
        """
        keys = by_kind.get(self.resource.village.kind, ())
        return self.context.statutes.in_force(keys, day or self.resource.period.end)


def rows_where(table: Table, where: Mapping[str, Iterable[str]]) -> Sequence[int]:
    """Return the indexes of the rows that hold one of the words in each column of ``where``."""
    if not where:
        return range(len(table))
    matching: Sequence[int] = range(len(table))
    for name, wanted in where.items():
        column = table.standard_column(name)
        words = possible_cells(table.schema.field_named(name), wanted)
        matching = [index for index in matching if column[index] in words]
    return matching


def possible_cells(column: Field, words: Iterable[str]) -> set[object]:
    """Convert ``words`` to the type of ``column``, and drop those that cannot be converted."""
    if column.type == "string":
        return set(words)
    cells: set[object] = set()
    for word in words:
        with suppress(ValueError):
            cells |= typed_words(column, [word])
    return cells


def typed_words(column: Field, words: Iterable[str]) -> frozenset[object]:
    """Convert ``words`` to the type of ``column``; raise ValueError if one cannot be converted."""
    if column.is_numeric:
        try:
            return frozenset(map(Decimal, words))
        except ArithmeticError:
            raise ValueError(column.name) from None
    if column.type == "boolean":
        # ``index`` raises the ValueError for a word that means neither true nor false.
        return frozenset((*TRUE_TEXTS, *FALSE_TEXTS).index(word) < len(TRUE_TEXTS) for word in words)
    return frozenset(map(date.fromisoformat, words) if column.type == "date" else words)


def cited(basis: str) -> str:
    """Return a legal citation in brackets, to append to a sentence; "" if ``basis`` is empty."""
    return _(" ({basis})").format(basis=basis) if basis else ""
