"""Converts the history of rows to JSON values, with the names of the county's language."""

from __future__ import annotations

from typing import Any

from generator.compare.row_history.row_log import RowDict, RowLog, VersionDict
from generator.core.config.county_config import CountyConfig
from generator.core.language.json_wording import worded_json
from generator.core.values.names import Names, names_in
from generator.read.record_path import parse_record_path


def log_as_dict(log: RowLog, config: CountyConfig) -> dict[str, Any]:
    """Return what ``cunwu log --format json`` prints, with columns and choices as the county names them."""

    def values() -> dict[str, object]:
        rows = [named_row(row, config) for row in log]
        return {"rows": rows, "changes": log.changes, "notes": log.notes}

    return worded_json(values, config.settings.language)


def named_row(row: RowDict, config: CountyConfig) -> RowDict:
    """Return a row's history with its list, columns and choices as the county names them."""
    subject = parse_record_path(row["file"], config)
    parts = subject.item.parts if subject.item else {}
    schema = parts.get(row["part"], subject.schema)
    names = names_in(config.settings.language, schema)
    key = " ".join(names.cells(schema.primary_key, row["row"].split(" ")))
    versions = [_named_version(version, names) for version in row["versions"]]
    return {**row, "part": names.column(row["part"]), "row": key, "versions": versions}


def _named_version(version: VersionDict, names: Names) -> VersionDict:
    cells = version["cells"]
    named = {}
    for column, name in zip(cells, names.columns(cells), strict=True):
        named[name] = [names.cell(column, text) for text in cells[column]]
    return {**version, "cells": named}
