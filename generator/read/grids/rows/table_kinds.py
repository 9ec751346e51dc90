"""Provisionally classifies each row of a table (data, total, note, footer) by its text and position."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import islice

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.grid import Cell, text_cell
from generator.read.formats.cells.header_names import is_unshown_heading
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.row_words import SIGNATURE, Role
from generator.read.grids.columns.column_contents import figure_in
from generator.read.grids.heading.footers import is_footer
from generator.read.grids.heading.header_rows import TableBlock
from generator.read.grids.heading.row_kinds import (
    RowKind,
    caption_side,
    closing_word,
    is_end_mark,
    is_ordinary_row,
    role_of,
    says_nothing,
    total_word,
)
from generator.read.grids.heading.split_tables import SheetTable
from generator.read.grids.row_data.row_answers import RowAnswers
from generator.read.grids.row_data.row_records import ReadContext
from generator.read.grids.schema_roles import is_free_text, is_ledger, is_needed

_LABEL = lazy_regex(r"[^0-9:]{1,20}:")
_DAY = lazy_regex(r"[12][0-9]{3}[./-][0-9]{1,2}[./-][0-9]{1,2}")
_LONGEST_SIGNATURE = 20
_MOST_FOOT_ROWS = 20
_UNUSED = (RowKind.BLANK, RowKind.NUMBERED, RowKind.END)
# The roles of the columns that are often filled down, or computed, for the unused rows of a form too.
_PREFILLED = ("date", "balance", "entity", "account", "category", "group", "standard", "measure")


def row_kinds_of(
    context: ReadContext, table: SheetTable, block: TableBlock, answers: RowAnswers
) -> dict[int, RowKind]:
    """Return the provisional kind of each row, judged by its text and before any sums are checked."""
    kinds = {}
    has_balances = is_ledger(context.schema)
    captions = {start.row for start in block.groups if start.is_caption}
    has_ended = False
    for row in table.rows:
        cells = context.grid.rows[row][block.first : block.last + 1]
        if not has_ended and row not in captions and is_ordinary_row(cells):
            kinds[row] = RowKind.RECORD
            continue
        filled = {block.first + index for index, cell in enumerate(cells) if not cell.is_blank}
        # Printed forms number all rows in advance, so a row with only a row number is unused.
        if filled and filled <= set(block.serials) and all(map(str.isdigit, _texts(context, block, row))):
            kinds[row] = RowKind.NUMBERED
        elif filled and answers.of_row(row, block) is Role.ENTRY:
            kinds[row] = RowKind.RECORD
        elif filled and row in captions and not any(is_footer(cell.text) for cell in cells):
            kinds[row] = RowKind.GROUP
        elif _is_end_of_form(context, block, row, filled):
            kinds[row] = RowKind.END
            has_ended = True
        elif has_ended and _is_unused(context, block, row, filled):
            kinds[row] = RowKind.NUMBERED
        elif has_balances and _is_ledger_summary(cells, len(filled)):
            kinds[row] = RowKind.TOTAL
        else:
            kinds[row] = role_of(cells, len(block.columns), context.schema.rows.kept_totals)
        if (
            context.is_record
            and kinds[row] is not RowKind.RECORD
            and _is_a_record(context, block, row, kinds[row])
        ):
            kinds[row] = RowKind.RECORD
    kinds |= _foot_of(context, block, kinds)
    counted = (RowKind.RECORD, RowKind.LONE, RowKind.NOTE)
    if context.is_record:
        return kinds
    counted_rows = [row for row, kind in kinds.items() if kind in counted]
    if all(says_nothing(_besides_serials(context, block, row)) for row in counted_rows):
        kinds |= dict.fromkeys(counted_rows, RowKind.NOTHING)
    return kinds


def _is_ledger_summary(cells: Sequence[Cell], filled_count: int) -> bool:
    """Return whether a row is a closing balance, or a heading such as 一、收入 with its section's sum."""
    if closing_word(cells):
        return True
    return filled_count > 1 and bool(caption_side(cells))


def _is_end_of_form(context: ReadContext, block: TableBlock, row: int, filled: set[int]) -> bool:
    """Return whether a row has only an end mark, apart from the cells that a form fills in advance."""
    cells = context.grid.rows[row]
    if not any("下" in cells[index].text or "ollows" in cells[index].text.lower() for index in filled):
        return False
    prefilled = _prefilled_columns(block)
    typed_texts = [cells[index].text for index in sorted(filled - prefilled) if figure_in(cells[index]) != 0]
    # The mark may also begin in the first column, or be spread over all of them.
    texts = [cells[index].text for index in sorted(filled) if figure_in(cells[index]) is None]
    has_figure = any(figure_in(cells[index]) for index in filled - prefilled)
    return not has_figure and (is_end_mark(typed_texts) or is_end_mark(texts))


def _prefilled_columns(block: TableBlock) -> set[int]:
    """Return the columns that a form may fill in advance, in its unused rows too."""
    prefilled = {
        *block.serials,
        *(column.index for column in block.columns if column.field.role in _PREFILLED),
    }
    if block.split_date is not None:
        prefilled |= {block.split_date.month, block.split_date.day}
    if block.village_column is not None:
        prefilled.add(block.village_column)
    return prefilled


def _is_unused(context: ReadContext, block: TableBlock, row: int, filled: set[int]) -> bool:
    """Return whether a row of a list has only zeros, apart from the cells that a form fills in advance."""
    cells = context.grid.rows[row]
    if len(filled) < 2 or not context.schema.name_of("person") or total_word(cells):
        return False
    return all(figure_in(cells[index]) == 0 for index in filled - _prefilled_columns(block))


def _besides_serials(context: ReadContext, block: TableBlock, row: int) -> list[Cell]:
    cells = context.grid.rows[row]
    return [cells[index] for index in range(block.first, block.last + 1) if index not in block.serials]


def _is_a_record(context: ReadContext, block: TableBlock, row: int, kind: RowKind) -> bool:
    """Return whether a row of a committed file is data, although its text suggests a total or a note."""
    if kind is RowKind.TOTAL:
        return context.schema.rows.has_totals
    return kind not in (*_UNUSED, RowKind.GROUP) and row in complete_rows(context, block, [row])


def complete_rows(context: ReadContext, block: TableBlock, rows: Sequence[int]) -> set[int]:
    """Return those of ``rows`` that look like records.

    A record's required cells are filled, its dates and numbers start with a digit, and its texts are not all
    labels.
    """
    columns = [column for column in block.columns if column.index not in context.added]
    needed = [column for column in columns if is_needed(column.field, context.schema)] or columns[:1]
    complete = set()
    for row in rows:
        cells = context.grid.rows[row]
        texts = [(column.field, normalise_label(cells[column.index].text)) for column in needed]
        if block.split_date is not None:
            texts.append((block.split_date.field, cells[block.split_date.day].text.strip()))
        is_filled = all(text and (field.type == "string" or text[0].isdecimal()) for field, text in texts)
        if is_filled and not all(map(_LABEL.match, _texts(context, block, row))):
            complete.add(row)
    return complete


def _foot_of(context: ReadContext, block: TableBlock, kinds: dict[int, RowKind]) -> dict[int, RowKind]:
    """Return the new kinds, by row, of the signatures and notes at a table's end that no keyword marks."""
    last: list[int] = []
    filled_rows = (row for row in reversed(kinds) if kinds[row] is not RowKind.BLANK)
    for row in islice(filled_rows, _MOST_FOOT_ROWS):
        if _has_value(context, block, row) or complete_rows(context, block, [row]):
            break
        last.insert(0, row)
    if not last:
        return {}
    below_total = dict.fromkeys(_texts_below_total(context, block, kinds, last), RowKind.FOOTER)
    expected = [column for column in block.columns if column.field.is_required or column.field.is_waived]
    names = [column.index for column in expected if is_free_text(column.field)]
    for index, row in enumerate(last):
        texts = _texts(context, block, row)
        words = [text for text in texts if not _DAY.fullmatch(text)]
        # A lone text is an incomplete data row only if it is in a required text column, such as the name.
        is_named = (
            any(not context.grid.rows[row][column].is_blank for column in names) and texts[0][-1:] != "。"
        )
        is_set_off = kinds.get(row - 1) is RowKind.BLANK
        may_be_entry = is_named or texts[0][:1].isdecimal()
        is_note = context.is_record and len(texts) == 1 and (is_set_off or not may_be_entry)
        is_signed = is_unshown_heading(texts[0]) or (words and all(map(SIGNATURE.fullmatch, words)))
        is_form = len(texts) > 1 and all(map(_is_filled_in_label, texts))
        if is_note or is_signed or is_form or (context.is_record and _LABEL.match(texts[0])):
            foot = {RowKind.RECORD: RowKind.FOOTER}
            if context.is_record:
                foot[RowKind.LONE] = RowKind.NOTE
            return below_total | {row: foot.get(kinds[row], kinds[row]) for row in last[index:]}
    return below_total


def _is_filled_in_label(text: str) -> bool:
    """Return whether a text is a label with a name or a date, such as "Cashier: Ann Lee".

    A label with a sentence may be a note, and a label with a figure may be a payment.
    """
    label, colon, value = text.partition(":")
    is_figure = figure_in(text_cell(value)) is not None
    return bool(colon) and label.isalpha() and len(value) <= _LONGEST_SIGNATURE and not is_figure


def _texts_below_total(
    context: ReadContext, block: TableBlock, kinds: Mapping[int, RowKind], last: Sequence[int]
) -> list[int]:
    """Return the rows among ``last`` that follow a committed ledger's final total and have no amount."""
    totals = [row for row, kind in kinds.items() if kind is RowKind.TOTAL]
    if not (context.is_record and is_ledger(context.schema) and totals):
        return []
    if complete_rows(context, block, [row for row in kinds if row > totals[-1]]):
        return []
    text_rows = []
    for row in last:
        cells = context.grid.rows[row]
        amounts = (
            normalise_label(cells[column.index].text) for column in block.columns if column.field.is_numeric
        )
        # An unreadable amount must still be reported. A text such as "Posted: 5 December" is not one.
        has_amount = any(text and not _LABEL.match(text) for text in amounts)
        if row > totals[-1] and kinds[row] is RowKind.RECORD and not has_amount:
            text_rows.append(row)
    return text_rows


def _has_value(context: ReadContext, block: TableBlock, row: int) -> bool:
    """Return whether a row has a valid number, row number or enum value in a column of that type."""
    for column in block.columns:
        text = context.grid.rows[row][column.index].text.strip()
        constraints = column.field.constraints
        if column.field.is_numeric and figure_in(context.grid.rows[row][column.index]) is not None:
            return True
        if text in constraints.get("enum", ()) or ("pattern" in constraints and text.isdecimal()):
            return True
    return False


def _texts(context: ReadContext, block: TableBlock, row: int) -> list[str]:
    cells = context.grid.rows[row][block.first : block.last + 1]
    return [normalise_label(cell.text) for cell in cells if not cell.is_blank]
