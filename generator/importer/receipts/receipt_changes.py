"""Attaches receipts to the rows of a parsed table (a *draft*), or removes them, before submission."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from generator.core.config.county_config import CountyConfig
from generator.core.language import join_list
from generator.core.values.finding import Finding, Place
from generator.core.values.item import TableSchema
from generator.core.values.receipt import ROLE, Receipt, receipts_in, receipts_text
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.staging.import_target import path_of
from generator.read.formats.cells.grid import cell_name
from generator.read.formats.invoices.invoice import Invoice
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.row_data.row_records import Record

# The roles by which a person recognises a payment: when, what for and how much.
IDENTIFYING_ROLES = ("date", "lead", "income", "expense", "amount")


@dataclass(frozen=True, slots=True)
class ReceiptChange:
    """A receipt that is attached to, or removed from, the row ``key`` of the table ``display_path``."""

    display_path: str
    key: tuple[str, ...]
    # The row's identifying cells at that time. If they differ now, the row may be another payment.
    words: tuple[str, ...]
    receipt: Receipt
    is_taken: bool = False  # the receipt is removed
    origin: tuple[str, ...] = ()  # the row's file, sheet and line, which stay when its key changes
    invoices: tuple[Invoice, ...] = ()  # what was read from the receipt


def origin_of(record: Record, draft: ParsedTable, file: str) -> tuple[str, ...]:
    """Return where a record stands in the clerk's files; ``file`` is that of its table."""
    return record.file or file, record.sheet or draft.sheet, str(record.row)


def row_words(schema: TableSchema, cells: Mapping[str, str]) -> tuple[str, ...]:
    """Return a row's identifying cells: date, purpose and amounts, or else its key."""
    return tuple(cells.get(name, "") for name in _identifying_columns(schema))


def _identifying_columns(schema: TableSchema) -> Sequence[str]:
    names = [name for role in IDENTIFYING_ROLES if (name := schema.name_of(role))]
    return names or schema.primary_key


def key_of(schema: TableSchema, cells: Mapping[str, str]) -> tuple[str, ...]:
    """Return the key of a row."""
    return tuple(cells.get(name, "") for name in schema.primary_key)


def with_new_receipts(
    draft: ParsedTable, changes: Sequence[ReceiptChange], config: CountyConfig, file: str = ""
) -> tuple[ParsedTable, list[CellFinding]]:
    """Return ``draft`` with ``changes`` applied to their rows, and the findings.

    A receipt whose row is gone is dropped and reported. A receipt whose row has changed is reported.
    """
    path = path_of(draft, config)
    schema = draft.item.schema
    column = schema.name_of(ROLE)
    if not changes or path is None or column is None:
        return draft, []
    display_path = config.display_path(path)
    table_changes = [change for change in changes if change.display_path == display_path]
    if not table_changes:
        return draft, []
    # By key and by origin; one line of a sheet may give several records.
    places: dict[tuple[str, ...], list[int]] = {}
    for index, record in enumerate(draft.records):
        for place in (key_of(schema, record.cells), origin_of(record, draft, file)):
            places.setdefault(place, []).append(index)

    def index_of(change: ReceiptChange) -> int | None:
        ranked = []
        for index in places.get(change.origin or change.key, ()):
            cells = draft.records[index].cells
            ranked.append(
                (row_words(schema, cells) != change.words, key_of(schema, cells) != change.key, index)
            )
        return min(ranked)[2] if ranked else None

    by_row: dict[int, list[ReceiptChange]] = {}
    lost: dict[tuple[str, ...], list[ReceiptChange]] = {}
    for change in table_changes:
        row_index = index_of(change)
        if row_index is None:
            lost.setdefault(change.origin or change.key, []).append(change)
        else:
            by_row.setdefault(row_index, []).append(change)
    records = list(draft.records)
    findings = []
    for index, row_changes in sorted(by_row.items()):
        record = records[index]
        receipts = _apply_changes(record.cells.get(column, ""), row_changes)
        cell = receipts_text(receipts, config.settings.language)
        records[index] = replace(record, cells={**record.cells, column: cell})
        latest = {edit.receipt.sha256: edit for edit in row_changes}.values()
        if any(not edit.is_taken and edit.words != row_words(schema, record.cells) for edit in latest):
            findings.append(moved_finding(draft, record, column, _identifying_columns(schema)))
    for row_changes in lost.values():
        if _apply_changes("", row_changes):
            gone = Finding.of("sheet-receipts-gone", Place(display_path), key=join_list(row_changes[-1].key))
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
    message_args = {"key": join_list(key_of(draft.item.schema, record.cells)), "columns": join_list(changed)}
    finding = Finding.of("sheet-receipts-moved", Place("", record.row + 1, column), **message_args)
    return CellFinding(finding, record.sheet or draft.sheet, cell_name(record.row, None), record.file)
