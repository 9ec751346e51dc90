"""Writes one table as CSV and as YAML."""

from __future__ import annotations

import csv
import io
from collections.abc import Sequence

import yaml

Rows = Sequence[Sequence[str]]


def csv_of(rows: Rows) -> str:
    """Return a header and its rows as CSV."""
    text = io.StringIO()
    csv.writer(text, lineterminator="\n").writerows(rows)
    return text.getvalue()


def yaml_of(rows: Rows, *, key: str = "", is_flow: bool = False, full_rows: int = 0) -> str:
    """Return a header and its rows as a YAML list. Only the first ``full_rows`` have their empty cells."""
    header, *cells = rows
    lines = [f"{key}:\n"] if key else []
    for index, row in enumerate(cells):
        entry = {name: cell for name, cell in zip(header, row, strict=True) if cell or index < full_rows}
        style = None if is_flow else False
        lines.append(
            yaml.dump([entry], allow_unicode=True, sort_keys=False, default_flow_style=style, width=999)
        )
    return "".join(lines)


def converted(text: str, *, key: str = "", is_flow: bool = False) -> str:
    """Return a CSV text as YAML."""
    return yaml_of(list(csv.reader(io.StringIO(text))), key=key, is_flow=is_flow)
