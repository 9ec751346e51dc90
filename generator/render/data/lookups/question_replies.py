"""Matches published answers to the page and row that each question was about."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from generator.core.language import join_clauses
from generator.core.values.resource import Resource
from generator.core.values.spoken_references import reference_of, row_references
from generator.core.values.table import Table
from generator.render.parts.number_text import day

ASKED = "asked"  # the role of the column with the reference that was asked about
ANSWERED = "answered"  # the role of the column with the date of the answer


class Reply(NamedTuple):
    """One answer that is published: to which row ("" for the page), what was asked and answered, and when.

    ``anchor`` is the row that holds it, below the address of ``resource``.
    """

    row: str
    title: str
    note: str
    resource: Resource
    anchor: str


def replies_in(resources: Iterable[Resource], tables: Mapping[str, Table]) -> dict[str, tuple[Reply, ...]]:
    """Return the answers in a village's public ``tables`` by the path of the resource that they are about."""
    resources = list(resources)
    answers: list[tuple[str, Reply]] = []
    for resource in resources:
        if resource.path in tables and tables[resource.path].schema.name_of(ASKED):
            answers += _replies(resource, tables[resource.path])
    if not answers:
        return {}
    by_reference = {reference_of(resource).lower(): resource.path for resource in resources}
    replies: dict[str, tuple[Reply, ...]] = {}
    for reference, reply in answers:
        path, row = _resolve_reference(reference.lower(), by_reference)
        if path is not None:
            replies[path] = (*replies.get(path, ()), reply._replace(row=row))
    return replies


def _resolve_reference(reference: str, path_by_reference: Mapping[str, str]) -> tuple[str | None, str]:
    """Return the path and row that ``reference`` points to, by its longest known prefix."""
    words = reference.split("-")
    for count in range(len(words), 0, -1):
        path = path_by_reference.get("-".join(words[:count]))
        if path is not None:
            return path, "-".join(words[count:])
    return None, ""


def _replies(resource: Resource, table: Table) -> Iterator[tuple[str, Reply]]:
    schema = table.schema
    reference_column, title_column, answer, stage = (
        schema.name_of(role) for role in (ASKED, "lead", "answer", "stage")
    )
    date_column = schema.name_of(ANSWERED)
    if reference_column is None or reference_column not in table.values or date_column is None:
        return
    keys = row_references(table)
    for key, record in zip(keys, table.records(), strict=True):
        if record[reference_column] and record[date_column]:
            # The stage stands in for an answer that is blank.
            cells = (record[name] for name in (answer, stage) if name)
            words = [str(next(filter(None, cells), "")), day(record[date_column])]
            title = str(record[title_column] or "") if title_column else ""
            note = join_clauses(filter(None, words))
            yield str(record[reference_column]), Reply("", title, note, resource, row_anchor(key))


def row_anchor(key: str) -> str:
    """Return the id of the row called ``key`` on its page."""
    return f"n{key}"
