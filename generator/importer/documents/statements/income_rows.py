"""Parses an income statement (收益及收益分配表), and checks its computed lines.

A *line* is an entry of the prescribed form, such as 净收益 (net earnings). An *interim* statement covers
part of a year.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal

from generator.core.language import _
from generator.importer.dispositions.source_lines import LEFT_OUT
from generator.importer.documents.fields.document_account import text_field_of
from generator.importer.documents.fields.document_reading import DocumentReading
from generator.importer.documents.statements.statement_rows import (
    PERIOD,
    YEAR,
    ZERO,
    StatementRow,
    doubt,
    doubt_sum,
    understand,
)

# Each result of the form, with what is added and what is deducted.
_RESULTS = (
    ("经营收益", ("经营收入", "投资收益", "补助收入"), ("经营支出", "税金及附加", "管理费用")),
    ("收益总额", ("经营收益", "其他收入"), ("公益支出", "其他支出")),
    ("净收益", ("收益总额",), ("所得税费用",)),
    ("可分配收益", ("净收益", "年初未分配收益", "其他转入"), ()),
    ("年末未分配收益", ("可分配收益",), ("提取公积公益金", "成员分配", "其他分配")),
)
_LINES = {name for result, added, deducted in _RESULTS for name in (result, *added, *deducted)}
_SPELLINGS = {
    "向成员分配": "成员分配",
    "其他": "其他分配",
    "所得税": "所得税费用",
    "期末未分配收益": "年末未分配收益",
    "本年收益": "净收益",
}
_TOTALS = {
    "收入合计": ("经营收入", "投资收益", "补助收入", "其他收入"),
    "支出合计": ("经营支出", "税金及附加", "管理费用", "公益支出", "其他支出", "所得税费用"),
    "净收益": ("净收益",),
}
_INTERIM_LIST = "收益"
# For each column of an interim statement: its name in the list, and the prefix of its total fields.
_COLUMNS = {PERIOD: ("本期数", "本期"), YEAR: ("本年累计", "本年累计")}


def is_income(rows: Sequence[StatementRow]) -> bool:
    """Return whether the rows are those of an income statement."""
    return len({row.label for row in rows} & _LINES) > 2


def take_income(
    reading: DocumentReading, rows: Sequence[StatementRow], columns: set[str], *, is_annual: bool
) -> None:
    """Fill the year's fields, or the list of an interim statement, from the ``columns`` of this year."""
    lines = _lines(reading, rows)
    verified = {
        column: _verified_amounts(reading, lines, column) for column in (PERIOD, YEAR) if column in columns
    }
    if _INTERIM_LIST in reading.item.parts:
        # An annual statement is filed under the fourth quarter, but its only column is not that quarter's.
        targets = {PERIOD: _COLUMNS[YEAR]} if is_annual and YEAR not in verified else _COLUMNS
        _take_interim(reading, rows, lines, verified, targets)
    elif verified:
        _take_year(reading, rows, lines, YEAR if YEAR in verified else PERIOD, verified)
    for row in rows:
        if row.place not in reading.consumed_by and not any(row.amount(column) for column in verified):
            if any(row.amounts.values()):
                reading.dispositions.setdefault(row.place, (LEFT_OUT, _("has earlier figures only")))
            understand(reading, row.place, _("row without figures"))


def _lines(reading: DocumentReading, rows: Sequence[StatementRow]) -> dict[str, StatementRow]:
    lines: dict[str, StatementRow] = {}
    is_breakdown = False
    for row in rows:
        name = _SPELLINGS.get(row.label, row.label)
        is_known = name in _LINES and (name != "其他分配" or "可分配收益" in lines)
        # Only the first row of a breakdown says 其中 ("of which").
        is_breakdown = row.prefix == "其中" or (is_breakdown and not is_known)
        if is_known and not is_breakdown and name not in lines:
            lines[name] = row
        elif not is_breakdown and (row.amount(PERIOD) or row.amount(YEAR)):
            doubt(reading, row.place, _("“{label}” is not a line of this statement").format(label=row.label))
    return lines


def _verified_amounts(
    reading: DocumentReading, lines: Mapping[str, StatementRow], column: str
) -> dict[str, Decimal]:
    """Return the amounts of a column; a line that the sheet omits has one only where a total confirms it."""
    amounts = {name: row.amount(column) for name, row in lines.items()}
    unverified: dict[str, Decimal] = {}
    for result, added, deducted in _RESULTS:
        known = unverified | amounts
        total_added = sum((known.get(name, ZERO) for name in added), ZERO)
        computed = total_added - sum(known.get(name, ZERO) for name in deducted)
        unverified |= {name: known.get(name, ZERO) for name in (*added, *deducted)} | {result: computed}
        row = lines.get(result)
        # A form for part of a year may leave the distribution empty.
        if row is None or (
            column not in row.amounts and _INTERIM_LIST in reading.item.parts and "分配" in result
        ):
            amounts.pop(result, None)
        elif amounts[result] == computed:
            amounts = unverified | amounts
        else:
            doubt_sum(reading, row, amounts[result], computed)
    if "净收益" not in amounts:
        last = max(row.place for row in lines.values()) if lines else 0
        doubt(reading, last, _("No line for net earnings follows, so nothing can be checked"))
    return amounts


def _parts(rows: Sequence[StatementRow], lines: Mapping[str, StatementRow]) -> list[tuple[str, StatementRow]]:
    """Return every row with the line that it is, or that it breaks down."""
    names = {id(row): name for name, row in lines.items()}
    parts: list[tuple[str, StatementRow]] = []
    for row in rows:
        parts.append((names.get(id(row), parts[-1][0] if parts else ""), row))
    return parts


def _take_year(
    reading: DocumentReading,
    rows: Sequence[StatementRow],
    lines: Mapping[str, StatementRow],
    column: str,
    verified: Mapping[str, Mapping[str, Decimal]],
) -> None:
    names = {field.name for field in reading.item.schema.fields}
    reading.fields |= {
        name: str(amount) for name, amount in verified[column].items() if name in names - set(lines)
    }
    text = text_field_of(reading.item)
    for name, row in _parts(rows, lines):
        if lines.get(name) is row and name in names:
            reading.put(row.place, name, str(row.amount(column)))
        elif text and row.amount(column) and row.place not in reading.dispositions:
            reading.append(row.place, text, f"{name}其中：{row.label} {row.amount(column)} 元")


def _take_interim(
    reading: DocumentReading,
    rows: Sequence[StatementRow],
    lines: Mapping[str, StatementRow],
    verified: Mapping[str, Mapping[str, Decimal]],
    targets: Mapping[str, tuple[str, str]],
) -> None:
    for name, row in _parts(rows, lines):
        is_line = lines.get(name) is row
        cells = {targets[column][0]: str(row.amounts[column]) for column in verified if column in row.amounts}
        if cells and (is_line or row.place not in reading.dispositions):
            reading.add_row(
                row.place, _INTERIM_LIST, {"项目": name if is_line else f"其中：{row.label}", **cells}
            )
    for column, amounts in verified.items():
        for total, names in _TOTALS.items():
            amount = sum((amounts.get(name, ZERO) for name in names), ZERO)
            reading.fields[f"{targets[column][1]}{total}"] = str(amount)
