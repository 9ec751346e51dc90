"""Opens and proves the imported ledgers with the trial balances (科目余额表) that came with them.

A *draft* is a parsed table that is not written yet; ``drafts`` lists each with the name of its file. A
trial balance has one figure for all cash and one for all bank deposits. A *pool* is such a figure together
with the books of the ledger that it covers.

A *book* is one account of one owner: ``record.book[0]`` is the owner, and ``record.book[-1]`` the account.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal

from generator.core.language import _
from generator.core.values.book_kinds import (
    AccountKind,
    OwnerKind,
    account_kind,
    owner_identity,
    owner_kind,
)
from generator.core.values.finding import Finding, Place, Severity
from generator.core.values.resource import Package
from generator.core.values.running_balance import filled_balances
from generator.core.values.village import Village
from generator.importer.recognise.opening_rows import with_balance, with_opening_rows
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.recognise.trial_sheets import TrialSheet
from generator.read.folders.find_files import LEDGER
from generator.read.formats.cells.row_words import Role
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.columns.vouchers.money_accounts import CHART_NAMES
from generator.read.grids.layouts.trial_balance import MoneyBalances, StatedBalance
from generator.read.grids.row_data.book_balances import fill_balances
from generator.read.grids.row_data.claim import Claim
from generator.read.grids.row_data.row_records import Record

Found = list[tuple[str, ParsedTable]]
_ZERO = Decimal(0)


@dataclass(frozen=True, slots=True)
class _Pool:
    """The ``balances`` of a trial balance, and the rows that they cover, by the name of their account."""

    balances: Sequence[MoneyBalances]
    books: dict[str, list[Record]]

    @property
    def opening(self) -> Decimal:
        """Return the stated opening balance."""
        return sum((balance.opening.amount or _ZERO for balance in self.balances), _ZERO)

    @property
    def closing(self) -> Decimal:
        """Return the stated closing balance."""
        return sum((balance.closing.amount or _ZERO for balance in self.balances), _ZERO)

    @property
    def name(self) -> str:
        """Return what the chart calls the accounts."""
        return "+".join(CHART_NAMES[balance.account] for balance in self.balances)


def with_trial_openings(drafts: Found, sheets: Sequence[TrialSheet]) -> Found:
    """Return the drafts, with an opening row for each book to which only a trial balance gives one."""
    drafts = list(drafts)
    for sheet in sheets:
        _CoveredLedger(sheet, drafts).open_books()
    return drafts


def proved_by_trials(
    drafts: Found, sheets: Sequence[TrialSheet]
) -> tuple[Found, list[tuple[str, CellFinding]]]:
    """Compare the joined drafts with the trial balances.

    Return the drafts with their findings and stated closings, and the errors of trial balances that came
    without a ledger.
    """
    drafts = list(drafts)
    unused = []
    for sheet in sheets:
        ledger = _CoveredLedger(sheet, drafts)
        if ledger.drafts:
            ledger.prove()
        else:
            reason = _("no ledger of the same owner and period was imported with it")
            unused.append(
                (sheet.reporter.file, sheet.reporter.finding("trial-balance-unused", reason=reason))
            )
    return drafts, unused


def with_opening_advice(drafts: Found, read: Callable[[Village], Package]) -> Found:
    """Return the drafts, with advice for a village whose first ledger has accounts but no balance.

    Such a ledger comes from an accounting program, which also exports a trial balance.
    """
    advised = list(drafts)
    first_months: dict[Village, int] = {}
    for index, (_file, draft) in sorted(enumerate(drafts), key=lambda entry: entry[1][1].period.start):
        if draft.item.name == LEDGER:
            first_months.setdefault(draft.village, index)
    for village, index in first_months.items():
        file, draft = drafts[index]
        has_accounts = any(record.account and record.account.is_other_side for record in draft.records)
        has_balance = any(record.balance is not None for record in draft.records)
        if has_accounts and not has_balance and draft.is_sound and not read(village).of_item(LEDGER):
            first_hint = _("To publish a balance, also import the trial balance, or give the opening")
            finding = Finding.of("opening-missing", Place(file), first_hint=first_hint)
            advised[index] = (file, draft.with_finding(_as_warning(CellFinding(finding, draft.sheet))))
    return advised


class _CoveredLedger:
    """The drafts that one trial balance covers. Its methods replace these in the list of all drafts."""

    def __init__(self, sheet: TrialSheet, drafts: Found) -> None:
        self._sheet = sheet
        self._found = drafts
        indexes = _in_place_and_time(sheet, drafts)
        self._owners = _owners(sheet, [drafts[index][1] for index in indexes])
        self._indexes = [index for index in indexes if any(map(self._is_covered, drafts[index][1].records))]

    @property
    def drafts(self) -> list[ParsedTable]:
        """Return the drafts, oldest first."""
        return [self._found[index][1] for index in self._indexes]

    def open_books(self) -> None:
        """Add an opening row for each pool that is one book without a balance, or has no entries."""
        if not self._is_usable() or not self._begins_together():
            return
        openings: dict[int, list[Record]] = {}
        for pool in filter(self._needs_opening, self._pools()):
            index = self._first_draft_of(pool)
            draft = self._found[index][1]
            first_row = next(filter(self._is_covered, draft.records))
            source = with_balance(first_row, pool.opening, draft.item.schema)
            source.cells[source.ledger_columns.book[-1]] = next(iter(pool.books), pool.balances[0].account)
            openings.setdefault(index, []).append(source)
        for index, sources in openings.items():
            self._replace(index, with_opening_rows(self._found[index][1], sources))
        if len({draft.period for draft in self.drafts}) > 1 and self._ends_together():
            self._state_closing()

    def _state_closing(self) -> None:
        """Give the last month the closing of all books, which shows that months without rows were idle."""
        reporter = self._sheet.reporter
        total = sum((pool.closing for pool in self._pools()), _ZERO)
        cell = self._sheet.trial.balances[-1].closing
        claim = Claim(
            file=reporter.file,
            sheet=reporter.sheet,
            row=cell.row,
            column=cell.column,
            role=Role.CLOSING,
            amount=total,
            label="",
            word="",
        )
        last = self.drafts[-1]
        self._replace(self._indexes[-1], replace(last, claims=(*last.claims, claim)))

    def _withdraw_closing(self) -> None:
        """Remove the claim of ``_state_closing``, because the pools are compared one by one."""
        sheet_key = (self._sheet.reporter.file, self._sheet.reporter.sheet)
        for index, (_file, draft) in enumerate(self._found):
            claims = tuple(claim for claim in draft.claims if (claim.file, claim.sheet) != sheet_key)
            if claims != draft.claims:
                self._replace(index, replace(draft, claims=claims))

    def _needs_opening(self, pool: _Pool) -> bool:
        if not pool.books:
            return bool(pool.opening or pool.closing)
        rows, *others = pool.books.values()
        return not others and not self._states_balance(rows)

    def _first_draft_of(self, pool: _Pool) -> int:
        """Return the draft for a pool's opening. Cash and bank journals are not joined yet."""
        for rows in pool.books.values():
            index = self._index_of(rows[0])
            if self._found[index][1].period == self.drafts[0].period:
                return index
        return self._indexes[0]

    def prove(self) -> None:
        """Report each balance that differs from the ledger's, and keep each closing that agrees."""
        self._withdraw_closing()
        for stated in self._unreadable():
            facts = {"value": self._sheet.reporter.shown(""), "example": ""}
            self._report(self._sheet.reporter.finding("sheet-amount", stated.row, stated.column, **facts))
        if len(self._owners) > 1:
            self._report_undivided()
        if self._is_usable():
            for pool in self._pools():
                self._prove_pool(pool)

    def _prove_pool(self, pool: _Pool) -> None:
        books = list(pool.books.values())
        if any(rows[0].balance is None for rows in books):
            if len(books) == 1 and self._ends_together():
                self._keep_closing(books[0][-1], pool.closing)
            else:
                self._report_undivided()
            return
        opening_gap = pool.opening - sum((rows[0].balance_before or _ZERO for rows in books), _ZERO)
        closing_gap = pool.closing - sum(map(_closing_of, books), _ZERO)
        has_opening = self._begins_together()
        cells = pool.balances[-1]
        if has_opening and opening_gap:
            finding = self._difference(
                "sheet-opening-differs", pool, cells.opening, pool.opening, opening_gap
            )
            # An idle account, such as a fixed deposit, is in the trial balance but has no journal.
            is_idle_money = opening_gap == closing_gap > 0
            self._report(_as_warning(finding) if is_idle_money else finding)
        elif not self._ends_together():
            return
        elif closing_gap:
            self._report(
                self._difference("sheet-total-balance", pool, cells.closing, pool.closing, closing_gap)
            )
        elif len(books) == 1:
            self._keep_closing(books[0][-1], pool.closing)

    def _difference(
        self, code: str, pool: _Pool, cell: StatedBalance, stated: Decimal, gap: Decimal
    ) -> CellFinding:
        word = _("The trial balance") if code == "sheet-total-balance" else pool.name
        facts = {
            "word": word,
            "column": pool.name,
            "stated": f"{stated:.2f}",
            "counted": f"{stated - gap:.2f}",
        }
        return self._sheet.reporter.finding(code, cell.row, cell.column, under=None, **facts)

    def _keep_closing(self, last: Record, closing: Decimal) -> None:
        """Make the balance after a book's last row a stated one, from which the others follow."""
        index = self._index_of(last)
        draft = self._found[index][1]
        closed = replace(with_balance(last, closing, draft.item.schema), has_stated_closing=True)
        records = tuple(closed if record is last else record for record in draft.records)
        fill_balances([record for record in records if record.book == last.book], draft.item.schema, None)
        self._replace(index, replace(draft, records=records))

    def _report_undivided(self) -> None:
        reason = _("it does not show how its balances are divided among the ledger's books")
        first_hint = _("Give each book a first row with “Opening balance” as the description")
        finding = self._sheet.reporter.finding("trial-balance-unused", reason=reason, first_hint=first_hint)
        self._report(_as_warning(finding))

    def _report(self, finding: CellFinding) -> None:
        index = self._indexes[-1]
        self._replace(
            index, self._found[index][1].with_finding(finding._replace(file=self._sheet.reporter.file))
        )

    def _replace(self, index: int, draft: ParsedTable) -> None:
        self._found[index] = (self._found[index][0], draft)

    def _index_of(self, record: Record) -> int:
        return next(
            index
            for index in self._indexes
            if any(other is record for other in self._found[index][1].records)
        )

    def _is_covered(self, record: Record) -> bool:
        return record.book[0] in self._owners

    def _is_usable(self) -> bool:
        is_readable = not any(self._unreadable())
        return is_readable and len(self._owners) == 1 and all(draft.is_sound for draft in self.drafts)

    def _unreadable(self) -> Iterator[StatedBalance]:
        for balance in self._sheet.trial.balances:
            yield from (stated for stated in (balance.opening, balance.closing) if stated.amount is None)

    def _pools(self) -> list[_Pool]:
        """Return a pool for cash and one for the bank, or one for both if a book does not say which it is."""
        books: dict[str, list[Record]] = {}
        for draft in self.drafts:
            for record in filter(self._is_covered, draft.records):
                books.setdefault(record.book[-1], []).append(record)
        balances = self._sheet.trial.balances
        if AccountKind.UNKNOWN in map(account_kind, books):
            return [_Pool(balances, books)]
        return [
            _Pool(
                [balance],
                {name: rows for name, rows in books.items() if _is_cash(name) == _is_cash(balance.account)},
            )
            for balance in balances
        ]

    def _states_balance(self, rows: Sequence[Record]) -> bool:
        """Return whether a book's own sheet gives it a balance to start from."""
        draft = self._found[self._index_of(rows[0])][1]
        if draft.opening is not None or any(claim.role is Role.OPENING for claim in draft.claims):
            return True
        return any(record.balance is not None for record in rows)

    def _begins_together(self) -> bool:
        """Return whether the trial balance's openings are those of the ledger's first day."""
        first = self.drafts[0]
        start = self._sheet.span[0] if self._sheet.span else first.period.start
        if self._sheet.trial.opens_year and start != date(start.year, 1, 1):
            return False
        return _span(first)[0] <= start

    def _ends_together(self) -> bool:
        return self._sheet.span is None or self._sheet.span[1] <= _span(self.drafts[-1])[1]


def _in_place_and_time(sheet: TrialSheet, file_drafts: Found) -> list[int]:
    """Return the indexes of the ledgers of a trial balance's village and period, oldest first."""
    start, end = sheet.span or (date.min, date.max)
    drafts = {
        index: draft
        for index, (_file, draft) in enumerate(file_drafts)
        if draft.item.name == LEDGER
        and draft.item.schema.book_fields
        and sheet.village in (None, draft.village)
    }
    if len({draft.village for draft in drafts.values()}) > 1:
        return []
    inside = [
        index for index, draft in drafts.items() if start <= draft.period.start and draft.period.end <= end
    ]
    return sorted(inside, key=lambda index: drafts[index].period)


def _owners(sheet: TrialSheet, drafts: Sequence[ParsedTable]) -> set[str]:
    """Return whose books a trial balance may cover: the owner that it names, or else any but a group."""
    owners = {record.book[0] for draft in drafts for record in draft.records}
    named = {name for name in owners if sheet.owner and owner_identity(name) == owner_identity(sheet.owner)}
    if named or owner_kind(sheet.owner) is OwnerKind.GROUP:
        return named
    return {name for name in owners if owner_kind(name) is not OwnerKind.GROUP}


def _span(draft: ParsedTable) -> tuple[date, date]:
    """Return the days that a draft's sheet covers, which may include months without entries."""
    return draft.coverage.stated_span or (draft.period.start, draft.period.end)


def _closing_of(rows: Sequence[Record]) -> Decimal:
    """Return the closing balance of a book whose opening is known. A month after a gap may lack balances."""
    balances = filled_balances([row.net_amount for row in rows], [row.balance for row in rows], None)
    return balances[-1] or _ZERO


def _is_cash(account: str) -> bool:
    return account_kind(account) is AccountKind.CASH


def _as_warning(finding: CellFinding) -> CellFinding:
    return finding._replace(finding=replace(finding.finding, severity=Severity.WARNING))
