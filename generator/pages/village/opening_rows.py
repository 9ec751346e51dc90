"""Adds the account's name to the opening rows of a ledger with several accounts."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from generator.messages import _, translate_term
from generator.model.table import Table
from generator.pages.html_tables import format_column
from generator.pages.templating.escaping import escape_html


def named_openings(table: Table, drawn: Mapping[str, Sequence[str]]) -> Mapping[str, Sequence[str]]:
    """Return the lead column as HTML, with entity and account added to opening rows that look alike.

    A ledger of several accounts begins with 上月结转 for each of them.
    """
    lead, category = map(table.schema.name_of, ("lead", "category"))
    if lead is None or category is None:
        return {}
    names, kinds = table.column(lead), table.column(category)
    openings = [row for row, (name, kind) in enumerate(zip(names, kinds, strict=True)) if name == kind]
    accounts = [table.column(name) for role in ("entity", "account") if (name := table.schema.name_of(role))]
    differing = [column for column in accounts if len({column[row] for row in openings}) > 1]
    if not differing:
        return {}
    cells = list(drawn[lead]) if lead in drawn else format_column(table.schema.field_named(lead), names)
    for row in openings:
        owner = " ".join(escape_html(translate_term(column[row])) for column in differing if column[row])
        cells[row] = _("{name}（{unit}）").format(name=cells[row], unit=owner) if owner else cells[row]
    return {lead: cells}
