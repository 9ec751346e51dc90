"""Checks the size and composition of a body, and the share of its members that agreed."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from generator._internal.checks.arithmetic.row_arithmetic import listed
from generator._internal.checks.check_context import CheckContext, cited, rule_rows
from generator._internal.checks.check_options import (
    ARTICLES,
    COLUMN,
    NUMBER,
    SHARE,
    TEXT,
    TEXTS,
    CheckDefinition,
)
from generator._internal.messages import N_, _
from generator._internal.model.finding import Finding, Place
from generator._internal.model.resource import Resource

Options = Mapping[str, Any]


def shares(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a warning where the record does not show the share of votes that is asked for.

    ``at_least`` p/q holds when q × votes ≥ p × of, ``more_than`` when it is greater: integers only. The
    share stands in the rule itself with its ``basis`` (a body's own charter), or in its articles.
    """
    for rule in options["rules"]:
        table, rows = rule_rows(resource, rule)
        articles = context.articles(rule, resource, resource.period.end)
        asked = [(a.share, bool(a.number("strict")), a.citation) for a in articles if a.share]
        for key in ("at_least", "more_than"):
            if key in rule:
                asked.append((rule[key], key == "more_than", rule.get("basis", "")))
        for share, is_strict, basis in asked:
            numerator, denominator = map(int, share.split("/"))
            for index in rows:
                votes, members = table.column(rule["votes"])[index], table.column(rule["of"])[index]
                if votes is None or members is None:
                    continue
                margin = denominator * votes - numerator * members
                if margin < 0 or (margin == 0 and is_strict):
                    place = Place(resource.path, table.line_of(index, rule["votes"]), rule["votes"])
                    facts = {
                        "votes_name": rule["votes"],
                        "votes": votes,
                        "of_name": rule["of"],
                        "of": members,
                    }
                    code = "share-exceeded" if is_strict else "share-reached"
                    yield Finding.of(code, place, share=share, basis=cited(basis), **facts)


SHARES_CHECK = CheckDefinition(
    "shares",
    shares,
    title=N_("同意的达到规定的份额"),
    mistake=N_("同意的没有达到规定的份额：请核对票数和人数"),
    rule_options={
        "votes": NUMBER,
        "of": NUMBER,
        "articles": ARTICLES,
        "at_least": SHARE,
        "more_than": SHARE,
        "basis": TEXT,
    },
    rule_needs=("votes", "of", "at_least|more_than|articles"),
)


def sizes(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a warning where a body has fewer or more members than the article in force requires.

    The size is the number of selected rows, or the value in the column ``number``; ``unit`` replaces 人 in
    the finding. A rule that selects no row is skipped.
    """
    for rule in options["rules"]:
        table, rows = rule_rows(resource, rule)
        if not len(rows):
            continue
        column, unit = rule.get("number", ""), rule.get("unit", _("人"))
        sized = [(table.column(column)[index], index) for index in rows] if column else [(len(rows), rows[0])]
        for size, index in sized:
            if size is None:
                continue
            place = Place(
                resource.path, table.line_of(index, column) if column else table.lines[index], column or None
            )
            for article in context.articles(rule, resource, resource.period.end):
                least, most = article.number("least"), article.number("most")
                name = column or _name_of(resource, rule)
                facts = {"part": name, "size": size, "basis": cited(article.citation), "unit": unit}
                if size < least or (most and size > most):
                    # In a list that is too long, point at the first surplus row.
                    at = place if column or size < least else Place(resource.path, table.lines[rows[most]])
                    yield Finding.of("members-number", at, asked=asked_number(least, most, unit), **facts)
                if article.number("odd") and size % 2 == 0:
                    yield Finding.of("members-odd", place, **facts)


SIZES_CHECK = CheckDefinition(
    "sizes",
    sizes,
    title=N_("人数在规定的范围里"),
    mistake=N_("人数不在规定的范围里"),
    rule_options={"number": NUMBER, "unit": TEXT, "articles": ARTICLES},
    rule_needs=("articles", "part|number|where"),
)


def asked_number(least: int, most: int, unit: str) -> str:
    """Return a required range in words: 3 至 5 人."""
    if not most:
        return _("{least} {unit}以上").format(least=least, unit=unit)
    if not least:
        return _("{most} {unit}以下").format(most=most, unit=unit)
    if least == most:
        return _("{least} {unit}").format(least=least, unit=unit)
    return _("{least} 至 {most} {unit}").format(least=least, most=most, unit=unit)


def _name_of(resource: Resource, rule: Mapping[str, Any]) -> str:
    """Return how a finding calls the rows of the rule: 成员, or 干部名册（村务监督委员会）."""
    return listed({"part": resource.item.title, **rule})


def includes(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a warning where too few rows hold a word such as 女.

    The article sets the share, by default at least one row. The rule is skipped when any cell is empty.
    """
    for rule in options["rules"]:
        table, rows = rule_rows(resource, rule)
        cells = [table.column(rule["column"])[index] for index in rows]
        if not cells or None in cells:
            continue
        held = sum(cell in rule["words"] for cell in cells)
        for article in context.articles(rule, resource, resource.period.end):
            numerator, denominator = map(int, (article.share or f"1/{len(cells)}").split("/"))
            if denominator * held < numerator * len(cells):
                place = Place(resource.path, table.line_of(rows[0], rule["column"]), rule["column"])
                facts = {"part": _name_of(resource, rule), "size": len(cells), "held": held}
                words = "、".join(rule["words"])
                least = _("达到 {share}").format(share=article.share) if article.share else _("有 1 人以上")
                basis = cited(article.citation)
                yield Finding.of("members-include", place, words=words, asked=least, basis=basis, **facts)


INCLUDES_CHECK = CheckDefinition(
    "includes",
    includes,
    title=N_("成员里有应当有的人"),
    mistake=N_("成员里少了应当有的人，多半是这一列漏写"),
    rule_options={"column": COLUMN, "words": TEXTS, "articles": ARTICLES},
    rule_needs=("column", "words", "articles"),
)
