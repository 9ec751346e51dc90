"""Copies the value in a section heading, such as an account or a village, to the rows below it.

``draft`` is the column mapping in progress. An outline is a section's numeral, such as 一、 or (一) for 1. In
this module the two sides are receivables (债权) and payables (债务).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import NamedTuple

from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import TableSchema
from generator.read.formats.cells.book_names import name_in_titles, own_name
from generator.read.formats.cells.grid import BLANK, Grid, column_name, text_cell
from generator.read.formats.cells.normalise_label import listed_word, normalise_label, without_brackets
from generator.read.grids.answers import Answers
from generator.read.grids.columns.column_contents import figure_in, take_turns
from generator.read.grids.columns.column_plan import BlockDraft, ColumnPlan
from generator.read.grids.columns.vouchers.money_accounts import MONEY_ACCOUNT
from generator.read.grids.heading.row_kinds import total_word

_OUTLINE = lazy_regex(r"[一二三四五六七八九十]{1,2}(?:[、.,]|$)|\([一二三四五六七八九十]{1,2}\)、?")
_AFFIXES = lazy_regex(
    r"^[0-9]{1,2}[、.]|^(?:农村|城市|城镇)|(?:类|部分|情况|明细|日记账|账户?|对象|人员|名单|户|资产|[小合]计)*:?$"
)
# A label that says only "receivables" or "payables" maps to "other receivables" or "other payables".
SIDES = {"债权": "其他债权", "债务": "其他债务"}
_WHO_OWES = lazy_regex(
    "(?:期末)?(?:(债权|应收|(?:别人|他人|外面)?欠(?:本?村里?|集体))|债务|应付|(?:本?村里?|集体)欠(?:别人|他人|外面)?)"
    "(?:账?款|的|情况|明细)?(?:期末)?(?:[金余]额)?"
)
VILLAGE = ""


class _SectionLabel(NamedTuple):
    """A possible section heading, which sets the field ``name`` (or VILLAGE) to ``value`` for its rows.

    ``figures`` are the sums in the heading's own row, by column.
    """

    row: int
    outline: str
    name: str | None
    value: str
    figures: Mapping[int, Decimal]


def read_sections(draft: BlockDraft) -> frozenset[int]:
    """Record the values that section headings give their rows. Return the heading rows without amounts."""
    rows = [*draft.table.title_rows[-1:], *draft.table.rows]
    labels = {row: label for row in rows if (label := _label_in(draft, row))}
    if not any(label.name is not None and label.row in draft.table.rows for label in labels.values()):
        return frozenset()
    captions = set()
    has_leading_totals = False
    for label in labels.values():
        below = _rows_below(draft, label, labels)
        # Do not mistake a total below its rows for the next section's heading. If two sections have equal
        # sums, arithmetic cannot tell the difference.
        is_trailing_total = (
            bool(label.figures)
            and not (label.outline or has_leading_totals)
            and label.row > _first_entry(draft)
        )
        if label.name is None or is_trailing_total or not _is_section_heading(draft, label, below):
            continue
        has_leading_totals |= bool(label.figures)
        for row in below:
            if label.name == VILLAGE:
                draft.plan.villages[row] = label.value
            else:
                draft.plan.label_values.setdefault((row, draft.first), {})[label.name] = label.value
        if not label.figures and label.row in draft.table.rows:
            captions.add(label.row)
            _join_outline(draft, label.row)
    return frozenset(captions)


def join_sides(draft: BlockDraft) -> None:
    """Read separate columns of receivables and payables as one amount column.

    The column that a row fills gives the row's category. So does the word "receivables" or "payables" above
    the headings of one of two side-by-side tables.
    """
    kind = draft.vocabulary.schema.name_of("category")
    amount_field = draft.vocabulary.schema.name_of("closing")
    if kind is None or amount_field is None:
        return
    _take_category_from_above(draft, kind)
    headed = [label for label in draft.unplaced if _side_of(label.text)]
    if len(headed) + len(draft.labels_of(amount_field)) == 2:
        for label in headed:
            draft.take(label, draft.vocabulary.schema.field_named(amount_field))
    _merge_amount_columns(draft, kind=kind, amount_field=amount_field)


def _take_category_from_above(draft: BlockDraft, kind: str) -> None:
    """Set the category of all rows if the text above the headings names either receivables or payables."""
    uppers = (*(label.upper for label in draft.labels), *map(normalise_label, draft.above[:1]))
    above = {word for text in uppers if (word := _side_of(text))}
    if len(above) != 1:
        return
    for row in draft.cells.entries:
        draft.plan.label_values.setdefault((row, draft.first), {})[kind] = min(above)


def _merge_amount_columns(draft: BlockDraft, *, kind: str, amount_field: str) -> None:
    """Merge the columns of receivables and payables into the first, if no data row fills both."""
    labels = draft.labels_of(amount_field)
    sides = [_side_of(label.upper) or _side_of(label.lower) for label in labels]
    mapped = [column for column in draft.columns if column.field.name == amount_field]
    if len(labels) != 2 or sorted(sides) != sorted(SIDES.values()):
        return
    if not take_turns(draft.grid, draft.cells.entries, mapped) or mapped[0].factor != mapped[1].factor:
        return
    first, second = labels
    for row in draft.table.rows:
        left, other = (draft.grid.rows[row][label.column] for label in labels)
        figures = [figure for cell in (left, other) if (figure := figure_in(cell)) is not None]
        if len(figures) == 2:
            draft.plan.cells[row, first.column] = text_cell(f"{sum(figures):f}")
        elif left.is_blank and not other.is_blank:
            draft.plan.cells[row, first.column] = other
        if row in draft.cells.entries and left.is_blank != other.is_blank:
            draft.plan.label_values.setdefault((row, draft.first), {})[kind] = sides[left.is_blank]
    draft.leave(
        second, _("Read as one column with column {letters}").format(letters=column_name(first.column))
    )


def _side_of(text: str) -> str:
    """Return the catch-all category for a heading that means receivables or payables, else ""."""
    match = _WHO_OWES.fullmatch(without_brackets(text)[0])
    return "" if match is None else SIDES["债权" if match[1] else "债务"]


def with_label_values(grid: Grid, plan: ColumnPlan) -> Grid:
    """Return a copy of ``grid`` whose empty cells are filled with the values from section headings.

    ``grid`` must include the virtual columns that were added for fields that the sheet lacks.
    """
    blocks = {block.first: block for block in plan.blocks}
    cells = {}
    for (row, first), values in plan.label_values.items():
        for name, value in values.items():
            column = blocks[first].column_of(name)
            if column and grid.rows[row][column.index].is_blank:
                cells[row, column.index] = text_cell(value)
    return grid.with_cells(cells)


def _label_in(draft: BlockDraft, row: int) -> _SectionLabel | None:
    cells = draft.grid.rows[row]
    filled = [index for index in range(draft.first, draft.last + 1) if not cells[index].is_blank]
    if not filled or (draft.vocabulary.sides and len(filled) > 2) or cells[filled[0]].number is not None:
        return None
    figures = {index: figure for index in filled if (figure := figure_in(cells[index])) is not None}
    texts = [normalise_label(cells[index].text) for index in filled if index not in figures]
    if filled[0] in figures:
        return None
    match = _OUTLINE.match(texts[0])
    outline = match[0] if match else ""
    # A section heading is one text, but its numeral may have a cell of its own.
    if len(texts) > 1 + (texts[0] == outline):
        return None
    words = without_brackets("".join(texts).removeprefix(outline))[0]
    name, value = named_by(
        words, draft.vocabulary.schema, draft.answers, is_ledger=bool(draft.vocabulary.sides)
    )
    if name is None and draft.vocabulary.sides and not figures and row in draft.table.rows:
        caption = cells[filled[-1]].text.strip()
        if not outline and MONEY_ACCOUNT.is_all_of(caption):
            name = draft.vocabulary.schema.name_of("account")
            value = caption
    if name == VILLAGE and figures and not draft.is_of_payments:
        # Outside lists of payments, a village's name beside an amount may be the counterparty of a data row.
        return None
    if name is None and not outline:
        return None
    # A label such as 低保小计 (basic allowance subtotal) is an ordinary total, not a section heading.
    if total_word([text_cell(words)]) and not outline and not figures:
        return None
    rank = ""
    if outline:
        rank = "(一)" if outline.startswith("(") else "一"
    return _SectionLabel(row, rank, name, value, figures)


def named_by(words: str, schema: TableSchema, answers: Answers, *, is_ledger: bool) -> tuple[str | None, str]:
    """Return the field (or VILLAGE) and the value that a section heading names, or (None, "") if unclear."""
    named = []
    for column in schema.fields:
        allowed = column.constraints.get("enum", ())
        if column.role not in (("account", "entity") if is_ledger else ("category", "entity")):
            continue
        for text in (words, _AFFIXES.sub("", words)):
            word = text if text in allowed else answers.spellings.get((column.name, text))
            if not word and column.role == "account":
                word = listed_word(text, column)
            is_book = column.names_books and (word or column.role == "account")
            if is_book and own_name(text, column) and name_in_titles(column.role, [text]) == text:
                named.append((column.name, text))
                break
            if (word := word or SIDES.get(text, "")) in allowed:
                named.append((column.name, word))
                break
    if len(named) == 1:
        return named[0]
    directory = answers.directory
    text = _AFFIXES.sub("", words)
    if directory is None or is_ledger or not text.endswith(("村", "社区")):
        return None, ""
    is_village = directory.villages_called(text) or directory.is_like_village(text)
    return (VILLAGE, text) if is_village else (None, "")


def _rows_below(draft: BlockDraft, label: _SectionLabel, labels: Mapping[int, _SectionLabel]) -> list[int]:
    """Return a section's data rows, down to the next heading for the same field or of the same level."""
    below = []
    for row in draft.table.rows:
        if row <= label.row:
            continue
        if (other := labels.get(row)) is not None:
            may_be_heading = not other.figures or label.figures or other.outline
            is_same = other.name == label.name and may_be_heading
            if is_same or (other.outline and other.outline == label.outline):
                break
            if not other.figures:
                continue
        cells = draft.grid.rows[row][draft.first : draft.last + 1]
        has_several = sum(not cell.is_blank for cell in cells) > 1
        if has_several and not total_word(cells) and any(figure_in(cell) is not None for cell in cells):
            below.append(row)
    return below


def _first_entry(draft: BlockDraft) -> int:
    return min(draft.cells.entries, default=0)


def _is_section_heading(draft: BlockDraft, label: _SectionLabel, below: Sequence[int]) -> bool:
    """Return whether a label heads the rows ``below``. An unnumbered label's amounts must be their sums."""
    if not below or not label.figures or label.outline:
        return bool(below)
    for index, stated in label.figures.items():
        total = sum(figure_in(draft.grid.rows[row][index]) or 0 for row in below)
        if total != stated:
            return False
    return True


def _join_outline(draft: BlockDraft, row: int) -> None:
    """Blank the numeral cell of a section heading, because a row with two cells would be read as data."""
    cells = draft.grid.rows[row]
    filled = [index for index in range(draft.first, draft.last + 1) if not cells[index].is_blank]
    draft.plan.cells |= {(row, index): BLANK for index in filled[:-1]}
