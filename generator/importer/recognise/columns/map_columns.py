"""Maps the columns of a sheet's table to the fields of a schema, and reports those left out."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from itertools import pairwise

from generator.importer.cell_findings import CellFinding, FindingFactory, SkippedCells
from generator.importer.recognise.columns.amount_sides import amount_sides, amounts_of_both
from generator.importer.recognise.columns.column_contents import (
    has_both_signs,
    has_content,
    holds_figures_alone,
    is_foot_row,
    take_turns,
)
from generator.importer.recognise.columns.header_rows import (
    BY_CAPTION,
    BY_SIGN,
    HeadingLabel,
    MappedColumn,
    SplitDate,
    TableBlock,
    is_serial_heading,
    is_village,
    same_field_twice,
    split_blocks,
)
from generator.importer.recognise.columns.terms import FIRST, LAST, WORDS
from generator.importer.recognise.columns.unplaced_headings import unplaced_heading
from generator.importer.recognise.rows.row_kinds import caption_side
from generator.importer.recognise.split_tables import SheetTable
from generator.messages import N_, _
from generator.model.item import Field
from generator.readers.grid import Grid, column_name
from generator.readers.header_names import ColumnMapping, Vocabulary, is_serial, side_marked
from generator.readers.normalise_label import normalise_label
from generator.readers.units import MEASURES, money_factor, unit_counted, unit_of_heading

_YEAR = re.compile(r"([12]\d{3})年?")


@dataclass(slots=True)
class ColumnPlan:
    """The blocks of a table with their mapped columns, and the findings of the mapping.

    ``stated`` holds values that a heading gives all rows: 面积（亩） states the unit. ``added`` are the
    columns that the sheet lacks, by their index right of the sheet.
    """

    blocks: list[TableBlock] = field(default_factory=list)
    remarks: list[CellFinding] = field(default_factory=list)
    skipped: list[SkippedCells] = field(default_factory=list)
    serial: Field | None = None
    numbered: Field | None = None
    stated: dict[str, str] = field(default_factory=dict)
    added: dict[int, Field] = field(default_factory=dict)
    around: tuple[str, ...] = ()


def plan_table(
    grid: Grid,
    table: SheetTable,
    vocabulary: Vocabulary,
    confirmed: ColumnMapping,
    reporter: FindingFactory,
    around: Sequence[str] = (),
) -> ColumnPlan:
    """Return how to read ``table`` into the schema of ``vocabulary``; ``around`` names sheet and file."""
    plan = ColumnPlan(serial=vocabulary.serial_field, around=tuple(around))
    for first, last, labels in split_blocks(table.heading, vocabulary, grid.width):
        plan.blocks.append(_plan_block(grid, table, vocabulary, reporter, plan, (first, last, labels)))
    _add_columns(grid, vocabulary, confirmed, plan)
    return plan


def _plan_block(
    grid: Grid,
    table: SheetTable,
    vocabulary: Vocabulary,
    reporter: FindingFactory,
    plan: ColumnPlan,
    bounds: tuple[int, int, list[HeadingLabel]],
) -> TableBlock:
    first, last, labels = bounds
    columns: list[MappedColumn] = []
    unknown: list[HeadingLabel] = []
    village_column: int | None = None
    split_date = _month_and_day(labels, vocabulary)
    side_column = next(
        (
            label.column
            for label in labels
            if vocabulary.tells_side(label.text)
            and any(side_marked(grid.rows[row][label.column].text) for row in table.rows)
        ),
        None,
    )
    above = [text for row in reversed(table.title_rows) for text in _texts(grid, row, first, last)]
    side_of_amount = {}
    if side_column is None:
        side_of_amount = amount_sides(labels, vocabulary, [*above, *reversed(table.titles), *plan.around])
    if not side_of_amount:
        has_signs = has_both_signs(grid, table.rows, labels, vocabulary)
        if side_column is None:
            has_captions = any(caption_side(grid.rows[row]) for row in table.rows)
            side_column = BY_CAPTION if has_captions else BY_SIGN if has_signs else None
        side_of_amount = amounts_of_both(labels, vocabulary, has_sides=side_column is not None)
    mixed = next(iter(side_of_amount), None) if "both" in side_of_amount.values() else None
    for label in labels:
        if label.column == side_column and mixed is not None:
            continue
        if split_date is not None and label.column in (split_date.month, split_date.day):
            continue
        field_ = vocabulary.field_of(label.upper, label.lower)
        letters = column_name(label.column)
        if vocabulary.is_left_out(label.upper, label.lower):
            plan.skipped.append(SkippedCells(reporter.sheet, None, letters, _("记住的对应：这一列不收")))
        elif kind := vocabulary.personal_kind(label.upper, label.lower):
            plan.skipped.append(SkippedCells(reporter.sheet, None, letters, _("个人信息，没有读入")))
            facts = {"kind": _(_PERSONAL[kind])}
            plan.remarks.append(reporter.remark("sheet-personal-column", None, label.column, **facts))
        elif field_ is not None and (days := vocabulary.days_of(label.text)):
            parts = [(days[0], FIRST), (days[1], LAST), *([] if field_ in days else [(field_, WORDS)])]
            columns += [
                MappedColumn(label.column, label.text, candidate, None, part) for candidate, part in parts
            ]
        elif field_ is not None:
            columns.append(_column(label, field_, table, reporter, plan))
            if field_.role == "quantity":
                plan.stated |= _measure(label, vocabulary)
        elif side_of_amount.get(label.column):
            columns.append(
                _column(
                    label,
                    vocabulary.sides[side_of_amount[label.column].replace("both", "income")],
                    table,
                    reporter,
                    plan,
                )
            )
        elif is_village(label):
            village_column = label.column
        elif is_serial_heading(label) and holds_figures_alone(grid, table.rows, label.column):
            plan.skipped.append(SkippedCells(reporter.sheet, None, letters, _("只是行次，本项没有这一列")))
        elif not has_content(grid, table.rows, label.column):
            plan.skipped.append(SkippedCells(reporter.sheet, None, letters, _("有表头，没有内容")))
        elif vocabulary.is_unshown(label.upper, label.lower):
            plan.skipped.append(
                SkippedCells(reporter.sheet, None, letters, _("经手、审批、票据等，网页上没有这一列"))
            )
        else:
            unknown.append(label)
    unshared = {column.field.name for column in columns if not column.shared}
    columns = [column for column in columns if not column.shared or column.field.name not in unshared]
    unknown = _take_likely(unknown, columns, table, vocabulary, reporter, plan)
    for label in unknown:
        mapped = {column.field.name for column in columns}
        plan.remarks.append(unplaced_heading(grid, label, table, vocabulary, reporter, mapped))
    for name, duplicates in same_field_twice(columns).items():
        if duplicates[0].field.role == "lead" and take_turns(grid, table.rows, duplicates):
            continue
        if not duplicates[0].field.is_numeric:
            # The field's own name wins (摘要 over 项目), else the first heading (交易日期, 入账日期).
            taken = next((candidate for candidate in duplicates if candidate.heading == name), duplicates[0])
            for other in duplicates:
                if other is taken:
                    continue
                columns.remove(other)
                heading = reporter.heading(other.heading, vocabulary.schema)
                remark = reporter.remark(
                    "sheet-heading-left", table.heading.row, other.index, heading=heading
                )
                plan.remarks.append(remark)
            continue
        headings = "、".join(
            f"{column_name(column.index)} {reporter.heading(column.heading, vocabulary.schema)}"
            for column in duplicates
        )
        facts = {"column": name, "headings": headings}
        plan.remarks.append(
            reporter.remark("sheet-heading-twice", table.heading.row, duplicates[1].index, **facts)
        )
    _report_unheaded(grid, table, (first, last), {label.column for label in labels}, reporter, plan)
    serials = tuple(label.column for label in labels if is_serial_heading(label))
    sides = None if mixed is None else BY_SIGN if side_column is None else side_column
    return TableBlock(first, last, tuple(columns), village_column, split_date, serials, sides)


def _take_likely(
    unknown: Sequence[HeadingLabel],
    columns: list[MappedColumn],
    table: SheetTable,
    vocabulary: Vocabulary,
    reporter: FindingFactory,
    plan: ColumnPlan,
) -> list[HeadingLabel]:
    """Map and report each heading that contains the name of one unmapped field; return the others."""
    free = {column.name for column in vocabulary.schema.fields} - {column.field.name for column in columns}
    likely = {label.column: vocabulary.likely(label.text, free) for label in unknown}
    unmatched = []
    for label in unknown:
        column = likely[label.column]
        if column is None or sum(other is column for other in likely.values()) > 1:
            unmatched.append(label)
            continue
        columns.append(_column(label, column, table, reporter, plan))
        heading = reporter.heading(label.text, vocabulary.schema)
        row = table.heading.row + table.heading.depth - 1
        facts = {"heading": heading, "column": column.name}
        remark = reporter.remark("sheet-heading-likely", row, label.column, under=column.name, **facts)
        plan.remarks.append(remark)
    return unmatched


def _texts(grid: Grid, row: int, first: int, last: int) -> list[str]:
    return [cell.text for cell in grid.rows[row][first : last + 1] if not cell.is_blank]


def _column(
    label: HeadingLabel, field_: Field, table: SheetTable, reporter: FindingFactory, plan: ColumnPlan
) -> MappedColumn:
    unit = unit_of_heading(label.lower) or unit_of_heading(label.upper)
    factor = money_factor(unit) if unit else None
    is_money = field_.unit == "元"
    is_other = unit in MEASURES and bool(field_.unit) and normalise_label(field_.unit) != unit
    if label.text.removeprefix("每").startswith("月") and field_.name.startswith("年"):
        unit, is_other = _("每月"), True
    if (factor is not None and not is_money and field_.unit) or is_other:
        facts = {"heading": label.text, "unit": unit, "column": field_.name, "expected": field_.unit}
        row = table.heading.row + table.heading.depth - 1
        plan.remarks.append(reporter.remark("sheet-unit", row, label.column, under=field_.name, **facts))
    return MappedColumn(label.column, label.text, field_, factor if is_money else None)


def _measure(label: HeadingLabel, vocabulary: Vocabulary) -> dict[str, str]:
    """Return the unit that the heading of a quantity states, by the column of units; {} for none."""
    name = vocabulary.schema.name_of("measure")
    unit = unit_of_heading(label.lower) or unit_of_heading(label.upper) or unit_counted(label.text)
    if name is None or unit not in vocabulary.schema.field_named(name).constraints.get("enum", ()):
        return {}
    return {name: unit}


def _month_and_day(labels: Sequence[HeadingLabel], vocabulary: Vocabulary) -> SplitDate | None:
    """Return the pair of columns 月 and 日 that stands for the table's date, or None."""
    days = [column for column in vocabulary.schema.fields if column.type == "date"]
    chosen = next((column for column in days if column.role == "date"), days[0] if len(days) == 1 else None)
    for left, right in pairwise(labels):
        if chosen is not None and (normalise_label(left.lower), normalise_label(right.lower)) == ("月", "日"):
            match = _YEAR.match(normalise_label(left.upper))
            return SplitDate(left.column, right.column, chosen, int(match[1]) if match else None)
    return None


def _report_unheaded(
    grid: Grid,
    table: SheetTable,
    bounds: tuple[int, int],
    headed: set[int],
    reporter: FindingFactory,
    plan: ColumnPlan,
) -> None:
    """Report columns that have cells but no heading."""
    for column in range(bounds[0], bounds[1] + 1):
        if column in headed:
            continue
        rows = [row for row in table.rows if not grid.rows[row][column].is_blank]
        # A cell alone in its row is a title or a note, and is reported as such.
        rows = [row for row in rows if sum(not cell.is_blank for cell in grid.rows[row]) > 1]
        rows = [row for row in rows if not is_foot_row(grid, row)]
        if rows:
            plan.remarks.append(reporter.remark("sheet-cell-outside", rows[0], column, count=len(rows)))


def _add_columns(grid: Grid, vocabulary: Vocabulary, confirmed: ColumnMapping, plan: ColumnPlan) -> None:
    """Add each required column that a block lacks on the right of the sheet."""
    place = grid.width
    for number, block in enumerate(plan.blocks):
        present = {column.field.name for column in block.columns} | set(plan.stated)
        if block.split_date is not None:
            present.add(block.split_date.field.name)
        added = []
        for column in vocabulary.schema.fields:
            if column.name in present or not column.is_required:
                continue
            if is_serial(column) and vocabulary.schema.primary_key == (column.name,):
                if column.name not in confirmed.constants:
                    plan.numbered = column
                continue
            added.append(MappedColumn(place, column.name, column))
            plan.added[place] = column
            place += 1
        if added:
            plan.blocks[number] = replace(block, columns=(*block.columns, *added))


_PERSONAL = {
    "citizen-id": N_("证件号码"),
    "account": N_("银行账号"),
    "phone": N_("电话"),
    "address": N_("住址"),
    "birth-date": N_("年龄、生日"),
    "health": N_("身体状况"),
    "reason": N_("家庭情况"),
}
