"""Moves rows that begin with 其中 ("of which") into the remark of the row that they break down."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from generator._internal.importer.write.edit_csv import EditableCsv, read_rows, written_rows
from generator._internal.model.resource import Resource
from generator._internal.model.table import ZERO, Table

_REMARK = "备注"


def fold_of_which(resource: Resource) -> bytes | None:
    """Return a public table's bytes without its stray 其中 rows; None without any, or where one is in doubt.

    A ledger's balances have counted such a row as a payment: only the passbook can tell whether it is one.
    """
    table = resource.table
    places = (finding.place for finding in resource.findings if finding.code == "of-which-stray")
    labels = {table.lines.index(place.line): place.column or "" for place in places}
    rows = read_rows(resource.committed, table.schema) if labels and resource.committed else None
    if rows is None or table.schema.name_of("balance"):
        return None
    # Rows are found by their index, so the reader must have left out none above them.
    if any(
        row >= len(rows.rows) or rows.cell(row, name) != table.texts[name][row]
        for row, name in labels.items()
    ):
        return None
    cells = dict(enumerate(map(list, rows.rows)))
    for whole, parts in _parts_by_whole(labels).items():
        for part in parts:
            if rows.cell(part, rows.column) or not _is_within(table, part, whole):
                return None
            column = rows.header.index(_REMARK if _REMARK in rows.header else labels[part])
            texts = (cells[whole][column], _remark(rows, part, whole, labels[part]))
            cells[whole][column] = "；".join(filter(None, texts))
            del cells[part]
    return written_rows(rows, [rows.header, *cells.values()])


def _parts_by_whole(labels: Mapping[int, str]) -> Mapping[int, Sequence[int]]:
    parts: dict[int, list[int]] = {}
    whole = 0
    for row in sorted(labels):
        whole = whole if row - 1 in labels else row - 1
        parts.setdefault(whole, []).append(row)
    return parts


def _is_within(table: Table, part: int, whole: int) -> bool:
    money = (table.column(f.name) for f in table.schema.fields if f.role in ("amount", "income", "expense"))
    return all(ZERO <= (amounts[part] or ZERO) <= (amounts[whole] or ZERO) for amounts in money)


def _remark(rows: EditableCsv, part: int, whole: int, label: str) -> str:
    """Return the label of row ``part`` with its figures, and whatever else differs from row ``whole``."""
    details = (
        f"{field.name} {text} {field.unit}".rstrip()
        for field in rows.schema.fields
        if field.name != label and (text := rows.cell(part, field.name))
        if field.is_numeric or text != rows.cell(whole, field.name)
    )
    return f"{rows.cell(part, label)}（{'，'.join(details)}）"
