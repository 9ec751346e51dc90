"""Maps the label and amount columns of a financial statement. Income and expense may be side by side."""

from __future__ import annotations

from generator.core.language import _
from generator.core.values.item import Field, TableSchema
from generator.core.values.period import Period
from generator.read.formats.cells.amounts import read_amount
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.name_dates import period_in_name
from generator.read.formats.cells.row_words import Role
from generator.read.formats.cells.title_dates import find_dates
from generator.read.grids.columns.column_contents import ColumnCells
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.columns.heading_hints import OTHER_TIME
from generator.read.grids.columns.map_columns import Adviser, report_unheaded
from generator.read.grids.columns.named_columns import NamedColumns
from generator.read.grids.heading.header_rows import (
    HeadingLabel,
    MappedColumn,
    TableBlock,
    is_serial_heading,
    is_village,
)
from generator.read.grids.heading.split_tables import SheetTable
from generator.read.grids.statements.statement_lines import kind_named, side_named

# The roles of the columns that hold a row's label.
WORDS = ("kind", "lead")


def is_free_statement(grid: Grid, table: SheetTable, vocabulary: Vocabulary) -> bool:
    """Return whether a table is one village's financial statement in a layout other than the schema's."""
    schema, labels = vocabulary.schema, table.heading.labels
    places = (
        ColumnCells(grid, table.rows, 0, grid.width - 1).texts(label) for label in labels if is_village(label)
    )
    if not schema.rows.statement or any(len(set(names.values())) > 1 for names in places):
        return False
    roles = {
        field.role: label.column
        for label in labels
        if (field := vocabulary.field_of(label.upper, label.lower))
    }
    if not {"entity", *WORDS} <= roles.keys():
        return True
    # The schema's columns without an amount column are the short form, whose amounts come from the ledger.
    return "amount" in roles and all(
        grid.rows[row][roles["lead"]].text.strip() not in schema.rows.kept_totals for row in table.rows
    )


def plan_statement(draft: BlockDraft, adviser: Adviser) -> None:
    """Map the columns of a financial statement into ``draft.plan``. The draft covers the whole table."""
    schema, plan = draft.vocabulary.schema, draft.plan
    lead = _field_with_role(schema, "lead")
    amount = _field_with_role(schema, "amount")
    entity = _field_with_role(schema, "entity")
    for label in draft.labels:
        _report_other_periods(draft, label)
        _map_column(draft, label, lead=lead, amount=amount)
    villages = next((label.column for label in draft.labels if is_village(label)), None)
    if not draft.answers.is_record:
        adviser = NamedColumns(draft.answers.village)
    adviser.finish(draft, villages)
    report_unheaded(draft)
    for label in list(draft.unplaced):
        draft.leave(label, _("the page has no such column"))
    plan.numbered = schema.field_named(schema.rows.counter) if schema.rows.counter else None
    if draft.in_role("entity") is None:
        plan.added[draft.grid.width] = entity
    for columns in _abreast(draft.columns):
        _add_block(draft, columns, villages)
        _check_amount_columns(draft, columns, amount)


def _field_with_role(schema: TableSchema, role: str) -> Field:
    return schema.field_named(schema.name_of(role) or "")


def _map_column(draft: BlockDraft, label: HeadingLabel, *, lead: Field, amount: Field) -> None:
    """Map one column to a field, ignore it, or leave it undecided."""
    field = draft.vocabulary.field_of(label.upper, label.lower)
    is_money = field in (None, amount) and bool(draft.cells.figures(label))
    if (
        is_serial_heading(label)
        or is_village(label)
        or draft.vocabulary.is_left_out(label.upper, label.lower)
    ):
        draft.leave(label, _("the page has no such column"))
    elif is_money and _is_of_these_days(draft, label):
        draft.take(label, amount)
    elif is_money and _is_of_other_days(draft, label, is_known=field is not None):
        draft.leave(label, _("not a figure of this period"))
    elif field is None:
        draft.unplaced.append(label)
    else:
        # A column headed 收入 (income) may hold the names of the income categories, and not amounts.
        has_words = field is amount and draft.cells.texts(label) and not is_money
        is_first = not draft.columns or draft.columns[-1].field is amount
        draft.take(label, lead if has_words and is_first and label != draft.labels[-1] else field)


def _add_block(draft: BlockDraft, columns: list[MappedColumn], villages: int | None) -> None:
    """Add ``columns`` to the plan as the next of the tables that are side by side."""
    blocks = draft.plan.blocks
    first = blocks[-1].last + 1 if blocks else 0
    last = columns[-1].index
    serials = tuple(
        label.column for label in draft.labels if first <= label.column < last and is_serial_heading(label)
    )
    if columns[-1] is draft.columns[-1]:
        last = draft.last
    blocks.append(TableBlock(first, last, tuple(columns), villages, serials=serials))


def _check_amount_columns(draft: BlockDraft, columns: list[MappedColumn], amount: Field) -> None:
    """Report a table that has no amount column, or several whose headings do not distinguish them."""
    schema = draft.vocabulary.schema
    money = [column.heading for column in columns if column.field is amount]
    kinds = {(side_named(text, schema) or kind_named(text, schema) or "") for text in money}
    if not money or len(kinds) < len(money) or (len(money) > 1 and "" in kinds):
        code = "header-duplicate" if money else "header-missing"
        draft.report(code, draft.table.heading.row, under=amount.name, column=amount.name)


def _period_in(text: str, year: int) -> Period | None:
    """Return the period that a text names if it is shorter than a year, such as a month or a quarter."""
    period = period_in_name(text) or period_in_name(f"{year}年{text}")
    return period if period and period.kind != "year" else None


def _is_of_these_days(draft: BlockDraft, label: HeadingLabel) -> bool:
    if draft.span_word == "年":
        return kind_named(label.text, draft.vocabulary.schema) == Role.OTHER
    period = _period_in(label.text, draft.span[0].year) if draft.span else None
    return (
        period is not None and (period.start, period.end) == draft.span and not OTHER_TIME.search(label.text)
    )


def _is_of_other_days(draft: BlockDraft, label: HeadingLabel, *, is_known: bool) -> bool:
    if is_known:
        return any(f"本{span}" in label.text for span in "月季年" if draft.span_word not in ("", span))
    return bool(OTHER_TIME.search(label.text) or find_dates(label.text).parts)


def _report_other_periods(draft: BlockDraft, label: HeadingLabel) -> None:
    """If a column gives each row's period, report the first row that is outside the table's period."""
    texts = {row: text for row, text in draft.cells.texts(label).items() if read_amount(text) is None}
    if draft.span is None:
        return
    first, last = draft.span
    periods = {row: period for row, text in texts.items() if (period := _period_in(text, first.year))}
    outside = [row for row, period in periods.items() if period.end < first or last < period.start]
    if outside and len(periods) > max(1, len(texts) / 2):
        draft.report("sheet-date-outside", outside[0], label.column, first=str(first), last=str(last))


def _abreast(columns: list[MappedColumn]) -> list[list[MappedColumn]]:
    """Split ``columns`` into side-by-side tables at each label column that is between amount columns."""
    blocks: list[list[MappedColumn]] = [[]]
    for index, column in enumerate(columns):
        is_between = all(
            any(mapped_column.field.is_numeric for mapped_column in side)
            for side in (blocks[-1], columns[index:])
        )
        if column.field.role in WORDS and is_between:
            blocks.append([])
        blocks[-1].append(column)
    return list(filter(None, blocks))
