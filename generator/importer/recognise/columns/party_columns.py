"""Takes payee, handler and approver from those columns of a ledger that no field has taken.

A *party* is the part that a person has in an entry, such as payee or approver. The names are stored in a
private file, not in the public table.
"""

from __future__ import annotations

from dataclasses import replace

from generator.core.language import _
from generator.importer.recognise.item_reading import ItemReading
from generator.read.formats.cells.grid import Grid, column_name
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.party_headings import PAYEE, PAYER, PLACES, party_headed
from generator.read.grids.cell_findings import CellFinding, FindingFactory
from generator.read.grids.columns.column_plan import ColumnPlan
from generator.read.grids.heading.split_tables import SheetTable
from generator.read.grids.layouts.ditto_marks import DITTO_MARKS
from generator.read.grids.row_data.row_records import Record
from generator.read.registers.party_file import joined_names, party_name


def party_columns(grid: Grid, table: SheetTable, plan: ColumnPlan, vocabulary: Vocabulary) -> dict[int, int]:
    """Return the party in each such column, the surest first, and note in ``plan`` what becomes of them."""
    taken = {column.index for block in plan.blocks for column in block.columns} | set(grid.hidden_columns)
    party_places = []
    for label in table.heading.labels:
        if label.column in taken or vocabulary.is_left_out(label.upper, label.lower):
            continue
        party = party_headed(vocabulary.answer(label.text) or label.text) or party_headed(label.lower)
        if party and any(not grid.rows[row][label.column].is_blank for row in table.rows):
            party_places.append((party, label.column))
    party_places.sort()
    names = {column_name(column) for _party, column in party_places}
    why = _("payees, handlers and approvers are kept off the site, and stored only privately")
    skipped = []
    for cells in plan.skipped:
        is_party_column = cells.row is None and cells.column in names
        skipped.append(replace(cells, why=why) if is_party_column else cells)
    plan.skipped = skipped
    plan.findings = [
        finding
        for finding in plan.findings
        if finding.finding.code not in ("sheet-heading-left", "sheet-heading-unknown")
        or finding.cell.rstrip("0123456789") not in names
    ]
    return {column: party for (_rank, party), column in party_places}


def with_parties(
    reading: ItemReading, columns: dict[int, int], reporter: FindingFactory
) -> tuple[list[Record], list[CellFinding]]:
    """Return the records with their parties; merged cells and ditto marks repeat the name above.

    A note reports the rows that have no other party because their only name is taken for the village's own.
    """
    grid = reading.grid
    names: dict[int, list[str]] = {}
    for column in columns:
        merged = {
            row
            for merge in grid.merges
            if merge.left == column
            for row in range(merge.top + 1, merge.bottom + 1)
        }
        above = ""
        names[column] = []
        for row, cells in enumerate(grid.rows):
            text = cells[column].text.strip()
            is_repeated = text in DITTO_MARKS or row in merged
            if text and not is_repeated:
                above = "" if party_headed(text) else party_name(text)
            names[column].append(above if text or is_repeated else "")
    records = []
    rows_left_out = []
    for record in reading.records:
        block = reading.plan.blocks[record.block]
        parties = dict[int, list[str]]()
        has_own_name = False
        # The other party of an income is who paid it: its 收款人 is the village's own cashier.
        is_income = bool(record.cells.get(reading.item.schema.name_of("income") or ""))
        for column, party in columns.items():
            if block.first <= column <= block.last and 0 <= record.row < len(grid.rows):
                is_ours = party == (PAYEE if is_income else PAYER)
                has_own_name |= is_ours and bool(names[column][record.row])
                name = "" if is_ours else names[column][record.row]
                parties.setdefault(PLACES[party], []).append(name)
        joined = {place: joined_names(place, names) for place, names in parties.items()}
        records.append(replace(record, parties=joined))
        if has_own_name and not joined[PLACES[PAYEE]]:
            rows_left_out.append(record.row)
    if not rows_left_out:
        return records, []
    note = reporter.finding("sheet-parties-own", rows_left_out[0], count=len(rows_left_out))
    return records, [note._replace(is_routine=True)]
