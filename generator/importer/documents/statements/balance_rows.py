"""Parses a balance sheet (资产负债表) into three tables, and checks its subtotals.

The tables are assets (资产), liabilities (负债) and equity (所有者权益). A row that begins with 减 ("less")
is deducted. One that begins with 其中 ("of which") is part of an earlier row, and is not added.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from decimal import Decimal

from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.importer.documents.fields.document_reading import DocumentReading
from generator.importer.documents.statements.statement_rows import (
    CLOSING,
    OPENING,
    ZERO,
    StatementRow,
    doubt,
    doubt_sum,
    understand,
)

_COLUMNS = (CLOSING, OPENING)
# The lists in the order of the form, each with the name of its total and the labels that end it.
_SECTIONS = (
    ("资产", "资产总计", re.compile("资产[总合]计|资产总额")),
    ("负债", "负债合计", re.compile("负债[总合]计|负债总额")),
    ("所有者权益", "所有者权益合计", re.compile("(?:所有者|成员)权益[总合]计")),
)
_BOTH = lazy_regex("负债[和及与](?:所有者|成员)权益[总合]计")
_SUBTOTAL = lazy_regex("[小合总]计$")
_NET = lazy_regex("净值$|净额$|账面价值$")
# The rows that the head of the document repeats.
_REPEATED = {"应收款项": "应收款", "应收款": "应收款"} | {
    label: label for label in ("货币资金", "固定资产净值", "未分配收益")
}


def is_balance(rows: Sequence[StatementRow]) -> bool:
    """Return whether the rows are those of a balance sheet."""
    return any(end.fullmatch(row.label) for row in rows for _part, _total, end in _SECTIONS)


def take_balance(reading: DocumentReading, rows: Sequence[StatementRow], closing: str) -> None:
    """Fill the lists and totals; ``closing`` is the document's word for the later day: 年末 or 期末."""
    words = {OPENING: "年初", CLOSING: closing}
    totals: list[StatementRow] = []
    section: list[StatementRow] = []
    for row in rows:
        if _BOTH.fullmatch(row.label):
            # Liabilities plus equity.
            _check(reading, row, totals[1:])
        elif len(totals) == len(_SECTIONS):
            if any(row.amounts.values()):
                doubt(
                    reading, row.place, _("“{label}” is not a line of this statement").format(label=row.label)
                )
            understand(reading, row.place, _("row without figures"))
        elif _SECTIONS[len(totals)][2].fullmatch(row.label):
            list_name, total, _end = _SECTIONS[len(totals)]
            entries = _entries(reading, section)
            _check(reading, row, entries)
            for column, word in words.items():
                reading.put(row.place, f"{word}{total}", str(row.amount(column)))
            for entry in entries:
                _add(reading, list_name, entry, words)
            totals.append(row)
            section = []
        else:
            section.append(row)


def _entries(reading: DocumentReading, rows: Sequence[StatementRow]) -> list[StatementRow]:
    """Return the rows that add up to a section's total, and the rows 其中 among them."""
    entries: list[StatementRow] = []
    for row in rows:
        if not any(row.amounts.values()) and not _is_zero_net_value(row, entries):
            understand(reading, row.place, _("row without figures"))
        elif _SUBTOTAL.search(row.label):
            _check(reading, row, _subtotal_rows(row, entries))
        elif _NET.search(row.label) and (gross := _gross(row, entries)):
            _check(reading, row, gross)
            for earlier in gross:
                understand(reading, earlier.place, _("counted in “{label}”").format(label=row.label))
            entries[-len(gross) :] = [row]
        elif row.prefix == "减":
            entries.append(replace(row, amounts={column: -amount for column, amount in row.amounts.items()}))
        else:
            entries.append(row)
    return entries


def _subtotal_rows(subtotal: StatementRow, entries: list[StatementRow]) -> list[StatementRow]:
    """Return the last entries that a subtotal covers. If no run of them adds up, return the likeliest run."""
    runs = [entries[start:] for start in range(len(entries) + 1)]
    for run in runs:
        if all(subtotal.amount(column) == _sum(run, column) for column in _COLUMNS):
            return run
    for run in runs:
        if any(_sum(run, column) == subtotal.amount(column) != 0 for column in _COLUMNS):
            return run
    return entries


def _is_zero_net_value(row: StatementRow, entries: Sequence[StatementRow]) -> bool:
    """Return whether a net value is stated as 0 below a cost: the asset may be written off in full."""
    return bool(row.amounts and _NET.search(row.label) and _gross(row, entries))


def _gross(net: StatementRow, entries: Sequence[StatementRow]) -> Sequence[StatementRow]:
    """Return the cost and the deductions right above a net value; none where the form omits them."""
    start = len(entries)
    while start and (entries[start - 1].prefix == "减" or entries[start - 1].label.startswith("累计")):
        start -= 1
    asset = _NET.sub("", net.label)
    if not start or not re.fullmatch(f"{re.escape(asset)}(?:原值|原价)?", entries[start - 1].label):
        return ()
    # 累计折旧 is deducted whether or not the form says 减.
    deductions = [
        replace(row, amounts={column: -abs(amount) for column, amount in row.amounts.items()})
        for row in entries[start:]
    ]
    return [entries[start - 1], *deductions]


def _sum(rows: Sequence[StatementRow], column: str) -> Decimal:
    return sum((row.amount(column) for row in rows if row.prefix != "其中"), ZERO)


def _check(reading: DocumentReading, total: StatementRow, rows: Sequence[StatementRow]) -> None:
    for column in _COLUMNS:
        if total.amount(column) != _sum(rows, column):
            doubt_sum(reading, total, total.amount(column), _sum(rows, column))
    understand(reading, total.place, _("total, checked"))


def _add(reading: DocumentReading, list_name: str, row: StatementRow, words: dict[str, str]) -> None:
    label = f"{row.prefix}：{row.label}" if row.prefix in ("减", "其中") else row.label
    amounts = {f"{word}数": str(row.amount(column)) for column, word in words.items()}
    reading.add_row(row.place, list_name, {"项目": label, **amounts, "备注": row.remark})
    name = words[CLOSING] + _REPEATED.get(label, label)
    if label in _REPEATED and any(column.name == name for column in reading.item.schema.fields):
        reading.put(row.place, name, str(row.amount(CLOSING)))
