"""Compares the balances and totals that a sheet states outside its data rows with the finished ledger.

A *claim* is such a figure, and a *series* the key of one account.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import Any

from generator.core.values.item import TableSchema
from generator.read.formats.cells.row_words import Role, may_combine_accounts
from generator.read.grids.answers import Series
from generator.read.grids.cell_findings import CellFinding, FindingFactory, answer_address
from generator.read.grids.row_data.book_balances import by_account
from generator.read.grids.row_data.claim import Claim
from generator.read.grids.row_data.figure_line import GROSS, NET
from generator.read.grids.row_data.row_records import Record
from generator.read.grids.schema_roles import account_columns, ledger_sides
from generator.read.grids.sums.likely_typo import with_likely_row

_ZERO = Decimal(0)


class LedgerClaims:
    """Checks stated totals and balances against a ledger in which every record has a balance.

    ``last`` are the previous period's closing balances, by account.
    """

    def __init__(
        self,
        records: Sequence[Record],
        claims: Sequence[Claim],
        schema: TableSchema,
        opening: Decimal | None,
        last: Mapping[Series, Decimal],
    ) -> None:
        sides = ledger_sides(schema)
        assert sides is not None
        self._records = records
        self._claims = claims
        self._opening = opening
        self._sides = sides
        self._balance = schema.name_of("balance") or ""
        names = account_columns(schema)
        self._accounts = by_account(records)
        self._account_names = {
            str(word) for name in names for word in schema.field_named(name).constraints.get("enum", ())
        }
        self._continued = {
            series for series in self._accounts if last.get(series) == self._opening_balance(series)
        }
        self._opened = set(self._continued)
        self._closed: set[Series] = set()
        self._closed_alone: set[Series] = set()
        self._summed: set[tuple[Series, str]] = set()

    @property
    def states_closing(self) -> bool:
        """Return whether each account's closing balance is in its last row, or in a claim checked so far."""
        return all(series in self._closed or rows[-1].has_balance for series, rows in self._accounts.items())

    def with_stated_closings(self) -> tuple[Record, ...]:
        """Return the records, marking each account's last one if a checked claim gives its balance."""
        closing_rows = {id(self._accounts[series][-1]) for series in self._closed_alone}
        return tuple(
            replace(record, has_stated_closing=True) if id(record) in closing_rows else record
            for record in self._records
        )

    def _opening_balance(self, series: Series) -> Decimal:
        return self._accounts[series][0].balance_before or _ZERO

    def _closing_balance(self, series: Series) -> Decimal:
        return self._accounts[series][-1].balance or _ZERO

    def _sum(self, series: Series, field: str) -> Decimal:
        # The factors of income and expense. For a single side, the other's factor is 0.
        signs = {NET: (1, -1), GROSS: (1, 1)}.get(field) or tuple(int(field == side) for side in self._sides)
        total = _ZERO
        for sign, side in zip(signs, self._sides, strict=True):
            for record in self._accounts[series]:
                total += sign * record.amount(side)
        return total

    def _scopes(self, claim: Claim) -> list[list[Series]]:
        """Return the sets of accounts that a stated total or balance may refer to, likeliest first."""
        named = {word for word in self._account_names if word in claim.label}
        fitting = [series for series in self._accounts if named <= set(series)]
        if (len(named) > 1 and not fitting) or self._is_combined_balance(claim, fitting):
            # The label names several accounts, as in "cash and bank deposits".
            fitting = list(self._accounts)
        candidates = [
            series
            for series in fitting
            if any(
                (record.file, record.sheet) == (claim.file, claim.sheet) for record in self._accounts[series]
            )
        ]
        stated = list(filter(claim.may_refer_to, candidates)) or candidates
        # A row that names a book may still give the sum of all books, but never the figure of another book.
        return [scope for scope in (stated, candidates, fitting, *([series] for series in stated)) if scope]

    def _is_combined_balance(self, claim: Claim, named: Sequence[Series]) -> bool:
        """Return whether a stated balance covers all accounts, and not only the ``named`` ones.

        A label may list an account under a name that we do not know, so the nearer sum decides.
        """
        is_balance = claim.role in (Role.OPENING, Role.CLOSING, Role.BALANCE)
        if not named or not is_balance or not may_combine_accounts(claim.label):
            return False
        balance_of = self._opening_balance if claim.role is Role.OPENING else self._closing_balance
        gap_to_all = abs(claim.amount - sum(map(balance_of, self._accounts), _ZERO))
        gap_to_named = abs(claim.amount - sum(map(balance_of, named), _ZERO))
        return gap_to_all < gap_to_named

    def check(self, claim: Claim) -> Iterator[CellFinding]:
        """Yield a finding if a stated total or balance is wrong. Otherwise record what it confirms.

        A number that a note only mentions is reported only if it is within 10% of a total or the closing
        balance. A number about an account that the ledger lacks is ignored.
        """
        scopes = self._scopes(claim)
        if (
            not scopes
            or any(self._matches(claim, scope) for scope in scopes)
            or self._matches_running_balance(claim)
        ):
            return
        # Passing ``bool`` treats every text as personal, so that no cell is quoted.
        reporter = FindingFactory(claim.file, claim.sheet, bool)
        if claim.is_aside and not self._is_near(claim, scopes[0]):
            return
        if claim.role is None:
            location = answer_address(claim.sheet, claim.row, claim.column)
            yield reporter.finding("sheet-figure-unplaced", claim.row, claim.column, cell=location)
            return
        scope = scopes[0]
        opening = sum(map(self._opening_balance, scope), _ZERO)
        message_args: dict[str, Any] = {"word": claim.word, "stated": f"{claim.amount:f}"}
        if claim.role is Role.OPENING:
            yield reporter.finding(
                "sheet-opening-differs", claim.row, claim.column, counted=opening, **message_args
            )
            return
        records = [record for series in scope for record in self._accounts[series]]
        if claim.after is not None:
            records = [record for record in records if record.row <= claim.after] or records
        if claim.field in self._sides:
            amounts = [(record.row, record.amount(claim.field)) for record in records]
            code = "sheet-total"
            opening = _ZERO
        else:
            amounts = [(record.row, record.net_amount) for record in records]
            code = "sheet-total-balance"
            opening = opening if claim.role is not Role.TOTAL else _ZERO
        counted = opening + sum((amount for _row, amount in amounts), _ZERO)
        if counted == claim.amount and claim.role is Role.CLOSING and claim.after is None:
            # The closing balance is right and a row's balance is wrong, which the running balance reports.
            return
        column = claim.field if claim.field in self._sides else self._balance
        finding = reporter.finding(
            code, claim.row, claim.column, under=column, column=column, counted=counted, **message_args
        )
        yield with_likely_row(finding, claim.amount - counted, amounts)

    def _is_near(self, claim: Claim, scope: Sequence[Series]) -> bool:
        """Return whether a number is within 10% of the closing balance or a total, and equals no row."""
        if any(abs(record.net_amount) == claim.amount for record in self._records):
            return False
        sums = [sum((self._sum(series, field) for series in scope), _ZERO) for field in (*self._sides, NET)]
        sums.append(sum(map(self._closing_balance, scope), _ZERO))
        return any(0 < 10 * abs(abs(total) - claim.amount) < abs(total) for total in sums)

    def _matches(self, claim: Claim, scope: Sequence[Series]) -> bool:
        role = claim.role
        if role in (Role.CLOSING, Role.BALANCE, None) and claim.amount == sum(
            map(self._closing_balance, scope), _ZERO
        ):
            self._closed.update(scope if role else ())
            self._closed_alone.update(scope if role and len(scope) == 1 else ())
            return True
        if role in (Role.OPENING, Role.BALANCE, None) and claim.amount == sum(
            map(self._opening_balance, scope), _ZERO
        ):
            self._opened.update(scope)
            return True
        fields: tuple[str, ...] = ()
        if claim.field:
            fields = (claim.field,)
        elif role is None:
            fields = (*self._sides, NET)
        # On a sheet without an opening balance, 本月结余 (this month's balance) may mean income minus
        # expense.
        if role in (Role.CLOSING, Role.BALANCE) and self._may_be_net(claim, scope):
            fields = (NET,)
        for field in fields:
            if claim.amount == sum((self._sum(series, field) for series in scope), _ZERO):
                proved = self._sides if field == NET else (field,)
                self._summed.update((series, side) for series in scope for side in proved if role)
                return True
        return False

    def _may_be_net(self, claim: Claim, scope: Sequence[Series]) -> bool:
        records = [record for series in scope for record in self._accounts[series]]
        closing = sum(map(self._closing_balance, scope), _ZERO)
        is_closed = records[-1].has_balance and not records[-1].is_opening
        is_closed |= any(other.amount == closing for other in self._claims if other is not claim)
        if is_closed:
            return True
        return self._opening is None and not any(record.has_balance for record in records)

    def _matches_running_balance(self, claim: Claim) -> bool:
        """Return whether a stated balance equals the running balance at its row, or the balances' sum.

        The sum is that of the whole balance column. Only a figure labelled as a closing balance can match.
        """
        if claim.role is not Role.CLOSING:
            return False
        records = [
            record for record in self._records if (record.file, record.sheet) == (claim.file, claim.sheet)
        ]
        if claim.after is not None:
            next_row = min((record.row for record in records if record.row > claim.row), default=None)
            neighbours = (record for record in records if record.row in (claim.after, next_row))
            if any(record.balance == claim.amount for record in neighbours):
                return True
        elif records and claim.row < min(record.row for record in records):
            return claim.amount == records[0].balance_before
        stated = [record.balance or _ZERO for record in records if record.has_balance]
        return len(stated) > 1 and claim.amount == sum(stated)
