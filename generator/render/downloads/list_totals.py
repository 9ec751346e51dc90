"""The download of a list of persons. It has only totals, because a downloaded file cannot expire."""

from __future__ import annotations

from functools import cache
from typing import NamedTuple

from generator.core.values.names import Names
from generator.core.values.site import ENGLISH_TOTALS_HEADER, TOTALS_HEADER
from generator.read.formats.cells.damaged_text import harmless
from generator.read.formats.csv_text import format_csv
from generator.render.data.public_table import Totals
from generator.render.downloads.table_schemas import schema_text


class _Labels(NamedTuple):
    """The fixed words of the file. Programs read them, so they must never change."""

    header: bytes
    row_count: str
    all_rows: str
    group_total: str


_CHINESE = _Labels(TOTALS_HEADER, "条数", "全部", "分组合计")
_ENGLISH = _Labels(ENGLISH_TOTALS_HEADER, "rows", "all", "group_total")


def totals_csv(totals: Totals, names: Names) -> bytes:
    """Return the number of rows, the sum of each column, and each group's total that may be published."""
    labels = _labels(names)
    rows: list[tuple[str, str, object]] = [(labels.row_count, labels.all_rows, totals.rows)]
    for column, total in totals.sums.items():
        rows.append((harmless(names.column(column)), labels.all_rows, f"{total:f}"))
    for group, total in totals.groups.items():
        rows.append((labels.group_total, harmless(group), f"{total:f}"))
    return labels.header + format_csv(rows).encode()


def totals_schema(names: Names) -> str:
    """Return the Table Schema of that file as JSON."""
    return _schema_with(_labels(names).header)


@cache
def _schema_with(header: bytes) -> str:
    columns = header.decode("utf-8-sig").strip().split(",")
    types = ("string", "string", "number")
    fields = [{"name": name, "type": kind} for name, kind in zip(columns, types, strict=True)]
    return schema_text({"fields": fields})


def _labels(names: Names) -> _Labels:
    return _ENGLISH if names.is_english else _CHINESE
