"""The rows of a ledger that state a balance and move no money."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from decimal import Decimal

from generator._internal.formats.cells.amounts import is_plain_decimal
from generator._internal.formats.cells.normalise_label import normalise_label
from generator._internal.formats.cells.row_words import Role, balance_role
from generator._internal.model.item import TableSchema
from generator._internal.model.period import Period
from generator._internal.model.table import ZERO

Columns = Mapping[str, list[str]]


def figure(text: str) -> Decimal:
    """Return the number in a respelt cell; zero for an empty or unreadable one."""
    return Decimal(text) if is_plain_decimal(text) else ZERO


def _eve_of(period: Period) -> str:
    return (period.start - timedelta(days=1)).isoformat()


class Ledger:
    """The columns of a ledger by their roles, which it edits in place."""

    def __init__(self, columns: Columns, schema: TableSchema, count: int) -> None:
        self.income, self.expense, self.balance, self.lead, self.category, self.date = (
            columns.get(schema.name_of(role) or "") or [""] * count
            for role in ("income", "expense", "balance", "lead", "category", "date")
        )
        by = [columns[name] for name in schema.rows.accounts or () if name in columns]
        self._accounts = list(zip(*by, strict=True)) if by else [()] * count
        self._opening_words = schema.rows.openings
        self._closings: dict[tuple[str, ...], Decimal | None] = {}
        self._last = -1
        # What the file has under income as an opening balance; its total may count that in.
        self.opened_as_income = ZERO

    def role_of(self, row: int) -> Role | None:
        """Return whether a row is called an opening or a closing balance; its category counts first."""
        if self.category[row]:
            return Role.OPENING if self.category[row] in self._opening_words else None
        return balance_role(normalise_label(self.lead[row] or self.date[row]))

    def settle_openings(self, period: Period | None, *, has_balances: bool) -> None:
        """Write each opening balance as records do: dated, with its category, and under the balance."""
        begun: set[tuple[str, ...]] = set()
        for row, account in enumerate(self._accounts):
            role = self.role_of(row)
            is_first = account not in begun and (any(account) or not begun)
            begun.add(account)
            only_states = self.balance[row] and not (
                self.income[row] or self.expense[row] or self.category[row]
            )
            if role is not Role.OPENING and not (is_first and (role is Role.BALANCE or only_states)):
                continue
            amount = figure(self.income[row]) - figure(self.expense[row])
            is_misplaced = not (self.category[row] and has_balances) and bool(self.income[row] or amount)
            is_readable = all(is_plain_decimal(side[row] or "0") for side in (self.income, self.expense))
            if (
                is_misplaced
                and is_readable
                and (not self.balance[row] or figure(self.balance[row]) == amount)
            ):
                self.opened_as_income += figure(self.income[row])
                self.balance[row], self.income[row], self.expense[row] = str(amount), "", ""
            is_stated = bool(self.category[row])
            self.category[row] = self.category[row] or "".join(self._opening_words[:1])
            if role and not self.lead[row] and not self.date[row][:1].isdecimal():
                self.lead[row], self.date[row] = self.date[row], ""
            if period is not None and self.date[row] in ("", *([] if is_stated else [_eve_of(period)])):
                self.date[row] = period.start.isoformat()

    @property
    def has_signed_expenses(self) -> bool:
        """Return whether all of several expenses are negative, as a bank may write them."""
        amounts = list(filter(None, map(figure, self.expense)))
        return len(amounts) > 1 and max(amounts) < 0

    def enter(self, row: int) -> None:
        """Carry the balance of an account over its next entry."""
        account, self._last = self._accounts[row], row
        before = self._closings.get(account)
        moved = None if before is None else before + figure(self.income[row]) - figure(self.expense[row])
        self._closings[account] = figure(self.balance[row]) if self.balance[row] else moved

    def closing_against(self, stated: str) -> Decimal | None:
        """Return the balance so far that ``stated`` is to equal: one account's, or that of all.

        Where the opening is last period's, the figure goes into the last entry, to be checked there. None if
        that cannot be done.
        """
        closings = list(self._closings.values())
        if closings == [None]:
            self.balance[self._last] = stated
            self.enter(self._last)
            return figure(stated)
        if figure(stated) in closings:
            return figure(stated)
        return None if None in closings else sum(filter(None, closings), ZERO)
