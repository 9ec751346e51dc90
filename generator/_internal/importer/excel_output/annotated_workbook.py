"""Writes a copy of a clerk's workbook in which every cell to correct is coloured and explained."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from generator._internal.formats.cells import grid
from generator._internal.importer.cell_findings import TO_CORRECT, CellFinding
from generator._internal.importer.excel_output.workbook import (
    LIST_LIMIT,
    Alignment,
    Cell,
    DataValidation,
    Font,
    PatternFill,
    Workbook,
    Worksheet,
    link,
    note,
    open_workbook,
    sheet_name,
    to_reproducible_bytes,
    write_text,
)
from generator._internal.messages import N_, _
from generator._internal.model.finding import Finding
from generator._internal.system.lazy_regex import lazy_regex

_MARKER = "cunwu import"
_FILLS = {
    True: PatternFill("solid", fgColor="FFFFC7CE"),
    False: PatternFill("solid", fgColor="FFFFEB9C"),
}
_SEVERITIES = {True: N_("错误"), False: N_("提醒")}
_CELL_REFERENCE = lazy_regex(r"([A-Z]*)([0-9]*)")
_HEADINGS: tuple[tuple[str, int], ...] = (
    (N_("轻重"), 8),
    (N_("工作表"), 16),
    (N_("格子"), 8),
    (N_("列"), 12),
    (N_("怎么回事"), 46),
    (N_("请这样改"), 46),
)
# {rest} is what the ordinary hint lists after its last colon.
_HINTS: Mapping[str, str] = {
    "sheet-hidden": N_("要读的，请取消隐藏"),
    "sheet-item-unknown": N_("请在第一行的标题里写明是什么表；从列名看，像是：{rest}"),
    "sheet-item-several": N_("请在标题里只写这一项"),
    "sheet-item-document": N_("这一项不用表格填"),
    "sheet-village-unknown": N_("请核对村名"),
    "sheet-village-absent": N_("请在标题里写村名"),
    "sheet-village-several": N_("请在标题里只写一个村"),
    "sheet-period-absent": N_("请在标题里写明年月，例如 2026年3月"),
    "sheet-period-other": N_("请在标题里写明是哪一期，例如 2026年第一季度"),
    "sheet-by-dates": N_("请核对"),
    "sheet-header-absent": N_("请核对表头的叫法；这一项的列名是：{rest}"),
    "sheet-heading-unknown": N_("请把表头改成本表的列名；不公开的，删去这一列。本表的列是：{rest}"),
    "sheet-heading-twice": N_("请只留一列，或把表头改成各自的列名"),
    "sheet-column-matters": N_("要用这一列的，请把表头改成本表的列名；可以不收的，删去这一列"),
    "sheet-amount-meaning": N_("请加一列写明这个数；这一列就是的，把表头改成本表的列名"),
    "sheet-state": N_("钱没有收付的，请删去这一行，合计跟着改；确实收付了的，改正这一格"),
    "sheet-summary-state": N_("钱没有收付的，请删去这一行，合计跟着改；确实收付了的，改正这一格"),
    "sheet-paid-differs": N_("请把金额改成实际发的数，合计跟着改；金额没有错的，改正这一格"),
    "sheet-below-note": N_("不是的，请删去这些行；是的，把那一行说明移到表的最后"),
    "sheet-not-household": N_("请一户写一行：同一户的合成一行，几户合写的分开；确实各是一户的，交表时说明"),
    "sheet-month-differs": N_("请给它写上入账那一天的日期，各月的合计才和表上一样"),
    "sheet-opening-earlier": N_("请把这一行改成「上月结转」，写上月底的余额"),
    "sheet-note-meaning": N_("请把各行写成本期实际的数，不算数的行和这句删去"),
    "sheet-total-name": N_("请在每一段上面写小标题，没有收付的删去"),
    "sheet-row-ended": N_("已经没有了的，请删去这一行，合计跟着改"),
    "sheet-remark-meaning": N_("请照表头改这一行的数，合计跟着改"),
    "sheet-party-is-village": N_("请写和村里有往来的那一方"),
    "sheet-debt-side": N_("请改正种类：别人欠村里的是「应收款」或「其他债权」，其余是村里欠别人的"),
    "sheet-side-unknown": N_("请把表头改成「收入」或「支出」；两样都有的，把支出写成负数"),
    "sheet-debit-unknown": N_("请把这一列的「借」「贷」改写成「收入」「支出」"),
    "sheet-column-missing": N_("表的右边已经加上这一列，请填写；有下拉的，从里面选"),
    "sheet-table-above": N_("一个工作表里有两种表的，请把另一种移到别的工作表"),
    "sheet-span-shorter": N_("按月发的，请把各月合成一张，金额相加，标题写这一期"),
    "sheet-rows-lost": N_("请把这一期的几张表一起交；那几行确实不要的，交表时说明"),
    "sheet-words-unknown": N_("是的，请删去这几个字；不是的，请不要交"),
    "sheet-words-unread": N_("是的，请删去这几个字；不是的，请不要交"),
    "sheet-scheme-conflict": N_("请把这一处改成这种补贴的名字；是另一种的，请单独交"),
    "sheet-parties-differ": N_("请核对是哪一个对"),
    "sheet-twice": N_("请只留一张"),
    "sheet-differs": N_("请核对；确实要换的，交表时写明为什么更正"),
    "sheet-receipts-alike": N_("请对照票据核对"),
    "sheet-receipts-gone": N_("请核对是否漏了这一行"),
    "sheet-receipts-moved": N_("请对照票据核对"),
    "sheet-receipts-unread": N_("这一处不用改表，请告诉县里"),
    **dict.fromkeys(
        ("sheet-transfer-open", "sheet-transfer-split"),
        N_("是的，把这一格改成「内部转账」；不是的，写明它是哪一类"),
    ),
    "sheet-category-unsure": N_("请核对；不对的，改这一格"),
    "sheet-row-doubt": N_("是一笔记录的，请补上日期或凭证号；是合计、结余的，在这一行写明；无关的，删去"),
    "sheet-figure-unplaced": N_("请在旁边写明它是什么，例如「上月结余」；和这张表无关的，删去"),
    "sheet-households": N_("请核对是不是漏了行；这个户数说的不是这张表的，删去"),
    "sheet-sides-open": N_("请把表头改成「收入」和「支出」"),
    "sheet-given-differs": N_("请核对是不是漏了一笔、写错了一笔；两边都没有错的，交表时写明原因"),
    **dict.fromkeys(("sheet-row-answer", "sheet-given-unplaced"), N_("这一处不用改表，交表时再答一次")),
    "sheet-cell-picture": N_("是票据的，请在填报台「附票据」里附上"),
    "sheet-later-differs": N_("请先核对这张表有没有漏记、多记；没有错的，交表时写明为什么更正"),
    "sheet-too-many-rows": N_("请分成几份；或告诉县里，把编号的位数放宽"),
    **dict.fromkeys(("picture-faint", "picture-unproved"), N_("请对照照片核对")),
    "document-item-unknown": N_("请在标题里写明这是什么"),
    **dict.fromkeys(
        ("document-no-table", "document-line-open", "document-line-doubt", "document-inferred"),
        N_("请核对原件"),
    ),
    "document-differs": N_("请核对；确实要换的，交表时写明为什么更正"),
    "receipt-form": N_("票据不写在表里，请删去这一格"),
}
# Findings that a clerk cannot fix in the sheet.
_NOT_IN_SHEET = frozenset({"seal-missing", "seal-stale", "seal-form", "sheet-register-open"})


def marked_copy(content: bytes, book: grid.Workbook, findings: Sequence[CellFinding]) -> bytes:
    """Return a copy of the workbook ``content``, read as ``book``, with all ``findings`` at their cells.

    Columns that ``book`` adds to a sheet are written on its right, with drop-down lists. An .xls, a text file
    and any workbook that openpyxl cannot edit are rebuilt from the cells of ``book``.
    """
    findings = [finding for finding in findings if is_of_sheet(finding)]
    if book.form == "xlsx":
        try:
            copy = open_workbook(content)
            for source in book.grids:
                if source.name in copy.sheetnames:
                    _write_added(copy[source.name], source)
            return _annotate(copy, {source.name: source.name for source in book.grids}, findings)
        except Exception:  # noqa: S110 (see below)
            # Calamine reads the files of WPS and others, but openpyxl fails on their odd styles, names and
            # pictures with any kind of error. The clerk needs a copy all the same.
            pass
    return _annotate(*_rebuilt(book.grids), findings)


def _annotate(copy: Workbook, names: Mapping[str, str], findings: Sequence[CellFinding]) -> bytes:
    """Return ``copy`` annotated; ``names`` maps the original sheet names to those in the copy."""
    if TO_CORRECT in copy.sheetnames:
        del copy[TO_CORRECT]
    sheets = {name: copy[title] for name, title in names.items() if title in copy.sheetnames}
    for sheet in sheets.values():
        _unmark(sheet)
    targets = [_mark(sheets.get(finding.sheet), finding) for finding in findings]
    _write_findings_sheet(copy, findings, targets, names)
    return to_reproducible_bytes(copy)


def _rebuilt(grids: Sequence[grid.Grid]) -> tuple[Workbook, dict[str, str]]:
    """Return a workbook with the cells of ``grids``, and its sheet names by their original names."""
    workbook = Workbook()
    del workbook[workbook.sheetnames[0]]
    names: dict[str, str] = {}
    for source in grids:
        names[source.name] = sheet_name(source.name, workbook.sheetnames)
        sheet: Any = workbook.create_sheet(names[source.name])
        for row, cells in enumerate(source.rows, start=1):
            for column, cell in enumerate(cells, start=1):
                if not cell.is_blank or cell.number is not None:
                    _write_cell(sheet.cell(row, column), cell)
        for merge in source.merges:
            bounds = (merge.top + 1, merge.left + 1, merge.bottom + 1, merge.right + 1)
            sheet.merge_cells(None, bounds[0], bounds[1], bounds[2], bounds[3])
        for column in range(source.width):
            sheet.column_dimensions[grid.column_name(column)].width = 14
        _write_added(sheet, source)
        if source.is_hidden:
            sheet.sheet_state = "hidden"
    return workbook, names


def _write_added(sheet: Worksheet, source: grid.Grid) -> None:
    """Write the columns that a sheet lacks beside it, each with a list to choose from where it has one."""
    for column, words in source.added.items():
        rows = [row for row, cells in enumerate(source.rows) if not cells[column].is_blank]
        for row in rows:
            write_text(sheet.cell(row + 1, column + 1), source.rows[row][column].text)
        letters = grid.column_name(column)
        joined = ",".join(words)
        if rows and joined and len(joined) <= LIST_LIMIT and '"' not in joined:
            choice = DataValidation(type="list", formula1=f'"{joined}"', allow_blank=True)
            choice.add(f"{letters}{rows[0] + 2}:{letters}{len(source.rows) + 1}")
            sheet.add_data_validation(choice)
        sheet.column_dimensions[letters].width = 14


def _write_cell(target: Cell, cell: grid.Cell) -> None:
    if cell.day is not None:
        target.value = cell.day
        target.number_format = "yyyy-mm-dd"
    elif cell.number is not None or (cell.stored is not None and not cell.exact):
        target.value = cell.number if cell.stored is None else cell.stored
        if cell.text.isdigit() and cell.text.startswith("0"):
            target.number_format = "0" * len(cell.text)
    elif cell.exact:
        write_text(target, cell.exact)
        target.number_format = "@"
    else:
        write_text(target, cell.text)
        target.number_format = "@"


def _unmark(sheet: Worksheet) -> None:
    """Remove the annotations of an earlier copy, so that corrected cells look correct."""
    colours = {fill.fgColor.rgb for fill in _FILLS.values()}
    for row in sheet.iter_rows():
        for cell in row:
            comment = getattr(cell, "comment", None)
            if comment is not None and comment.author == _MARKER:
                cell.comment = None
            if cell.has_style and cell.fill.fill_type == "solid" and cell.fill.fgColor.rgb in colours:
                cell.fill = PatternFill()


def _mark(sheet: Any, cell_finding: CellFinding) -> str:
    """Colour and explain the cell, row or column of a finding; return the cell to link to, or ""."""
    match = _CELL_REFERENCE.fullmatch(cell_finding.cell)
    if sheet is None or match is None or not cell_finding.cell:
        return ""
    letters, digits = match.groups()
    cells = _cells(sheet, letters, int(digits) if digits else 0)
    for cell in cells:
        if cell_finding.finding.is_error or not _is_marked(cell):
            cell.fill = _FILLS[cell_finding.finding.is_error]
    finding = cell_finding.finding
    lines = [
        _("{severity}：{message}").format(severity=_(_SEVERITIES[finding.is_error]), message=finding.message)
    ]
    note(cells[0], [*lines, sheet_hint(finding)], _MARKER)
    return str(cells[0].coordinate)


def _is_marked(cell: Cell) -> bool:
    return bool(cell.fill.fill_type == "solid" and cell.fill.fgColor.rgb == _FILLS[True].fgColor.rgb)


def _cells(sheet: Worksheet, letters: str, row: int) -> list[Cell]:
    """Return the cells to colour: the cell, the filled cells of the row, or the top of the column."""
    if letters and row:
        found = [sheet[f"{letters}{row}"]]
    elif row:
        found = [cell for cell in sheet[row] if cell.value is not None] or [sheet.cell(row, 1)]
    else:
        filled = [cell for cell in sheet[letters] if cell.value is not None]
        found = filled[:1] or [sheet[f"{letters}1"]]
    return [_top_left(sheet, cell) for cell in found]


def _top_left(sheet: Any, cell: Cell) -> Any:
    """Return the top left cell of a merged range: only that cell can carry a note."""
    for merged in sheet.merged_cells.ranges:
        if cell.coordinate in merged:
            return sheet.cell(merged.min_row, merged.min_col)
    return cell


def _write_findings_sheet(
    copy: Workbook, findings: Sequence[CellFinding], targets: Sequence[str], names: Mapping[str, str]
) -> None:
    sheet: Any = copy.create_sheet(TO_CORRECT, 0)
    copy.active = 0
    for other_sheet in copy.worksheets[1:]:
        other_sheet.sheet_view.tabSelected = False
    errors = sum(1 for cell_finding in findings if cell_finding.finding.is_error)
    write_text(
        sheet.cell(1, 1),
        _("错误 {errors} 处，提醒 {warnings} 处").format(errors=errors, warnings=len(findings) - errors),
    )
    sheet.cell(1, 1).font = Font(size=14, bold=True)
    write_text(
        sheet.cell(2, 1),
        _("点「格子」到那一格；红色是错误，黄色是提醒。改好后保存，把这个文件再导入一次，这一页不用删。"),
    )
    for index, (heading, width) in enumerate(_HEADINGS, start=1):
        write_text(sheet.cell(3, index), _(heading))
        sheet.cell(3, index).font = Font(bold=True)
        sheet.column_dimensions[grid.column_name(index - 1)].width = width
    for row, (cell_finding, target) in enumerate(zip(findings, targets, strict=True), start=4):
        finding = cell_finding.finding
        texts = (
            _(_SEVERITIES[finding.is_error]),
            cell_finding.sheet,
            cell_finding.cell,
            finding.place.column or "",
            finding.message,
            sheet_hint(finding),
        )
        for index, text in enumerate(texts, start=1):
            cell = sheet.cell(row, index)
            write_text(cell, text)
            cell.alignment = Alignment(vertical="top", wrap_text=True)
        sheet.cell(row, 1).fill = _FILLS[finding.is_error]
        if target:
            link(sheet.cell(row, 3), names[cell_finding.sheet], target)
    sheet.freeze_panes = "A4"
    sheet.page_setup.orientation = "landscape"
    sheet.page_setup.paperSize = sheet.PAPERSIZE_A4
    sheet.page_setup.fitToHeight = 0
    sheet.sheet_properties.pageSetUpPr.fitToPage = True


def is_of_sheet(finding: CellFinding) -> bool:
    """Return whether a clerk can fix a finding in the sheet."""
    return finding.finding.code not in _NOT_IN_SHEET


def sheet_hint(finding: Finding, hints: Mapping[str, str] = _HINTS) -> str:
    """Return what to do about a finding: its entry in ``hints``, else its ordinary hint."""
    template = hints.get(finding.code)
    if template is None:
        return finding.hint
    rest = finding.hint.rpartition("：")[2].partition("；")[0]
    return _(template).format(rest=rest, example=finding.facts.get("example", ""))
