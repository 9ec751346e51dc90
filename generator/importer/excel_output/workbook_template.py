"""Writes the blank workbook of an item, which a clerk fills in and imports as it is.

The workbook is in the current language, so callers use ``county_language``.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from generator.core.config.catalogue.describe_field import kind_of, rules_of
from generator.core.language import _, join_statements, stored_word, translate_term
from generator.core.values.item import FALSE_TEXTS, TRUE_TEXTS, DisclosureItem, Field, TableSchema
from generator.core.values.names import Names
from generator.core.values.period import Period
from generator.importer.excel_output.workbook import (
    LIST_LIMIT,
    Alignment,
    Border,
    Cell,
    DataValidation,
    Font,
    PatternFill,
    Protection,
    Side,
    Workbook,
    Worksheet,
    note,
    sheet_name,
    to_reproducible_bytes,
    write_text,
)
from generator.read.formats.cells.grid import column_name
from generator.render.parts.page_language import is_english_page, page_names
from generator.render.portal.example_rows import example_rows
from generator.render.portal.shown_columns import shown_example

TITLE_ROW = 1
GUIDE_ROW = 2
HEADING_ROW = 3
EXAMPLE_ROW = 4
FIRST_ROW = 5
LAST_ROW = 2000
# The reader skips a row that begins with one of these marks, so no translation may change them.
_EXAMPLE_MARK = stored_word("示例：", "Example: ")
_ENGLISH_EXAMPLE_MARK = "Example row: "
_BLANK_TITLE = "＿＿＿＿＿＿"
_ENGLISH_BLANK_TITLE = "____________"
# Column widths, in characters.
_LONGEST_WIDTH = 36
_LEAST_WIDTH = 9
_THIN = Side(style="thin", color="FF999999")
_EDGE = Border(left=_THIN, right=_THIN, top=_THIN, bottom=_THIN)
_HEADING_FILL = PatternFill("solid", fgColor="FFDCE9F5")
_REQUIRED_FILL = PatternFill("solid", fgColor="FFFCE8B2")
_EXAMPLE_FONT = Font(italic=True, color="FF666666")


def form_title(item: DisclosureItem, village: str, period: str = "") -> str:
    """Return the title of a blank form, by which an import knows its item, village and period."""
    if not is_english_page():
        return f"{village}{period}{item.title}"
    # An English title is recognised if it begins with the item's name.
    return ", ".join(filter(None, (item.name.replace("_", " ").capitalize(), village, period)))


def form_period(period: Period | None) -> str:
    """Return a period as a form's title states it. An import reads an English title's period in digits."""
    if period is None:
        return ""
    if not is_english_page():
        return period.title
    # A year alone may be part of a name.
    return f"{period.start:%Y-%m} - {period.end:%Y-%m}" if period.kind == "year" else period.text


def template_bytes(item: DisclosureItem, *, village: str, period: str) -> bytes:
    """Return the workbook for ``item``; ``village`` and ``period`` are names, or "" to be filled in."""
    workbook = Workbook()
    sheet: Any = workbook.active
    sheet.title = sheet_name(form_title(item, ""))
    names = page_names(item.schema)
    fields = item.schema.filled_in
    last = column_name(len(fields) - 1)
    examples = example_rows(item)[0]
    gap = _ENGLISH_BLANK_TITLE if names.is_english else _BLANK_TITLE
    _title_rows(sheet, form_title(item, village or gap, period or gap), last)
    for index, column in enumerate(fields, start=1):
        example = shown_example(column, item.schema, examples[column.name])
        if index == 1:
            example = (_ENGLISH_EXAMPLE_MARK if names.is_english else _EXAMPLE_MARK) + example
        _write_heading(sheet.cell(HEADING_ROW, index), column, item.schema)
        _example(sheet.cell(EXAMPLE_ROW, index), example)
        _column(sheet, column_name(index - 1), column, example, names)
        validation = _validation(column, names)
        if validation is not None:
            letters = column_name(index - 1)
            validation.add(f"{letters}{FIRST_ROW}:{letters}{LAST_ROW}")
            sheet.add_data_validation(validation)
    sheet.row_dimensions[HEADING_ROW].height = 32
    _set_up_page(sheet)
    return to_reproducible_bytes(workbook)


def _title_rows(sheet: Worksheet, title: str, last: str) -> None:
    guide = _(
        "Start in row 5, and use one row per entry. Point at a column name for an explanation; "
        "yellow columns are required; example rows are left out when importing."
    )
    rows = ((TITLE_ROW, title, 16, True), (GUIDE_ROW, guide, 10, False))
    for row, text, size, is_bold in rows:
        cell = sheet.cell(row, 1)
        write_text(cell, text)
        cell.font = Font(size=size, bold=is_bold)
        cell.alignment = Alignment(
            horizontal="center" if is_bold else "left", vertical="center", wrap_text=True
        )
        # The clerk writes the village and the period into the title of a blank form.
        cell.protection = Protection(locked=row != TITLE_ROW)
        if last != "A":
            sheet.merge_cells(f"A{row}:{last}{row}")
    sheet.row_dimensions[TITLE_ROW].height = 30
    sheet.row_dimensions[GUIDE_ROW].height = 34


def _write_heading(cell: Cell, column: Field, schema: TableSchema) -> None:
    write_text(cell, page_names(schema).column(column.name))
    cell.font = Font(bold=True)
    cell.fill = _REQUIRED_FILL if column.is_required else _HEADING_FILL
    cell.border = _EDGE
    cell.alignment = Alignment(horizontal="center", vertical="center", wrap_text=True)
    cell.protection = Protection(locked=True)
    note(cell, list(note_lines(column, schema)))


def note_lines(column: Field, schema: TableSchema) -> Iterator[str]:
    """Yield what the note on a heading says: what, unit, rule, example."""
    yield _("What to enter: {kind}").format(kind=kind_of(column))
    rules = join_statements(rules_of(column, schema))
    if rules:
        yield _("Rules: {rules}").format(rules=rules)
    if column.description:
        yield translate_term(column.description)
    if example := shown_example(column, schema, column.example):
        yield _("For example: {example}").format(example=example)


def _example(cell: Cell, text: str) -> None:
    if text:
        write_text(cell, text)
    cell.font = _EXAMPLE_FONT
    cell.border = _EDGE
    cell.alignment = Alignment(vertical="center", wrap_text=True)
    cell.protection = Protection(locked=True)


def _column(sheet: Worksheet, letters: str, column: Field, example: str, names: Names) -> None:
    """Set the width and the default cell format of a column."""
    dimension = sheet.column_dimensions[letters]
    dimension.width = _width(column, example, names)
    dimension.protection = Protection(locked=False)
    dimension.number_format = _format(column)
    dimension.alignment = Alignment(vertical="center", wrap_text=True)


def _width(column: Field, example: str, names: Names) -> float:
    allowed = (names.cell(column.name, word) for word in column.constraints.get("enum", ()))
    texts = [names.column(column.name), example, *allowed]
    widest = 0
    for text in texts:
        # A Chinese character is as wide as two Latin ones.
        widest = max(widest, sum(1 if character.isascii() else 2 for character in text))
    return float(min(max(widest + 3, _LEAST_WIDTH), _LONGEST_WIDTH))


def _format(column: Field) -> str:
    if column.type == "date":
        return "yyyy-mm-dd"
    if column.type == "integer":
        return "0"
    if column.type == "number":
        decimals = -int(column.finest.as_tuple().exponent) if column.finest is not None else 0
        return "0." + "0" * decimals if decimals > 0 else "General"
    # The text format keeps the zeros of 001, and the last digits of a long number.
    return "@"


def _validation(column: Field, names: Names) -> DataValidation | None:
    """Return the data validation of a column with its error message, or None."""
    constraints = column.constraints
    if "enum" in constraints:
        words = [names.cell(column.name, word) for word in constraints["enum"]]
        joined = ",".join(words)
        if len(joined) > LIST_LIMIT:
            return None
        if any("," in word or '"' in word for word in words):
            return None
        validation = DataValidation(type="list", formula1=f'"{joined}"', allow_blank=True)
        error = _("Choose one from the drop-down list")
    elif column.type == "boolean":
        joined = ",".join(map(names.choice, (TRUE_TEXTS[0], FALSE_TEXTS[0])))
        validation = DataValidation(type="list", formula1=f'"{joined}"', allow_blank=True)
        error = _("Write “yes” or “no” in this cell")
    elif column.type == "date":
        # The limits are the serial numbers that Excel gives to 1950-01-01 and 2099-12-31.
        validation = DataValidation(
            type="date", operator="between", formula1="18264", formula2="73050", allow_blank=True
        )
        error = _("Write a date, such as 2026-03-05")
    elif column.is_numeric:
        validation = _number_validation(column)
        error = _("Write only a number, without unit or commas")
    else:
        return None
    validation.errorTitle = names.column(column.name)[:30]
    validation.error = error
    validation.showErrorMessage = not column.takes_any_word
    return validation


def _number_validation(column: Field) -> DataValidation:
    least, most = (column.constraints.get(key) for key in ("minimum", "maximum"))
    low = least if least is not None else -999_999_999_999
    high = most if most is not None else 999_999_999_999
    return DataValidation(
        type="whole" if column.type == "integer" else "decimal",
        operator="between",
        formula1=str(low),
        formula2=str(high),
        allow_blank=True,
    )


def _set_up_page(sheet: Any) -> None:
    """Set the frozen panes, the print layout and the sheet protection."""
    sheet.freeze_panes = f"A{EXAMPLE_ROW}"
    sheet.page_setup.orientation = "landscape"
    sheet.page_setup.paperSize = sheet.PAPERSIZE_A4
    sheet.page_setup.fitToWidth = 1
    sheet.page_setup.fitToHeight = 0
    sheet.sheet_properties.pageSetUpPr.fitToPage = True
    sheet.print_title_rows = f"{TITLE_ROW}:{HEADING_ROW}"
    sheet.print_options.gridLines = True
    sheet.print_options.horizontalCentered = True
    sheet.page_margins.left = sheet.page_margins.right = 0.4
    sheet.page_margins.top = sheet.page_margins.bottom = 0.5
    sheet.oddFooter.center.text = "&P / &N"
    # No password: the protection only guards the headings against accidental edits.
    protection = sheet.protection
    protection.sheet = True
    for allowed in ("formatCells", "formatColumns", "formatRows", "insertRows", "deleteRows", "sort"):
        setattr(protection, allowed, False)
