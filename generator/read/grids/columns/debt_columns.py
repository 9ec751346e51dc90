"""Reads separate columns of receivables (债权) and payables (债务) as one amount column with a category.

For example, a row with 500 below 债务 and nothing below 债权 gets the amount 500 and the category 其他债务
(other payables). Throughout, ``draft`` is the column mapping in progress, and a label is a column's heading.
"""

from __future__ import annotations

from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.grid import column_name, text_cell
from generator.read.formats.cells.normalise_label import normalise_label, without_brackets
from generator.read.grids.columns.column_contents import figure_in, take_turns
from generator.read.grids.columns.column_plan import BlockDraft

# A heading that says only "receivables" or "payables" maps to "other receivables" or "other payables".
DEBT_CATEGORIES = {"债权": "其他债权", "债务": "其他债务"}
# The first group matches receivables, such as 应收账款 or 别人欠村里的 (what others owe the village).
# Any other match means payables, such as 期末债务余额 or 村里欠别人的 (what the village owes others).
_WHO_OWES = lazy_regex(
    "(?:期末)?(?:(债权|应收|(?:别人|他人|外面)?欠(?:本?村里?|集体))|债务|应付|(?:本?村里?|集体)欠(?:别人|他人|外面)?)"
    "(?:账?款|的|情况|明细)?(?:期末)?(?:[金余]额)?"
)


def join_debt_columns(draft: BlockDraft) -> None:
    """Read separate columns of receivables and payables as one amount column.

    The column that a row fills gives the row's category. So does the word "receivables" or "payables" above
    the headings of one of two side-by-side tables.
    """
    schema = draft.vocabulary.schema
    category_field = schema.name_of("category")
    amount_field = schema.name_of("closing")
    if category_field is None or amount_field is None:
        return
    _take_category_from_above(draft, category_field)
    debt_labels = [label for label in draft.unplaced if _category_of(label.text)]
    if len(debt_labels) + len(draft.labels_of(amount_field)) == 2:
        for label in debt_labels:
            draft.take(label, schema.field_named(amount_field))
    _merge_amount_columns(draft, category_field=category_field, amount_field=amount_field)


def _take_category_from_above(draft: BlockDraft, category_field: str) -> None:
    """Set the category of all rows if the text above the headings names either receivables or payables."""
    texts_above = [label.upper for label in draft.labels]
    texts_above += map(normalise_label, draft.above[:1])
    categories = set(map(_category_of, texts_above)) - {""}
    if len(categories) != 1:
        return
    (category,) = categories
    for row in draft.cells.entries:
        draft.plan.label_values.setdefault((row, draft.first), {})[category_field] = category


def _merge_amount_columns(draft: BlockDraft, *, category_field: str, amount_field: str) -> None:
    """Merge the columns of receivables and payables into the first, if no data row fills both."""
    labels = draft.labels_of(amount_field)
    categories = [_category_of(label.upper) or _category_of(label.lower) for label in labels]
    if sorted(categories) != sorted(DEBT_CATEGORIES.values()):
        return
    columns = [column for column in draft.columns if column.field.name == amount_field]
    some_row_fills_both = not take_turns(draft.grid, draft.cells.entries, columns)
    if some_row_fills_both or columns[0].factor != columns[1].factor:
        return
    first_label, second_label = labels
    first_category, second_category = categories
    for row in draft.table.rows:
        first_cell = draft.grid.rows[row][first_label.column]
        second_cell = draft.grid.rows[row][second_label.column]
        first_figure = figure_in(first_cell)
        second_figure = figure_in(second_cell)
        if first_figure is not None and second_figure is not None:
            # Only a row that is not data, such as a total, can have both figures.
            draft.plan.cells[row, first_label.column] = text_cell(f"{sum((first_figure, second_figure)):f}")
        elif first_cell.is_blank and not second_cell.is_blank:
            draft.plan.cells[row, first_label.column] = second_cell
        if row in draft.cells.entries and first_cell.is_blank != second_cell.is_blank:
            category = second_category if first_cell.is_blank else first_category
            draft.plan.label_values.setdefault((row, draft.first), {})[category_field] = category
    reason_to_skip = _("Read as one column with column {letters}").format(
        letters=column_name(first_label.column)
    )
    draft.leave(second_label, reason_to_skip)


def _category_of(heading: str) -> str:
    """Return the catch-all category for a heading that means receivables or payables, else ""."""
    match = _WHO_OWES.fullmatch(without_brackets(heading)[0])
    if match is None:
        return ""
    is_receivable = bool(match[1])
    return DEBT_CATEGORIES["债权" if is_receivable else "债务"]
