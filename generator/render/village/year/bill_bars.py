"""The bars that show where a period's money went, for all books and for each owner.

A "bill" is the statement of a period's money on a ledger's page.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Iterable, Iterator
from decimal import Decimal
from typing import NamedTuple

from generator.core.language import _
from generator.core.values.table import ZERO
from generator.render.data.ledger_summary import LedgerSummary, category_labels
from generator.render.parts.number_text import ledger_figure
from generator.render.village.year.bill_parts import category_keys, category_name, share_of
from generator.subjects.finance.rows import LedgerEntry

# Any further categories share the last bar.
_MOST_BARS = 6


class CategoryBar(NamedTuple):
    """A category's sum. Its entries have the class "k" followed by ``key``, and ``url`` is its page."""

    label: str
    figure: str
    percent: int
    tone: str
    url: str
    key: str


class BillBars:
    """Bars that add up to the spending or, without any, to the income.

    In a ledger without categories, the descriptions take their place.
    """

    def __init__(
        self, summary: LedgerSummary, counted: Iterable[LedgerEntry], kind_url: Callable[[str, str], str]
    ) -> None:
        """``kind_url`` returns the link for a side and a category, or ""."""
        side = "expense" if summary.expense_count else "income"
        entries = [entry for entry in counted if entry.is_income == (side == "income")]
        names = category_labels(entries, side, summary.misplaced)
        self._unit = summary.unit
        self._tone = "in" if side == "income" else "out"
        self._urls = {name: kind_url(side, name) for name in set(names)}
        # Bars that would only repeat the few entries beside them are not useful.
        self.are_useful = len(entries) > 1
        if set(names) <= {"", summary.file.default_category}:
            names = [entry.summary for entry in entries]
            self.are_useful = len(entries) > min(_MOST_BARS, len(set(names)))
        self._named = list(zip(entries, names, strict=True))
        sums = _sums_by_name(self._named)
        ranked = sorted(sums, key=sums.__getitem__, reverse=True)
        self._keys = category_keys(ranked, _MOST_BARS)
        self.of_all = tuple(self._bars(sums))

    def keyed_entries(self) -> Iterator[tuple[LedgerEntry, str]]:
        """Yield each entry with the key of its bar."""
        for entry, name in self._named:
            yield entry, self._keys[name]

    def of_owners(self, names: Container[str]) -> list[tuple[str, str, int, str]]:
        """Return the key, label, percentage and figure of some owners' part of each bar."""
        owner_entries = [(entry, name) for entry, name in self._named if entry.book.owner.name in names]
        return [
            (bar.key, bar.label, bar.percent, bar.figure) for bar in self._bars(_sums_by_name(owner_entries))
        ]

    def _bars(self, sums: dict[str, Decimal]) -> Iterator[CategoryBar]:
        names_by_bar: dict[str, list[str]] = {}
        for name in sorted(sums, key=sums.__getitem__, reverse=True):
            names_by_bar.setdefault(self._keys[name], []).append(name)
        whole = sum((value for value in sums.values() if value > 0), ZERO)
        for key, names in sorted(names_by_bar.items(), key=lambda bar: len(bar[1])):
            value = sum((sums[name] for name in names), ZERO)
            if len(names) == 1:
                label = category_name(names[0])
                url = self._urls.get(names[0], "")
            else:
                label = _("{count} others").format(count=len(names))
                url = ""
            yield CategoryBar(
                label, ledger_figure(value, self._unit), share_of(value, whole), self._tone, url, key
            )


def _sums_by_name(named: Iterable[tuple[LedgerEntry, str]]) -> dict[str, Decimal]:
    sums: dict[str, Decimal] = {}
    for entry, name in named:
        sums[name] = sums.get(name, ZERO) + entry.amount
    return sums
