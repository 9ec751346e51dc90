"""Keeps a sentence about one row, or one kind of rows, from passing for the whole table."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from decimal import Decimal

from generator._internal.messages import _, translate_term
from generator._internal.model.answer_rule import EACH_ROW, AnswerRule, Sentence, pieces_of
from generator._internal.model.item import ThingRule
from generator._internal.model.period import Period
from generator._internal.site.answers.figures import Rows, figure_of, listed
from generator._internal.site.answers.named_persons import lists_persons
from generator._internal.site.answers.remarks.other_records import some_of
from generator._internal.site.parts.number_text import day

_MOST_RATES = 6
_MOST_OF_A_YEAR = 9  # months
_YEARLY_CLAUSE = re.compile(r"[，,；;][^，,；;。]*\{[^{}]*:yearly\}[^，,；;。.]*")


def _latest_of(sentence: Sentence) -> set[str | None]:
    return {name for _words, name, operation in pieces_of(sentence.say) if operation == "latest"}


def is_of_each_row(rule: AnswerRule, sentence: Sentence, rows: Rows) -> bool:
    """Return whether a sentence is said of every row: by its rule, or lest the latest pass for the only."""
    if sentence.rows.number == EACH_ROW:
        return True
    if not (latest := _latest_of(sentence)):
        return False
    fields = [field for field in rows.schema.fields if field.name in latest]
    told = {name for one in rule.sentences if one.rows.part == sentence.rows.part for name in _latest_of(one)}
    return any(field.type != "date" for field in fields) and rows.schema.name_of("date") not in told


def of_one_row(text: str, row: Rows, known: date | None) -> str:
    """Return a row's sentence with its day, unless that is ``known``; of a vote, with a lacking majority."""
    when, ayes, present = (
        row.cells(name)[0] if (name := row.schema.name_of(role)) else None
        for role in ("date", "yes", "present")
    )
    if ayes is not None and present is not None and 2 * ayes <= present:
        text = _("{text}（同意的没有过半）。").format(text=text.rstrip("。."))
    return _("{span}，{text}").format(span=day(when), text=text) if when and when != known else text


def earlier_others(sentence: Sentence, rows: Rows) -> Iterator[str]:
    """Yield a remark on the rows that the latest does not replace, since they have another name."""
    lead, dated = rows.schema.name_of("lead"), rows.schema.name_of("date")
    if not lead or not dated or not _latest_of(sentence) - {dated} or lists_persons(rows.schema):
        return
    days = zip(rows.cells(dated), rows.cells(lead), strict=True)
    last = {name: when for when, name in sorted(pair for pair in days if None not in pair)}
    newest = max(last.values(), default=None)
    wording = _("{text}（{qualifiers}）")
    if others := [wording.format(text=name, qualifiers=day(at)) for name, at in last.items() if at != newest]:
        yield _("表里另有{records}，没有算在里面。").format(records=some_of(others))


def told_apart(rows: Rows, column: str, things: ThingRule) -> str | None:
    """Return the names of things, each with its number if its table has another of that name."""
    names = []
    tables = {id(table): table for table, _index in rows.rows}
    counts = Counter(name for table in tables.values() for name in table.texts[column])
    for table, index in rows.rows:
        name = table.texts[column][index]
        if name and counts[name] > 1:
            cited = f"{translate_term(things.cited or things.key)} {table.texts[things.key][index]}"
            name = _("{text}（{qualifiers}）").format(text=name, qualifiers=cited)
        names.append(name or None)
    filled = [name for name in names if name]
    figure = listed(rows, rows.schema.field_named(column), filled, len(names) - len(filled))
    return figure.text if figure else None


def with_their_rows(rows: Rows, column: str) -> str | None:
    """Return a column's different numbers, each with its rows' names; None if those tell nothing."""
    lead = rows.schema.name_of("lead")
    if not lead or not rows.schema.field_named(column).is_numeric or lists_persons(rows.schema):
        return None
    groups, told = rows.grouped(column), []
    if not 1 < len(groups) <= _MOST_RATES or len(set(rows.cells(lead))) == 1:
        return None
    for own in groups.values():
        rate, names = (figure_of(own, name, "list") for name in (column, lead))
        if names is None:
            return None
        text = rate.text if rate else _("没有写")
        told.append(_("{text}（{qualifiers}）").format(text=text, qualifiers=names.text))
    return _("、").join(told)


def without_year(wording: str) -> str:
    """Return a sentence without the clause that makes a month's rate into a year's."""
    return _YEARLY_CLAUSE.sub("", wording)


def rate_doubts(rows: Rows, column: str, back_pay: str, earlier: Iterable[tuple[Period, Rows]]) -> list[str]:
    """Return why a month's rate may not be the usual one; ``earlier`` is the same post, newest first."""
    doubts = [_("备注写着「{words}」，不一定是平常的标准").format(words=back_pay)] if back_pay else []
    rates = set(rows.cells(column))
    for period, own in earlier:
        if rates.isdisjoint(own.cells(column)) and (rate := figure_of(own, column, "list")):
            return [*doubts, _("{period}是 {rate}，标准不一样").format(period=period.title, rate=rate.text)]
    return doubts


def earlier_rates(rows: Rows, column: str, earlier: Iterable[tuple[Period, Rows]]) -> Iterator[str]:
    """Yield a remark on the rates that only the ``earlier`` rows have, with what they were for."""
    rates, lead, told = {None, *rows.cells(column)}, rows.schema.name_of("lead"), []
    for period, own in earlier:
        others = Rows(
            own.schema,
            [row for row, rate in zip(own.rows, own.cells(column), strict=True) if rate not in rates],
        )
        if others.rows and (rate := figure_of(others, column, "list")):
            text = _("{title} {amount}").format(title=period.title, amount=rate.text)
            names = figure_of(others, lead, "list") if lead and not lists_persons(rows.schema) else None
            told.append(
                _("{text}（{qualifiers}）").format(text=text, qualifiers=names.text) if names else text
            )
    if told:
        yield _("同一年较早的表里有别的标准：{rates}。").format(rates=some_of(told))


def unpaid_periods(tables: Mapping[Period, Rows]) -> Iterator[str]:
    """Yield the periods whose tables lack a post, which may be one for a season."""
    if unpaid := sorted(period for period, own in tables.items() if not own.rows):
        yield _("{periods}的表里没有这样写的一项").format(periods=some_of([one.title for one in unpaid]))


def short_periods(tables: Mapping[Period, Rows]) -> Iterator[str]:
    """Yield the periods in which a monthly post was paid for fewer months than they have."""
    months = {period: _months(period, own) for period, own in tables.items() if own.rows}
    if short := sorted(
        period
        for period, cells in months.items()
        if None not in cells and sum(filter(None, cells)) <= period.end.month - period.start.month
    ):
        yield _("{periods}的表里不是每个月都发了").format(periods=some_of([one.title for one in short]))


def too_few_months(tables: Mapping[Period, Rows]) -> Iterator[str]:
    """Yield that the tables do not show a post paid for most of a year."""
    paid = (max(filter(None, _months(period, own)), default=0) for period, own in tables.items())
    if sum(paid) < _MOST_OF_A_YEAR:
        yield _("表里看不出是不是全年都发")


def _months(period: Period, rows: Rows) -> list[Decimal | None]:
    """Return for how many months each row pays; without a column for that, for all of its period."""
    name = rows.schema.name_of("quantity")
    return list(rows.cells(name)) if name else [Decimal(period.end.month - period.start.month + 1)]
