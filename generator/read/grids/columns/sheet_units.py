"""Finds the unit of a table's money wherever the sheet states it: in a title, a note, a remark or a name."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import NamedTuple

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.amounts import read_amount
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.normalise_label import normalise_label, without_brackets
from generator.read.formats.cells.units import unit_called
from generator.read.formats.money.stated_money import StatedMoney, has_scale_word, stated_money
from generator.read.grids.cell_findings import CellFinding, FindingFactory
from generator.read.grids.columns.column_contents import figure_in
from generator.read.grids.columns.column_plan import ColumnPlan
from generator.read.grids.columns.legacy_units import as_understood_earlier
from generator.read.grids.columns.money_texts import MoneyText, money_texts
from generator.read.grids.heading.header_rows import MappedColumn
from generator.read.grids.heading.split_tables import SheetTable

# A column without a unit is assumed to be in yuan if its numbers are at least this many times those of a
# column headed 万元 (10,000 yuan).
_SMALL = 100
_TEN_THOUSANDS = lazy_regex(r"([0-9]+(?:\.[0-9]+)?)万")


class SheetUnit(NamedTuple):
    """The unit of a table's money.

    ``factor`` converts amounts to yuan. ``rows`` are the titles and notes that state a unit. ``name`` is
    empty for plain yuan. Earlier versions may have read a table that ``has_scale_word`` in another unit.
    """

    factor: Decimal = Decimal(1)
    rows: frozenset[int] = frozenset()
    name: str = ""
    has_scale_word: bool = False


class _Mention(NamedTuple):
    row: int | None
    column: int | None
    text: str
    factor: Decimal
    is_in_entry: bool = False


def settle_unit(
    grid: Grid,
    neighbours: Sequence[SheetTable],
    table: SheetTable,
    plan: ColumnPlan,
    reporter: FindingFactory,
    texts: Sequence[MoneyText],
    *,
    as_earlier: bool = False,
) -> SheetUnit:
    """Return the unit of the money in ``table``, and report units that contradict each other.

    A note that names a column sets the unit of that column only. A table that states no unit takes one from
    its ``neighbours`` on the sheet. A unit in the name of the sheet, file or folder must agree. With
    ``as_earlier``, a unit that earlier versions did not understand is asked about instead of applied.
    """
    headings = _heading_texts(grid, table, plan)
    others = [text for other in neighbours for text in money_texts(grid, other) if not text.is_in_entry]
    has_scale = any(
        has_scale_word(text.text) for text in (*headings, *texts, *others) if not text.is_in_entry
    )
    if as_earlier:
        texts = list(map(_as_earlier, texts))
        others = list(map(_as_earlier, others))
    else:
        _apply_to_own_columns(headings, plan)
    money = _money_columns(plan)
    mentions = _mentions(texts)
    # A mention is a text that states a unit. ``general`` mentions apply to the whole table, and ``hinted``
    # ones may be sums instead of units. An ``unbound`` column has no unit of its own.
    in_entries = [mention for mention in mentions if mention.is_in_entry]
    stated = [mention for mention in mentions if mention.row is not None and not mention.is_in_entry]
    general = [mention for mention in stated if not _apply_to_named_columns(mention, money, plan)]
    if not general:
        general = _mentions(others)[:1]
    general += [mention for mention in mentions if mention.row is None]
    factor = general[0].factor if general else Decimal(1)
    unbound = [column for column in _money_columns(plan) if column.factor is None]
    factors = {column.factor or factor for column in money}
    hinted = [mention for mention in _doubtful(texts) if not mention.is_in_entry]
    if general:
        # A title's figure is a sum if another text states the unit.
        hinted = [mention for mention in hinted if mention.row not in table.title_rows]
    clashing = [mention for mention in (*general, *hinted) if mention.factor != factor and unbound]
    unread = [text for text in headings if any(column.index == text.column for column in unbound)]
    clashing += (mention for mention in (*_mentions(unread), *_doubtful(unread)) if mention.factor != factor)
    if any(column.field.is_foreign_money for column in plan.columns):
        # Only amounts in yuan are converted.
        scaled = (*stated, *hinted, *_mentions(headings), *_doubtful(headings))
        clashing += (mention for mention in scaled if mention.factor != 1)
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
    return SheetUnit(factor, rows, unit_called(factor) if factor != 1 and unbound else "", has_scale)


def unit_in_headings(plan: ColumnPlan) -> str:
    """Return the unit other than yuan that a column has of its own, as in 收入（万元）; "" if none has."""
    factors = (column.factor for column in _money_columns(plan))
    return next((unit_called(factor) for factor in factors if factor and factor != 1), "")


def _money_columns(plan: ColumnPlan) -> list[MappedColumn]:
    return [column for column in plan.columns if column.field.unit == "元" and column.index not in plan.added]


def _as_earlier(text: MoneyText) -> MoneyText:
    """Return a text as earlier versions read it. A unit in an entry was never applied."""
    return text if text.is_in_entry else text._replace(stated=as_understood_earlier(text.text, text.stated))


def _heading_texts(grid: Grid, table: SheetTable, plan: ColumnPlan) -> list[MoneyText]:
    """Return the headings of the money columns whose unit the column mapping has not found."""
    columns = (column for column in plan.columns if column.factor is None)
    indexes = {
        column.index for column in columns if column.field.unit == "元" or column.field.is_foreign_money
    }
    texts = []
    for label in table.heading.labels:
        if label.column not in indexes:
            continue
        stated = stated_money(label.written, is_title=True)
        factors = [factor for factor in stated.factors if factor != 1]
        doubtful = stated.doubtful
        if not any(map(str.isdigit, label.written)):
            factors += doubtful
            doubtful = ()
        elif doubtful:
            # "Allowance (1,000 yuan)" names a sum if the column has that figure.
            figures = {figure_in(grid.rows[row][label.column]) for row in table.rows}
            doubtful = tuple(factor for factor in doubtful if factor not in figures)
        scales = StatedMoney(tuple(factors), doubtful)
        texts.append(MoneyText(label.written, scales, table.heading.row + label.down, label.column))
    return texts


def _apply_to_own_columns(headings: Sequence[MoneyText], plan: ColumnPlan) -> None:
    for heading in headings:
        if len(heading.stated.factors) == 1:
            columns = [column for column in _money_columns(plan) if column.index == heading.column]
            _give_factor(columns, heading.stated.factors[0], plan)


def _give_factor(columns: Sequence[MappedColumn], factor: Decimal, plan: ColumnPlan) -> None:
    """Give ``factor`` to those of ``columns`` that have none."""
    for number, block in enumerate(plan.blocks):
        changed = []
        for column in block.columns:
            takes_factor = column in columns and column.factor is None
            changed.append(replace(column, factor=factor) if takes_factor else column)
        plan.blocks[number] = block._replace(columns=tuple(changed))


def _beside_ten_thousands(
    grid: Grid, table: SheetTable, plan: ColumnPlan, reporter: FindingFactory
) -> Iterator[CellFinding]:
    """Ask whether a money column without a unit is, like another column, in a unit such as 10,000 yuan.

    The question is asked if its largest number is less than 100 times the largest in that unit.
    """
    sheet_columns = [column for column in plan.columns if column.index not in plan.added]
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
            (abs(amount.number) for amount in amounts if amount and not amount.has_unit), default=Decimal(0)
        )

    limit = _SMALL * max(map(largest, headed))
    for column in money:
        if column.factor is None and "元" not in column.heading and 0 < largest(column) < limit:
            message_args = {
                "unit": unit_called(Decimal(1)),
                "other": unit_called(headed[0].factor or Decimal(1)),
            }
            row = table.heading.row + table.heading.depth - 1
            yield reporter.finding("sheet-units-differ", row, column.index, **message_args)


def _mentions(texts: Sequence[MoneyText]) -> list[_Mention]:
    return [_mention(text, factor) for text in texts for factor in text.stated.factors]


def _doubtful(texts: Sequence[MoneyText]) -> list[_Mention]:
    """Return the figures that may be units or sums, as in "Road grant (10,000 yuan)"."""
    return [_mention(text, factor) for text in texts for factor in text.stated.doubtful]


def _mention(text: MoneyText, factor: Decimal) -> _Mention:
    return _Mention(text.row, text.column, text.text, factor, text.is_in_entry)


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


def _apply_to_named_columns(mention: _Mention, money: Sequence[MappedColumn], plan: ColumnPlan) -> bool:
    """Apply a note's unit to the columns that it names. Return False if the note is for the whole table.

    A note is for the whole table if it names no money column, names all of them, or states several units.
    """
    words = normalise_label(mention.text).replace("金额单位", "")
    named = [column for column in money if without_brackets(column.heading)[0] in words]
    if not named or len(named) == len(money) or len(stated_money(mention.text).factors) > 1:
        return False
    _give_factor(named, mention.factor, plan)
    return True
