"""Checks the order of dates, the gaps between them, the length of terms, and overdue rows."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date, timedelta
from typing import Any

from generator._internal.checks.check_context import CheckContext, rule_rows
from generator._internal.checks.check_options import (
    ARTICLES,
    DATE,
    DATES,
    NUMBER,
    PART,
    PART_COLUMN,
    TEXTS,
    CheckDefinition,
)
from generator._internal.messages import N_
from generator._internal.model.finding import Finding, Place
from generator._internal.model.resource import Resource
from generator._internal.model.table import Table

Options = Mapping[str, Any]
_ONE_DAY = timedelta(days=1)


def date_order(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a warning where a later step bears an earlier date; empty dates are passed over."""
    for rule in options["rules"]:
        table, rows = rule_rows(resource, rule)
        for index in rows:
            previous: tuple[str, date] | None = None
            for name in rule["dates"]:
                day = table.column(name)[index]
                if day is None:
                    continue
                if previous is not None and day < previous[1]:
                    facts = {"stage": name, "date": day, "previous": previous[0]}
                    place = _place(resource, table, index, name)
                    yield Finding.of("date-order", place, previous_date=previous[1], **facts)
                previous = (name, day)


DATE_ORDER_CHECK = CheckDefinition(
    "date_order",
    date_order,
    title=N_("日期先后不颠倒"),
    mistake=N_("日期前后颠倒，多半是月和日写错"),
    rule_options={"dates": DATES},
    rule_needs=("dates",),
)


def gaps(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a warning where two steps lie closer together than the article in force on the later day asks."""
    for rule in options["rules"]:
        for table, index, start, end in _steps(resource, rule):
            for article in context.articles(rule, resource, end):
                least, days = article.number("days"), (end - start).days
                if least and days < least:
                    facts = {"first": rule["from"], "second": rule["to"], "days": days, "least": least}
                    place = _place(resource, table, index, rule["from"])
                    yield Finding.of("gap-short", place, basis=article.citation, **facts)


GAPS_CHECK = CheckDefinition(
    "gaps",
    gaps,
    title=N_("两步之间隔够法定的天数"),
    mistake=N_("两步之间的天数不够：请核对日期，确实不满的要说明原因"),
    rule_options={"from": DATE, "to": DATE, "articles": ARTICLES},
    rule_needs=("from", "to", "articles"),
)


def within(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a warning where the second step came later than the article in force at the first allows.

    Working days count from the day after the first step; a year without a holiday table is told instead.
    """
    for rule in options["rules"]:
        for table, index, start, end in _steps(resource, rule):
            for article in context.articles(rule, resource, start):
                place = _place(resource, table, index, rule["to"])
                facts = {"first": rule["from"], "second": rule["to"], "basis": article.citation}
                most, days = article.number("most_days"), (end - start).days
                if most and days > most:
                    yield Finding.of("gap-long", place, days=days, most=most, **facts)
                most_workdays = article.number("most_workdays")
                if not most_workdays or end <= start:
                    continue
                workdays = context.workdays.count(start + _ONE_DAY, end)
                if workdays is None and days > most_workdays:
                    year = context.workdays.lacking_year(start, days)
                    yield Finding.of("holidays-unknown", place, year=year)
                elif workdays is not None and workdays > most_workdays:
                    yield Finding.of("gap-long-workdays", place, days=workdays, most=most_workdays, **facts)


WITHIN_CHECK = CheckDefinition(
    "within",
    within,
    title=N_("两步之间没有超过规定的天数"),
    mistake=N_("两步之间的天数超过规定：请核对日期，确实超过的要说明原因"),
    rule_options={"from": DATE, "to": DATE, "articles": ARTICLES},
    rule_needs=("from", "to", "articles"),
)


def terms(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a warning where a term is longer than the years of the article in force when it began."""
    for rule in options["rules"]:
        for table, index, start, end in _steps(resource, rule):
            for article in context.articles(rule, resource, start):
                years = article.number("years")
                last = _years_after(start, years)
                if years and last is not None and end > last:
                    facts = {"first": rule["from"], "second": rule["to"], "start": start, "end": end}
                    place = _place(resource, table, index, rule["to"])
                    yield Finding.of("term-long", place, years=years, basis=article.citation, **facts)


TERMS_CHECK = CheckDefinition(
    "terms",
    terms,
    title=N_("任期或期限没有超过规定的年数"),
    mistake=N_("任期或期限写得比规定的长"),
    rule_options={"from": DATE, "to": DATE, "articles": ARTICLES},
    rule_needs=("from", "to", "articles"),
)


def in_period(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a warning where a date lies outside the period of the table."""
    period = resource.period
    for rule in options["rules"]:
        table, rows = rule_rows(resource, rule)
        for name in rule["dates"]:
            column = table.column(name)
            for index in rows:
                day = column[index]
                if day is not None and not period.start <= day <= period.end:
                    place = _place(resource, table, index, name)
                    yield Finding.of("date-outside", place, column=name, date=day, period=period.title)


IN_PERIOD_CHECK = CheckDefinition(
    "in_period",
    in_period,
    title=N_("日期在本期里"),
    mistake=N_("日期不在这一期里：写错了年月，或把上月的单据写进了本月"),
    rule_options={"dates": DATES},
    rule_needs=("dates",),
)


def ageing(resource: Resource, options: Options, context: CheckContext) -> Iterator[Finding]:
    """Yield a warning for each overdue open row in the newest table of its series.

    A row is open when it has no date in ``done``, or a non-zero amount in ``open``. A table shows the state
    at the end of its period, or today if the period has not ended.
    """
    series = [r for r in context.others.get(resource.item.name, ()) if r.slug == resource.slug]
    if series and series[-1].period != resource.period:
        return
    for rule in options["rules"]:
        day = _day_of_state(resource, context.as_of)
        table, rows = rule_rows(resource, rule)
        for index in rows:
            due = table.column(rule["due"])[index]
            if due is not None and due < day and _is_open(table, index, rule):
                place = _place(resource, table, index, rule["due"])
                yield Finding.of("row-overdue", place, column=rule["due"], date=due)


AGEING_CHECK = CheckDefinition(
    "ageing",
    ageing,
    title=N_("到期的已经办结"),
    mistake=N_("到期的事项没有写后来怎样"),
    rule_options={"due": DATE, "open": NUMBER, "done": DATE},
    rule_needs=("due", "open|done|where"),
    looks_across=True,
)


def ageing_days(resource: Resource) -> set[date]:
    """Return the days on which something in ``resource`` begins to be overdue."""
    days: set[date] = set()
    if resource.is_held_back:
        return days
    end = _day_of_state(resource, date.max)
    for rule in resource.item.laws.get("ageing", {}).get("rules", ()):
        table, rows = rule_rows(resource, rule)
        dues = (table.column(rule["due"])[index] for index in rows if _is_open(table, index, rule))
        days |= {due + _ONE_DAY for due in dues if due is not None and due < end}
    return days


def _day_of_state(resource: Resource, as_of: date) -> date:
    return min(as_of, resource.period.end) if resource.item.period_kind else as_of


def _is_open(table: Table, index: int, rule: Mapping[str, Any]) -> bool:
    if "done" in rule and table.column(rule["done"])[index] is not None:
        return False
    return "open" not in rule or table.column(rule["open"])[index] not in (None, 0)


def _steps(resource: Resource, rule: Mapping[str, Any]) -> Iterator[tuple[Table, int, date, date]]:
    """Yield table, row and both dates wherever both are filled in."""
    table, rows = rule_rows(resource, rule)
    starts, ends = table.column(rule["from"]), table.column(rule["to"])
    for index in rows:
        if starts[index] is not None and ends[index] is not None:
            yield table, index, starts[index], ends[index]


def _years_after(day: date, years: int) -> date | None:
    """Return the same day ``years`` later, 1 March for a 29 February; None beyond the year 9999."""
    if day.year + years > date.max.year:
        return None
    try:
        return day.replace(year=day.year + years)
    except ValueError:
        return date(day.year + years, 3, 1)


def _place(resource: Resource, table: Table, index: int, name: str) -> Place:
    return Place(resource.path, table.line_of(index, name), name)


def stages(resource: Resource, options: Mapping[str, Any], context: CheckContext) -> Iterator[Finding]:
    """Yield a warning for each stage that is missing or dated before the stage it should follow.

    A missing stage is to be written behind the one before it: that is where the finding points.
    """
    table = resource.parts[options["part"]]
    dates: dict[str, tuple[date, int]] = {}
    for stage, day, line in zip(
        table.column(options["stage"]), table.column(options["date"]), table.lines, strict=True
    ):
        if stage is not None and day is not None:
            dates.setdefault(stage, (day, line))
    if not len(table):
        # One sentence: a warning for each stage would fill a phone's screen above the text itself.
        yield Finding.of("stages-missing", Place(resource.path, 1), stages="、".join(options["order"]))
        return
    previous: str | None = None
    for stage in options["order"]:
        if stage not in dates:
            line = dates[previous][1] if previous is not None else table.lines[0]
            yield Finding.of("stage-missing", Place(resource.path, line, options["stage"]), stage=stage)
            continue
        day, line = dates[stage]
        if previous is not None and day < dates[previous][0]:
            yield Finding.of(
                "stage-order",
                Place(resource.path, line, options["date"]),
                stage=stage,
                date=day.isoformat(),
                previous=previous,
                previous_date=dates[previous][0].isoformat(),
            )
        previous = stage


STAGES_CHECK = CheckDefinition(
    "stages",
    stages,
    title=N_("各步骤齐全，日期先后不颠倒"),
    mistake=N_("漏了一步的日期，或者后一步写得比前一步早"),
    options={"part": PART, "stage": PART_COLUMN, "date": PART_COLUMN, "order": TEXTS},
    needs=("part", "stage", "date", "order"),
)
