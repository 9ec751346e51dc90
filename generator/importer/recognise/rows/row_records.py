"""Turns one row of a sheet into a record, with a finding at every cell that cannot be read."""

from __future__ import annotations

from collections.abc import Collection, Container, Mapping
from dataclasses import dataclass, field
from decimal import Decimal

from generator.importer.cell_findings import CellFinding, FindingFactory, SkippedCells
from generator.importer.recognise.columns.header_rows import BY_CAPTION, BY_SIGN, MappedColumn, TableBlock
from generator.importer.recognise.columns.terms import part_of_term
from generator.importer.recognise.footers import Footer
from generator.messages import _
from generator.model.item import DisclosureItem, Field
from generator.readers.cell_parser import Answer, CellProblem, ParseOptions, read_cell
from generator.readers.grid import BLANK, Cell, Grid, text_cell
from generator.readers.header_names import side_marked
from generator.readers.normalise_label import normalise_label
from generator.readers.units import measure_in

# The categories of a balance that is brought forward, for schemas that do not yet name them themselves.
_OPENING = frozenset({"期初", "上月结转"})


@dataclass(frozen=True, slots=True)
class Record:
    """One record: its cells by column, its row in the sheet, and its village if the row names one.

    ``added`` names the columns that the sheet lacks, by their index right of the sheet.
    """

    cells: dict[str, str]
    row: int
    block: int
    village: str = ""
    file: str = ""
    sheet: str = ""
    added: Mapping[int, str] = field(default_factory=dict)


@dataclass(slots=True)
class TableRows:
    """A table's records in sheet order, its footer, its findings and its skipped rows.

    ``says_nothing`` is set when the table declares an empty period: 本月无收支.
    """

    records: list[Record] = field(default_factory=list)
    footer: Footer = field(default_factory=Footer)
    remarks: list[CellFinding] = field(default_factory=list)
    skipped: list[SkippedCells] = field(default_factory=list)
    says_nothing: bool = False


@dataclass(frozen=True, slots=True)
class ReadContext:
    """The state shared by all rows of one table."""

    grid: Grid
    item: DisclosureItem
    options: ParseOptions
    constants: Mapping[str, str]
    added: Collection[int]
    reporter: FindingFactory
    filled: Mapping[tuple[int, int], tuple[int, int]]
    reading: TableRows
    carried: dict[str, Decimal] = field(default_factory=dict)
    captions: list[str] = field(default_factory=list)


def opening_words(item: DisclosureItem) -> frozenset[str]:
    """Return the categories of a balance that is brought forward."""
    return item.categories_of("opening", "carried") or _OPENING


def parse_record(
    context: ReadContext, block: TableBlock, number: int, row: int, month: str
) -> tuple[Record, str]:
    """Return the record in ``row``, and the month that the next row inherits."""
    cells: dict[str, str] = {column.name: "" for column in context.item.schema.fields}
    unread = set()
    for column in block.columns:
        cell = _cell_at(context, row, column)
        if cell.is_blank and cells[column.field.name]:
            continue  # 收入项目 and 支出项目 take turns
        cells[column.field.name] = _parse_cell(context, cell, column, row)
        if not cell.is_blank and not cells[column.field.name]:
            unread.add(column.field.name)
    if block.split_date is not None:
        cells[block.split_date.field.name], month = _date_of(context, block, row, month)
    if block.sides is not None:
        _put_on_side(context, block, cells, row)
    on_sheet = {column.field.name for column in block.columns if column.index not in context.added}
    constants = {
        name: value for name, value in context.constants.items() if name in cells and name not in on_sheet
    }
    constants = {name: value for name, value in constants.items() if not cells[name]}
    cells |= constants
    _compare_measure(context, block, cells, row)
    _complete_opening(context, cells, row, constants, unread)
    village = ""
    if block.village_column is not None:
        place = context.filled.get((row, block.village_column), (row, block.village_column))
        village = context.grid.rows[place[0]][place[1]].text
    added = {c.index: c.field.name for c in block.columns if c.index in context.added}
    return Record(cells, row, number, village, context.reporter.file, context.reporter.sheet, added), month


def _put_on_side(context: ReadContext, block: TableBlock, cells: dict[str, str], row: int) -> None:
    """Move an amount that was read as income to expense, where its row or its sign says so."""
    income, expense = (str(context.item.schema.name_of(role)) for role in ("income", "expense"))
    if not cells[income]:
        return
    if block.sides == BY_CAPTION:
        side = context.captions[-1] if context.captions else ""
        if side == "expense":
            cells[income], cells[expense] = "", cells[income]
        elif not side:
            column = next(mapped for mapped in block.columns if mapped.field.name == income)
            cells[income] = odd_cell(context, CellProblem("cell-required"), row, column)
        return
    if block.sides == BY_SIGN:
        if Decimal(cells[income]) < 0:
            cells[income], cells[expense] = "", cells[income].removeprefix("-")
        return
    assert block.sides is not None
    text = context.grid.rows[row][block.sides].text
    side = side_marked(text)
    if side == "expense":
        cells[income], cells[expense] = "", cells[income]
    elif not side:
        column = MappedColumn(block.sides, expense, context.item.schema.field_named(expense))
        facts = {"allowed": _("收入、支出")}
        cells[income] = odd_cell(context, CellProblem("cell-enum", text, facts), row, column)


def _compare_measure(context: ReadContext, block: TableBlock, cells: dict[str, str], row: int) -> None:
    """Take the unit written beside a quantity; report a unit that contradicts the row's unit column."""
    quantity, measure = (context.item.schema.name_of(role) for role in ("quantity", "measure"))
    column = block.column_of(quantity) if quantity is not None else None
    if column is None or measure is None:
        return
    text = context.grid.rows[row][column.index].text
    unit = measure_in(text)
    allowed = context.item.schema.field_named(measure).constraints.get("enum", ())
    if block.column_of(measure) is None and unit in allowed:
        cells[measure] = unit
    if unit and unit != cells[measure]:
        facts = {"unit": unit, "expected": cells[measure] or "、".join(allowed)}
        cells[column.field.name] = odd_cell(context, CellProblem("sheet-cell-unit", text, facts), row, column)


def _complete_opening(
    context: ReadContext, cells: dict[str, str], row: int, constants: Container[str], unread: Container[str]
) -> None:
    """Fill in the category and date of the row that brings the balance forward, and report that.

    Clerks write only 上月结转 and an amount. A category among the sheet's ``constants`` applies to the
    entries and not to this row.
    """
    schema = context.item.schema
    lead, kind, day = (schema.name_of(role) for role in ("lead", "category", "date"))
    if "running_balance" not in context.item.laws or lead is None:
        return
    words = normalise_label(cells[lead])
    filled = []
    if kind is not None:
        allowed = schema.field_named(kind).constraints.get("enum", ())
        category = words if words in allowed else context.options.spellings.get((kind, words), "")
        openings = opening_words(context.item)
        if category not in openings:
            return
        if not cells[kind] or (kind in constants and cells[kind] not in openings):
            cells[kind] = category
            filled.append(kind)
        _move_opening(context, cells)
    # A date that cannot be read has its own finding.
    if day is not None and day not in unread and not cells[day] and context.options.first_day is not None:
        cells[day] = context.options.first_day.isoformat()
        filled.append(day)
    if filled:
        context.reading.remarks.append(
            context.reporter.remark("sheet-opening", row, columns="、".join(filled))
        )


def _move_opening(context: ReadContext, cells: dict[str, str]) -> None:
    """Move the balance brought forward from the income column, where some clerks write it, to the balance."""
    income, balance = (context.item.schema.name_of(role) for role in ("income", "balance"))
    if income is None or balance is None or not cells[income]:
        return
    if cells[balance] in ("", cells[income]):
        cells[balance] = cells[income]
        context.carried[income] = Decimal(cells[income])
        cells[income] = ""


def _cell_at(context: ReadContext, row: int, column: MappedColumn) -> Cell:
    """Return a cell; a vertically merged cell repeats in each row, but an amount may count only once."""
    above = context.filled.get((row, column.index))
    if above is None:
        return context.grid.rows[row][column.index]
    cell = context.grid.rows[above[0]][above[1]]
    if column.field.is_numeric and not cell.is_blank:
        facts = {"first": above[0] + 1, "column": column.field.name}
        remark = context.reporter.remark(
            "sheet-merged-amount", row, column.index, under=column.field.name, **facts
        )
        context.reading.remarks.append(remark)
        return BLANK
    return cell


def _parse_cell(context: ReadContext, cell: Cell, column: MappedColumn, row: int) -> str:
    if column.shared:
        cell = text_cell(part_of_term(cell.text, column.shared))
    parsed: Answer = read_cell(cell, column.field, context.options, column.factor)
    if isinstance(parsed, str):
        return parsed
    return odd_cell(context, parsed, row, column)


def odd_cell(context: ReadContext, problem: CellProblem, row: int, column: MappedColumn) -> str:
    """Report a cell that could not be read, and return "" as its value."""
    context.reading.remarks.append(problem_remark(context.reporter, problem, column.field, row, column.index))
    return ""


def problem_remark(
    reporter: FindingFactory,
    problem: CellProblem,
    field_: Field,
    row: int | None = None,
    place: int | None = None,
) -> CellFinding:
    """Return the finding for a cell that could not be read."""
    example = field_.example
    facts = {
        "value": reporter.shown(problem.value),
        "column": field_.name,
        "example": _("，例如 {example}").format(example=example) if example else "",
        **problem.facts,
    }
    return reporter.remark(problem.code, row, place, under=field_.name, **facts)


def _date_of(context: ReadContext, block: TableBlock, row: int, month: str) -> tuple[str, str]:
    """Return the date of a row with separate month and day columns, and the month for the next row."""
    split = block.split_date
    assert split is not None
    day_cell = context.grid.rows[row][split.day]
    row_month = normalise_label(context.grid.rows[row][split.month].text) or month
    day = normalise_label(day_cell.text)
    if not day:
        return "", row_month
    year = split.year or context.options.year
    text = f"{row_month}月{day}日" if year is None else f"{year}年{row_month}月{day}日"
    column = MappedColumn(split.day, split.field.name, split.field)
    return _parse_cell(context, text_cell(text), column, row), row_month
