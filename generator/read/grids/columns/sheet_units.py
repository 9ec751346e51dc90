"""Finds the unit of a table's money wherever the sheet states it: in a title, a note, a remark or a name."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.amounts import read_amount
from generator.read.formats.cells.grid import Grid, Kind
from generator.read.formats.cells.normalise_label import normalise_label, without_brackets
from generator.read.formats.cells.units import money_factor, split_scale, stated_factors, unit_called
from generator.read.grids.cell_findings import CellFinding, FindingFactory
from generator.read.grids.columns.column_plan import ColumnPlan
from generator.read.grids.heading.header_rows import MappedColumn
from generator.read.grids.heading.split_tables import SheetTable

# A row with more filled cells than this is a data row, and a unit in it applies to that row only.
_NOTE_CELLS = 2
# A column without a unit is assumed to be in yuan if its numbers are at least this many times those of a
# column headed 万元 (10,000 yuan).
_SMALL = 100
_TEN_THOUSANDS = lazy_regex(r"([0-9]+(?:\.[0-9]+)?)万")


@dataclass(frozen=True, slots=True)
class SheetUnit:
    """The unit of a table's money.

    ``factor`` converts amounts to yuan. ``rows`` are the titles and notes that state a unit. ``name`` is
    empty for plain yuan.
    """

    factor: Decimal = Decimal(1)
    rows: frozenset[int] = frozenset()
    name: str = ""


@dataclass(frozen=True, slots=True)
class _Mention:
    row: int | None
    column: int | None
    text: str
    factor: Decimal


def settle_unit(
    grid: Grid,
    neighbours: Sequence[SheetTable],
    table: SheetTable,
    plan: ColumnPlan,
    reporter: FindingFactory,
    names: Sequence[str] = (),
) -> SheetUnit:
    """Return the unit of the money in ``table``, and report units that contradict each other.

    A note that names a column sets the unit of that column only. A table that states no unit takes one from
    its ``neighbours`` on the sheet. A unit in the sheet, file or folder ``names`` must agree.
    """
    money = _money_columns(plan)
    mentions = list(_mentions(grid, [*table.title_rows, *table.rows]))
    in_entries = [
        mention for mention in mentions if mention.row in table.rows and _is_entry(grid, mention.row)
    ]
    stated = [mention for mention in mentions if mention not in in_entries]
    general = [mention for mention in stated if not _apply_to_named_columns(mention, money, plan)]
    if not general:
        general = _mentions_of_neighbours(grid, neighbours)[:1]
    general += [_Mention(None, None, text, found) for text in names for found in stated_factors(text)]
    factor = general[0].factor if general else Decimal(1)
    unbound = [c for block in plan.blocks for c in block.columns if c in money and c.factor is None]
    factors = {column.factor or factor for column in money}
    hinted = () if general else _scales_in_titles(grid, table.title_rows)
    clashing = [mention for mention in (*general, *hinted) if mention.factor != factor and unbound]
    if factors == {1}:
        clashing += _named_in_entries(grid, table.rows, money)
    clashing += (mention for mention in in_entries if money and mention.factor not in factors)
    for doubtful in clashing:
        message_args = {"unit": unit_called(doubtful.factor), "other": unit_called(factor)}
        plan.findings.append(
            reporter.finding("sheet-units-differ", doubtful.row, doubtful.column, **message_args)
        )
    if not general:
        plan.findings += _beside_ten_thousands(grid, table, plan, reporter)
    rows = frozenset(mention.row for mention in stated if mention.row is not None)
    return SheetUnit(factor, rows, unit_called(factor) if factor != 1 and unbound else "")


def unit_in_headings(plan: ColumnPlan) -> str:
    """Return the unit other than yuan that a column has of its own, as in 收入（万元）; "" if none has."""
    factors = (column.factor for column in _money_columns(plan))
    return next((unit_called(factor) for factor in factors if factor and factor != 1), "")


def _money_columns(plan: ColumnPlan) -> list[MappedColumn]:
    columns = (column for block in plan.blocks for column in block.columns)
    return [column for column in columns if column.field.unit == "元" and column.index not in plan.added]


def _mentions_of_neighbours(grid: Grid, neighbours: Sequence[SheetTable]) -> list[_Mention]:
    """Return the units stated in the titles and notes of the other tables on the sheet."""
    rows = [row for other in neighbours for row in (*other.title_rows, *other.rows)]
    return [mention for mention in _mentions(grid, rows) if not _is_entry(grid, mention.row)]


def _beside_ten_thousands(
    grid: Grid, table: SheetTable, plan: ColumnPlan, reporter: FindingFactory
) -> Iterator[CellFinding]:
    """Ask whether a money column without a unit is, like another column, in a unit such as 10,000 yuan.

    The question is asked if its largest number is less than 100 times the largest in that unit.
    """
    sheet_columns = [
        column for block in plan.blocks for column in block.columns if column.index not in plan.added
    ]
    money = [
        column for column in sheet_columns if column.field.unit == "元" and column.field.role != "standard"
    ]
    headed = [column for column in money if column.factor not in (None, 1)]
    # A ledger with balances needs no question, because a wrong unit would make the balance check fail.
    if not headed or {"income", "expense", "balance"} <= {column.field.role for column in sheet_columns}:
        return

    def largest(column: MappedColumn) -> Decimal:
        amounts = (read_amount(grid.rows[row][column.index].text) for row in table.rows)
        return max(
            (abs(found.number) for found in amounts if found and not found.has_unit), default=Decimal(0)
        )

    limit = _SMALL * max(map(largest, headed))
    for column in money:
        if column.factor is None and "元" not in column.heading and 0 < largest(column) < limit:
            message_args = {"column": column.field.name, "unit": unit_called(headed[0].factor or Decimal(1))}
            row = table.heading.row + table.heading.depth - 1
            yield reporter.finding("sheet-unit-open", row, column.index, **message_args)


def _mentions(grid: Grid, rows: Sequence[int]) -> Iterator[_Mention]:
    for row in rows:
        whole = "".join([cell.text for cell in grid.rows[row]])
        # An English unit has several words.
        if not ("元" in whole or "万" in whole or " " in whole):
            continue
        label = ""
        for column, cell in enumerate(grid.rows[row]):
            if cell.kind is Kind.TEXT:
                # The label 单位 (unit) and the unit itself may be in separate cells.
                text = label + cell.text
                if "元" in text or "万" in text or (text[:1].isascii() and " " in text):
                    yield from (_Mention(row, column, text, factor) for factor in stated_factors(text))
                label = cell.text if cell.text.rstrip(":： ").endswith("单位") else ""


def _scales_in_titles(grid: Grid, rows: Sequence[int]) -> Iterator[_Mention]:
    """Yield each English title whose number may be a unit or an amount: "Road grant (10,000 yuan)"."""
    for row in rows:
        for column, cell in enumerate(grid.rows[row]):
            if factor := money_factor(split_scale(cell.text, or_sum=True)[1]):
                yield _Mention(row, column, cell.text, factor)


def _named_in_entries(grid: Grid, rows: Sequence[int], money: Sequence[MappedColumn]) -> Iterator[_Mention]:
    """Yield each text that implies a unit of 10,000 yuan (万元): "32.5万元" beside the amount 32.5."""
    for row in rows:
        for column, cell in enumerate(grid.rows[row]):
            if "万" not in cell.text:
                continue
            named = _TEN_THOUSANDS.findall(cell.text)
            if any(
                Decimal(figure) == grid.rows[row][column.index].number for figure in named for column in money
            ):
                yield _Mention(row, column, cell.text, Decimal(10_000))


def _is_entry(grid: Grid, row: int | None) -> bool:
    if row is None:
        return False
    filled = [cell for cell in grid.rows[row] if not cell.is_blank]
    return len(filled) > _NOTE_CELLS and any(cell.text[:1].isdigit() for cell in filled)


def _apply_to_named_columns(mention: _Mention, money: Sequence[MappedColumn], plan: ColumnPlan) -> bool:
    """Apply a note's unit to the columns that it names. Return False if the note is for the whole table.

    A note is for the whole table if it names no money column, names all of them, or states several units.
    """
    words = normalise_label(mention.text).replace("金额单位", "")
    named = [column for column in money if without_brackets(column.heading)[0] in words]
    if not named or len(named) == len(money) or len(stated_factors(mention.text)) > 1:
        return False
    for number, block in enumerate(plan.blocks):
        columns = (
            replace(c, factor=mention.factor) if c in named and c.factor is None else c for c in block.columns
        )
        plan.blocks[number] = replace(block, columns=tuple(columns))
    return True
