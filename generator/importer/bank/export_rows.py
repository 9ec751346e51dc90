"""Reads one row of a bank's export: a transaction, a balance, a total or a note."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from decimal import Decimal

from generator.check.bank_marks.lines import BankError, ColumnsError, says_cash
from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.table import ZERO
from generator.importer.bank.export import Export, ExportLine, LooseFigure
from generator.importer.bank.export_notes import (
    cell_text,
    read_note,
    row_text,
)
from generator.importer.bank.named_days import named_days
from generator.read.formats.cells.amounts import is_nothing, read_amount
from generator.read.formats.cells.grid import Cell, cell_name
from generator.read.formats.cells.normalise_label import normalise_label

# An account number in the same cell as a name, often in brackets. Asterisks may mask its middle.
_NUMBER_BY_NAME = lazy_regex(r"[\s/|,，:：(（-]*(?<![\d*])(?=[\d* -]*\d)[\d*][\d* -]{5,}[\s/|,，:：)）-]*")
_WORDS = lazy_regex(r"[\u4e00-\u9fff]|^[A-Za-z ]+$")
_OPENING = lazy_regex("^(?:期初|上期|上月|月初|承前|承上|接上页|上页)")
_CLOSING = lazy_regex("^(?:期末|月末)(?:余额|结余)")
_SUBTOTAL = lazy_regex("^(?:本?[日月页期年]|当[日月]|.{1,8}月份?)?(?:[合小总累]计|汇总)|^(?:过次页|转下页)")
_WHOLE_TOTAL = lazy_regex("(?:本期)?[合总]计:?")
# Direction flags. The bank credits (贷, C) money that comes in, and debits (借, D) money that goes out.
_INWARD = lazy_regex("贷|收|入|存|来|^C|^\\+")
_OUTWARD = lazy_regex("借|支|付|出|取|往|^D|^-")
# The positions of a sheet's columns, by role.
Columns = dict[str, list[int]]


class ExportRow:
    """A sheet's row, with its cells looked up by the roles of their columns. ``index`` counts from 0."""

    def __init__(self, cells: Sequence[Cell], index: int, day: date | None, columns: Columns) -> None:
        self.cells = cells
        self.number = index + 1
        self.day = day
        self.columns = columns
        self.balance = self.figure("balance")
        self.income = self.figure("income")
        self.expense = self.figure("expense")
        if "amount" in columns:
            self.amount = self.figure("amount") or ZERO
        else:
            self.amount = (self.income or ZERO) - (self.expense or ZERO)
        self.words = [*self.texts("text"), *self.texts("purpose")]
        # In a row without a date, a label such as 合计 (total) may be in any column.
        labels = self.words if day else [cell.text for cell in cells]
        self.labels = [normalise_label(text) for text in labels]
        self.parties = (self._first_name("party"), self._first_name("payee"), self._first_name("payer"))

    def texts(self, role: str) -> list[str]:
        """Return the non-empty texts in the columns of a role."""
        return [text for column in self.columns.get(role, ()) if (text := cell_text(self.cells[column]))]

    def names(self, role: str) -> list[str]:
        """Return the names in the columns of a role, without the account numbers beside them."""
        return [_NUMBER_BY_NAME.sub("", text) for text in self.texts(role)]

    def figure(self, role: str) -> Decimal | None:
        """Return the amount in a role's column; raises ColumnsError if it is unreadable in a dated row."""
        if role not in self.columns:
            return None
        column = self.columns[role][0]
        try:
            return _figure(self.cells[column])
        except (ValueError, ArithmeticError):
            if self.day is None:
                return None
            cell = cell_name(self.number - 1, column)
            raise ColumnsError(
                _("Cell {cell} is not an amount in yuan and fen; use the bank's own export").format(cell=cell)
            ) from None

    def _first_name(self, role: str) -> str:
        return next(filter(None, self.names(role)), "")


def take_row(export: Export, row: ExportRow) -> None:
    """Add what a row states to ``export``; raises BankError."""
    is_subtotal = not any(row.parties) and any(map(_SUBTOTAL.fullmatch, row.labels))
    if row.day is not None and row.amount and not is_subtotal:
        _take_transaction(export, row, row.day)
    elif row.balance is not None and any(map(_OPENING.search, row.labels)):
        export.state("opening", row.balance)
    elif row.balance is not None and any(map(_CLOSING.search, row.labels)):
        export.state("closing", row.balance)
        export.named_days += named_days(str(row.day or row_text(row.cells)), row.number)
    elif row.day is not None:
        _take_other_dated_row(export, row)
    else:
        _take_undated_row(export, row)
    if row.day is not None:
        export.serials.update(int(text) for text in row.texts("serial") if text.isdecimal())


def _take_transaction(export: Export, row: ExportRow, day: date) -> None:
    amount, is_outward, names_side = _signed_amount(row)
    export.names_sides |= names_side
    unplaced = (*row.names("party")[1:], *row.texts("more"), *filter(says_cash, row.texts("side")))
    more = "｜".join(
        dict.fromkeys(words for words in unplaced if words != row.parties[0] and _WORDS.search(words))
    )
    text = "｜".join(dict.fromkeys(row.words))
    export.lines.append(
        ExportLine(
            row=row.number,
            day=day,
            amount=amount,
            balance=row.balance,
            text=text,
            parties=row.parties,
            more=more,
            is_outward=is_outward,
        )
    )
    export.numbers.update(number for number in row.texts("own") if number[-4:].isdigit())
    export.holder = export.holder or "".join(row.texts("holder")[:1])


def _signed_amount(row: ExportRow) -> tuple[Decimal, bool, bool]:
    """Return a transaction's amount, whether it is marked as outgoing, and whether its direction is stated.

    The direction is stated by separate columns for income and expense, by a flag such as 借 (debit), or by
    a sign.
    """
    columns = row.columns
    if "amount" not in columns:
        return row.amount, bool(row.expense and not row.income), True
    flag = "" if columns.get("side") == columns["amount"] else "".join(row.texts("side")).upper()
    is_outward = bool(_OUTWARD.search(flag) and not _INWARD.search(flag))
    is_inward = bool(_INWARD.search(flag or row.texts("amount")[0]))
    amount = -row.amount if is_outward else row.amount
    return amount, is_outward, is_outward or is_inward or amount < 0


def _take_other_dated_row(export: Export, row: ExportRow) -> None:
    """Keep the date or the figures of a dated row that is not a transaction, such as a daily subtotal."""
    has_one_side_only = ("income" in row.columns) != ("expense" in row.columns)
    if row.balance and not row.amount and has_one_side_only:
        raise ColumnsError(
            _(
                "Row {line} has no readable amount: only one of the income and expense columns was recognised"
            ).format(line=row.number)
        )
    if not any(map(_SUBTOTAL.search, row.labels)) and not (row.balance or row.amount or row.words):
        export.named_days += named_days(str(row.day), row.number)
    for figure in (row.balance, row.income, row.expense, row.figure("amount")):
        if figure:
            export.loose.append(LooseFigure(row.number, len(export.lines), abs(figure), ""))


def _take_undated_row(export: Export, row: ExportRow) -> None:
    """Read a total or a note; raises BankError for an amount that is neither."""
    cells = row.cells
    columns = row.columns
    is_total = any(map(_WHOLE_TOTAL.fullmatch, row.labels))
    if is_total and "amount" not in columns and (row.income or row.expense):
        export.state("in", row.income or ZERO)
        export.state("out", row.expense or ZERO)
        taken = (columns["income"][0], columns["expense"][0])
        cells = [cell for column, cell in enumerate(cells) if column not in taken]
    is_stating = read_note(export, cells, row.number, is_head=not columns)
    if not is_stating and row.amount and not any(map(_SUBTOTAL.search, row.labels)):
        raise BankError(
            _("Row {line} has an amount but no readable date; use the bank's own export").format(
                line=row.number
            )
        )


def _figure(cell: Cell) -> Decimal | None:
    """Return a cell's amount, None if it is empty; raises ValueError."""
    number = cell.number
    if number is None and not cell.is_blank and not is_nothing(cell.text):
        amount = read_amount(cell.exact or cell_text(cell))
        if amount is None:
            raise ValueError
        number = amount.number
    if number is not None and abs(number - round(number, 2)) > Decimal("0.0001"):
        raise ValueError
    return None if number is None else round(number, 2)
