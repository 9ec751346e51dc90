"""Attaches receipts to the rows of a parsed table (a *draft*), or removes them, before submission."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from generator._internal.checks.receipt_checks import receipts_in
from generator._internal.config.county_config import CountyConfig
from generator._internal.formats.cells.grid import cell_name
from generator._internal.importer.cell_findings import CellFinding
from generator._internal.importer.recognise.parsed_table import ParsedTable
from generator._internal.importer.recognise.rows.row_records import Record
from generator._internal.importer.write.import_target import path_of
from generator._internal.model.finding import Finding, Place
from generator._internal.model.item import TableSchema
from generator._internal.model.receipt import ROLE, Receipt, receipts_text

# The roles by which a person recognises a payment: when, what for and how much.
_IDENTIFYING_ROLES = ("date", "lead", "income", "expense", "amount")


@dataclass(frozen=True, slots=True)
class ReceiptChange:
    """A receipt attached to, or removed from (``is_taken``), the row ``key`` of ``display_path``.

    ``words`` are the row's identifying cells at that time; if they differ now, the row may
    be another payment.
    """

    display_path: str
    key: tuple[str, ...]
    words: tuple[str, ...]
    receipt: Receipt
    is_taken: bool = False


def row_words(schema: TableSchema, cells: Mapping[str, str]) -> tuple[str, ...]:
    """Return a row's identifying cells: date, purpose and amounts, or else its key."""
    return tuple(cells.get(name, "") for name in _identifying_columns(schema))


def _identifying_columns(schema: TableSchema) -> Sequence[str]:
    return [name for role in _IDENTIFYING_ROLES if (name := schema.name_of(role))] or schema.primary_key


def key_of(schema: TableSchema, cells: Mapping[str, str]) -> tuple[str, ...]:
    """Return the key of a row."""
    return tuple(cells.get(name, "") for name in schema.primary_key)


def with_new_receipts(
    draft: ParsedTable, changes: Sequence[ReceiptChange], config: CountyConfig
) -> tuple[ParsedTable, list[CellFinding]]:
    """Return ``draft`` with ``changes`` applied to the rows of their keys, and the findings.

    A receipt whose row is gone is dropped and reported. A receipt whose row has changed is reported.
    """
    path = path_of(draft, config)
    schema = draft.item.schema
    column = schema.name_of(ROLE)
    if not changes or path is None or column is None:
        return draft, []
    display_path = config.display_path(path)
    by_key: dict[tuple[str, ...], list[ReceiptChange]] = {}
    for change in changes:
        if change.display_path == display_path:
            by_key.setdefault(change.key, []).append(change)
    if not by_key:
        return draft, []
    records, findings = [], []
    for record in draft.records:
        key = key_of(schema, record.cells)
        row_changes = by_key.pop(key, [])
        cell = receipts_text(_apply_changes(record.cells.get(column, ""), row_changes)) if row_changes else ""
        records.append(replace(record, cells={**record.cells, column: cell}) if row_changes else record)
        if any(not edit.is_taken and edit.words != row_words(schema, record.cells) for edit in row_changes):
            findings.append(moved_finding(draft, record, column, _identifying_columns(schema)))
    for key, row_changes in by_key.items():
        if not all(edit.is_taken for edit in row_changes):
            gone = Finding.of("sheet-receipts-gone", Place(display_path), key="、".join(key))
            findings.append(CellFinding(gone, draft.sheet))
    return replace(draft, records=tuple(records)), findings


def _apply_changes(cell: str, changes: Sequence[ReceiptChange]) -> list[Receipt]:
    receipts = list(receipts_in(cell))
    for change in changes:
        receipts = [receipt for receipt in receipts if receipt.sha256 != change.receipt.sha256]
        if not change.is_taken:
            receipts.append(change.receipt)
    return receipts


def moved_finding(draft: ParsedTable, record: Record, column: str, changed: Sequence[str]) -> CellFinding:
    """Return the finding that a row has receipts in ``column`` although its ``changed`` columns differ."""
    message_args = {"key": "、".join(key_of(draft.item.schema, record.cells)), "columns": "、".join(changed)}
    finding = Finding.of("sheet-receipts-moved", Place("", record.row + 1, column), **message_args)
    return CellFinding(finding, draft.sheet, cell_name(record.row, None))
