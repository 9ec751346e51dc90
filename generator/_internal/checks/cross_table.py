"""Checks a table against other tables of the same village."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator, Mapping, Sequence
from datetime import date, timedelta
from decimal import Decimal
from typing import Any

from generator._internal.checks.arithmetic.balances import series_prefix
from generator._internal.checks.arithmetic.ledger_arithmetic import money
from generator._internal.checks.check_context import CheckContext, cited, rows_where, rule_rows
from generator._internal.checks.check_options import (
    ARTICLES,
    COLUMN,
    COLUMNS,
    DATE,
    NUMBER,
    OTHER_COLUMN,
    OTHER_COLUMNS,
    OTHER_DATE,
    OTHER_ITEM,
    OTHER_NUMBER,
    TEXT,
    TEXTS,
    CheckDefinition,
)
from generator._internal.messages import N_, _
from generator._internal.model.finding import Finding, Place
from generator._internal.model.period import Period
from generator._internal.model.resource import Resource
from generator._internal.model.table import OF_WHICH, ZERO, Table

Options = Mapping[str, Any]
Key = tuple[Any, ...]
_ONE_DAY = timedelta(days=1)
_YEAR = 366


def reference(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a warning where a cell names something that the other item does not list.

    Where the village discloses nothing of that item there is nothing to compare with.
    """
    for rule in options["rules"]:
        others = context.others.get(rule["item"], ())
        targets = {cell for other in others for cell in _other_cells(other, rule, rule["to"])}
        if not others:
            continue
        table, rows = rule_rows(resource, rule)
        for index in rows:
            cell = table.column(rule["column"])[index]
            if cell is not None and cell not in targets:
                place = Place(resource.path, table.line_of(index, rule["column"]), rule["column"])
                is_hidden = bool(table.schema.field_named(rule["column"]).privacy) or resource.item.is_private
                value = _("这一格") if is_hidden else _("「{value}」").format(value=cell)
                facts = {"value": value, "item": others[0].item.title, "to": rule["to"]}
                yield Finding.of("reference-missing", place, **facts)


REFERENCE_CHECK = CheckDefinition(
    "reference",
    reference,
    title=N_("提到的别的记录确实有"),
    mistake=N_("写法和另一张表不同，在那边找不到"),
    rule_options={**OTHER_ITEM, "column": COLUMN, "to": OTHER_COLUMN},
    rule_needs=("column", "item", "to"),
    looks_across=True,
)


def cross_total(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a finding where a sum differs from that of the other item's tables for the same period.

    Sums are grouped by ``by`` here and ``other_by`` there, without rows whose ``label`` is 合计 or 其中. With
    ``other_series`` the values are balances: the last row of each series counts, and a dormant series keeps
    its earlier balance. An empty sum is skipped, and so is the whole rule unless the other tables cover the
    period (for balances: reach its end).
    """
    for rule in options["rules"]:
        others: Sequence[Resource] = context.others.get(rule["item"], ())
        other_sums = sums_elsewhere(others, resource.period, rule)
        if other_sums is None:
            continue
        for key, (stated, table, index) in _sums_here(resource, rule).items():
            # A balance that no table states may belong to a long-dormant account.
            computed = other_sums.get(key, stated if "other_series" in rule else ZERO)
            if stated != computed:
                place = Place(resource.path, table.line_of(index, rule["of"]), rule["of"])
                what = series_prefix(key, table.schema, rule)
                facts = {
                    "what": what,
                    "own": rule["of"],
                    "item": others[0].item.title,
                    "other": rule["other"],
                }
                sums = {"stated": money(stated), "computed": money(computed)}
                yield Finding.of("cross-total", place, period=resource.period.title, **facts, **sums)


CROSS_TOTAL_CHECK = CheckDefinition(
    "cross_total",
    cross_total,
    title=N_("和另一张表的合计一致"),
    mistake=N_("合计和另一张表不一致：改了一张，没有改另一张"),
    rule_options={
        **OTHER_ITEM,
        "of": NUMBER,
        "by": COLUMNS,
        "label": COLUMN,
        "total": TEXT,
        "other": OTHER_NUMBER,
        "other_by": OTHER_COLUMNS,
        "other_series": OTHER_COLUMNS,
    },
    rule_needs=("of", "item", "other"),
    looks_across=True,
)


def sums_elsewhere(
    others: Sequence[Resource], period: Period, rule: Mapping[str, Any]
) -> dict[Key, Decimal] | None:
    """Return the sums of the tables of another item, by ``other_by``; None where they leave out a day."""
    if "other_series" in rule:
        return _balances_there(_up_to(period.end, others), rule)
    within = [other for other in others if _lies_in(other.period, period)]
    return _sums_there(within, rule) if _covers(within, period) else None


def _sums_here(resource: Resource, rule: Mapping[str, Any]) -> dict[Key, tuple[Decimal, Table, int]]:
    table, rows = rule_rows(resource, rule)
    keys, amounts = table.keys(tuple(rule.get("by", ()))), table.column(rule["of"])
    sums: dict[Key, tuple[Decimal, Table, int]] = {}
    for index in rows:
        label = str(table.column(rule["label"])[index]) if "label" in rule else ""
        if amounts[index] is None or label == rule.get("total", "") != "" or label.startswith(OF_WHICH):
            continue
        sums[keys[index]] = (sums.get(keys[index], (ZERO, table, 0))[0] + amounts[index], table, index)
    return sums


def _sums_there(others: Sequence[Resource], rule: Mapping[str, Any]) -> dict[Key, Decimal]:
    sums: dict[Key, Decimal] = {}
    for other in others:
        table, rows = _details(other, rule)
        keys, amounts = table.keys(tuple(rule.get("other_by", ()))), table.amounts(rule["other"])
        for index in rows:
            sums[keys[index]] = sums.get(keys[index], ZERO) + amounts[index]
    return sums


def _balances_there(others: Sequence[Resource], rule: Mapping[str, Any]) -> dict[Key, Decimal]:
    last: dict[tuple[str, Key], tuple[Key, Decimal]] = {}
    for other in others:
        table, rows = _details(other, rule)
        series = table.keys(tuple(rule["other_series"]))
        keys, amounts = table.keys(tuple(rule.get("other_by", ()))), table.amounts(rule["other"])
        for index in rows:
            last[other.slug, series[index]] = (keys[index], amounts[index])
    sums: dict[Key, Decimal] = {}
    for key, amount in last.values():
        sums[key] = sums.get(key, ZERO) + amount
    return sums


def _details(other: Resource, rule: Mapping[str, Any]) -> tuple[Table, Sequence[int]]:
    """Return the rows that the rule selects, without 合计 and 其中 rows unless it names them."""
    where, total = rule.get("other_where", {}), other.item.laws.get("total")
    if "other_part" in rule:
        table = other.parts[rule["other_part"]]
        return table, rows_where(table, where)
    table, rows = other.table, rows_where(other.table, where)
    if total is None or total["label"] in where:
        return table, rows
    labels = table.column(total["label"])
    return table, [i for i in rows if labels[i] != total["total"] and not str(labels[i]).startswith(OF_WHICH)]


def _up_to(end: date, others: Sequence[Resource]) -> Sequence[Resource]:
    """Return those of ``others`` that reach ``end`` without a gap, oldest first; none where none does."""
    found: list[Resource] = []
    first = end + _ONE_DAY if end < date.max else end
    for other in sorted(others, key=lambda resource: resource.period.end, reverse=True):
        if other.period.end > end:
            continue
        if other.period.end + _ONE_DAY < first:
            break
        first = min(first, other.period.start)
        found.append(other)
    return found[::-1]


def _lies_in(inner: Period, outer: Period) -> bool:
    return outer.start <= inner.start and inner.end <= outer.end


def _covers(others: Sequence[Resource], period: Period) -> bool:
    """Return whether ``others`` leave no day of ``period`` out."""
    day = period.start
    for other in sorted(others, key=lambda resource: resource.period.start):
        if other.period.start > day:
            return False
        day = max(day, other.period.end + _ONE_DAY)
    return day > period.end


def exclusive(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a warning, without the name, where a person is on two mutually exclusive lists of a month."""
    for rule in options["rules"]:
        if resource.slug not in rule["schemes"]:
            continue
        for other in context.others.get(resource.item.name, ()):
            is_other_list = other.slug in rule["schemes"] and other.slug != resource.slug
            if not is_other_list or other.path > resource.path or not _same_month(other, resource):
                continue
            lines = {key: line for key, line, _place in _people(other, rule)}
            for key, _line, place in _people(resource, rule):
                if key in lines and None not in key:
                    facts = {"scheme": other.scheme, "file": other.path, "line": lines[key]}
                    yield Finding.of("exclusive", place, **facts)


EXCLUSIVE_CHECK = CheckDefinition(
    "exclusive",
    exclusive,
    title=N_("不能同时享受的没有同时出现"),
    mistake=N_("同一人同时写进了不能同时享受的两项"),
    rule_options={"columns": COLUMNS, "schemes": TEXTS},
    rule_needs=("columns", "schemes"),
    looks_across=True,
)


def _people(resource: Resource, rule: Mapping[str, Any]) -> Iterator[tuple[Key, int, Place]]:
    """Yield the key, the line and the cell of each person on a list."""
    table, rows = rule_rows(resource, rule)
    keys, name = table.keys(tuple(rule["columns"])), rule["columns"][-1]
    for index in rows:
        line = table.line_of(index, name)
        yield keys[index], line, Place(resource.path, line, name)


def _same_month(first: Resource, second: Resource) -> bool:
    return Period.holding(first.period.start, "month") == Period.holding(second.period.start, "month")


def precedes(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a warning where a step is not dated before the nearest step of another item."""
    for rule in options["rules"]:
        table, rows = rule_rows(resource, rule)
        others = context.others.get(rule["item"], ())
        days = sorted({day for other in others for day in _other_cells(other, rule, rule["other"])})
        for index in rows:
            step_day = table.column(rule["column"])[index]
            day = None if step_day is None else nearest(days, step_day)
            if day is None or step_day < day or (step_day - day).days > _YEAR:
                continue
            for article in context.articles(rule, resource, step_day):
                place = Place(resource.path, table.line_of(index, rule["column"]), rule["column"])
                facts = {
                    "column": rule["column"],
                    "date": step_day,
                    "other": rule["other"],
                    "other_date": day,
                }
                facts |= {"item": others[0].item.title, "basis": cited(article.citation)}
                yield Finding.of("too-late", place, **facts)


PRECEDES_CHECK = CheckDefinition(
    "precedes",
    precedes,
    title=N_("早于应当早于的日子"),
    mistake=N_("日期写得比应当早于的那一天还晚"),
    rule_options={**OTHER_ITEM, "column": DATE, "other": OTHER_DATE, "articles": ARTICLES},
    rule_needs=("column", "item", "other", "articles"),
    looks_across=True,
)


def nearest(days: Sequence[date], day: date) -> date | None:
    """Return the one of ``days``, which are in order, that is nearest to ``day``; the earlier of two."""
    after = bisect_left(days, day)
    return min(days[max(0, after - 1) : after + 1], key=lambda other: abs((other - day).days), default=None)


def _other_cells(other: Resource, rule: Mapping[str, Any], name: str) -> Iterator[Any]:
    table = other.parts[rule["other_part"]] if "other_part" in rule else other.table
    for index in rows_where(table, rule.get("other_where", {})):
        cell = table.column(name)[index]
        if cell is not None:
            yield cell
