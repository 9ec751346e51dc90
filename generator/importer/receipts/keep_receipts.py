"""Preserves a table's receipt links when a sheet without them is imported again.

A *draft* is a parsed table that is not written yet.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal

from generator.compare.changes.rows.text_table import normalise_number
from generator.core.config.county_config import CountyConfig
from generator.core.language import join_list
from generator.core.values.finding import Finding, Place
from generator.core.values.item import TableSchema
from generator.core.values.receipt import ROLE
from generator.importer.receipts.receipt_changes import key_of, moved_finding
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.staging.import_target import path_of
from generator.importer.staging.stored_rows import stored_rows
from generator.importer.staging.table_csv import Row, parse_table_rows
from generator.read.formats.cells.amounts import is_plain_decimal
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.row_data.row_records import Record
from generator.read.registers.village_mappings import item_mappings

# The roles by which a person recognises a payment: if one changes, the receipt may belong to another row.
_IDENTIFYING_ROLES = ("date", "lead", "income", "expense", "amount", "voucher")
_DIGEST_PREFIX = b" sha256:"


def with_kept_receipts(draft: ParsedTable, config: CountyConfig) -> tuple[ParsedTable, list[CellFinding]]:
    """Return ``draft`` with the optional columns that its sheet lacks, copied by key from the old file.

    Findings report the receipts that were lost or may now be on the wrong row.
    """
    schema = draft.item.schema
    on_sheet = {name for positions in draft.columns for name in positions}
    columns = [field.name for field in schema.fields if field.is_optional and field.name not in on_sheet]
    path = path_of(draft, config)
    if not columns or path is None or not path.is_file():
        return draft, []
    content = path.read_bytes()
    rows = stored_rows(content, config.display_path(path), draft.village, config)
    if rows is None:
        has_receipts = _DIGEST_PREFIX in content.replace(b"\0", b"")  # in UTF-16 too
        return draft, [_finding(draft, config, "sheet-receipts-unread")] if has_receipts else []
    names = [field.name for field in schema.fields]
    old = dict(_filled_rows(rows, schema, columns))
    if not old:
        return draft, []
    receipts = schema.name_of(ROLE) or ""
    records: list[Record] = []
    moved: list[CellFinding] = []
    was = Counter(_payment(schema, dict(zip(names, row, strict=True))) for row in rows)
    now = Counter(_payment(schema, record.cells) for record in draft.records)
    for record in draft.records:
        before = old.pop(key_of(schema, record.cells), None)
        if before is None:
            records.append(record)
            continue
        cells = dict(zip(names, before, strict=True))
        carried = {name: cells[name] for name in columns if not record.cells.get(name)}
        records.append(replace(record, cells={**record.cells, **carried}))
        if carried.get(receipts):
            moved += _moved_findings(draft, record, cells, receipts)
        paid = _payment(schema, record.cells)
        # The number of identical payments has changed, so the receipt may now be on the wrong one.
        if draft.item.is_ledger and carried.get(receipts) and 0 < was[paid] != now[paid]:
            moved.append(
                _finding(draft, config, "sheet-receipts-alike", key=join_list(key_of(schema, cells)))
            )
    lost = [key for key, row in old.items() if receipts in columns and row[names.index(receipts)]]
    gone = [_finding(draft, config, "sheet-receipts-gone", key=join_list(key)) for key in lost]
    return replace(draft, records=tuple(records)), [*moved, *gone]


def unmoved_receipt_findings(draft: ParsedTable, config: CountyConfig) -> Iterator[CellFinding]:
    """Yield a finding for each changed row whose sheet still has the receipts of the stored row."""
    schema = draft.item.schema
    path = path_of(draft, config)
    column = schema.name_of(ROLE)
    if not any(column in positions for positions in draft.columns) or path is None or not path.is_file():
        return
    assert column is not None
    names = [field.name for field in schema.fields]
    mappings = item_mappings(config, draft.village.folder, draft.item.name)
    stored = parse_table_rows(path.read_bytes(), schema, path.name, mappings)
    old = dict(_filled_rows(stored or (), schema, [column]))
    for record in draft.records:
        before = dict(zip(names, old.get(key_of(schema, record.cells), ()), strict=False))
        if before and before[column] == record.cells.get(column):
            yield from _moved_findings(draft, record, before, column)


def _payment(schema: TableSchema, cells: Mapping[str, str]) -> tuple[str, ...]:
    """Return what tells a row from others; vouchers do not, since clerks number them again."""
    names = (schema.name_of(role) for role in _IDENTIFYING_ROLES if role != "voucher")
    return tuple(normalise_number(cells.get(name, "")) for name in names if name)


def _filled_rows(
    rows: Sequence[Row], schema: TableSchema, columns: Sequence[str]
) -> Iterator[tuple[tuple[str, ...], Row]]:
    """Yield each row that has anything in ``columns``, with its key."""
    names = [field.name for field in schema.fields]
    indexes = [names.index(name) for name in columns]
    for row in rows:
        if any(row[index] for index in indexes):
            yield key_of(schema, dict(zip(names, row, strict=True))), row


def _moved_findings(
    draft: ParsedTable, record: Record, before: Mapping[str, str], column: str
) -> Iterator[CellFinding]:
    """Yield a finding when a row keeps its receipts although its identifying cells have changed."""
    schema = draft.item.schema
    identifying = [name for role in _IDENTIFYING_ROLES if (name := schema.name_of(role)) is not None]
    changed = [name for name in identifying if not _is_same(before[name], record.cells.get(name, ""))]
    if changed:
        yield moved_finding(draft, record, column, changed)


def _is_same(text: str, other: str) -> bool:
    """Return whether two cells are equal; 8 equals 8.00."""
    return text == other or (
        is_plain_decimal(text) and is_plain_decimal(other) and Decimal(text) == Decimal(other)
    )


def _finding(draft: ParsedTable, config: CountyConfig, code: str, **message_args: object) -> CellFinding:
    path = path_of(draft, config)
    display_path = config.display_path(path) if path is not None else ""
    return CellFinding(Finding.of(code, Place(display_path), **message_args), draft.sheet)
