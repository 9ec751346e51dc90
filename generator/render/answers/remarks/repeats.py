"""Finds what would be counted twice: a person in two rows, a matter in two tables."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from generator.core.config.catalogue.forbidden_columns import is_person_heading
from generator.core.values.answer_rule import RowChoice
from generator.core.values.resource import Resource
from generator.render.answers.figures import Rows

# The standard name for a villagers' group as the owner of money.
GROUP_ENTITY = "组级集体"


def repeats_a_person(resource: Resource, choice: RowChoice) -> bool:
    """Return whether two chosen rows have one name and group; the public table may hide both."""
    table = resource.parts.get(choice.part) if choice.part else resource.table
    if table is None:
        return False
    fields = table.schema.fields
    names = [field.name for field in fields if field.role == "person" or is_person_heading(field.name)]
    if not names:
        return False
    rows = Rows(table.schema, [(table, index) for index in range(len(table))])
    rows = rows.chosen(choice, resource.period.end.year)
    groups = [field.name for field in fields if field.role == "group"]
    persons = [cells for cells in zip(*map(rows.cells, (*names, *groups)), strict=True) if cells[0]]
    return len(set(persons)) < len(persons)


def restate_each_other(resources: Sequence[Resource]) -> bool:
    """Return whether two tables may report the same money, so that their sum could count it twice.

    One of a period's tables may be an extract of another with new row numbers, so these are not compared.
    """
    seen: set[tuple[Any, ...]] = set()
    for resource in resources:
        schema = resource.table.schema
        if not resource.position:
            continue
        keys = [name for name in schema.primary_key if len(schema.primary_key) == 1]
        lead = schema.name_of("lead")
        names = [field.name for field in schema.fields if field.name == lead or field.name not in keys]
        columns = map(resource.table.column, names)
        row_keys = {(resource.period, *cells) for cells in zip(*columns, strict=True)}
        if row_keys & seen:
            return True
        seen |= row_keys
    return False
