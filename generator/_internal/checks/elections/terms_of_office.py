"""Checks terms that must end together, notice before an election, and households per representative."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterator, Mapping, Sequence
from datetime import date, timedelta
from itertools import accumulate
from typing import Any

from generator._internal.checks.check_context import CheckContext, cited, rows_where, rule_rows
from generator._internal.checks.check_options import (
    ARTICLES,
    DATE,
    NUMBER,
    OTHER_DATE,
    OTHER_ITEM,
    CheckDefinition,
)
from generator._internal.checks.cross_table import nearest
from generator._internal.messages import N_
from generator._internal.model.finding import Finding, Place
from generator._internal.model.resource import Resource

Options = Mapping[str, Any]
# Representatives, group heads and supervisors may be chosen some weeks before the committee itself.
_EARLY_START = timedelta(days=62)
_FIRST = date.min + _EARLY_START
_YEAR = 366
Term = tuple[date, date, str]


def same_term(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a warning where a term does not end with that of the other item in which it began."""
    for rule in options["rules"]:
        terms = sorted(_terms(rule, context))
        # A day lies in the last term begun by then or, if that term has ended, in the longest-lasting one.
        longest = list(accumulate(terms, _longer))
        table, rows = rule_rows(resource, rule)
        for index in rows:
            start, end = table.column(rule["from"])[index], table.column(rule["to"])[index]
            if start is None or end is None:
                continue
            held = _term_of(start, terms, longest)
            if held is None or held[1] == end:
                continue
            for article in context.articles(rule, resource, start):
                place = Place(resource.path, table.line_of(index, rule["to"]), rule["to"])
                facts = {"column": rule["to"], "end": end, "item": held[2], "other_end": held[1]}
                yield Finding.of("term-differs", place, basis=cited(article.citation), **facts)


SAME_TERM_CHECK = CheckDefinition(
    "same_term",
    same_term,
    title=N_("任期与本届同时届满"),
    mistake=N_("补选的任期写得超过本届届满的那一天"),
    rule_options={
        **OTHER_ITEM,
        "from": DATE,
        "to": DATE,
        "articles": ARTICLES,
        "other_from": OTHER_DATE,
        "other_to": OTHER_DATE,
    },
    rule_needs=("from", "to", "item", "other_from", "other_to", "articles"),
    looks_across=True,
)


def _longer(first: Term, second: Term) -> Term:
    return second if second[1] >= first[1] else first


def _term_of(day: date, terms: Sequence[Term], longest: Sequence[Term]) -> Term | None:
    """Return the term in which ``day`` lies, some weeks before its start included."""
    begun = bisect_right(terms, day, key=lambda term: max(term[0], _FIRST) - _EARLY_START)
    if not begun:
        return None
    held = terms[begun - 1] if terms[begun - 1][1] >= day else longest[begun - 1]
    return held if held[1] >= day else None


def _terms(rule: Mapping[str, Any], context: CheckContext) -> Iterator[Term]:
    for other in context.others.get(rule["item"], ()):
        table = other.parts[rule["other_part"]] if "other_part" in rule else other.table
        for index in rows_where(table, rule.get("other_where", {})):
            start, end = table.column(rule["other_from"])[index], table.column(rule["other_to"])[index]
            if start is not None and end is not None:
                yield start, end, other.item.title


def ahead(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a warning where a step precedes that of another item by fewer days than the article requires.

    The nearest step within a year is compared. From the other row's ``until`` date on, another check applies.
    """
    for rule in options["rules"]:
        ends = _days_before(rule, context)
        days = sorted(ends)
        table, rows = rule_rows(resource, rule)
        for index in rows:
            step_day = table.column(rule["column"])[index]
            other = None if step_day is None else nearest(days, step_day)
            if other is None or step_day >= ends[other]:
                continue
            for article in context.articles(rule, resource, step_day):
                least, between = article.number("days"), (other - step_day).days
                if between >= least or abs(between) > _YEAR:
                    continue
                place = Place(resource.path, table.line_of(index, rule["column"]), rule["column"])
                if between >= 0:
                    facts = {"first": rule["column"], "second": rule["other"], "least": least}
                    yield Finding.of("gap-short", place, days=between, basis=article.citation, **facts)
                else:
                    facts = {"column": rule["column"], "date": step_day, "other": rule["other"]}
                    facts |= {"item": context.others[rule["item"]][0].item.title, "other_date": other}
                    yield Finding.of("too-late", place, basis=cited(article.citation), **facts)


AHEAD_CHECK = CheckDefinition(
    "ahead",
    ahead,
    title=N_("比那一天早够法定的天数"),
    mistake=N_("提前的天数不够"),
    rule_options={
        **OTHER_ITEM,
        "column": DATE,
        "other": OTHER_DATE,
        "until": OTHER_DATE,
        "articles": ARTICLES,
    },
    rule_needs=("column", "item", "other", "articles"),
    looks_across=True,
)


def _days_before(rule: Mapping[str, Any], context: CheckContext) -> dict[date, date]:
    """Return each date of the other step, with the day from which the rule no longer applies to it."""
    ends: dict[date, date] = {}
    for other in context.others.get(rule["item"], ()):
        table = other.parts[rule["other_part"]] if "other_part" in rule else other.table
        for index in rows_where(table, rule.get("other_where", {})):
            day = table.column(rule["other"])[index]
            until = table.column(rule["until"])[index] if "until" in rule else None
            if day is not None:
                ends[day] = max(ends.get(day, date.min), until or date.max)
    return ends


def each_for(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a warning where one representative stands for fewer or more households than the article says."""
    for rule in options["rules"]:
        table, rows = rule_rows(resource, rule)
        for index in rows:
            number, base = table.column(rule["number"])[index], table.column(rule["base"])[index]
            if not number or base is None:
                continue
            for article in context.articles(rule, resource, resource.period.end):
                least, most = article.number("least"), article.number("most")
                if base < least * number or base > most * number:
                    place = Place(resource.path, table.line_of(index, rule["number"]), rule["number"])
                    facts = {"number_name": rule["number"], "number": number, "base_name": rule["base"]}
                    basis = cited(article.citation)
                    yield Finding.of(
                        "each-for", place, base=base, least=least, most=most, basis=basis, **facts
                    )


EACH_FOR_CHECK = CheckDefinition(
    "each_for",
    each_for,
    title=N_("每个代表所代表的户数在规定的范围里"),
    mistake=N_("代表人数和户数不相配"),
    rule_options={"number": NUMBER, "base": NUMBER, "articles": ARTICLES},
    rule_needs=("number", "base", "articles"),
)
