"""Reconciles a finished table with the balances in its sheets, and reports what is confirmed.

A *draft* is a parsed table that is not written yet, and a *claim* a balance or total that its sheet states. A
*series* is the key of one account in a ledger, whose ``sides`` are its income and expense columns. A
*witness* is the kind of independent figure that confirms the amounts.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import Any

from generator._internal.checks.arithmetic.balances import PeriodBalance, RunningBalance
from generator._internal.checks.arithmetic.totals import Total
from generator._internal.formats.cells.row_words import Role
from generator._internal.importer.prove.verdict import TableSums, TableVerdict, Witness
from generator._internal.importer.recognise.last_balances import Closings, series_columns
from generator._internal.importer.recognise.meanings.debt_sides import side_of_debt
from generator._internal.importer.recognise.parsed_table import ParsedTable
from generator._internal.messages import _
from generator._internal.tables.answers import Series
from generator._internal.tables.cell_findings import CellFinding, FindingFactory, answer_address
from generator._internal.tables.rows.figure_line import GROSS, NET
from generator._internal.tables.rows.row_records import Record
from generator._internal.tables.schema_roles import added_up, ledger_sides, money_names
from generator._internal.tables.sums.claim import Claim
from generator._internal.tables.sums.likely_typo import with_likely_row

_ZERO = Decimal(0)


def prove_table(draft: ParsedTable, closings: Closings) -> tuple[ParsedTable, TableVerdict]:
    """Return ``draft`` with a finding for each stated figure that does not hold, and its verdict."""
    if not draft.records:
        return draft, TableVerdict()
    reporter = FindingFactory(draft.records[0].file, draft.sheet, bool)
    findings = [reporter.finding("sheet-unit-applied", unit=draft.unit)] if draft.unit else []
    if draft.ends_early is not None and not draft.parts:
        findings.append(reporter.finding("sheet-half", draft.ends_early))
    draft = replace(draft, findings=(*draft.findings, *findings))
    if not draft.is_sound:
        return draft, TableVerdict()
    sides, balance = ledger_sides(draft.item.schema), draft.item.schema.name_of("balance")
    if sides is None or balance is None:
        return replace(draft, findings=(*draft.findings, *_wrong_counts(draft))), _list_verdict(draft)
    if not all(record.cells[balance] for record in draft.records):
        return draft, TableVerdict()
    ledger = _LedgerProof(draft, sides, balance, closings(draft.village, draft.item, draft.period))
    findings = [finding for claim in draft.claims for finding in ledger.check(claim)]
    draft = replace(draft, findings=(*draft.findings, *findings))
    if draft.item.schema.field_named(balance).unit != "元":
        return draft, TableVerdict()
    return draft, TableVerdict(
        tuple(ledger.tallies()), wants_figure=True, guessed=_guessed_sums(draft, sides)
    )


def with_guesses_of(verdict: TableVerdict, draft: ParsedTable) -> TableVerdict:
    """Return ``verdict`` with the guessed categories that ``draft`` has now."""
    sides = ledger_sides(draft.item.schema)
    return replace(verdict, guessed=_guessed_sums(draft, sides)) if verdict.guessed and sides else verdict


def _guessed_sums(draft: ParsedTable, sides: tuple[str, str]) -> tuple[tuple[str, Decimal], ...]:
    kind, sums = draft.item.schema.name_of("category") or "", defaultdict[str, Decimal](Decimal)
    for record in draft.records:
        if kind in record.inferred and not record.is_opening:
            sums[record.cells[kind]] += _amount(record, sides[0]) + _amount(record, sides[1])
    return tuple(sorted(sums.items(), key=lambda entry: -entry[1]))


def _wrong_counts(draft: ParsedTable) -> Iterator[CellFinding]:
    """Yield a finding for each number of households that is not that of the rows, which pages count."""
    for claim in draft.claims:
        if claim.amount != len(draft.records):
            message_args: dict[str, Any] = {"stated": claim.amount, "counted": len(draft.records)}
            location = answer_address(claim.sheet, claim.row, claim.column)
            reporter = FindingFactory(claim.file, claim.sheet, bool)
            yield reporter.finding("sheet-households", claim.row, claim.column, cell=location, **message_args)


def _list_verdict(draft: ParsedTable) -> TableVerdict:
    item, fields = draft.item, added_up(draft.item.schema)
    if not fields or fields[0].unit != "元" or item.has_check(Total) or item.has_check(PeriodBalance):
        return TableVerdict()
    names = money_names(item.schema)
    filled = [name for name in names if any(record.cells[name] for record in draft.records)]
    if not filled:
        return TableVerdict()
    closing = item.schema.name_of("closing")
    main = closing if closing in filled else filled[0]
    # What the village is owed and what it owes make no sum together.
    kind, sides = item.schema.name_of("category") or "", defaultdict[str, list[Record]](list)
    for record in draft.records:
        sides[side_of_debt(record.cells.get(kind, ""))].append(record)
    tallies = []
    for side, records in sides.items():
        with_money = [record for record in records if any(_amount(record, name) for name in names)]
        is_summed = bool(with_money) and all(record.is_summed for record in with_money)
        tallies.append(
            TableSums(
                tuple(filter(None, (side, main if len(names) > 1 else ""))),
                sum((_amount(record, main) for record in records), _ZERO),
                incomes=len(records),
                witnesses=(Witness.TOTALS,) if is_summed else (),
                counts=_("户") if item.schema.name_of("person") else _("行"),
            )
        )
    return TableVerdict(tuple(tallies), wants_figure=item.layout == "list")


def _amount(record: Record, name: str) -> Decimal:
    return Decimal(record.cells[name] or 0)


class _LedgerProof:
    """The accounts of one ledger, and which of their entries lie between two independent figures."""

    def __init__(
        self, draft: ParsedTable, sides: tuple[str, str], balance: str, last: Mapping[Series, Decimal]
    ) -> None:
        self._draft, self._sides, self._balance = draft, sides, balance
        names = series_columns(draft.item)
        self._accounts: dict[Series, list[Record]] = {}
        for record in draft.records:
            self._accounts.setdefault(tuple(record.cells[name] for name in names), []).append(record)
        self._account_names = {
            str(word)
            for name in names
            for word in draft.item.schema.field_named(name).constraints.get("enum", ())
        }
        self._continued = {
            series for series in self._accounts if last.get(series) == self._opening_balance(series)
        }
        self._opened = set(self._continued)
        self._closed: set[Series] = set()
        self._summed: set[tuple[Series, str]] = set()

    def _flow(self, record: Record) -> Decimal:
        return _amount(record, self._sides[0]) - _amount(record, self._sides[1])

    def _opening_balance(self, series: Series) -> Decimal:
        first = self._accounts[series][0]
        return _amount(first, self._balance) - self._flow(first)

    def _closing_balance(self, series: Series) -> Decimal:
        return _amount(self._accounts[series][-1], self._balance)

    def _sum(self, series: Series, field: str) -> Decimal:
        signs = {NET: (1, -1), GROSS: (1, 1)}.get(field) or tuple(int(field == side) for side in self._sides)
        return sum(
            (
                sign * _amount(r, side)
                for sign, side in zip(signs, self._sides, strict=True)
                for r in self._accounts[series]
            ),
            _ZERO,
        )

    def _scopes(self, claim: Claim) -> list[list[Series]]:
        """Return the sets of accounts that a claim may be about, the likeliest first."""
        named = {word for word in self._account_names if word in claim.label}
        fitting = [series for series in self._accounts if named <= set(series)]
        if len(named) > 1 and not fitting:
            fitting = list(self._accounts)  # 现金及银行存款
        candidates = [
            series
            for series in fitting
            if any((r.file, r.sheet) == (claim.file, claim.sheet) for r in self._accounts[series])
        ]
        return [scope for scope in (candidates, fitting, *([series] for series in candidates)) if scope]

    def check(self, claim: Claim) -> Iterator[CellFinding]:
        """Record what a correct claim confirms, or yield a finding for an incorrect one."""
        scopes = self._scopes(claim)
        if (
            not scopes
            or any(self._matches(claim, scope) for scope in scopes)
            or self._matches_running_balance(claim)
        ):
            return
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
            amounts = [(record.row, _amount(record, claim.field)) for record in records]
            code, opening = "sheet-total", _ZERO
        else:
            amounts = [(record.row, self._flow(record)) for record in records]
            code, opening = "sheet-total-balance", opening if claim.role is not Role.TOTAL else _ZERO
        counted = opening + sum((amount for _row, amount in amounts), _ZERO)
        column = claim.field if claim.field in self._sides else self._balance
        finding = reporter.finding(
            code, claim.row, claim.column, under=column, column=column, counted=counted, **message_args
        )
        yield with_likely_row(finding, claim.amount - counted, amounts)

    def _is_near(self, claim: Claim, scope: Sequence[Series]) -> bool:
        """Return whether a figure that is no entry's is within a tenth of the closing or of a sum."""
        if any(abs(self._flow(record)) == claim.amount for record in self._draft.records):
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
            return True
        if role in (Role.OPENING, Role.BALANCE, None) and claim.amount == sum(
            map(self._opening_balance, scope), _ZERO
        ):
            self._opened.update(scope)
            return True
        fields = (claim.field,) if claim.field else (*self._sides, NET) if role is None else ()
        # Where a sheet brings nothing forward, its 本月结余 may be the month's income less its expense.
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
        is_closed |= any(other.amount == closing for other in self._draft.claims if other is not claim)
        return is_closed or (self._draft.opening is None and not any(r.has_balance for r in records))

    def _matches_running_balance(self, claim: Claim) -> bool:
        """Return whether a claim states the balance where it stands, or adds up the column of balances."""
        if claim.role is not Role.CLOSING:
            return False
        sheet_records = [r for r in self._draft.records if (r.file, r.sheet) == (claim.file, claim.sheet)]
        adjacent_rows = (
            {claim.after, min((r.row for r in sheet_records if r.row > claim.row), default=None)}
            if claim.after is not None
            else ()
        )
        if any(r.row in adjacent_rows and _amount(r, self._balance) == claim.amount for r in sheet_records):
            return True
        if claim.after is None and sheet_records and claim.row < min(r.row for r in sheet_records):
            return claim.amount == _amount(sheet_records[0], self._balance) - self._flow(sheet_records[0])
        return claim.amount == sum((_amount(r, self._balance) for r in sheet_records if r.has_balance), _ZERO)

    def tallies(self) -> Iterator[TableSums]:
        """Yield the sums of each account, with what proves all its entries."""
        for series, records in self._accounts.items():
            income, expense = ([a for r in records if (a := _amount(r, side))] for side in self._sides)
            witnesses = self._witnesses(series)
            has_unconfirmed_opening = bool(witnesses) and not self._is_opening_proved(series)
            yield TableSums(
                series,
                self._closing_balance(series),
                self._opening_balance(series),
                sum(income, _ZERO),
                len(income),
                sum(expense, _ZERO),
                len(expense),
                () if has_unconfirmed_opening else witnesses,
                transfers=self._transfers(records),
                has_lone_opening=has_unconfirmed_opening,
                defaults=self._draft.item.schema.unnamed_book,
            )

    def _transfers(self, records: Sequence[Record]) -> tuple[Decimal, Decimal]:
        kinds = self._draft.item.rules(RunningBalance)[0].transfers
        moved = [r for r in records if any(r.cells[name] in words for name, words in kinds.items())]
        income, expense = (sum((_amount(r, side) for r in moved), _ZERO) for side in self._sides)
        return income, expense

    def _is_opening_proved(self, series: Series) -> bool:
        """Return whether a second balance confirms the opening's sign and size; no total can."""
        is_followed = any(r.has_balance and not r.is_opening for r in self._accounts[series])
        return is_followed or series in self._continued | self._closed or not self._opening_balance(series)

    def _witnesses(self, series: Series) -> tuple[Witness, ...]:
        records = self._accounts[series]
        stated = [index for index, record in enumerate(records) if record.has_balance]
        first = -1 if series in self._opened else min(stated, default=len(records))
        last = len(records) if series in self._closed else max(stated, default=-1)
        by_balance, by_totals = [], []
        for index, record in enumerate(records):
            sides = [side for side in self._sides if _amount(record, side)]
            if sides:
                by_balance.append(first < index <= last)
                by_totals.append(record.is_summed or all((series, side) in self._summed for side in sides))
        if not by_balance:
            return (Witness.BALANCE,) if series in self._closed or (stated and series in self._opened) else ()
        if not all(map(any, zip(by_balance, by_totals, strict=True))):
            return ()
        proofs = ((Witness.TOTALS, by_totals), (Witness.BALANCE, by_balance))
        return tuple(witness for witness, proved in proofs if all(proved)) or (
            Witness.TOTALS,
            Witness.BALANCE,
        )
