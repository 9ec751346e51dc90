"""Gives the checks and red flags that compare records a view of one village's usable records."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from datetime import date
from functools import cached_property
from typing import TypeVar, cast

from generator.check.arithmetic.stray_totals import entry_rows
from generator.check.calendar.obligations import nil_lines
from generator.core.config.county_config import CountyConfig
from generator.core.values.period import Period, read_stem
from generator.core.values.resource import Package, Resource
from generator.subjects.finance.balances import Bookkeeping
from generator.subjects.finance.citations import citations_in
from generator.subjects.finance.coverage import Coverage
from generator.subjects.finance.ledger import Ledger
from generator.subjects.finance.ledger_file import ledger_file
from generator.subjects.finance.rows import Row

LEDGER = "finance"
_Value = TypeVar("_Value")


class Books:
    """One village's checked records as of a date, without those that are held back or deleted.

    A ledger in a currency of its own is left out too, because other records and all thresholds are in yuan.
    """

    def __init__(self, package: Package, config: CountyConfig, as_of: date) -> None:
        self.package = package
        self.config = config
        self.as_of = as_of
        self.village = package.village
        self._usable: dict[str, list[Resource]] = {}
        self._unusable: dict[str, list[Resource]] = {}
        for resource in package.resources:
            # A budget or another body's ledger is not a record of the village's money, and leaves no gap.
            if resource.is_uncounted:
                continue
            is_unusable = (
                resource.is_held_back or resource.private_list.is_forgotten or resource.item.schema.currency
            )
            kept = self._unusable if is_unusable else self._usable
            kept.setdefault(resource.item.name, []).append(resource)
        self._rows: dict[tuple[str, str], list[Row]] = {}
        self._computed: dict[object, object] = {}

    def resources(self, item: str) -> Sequence[Resource]:
        """Return the item's usable resources, oldest first."""
        return self._usable.get(item, ())

    def unusable(self, item: str) -> Sequence[Resource]:
        """Return the item's resources that are held back, and its lists that are not on this machine."""
        return self._unusable.get(item, ())

    def rows(self, item: str, part: str = "") -> Sequence[Row]:
        """Return the item's rows of all periods, oldest first, without total rows.

        For YAML documents, return the rows of the table ``part``, or else the top-level fields as one row.
        """
        if (item, part) not in self._rows:
            tables = (
                (record, record.parts.get(part) if part else record.table) for record in self.resources(item)
            )
            self._rows[item, part] = [
                Row(resource, table, index, part)
                for resource, table in tables
                if table is not None
                for index in entry_rows(resource.item, table)
            ]
        return self._rows[item, part]

    def once(self, compute: Callable[[Books], _Value]) -> _Value:
        """Return ``compute(self)``, and cache the result for later calls with the same function."""
        if compute not in self._computed:
            self._computed[compute] = compute(self)
        return cast(_Value, self._computed[compute])

    def forget(self) -> None:
        """Clear the cache of ``once``. Its values refer back to this object, which would stay in memory."""
        self._computed.clear()

    @cached_property
    def ledger(self) -> Ledger:
        """Return the village's ledger, over all of its usable files."""
        return Ledger(
            ledger_file(resource)
            for resource in self.resources(LEDGER)
            if resource.item.has_check(Bookkeeping)
        )

    @cached_property
    def cited_as(self) -> dict[str, str]:
        """Map each item's name to the word that texts use to cite its rows, such as 合同 ("contract")."""
        rules = ((name, versions[-1].things) for name, versions in self.config.catalogue.versions.items())
        return {name: rule.cited for name, rule in rules if rule is not None and rule.cited}

    def citations(self, text: str) -> list[tuple[str, str]]:
        """Return each citation's word and key in ``text``, such as ("合同", "2024-03") for a contract.

        Only citations in brackets are found.
        """
        if not self.cited_as or ("（" not in text and "(" not in text):
            return []
        return citations_in(text, tuple(self.cited_as.values()))

    @cached_property
    def months(self) -> frozenset[Period]:
        """Return the months whose ledger is filed or has nothing to report, and has no file held back."""
        declared = {read_stem(line.stem) for line in nil_lines(self.package, LEDGER)}
        coverage = Coverage(self.resources(LEDGER), self.unusable(LEDGER), declared)
        starts = (date(year, month, 1) for year in coverage.years for month in coverage.complete_months(year))
        return frozenset(Period.holding(start, "month") for start in starts)

    @cached_property
    def gaps(self) -> Sequence[Period]:
        """Return the months between the ledger's first and last that are missing or held back."""
        filed = [*self.months, *(resource.period for resource in self.unusable(LEDGER))]
        if not filed:
            return []
        first_day = min(period.start for period in filed)
        last_day = max(period.end for period in filed)
        span = months_between(first_day, last_day)
        return [month for month in span if month not in self.months]

    @cached_property
    def last_day(self) -> date:
        """Return the end of the ledger's last known month."""
        return max((month.end for month in self.months), default=date.min)

    @property
    def has_only_ledger(self) -> bool:
        """Return whether the village has no usable record that the ledger could be compared with."""
        return self._usable.keys() <= {LEDGER}

    def covers(self, start: date, end: date) -> bool:
        """Return whether the ledger is complete from ``start`` to ``end``.

        Only then can an entry be reported as missing.
        """
        return all(month in self.months for month in months_between(start, end))


def months_between(start: date, end: date) -> Iterator[Period]:
    """Yield each month that overlaps the range from ``start`` to ``end``."""
    month = Period.holding(start, "month")
    while month.start <= end:
        yield month
        month = month.following
