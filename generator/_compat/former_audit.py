"""The released export, which took the red flags' numbers unasked; today its caller passes them in."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from pathlib import Path

from generator._internal.audit.query_lines import QUERY_LINES
from generator._internal.exports import export_county as exports


def export_county(
    root: Path,
    target: Path,
    form: str,
    *,
    as_of: date,
    progress: Callable[[int, int], None] = lambda done, total: None,
) -> exports.ExportResult:
    return exports.export_county(root, target, form, as_of=as_of, progress=progress, query_lines=QUERY_LINES)
