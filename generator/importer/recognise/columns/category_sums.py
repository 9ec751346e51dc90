"""Recognises a ledger's sheet that has only the month's sums by category, and no entries."""

from __future__ import annotations

import re
from collections.abc import Sequence

from generator.importer.cell_findings import CellFinding, FindingFactory
from generator.importer.recognise.columns.column_contents import figure_in
from generator.importer.recognise.columns.header_rows import Heading
from generator.readers.grid import Grid, Kind
from generator.readers.header_names import Vocabulary
from generator.readers.normalise_label import normalise_label
from generator.system.lazy_regex import lazy_regex

_OUTLINE = r"(?:\(?[一二三四五六七八九十0-9]{1,2}[、.)])?"
_SUMS = [
    re.compile(rf"{_OUTLINE}(?:本[月期季]度?)?(?:总|各项)?{side}(?:[合总小]计|总额)?:?")
    for side in ("收入", "支出")
]
_DAY = lazy_regex(r"[0-9]{1,4}[-/年月][0-9]{1,2}|日期|时间|^日$")
_MOST_ROWS = 100


def category_sums(
    grid: Grid, headings: Sequence[Heading], vocabulary: Vocabulary, reporter: FindingFactory
) -> list[CellFinding]:
    """Return the one finding for such a sheet: its sums, dated by us, would be entries that never were."""
    if not vocabulary.sides or len(grid.rows) > _MOST_ROWS:
        return []
    labels = [label for heading in headings for label in heading.labels]
    columns = [vocabulary.field_of(label.upper, label.lower) for label in labels]
    if any(column is not None and column.role in ("date", "voucher") for column in columns):
        return []
    found: dict[int, int] = {}
    for number, row in enumerate(grid.rows):
        filled = [cell for cell in row if not cell.is_blank]
        if len(filled) < 2 or all(figure_in(cell) is None for cell in filled):
            continue
        texts = [normalise_label(cell.text) for cell in filled]
        if any(cell.kind is Kind.DAY for cell in filled) or any(map(_DAY.match, texts)):
            return []
        for side, pattern in enumerate(_SUMS):
            if any(map(pattern.fullmatch, texts)):
                found.setdefault(side, number)
    return [reporter.remark("sheet-category-sums", min(found.values()))] if len(found) == len(_SUMS) else []
