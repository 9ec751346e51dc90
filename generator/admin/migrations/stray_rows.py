"""Rewrites a table without the rows that only repeat others.


A total is removed. A row that begins with 其中 ("of which") moves into the remark of the row that it breaks
down.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from itertools import pairwise

from generator.check.arithmetic.balances import RunningBalance
from generator.core.values.resource import Resource
from generator.core.values.table import ZERO, Table
from generator.editing.edit_table import edited_table
from generator.editing.next_version import EditError, NextVersion
from generator.read.formats.cells.units import money_factor
from generator.read.tables.canonical_rows import CanonicalRows, read_rows
from generator.read.tables.table_reader import TableReader

# The name of the column for remarks.
_REMARK = "备注"


def without_stray_rows(resource: Resource) -> bytes | None:
    """Return a public table's bytes without its stray rows; None without any, or where one is in doubt.

    A ledger's balances have counted such a row as a payment: only the passbook can tell whether it is one.
    """
    table = resource.table
    totals = _labels(resource, "total-stray")
    breakdowns = _labels(resource, "of-which-stray")
    labels = totals | breakdowns
    if not labels or not resource.committed:
        return None
    rows = read_rows(resource.committed, table.schema, resource.path)
    if rows is None or resource.item.has_check(RunningBalance):
        return None
    # Rows are found by their index, so the reader must have left out none above them.
    if any(
        row >= len(rows.rows) or rows.cell(row, name) != table.texts[name][row]
        for row, name in labels.items()
    ):
        return None
    cells = dict(enumerate(map(list, rows.rows)))
    for before, total in pairwise((-1, *sorted(totals))):
        # A total adds up either the rows since the previous total, or the whole table.
        spans = (range(before + 1, total), range(len(table)))
        if total + 1 in breakdowns or rows.cell(total, rows.column):
            return None
        if not any(_is_sum(table, total, set(span) - labels.keys()) for span in spans):
            return None
        del cells[total]
    for whole, parts in _parts_by_whole(breakdowns).items():
        for part in parts:
            if part in totals or rows.cell(part, rows.column) or not _is_within(table, part, whole):
                return None
            column = rows.header.index(_REMARK if _REMARK in rows.header else labels[part])
            texts = (cells[whole][column], _remark(rows, part, whole, labels[part]))
            cells[whole][column] = "；".join(filter(None, texts))
            del cells[part]
    version = NextVersion(rows.header, [dict(zip(rows.header, row, strict=True)) for row in cells.values()])
    try:
        return edited_table(resource.committed or b"", version, resource.path, TableReader(table.schema))
    except EditError:
        return None


def _labels(resource: Resource, code: str) -> dict[int, str]:
    """Return the column of each finding ``code``, by the index of its row."""
    places = (finding.place for finding in resource.findings if finding.code == code)
    return {resource.table.lines.index(place.line): place.column or "" for place in places}


def _is_sum(table: Table, total: int, entries: Collection[int]) -> bool:
    """Return whether all the money in row ``total`` adds up; rates and months are not added."""
    figures = [field for field in table.schema.fields if field.is_numeric and field.role != "standard"]
    money = [field for field in figures if field.role == "amount"]
    if not money:
        money = [field for field in figures if money_factor(field.unit)]
    columns = [table.amounts(field.name) for field in money or figures]
    totalled = [amounts for amounts in columns if amounts[total]]
    if not totalled:
        return False
    return all(amounts[total] == sum(amounts[row] for row in entries) for amounts in totalled)


def _parts_by_whole(labels: Mapping[int, str]) -> Mapping[int, Sequence[int]]:
    parts: dict[int, list[int]] = {}
    whole = 0
    for row in sorted(labels):
        whole = whole if row - 1 in labels else row - 1
        parts.setdefault(whole, []).append(row)
    return parts


def _is_within(table: Table, part: int, whole: int) -> bool:
    """Return whether each amount of the row ``part`` is between zero and that of the row ``whole``."""
    for field in table.schema.fields:
        if field.role in ("amount", "income", "expense"):
            amounts = table.column(field.name)
            if not ZERO <= (amounts[part] or ZERO) <= (amounts[whole] or ZERO):
                return False
    return True


def _remark(rows: CanonicalRows, part: int, whole: int, label: str) -> str:
    """Return the label of row ``part`` with its figures, and whatever else differs from row ``whole``."""
    details = []
    for field in rows.schema.fields:
        if field.name == label:
            continue
        text = rows.cell(part, field.name)
        if text and (field.is_numeric or text != rows.cell(whole, field.name)):
            details.append(f"{field.name} {text} {field.unit}".rstrip())
    return f"{rows.cell(part, label)}（{'，'.join(details)}）"
