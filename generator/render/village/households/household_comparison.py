"""Computes income, spending and payments per household, and groups comparable villages.

A "class" is a range of village sizes, such as 300 to 599 households. A ``figure`` is income, expense or the
name of a subsidy, and an ``entity`` is the kind of body whose books it comes from.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import ROUND_HALF_UP, Decimal
from itertools import groupby
from typing import NamedTuple

from generator.core.language import _, stored_word, translate_term
from generator.core.system.file_stats import digest
from generator.core.values.book_kinds import standard_name
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.read.formats.cells.units import money_factor
from generator.read.tables.row_doubts import list_warnings
from generator.render.answers.remarks.uncounted_tables import skipped_remark
from generator.render.answers.scheme_totals import scheme_of
from generator.render.answers.time_spans import months_of
from generator.render.data.item_coverage import item_coverage
from generator.render.data.ledger_summary import LedgerSummary, sum_periods
from generator.render.data.money_sums import MoneySums
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import YUAN
from generator.render.parts.place_names import place_name
from generator.render.village.year.ledger_year import main_ledger_item
from generator.render.village_summaries import HouseholdFigure, VillageSummary
from generator.subjects.finance.coverage import Coverage
from generator.subjects.finance.totals import EntityTotals, added_up
from generator.subjects.subsidies.batch import list_amount
from generator.subjects.subsidies.scheme import Scheme, schemes_of

# The smallest number of households in each class; a class with fewer than LEAST villages is not compared.
CLASSES = (0, 300, 600, 1000)
LEAST = 5
MAX_PERIODS = 4
_QUARTER = "quarter"
_CENT = Decimal("0.01")
# Figures are kept in simplified Chinese, and translated where they are shown.
INCOME = stored_word("收入", "income")
EXPENSE = stored_word("支出", "expense")


class ComparisonGroup(NamedTuple):
    """Villages that may be compared: one kind of village, one class, one figure over one period.

    ``values`` are each village's name and amount per household, in order of folder. ``period`` starts on
    the day ``since``.
    """

    kind: str
    size: int
    figure: str
    entity: str
    period: str
    values: tuple[tuple[str, Decimal], ...]
    since: str = ""

    @property
    def amounts(self) -> list[Decimal]:
        """Return the figures without names, the smallest first."""
        return sorted(amount for _name, amount in self.values)

    @property
    def middle(self) -> Decimal:
        """Return the median."""
        amounts = self.amounts
        half = len(self.values) // 2
        if len(amounts) % 2:
            return amounts[half]
        return ((amounts[half - 1] + amounts[half]) / 2).quantize(_CENT, ROUND_HALF_UP)


def size_class(households: int) -> int:
    """Return the size class of a village: the index of its range of households in ``CLASSES``."""
    return sum(households >= start for start in CLASSES) - 1


def class_title(size: int) -> str:
    """Return the label of a size class: 300–599 户."""
    start, following = CLASSES[size], CLASSES[size + 1 : size + 2]
    if not following:
        return _("{start} households or more").format(start=start)
    if not start:
        return _("fewer than {end} households").format(end=following[0])
    return _("{start}–{end} households").format(start=start, end=following[0] - 1)


def per_household(amount: Decimal, households: int) -> Decimal:
    """Return an amount divided by the number of households, rounded to 0.01."""
    return (amount / households).quantize(_CENT, ROUND_HALF_UP)


def household_facts(village_data: VillageData) -> list[HouseholdFigure]:
    """Return a village's comparable totals: income and expense per quarter, and payments per list.

    A quarter counts only when every month of it is covered. A list of persons gives only its total, and
    only if it covers a period, because a list filed under one date may pay for any number of months.
    """
    return [*_quarterly_totals(village_data), *_list_totals(village_data)]


def _quarterly_totals(village_data: VillageData) -> Iterator[HouseholdFigure]:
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
    coverage = item_coverage(village_data, name or "")
    complete = [(period, group) for period, group in quarters if _is_complete(coverage, period, group)]
    for quarter, group in complete[-MAX_PERIODS:]:
        # Villages are compared in yuan.
        factor = money_factor(group[0].unit or YUAN)
        if not factor or skipped_remark(village_data, [summary.resource for summary in group]):
            continue
        # Neutral sums may include loans, so they cannot be compared with what other villages earned.
        if MoneySums(group).is_neutral:
            continue
        for entity, owners in _by_kind_of_owner(group).items():
            names = {owner.entity for owner in owners}
            of_owner = [
                summary for summary in group if any(totals.entity in names for totals in summary.accounts)
            ]
            if not _is_complete(coverage, quarter, of_owner):
                continue
            total = added_up(entity, owners)
            for figure, amount in ((INCOME, total.income), (EXPENSE, total.expense)):
                yield _household_figure(figure, entity, quarter, factor * amount)


def _by_kind_of_owner(summaries: Sequence[LedgerSummary]) -> dict[str, list[EntityTotals]]:
    """Return the owners' totals under their standard words, because each village has its own names."""
    kinds: dict[str, list[EntityTotals]] = {}
    for totals in sum_periods(summaries):
        kinds.setdefault(standard_name("entity", totals.entity) or totals.entity, []).append(totals)
    return kinds


def _is_complete(coverage: Coverage, quarter: Period, group: Sequence[LedgerSummary]) -> bool:
    """Return whether ``group`` has exactly the months of a quarter in which money moved."""
    year = quarter.end.year
    filed = months_of(summary.resource.period for summary in group)
    return filed == quarter.months - coverage.empty_months(year) and filed <= coverage.complete_months(year)


def _list_totals(village_data: VillageData) -> Iterator[HouseholdFigure]:
    lists = [
        resource
        for resource in village_data.checked_village.package.resources
        if resource.item.is_private and not resource.is_held_back and resource.period.kind != "day"
    ]
    for scheme in schemes_of(lists, {}).values():
        for period, amount in list(_scheme_totals(scheme).items())[-MAX_PERIODS:]:
            yield _household_figure(translate_term(scheme.name), "", period, amount)
    unnamed: dict[tuple[str, str], list[Resource]] = {}
    for resource in lists:
        if scheme_of(village_data, resource) is None:
            unnamed.setdefault((resource.item.name, resource.slug), []).append(resource)
    for resources in unnamed.values():
        for resource in resources[-MAX_PERIODS:]:
            if (paid := list_amount(resource)) is not None and not list_warnings(resource):
                yield _household_figure(resource.as_part(resource.subject), "", resource.period, paid)


def _scheme_totals(scheme: Scheme) -> dict[Period, Decimal]:
    """Return what a scheme paid in each period. Three months count as their quarter."""
    totals = {}
    for batch in scheme.batches:
        period = batch.period
        quarter = Period.holding(period.end, "quarter")
        if (
            period.kind == "month"
            and months_of(quarter_batch.period for quarter_batch in scheme.within(quarter)) == quarter.months
        ):
            period = quarter
        total = scheme.total(period)
        # The comparison has no room for a doubt, so it leaves the figure out.
        is_in_doubt = any(list_warnings(period_batch.resource) for period_batch in scheme.within(period))
        if total is not None and total.net >= 0 and not is_in_doubt:
            totals[period] = total.net
    return totals


def _household_figure(figure: str, entity: str, period: Period, amount: Decimal) -> HouseholdFigure:
    return HouseholdFigure(figure, entity, str(amount), period.start.isoformat(), period.title, period.text)


def households_digest(summaries: Sequence[VillageSummary]) -> str:
    """Return a digest of the compared figures and of the villages without a number of households.

    It is "" if no village states its households.
    """
    if not any(summary.households for summary in summaries):
        return ""
    inputs = [
        (
            summary.name,
            summary.kind,
            summary.is_closed,
            summary.households,
            summary.details.per_household,
            summary.details.kinds,
        )
        if summary.households
        else summary.name
        for summary in summaries
    ]
    return digest(inputs)


def comparison_groups(summaries: Sequence[VillageSummary]) -> list[ComparisonGroup]:
    """Return one group per kind of village, size class and figure.

    Each uses the newest period that at least ``LEAST`` villages have, or else the period that most have.
    """
    amounts_by_group: dict[
        tuple[str, int, str, str], dict[tuple[str, str, str], list[tuple[str, Decimal]]]
    ] = {}
    for summary in summaries:
        if not summary.households or summary.is_closed:
            continue
        households = summary.households
        for total in summary.details.per_household:
            key = (summary.kind, size_class(households), total.figure, total.entity)
            amount = per_household(Decimal(total.amount), households)
            periods = amounts_by_group.setdefault(key, {})
            periods.setdefault((total.since, total.period, total.stem), []).append(
                (place_name(summary), amount)
            )
    groups = []
    for (kind, size, figure, entity), periods in sorted(amounts_by_group.items()):
        enough = [period for period in sorted(periods) if len(periods[period]) >= LEAST]
        most = max(len(values) for values in periods.values())
        period = (
            enough[-1]
            if enough
            else max(candidate for candidate in periods if len(periods[candidate]) == most)
        )
        since, title, stem = period
        if stem:
            title = Period.parse(stem).title
        groups.append(
            ComparisonGroup(
                kind=kind,
                size=size,
                figure=figure,
                entity=entity,
                period=title,
                values=tuple(periods[period]),
                since=since,
            )
        )
    return groups
