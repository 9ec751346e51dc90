"""Numbers the rows that a sheet leaves unnumbered: each keeps its earlier number or gets the next."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import count, pairwise

from generator.core.values.item import Field, TableSchema
from generator.core.values.period import Period
from generator.read.formats.cells.header_names import digits_asked, serial_text
from generator.read.grids.row_data.row_records import Record


def renumbered(records: Sequence[Record], column: Field) -> Iterator[Record]:
    """Yield the records with running numbers in ``column``."""
    for number, record in enumerate(records, start=1):
        yield replace(record, cells={**record.cells, column.name: serial_text(column, number, 0)})


def is_numbered_by_section(records: Sequence[Record], column: Field, schema: TableSchema) -> bool:
    """Return whether the running numbers begin again at 1, each time below a heading or in another group."""
    if not digits_asked(column) or not all(record.cells[column.name].isdecimal() for record in records):
        return False
    group = schema.name_of("group") or ""
    has_restart = False
    for before, after in pairwise(records):
        number = int(after.cells[column.name])
        is_new_section = after.row != before.row + 1 or after.cells.get(group) != before.cells.get(group)
        if number == 1 and is_new_section:
            has_restart = True
        elif number != int(before.cells[column.name]) + 1:
            return False
    return has_restart


def numbered_records(
    records: Sequence[Record],
    column: Field,
    schema: TableSchema,
    period: Period,
    earlier: Sequence[Mapping[str, str]],
    referred: Collection[str] = (),
) -> Iterator[Record]:
    """Yield the records, each with a number; ``earlier`` are the rows of this period and those before it.


    A contract keeps its number permanently. A row with the same required text cells is the same contract.
    A new row gets none of the numbers that other records refer to; ``referred`` has them in lower case.
    """
    if digits_asked(column):
        yield from renumbered(records, column)
        return
    identifying = [
        field.name
        for field in schema.fields
        if field.type == "string"
        and field.is_required
        and field is not column
        and "enum" not in field.constraints
    ]
    earlier_numbers = {tuple(row.get(name, "") for name in identifying): row[column.name] for row in earlier}
    used = {row[column.name] for row in earlier} | {record.cells[column.name] for record in records}
    numbers = (serial_text(column, serial, period.start.year) for serial in count(1))
    unused_numbers = (text for text in numbers if text not in used and text.lower() not in referred)
    for record in records:
        number = record.cells[column.name]
        if not number:
            number = earlier_numbers.pop(tuple(record.cells[name] for name in identifying), "")
        yield replace(record, cells={**record.cells, column.name: number or next(unused_numbers)})
