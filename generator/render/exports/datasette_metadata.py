"""Writes the file that gives Datasette an export's titles and ready queries."""

from __future__ import annotations

import json
from collections.abc import Iterable
from pathlib import Path

from generator.render.exports.export_tables import ExportTable
from generator.render.exports.sqlite_export import NAME


def write_metadata(folder: Path, title: str, tables: Iterable[ExportTable]) -> None:
    """Write metadata.json into ``folder``, with a query for each SQL file that is there."""
    database = {
        "tables": {table.name: _described(table) for table in tables},
        "queries": {path.stem: {"sql": path.read_text("utf-8")} for path in sorted(folder.glob("*.sql"))},
    }
    metadata = {"title": title, "databases": {Path(NAME).stem: database}}
    # Datasette reads the file in the system's encoding, so all characters are written as ASCII.
    (folder / "metadata.json").write_bytes(json.dumps(metadata, indent=1).encode() + b"\n")


def _described(table: ExportTable) -> dict[str, object]:
    notes = {column.name: column.note for column in table.columns if column.note}
    return {"description": table.title, "columns": notes}
