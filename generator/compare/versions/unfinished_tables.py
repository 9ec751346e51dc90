"""Finds the tables of dated entries that were handed in before their period was over, and never completed."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date

from generator.compare.versions.timeline import Timeline
from generator.core.git.queries import LastCommits
from generator.core.values.resource import Package, Resource


def unfinished_tables(package: Package, versions: LastCommits, timeline: Timeline) -> frozenset[str]:
    """Return the paths of the tables that cover only the first part of their period.

    A table that was committed, reviewed or posted on the 10th cannot cover the month up to the 31st. It is
    complete once it has later entries and was submitted again on or after the period's last day. Fixing a
    cell or posting the table late does not complete it.
    """
    registered: dict[tuple[str, str], list[date]] = {}
    for line in package.publications:
        days = filter(None, (line.reviewed_on, line.posted_from))
        registered.setdefault((line.item, line.stem), []).extend(days)
    unfinished = set()
    for resource in package.resources:
        column = resource.table.schema.name_of("date")
        period = resource.period
        has_entries = "in_period" in resource.item.check_names and not resource.item.is_document
        if column is None or not has_entries or resource.is_held_back:
            continue
        committed = list(_commit_days(resource, versions, timeline))
        handed_in = (*committed, *registered.get((resource.item.name, resource.stem), ()))
        if early := [day for day in handed_in if period.start <= day < period.end]:
            last = versions.of(resource.path)
            is_changed_since = last is None or last.day not in early
            has_grown = any(day > max(early) for day in resource.table.column(column) if day)
            if not (is_changed_since and has_grown):
                unfinished.add(resource.path)
    return frozenset(unfinished)


def _commit_days(resource: Resource, versions: LastCommits, timeline: Timeline) -> Iterator[date]:
    yield from ((version.source or version.commit).day for version in timeline.of(resource.path))
    if last := versions.by_path.get(resource.path):
        yield last.day
