"""Decides which sheets of a workbook are skipped, and why."""

from __future__ import annotations

from generator.importer.cell_findings import TO_CORRECT
from generator.importer.read.open_file import holds_anything
from generator.importer.recognise.recognise_item import TITLE_ROWS
from generator.importer.recognise.rows.row_kinds import is_empty, says_nothing
from generator.importer.recognise.split_tables import row_texts
from generator.importer.recognise.summary_sheets import sums_up
from generator.importer.recognise.table_identity import GivenIdentity
from generator.messages import _
from generator.readers.grid import Grid, Workbook


def reason_to_pass(book: Workbook, grid: Grid, given: GivenIdentity) -> str:
    """Return why a sheet is skipped, or ""; a sheet of plain text beside others only explains them."""
    if reason := _own_reason(grid, given):
        return reason
    others = [other for other in book.grids if other is not grid and not _own_reason(other, given)]
    if others and sums_up(grid, others):
        return _("各组的汇总，金额与各组的名单相符")
    is_table = any(len(row_texts(grid, row)) > 1 for row in range(len(grid.rows)))
    if is_table or row_of_nothing(grid) is not None:
        return ""
    return _("只有说明文字，没有表") if others else ""


def _own_reason(grid: Grid, given: GivenIdentity) -> str:
    if given.sheet and grid.name != given.sheet:
        return _("没有选这个工作表")
    if not holds_anything(grid):
        return _("空工作表")
    if grid.name == TO_CORRECT:
        return _("上次导入列的单子，不是表")
    return _("隐藏的工作表") if grid.is_hidden and not given.sheet else ""


def row_of_nothing(grid: Grid) -> int | None:
    """Return the row that says 本月无收支 where nothing but titles stands above it, else None."""
    rows = [number for number, row in enumerate(grid.rows) if not is_empty(row)]
    return next((number for number in rows[1 : TITLE_ROWS + 1] if says_nothing(grid.rows[number])), None)
