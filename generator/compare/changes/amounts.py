"""Computes the amount that a change moved, or that it has figures which cannot be added up.

``TableChange.entered`` holds the edits made by hand, and its ``effects`` the resulting changes of balances. A
document's "head" is the single fields of a YAML file, as opposed to its tables.

A "factor" converts a column's unit to yuan, such as 10,000 for 万元. A column with the role "standard"
holds a rate, such as yuan per mu of land. For a balance's ``series``, see ``rows.balance_changes``.
"""

from __future__ import annotations

import unicodedata
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from decimal import Decimal

from generator.compare.changes.meanings import EntriesArrived, Meaning
from generator.compare.changes.rows.changed_parties import is_other_party
from generator.compare.changes.rows.file_diff import TableChange, list_total_title
from generator.compare.changes.rows.manual_changes import MONEY_ROLES
from generator.compare.changes.rows.row_updates import has_grown, progress_columns
from generator.compare.changes.rows.table_diff import CellChange, RowChange
from generator.compare.changes.rows.text_table import ZERO, are_readable, cell_number, normalise_number
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import DisclosureItem, Field
from generator.read.formats.cells.header_names import SERIAL
from generator.read.formats.cells.numerals import ANY_FIGURE
from generator.read.formats.cells.units import amounts_in_words, money_factor
from generator.read.record_path import RecordPath

# A year or a month in Chinese text, such as 2026年 or 5月.
_WHEN = lazy_regex(r"(?<![\d.,])(?:20\d\d ?年|(?:1[0-2]|0?[1-9]) ?月)")
# Mu (a fifteenth of a hectare) and square metres.
_AREA_UNITS = ("亩", "平方米")


def amount_of(
    item: DisclosureItem | None,
    tables: Sequence[TableChange],
    meanings: Sequence[Meaning] = (),
    opened: Decimal = ZERO,
    *,
    counts_balances: bool = True,
) -> Decimal:
    """Return the amount in yuan that a change moved. ``opened`` is the edit of its opening balances.

    Each row counts once, with its largest change. Balances count only if no entry explains them. Rates never
    count, and neither does an increase of the actual figures in a budget.
    """
    # A document's top-level fields hold the totals of its tables, so the larger of the two amounts is used
    # and not their sum.
    head = max((_head_amount(item, table) for table in tables), default=ZERO)
    progress = progress_columns(item)
    amount = max(head, sum((rows_amount(table, progress) for table in tables), opened))
    # An entry that came from another period explains the balance, and is counted in that period.
    has_arrivals = any(isinstance(meaning, EntriesArrived) for meaning in meanings)
    if not amount and counts_balances and not has_arrivals:
        amount = sum(map(_balance_amount, tables), ZERO)
    return sum((meaning.amount for meaning in meanings), amount)


def is_joined_to_earlier(withdrawn: RecordPath, successors: Iterable[RecordPath]) -> bool:
    """Return whether a period became part of one that starts earlier, and so only lost its opening row."""
    start = withdrawn.period.start
    return any(successor.period.start < start <= successor.period.end for successor in successors)


def has_uncounted_figures(item: DisclosureItem, tables: Iterable[TableChange]) -> bool:
    """Return whether figures changed that ``amount_of`` ignores, such as numbers in prose."""
    labels = _non_money_columns(item) | _count_columns(item)
    # If all money columns are rates, ``amount_of`` counts nothing for an added or removed row. So treat those
    # columns like any other figures.
    money = _factors(item.all_fields) if _sums(item.all_fields) else {}
    return any(_is_uncounted(table, money, labels) for table in tables)


def changes_counts(item: DisclosureItem, tables: Iterable[TableChange]) -> bool:
    """Return whether a count, such as of households or votes, changed or was added or removed."""
    counts = _count_columns(item)
    return any(
        cell.column in counts and _figures(cell.before) != _figures(cell.after)
        for table in tables
        for cell in _edited_cells(table)
    )


def has_money_columns(item: DisclosureItem) -> bool:
    """Return whether any column of an item holds amounts or rates."""
    return bool(_factors(item.all_fields))


def changes_measures(item: DisclosureItem, tables: Iterable[TableChange]) -> bool:
    """Return whether an area, a quantity or a rate changed. Filling in an empty cell does not count."""
    names = {field.name for field in item.all_fields if field.unit in _AREA_UNITS}
    if _factors(item.all_fields):
        # 数量 is the heading "Quantity".
        roles = ("quantity", "measure", "standard")
        names |= {field.name for field in item.all_fields if field.role in roles or field.name == "数量"}
    rows = (changed_cells(row, table) for table in tables for row in table.entered.changed)
    return any(
        cell.column in names and cell.before and normalise_number(cell.before) != normalise_number(cell.after)
        for cells in rows
        for cell in cells
    )


def changed_cells(row: RowChange, table: TableChange) -> Sequence[CellChange]:
    """Return the changed cells of a row; each top-level field of a document counts as a one-cell row."""
    if table.part or table.schema.fields:
        return row.cells
    is_hidden = bool(row.before.hidden or row.after.hidden)
    return [CellChange(row.after.cells[0], row.before.cells[-1], row.after.cells[-1], is_hidden)]


def _non_money_columns(item: DisclosureItem) -> set[str]:
    """Return the columns whose digits are never amounts: dates, books, vouchers, receipts and row numbers."""
    roles = ("entity", "account", "voucher", "receipts")
    return {
        field.name
        for field in item.all_fields
        if field.type == "date" or field.role in roles or field.name in SERIAL
    }


def _count_columns(item: DisclosureItem) -> set[str]:
    """Return the columns of whole numbers that are not money."""
    # A number without a unit may be money, unless the schema has other columns for that.
    has_money = has_money_columns(item)
    columns = set()
    for field in item.all_fields:
        if field.type != "integer" or field.name in SERIAL:
            continue
        if money_factor(field.unit) or field.role in MONEY_ROLES:
            continue
        if field.unit or field.role == "count" or has_money:
            columns.add(field.name)
    return columns


def _figures(text: str) -> tuple[list[str], list[str]]:
    plain = unicodedata.normalize("NFKC", text)
    return [figure.replace(" ", "") for figure in ANY_FIGURE.findall(plain)], amounts_in_words(text)


def _factors(fields: tuple[Field, ...]) -> dict[str, Decimal]:
    """Return, for each money column, the factor that converts its unit to yuan."""
    return {field.name: factor for field in fields if (factor := money_factor(field.unit))}


def _sums(fields: Iterable[Field]) -> dict[str, Decimal]:
    """Return the factors that convert to yuan for the columns that hold amounts, leaving out rates."""
    return _factors(tuple(field for field in fields if field.role != "standard"))


def _largest(cells: Iterable[CellChange], money: Mapping[str, Decimal]) -> Decimal:
    moved = (
        money.get(cell.column, ZERO) * (cell_number(cell.after) - cell_number(cell.before))
        for cell in cells
        if are_readable(cell.before, cell.after)
    )
    return max(map(abs, moved), default=ZERO)


def rows_amount(table: TableChange, progress: Container[str] = ()) -> Decimal:
    """Return the amount in yuan of the rows that were edited by hand, without growth in ``progress``."""
    removed = table.entered.own(table.difference).removed
    entry_factors = _entry_sums(table.schema.fields)
    amounts = [_largest(table.difference.cells_of(row), entry_factors) for row in removed]
    amounts += (amount for _line, amount in amounts_at_lines(table, progress))
    return sum(amounts, ZERO)


def amounts_at_lines(table: TableChange, progress: Container[str] = ()) -> Iterator[tuple[int, Decimal]]:
    """Yield the line in the later file and the amount in yuan of each row that was added or edited."""
    manual = table.entered.own(table.difference)
    entry_factors = _entry_sums(table.schema.fields)
    for added in manual.added:
        yield added.line, _largest(table.difference.cells_of(added), entry_factors)
    money = _sums(table.schema.fields)
    # Skip opening balances that were edited by hand: ``explain_openings`` counts them.
    typed = {balance.cell for balance in manual.effects if balance.is_typed}
    for row in manual.changed:
        cells = []
        for cell in row.cells:
            is_progress = cell.column in progress and has_grown(cell)
            if not is_progress and (cell.column, row.after.line) not in typed:
                cells.append(cell)
        yield row.after.line, max(_largest(cells, money), _rebooked_amount(row, table))


def _entry_sums(fields: Sequence[Field]) -> dict[str, Decimal]:
    """Return the factors of the columns with a row's own money, which excludes a running balance."""
    return _sums(field for field in fields if field.role in MONEY_ROLES) or _sums(fields)


def _rebooked_amount(row: RowChange, table: TableChange) -> Decimal:
    """Return the amount of a row that went to another entity, account, category or party.

    The result is 0 for any other row, and for a row whose whole account was only renamed.
    """
    fields = table.schema.fields
    names = table.difference.columns.names
    balances = table.entered.effects
    roles = {field.name: field.role for field in fields}
    moved = {roles.get(cell.column) for cell in row.cells} & {"entity", "account", "category"}
    has_other_party = any(map(is_other_party, row.cells))
    if not (moved or has_other_party):
        return ZERO
    after = dict(zip(names, row.after.cells, strict=True))
    before = after | {cell.column: cell.before for cell in row.cells}
    keys = [name for name in names if roles.get(name) in ("entity", "account")]
    old, new = (" ".join(cells[name] for name in keys) for cells in (before, after))
    is_gone = any(balance.is_gone and balance.series == old for balance in balances)
    is_new = any(balance.is_new and balance.series == new for balance in balances)
    if is_gone and is_new and "category" not in moved and not has_other_party:
        # The whole account was renamed. Its opening balance is counted once elsewhere, and its rows not at
        # all.
        return ZERO
    cells = [CellChange(name, "", text) for version in (before, after) for name, text in version.items()]
    return _largest(cells, _entry_sums(fields))


def _balance_amount(table: TableChange) -> Decimal:
    """Return the largest change of a balance in yuan, for example after a row moved to another account."""
    money = _sums(table.schema.fields)
    manual = table.entered.own(table.difference)
    whole_rows = (*manual.added, *manual.removed)
    amounts = [_largest(table.difference.cells_of(row), money) for row in whole_rows]
    # The closing balance of a statement also changes with the figures that it only repeats.
    if not (manual.statement and manual.repeats):
        for balance in manual.effects:
            factor = money_factor(balance.unit) or ZERO
            amounts.append(factor * abs(balance.closing - balance.opening))
    return max(amounts, default=ZERO)


def _head_cells(table: TableChange) -> Iterator[CellChange]:
    """Yield the changed top-level fields of a document, or of a list's commitment, as cell changes."""
    if table.part or table.schema.fields:
        return
    difference = table.difference
    yield from (
        CellChange(row.cells[0], "", row.cells[-1]) for row in (*difference.added, *difference.removed)
    )
    for row in difference.changed:
        yield from changed_cells(row, table)


def _head_amount(item: DisclosureItem | None, table: TableChange) -> Decimal:
    money = _sums(item.schema.fields) if item is not None else {}
    money |= {list_total_title(name): factor for name, factor in money.items()}
    cells = list(_head_cells(table))
    # ``_head_cells`` yields a removed field as if it had been added. To detect a removed counterparty, list
    # those fields again with their value as the old one.
    gone = (CellChange(row.cells[0], row.cells[-1], "", bool(row.hidden)) for row in table.difference.removed)
    if cells and any(map(is_other_party, (*cells, *gone))):
        cells += [CellChange(row[0], "", row[-1]) for row in table.after.rows()]
    return _largest(cells, money)


def _edited_cells(table: TableChange) -> list[CellChange]:
    """Return the cells that were edited by hand. Years and months are cut from added and removed rows."""
    manual = table.entered.own(table.difference) if table.entered.repeats else table.entered
    whole = (cell for row in (*manual.added, *manual.removed) for cell in table.difference.cells_of(row))
    undated = (CellChange(cell.column, "", _WHEN.sub("", cell.after)) for cell in whole)
    return [*_head_cells(table)] or [*undated, *(cell for row in manual.changed for cell in row.cells)]


def _is_uncounted(table: TableChange, money: Mapping[str, Decimal], labels: Container[str]) -> bool:
    """Return whether a table has changed figures that cannot be added up.

    These are numbers inside text, amounts that cannot be parsed, and added or removed money columns.
    """
    columns = table.difference.columns
    for cell in _edited_cells(table):
        if cell.column in money:
            if not are_readable(cell.before, cell.after):
                return True
        elif cell.column not in labels and _figures(cell.before) != _figures(cell.after):
            return True
    return bool(columns.common and money.keys() & {*columns.added, *columns.removed})
