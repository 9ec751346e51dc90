"""What is still to be paid or left: fills in a blank cell from its row, and says when the money is due."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from generator.check.arithmetic.row_arithmetic import Sums
from generator.check.cross_checks.meetings import Decided, meetings_of
from generator.check.cross_checks.things import things_of
from generator.core.language import _
from generator.core.values.item import TableSchema
from generator.core.values.per_village import per_village
from generator.core.values.resource import Resource
from generator.core.values.table import Table
from generator.render.answers.documents import public_books
from generator.render.answers.figures import Rows
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import day
from generator.subjects.finance.citations import ITEM_OF
from generator.subjects.finance.rows import Row

# The columns "agreed payment date" and "agreed date".
_DUE = ("约定付款日", "约定日")


class DueColumns(NamedTuple):
    """The column of the money that is still to be paid, and that of its agreed day."""

    amount: str
    day: str


@per_village
def due_columns(schema: TableSchema) -> DueColumns | None:
    """Return the two columns, if a table has both."""
    due = next((field.name for field in schema.fields if field.name in _DUE and field.type == "date"), None)
    amount = due and (schema.name_of("balance") or schema.name_of("closing"))
    return DueColumns(amount, due) if amount and due else None


def due_phrases(village_data: VillageData, files: Sequence[Resource], rows: Rows) -> list[str]:
    """Return when the unpaid ``rows`` are due, by their table or by a meeting, if all have the same date."""
    if (columns := due_columns(rows.schema)) is None:
        return []
    owners = {id(village_data.once(with_remainders, file)): file for file in files}
    terms = set()
    for (table, index), amount in zip(rows.rows, rows.cells(columns.amount), strict=True):
        if amount and amount > 0:
            file = owners.get(id(table))
            terms.add("" if file is None else _term(village_data, Row(file, table, index), columns))
    return list(filter(None, terms)) if len(terms) == 1 else []


def _term(village_data: VillageData, row: Row, columns: DueColumns) -> str:
    books = village_data.once(public_books)
    decided = Decided()
    due = row.day(columns.day)
    if row.resource.item.name in ITEM_OF.values() and any(
        meeting.decisions for meeting in meetings_of(books).all
    ):
        decided = meetings_of(books).decided(things_of(books).of_row(row))
    # A deferral of last year's rent says nothing of this year's.
    if decided.deferred_to and decided.deferred_to > (due or row.resource.period.start):
        sums = [
            decided_row.number(decided_row.table.schema.name_of("amount"))
            for decided_row in decided.rows
            if decided_row.role("until")
        ]
        is_part = 0 < (sums[-1] or 0) < (row.number(columns.amount) or 0)
        wording = (
            _("partly deferred to {day} by a meeting") if is_part else _("deferred to {day} by a meeting")
        )
        return wording.format(day=day(decided.deferred_to))
    return _("due on {day}").format(day=day(due)) if due else ""


def with_remainders(village_data: VillageData, resource: Resource) -> Table:
    """Return a record's public table with its blank remainders computed. A blank term never counts as 0."""
    table = village_data.page_table(resource)
    assert table is not None
    schema = table.schema
    remainders = (schema.name_of("balance"), *(schema.row.named("remaining") if schema.row else ()))
    public = {field.name for field in schema.fields if not field.privacy}
    # A ``Sums`` rule says that the column ``is_`` equals the columns ``of`` minus the columns ``less``.
    for rule in resource.item.rules(Sums):
        if rule.part or rule.where or rule.is_ not in remainders or {rule.is_, *rule.of, *rule.less} - public:
            continue
        cells = list(table.column(rule.is_))
        for row in (row for row, cell in enumerate(cells) if cell is None):
            added, less = ([table.column(name)[row] for name in names] for names in (rule.of, rule.less))
            if None not in (*added, *less):
                cells[row] = sum(added) - sum(less)
        table = replace(table, values={**table.values, rule.is_: cells})
    return table
