"""Converts a diff to plain values for JSON."""

from __future__ import annotations

from generator.compare.changes.rows.file_diff import TableChange
from generator.compare.changes.rows.table_diff import RowAt
from generator.compare.diff.compare_snapshots import FileDiff, LargestChange, SnapshotDiff
from generator.compare.diff.diff_phrases import refusal_text, row_label
from generator.compare.diff.diff_text import file_notes


def diff_as_dict(comparison: SnapshotDiff) -> dict[str, object]:
    """Return a diff as JSON values; amounts are strings, so that none becomes a float."""
    added, removed, changed = comparison.rows
    return {
        "before": comparison.before,
        "after": comparison.after,
        "files": [_file(file) for file in comparison.files],
        "summary": {
            "files": len(comparison.files),
            "alike": comparison.alike,
            "refused": comparison.refused,
            "added": added,
            "removed": removed,
            "changed": changed,
            "money": [
                {"column": column, "unit": unit, "net": str(net), "moved": str(moved)}
                for (column, unit), (net, moved) in comparison.money.items()
            ],
            "amount": f"{comparison.amount:.2f}",
            "largest": [_largest(change) for change in comparison.largest],
            "is_shallow": comparison.is_shallow,
        },
    }


def _file(file: FileDiff) -> dict[str, object]:
    result: dict[str, object] = {"path": file.subject.path, "title": file.title, "kind": file.kind}
    if file.former:
        result["former"] = file.former
    if file.changes.refusal is not None:
        refusal = file.changes.refusal
        result["refused"] = {
            "reason": refusal_text(refusal, file.changes.unread),
            "line": refusal.line,
            "column": refusal.column,
        }
    if file.change is not None:
        result["change"] = file.change.kind
        result["causes"] = sorted(file.change.causes)
        result["amount"] = f"{file.change.amount:.2f}"
        result["notes"] = list(file_notes(file))
    result["followed_by"] = file.followed_by
    result["tables"] = [_table(table) for table in file.changes.tables]
    return result


def _table(table: TableChange) -> dict[str, object]:
    difference, manual = table.difference, table.entered
    return {
        "part": table.part,
        "key": list(difference.key),
        "columns_added": list(difference.columns.added),
        "columns_removed": list(difference.columns.removed),
        "columns_renamed": [list(pair) for pair in difference.columns.renamed],
        "added": [_row(row, table) for row in manual.added],
        "removed": [_row(row, table) for row in manual.removed],
        "changed": [
            {
                "line": row.after.line,
                "line_before": row.before.line,
                "key": dict(zip(difference.key, difference.key_of(row.after), strict=True)),
                "cells": {cell.column: [cell.before, cell.after] for cell in row.cells},
            }
            for row in manual.changed
        ],
        "money": [
            {"column": m.column, "unit": m.unit, "net": str(m.net), "moved": str(m.moved)}
            for m in manual.moves
        ],
        "balances": [
            {"series": e.series, "unit": e.unit, "opening": str(e.opening), "closing": str(e.closing)}
            for e in manual.effects
        ],
        "followed": manual.followed,
        "unreadable": manual.unreadable,
        "is_replaced": table.is_replaced,
        "renumbered": [{"column": c.column, "before": c.before, "after": c.after} for c in manual.renumbered],
    }


def _row(row: RowAt, table: TableChange) -> dict[str, object]:
    names = table.difference.columns.names
    return {
        "line": row.line,
        "cells": {name: cell for name, cell in zip(names, row.cells, strict=True) if cell},
    }


def _largest(change: LargestChange) -> dict[str, object]:
    table = change.table
    return {
        "path": change.compared.subject.path,
        "title": change.compared.title,
        "row": row_label(change.row, table.difference, table.schema),
        "amount": str(change.weight),
    }
