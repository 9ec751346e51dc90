"""How released versions read totals by their words; ``former_names.tsv`` refers to it."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from decimal import Decimal

from generator._internal.model.item import Field

_ZERO = Decimal(0)
_CUMULATIVE = re.compile("累计|承|接上|接前")
_NOT_ADDED = re.compile("标准|单价|比例|率$|年限|月数")
_BALANCE_ROLES = ("balance", "closing", "opening")


@dataclass(frozen=True, slots=True)
class TotalMismatch:
    """A ``stated`` total of ``column`` that differs from the ``counted`` sum of its rows."""

    column: str
    stated: Decimal
    counted: Decimal
    is_balance: bool


@dataclass(slots=True)
class RunningTotals:
    """Adds up the rows of a table as they come: since the top, the last total, the last group."""

    fields: Mapping[str, Field]
    all: dict[str, Decimal] = field(default_factory=dict)
    section: dict[str, Decimal] = field(default_factory=dict)
    larger: dict[str, Decimal] = field(default_factory=dict)
    last: dict[str, Decimal] = field(default_factory=dict)
    carried: dict[str, Decimal] = field(default_factory=dict)
    series: dict[str, dict[tuple[str, ...], Decimal]] = field(default_factory=dict)
    group: str = ""
    of_group: dict[str, Decimal] = field(default_factory=dict)

    def add(self, amounts: Mapping[str, Decimal], series: tuple[str, ...], group: str = "") -> None:
        """Add the amounts of a record that belongs to the account ``series`` and to ``group``."""
        if group != self.group:
            self.group = group
            self.of_group.clear()
        for name, amount in amounts.items():
            for sums in (self.all, self.section, self.larger, self.of_group):
                sums[name] = sums.get(name, _ZERO) + amount
            self.last[name] = amount
            self.series.setdefault(name, {})[series] = amount

    def compare(self, word: str, stated: Mapping[str, Decimal]) -> tuple[list[TotalMismatch], bool]:
        """Return where a total differs from the rows, and whether it could be checked at all."""
        if _CUMULATIVE.search(word):
            is_checked = all(self._fits(name, amount) for name, amount in stated.items())
            if not is_checked and not self.all:
                self.carried.update(stated)
            self._start_section(word)
            return [], is_checked
        if not self.all:
            # Some forms have their total on top.
            return [], False
        mismatches = [
            TotalMismatch(name, amount, self._expected(name), self._is_balance(name))
            for name, amount in stated.items()
            if not self._fits(name, amount) and not _NOT_ADDED.search(name)
        ]
        self._start_section(word)
        return mismatches, True

    def _start_section(self, word: str) -> None:
        self.section.clear()
        if "小计" not in word:
            self.larger.clear()

    def _is_balance(self, name: str) -> bool:
        return self.fields[name].role in _BALANCE_ROLES

    def _expected(self, name: str) -> Decimal:
        sums = self.last if self._is_balance(name) else self.section or self.larger or self.all
        return sums.get(name, _ZERO)

    def _fits(self, name: str, amount: Decimal) -> bool:
        carried = self.carried.get(name, _ZERO)
        candidates = [sums.get(name, _ZERO) for sums in (self.section, self.larger, self.all, self.of_group)]
        candidates += [candidate + carried for candidate in candidates]
        if self._is_balance(name):
            candidates += [self.last.get(name, _ZERO), sum(self.series.get(name, {}).values(), _ZERO)]
        return amount in candidates


def amounts_of(record: Mapping[str, str], names: Iterable[str]) -> dict[str, Decimal]:
    """Return the numbers of a record's cells that are filled in."""
    return {name: Decimal(record[name]) for name in names if record.get(name)}
