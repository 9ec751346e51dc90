"""Asks the clerk about ambiguous opening balances (negative or outdated) and about notes.

An entry is a data row, a line a row's amounts. ``structure`` gives the roles of the lines that are not
entries, ``loose`` the figures in titles and notes, and ``facts`` what else is known of the table.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from decimal import Decimal
from typing import NamedTuple

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import TableSchema
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.row_words import Role
from generator.read.grids.cell_findings import answer_address
from generator.read.grids.heading.row_kinds import POINTS_DOWN, RowKind
from generator.read.grids.heading.split_tables import SheetTable, whole_row_text
from generator.read.grids.row_data.figure_line import FigureLine, TableFacts
from generator.read.grids.row_data.row_records import ReadContext
from generator.read.grids.rows.loose_figures import LooseFigures
from generator.read.grids.rows.make_lines import SheetRow
from generator.read.grids.schema_roles import ledger_sides
from generator.read.grids.sums.find_structure import Structure

# Words that say a balance is negative, such as deficit, overspent and owed.
_DEFICIT = lazy_regex("赤字|[超透]支|亏|倒挂|红字|负(?![责债担])|(?<![应未尚])欠|垫[支付]")
_OF_THE_YEAR = lazy_regex("年初|[上去往]年|年[末底]")
_NAMED_MONTH = lazy_regex("([0-9]{1,2})月")
# A note that says what the figures are per or in, such as 金额为每人 (amounts are per person).
_UNIT_STATEMENT = lazy_regex(
    r"(?:金额|面积|数量|[原价]值|价格?|数[额字据]|表[中内]|所列)(?:均|都|一律)?(?:[为是系指以按]|单位[:为是]?)"
    r"(?:[每一单]个?[人户]?[月亩台件套把]|[人户]均|月|季度?标准|标准|单[价件台个]|[分厘角万千百](?:计|为|$|[,;。)]))"
    r"(?![^,;。]*[0-9]元)"
)
_ROW_NUMBER = lazy_regex(
    "第[0-9一二三四五六七八九十、]+[项行笔户]|序号[0-9]|[前后末][0-9一两二三四五]+[项行笔户]"
)
# Words in a note that say the rows below it were not paid. _WITHHELD (suspended, cancelled) applies to every
# table, and _UNBOOKED (payable, planned) only to ledgers.
_WITHHELD = lazy_regex("不予|[停缓未]发|取消|作废")
_UNBOOKED = lazy_regex("未[付收到]|应[付收]|欠|计划|预[算计](?!单位)|拟(?![制稿])|待[付收]|下[月期季]")
# Words of routine notes, such as whom to phone. All other notes are shown to the clerk, because no pattern
# could match every note that changes the meaning of an amount.
_BOILERPLATE = lazy_regex(
    "电话|联系|举报|监督|异议|疑[问义]|意见|反映|咨询|查[询阅看]|公[示开布告]|属实|无误|真实|一致|相符|审[核议]|[盖公签]章"
    "|签[字名]|一式|存档|一[卡折]通|社保卡|依据|根据|规定|^(?:填表|编制)?(?:[备附]?注|说明)$|^[0-9]+$"
)
# Signs that a note qualifies the table: an amount or a count, an exception, or a reference to its figures.
_QUALIFIES = lazy_regex(
    "[0-9](?:元|万|行|户|人|笔)|[未另除]|不[含包计是在]|作废|暂|退|表[中内]|[以上][上述](?:各?[数金面]|所列)"
)
_CLAUSE = lazy_regex("[^,;。!]+")


class _Opening(NamedTuple):
    """An opening balance and its cell. ``is_expense`` is set if it is written in the expense column."""

    row: int
    column: int
    amount: Decimal
    label: str
    is_expense: bool


def is_usual_note(text: str) -> bool:
    """Return whether a note only says whom to ask, or that the table was checked and posted."""
    words = normalise_label(text)
    return not _QUALIFIES.search(words) and all(map(_BOILERPLATE.search, _CLAUSE.findall(words)))


def ask_about_openings(
    context: ReadContext,
    rows: Sequence[SheetRow],
    loose: LooseFigures,
    structure: Structure,
    facts: TableFacts,
) -> None:
    """Report an opening balance that no later balance verifies, if it may be a deficit or outdated.

    An amount that equals a closing balance of the previous period is accepted. A committed file with exactly
    the schema's header is not checked.
    """
    if facts.sides is None or facts.stated_closings or (context.is_record and context.has_own_heading):
        return
    lines = [row.line for row in rows if row.line is not None]
    openings = [line for line in lines if structure.roles.get(line) is Role.OPENING]
    for line in lines:
        is_closing = structure.roles.get(line) is Role.CLOSING and line.figure is not None
        if (line.balance is not None or is_closing) and line not in openings:
            return  # this later balance verifies the opening
    for row, column, amount, label, is_expense in _stated_openings(openings, loose, facts.sides[1]):
        if amount in facts.closings:
            continue
        says_deficit = amount > 0 and _DEFICIT.search(whole_row_text(context.grid, row)) is not None
        first_day, has_gap = _start_of_entries(row, lines, structure)
        is_answered = loose.answers.of_cell(row, column) is Role.OPENING
        if amount and (is_expense or says_deficit):
            context.report("sheet-opening-sign", row, column, amount=abs(amount))
        elif not is_answered and _is_earlier(label, first_day, has_gap=has_gap):
            cell = answer_address(context.reporter.sheet, row, column)
            context.report("sheet-opening-earlier", row, column, amount=amount, cell=cell)


def _stated_openings(openings: Sequence[FigureLine], loose: LooseFigures, expense: str) -> list[_Opening]:
    """Return the opening balances in titles and notes, followed by those in the table's rows."""
    stated = [
        _Opening(row, figure.column, figure.amount, figure.label, is_expense=False)
        for row, figure in loose.balances
        if figure.role is Role.OPENING
    ]
    for line in openings:
        is_expense = line.balance is None and bool(line.amounts.get(expense))
        if line.sole_figure is not None:
            stated.append(_Opening(line.row, line.column, line.sole_figure, line.label, is_expense))
    return stated


def _start_of_entries(row: int, lines: Sequence[FigureLine], structure: Structure) -> tuple[str, bool]:
    """Return the earliest date of the transactions below ``row``, and whether a skipped sum precedes them."""
    entries = [line for line in lines if line not in structure.roles]
    below = [line for line in entries if line.row > row] or entries
    between = (line for line in lines if below and row < line.row < below[0].row)
    has_gap = any(structure.roles.get(line) is Role.OTHER and line.figure for line in between)
    first_day = min((line.day for line in below if line.day), default="")
    return first_day, has_gap


def _is_earlier(label: str, first_day: str, *, has_gap: bool) -> bool:
    """Return whether an opening balance seems outdated, such as the year's opening above October's rows.

    ``has_gap`` means that a sum of other months appears between the balance and the first transaction.
    """
    if not first_day or "上月" in label:
        return False
    month = int(first_day[5:7])
    if named := _NAMED_MONTH.search(label):
        # The label may name the month of the entries or the one before it, which for January is December.
        return int(named[1]) not in (month, (month - 2) % 12 + 1)
    return has_gap or (month > 1 and _OF_THE_YEAR.search(label) is not None)


def ask_about_units(
    context: ReadContext, rows: Sequence[SheetRow], table: SheetTable, loose: LooseFigures
) -> None:
    """Report each note that may change what the amounts mean, as "amounts are per person" does.

    A note that refers to a particular row is reported too. Notes that were already read as the unit of money,
    or that the clerk has dismissed, are not.
    """
    notes = {sheet_row.row for sheet_row in rows if sheet_row.line is None} | set(table.title_rows)
    plain_notes = {sheet_row.row for sheet_row in rows if sheet_row.kind is RowKind.NOTE} - loose.rows
    is_not_ledger = ledger_sides(context.schema) is None
    labels = {
        sheet_row.line.label
        for sheet_row in rows
        if is_not_ledger and sheet_row.line and sheet_row.line.likeness
    }
    for row in sorted(notes - set(context.unit_rows)):
        for column, cell in enumerate(context.grid.rows[row]):
            words = normalise_label(cell.text)
            is_stated = _UNIT_STATEMENT.search(words) or (row in plain_notes and _names_row(words, labels))
            if is_stated and loose.answers.of_cell(row, column) is not Role.OTHER:
                location = answer_address(context.reporter.sheet, row, column)
                context.report("sheet-note-meaning", row, column, cell=location)


def _names_row(note: str, labels: Collection[str]) -> bool:
    quotes_label = any(len(label) > 1 and label in note for label in labels)
    is_named = quotes_label or _ROW_NUMBER.search(note) is not None
    return is_named and not is_usual_note(note)


def ask_below_notes(
    context: ReadContext, rows: Sequence[SheetRow], structure: Structure, table: SheetTable
) -> None:
    """Ask about the first data row below each note in mid-table, since the note may exclude the rows below.

    Notes at the end of a page, section headings and the titles of a later table are ignored, unless their
    wording sets the following rows apart, for example as unpaid.
    """
    grid, titles = context.grid, table.title_rows
    is_later = bool(titles) and any(whole_row_text(grid, row) for row in range(titles[0]))
    note = next(
        (row for row in titles if is_later and says_unpaid(context.schema, whole_row_text(grid, row))), None
    )
    has_entries = ends_page = False
    for sheet_row in rows:
        line = sheet_row.line
        if line is None and sheet_row.kind in (RowKind.NOTE, RowKind.CAPTION):
            text = whole_row_text(grid, sheet_row.row)
            sets_rows_apart = says_unpaid(context.schema, text) or bool(POINTS_DOWN.search(text))
            is_first_note = note is None and sheet_row.kind is RowKind.NOTE
            if has_entries and (sets_rows_apart or is_first_note):
                note = sheet_row.row
                ends_page = not sets_rows_apart
        elif line is not None and line not in structure.roles:
            is_decided = line.worded is Role.ENTRY or line in structure.doubts
            if note is not None and ends_page and any(note < row < line.row for row in table.repeated):
                note = None
            if note is not None and not is_decided:
                cell = answer_address(context.reporter.sheet, line.row, line.column)
                context.report("sheet-below-note", line.row, line.column, above=note + 1, cell=cell)
            note = None
            has_entries = True


def says_unpaid(schema: TableSchema, text: str) -> bool:
    """Return whether a note or a label says that the rows which it is about were not paid."""
    return bool(_WITHHELD.search(text) or (ledger_sides(schema) and _UNBOOKED.search(text)))
