"""Finds the dates and articles of an election or of village rules that may not be meant as written."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, timedelta
from itertools import pairwise

from generator.check.contradictions import unexplained
from generator.check.elections.ballots import Ballots
from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.finding import Finding, Place
from generator.core.values.period import Period
from generator.core.values.proof import CONTRADICTS
from generator.core.values.resource import Resource
from generator.core.values.text_layout import STRUCK_TAG
from generator.subjects.elections.role_rows import by_role, head_of
from generator.subjects.rules.edition import Edition, is_amendment, read_text, start_field

# Markdown strikes out what is between two pairs of tildes, and plain text puts a stroke on each character.
_STRUCK = lazy_regex(rf"(?is)(?<!~)~~(?=[^~\s]).+?~~|[\u0335\u0336]|{STRUCK_TAG}")
# An election's file may be named for the announcement of its candidates or of its result.
_UNTIL_ANNOUNCED = timedelta(days=31)


def document_doubts(resource: Resource) -> Iterator[Finding]:
    """Yield a doubt for a date that contradicts another or the file's name, and a struck or doubled text."""
    if not resource.item.is_document:
        return
    if edition := read_text(resource):
        yield from _edition_dates(edition)
        yield from _struck_words(resource)
        if not is_amendment(resource):
            yield from _doubled_articles(resource)
    elif resource.item.has_check(Ballots):
        yield from _election_date(resource)


def _election_date(resource: Resource) -> Iterator[Finding]:
    """Yield a doubt for a date that is far from the file's name, which may be that of a later round."""
    day = head_of(resource).get("date")
    period = resource.period
    if day is None:
        return
    if day.year != period.start.year:
        yield _outside(resource, day, Period.holding(period.start, "year"))
    elif not period.start - _UNTIL_ANNOUNCED <= day <= period.end + _UNTIL_ANNOUNCED:
        rounds = (row for part in resource.parts.values() for row, _line in by_role(part))
        if all(row.get("date") != period.start for row in rounds):
            yield _outside(resource, day, period)


def _doubled_articles(resource: Resource) -> Iterator[Finding]:
    """Yield a doubt for each article or paragraph that equals the one before it, number and all."""
    for table in resource.parts.values():
        name = table.schema.name_of("text")
        if name is None:
            continue
        articles = table.keys([name, table.schema.name_of("label") or name])
        for row, (before, article) in enumerate(pairwise(articles), 1):
            if any(article) and article == before:
                place = Place(resource.path, table.lines[row], name)
                facts = {"columns": name, "line": table.lines[row - 1]}
                yield from unexplained(Finding.of("repeated", place, **facts, is_newer=True), resource)


def _struck_words(resource: Resource) -> Iterator[Finding]:
    """Yield a doubt for the first struck-out words. They may run on from one article into the next."""
    cells = []
    for table in (resource.table, *resource.parts.values()):
        for row in range(len(table)):
            cells += [(table.line_of(row, name), name, texts[row]) for name, texts in table.texts.items()]
    struck = _STRUCK.search("".join(text for _line, _name, text in cells))
    if struck is None:
        return
    length = 0
    for line, name, text in cells:
        length += len(text)
        if length > struck.start():
            yield Finding.of("text-struck", Place(resource.path, line, name), is_newer=True)
            return


def _edition_dates(edition: Edition) -> Iterator[Finding]:
    resource = edition.resource
    adopted = edition.adopted_on
    start = edition.effective_from
    if adopted is None:
        return
    # Old rules may be filed under the year in which they were first put online.
    if adopted.year > resource.period.end.year:
        yield _outside(resource, adopted, Period.holding(resource.period.start, "year"))
    if start and start < adopted:
        name = start_field(resource)
        place = _place(resource, name)
        facts = {"stage": name, "date": start, "previous": _date_field(resource), "previous_date": adopted}
        yield from unexplained(Finding.of("date-order", place, **facts, is_newer=True), resource)
    stages = [row for part in resource.parts.values() for row, _line in by_role(part) if "stage" in row]
    later = [row for row in stages[-2:] if row["date"] and row["date"] > adopted]
    # Only the last stage, the filing, follows the adoption.
    if len(later) > 1:
        name = _date_field(resource)
        facts = {
            "stage": name,
            "date": adopted,
            "previous": later[0]["stage"],
            "previous_date": later[0]["date"],
        }
        yield from unexplained(
            Finding.of("date-order", _place(resource, name), **facts, is_newer=True), resource
        )


def _outside(resource: Resource, day: date, period: Period) -> Finding:
    name = _date_field(resource)
    advice = _("Correct the date, or name the file for that date")
    facts = {"column": name, "date": day, "period": period.title, "own_hint": advice, CONTRADICTS: True}
    return Finding.of("date-outside", _place(resource, name), **facts, is_newer=True)


def _date_field(resource: Resource) -> str:
    return resource.table.schema.name_of("date") or ""


def _place(resource: Resource, name: str) -> Place:
    return Place(resource.path, resource.table.line_of(0, name), name)
