"""Adds up the spending of a county's villages from their summaries, without reading any record."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal
from typing import Any, NamedTuple

from generator.core.values.table import ZERO
from generator.render.cached_parts import Remember, by_township
from generator.render.parts.pagination import villages_of
from generator.render.village_summaries import VillageSummary

# The key of the money without a standard category.
UNCLASSIFIED = ""


class CountedVillage(NamedTuple):
    """A village in the county's sum. The fields after ``slug`` are those of its ``YearSpending``."""

    slug: str
    url: str
    first: str
    last: str
    is_doubted: bool


class CountySpending(NamedTuple):
    """One year's spending in yuan, by standard category, and the villages that it covers."""

    year: int
    categories: Mapping[str, Decimal]
    unclassified: Decimal
    villages: Sequence[CountedVillage]

    @property
    def total(self) -> Decimal:
        """Return the sum of the categories and the unclassified money."""
        return sum(self.categories.values(), self.unclassified)

    @property
    def is_mostly_unclassified(self) -> bool:
        """Return whether a chart would not show where the money went."""
        return 2 * self.unclassified > self.total


def spending_of(summaries: Sequence[VillageSummary], remember: Remember) -> CountySpending | None:
    """Return the ``county_spending`` of the villages among ``summaries``."""
    townships = by_township(villages_of(summaries)).items()
    sums = [remember(f"spending {folder}", villages, township_spending) for folder, villages in townships]
    return county_spending(sums)


def township_spending(villages: Iterable[VillageSummary]) -> dict[str, Any]:
    """Return a township's sums and villages for each year, in a form that can be cached as JSON."""
    years: dict[str, Any] = {}
    for village in villages:
        for spending in village.details.spending:
            year = years.setdefault(str(spending.year), {"sums": {}, "villages": []})
            counted = CountedVillage(
                village.slug, spending.url, spending.first, spending.last, spending.is_doubted
            )
            year["villages"].append(counted)
            amounts = {**spending.categories, UNCLASSIFIED: spending.unclassified}
            for category, amount in amounts.items():
                before = Decimal(year["sums"].get(category, ZERO))
                year["sums"][category] = str(before + Decimal(amount))
    return years


def county_spending(townships: Sequence[Mapping[str, Any]]) -> CountySpending | None:
    """Return the sum of some ``township_spending``; None if nothing was spent."""
    year = _chosen_year(townships)
    if year is None:
        return None
    sums: dict[str, Decimal] = {}
    villages: list[CountedVillage] = []
    for township in townships:
        if year not in township:
            continue
        villages.extend(CountedVillage(*fields) for fields in township[year]["villages"])
        for category, amount in township[year]["sums"].items():
            sums[category] = sums.get(category, ZERO) + Decimal(amount)
    unclassified = sums.pop(UNCLASSIFIED)
    spending = CountySpending(int(year), sums, unclassified, villages)
    return spending if spending.total > 0 else None


def _chosen_year(townships: Sequence[Mapping[str, Any]]) -> str | None:
    """Return the newest year that has at least half as many villages as the best covered year.

    The first village to publish January's accounts therefore does not replace the whole county's last year.
    """
    counts = Counter[str]()
    for township in townships:
        for year, year_spending in township.items():
            counts[year] += len(year_spending["villages"])
    most = max(counts.values(), default=0)
    return max((year for year, count in counts.items() if 2 * count >= most), default=None)
