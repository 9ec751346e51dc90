"""Gives a sheet that is imported again the name under which its group was stored.

Version 0.6 stored a title's 东三组 (East Group 3) as 三组. Under its whole name, the same sheet would be a
further book of its month, or change every row of its list. A *draft* is a table that is not written yet.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal, InvalidOperation

from generator.core.values.book_kinds import short_group_name
from generator.core.values.finding import Finding
from generator.core.values.item import TableSchema
from generator.core.values.resource import Package, Resource
from generator.core.values.village import Village
from generator.importer.recognise.parsed_table import ParsedTable
from generator.read.grids.cell_findings import CellFinding

_Row = Mapping[str, str]


def with_stored_groups(
    drafts: Sequence[tuple[str, ParsedTable]], read: Callable[[Village], Package]
) -> list[tuple[str, ParsedTable]]:
    """Return the drafts with their files. A draft that repeats a stored group has the stored name."""
    return [(file, _with_stored_group(draft, read)) for file, draft in drafts]


def _with_stored_group(draft: ParsedTable, read: Callable[[Village], Package]) -> ParsedTable:
    schema = draft.item.schema
    column = schema.name_of("entity" if draft.item.is_ledger else "group")
    note = _note_on_filling(draft, column)
    if column is None or note is None or not draft.records:
        return draft
    whole_name = draft.records[0].cells[column]
    short_name = short_group_name(whole_name)
    if not short_name:
        return draft
    stored = [row for table in _stored_tables(draft, read(draft.village)) for row in _rows(table)]
    if any(row.get(column) == whole_name for row in stored):
        return draft
    old = _contents((row for row in stored if row.get(column) == short_name), schema)
    new = _contents((record.cells for record in draft.records), schema)
    # A corrected sheet differs in some rows, and two groups may have a payment or a name in common.
    if not old or 2 * len(old & new) < max(len(old), len(new)):
        return draft
    records = tuple(replace(record, cells=record.cells | {column: short_name}) for record in draft.records)
    facts = {**note.finding.facts, "value": short_name}
    new_note = note._replace(finding=Finding.of(note.finding.code, note.finding.place, **facts))
    findings = tuple(new_note if finding is note else finding for finding in draft.findings)
    return replace(draft, records=records, findings=findings)


def repeats_rows(draft: ParsedTable, stored: Resource) -> bool:
    """Return whether a draft has an entry or an opening balance in common with a ``stored`` table."""
    schema = draft.item.schema
    new = _contents((record.cells for record in draft.records), schema)
    return not new.isdisjoint(_contents(_rows(stored), schema))


def _note_on_filling(draft: ParsedTable, column: str | None) -> CellFinding | None:
    """Return the note that the importer filled ``column``. A name in the clerk's own cells is never cut."""
    notes = (finding for finding in draft.findings if finding.finding.code == "sheet-column-filled")
    return next((note for note in notes if note.finding.place.column == column), None)


def _stored_tables(draft: ParsedTable, package: Package) -> list[Resource]:
    """Return the stored ledgers of a draft's period, or the stored version of a list."""
    tables = [resource for resource in package.of_item(draft.item.name) if resource.period == draft.period]
    return tables if draft.item.is_ledger else [table for table in tables if table.slug == draft.slug]


def _rows(stored: Resource) -> list[_Row]:
    texts = stored.table.texts
    return [dict(zip(texts, cells, strict=True)) for cells in zip(*texts.values(), strict=True)]


def _contents(rows: Iterable[_Row], schema: TableSchema) -> set[object]:
    """Return what identifies each row: its person, or else its date and its amounts."""
    if person := schema.name_of("person"):
        return {row[person] for row in rows}
    return {_entry(row, schema) for row in rows}


def _entry(row: _Row, schema: TableSchema) -> tuple[object, ...]:
    def cell(role: str) -> str:
        return row.get(schema.name_of(role) or "", "")

    if cell("category") in schema.rows.openings:
        return (_amount(cell("balance") or cell("income")),)
    return cell("date"), _amount(cell("income")), _amount(cell("expense"))


def _amount(text: str) -> Decimal | None:
    try:
        amount = Decimal(text or 0)
    except InvalidOperation:
        return None
    return amount if amount.is_finite() else None
