"""The spending on a village's year pages, as its summary passes it to the county's chart."""

from __future__ import annotations

from generator.core.values.table import ZERO
from generator.render.answers.time_spans import covered_days
from generator.render.data.village_data import VillageData
from generator.render.village.year.ledger_year import left_out
from generator.render.village.year.money_kinds import KindYear, money_kinds, total_of
from generator.render.village_summaries import YearSpending

# The chart stays on last year until enough villages have published this year's accounts.
_YEARS = 2


def yearly_spending(village_data: VillageData) -> list[YearSpending]:
    """Return the spending of the village's newest years. Years are made only of books in yuan."""
    return [_spending(village_data, year) for year in money_kinds(village_data).years[:_YEARS]]


def _spending(village_data: VillageData, year: KindYear) -> YearSpending:
    # The "bill" is the year's accounts as its year page shows them.
    ledger_year = year.bill
    categories = {}
    for kind in sorted(year.labels):
        if kind.side == "expense" and kind.is_standard:
            categories[kind.category] = total_of(kind, year.periods)
    # This sum leaves out the known loans that a year page includes when it says "money out".
    sums = ledger_year.sums
    total = sums.known("expense") + sums.unknown("expense")
    first, last = covered_days(village_data, ledger_year.coverage, ledger_year.year)
    unclassified = total - sum(categories.values(), ZERO)
    is_doubted = last is None or any(left_out(village_data, ledger_year))
    return YearSpending(
        year=ledger_year.year,
        url=ledger_year.url,
        first=first.isoformat(),
        last=last.isoformat() if last else "",
        categories={category: str(amount) for category, amount in categories.items()},
        unclassified=str(unclassified),
        is_doubted=is_doubted,
    )
