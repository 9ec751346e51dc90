"""What a check may consult besides its own table, and the rows that a rule selects."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from typing import Any

from generator._internal.config.catalogue.due_dates import Workdays
from generator._internal.config.catalogue.statutes import Article, Statutes
from generator._internal.config.county_config import CountyConfig
from generator._internal.messages import _
from generator._internal.model.resource import Resource
from generator._internal.model.table import Table


@dataclass(frozen=True, slots=True)
class CheckContext:
    """The statutes, the day of the check, the county's thresholds in 元, and the village's other tables.

    ``others`` maps an item to its resources that are not held back, oldest first.
    """

    statutes: Statutes
    as_of: date
    thresholds: Mapping[str, Decimal]
    workdays: Workdays
    others: Mapping[str, Sequence[Resource]] = field(default_factory=dict)

    @classmethod
    def of(cls, config: CountyConfig, as_of: date) -> CheckContext:
        """Return the context for ``config`` on ``as_of``, still without other tables."""
        return cls(config.law, as_of, config.settings.thresholds, config.workdays)

    def articles(self, rule: Mapping[str, Any], resource: Resource, day: date) -> Iterator[Article]:
        """Yield the articles that ``rule`` cites for this kind of village, as far as in force on ``day``."""
        yield from self.statutes.in_force(rule.get("articles", {}).get(resource.village.kind, ()), day)


def rule_rows(resource: Resource, rule: Mapping[str, Any]) -> tuple[Table, Sequence[int]]:
    """Return the table that ``rule`` applies to (its ``part``, or the main table) and the selected rows.

    ``where: {column: [words]}`` selects the rows that hold one of the words in each column.
    """
    table = resource.parts[rule["part"]] if "part" in rule else resource.table
    return table, rows_where(table, rule.get("where", {}))


def rows_where(table: Table, where: Mapping[str, Iterable[str]]) -> Sequence[int]:
    """Return the indexes of the rows that hold one of the words in each column of ``where``."""
    if not where:
        return range(len(table))
    found: Sequence[int] = range(len(table))
    for name, asked in where.items():
        column, words = table.column(name), frozenset(asked)
        found = [i for i in found if column[i] in words]
    return found


def cited(basis: str) -> str:
    """Return a citation in brackets, to be set behind a sentence; "" for none."""
    return _("（{basis}）").format(basis=basis) if basis else ""
