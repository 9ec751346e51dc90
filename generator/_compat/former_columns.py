"""Released helpers of the importer that it no longer calls."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import date

from generator._internal.formats.cells.amounts import read_amount
from generator._internal.formats.cells.grid import Grid, day_cell
from generator._internal.formats.cells.header_names import Vocabulary
from generator._internal.formats.cells.quoting import typed
from generator._internal.importer.recognise.columns.dropped_columns import may_match_unmapped_field
from generator._internal.importer.recognise.filling.category_words import (
    category_of_the_rest,
    recognise_category,
)
from generator._internal.tables.cell_findings import CellFinding, FindingFactory
from generator._internal.tables.heading.header_rows import HeadingLabel, MappedColumn, TableBlock
from generator._internal.tables.heading.split_tables import SheetTable
from generator._internal.tables.layouts.short_days import whole_days


def amounts_of_both(
    labels: Sequence[HeadingLabel], vocabulary: Vocabulary, *, has_sides: bool
) -> dict[int, str]:
    """Return {index: "both"} for the one column that holds both income and expense.

    A column of sides tells the two apart, or the sign does where the heading is 收支金额.
    """
    if not vocabulary.sides or any(
        vocabulary.field_of(label.upper, label.lower) in vocabulary.sides.values() for label in labels
    ):
        return {}
    indexes = [
        label.column
        for label in labels
        if vocabulary.is_signed_amount(label.text) or (has_sides and vocabulary.is_amount(label.lower))
    ]
    return {indexes[0]: "both"} if len(indexes) == 1 else {}


def category_for(summary: str, suggested: Mapping[str, Sequence[str]]) -> tuple[str, bool]:
    """Return the category that ``summary`` names and True, or the category without keywords and False."""
    recognised = recognise_category(summary, suggested)
    return recognised or category_of_the_rest(suggested), bool(recognised)


def same_field_twice(columns: Sequence[MappedColumn]) -> Mapping[str, list[MappedColumn]]:
    """Return the fields that more than one column claims, with those columns."""
    by_name: dict[str, list[MappedColumn]] = {}
    for column in columns:
        by_name.setdefault(column.field.name, []).append(column)
    return {name: found for name, found in by_name.items() if len(found) > 1}


def has_both_signs(
    grid: Grid, rows: Sequence[int], labels: Sequence[HeadingLabel], vocabulary: Vocabulary
) -> bool:
    """Return whether the column headed 金额 holds both positive and negative amounts."""
    for label in labels:
        if vocabulary.is_amount(label.lower):
            amounts = [read_amount(grid.rows[row][label.column].text) for row in rows]
            numbers = [amount.number for amount in amounts if amount is not None]
            return any(number < 0 for number in numbers) and any(number > 0 for number in numbers)
    return False


def with_whole_days(
    grid: Grid, rows: Sequence[int], blocks: Sequence[TableBlock], span: tuple[date, date]
) -> Grid:
    """Return ``grid`` with the short dates completed that are unambiguous within ``span``."""
    days = whole_days(grid, rows, blocks, span)
    return grid.with_cells({(row, column.index): day_cell(day) for row, column, day, _text in days})


def unplaced_heading(
    grid: Grid,
    label: HeadingLabel,
    table: SheetTable,
    vocabulary: Vocabulary,
    reporter: FindingFactory,
    taken: Collection[str],
) -> CellFinding:
    """Return a question if the heading may be that of a missing column, else a note that it is left out."""
    heading = reporter.heading(label.text, vocabulary.schema)
    row = table.heading.row + table.heading.depth - 1
    if may_match_unmapped_field(grid, label, table, vocabulary, taken):
        names = "、".join(column.name for column in vocabulary.schema.fields)
        message_args = {"heading": heading, "typed": typed(heading), "columns": names}
        return reporter.finding("sheet-heading-unknown", row, label.column, **message_args)
    return reporter.finding("sheet-heading-left", row, label.column, heading=heading)
