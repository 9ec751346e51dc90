"""Matches published answers to the page and row that each question was about."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace

from generator._internal.messages import _
from generator._internal.model.resource import Resource
from generator._internal.model.spoken_references import reference_of, row_keys
from generator._internal.model.table import Table
from generator._internal.site.parts.number_text import day

ASKED, ANSWERED = "asked", "answered"


@dataclass(frozen=True, slots=True)
class Reply:
    """One answer that is published: to which row ("" for the page), what was asked and answered, and when.

    ``anchor`` is the row that holds it, below the address of ``resource``.
    """

    row: str
    title: str
    note: str
    resource: Resource
    anchor: str


def replies_in(resources: Iterable[Resource], tables: Mapping[str, Table]) -> dict[str, tuple[Reply, ...]]:
    """Return the answers in a village's shown ``tables`` by the path of the resource that they are about."""
    resources = list(resources)
    asked = [r for r in resources if r.path in tables and tables[r.path].schema.name_of(ASKED)]
    answers = [pair for r in asked for pair in _replies(r, tables[r.path])]
    if not answers:
        return {}
    by_reference = {reference_of(r).lower(): r.path for r in resources}
    replies: dict[str, tuple[Reply, ...]] = {}
    for reference, reply in answers:
        path, row = _asked_about(reference.lower(), by_reference)
        if path is not None:
            replies[path] = (*replies.get(path, ()), replace(reply, row=row))
    return replies


def _asked_about(reference: str, path_by_reference: Mapping[str, str]) -> tuple[str | None, str]:
    """Return the path and row that ``reference`` points to, by its longest known prefix."""
    words = reference.split("-")
    for count in range(len(words), 0, -1):
        path = path_by_reference.get("-".join(words[:count]))
        if path is not None:
            return path, "-".join(words[count:])
    return None, ""


def _replies(resource: Resource, table: Table) -> Iterator[tuple[str, Reply]]:
    schema = table.schema
    asked, lead_column, answer, stage = (schema.name_of(role) for role in (ASKED, "lead", "answer", "stage"))
    answered = schema.name_of(ANSWERED)
    if asked is None or asked not in table.values or answered is None:
        return
    keys = row_keys(table, schema)
    for key, record in zip(keys, table.records(), strict=True):
        if record[asked] and record[answered]:
            cells = (str(record[name] or "") if name else "" for name in (answer, stage))
            words = [next(filter(None, cells), ""), day(record[answered])]
            title = str(record[lead_column] or "") if lead_column else ""
            note = _("，").join(filter(None, words))
            yield str(record[asked]), Reply("", title, note, resource, row_anchor(key))


def row_anchor(key: str) -> str:
    """Return the id of the row called ``key`` on its page."""
    return f"n{key}"
