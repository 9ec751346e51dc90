"""The bar charts on the page of one item and period."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from decimal import Decimal

from generator.check.arithmetic.balances import RunningBalance, known_flows
from generator.check.arithmetic.number_rules import Budget
from generator.check.arithmetic.totals import Total
from generator.core.language import _, translate_term
from generator.core.values.book_names import book_name, group_name
from generator.core.values.resource import Resource
from generator.core.values.table import ZERO, Table
from generator.render.data.ledger_summary import LedgerSummary, by_category
from generator.render.data.money_sums import MoneySums, sum_name
from generator.render.data.public_table import Totals
from generator.render.parts.charts import BarChart, bar_chart
from generator.render.parts.number_text import YUAN
from generator.subjects.finance.totals import EntityTotals

# More bars than this explain nothing that the table does not.
_COMPARED_ROWS = 12


def period_charts(
    resource: Resource, table: Table | None, summary: LedgerSummary | None, closed: Totals | None = None
) -> Iterator[BarChart]:
    """Yield the charts of one resource: planned against actual, each entity's categories, group totals.

    A list of persons whose names are hidden has no ``table``; its totals (``closed``) give a chart of groups.
    """
    if table is None:
        yield from _group_charts(closed.groups if closed is not None else {})
        return
    yield from _plan_charts(resource, table)
    if resource.item.ledger:
        # A statement's table already lists the sum of each category.
        return
    if summary is not None:
        yield from _own_balances(resource, translate_term(summary.unit))
        for entity_totals in summary.accounts:
            yield from _entity_charts(MoneySums([summary]), entity_totals)
        return
    group = table.schema.name_of("group")
    money = table.schema.name_of("amount")
    if group is not None and money is not None:
        sums: dict[str, Decimal] = {}
        for name, value in zip(table.column(group), table.amounts(money), strict=True):
            sums[name] = sums.get(name, ZERO) + value
        yield from _group_charts(sums)


def _own_balances(resource: Resource, unit: str) -> Iterator[BarChart]:
    """Yield what each holder has left, where a ledger knows its holders only by their numbers."""
    by = (resource.item.check(RunningBalance) or RunningBalance()).by
    if len(by) == 1 and resource.item.schema.field_named(by[0]).privacy == "alias":
        left = sorted((str(flow.series[0]), flow.closing) for flow in known_flows(resource))
        title = _("Balance by {column} ({unit})").format(column=translate_term(by[0]), unit=unit)
        has_fractions = any(value % 1 for _holder, value in left)
        if chart := bar_chart(title, left, decimals=2 if has_fractions else 0):
            yield chart


def _group_charts(sums: Mapping[str, Decimal]) -> Iterator[BarChart]:
    """Yield what each group was paid as one chart."""
    # A single bar compares nothing, and all masked groups share one. A row without a group may belong to any.
    if len(sums) > 1 and None not in sums:
        bars = [(group_name(group), total) for group, total in sums.items()]
        chart = bar_chart(_("Totals for each group"), bars, unit=YUAN)
        if chart is not None:
            yield chart


def _entity_charts(sums: MoneySums, entity_totals: EntityTotals) -> Iterator[BarChart]:
    (summary,) = sums.summaries
    entity = entity_totals.entity
    titles = [
        _("{entity} {side} by category ({unit})").format(
            entity=book_name(entity), side=sum_name(side), unit=translate_term(summary.unit)
        )
        for side in (summary.income, summary.expense)
    ]
    if entity and summary.unit == "元" and not sums.is_neutral:
        titles = [
            _("Where {entity} gets its money").format(entity=book_name(entity)),
            _("What {entity} spends its money on").format(entity=book_name(entity)),
        ]
    sides = (
        (titles[0], by_category([summary.income_by], entity), "in"),
        (titles[1], by_category([summary.expense_by], entity), "out"),
    )
    for title, entries, tone in sides:
        named = [(translate_term(label), value) for label, value in entries if label]
        is_whole = summary.unit != "元" and not any(value % 1 for _label, value in named)
        chart = bar_chart(title, named, tone=tone, decimals=0 if is_whole else 2, unit=summary.unit)
        if chart is not None:
            yield chart


def _plan_charts(resource: Resource, table: Table) -> Iterator[BarChart]:
    """Yield one chart of planned and actual amounts, from the columns of the item's ``budget`` check."""
    rules = resource.item.rules(Budget)
    named = dict.fromkeys(name for rule in rules for name in (rule.plan, rule.actual))
    in_money = {field.name for field in table.schema.fields if field.unit == "元"}
    compared = [name for name in named if name in in_money]
    label_column = table.schema.name_of("lead")
    if len(compared) < 2 or label_column is None:
        return
    plan, actual = compared[0], compared[-1]
    entries: list[tuple[str, Decimal]] = []
    rows = list(
        zip(
            _chart_labels(resource, table, label_column),
            table.column(plan),
            table.column(actual),
            strict=True,
        )
    )
    if sum(row[0] != "" for row in rows) <= _COMPARED_ROWS:
        for row, planned, outcome in rows:
            # One bar compares nothing.
            if row and planned is not None and outcome is not None:
                entries += [
                    (f"{row} {translate_term(plan)}", planned),
                    (f"{row} {translate_term(actual)}", outcome),
                ]
    title = _("{plan} compared with {actual}").format(
        plan=translate_term(plan), actual=translate_term(actual)
    )
    chart = bar_chart(title, entries, tone="pairs", unit=YUAN)
    if chart is not None:
        yield chart


def _chart_labels(resource: Resource, table: Table, label_column: str) -> list[str]:
    """Return each row's label in the chart; of a long table only total rows get one, the others ""."""
    if len(table) <= _COMPARED_ROWS:
        return [str(name or "") for name in table.written_words(label_column)]
    total = resource.item.check(Total)
    by = [name for name in total.by if name in table.values] if total else []
    if total is None or not by:
        return [""] * len(table)
    labels = []
    for label, key in zip(table.column(total.label), table.keys(by), strict=True):
        words = key if label == total.total else ()
        labels.append(" ".join(map(translate_term, map(str, words))))
    return labels
