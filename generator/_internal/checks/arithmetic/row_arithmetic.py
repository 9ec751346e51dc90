"""Checks relations between the cells of one row, or between a document's head and its lists.

Each check takes a list of ``rules``. ``part`` applies a rule to that list of a document, and ``where`` limits
it to the rows that hold the given words.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from generator._internal.checks.arithmetic.ledger_arithmetic import money
from generator._internal.checks.check_context import CheckContext, rule_rows
from generator._internal.checks.check_options import (
    COLUMN,
    COLUMNS,
    HEAD_NUMBER,
    NUMBER,
    NUMBERS,
    PART_NUMBER,
    TEXTS,
    CheckDefinition,
)
from generator._internal.messages import N_
from generator._internal.model.credit_code import has_credit_check
from generator._internal.model.finding import Finding, Place
from generator._internal.model.resource import Resource
from generator._internal.model.table import OF_WHICH, ZERO, Table

Options = Mapping[str, Any]


def sums(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a finding where a cell is not the sum of others in its row.

    A row is skipped when the sum is empty, or when all its terms other than derived ones are empty.
    """
    for rule in options["rules"]:
        table, rows = rule_rows(resource, rule)
        added = [table.amounts(name) for name in rule["of"]]
        taken = [table.amounts(name) for name in rule.get("less", ())]
        stated_column = table.column(rule["is"])
        parts = [
            table.column(name)
            for name in (*rule["of"], *rule.get("less", ()))
            if not table.schema.field_named(name).is_derived
        ]
        for index in rows:
            stated = stated_column[index]
            computed = sum((c[index] for c in added), ZERO) - sum((c[index] for c in taken), ZERO)
            if stated is None or stated == computed or all(part[index] is None for part in parts):
                continue
            terms = " ＋ ".join(_term(table, name, index) for name in rule["of"])
            terms += "".join(f" － {_term(table, name, index)}" for name in rule.get("less", ()))
            place = Place(resource.path, table.line_of(index, rule["is"]), rule["is"])
            facts = {"target": rule["is"], "stated": money(stated), "computed": money(computed)}
            yield Finding.of("sums", place, terms=terms, **facts)


SUMS_CHECK = CheckDefinition(
    "sums",
    sums,
    title=N_("同一行里，合计等于各项相加减"),
    mistake=N_("同一行里合计和各项对不上：正负号写反、漏填一格最常见"),
    rule_options={"is": NUMBER, "of": NUMBERS, "less": NUMBERS},
    rule_needs=("is", "of"),
)


def _term(table: Table, name: str, index: int) -> str:
    value = table.column(name)[index]
    return f"{name} {money(ZERO if value is None else value)}"


def limits(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a finding where one cell exceeds another of its row that it is a part of."""
    for rule in options["rules"]:
        table, rows = rule_rows(resource, rule)
        part, whole = table.column(rule["less"]), table.column(rule["more"])
        for index in rows:
            less, more = part[index], whole[index]
            line = table.line_of(index, rule["less"])
            if less is not None and more is not None and less > more:
                facts = {"less": rule["less"], "more": rule["more"]}
                counts = {"less_count": money(less), "more_count": money(more)}
                yield Finding.of("limits", Place(resource.path, line, rule["less"]), **facts, **counts)


LIMITS_CHECK = CheckDefinition(
    "limits",
    limits,
    title=N_("部分不多于全部"),
    mistake=N_("部分写得比全部还多：两格填颠倒了"),
    rule_options={"less": NUMBER, "more": NUMBER},
    rule_needs=("less", "more"),
)


def counts(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a finding where a stated count differs from the number of rows listed.

    With ``by`` a person may be listed twice: any count from the distinct keys up to all rows is accepted.
    """
    for rule in options["rules"]:
        part, rows = rule_rows(resource, rule)
        keys = part.keys(tuple(rule["by"])) if "by" in rule else rows
        least = len({keys[row] for row in rows}) if "by" in rule else len(rows)
        for index, stated in enumerate(resource.table.column(rule["stated"])):
            if stated is not None and not least <= stated <= len(rows):
                place = Place(resource.path, resource.table.line_of(index, rule["stated"]), rule["stated"])
                facts = {"target": rule["stated"], "stated": stated, "part": listed(rule)}
                yield Finding.of("counts", place, rows=len(rows), **facts)


COUNTS_CHECK = CheckDefinition(
    "counts",
    counts,
    title=N_("写的个数等于列出的条数"),
    mistake=N_("写的个数和下面列出的条数不同"),
    rule_options={"stated": HEAD_NUMBER, "by": COLUMNS},
    rule_needs=("part", "stated"),
)


def part_totals(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a finding where a stated total is not the sum of a list's column; rows 其中… are parts."""
    for rule in options["rules"]:
        part, rows = rule_rows(resource, rule)
        amounts = part.amounts(rule["of"])
        label = part.schema.name_of("lead")
        labels = part.column(label) if label is not None else [""] * len(part)
        whole = (row for row in rows if not str(labels[row]).startswith(OF_WHICH))
        computed = sum((amounts[row] for row in whole), ZERO)
        for index, stated in enumerate(resource.table.column(rule["stated"])):
            if stated is not None and stated != computed:
                place = Place(resource.path, resource.table.line_of(index, rule["stated"]), rule["stated"])
                facts = {"target": rule["stated"], "part": listed(rule), "column": rule["of"]}
                yield Finding.of(
                    "part-totals", place, stated=money(stated), computed=money(computed), **facts
                )


PART_TOTALS_CHECK = CheckDefinition(
    "part_totals",
    part_totals,
    title=N_("写的总数等于各行相加"),
    mistake=N_("写的总数和下面各行相加不同"),
    rule_options={"stated": HEAD_NUMBER, "of": PART_NUMBER},
    rule_needs=("part", "stated", "of"),
)


def listed(rule: Mapping[str, Any]) -> str:
    """Return a finding's name for the rows that ``rule`` selects: 名单（女）."""
    words = "、".join(word for words in rule.get("where", {}).values() for word in words)
    return f"{rule.get('part', '')}（{words}）" if words else str(rule.get("part", ""))


def distinct(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a warning where one person holds two roles that must be separate."""
    for rule in options["rules"]:
        table, rows = rule_rows(resource, rule)
        for index in rows:
            seen: dict[Any, str] = {}
            for name in rule["columns"]:
                cell = table.column(name)[index]
                if cell is not None and cell in seen:
                    place = Place(resource.path, table.line_of(index, name), name)
                    yield Finding.of("distinct", place, first=seen[cell], second=name)
                seen.setdefault(cell, name)


DISTINCT_CHECK = CheckDefinition(
    "distinct",
    distinct,
    title=N_("应当分开的职责不由一人兼办"),
    mistake=N_("应当分开办的两件事写成同一个人"),
    rule_options={"columns": COLUMNS},
    rule_needs=("columns",),
)


def credit_code(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield findings for unified credit codes with a wrong check mark or of another kind of body."""
    for rule in options["rules"]:
        table, rows = rule_rows(resource, rule)
        for index in rows:
            code = table.column(rule["column"])[index]
            if code is None:
                continue
            place = Place(resource.path, table.line_of(index, rule["column"]), rule["column"])
            if not has_credit_check(code):
                yield Finding.of("credit-code", place, value=code)
            elif rule.get("prefixes") and not code.startswith(tuple(rule["prefixes"])):
                yield Finding.of("credit-code-kind", place, value=code, allowed="、".join(rule["prefixes"]))


CREDIT_CODE_CHECK = CheckDefinition(
    "credit_code",
    credit_code,
    title=N_("统一社会信用代码的校验位正确"),
    mistake=N_("统一社会信用代码抄错：18 位，没有字母 I、O、S、V、Z"),
    rule_options={"column": COLUMN, "prefixes": TEXTS},
    rule_needs=("column",),
)
