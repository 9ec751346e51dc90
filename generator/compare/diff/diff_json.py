"""Converts a diff to plain values for JSON."""

from __future__ import annotations

from decimal import Decimal

from generator.compare.changes.rows.balance_changes import BalanceChange
from generator.compare.changes.rows.file_diff import TableChange
from generator.compare.changes.rows.table_diff import RowAt, RowChange
from generator.compare.diff.compare_snapshots import FileDiff, LargestChange, SnapshotDiff
from generator.compare.diff.diff_phrases import refusal_text, row_label
from generator.compare.diff.diff_text import file_notes
from generator.compare.diff.table_names import TableNames
from generator.core.values.names import Names, names_in


def diff_as_dict(comparison: SnapshotDiff, language: str = "") -> dict[str, object]:
    """Return a diff as JSON values, with the names of the county's ``language``.

    Amounts are strings, so that none becomes a float.
    """
    names = names_in(language)
    added, removed, changed = comparison.rows
    money = [
        _money(names, column, unit, net, moved) for (column, unit), (net, moved) in comparison.money.items()
    ]
    summary = {
        "files": len(comparison.files),
        "alike": comparison.alike,
        "refused": comparison.refused,
        "added": added,
        "removed": removed,
        "changed": changed,
        "money": money,
        "amount": f"{comparison.amount:.2f}",
        "largest": [_largest(change) for change in comparison.largest],
        "is_shallow": comparison.is_shallow,
    }
    files = [_file(file, language) for file in comparison.files]
    return {"before": comparison.before, "after": comparison.after, "files": files, "summary": summary}


def _file(file: FileDiff, language: str) -> dict[str, object]:
    result: dict[str, object] = {"path": file.subject.path, "title": file.title, "kind": file.kind}
    if file.former:
        result["former"] = file.former
    if file.changes.refusal is not None:
        refusal = file.changes.refusal
        result["refused"] = {
            "reason": refusal_text(refusal, file.changes.unread),
            "line": refusal.line,
            "column": refusal.column and names_in(language).column(refusal.column),
        }
    if file.change is not None:
        result["change"] = file.change.kind
        result["causes"] = sorted(file.change.causes)
        result["amount"] = f"{file.change.amount:.2f}"
        result["notes"] = list(file_notes(file))
    result["followed_by"] = file.followed_by
    result["tables"] = [
        _table(table, TableNames(table, file.subject.schema, language)) for table in file.changes.tables
    ]
    return result


def _table(table: TableChange, table_names: TableNames) -> dict[str, object]:
    difference, manual = table.difference, table.entered
    names = table_names.names
    return {
        "part": names.column(table.part),
        "key": names.columns(difference.key),
        "columns_added": names.columns(difference.columns.added),
        "columns_removed": names.columns(difference.columns.removed),
        "columns_renamed": [names.columns(pair) for pair in difference.columns.renamed],
        "added": [_row(row, table_names) for row in manual.added],
        "removed": [_row(row, table_names) for row in manual.removed],
        "changed": [_changed_row(row, table, table_names) for row in manual.changed],
        "money": [_money(names, move.column, move.unit, move.net, move.moved) for move in manual.moves],
        "balances": [_balance(names, effect) for effect in manual.effects],
        "followed": manual.followed,
        "unreadable": manual.unreadable,
        "is_replaced": table.is_replaced,
        "renumbered": [
            {"column": names.column(cell.column), "before": cell.before, "after": cell.after}
            for cell in manual.renumbered
        ],
    }


def _row(row: RowAt, names: TableNames) -> dict[str, object]:
    cells = zip(names.headings, names.cells(row.cells), strict=True)
    return {"line": row.line, "cells": {heading: text for heading, text in cells if text}}


def _changed_row(row: RowChange, table: TableChange, names: TableNames) -> dict[str, object]:
    difference = table.difference
    after = row.after.cells
    key = {}
    for column, text in zip(difference.key, difference.key_of(row.after), strict=True):
        key[names.heading(column)] = names.cell(after, column, text)
    cells = {}
    for cell in row.cells:
        texts = (cell.before, cell.after)
        cells[names.heading(cell.column)] = [names.cell(after, cell.column, text) for text in texts]
    return {"line": row.after.line, "line_before": row.before.line, "key": key, "cells": cells}


def _money(names: Names, column: str, unit: str, net: Decimal, moved: Decimal) -> dict[str, str]:
    return {"column": names.column(column), "unit": names.choice(unit), "net": str(net), "moved": str(moved)}


def _balance(names: Names, effect: BalanceChange) -> dict[str, str]:
    return {
        "series": " ".join(map(names.choice, effect.series.split(" "))),
        "unit": names.choice(effect.unit),
        "opening": str(effect.opening),
        "closing": str(effect.closing),
    }


def _largest(change: LargestChange) -> dict[str, object]:
    table = change.table
    return {
        "path": change.compared.subject.path,
        "title": change.compared.title,
        "row": row_label(change.row, table.difference, table.schema),
        "amount": str(change.weight),
    }
