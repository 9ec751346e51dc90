"""Reads the lines of a bank's export, and what it states about itself above, between and below them.

Nothing is passed over: words under unknown headings go with their line, and figures outside the lines are
kept to be accounted for. No message repeats a cell: it may hold a name or an account number.

Besides the schema's roles, the columns have two extra keys: "more" for the columns that were not
recognised, and "mapped" for the money columns that a user has identified.
"""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from datetime import date
from decimal import Decimal
from itertools import product

from generator.check.bank_marks.lines import BankError, ColumnsError
from generator.core.language import _
from generator.importer.bank.export import Export
from generator.importer.bank.export_notes import (
    FIGURE,
    beside_labels,
    cell_text,
    read_note,
    row_text,
)
from generator.importer.bank.export_rows import Columns, ExportRow, take_row
from generator.importer.workbooks.open_file import open_workbook
from generator.importer.workbooks.picture_sheet import is_picture
from generator.read.formats.cells.date_parser import day_of_serial, read_day
from generator.read.formats.cells.grid import BLANK, Cell, Grid
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.normalise_label import without_brackets
from generator.read.formats.money.stated_money import stated_money
from generator.read.grids.heading.header_rows import HeadingLabel, heading_at

_OF_MONEY = ("income", "expense", "amount", "side", "balance")
# The number of rows, and of sheets, in which headings are looked for.
_SEARCHED = 60
_TITLE_ROWS = 4


def open_export(content: bytes, name: str) -> Sequence[Grid]:
    """Return the sheets of a file; raises BankError."""
    if is_picture(content):
        raise BankError(
            _("A photograph or PDF is not a statement; ask the bank for its export (xlsx, xls or csv)")
        )
    workbook, findings = open_workbook(content, name)
    for cell_finding in findings:
        error = cell_finding.finding
        if error.is_error:
            raise BankError(_("{problem}. {hint}").format(problem=error.message, hint=error.hint))
    return workbook.grids


def read_export(grids: Sequence[Grid], vocabulary: Vocabulary) -> Export:
    """Return what the sheets hold; one without headings continues the one before. Raises BankError."""
    export = Export()
    columns = Columns()
    for grid in grids:
        number = 0
        below_heading = -1
        padding = [BLANK] * (max(map(max, columns.values()), default=0) + 1 - grid.width)
        while number < len(grid.rows):
            cells = [*grid.rows[number], *padding]
            depth = 1
            day = _day(cells[columns["date"][0]], grid) if columns else None
            # A bilingual statement repeats its headings in English, where fewer of them are known.
            is_translation = number == below_heading and row_text(cells).isascii()
            if day is None and not is_translation and (heading := _heading(grid, number, vocabulary)):
                depth, columns = heading
                below_heading = number + depth
            elif day is None and (labelled := beside_labels(grid.rows[number : number + 2])):
                depth = 2
                cells = labelled
                read_note(export, cells, number + 2, is_head=not columns)
            elif any(not cell.is_blank for cell in cells):
                take_row(export, ExportRow(cells, number, day, columns))
            currency_cells = (
                cells if day is None else [cells[column] for column in columns.get("currency", ())]
            )
            if any(stated_money(cell.text, is_title=True).currency for cell in currency_cells):
                raise BankError(
                    _("This statement is not in renminbi, and cannot be compared with the ledger")
                )
            number += depth
    if not columns:
        raise ColumnsError(
            _(
                "This does not look like a bank statement: "
                "no heading names a date and amounts (in and out, or debit and credit)"
            )
        )
    export.names_sides &= "mapped" not in columns
    return export


def headings_of(grids: Sequence[Grid]) -> list[HeadingLabel]:
    """Return the widest row of words above a date, whether or not its headings are known."""
    widest: list[HeadingLabel] = []
    for grid in grids[:_SEARCHED]:
        for row, cells in enumerate(grid.rows[:_SEARCHED]):
            # Try headings of one and of two rows, as far as they fit above this row.
            for depth in (1, 2)[:row]:
                heading = heading_at(grid, row - depth, depth)
                if not heading:
                    continue
                words = "".join(without_brackets(text)[0] for text in heading.texts)
                if FIGURE.search(words):
                    continue
                is_over_date = any(
                    _day(cells[label.column], grid) for label in heading.labels if not label.down
                )
                if is_over_date and len(heading.labels) > len(widest):
                    widest = list(heading.labels)
    return widest


def head_of(grid: Grid, vocabulary: Vocabulary) -> tuple[Sequence[Sequence[Cell]], Columns]:
    """Return a sheet's rows down to its headings, and its columns. Without known headings, its first rows."""
    with suppress(BankError):
        for row in range(min(len(grid.rows), _SEARCHED)):
            if heading := _heading(grid, row, vocabulary):
                depth, columns = heading
                return grid.rows[: row + depth], columns
    return grid.rows[:_TITLE_ROWS], {}


def _heading(grid: Grid, row: int, vocabulary: Vocabulary) -> tuple[int, Columns] | None:
    """Return the depth and the columns, by role, of the heading that starts at ``row``."""
    for heading in filter(None, (heading_at(grid, row, depth) for depth in (2, 1))):
        fields = {label: vocabulary.field_of(label.upper, label.lower) for label in heading.labels}
        mapped = [label for label in fields if vocabulary.is_confirmed(label.upper, label.lower)]
        columns: Columns = {}
        others = [label for label in fields if label not in mapped]
        for labels, column in product((mapped, others), vocabulary.schema.fields):
            if places := [label.column for label in labels if fields[label] is column]:
                columns.setdefault(column.role, []).extend(places)
        roles = ("income", "expense", "side") if "balance" in columns else ("income", "expense")
        sides = [columns[role] for role in roles if role in columns]
        # Two rows are one heading where the upper names the date and the lower the sides.
        tiers = {(column.role, label.down) for label, column in fields.items() if column}
        needed = {("date", 0), ("income", 1), ("expense", 1)} if heading.depth > 1 else {("date", 0)}
        if not (needed <= tiers and (sides or "amount" in columns)):
            continue
        if any("万元" in text for text in heading.texts):
            raise BankError(_("Reconciliation must be exact to the fen; export the statement in yuan"))
        if {"income", "expense"} <= columns.keys():
            columns.pop("amount", None)
        elif "amount" not in columns:
            # One column with signs, whatever it is called.
            columns["amount"] = sides[0]
        if places := sorted(set(range(grid.width)).difference(*columns.values())):
            columns["more"] = places
        places = [label.column for label in mapped if (field := fields[label]) and field.role in _OF_MONEY]
        if places:
            columns["mapped"] = places
        return heading.depth, columns
    return None


def _day(cell: Cell, grid: Grid) -> date | None:
    if cell.day is not None or cell.is_blank:
        return cell.day
    with suppress(ValueError):
        if cell.number is not None:
            return day_of_serial(Decimal(int(cell.number)), counts_from_1904=grid.counts_from_1904)
        return read_day(cell_text(cell), None)
    return None
