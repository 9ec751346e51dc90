"""Collects the texts around an imported table that may name its village, period or subsidy."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import DisclosureItem
from generator.importer.recognise.import_context import SheetContext
from generator.importer.recognise.parsed_table import ParsedTable
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.grids.heading.split_tables import SheetTable
from generator.read.grids.titles.scheme_labels import heads_schemes
from generator.read.grids.titles.sheet_texts import SheetText, Where, other_rows, texts_in

_OF_KIND = lazy_regex("(?i:项目?|名称|类[别型]?|内容|政策|事由|name|type|item|grant)$")
_ENDS_IN_PAYMENT = lazy_regex("(?i:补[贴助偿奖]?|津贴|救助|奖励|..金|subsidy|grant|allowance)(?:[(].*)?$")


def texts_around(
    drafts: Sequence[ParsedTable], grid: Grid, tables: Sequence[SheetTable], sheet: SheetContext
) -> Iterator[list[SheetText]]:
    """Yield the texts around each parsed table of a sheet, the nearest first."""
    entries = {record.row for draft in drafts for record in draft.records}
    names = []
    if not grid.is_text_file:
        names.append(SheetText(Where.TAB, normalise_label(grid.name)))
    if not sheet.name.period:
        names.append(SheetText(Where.FILE, normalise_label(sheet.stem)))
    names += (SheetText(Where.FOLDER, normalise_label(name)) for name in reversed(sheet.asked.folders))
    lines = [list(texts_in(grid, other_rows(grid, table, entries), Where.LINE)) for table in tables]
    for draft in drafts:
        rows = [record.row for record in draft.records]
        if not tables:  # it says 本期无
            yield [
                *texts_in(grid, [0], Where.TITLE),
                *texts_in(grid, range(1, len(grid.rows)), Where.LINE),
                *names,
            ]
            continue
        number = next((index for index, table in enumerate(tables) if rows and rows[0] in table.rows), None)
        if number is None and len(tables) > 1:
            yield []
            continue
        table = tables[number or 0]
        titles = texts_in(grid, table.title_rows or tables[0].title_rows, Where.TITLE)
        # A signature below the last table applies to all tables.
        last = [text for text in lines[-1] if table is not tables[-1] and not text.is_of_time]
        yield [*titles, *lines[number or 0], *last, *_columns(grid, table, rows, draft.item), *names]


def _columns(grid: Grid, table: SheetTable, rows: Sequence[int], item: DisclosureItem) -> Iterator[SheetText]:
    """Yield each value of a column that names what is paid, by its heading or else by its cells."""
    headed = [heading for heading in table.heading.labels if heads_schemes(heading.text, item)]
    for heading in headed or (table.heading.labels if item.open_schemes else ()):
        label = heading.text
        values = {normalise_label(grid.rows[row][heading.column].text): row for row in reversed(rows)}
        if headed or (_OF_KIND.search(label) and all(map(_ENDS_IN_PAYMENT.search, values))):
            yield from (
                SheetText(Where.COLUMN, value, label, row, heading.column) for value, row in values.items()
            )
