"""Reads the lines of a table that may be a voucher register, and groups them into vouchers.

``draft`` is the column mapping in progress.

A heading with 对, as in 对方科目 (contra account), names the other side of an entry and not the line's own
account.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal
from functools import cached_property

from generator.read.formats.cells.header_names import DEBIT
from generator.read.formats.cells.normalise_label import plain_heading
from generator.read.formats.cells.row_words import balance_role
from generator.read.grids.account_words import public_title
from generator.read.grids.columns.column_contents import Figures
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.columns.heading_hints import COUNTER_ACCOUNT
from generator.read.grids.columns.single_amount import CREDIT, amount_column, marks_in
from generator.read.grids.columns.vouchers.money_accounts import (
    CHART_NAMES,
    account_named,
    money_account,
)
from generator.read.grids.columns.vouchers.voucher_entries import VoucherLine, balanced_runs
from generator.read.grids.heading.header_rows import HeadingLabel

_ZERO = Decimal(0)


class RegisterLines:
    """A table with debits and credits. ``marks`` is the column that tells them apart, if they share one."""

    def __init__(self, draft: BlockDraft) -> None:
        self._draft = draft
        self.debits: Figures = {}
        self.credits: Figures = {}
        self.marks: HeadingLabel | None = None
        self.debit_column = draft.in_role("income")
        self.credit_column = draft.in_role("expense")
        # The columns headed 科目, such as the code, the account and its sub-accounts.
        self.account_columns = [
            label for label in draft.unplaced if "科目" in label.text and "对" not in label.text
        ]
        if self.debit_column is None or self.credit_column is None:
            self._read_single_amount()
        # Sheets headed 收入 and 支出 are many and long, and are not registers unless they name accounts.
        elif self.account_columns or DEBIT in self.debit_column.text + self.credit_column.text:
            self.debits = draft.cells.figures(self.debit_column)
            self.credits = draft.cells.figures(self.credit_column)

    def _read_single_amount(self) -> None:
        amount = amount_column(self._draft)
        if amount is None:
            return
        self.debit_column = self.credit_column = amount
        marked = marks_in(self._draft, amount)
        if marked is None:
            return
        self.marks, marks = marked
        figures = self._draft.cells.figures(amount)
        self.debits = {row: figure for row, figure in figures.items() if marks.get(row) == DEBIT}
        self.credits = {row: figure for row, figure in figures.items() if marks.get(row) == CREDIT}

    @property
    def amount_columns(self) -> list[HeadingLabel]:
        """Return the one or two columns of debits and credits."""
        return list(dict.fromkeys(filter(None, (self.debit_column, self.credit_column))))

    @cached_property
    def own_account(self) -> HeadingLabel | None:
        """Return the column that shows which lines are on a cash or bank account."""
        draft = self._draft
        for label in (*self.account_columns, *draft.unplaced, draft.in_role("account")):
            if label and "对" not in label.text and any(map(account_named, self._texts(label).values())):
                return label
        return self._code_column

    @cached_property
    def _code_column(self) -> HeadingLabel | None:
        for label in self.account_columns:
            if any(money_account("", code) for code in self._texts(label).values()):
                return label
        return None

    @cached_property
    def accounts(self) -> Mapping[int, str]:
        """Return each line's account, with the sub-accounts of all columns."""
        named = [
            account_column
            for account_column in self.account_columns
            if COUNTER_ACCOUNT.fullmatch(plain_heading(account_column.text))
        ]
        own_account = self.own_account
        if (
            own_account is not None
            and own_account not in named
            and not (named and own_account == self._code_column)
        ):
            named.insert(0, own_account)
        columns = [self._texts(label) for label in named]
        return {
            row: "-".join(texts[row] for texts in columns if row in texts)
            for row in self._draft.cells.entries
        }

    @cached_property
    def books(self) -> Mapping[int, str]:
        """Return 现金 or 银行 for each line that is on a cash or bank account."""
        names = self._texts(self.own_account)
        codes = self._texts(self._code_column)
        by_row = {row: money_account(names.get(row, ""), codes.get(row, "")) for row in self.accounts}
        return {row: book for row, book in by_row.items() if book}

    @cached_property
    def balance_rows(self) -> set[int]:
        """Return the lines that state a balance, such as 上月结转, and so belong to no voucher."""
        descriptions = self._texts(self._draft.in_role("lead"))
        days = self._texts(self._draft.in_role("date"))
        rows = set()
        is_balance = False
        for row in self._draft.cells.entries:
            if row in descriptions or row in days:
                is_balance = balance_role(descriptions.get(row, "")) is not None
            if is_balance:
                rows.add(row)
        return rows

    @cached_property
    def vouchers(self) -> list[list[VoucherLine]]:
        """Return the lines of each voucher: those of one number, or else those of one date that balance."""
        if not self.debits and not self.credits:
            return []
        if numbers := self._voucher_numbers():
            by_number: dict[str, list[VoucherLine]] = {}
            number = ""
            for line in self._lines():
                number = numbers.get(line.row, number)
                by_number.setdefault(number, []).append(line)
            return list(by_number.values())
        return [run for lines in self._lines_by_day() for run in balanced_runs(lines)]

    def _voucher_numbers(self) -> dict[int, str]:
        label = self._draft.in_role("voucher")
        if label is None:
            return {}
        numbers = dict(self._texts(label))
        for row in numbers:
            if joined := self._draft.plan.cells.get((row, label.column)):
                numbers[row] = joined.text
        return numbers

    def _lines_by_day(self) -> list[list[VoucherLine]]:
        days = self._texts(self._draft.in_role("date"))
        groups: list[list[VoucherLine]] = [[]]
        day = ""
        for line in self._lines():
            if days.get(line.row, day) != day:
                day = days[line.row]
                groups.append([])
            groups[-1].append(line)
        return groups

    def _lines(self) -> Iterator[VoucherLine]:
        for row in self._draft.cells.entries:
            debit = self.debits.get(row, _ZERO)
            credit = self.credits.get(row, _ZERO)
            if (debit or credit) and row not in self.balance_rows:
                book = self.books.get(row, "")
                account = CHART_NAMES[book] if book else self.accounts[row]
                yield VoucherLine(
                    row=row,
                    debit=debit,
                    credit=credit,
                    account=account,
                    title=self._title(account),
                    book=book,
                    is_plain=self._is_plain(row),
                )

    def _title(self, account: str) -> str:
        field = self._draft.vocabulary.schema.chart_field
        return public_title(account, field, among_accounts=True) if field and account else account

    def _is_plain(self, row: int) -> bool:
        grid = self._draft.grid
        for label in self.amount_columns:
            if (row, label.column) in grid.red or any(map(str.isalpha, grid.rows[row][label.column].text)):
                return False
        return True

    def _texts(self, label: HeadingLabel | None) -> Mapping[int, str]:
        return self._draft.cells.texts(label) if label else {}


def has_both_sides(voucher: Sequence[VoucherLine]) -> bool:
    """Return whether a voucher has a line on each side."""
    has_debit = any(line.net > 0 for line in voucher)
    return has_debit and any(line.net < 0 for line in voucher)
