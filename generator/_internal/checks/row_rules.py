"""Checks for required cells, and for forbidden, repeated, missing, unordered and overlapping rows."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from functools import lru_cache
from itertools import pairwise
from typing import Any

from generator._internal.checks.arithmetic.balances import series_prefix
from generator._internal.checks.arithmetic.ledger_arithmetic import money
from generator._internal.checks.check_context import CheckContext, cited, rule_rows
from generator._internal.checks.check_options import (
    ARTICLES,
    COLUMN,
    COLUMNS,
    DATE,
    NUMBER,
    NUMBERS,
    TEXT,
    CheckDefinition,
)
from generator._internal.messages import N_, _
from generator._internal.model.finding import Finding, Place
from generator._internal.model.resource import Resource
from generator._internal.model.table import Table

Options = Mapping[str, Any]
_NUMBER = re.compile(r"(?P<head>.*?)(?P<number>[0-9]{1,9})", re.DOTALL)


def requires(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a warning for each required cell that is empty in the rows of the rule.

    ``over`` limits the rule to rows whose number there exceeds the county's ``threshold``; without such a
    threshold the rule is skipped. In the columns ``above_zero`` a 0 counts as empty.
    """
    for rule in options["rules"]:
        table, rows = rule_rows(resource, rule)
        limit = context.thresholds.get(rule.get("threshold", ""))
        if "over" in rule and limit is None:
            continue
        articles = list(context.articles(rule, resource, resource.period.end))
        if "articles" in rule and not articles:
            continue
        basis = cited(articles[0].citation if articles else rule.get("basis", ""))
        if limit is not None and "over" in rule:
            values = table.column(rule["over"])
            rows = [index for index in rows if values[index] is not None and values[index] > limit]
        for index in rows:
            for name in (*rule.get("filled", ()), *rule.get("above_zero", ())):
                cell = table.column(name)[index]
                if cell is None or (cell == 0 and name not in rule.get("filled", ())):
                    place = Place(resource.path, table.line_of(index, name), name)
                    reason = _reason(table, index, rule, limit)
                    yield Finding.of("required-when", place, column=name, reason=reason, basis=basis)


REQUIRES_CHECK = CheckDefinition(
    "requires",
    requires,
    title=N_("该填的填了"),
    mistake=N_("该填的没有填：大额的、特别的要写明原因或哪次会议同意"),
    rule_options={
        "filled": COLUMNS,
        "above_zero": NUMBERS,
        "over": NUMBER,
        "threshold": TEXT,
        "articles": ARTICLES,
        "basis": TEXT,
    },
    rule_needs=("filled|above_zero", "where|over|articles|basis"),
)


def _reason(table: Table, index: int, rule: Mapping[str, Any], limit: Decimal | None) -> str:
    """Return why something must be filled in here: what the row is about, or how much it exceeds."""
    if limit is not None and "over" in rule:
        value = money(table.column(rule["over"])[index])
        return _("{column}是 {value}，超过 {limit}").format(
            column=rule["over"], value=value, limit=money(limit)
        )
    cells = (table.column(name)[index] for name in rule.get("where", {}) or _lead(table))
    return "、".join(str(cell) for cell in cells if cell is not None) or _("本行")


def _lead(table: Table) -> list[str]:
    """Return the column that names a row, unless it names a person."""
    return [field.name for field in table.schema.fields if field.role == "lead" and not field.privacy]


def forbidden(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a warning for each row that holds what the article in force does not allow."""
    for rule in options["rules"]:
        table, rows = rule_rows(resource, rule)
        column = next(iter(rule["where"]))
        for article in context.articles(rule, resource, resource.period.end):
            for index in rows:
                place = Place(resource.path, table.line_of(index, column), column)
                basis = cited(article.citation)
                yield Finding.of("forbidden", place, value=table.column(column)[index], basis=basis)


FORBIDDEN_CHECK = CheckDefinition(
    "forbidden",
    forbidden,
    title=N_("没有不允许的事项"),
    mistake=N_("写了按规定不应有的事项，没有说明依据"),
    rule_options={"articles": ARTICLES},
    rule_needs=("where", "articles"),
)


def repeated(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a warning, without quoting the values, where a row duplicates an earlier row."""
    candidates: dict[tuple[int, tuple[str, ...]], Sequence[int]] = {}
    for rule in options["rules"]:
        table, rows = rule_rows(resource, rule)
        # Text columns are compared first; numbers only in rows whose texts match.
        words = tuple(name for name in rule["columns"] if not table.schema.field_named(name).is_numeric)
        if "where" in rule:
            alike = _alike(table, words, rows)
        else:
            # Rules that differ only in numeric columns share their candidate rows.
            if (id(table), words) not in candidates:
                candidates[id(table), words] = _alike(table, words, rows)
            alike = candidates[id(table), words]
        columns = [table.column(name) for name in rule["columns"]]
        seen: dict[tuple[Any, ...], int] = {}
        for index in alike:
            key = tuple([column[index] for column in columns])
            if None in key:
                continue
            first = seen.setdefault(key, index)
            if first != index:
                name = rule["columns"][-1]
                place = Place(resource.path, table.line_of(index, name), name)
                column_names = "、".join(rule["columns"])
                yield Finding.of("repeated", place, columns=column_names, line=table.line_of(first, name))


REPEATED_CHECK = CheckDefinition(
    "repeated",
    repeated,
    title=N_("没有重复登记"),
    mistake=N_("同一笔登记了两次"),
    rule_options={"columns": COLUMNS},
    rule_needs=("columns",),
)


def _alike(table: Table, names: tuple[str, ...], rows: Sequence[int]) -> Sequence[int]:
    """Return those of ``rows`` that share their cells in ``names`` with another of them."""
    if len(rows) < 2:
        return ()
    all_keys = table.keys(names)
    keys = all_keys if len(rows) == len(all_keys) else [all_keys[row] for row in rows]
    if len(set(keys)) == len(keys):
        return ()
    times = Counter(keys)
    return [row for row, key in zip(rows, keys, strict=True) if times[key] > 1]


def continuous(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a warning where numbers that should follow each other (weeks, vouchers) leave some out.

    A voucher is numbered by its trailing digits, each series by what stands before them and by ``by``.
    """
    for rule in options["rules"]:
        table, rows = rule_rows(resource, rule)
        series: dict[tuple[Any, ...], dict[int, int]] = {}
        by, column = table.keys(tuple(rule.get("by", ()))), table.column(rule["column"])
        for index in rows:
            cell = column[index]
            numbered = None if cell is None else _numbered(str(cell))
            if numbered is not None:
                numbers = series.setdefault((*by[index], numbered[0]), {})
                numbers.setdefault(numbered[1], index)
        for numbers in series.values():
            ordered = sorted(numbers)
            if ordered[-1] - ordered[0] < len(ordered):
                continue
            for before, after in pairwise(ordered):
                if after - before > 1:
                    name, first, second = rule["column"], numbers[before], numbers[after]
                    place = Place(resource.path, table.line_of(second, name), name)
                    cells = {"before": table.column(name)[first], "after": table.column(name)[second]}
                    yield Finding.of("sequence-gap", place, column=name, missing=after - before - 1, **cells)


CONTINUOUS_CHECK = CheckDefinition(
    "continuous",
    continuous,
    title=N_("编号连续"),
    mistake=N_("编号中间缺号：作废的号要在备注里说明"),
    rule_options={"column": COLUMN, "by": COLUMNS},
    rule_needs=("column",),
)


# Vouchers are numbered alike in every village.
@lru_cache(maxsize=4_096)
def _numbered(cell: str) -> tuple[str, int] | None:
    """Return what stands before the trailing number of a cell, and the number."""
    match = _NUMBER.fullmatch(cell)
    return None if match is None else (match["head"], int(match["number"]))


def ascending(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a warning where a row has an earlier date, or a smaller number, than the row above.

    The values of an enumerated column, such as stages, rank in the order of the enumeration.
    """
    for rule in options["rules"]:
        table, rows = rule_rows(resource, rule)
        last: dict[tuple[Any, ...], int] = {}
        by, column = table.keys(tuple(rule.get("by", ()))), table.column(rule["column"])
        words = table.schema.field_named(rule["column"]).constraints.get("enum")
        order = {word: position for position, word in enumerate(words)} if words else None
        ranks: Sequence[Any] = column if order is None else [order.get(word) for word in column]
        for index in rows:
            if ranks[index] is None:
                continue
            above = last.get(by[index])
            last[by[index]] = index
            if above is not None and ranks[index] < ranks[above]:
                place = Place(resource.path, table.line_of(index, rule["column"]), rule["column"])
                facts = {"value": column[index], "previous": column[above]}
                facts["less"] = _("早") if words or isinstance(column[index], date) else _("小")
                line = table.line_of(above, rule["column"])
                yield Finding.of("not-ascending", place, column=rule["column"], line=line, **facts)


ASCENDING_CHECK = CheckDefinition(
    "ascending",
    ascending,
    title=N_("按先后排列"),
    mistake=N_("没有按先后排列，多半是日期写错"),
    rule_options={"column": COLUMN, "by": COLUMNS},
    rule_needs=("column",),
)


def overlaps(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a warning where two spans of the same thing overlap, both ends included.

    A span that ends before it starts is left to the date_order check.
    """
    for rule in options["rules"]:
        table, rows = rule_rows(resource, rule)
        things = table.keys(tuple(rule["by"]))
        spans: dict[tuple[Any, ...], list[tuple[date, date, int]]] = {}
        for index in rows:
            start, end = table.column(rule["from"])[index], table.column(rule["to"])[index]
            if None not in (start, end, *things[index]) and start <= end:
                spans.setdefault(things[index], []).append((start, end, index))
        for span in spans.values():
            latest = min(span)
            for start, end, index in sorted(span)[1:]:
                if start <= latest[1]:
                    place = Place(resource.path, table.line_of(index, rule["from"]), rule["from"])
                    line = table.line_of(latest[2], rule["from"])
                    thing = series_prefix(things[index], table.schema, rule)
                    yield Finding.of("overlap", place, thing=thing, start=start, line=line)
                latest = max(latest, (start, end, index), key=lambda entry: entry[1])


OVERLAPS_CHECK = CheckDefinition(
    "overlaps",
    overlaps,
    title=N_("期限不重叠"),
    mistake=N_("同一样东西的期限重叠"),
    rule_options={"by": COLUMNS, "from": DATE, "to": DATE},
    rule_needs=("by", "from", "to"),
)
