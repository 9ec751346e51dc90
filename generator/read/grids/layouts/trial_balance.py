"""Reads the cash and bank balances of a trial balance (科目余额表), and nothing else in it.

A trial balance has a row for each account and sub-account, with its opening and its closing balance.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from typing import NamedTuple

from generator.core.config.catalogue.chart import read_title
from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.amounts import is_nothing
from generator.read.formats.cells.grid import Cell, Grid
from generator.read.formats.cells.header_names import DEBIT
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.units import money_factor
from generator.read.formats.money.stated_money import stated_factor
from generator.read.grids.columns.column_contents import figure_in
from generator.read.grids.columns.single_amount import CREDIT
from generator.read.grids.columns.vouchers.money_accounts import CHART_NAMES, money_account
from generator.read.grids.heading.header_rows import Heading, HeadingLabel, heading_at
from generator.read.grids.heading.row_kinds import total_word
from generator.read.grids.heading.split_tables import row_texts

_CLOSING = lazy_regex(r"[期月季年]\s*末")
_OPENING = lazy_regex("[期月季]初|上[期月季]")
_YEAR_OPENING = lazy_regex("年初")
_OF_ENTRIES = lazy_regex("日期|摘要")
_NOT_YUAN = lazy_regex("数量|单价|外币|原币")
_CODE = lazy_regex("编码|代码|编号")
_DIRECTION = lazy_regex("方向|借[/或]?贷")
_TITLE = lazy_regex("余额表|试算")
_HEAD_ROWS = 12
_DEEPEST_HEADING = 3


class StatedBalance(NamedTuple):
    """A balance and its cell, counted from 0. ``amount`` is None if the cell is not a number."""

    row: int
    column: int
    amount: Decimal | None


class MoneyBalances(NamedTuple):
    """The balances of all cash, or of all bank deposits. ``account`` is 现金 or 银行."""

    account: str
    opening: StatedBalance
    closing: StatedBalance


class TrialBalance(NamedTuple):
    """What is read of a trial balance. With ``opens_year``, its openings are those of 1 January."""

    heading: Heading
    titles: Sequence[str]
    balances: Sequence[MoneyBalances]
    opens_year: bool


def may_be_trial_balance(text: str) -> bool:
    """Return whether a text has the headings of accounts and of closing balances."""
    return "科目" in text and _CLOSING.search(text) is not None


def read_trial_balance(grid: Grid) -> TrialBalance | None:
    """Return the trial balance on a sheet; None if the sheet is something else."""
    heading = _find_heading(grid)
    if heading is None or any(map(_OF_ENTRIES.search, heading.texts)):
        return None
    titles = [text for row in range(heading.row) for text in row_texts(grid, row)]
    words = "".join(heading.texts)
    has_sides = (DEBIT in words and CREDIT in words) or _DIRECTION.search(words)
    if not has_sides and not _TITLE.search(normalise_label("".join(titles))):
        return None
    of_period = [label for label in heading.labels if _OPENING.search(label.text)]
    opening = of_period or [label for label in heading.labels if _YEAR_OPENING.search(label.text)]
    closing = [label for label in heading.labels if _CLOSING.search(label.text) and label not in opening]
    accounts = [label for label in heading.labels if "科目" in label.text]
    if not _amount_columns(opening) or not _amount_columns(closing):
        return None
    sheet = _Sheet(grid, heading, accounts, titles)
    balances = list(sheet.money_balances(opening, closing))
    return TrialBalance(heading, titles, balances, not of_period) if balances else None


def _find_heading(grid: Grid) -> Heading | None:
    for row in range(min(len(grid.rows), _HEAD_ROWS)):
        texts = [normalise_label(text) for text in row_texts(grid, row)]
        if may_be_trial_balance(" ".join(texts)):
            depth = 1
            while depth < _DEEPEST_HEADING and _continues_heading(grid, row + depth):
                depth += 1
            return heading_at(grid, row, depth)
    return None


def _continues_heading(grid: Grid, row: int) -> bool:
    """Return whether a row has only further headings, such as 借方 and 贷方, and names no account."""
    texts = row_texts(grid, row) if row < len(grid.rows) else []
    has_digits = any(char.isdigit() for text in texts for char in text)
    return len(texts) > 1 and not has_digits and not any(map(read_title, texts))


def _amount_columns(labels: Sequence[HeadingLabel]) -> list[HeadingLabel]:
    return [
        label for label in labels if not _DIRECTION.search(label.text) and not _NOT_YUAN.search(label.text)
    ]


class _Sheet:
    """The rows of a trial balance."""

    def __init__(
        self, grid: Grid, heading: Heading, accounts: Sequence[HeadingLabel], titles: Sequence[str]
    ) -> None:
        self._grid = grid
        self._heading = heading
        self._codes = [label for label in accounts if _CODE.search(label.text)]
        self._names = [label for label in accounts if label not in self._codes]
        self._factor = next(filter(None, map(stated_factor, titles)), Decimal(1))

    def money_balances(
        self, opening: Sequence[HeadingLabel], closing: Sequence[HeadingLabel]
    ) -> Iterator[MoneyBalances]:
        """Yield the balances of cash and of bank deposits, from the columns ``opening`` and ``closing``."""
        for account in CHART_NAMES:
            rows = self._top_rows(account)
            if not rows:
                continue
            sides = [[self._balance(row, labels) for row in rows] for labels in (opening, closing)]
            # Sub-accounts that only repeat their account's name are known by adding up to its row.
            if len(rows) > 1 and all(first.amount == _total(rest).amount for first, *rest in sides):
                sides = [balances[:1] for balances in sides]
            yield MoneyBalances(account, *map(_total, sides))

    def _top_rows(self, account: str) -> list[int]:
        """Return the row of an account, or else those of its sub-accounts at the highest level."""
        levels = {}
        for row in range(self._heading.row + self._heading.depth, len(self._grid.rows)):
            name = self._text(row, self._names)
            code = self._text(row, self._codes)
            if money_account(name, code) == account and not total_word(self._grid.rows[row]):
                title = read_title(name)
                digits = sum(map(str.isdigit, code))
                levels[row] = (digits, len(title.sub_accounts) if title else 1)
        top = min(levels.values(), default=None)
        return [row for row, level in levels.items() if level == top]

    def _text(self, row: int, labels: Sequence[HeadingLabel]) -> str:
        texts = (normalise_label(self._grid.rows[row][label.column].text) for label in labels)
        return "-".join(filter(None, texts))

    def _balance(self, row: int, labels: Sequence[HeadingLabel]) -> StatedBalance:
        """Return a row's debit less its credit in the columns of one balance."""
        cells = self._grid.rows[row]
        columns = _amount_columns(labels)
        total = Decimal(0)
        for label in columns:
            cell = cells[label.column]
            if cell.is_blank or is_nothing(cell.text):
                continue
            factor = money_factor(label.unit)
            figure = figure_in(cell, factor or self._factor)
            if figure is None:
                return StatedBalance(row, label.column, None)
            total += -figure if self._is_credit(label, cells) else figure
        return StatedBalance(row, columns[0].column, total)

    def _is_credit(self, label: HeadingLabel, cells: Sequence[Cell]) -> bool:
        """Return whether an amount is a credit, by its heading or by a direction on its left."""
        if CREDIT in label.text or DEBIT in label.text:
            return CREDIT in label.text
        return label.column > 0 and normalise_label(cells[label.column - 1].text) == CREDIT


def _total(balances: Sequence[StatedBalance]) -> StatedBalance:
    """Return the sum of ``balances`` at the cell of the first, or the first one that is not a number."""
    total = Decimal(0)
    for balance in balances:
        if balance.amount is None:
            return balance
        total += balance.amount
    return StatedBalance(balances[0].row, balances[0].column, total)
