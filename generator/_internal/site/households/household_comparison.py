"""Computes income, spending and payments per household, and groups comparable villages."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from decimal import ROUND_HALF_UP, Decimal
from itertools import groupby

from generator._internal.messages import _
from generator._internal.model.list_commitment import totals_of
from generator._internal.model.period import Period
from generator._internal.model.resource import Resource
from generator._internal.reports.village_summaries import HouseholdFigure, VillageSummary
from generator._internal.site.ledger_summary import LedgerSummary, sum_periods
from generator._internal.site.village.home_page import main_ledger_item
from generator._internal.site.village_data import VillageData
from generator._internal.system.file_stats import digest

# The smallest number of households in each class; a class with fewer than LEAST villages is not compared.
CLASSES = (0, 300, 600, 1000)
LEAST = 5
_MAX_PERIODS = 4
_QUARTER, _MONTHS = "quarter", 3
_CENT = Decimal("0.01")


@dataclass(frozen=True, slots=True)
class ComparisonGroup:
    """Villages that may be compared: one kind of village, one class, one figure over one period.

    ``values`` are each village's name and amount per household, in order of folder.
    """

    kind: str
    size: int
    figure: str
    entity: str
    period: str
    values: tuple[tuple[str, Decimal], ...]

    @property
    def amounts(self) -> list[Decimal]:
        """Return the figures without names, the smallest first."""
        return sorted(amount for _name, amount in self.values)

    @property
    def middle(self) -> Decimal:
        """Return the median."""
        amounts, half = self.amounts, len(self.values) // 2
        if len(amounts) % 2:
            return amounts[half]
        return ((amounts[half - 1] + amounts[half]) / 2).quantize(_CENT, ROUND_HALF_UP)


def size_class(households: int) -> int:
    """Return the class of a village by its number of households, counted from 0."""
    return sum(households >= start for start in CLASSES) - 1


def class_title(size: int) -> str:
    """Return a class in words: 300–599 户."""
    start, following = CLASSES[size], CLASSES[size + 1 : size + 2]
    if not following:
        return _("{start} 户以上").format(start=start)
    if not start:
        return _("不到 {end} 户").format(end=following[0])
    return _("{start}–{end} 户").format(start=start, end=following[0] - 1)


def per_household(amount: Decimal, households: int) -> Decimal:
    """Return a sum divided by the households, to the 分."""
    return (amount / households).quantize(_CENT, ROUND_HALF_UP)


def household_facts(village_data: VillageData) -> list[HouseholdFigure]:
    """Return the sums of a village that can be compared: money by quarter, payments list by list.

    A quarter counts only when every month of it is published; each list gives its total, never a row.
    """
    return [*_money(village_data), *_payments(village_data)]


def _money(village_data: VillageData) -> Iterator[HouseholdFigure]:
    name = main_ledger_item(village_data)
    summaries = [
        village_data.summaries[resource.path]
        for resource in village_data.items.get(name or "", ())
        if resource.path in village_data.summaries
    ]
    quarters = [
        (quarter, list(group))
        for quarter, group in groupby(
            summaries, lambda summary: Period.holding(summary.resource.period.start, _QUARTER)
        )
    ]
    complete = [(quarter, group) for quarter, group in quarters if _is_complete(quarter, group)]
    for quarter, group in complete[-_MAX_PERIODS:]:
        for account in sum_periods(group):
            for figure, amount in ((_("收入"), account.income), (_("支出"), account.expense)):
                yield _fact(figure, account.entity, quarter, amount)


def _is_complete(quarter: Period, group: Sequence[LedgerSummary]) -> bool:
    periods = {summary.resource.period for summary in group}
    is_quarterly = periods == {quarter}
    months = [period for period in periods if period.kind == "month"]
    return is_quarterly or (len(months) == len(periods) == _MONTHS)


def _payments(village_data: VillageData) -> Iterator[HouseholdFigure]:
    lists = [
        resource
        for resource in village_data.checked_village.package.resources
        if resource.item.is_private and not resource.is_held_back
    ]
    by_scheme: dict[tuple[str, str], list[Resource]] = {}
    for resource in lists:
        by_scheme.setdefault((resource.item.name, resource.slug), []).append(resource)
    for resources in by_scheme.values():
        for resource in resources[-_MAX_PERIODS:]:
            column = resource.item.schema.name_of("amount")
            closed = village_data.closed.get(resource.path)
            sums = closed.sums if closed is not None else totals_of(resource.table)
            if column is not None and column in sums:
                yield _fact(resource.scheme or resource.item.title, "", resource.period, sums[column])


def _fact(figure: str, entity: str, period: Period, amount: Decimal) -> HouseholdFigure:
    return HouseholdFigure(figure, entity, str(amount), period.start.isoformat(), period.title)


def households_digest(summaries: Sequence[VillageSummary]) -> str:
    """Return a digest of the compared figures and of the villages without a number of households.

    It is "" if no village states its households.
    """
    if not any(summary.households for summary in summaries):
        return ""
    inputs = [
        (summary.name, summary.kind, summary.is_closed, summary.households, summary.details.per_household)
        if summary.households
        else summary.name
        for summary in summaries
    ]
    return digest(inputs)


def comparison_groups(summaries: Sequence[VillageSummary]) -> list[ComparisonGroup]:
    """Return what can be compared in the county: of each figure the newest period that enough villages have.

    Where no period has enough of them, the one that most have, the newest of these.
    """
    amounts_by_group: dict[tuple[str, int, str, str], dict[tuple[str, str], list[tuple[str, Decimal]]]] = {}
    for summary in summaries:
        if not summary.households or summary.is_closed:
            continue
        households = summary.households
        for fact in summary.details.per_household:
            key = (summary.kind, size_class(households), fact.figure, fact.entity)
            amount = per_household(Decimal(fact.amount), households)
            periods = amounts_by_group.setdefault(key, {})
            periods.setdefault((fact.since, fact.period), []).append((summary.name, amount))
    groups = []
    for (kind, size, figure, entity), periods in sorted(amounts_by_group.items()):
        enough = [period for period in sorted(periods) if len(periods[period]) >= LEAST]
        most = max(len(values) for values in periods.values())
        period = enough[-1] if enough else max(p for p in periods if len(periods[p]) == most)
        groups.append(ComparisonGroup(kind, size, figure, entity, period[1], tuple(periods[period])))
    return groups
