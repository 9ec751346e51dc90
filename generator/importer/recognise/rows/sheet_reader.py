"""Reads the rows of one table: each row becomes a record, a finding or a skipped row with its reason."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import Any

from generator.importer.cell_findings import FindingFactory, SkippedCells
from generator.importer.prove.totals import RunningTotals, amounts_of
from generator.importer.recognise.columns.header_rows import TableBlock
from generator.importer.recognise.columns.map_columns import ColumnPlan
from generator.importer.recognise.footers import read_footer
from generator.importer.recognise.last_balances import series_columns
from generator.importer.recognise.rows.group_names import GroupNames
from generator.importer.recognise.rows.row_kinds import (
    RowKind,
    caption_side,
    closing_word,
    is_empty,
    is_sentence,
    is_signature,
    role_of,
    says_nothing,
    shown_total,
    total_word,
)
from generator.importer.recognise.rows.row_records import (
    ReadContext,
    TableRows,
    odd_cell,
    parse_record,
    problem_remark,
)
from generator.importer.recognise.split_tables import SheetTable, row_texts
from generator.messages import _
from generator.model.item import DisclosureItem
from generator.readers.amounts import is_plain_decimal
from generator.readers.cell_parser import CellProblem, ParseOptions, read_cell
from generator.readers.date_parser import read_day
from generator.readers.grid import Cell, Grid, Kind, text_cell
from generator.readers.header_names import digits_asked
from generator.readers.normalise_label import normalise_label

_SUMMARY_ROWS = 3
# Any leap year serves to test whether a text is a date.
_SOME_YEAR = 2024


def read_sheet_table(
    grid: Grid,
    table: SheetTable,
    plan: ColumnPlan,
    item: DisclosureItem,
    options: ParseOptions,
    constants: Mapping[str, str],
    reporter: FindingFactory,
) -> TableRows:
    """Return the records of ``table`` under the columns of ``item``."""
    reading = TableRows(remarks=list(plan.remarks), skipped=list(plan.skipped))
    fixed = _constants(item, options, {**plan.stated, **constants}, reporter, reading)
    context = ReadContext(grid, item, options, fixed, plan.added, reporter, _filled_down(grid), reading)
    _report_tables_above(context, table.title_rows)
    for row in table.title_rows:
        _skip(context, row, _("标题"))
        reading.footer = reading.footer.over(read_footer(row_texts(grid, row), options.year))
    for row in range(table.heading.row, table.heading.row + table.heading.depth):
        _skip(context, row, _("表头"))
    for row in table.repeated:
        _skip(context, row, _("重复的标题或表头"))
    for number, block in enumerate(plan.blocks):
        _read_block(context, table, block, number)
    if len(plan.blocks) > 1:
        _allow_totals_of_all(reading)
    return reading


def _allow_totals_of_all(reading: TableRows) -> None:
    """Withdraw the findings on totals below one block that match the sum of all blocks side by side."""
    for remark in [entry for entry in reading.remarks if entry.finding.code == "sheet-total"]:
        facts, row = remark.finding.facts, remark.finding.place.line
        column = str(facts["column"])
        counted = sum((Decimal(record.cells[column] or 0) for record in reading.records), Decimal(0))
        if counted == facts["stated"]:
            reading.remarks.remove(remark)
            why = _("{word}：与上面各行核对相符").format(word=facts["word"])
            reading.skipped[:] = [
                replace(entry, why=why) if entry.row == row else entry for entry in reading.skipped
            ]


def _constants(
    item: DisclosureItem,
    options: ParseOptions,
    constants: Mapping[str, str],
    reporter: FindingFactory,
    reading: TableRows,
) -> dict[str, str]:
    """Return the constants for the columns that the sheet lacks, each parsed for its column."""
    fixed = {}
    for column in item.schema.fields:
        if column.name in constants:
            parsed = read_cell(text_cell(constants[column.name]), column, options)
            if isinstance(parsed, str):
                fixed[column.name] = parsed
            else:
                reading.remarks.append(problem_remark(reporter, parsed, column))
    return fixed


def _skip(context: ReadContext, row: int, why: str, amounts: Mapping[str, str] | None = None) -> None:
    context.reading.skipped.append(SkippedCells(context.reporter.sheet, row + 1, None, why, amounts or {}))


def _report_tables_above(context: ReadContext, rows: Sequence[int]) -> None:
    """Report data rows above the heading: a few are a summary, many are a table of their own."""
    counted = [row for row in rows if any(map(_is_number, context.grid.rows[row]))]
    wide = [row for row in rows if len(set(row_texts(context.grid, row))) > _SUMMARY_ROWS]
    if len(wide) > _SUMMARY_ROWS:
        counted = sorted({*counted, *wide})
    is_table = len(counted) > _SUMMARY_ROWS or any(_begins_with_day(context, row) for row in counted)
    code = "sheet-table-above" if is_table else "sheet-above-heading"
    context.reading.remarks.extend(context.reporter.remark(code, row) for row in counted)


def _begins_with_day(context: ReadContext, row: int) -> bool:
    """Return whether a row looks like a ledger entry: a date, followed by further cells."""
    filled = [cell for cell in context.grid.rows[row] if not cell.is_blank]
    if len(filled) <= 2:
        return False
    try:
        return filled[0].day is not None or bool(read_day(filled[0].text, _SOME_YEAR))
    except ValueError:
        return False


def _is_number(cell: Cell) -> bool:
    return cell.kind in (Kind.NUMBER, Kind.LOST) or is_plain_decimal(normalise_label(cell.text))


def _filled_down(grid: Grid) -> dict[tuple[int, int], tuple[int, int]]:
    """Return the top cell of each vertical merge, by the positions of the cells below it."""
    return {
        (row, merge.left): (merge.top, merge.left)
        for merge in grid.merges
        for row in range(merge.top + 1, min(merge.bottom, len(grid.rows) - 1) + 1)
    }


def _read_block(context: ReadContext, table: SheetTable, block: TableBlock, number: int) -> None:
    fields = {column.field.name: column.field for column in block.columns if column.field.is_numeric}
    fields = {name: column for name, column in fields.items() if digits_asked(column) == 0}
    sums = RunningTotals(fields)
    series_names = series_columns(context.item)
    kinds = _row_kinds(context, table, block)
    last = max((row for row, kind in kinds.items() if kind is RowKind.RECORD), default=-1)
    month = ""
    groups = GroupNames(context.item.schema, context.reporter)
    for row, kind in kinds.items():
        if kind is RowKind.RECORD and _is_cut_short(context, block, row):
            facts: dict[str, Any] = {"cells": context.grid.widths[row], "columns": _original_width(context)}
            context.reading.remarks.append(context.reporter.remark("row-cells", row, **facts))
        elif kind is RowKind.RECORD:
            record, month = parse_record(context, block, number, row, month)
            groups.fill(record.cells)
            sums.carried |= context.carried
            account = tuple(record.cells.get(name, "") for name in series_names)
            sums.add(amounts_of(record.cells, fields), account, groups.current)
            context.reading.records.append(record)
        elif kind is RowKind.CAPTION and (side := caption_side(context.grid.rows[row])):
            context.captions.append(side)
            _leave_out(context, row, kind, is_below=row > last)
        elif kind is RowKind.TOTAL:
            _compare_total(context, block, row, sums)
        elif kind is RowKind.LONE and groups.opens(context.grid.rows[row]):
            _skip(context, row, _("小组的标题，下面各行是这个组的"))
        elif number == 0 or kind is not RowKind.BLANK:
            _leave_out(context, row, kind, is_below=row > last)
    context.reading.remarks.extend(groups.remarks())
    _report_rounded(context, block, [row for row, kind in kinds.items() if kind is RowKind.RECORD])


def _report_rounded(context: ReadContext, block: TableBlock, rows: Sequence[int]) -> None:
    """Report columns whose cells are displayed rounded: the imported value is not the one the clerk saw."""
    for column in block.columns:
        rounded = [row for row in rows if context.grid.rows[row][column.index].is_rounded]
        if rounded and column.field.is_numeric:
            name = column.field.name
            facts: dict[str, Any] = {"column": name, "count": len(rounded)}
            remark = context.reporter.remark("sheet-rounded", rounded[0], column.index, under=name, **facts)
            context.reading.remarks.append(remark)


def _row_kinds(context: ReadContext, table: SheetTable, block: TableBlock) -> dict[int, RowKind]:
    """Return the kind of each row of a table, top to bottom."""
    kept_totals = (
        {str(context.item.laws["total"].get("total", ""))} if "total" in context.item.laws else set()
    )
    kinds = {}
    for row in table.rows:
        cells = context.grid.rows[row][block.first : block.last + 1]
        filled = {block.first + index for index, cell in enumerate(cells) if not cell.is_blank}
        # Blank forms are numbered in advance, down to their last row.
        is_figure = all(normalise_label(cell.text).isdigit() for cell in cells if not cell.is_blank)
        if filled and is_figure and filled <= set(block.serials):
            kinds[row] = RowKind.NUMBERED
        elif "running_balance" in context.item.laws and closing_word(cells):
            kinds[row] = RowKind.TOTAL
        else:
            kinds[row] = role_of(cells, len(block.columns), kept_totals)
    counted = (RowKind.RECORD, RowKind.LONE, RowKind.NOTE)
    if all(
        kind not in counted or says_nothing(_besides_serials(context, block, row))
        for row, kind in kinds.items()
    ):
        kinds = {row: RowKind.NOTHING if kind in counted else kind for row, kind in kinds.items()}
    return kinds


def _besides_serials(context: ReadContext, block: TableBlock, row: int) -> list[Cell]:
    cells = context.grid.rows[row]
    return [cells[place] for place in range(block.first, block.last + 1) if place not in block.serials]


def _leave_out(context: ReadContext, row: int, kind: RowKind, *, is_below: bool) -> None:
    """Skip or report a row that is no record; ``is_below`` means that no record follows."""
    grid, reading = context.grid, context.reading
    if kind is RowKind.BLANK:
        # With two tables side by side, the other one may go on.
        if is_empty(grid.rows[row]):
            _skip(context, row, _("空行"))
    elif kind is RowKind.NOTHING:
        reading.says_nothing = True
        _skip(context, row, _("写明本期无"))
    elif kind is RowKind.NUMBERED:
        _skip(context, row, _("只有序号的空行"))
    elif kind is RowKind.CAPTION:
        _skip(context, row, _("分段的小标题"))
    elif kind is RowKind.EXAMPLE:
        _skip(context, row, _("示例行"))
    elif kind is RowKind.FOOTER:
        reading.footer = reading.footer.over(read_footer(row_texts(grid, row), context.options.year))
        _skip(context, row, _("表尾：制表、审核、公示期等，供公开登记簿用"))
    elif kind is RowKind.LONE and is_below and is_signature(grid.rows[row]):
        _skip(context, row, _("落款"))
    elif kind is RowKind.NOTE or (kind is RowKind.LONE and is_below and is_sentence(grid.rows[row])):
        reading.remarks.append(context.reporter.remark("sheet-note", row))
        _skip(context, row, _("说明文字"))
    elif kind is RowKind.PAGE:
        _skip(context, row, _("页码"))
    else:
        reading.remarks.append(context.reporter.remark("sheet-row-unplaced", row))


def _original_width(context: ReadContext) -> int:
    """Return how many columns the sheet has without those that were added."""
    return min(context.added, default=context.grid.width)


def _is_cut_short(context: ReadContext, block: TableBlock, row: int) -> bool:
    """Return whether a CSV row has too few cells: a missing cell shifts all later ones."""
    widths = context.grid.widths
    width = _original_width(context)
    last = max((column.index for column in block.columns if column.index < width), default=0)
    return bool(widths) and widths[row] != width and widths[row] <= last


def _compare_total(context: ReadContext, block: TableBlock, row: int, sums: RunningTotals) -> None:
    cells = context.grid.rows[row][block.first : block.last + 1]
    word = total_word(cells) or closing_word(cells)
    stated: dict[str, str] = {}
    for column in block.columns:
        cell = context.grid.rows[row][column.index]
        if column.field.name not in sums.fields or cell.is_blank:
            continue
        if closing_word(cells) and column.field.role != "balance":
            continue  # 本月结余 below 金额 is not the sum of the rows above
        parsed = read_cell(cell, column.field, context.options, column.factor)
        if isinstance(parsed, CellProblem) and cell.kind is not Kind.TEXT:
            odd_cell(context, parsed, row, column)
        elif isinstance(parsed, CellProblem) and normalise_label(cell.text) != word:
            name = column.field.name
            remark = context.reporter.remark("sheet-total-unread", row, column.index, under=name, column=name)
            context.reading.remarks.append(remark)
        elif isinstance(parsed, str) and parsed:
            stated[column.field.name] = parsed
    mismatches, is_checked = sums.compare(word, amounts_of(stated, stated))
    places = {column.field.name: column.index for column in block.columns}
    word = shown_total(word)
    for mismatch in mismatches:
        code = "sheet-total-balance" if mismatch.is_balance else "sheet-total"
        facts: dict[str, Any] = {
            "word": word,
            "stated": mismatch.stated,
            "counted": mismatch.counted,
            "column": mismatch.column,
        }
        remark = context.reporter.remark(code, row, places[mismatch.column], under=mismatch.column, **facts)
        context.reading.remarks.append(remark)
    if mismatches:
        why = _("{word}：与上面各行不符")
    elif is_checked:
        why = _("{word}：与上面各行核对相符") if stated else _("{word}：没有数字")
    else:
        why = _("{word}：含表外各期，没有核对")
    _skip(context, row, why.format(word=word), stated)
