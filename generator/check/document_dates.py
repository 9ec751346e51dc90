"""Warns the clerk of dates in an election or in village rules that are probably mistyped."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date

from generator.check.elections.ballots import Ballots
from generator.core.values.finding import Finding, Place
from generator.core.values.period import Period
from generator.core.values.resource import Package, Resource
from generator.subjects.elections.role_rows import head_of
from generator.subjects.rules.edition import Edition, read_text, start_field


def document_dates(package: Package) -> Iterator[Finding]:
    """Yield a warning for each date that contradicts the file's name, or the adoption of the rules."""
    for resource in package.resources:
        if edition := read_text(resource):
            yield from _edition_dates(edition)
        elif resource.item.has_check(Ballots) and not resource.is_held_back:
            # Only the year is compared, because a file may be named for a later round or the announcement.
            day = head_of(resource).get("date")
            if day and day.year != resource.period.start.year:
                yield _in_another_year(resource, day)


def _edition_dates(edition: Edition) -> Iterator[Finding]:
    resource = edition.resource
    adopted = edition.adopted_on
    start = edition.effective_from
    if adopted is None:
        return
    # Old rules may be filed under the year in which they were first put online.
    if adopted.year > resource.period.end.year:
        yield _in_another_year(resource, adopted)
    if start and start < adopted:
        name = start_field(resource)
        place = _place(resource, name)
        yield Finding.of(
            "date-order", place, stage=name, date=start, previous=_date_field(resource), previous_date=adopted
        )


def _in_another_year(resource: Resource, day: date) -> Finding:
    name = _date_field(resource)
    year = Period.holding(resource.period.start, "year")
    return Finding.of("date-outside", _place(resource, name), column=name, date=day, period=year.title)


def _date_field(resource: Resource) -> str:
    return resource.table.schema.name_of("date") or ""


def _place(resource: Resource, name: str) -> Place:
    return Place(resource.path, resource.table.line_of(0, name), name)
