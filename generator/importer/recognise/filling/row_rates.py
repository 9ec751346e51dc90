"""Gives each row of a list the unit of its own rate, because one sheet may pay by area and by month."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass
from decimal import Decimal

from generator.core.values.item import Field
from generator.core.values.list_commitment import COUNTED_UNITS
from generator.importer.recognise.item_reading import ItemReading
from generator.importer.recognise.row_batches import column_texts
from generator.read.formats.cells.normalise_label import listed_word
from generator.read.formats.cells.units import split_rate
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.row_data.row_records import Record

_CENT = Decimal("0.01")
_SEPARATORS = str.maketrans("每·.*•", "/////")


@dataclass(frozen=True, slots=True)
class _Columns:
    """The columns of a payment."""

    quantity: str
    measure: Field
    rate: str
    amount: str


def settle_row_rates(reading: ItemReading) -> list[CellFinding]:
    """Set the rows' units, and return a warning if a rate that is written in words cannot be stored."""
    by_role = {column.role: column for column in reading.schema.fields}
    if not by_role.keys() >= {"person", "quantity", "measure", "standard", "amount"}:
        return []
    columns = _Columns(
        by_role["quantity"].name, by_role["measure"], by_role["standard"].name, by_role["amount"].name
    )
    _clear_foreign_units(reading, columns)
    written: list[dict[int, str]] = []
    for block in reading.plan.blocks:
        column = block.column_of(columns.rate)
        if column and column.index <= block.last:
            written.append(column_texts(reading.grid, reading.table.rows, column.index))
        else:
            written.append({})
    left_out = []
    for record in reading.records:
        text = written[record.block].get(record.row, "")
        _figure, per = split_rate(text)
        if per and record.cells[columns.rate]:
            _settle_rate(record.cells, per, columns)
        if not record.cells[columns.rate] and any(map(str.isalpha, text)):
            left_out.append(record)
    if not left_out:
        return []
    return [reading.ask("sheet-rate-left", left_out[0], columns.rate, count=len(left_out))]


def _clear_foreign_units(reading: ItemReading, columns: _Columns) -> None:
    """Remove the unit of a heading such as 面积(亩) from the schemes that do not use that column."""
    unit = reading.plan.stated.get(columns.measure.name)
    if unit is None:
        return
    names = [column_texts(reading.grid, reading.table.rows, column) for column in reading.scheme_columns]
    by_scheme = defaultdict[tuple[str, ...], list[Record]](list)
    for record in reading.records:
        if record.cells[columns.measure.name] == unit:
            by_scheme[tuple(texts.get(record.row, "") for texts in names)].append(record)
    for records in by_scheme.values():
        if not any(Decimal(record.cells[columns.quantity] or 0) for record in records):
            for record in records:
                record.cells.update({columns.quantity: "", columns.measure.name: ""})


def _settle_rate(cells: dict[str, str], per: str, columns: _Columns) -> None:
    """Keep a rate that is ``per`` the row's unit, or that gives the row a unit; remove any other."""
    measure = cells[columns.measure.name]
    quantity = cells[columns.quantity]
    product = Decimal(quantity or 1) * Decimal(cells[columns.rate])
    is_proved = abs(abs(product) - abs(Decimal(cells[columns.amount] or 0))) < _CENT
    units = [listed_word(word, columns.measure) for word in per.translate(_SEPARATORS).split("/")]
    if quantity and is_proved and (measure in units or not any(units)):
        return
    if len(units) > 1 and is_proved:
        # A row that is paid exactly the rate of 元/人/月 is for one person.
        units = [unit for unit in units if unit not in COUNTED_UNITS]
    fits = not quantity or units == [measure] or (is_proved and not measure)
    if len(units) == 1 and units[0] and fits:
        cells[columns.measure.name] = units[0]
    else:
        cells[columns.rate] = ""
