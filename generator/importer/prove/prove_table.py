"""Reconciles a finished table with the balances in its sheets, and reports what is confirmed.

A *draft* is a parsed table that is not written yet, and a *claim* a balance or total that its sheet states. A
*series* is the key of one account in a ledger, whose ``sides`` are its income and expense columns. A
*witness* is the kind of independent figure that confirms the amounts.

A *tally* is the TableSums of one account or list. An opening balance is *lone* if no second balance
confirms it.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal

from generator.check.arithmetic.balances import PeriodBalance, RunningBalance
from generator.check.arithmetic.totals import Total
from generator.core.language import _
from generator.core.values.item import DisclosureItem, Field
from generator.core.values.table import OF_WHICH
from generator.importer.recognise.last_balances import Closings
from generator.importer.recognise.meanings.debt_sides import side_of_debt
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.staging.verdict import TableSums, TableVerdict, Witness
from generator.read.grids.answers import Series
from generator.read.grids.cell_findings import FindingFactory
from generator.read.grids.row_data.claim import wrong_counts
from generator.read.grids.row_data.row_records import Record
from generator.read.grids.schema_roles import added_up, ledger_sides, money_names
from generator.read.grids.sums.ledger_claims import LedgerClaims

_ZERO = Decimal(0)


def prove_table(draft: ParsedTable, closings: Closings) -> tuple[ParsedTable, TableVerdict]:
    """Return ``draft`` with a finding for each stated figure that does not hold, and its verdict."""
    if not draft.records:
        return draft, TableVerdict()
    reporter = FindingFactory(draft.records[0].file, draft.sheet, bool)
    findings = []
    if draft.unit:
        findings.append(reporter.finding("sheet-unit-applied", unit=draft.unit, expected=_("yuan")))
    if draft.ends_early is not None and not draft.parts:
        findings.append(reporter.finding("sheet-half", draft.ends_early))
    draft = replace(draft, findings=(*draft.findings, *findings))
    if not draft.is_sound:
        return draft, TableVerdict()
    sides = ledger_sides(draft.item.schema)
    balance = draft.item.schema.name_of("balance")
    if sides is None or balance is None:
        miscounts = wrong_counts(draft.claims, len(draft.records))
        return replace(draft, findings=(*draft.findings, *miscounts)), _list_verdict(draft)
    if not all(record.cells[balance] for record in draft.records):
        tallies = []
        for side in sides:
            if entries := [record for record in draft.records if record.amount(side)]:
                tallies.append(_sums((side,), entries, side))
        return draft, TableVerdict(tuple(tallies))
    ledger = _LedgerProof(draft, closings(draft.village, draft.item, draft.period))
    findings = [finding for claim in draft.claims for finding in ledger.check(claim)]
    draft = replace(draft, records=ledger.with_stated_closings(), findings=(*draft.findings, *findings))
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
    kind = draft.item.schema.name_of("category") or ""
    sums = defaultdict[str, Decimal](Decimal)
    for record in draft.records:
        if kind not in record.inferred or record.is_opening:
            continue
        if record.cells[kind] != draft.item.schema.field_named(kind).default:
            sums[record.cells[kind]] += record.amount(sides[0]) + record.amount(sides[1])
    return tuple(sorted(sums.items(), key=lambda entry: -entry[1]))


def _list_verdict(draft: ParsedTable) -> TableVerdict:
    item = draft.item
    fields = added_up(draft.item.schema)
    if item.schema.rows.statement and any(record.is_summed for record in draft.records):
        return TableVerdict(tuple(_statement_sums(draft)))
    if not fields or not _is_in_yuan(fields[0], item):
        return TableVerdict()
    if item.has_check(Total) or item.has_check(PeriodBalance):
        return TableVerdict()
    names = money_names(item.schema)
    filled = [name for name in names if any(record.cells[name] for record in draft.records)]
    if not filled:
        return TableVerdict()
    closing = item.schema.name_of("closing")
    main = closing if closing in filled else filled[0]
    # Receivables and payables are added up separately, because their joint sum would mean nothing.
    kind = item.schema.name_of("category") or ""
    sides = defaultdict[str, list[Record]](list)
    for record in draft.records:
        sides[side_of_debt(record.cells.get(kind, ""))].append(record)
    column = main if len(names) > 1 else ""
    counts = _("households") if item.schema.name_of("person") else _("Row")
    tallies = (
        replace(_sums((side, column), side_records, main, names), counts=counts)
        for side, side_records in sides.items()
    )
    return TableVerdict(tuple(tallies), wants_figure=item.layout == "list")


def _is_in_yuan(column: Field, item: DisclosureItem) -> bool:
    """Return whether the total of a column is shown in yuan, as is a private list's amount without a unit."""
    if column.unit:
        return column.unit in ("元", "yuan")
    return item.is_private and column.role == "amount"


def _statement_sums(draft: ParsedTable) -> Iterator[TableSums]:
    """Yield the sums of income and of expense, and an opening that no stated closing confirms."""
    schema = draft.item.schema
    entity, kind, lead, amount = (schema.name_of(role) or "" for role in ("entity", "kind", "lead", "amount"))
    if len({record.cells.get(entity) for record in draft.records}) > 1:
        return  # the books of two entities cannot be added up
    opening, *sides, _closing = schema.rows.statement
    for word in sides if any(record.has_balance for record in draft.records) else (opening, *sides):
        kind_records = [
            record
            for record in draft.records
            if record.cells[kind] == word and not record.cells[lead].startswith(OF_WHICH)
        ]
        lines = [record for record in kind_records if record.cells[lead] not in schema.rows.kept_totals]
        if kind_records:
            yield replace(_sums((word,), lines or kind_records, amount), has_lone_opening=word == opening)


def _sums(
    names: Sequence[str], records: Sequence[Record], main: str, others: Sequence[str] = ()
) -> TableSums:
    """Return the sum of the column ``main``, proved if the sheet's totals cover every row with money."""
    with_money = [record for record in records if any(record.amount(name) for name in (main, *others))]
    is_summed = bool(with_money) and all(record.is_summed for record in with_money)
    return TableSums(
        tuple(filter(None, names)),
        sum((record.amount(main) for record in records), _ZERO),
        incomes=len(records),
        witnesses=(Witness.TOTALS,) if is_summed else (),
        counts=_("Row"),
    )


class _LedgerProof(LedgerClaims):
    """The accounts of one ledger, and which of their entries lie between two independent figures."""

    def __init__(self, draft: ParsedTable, last: Mapping[Series, Decimal]) -> None:
        super().__init__(draft.records, draft.claims, draft.item.schema, draft.opening, last)
        self._draft = draft

    def tallies(self) -> Iterator[TableSums]:
        """Yield the sums of each account, with what proves all its entries."""
        for series, records in self._accounts.items():
            income_column, expense_column = self._sides
            income = [amount for record in records if (amount := record.amount(income_column))]
            expense = [amount for record in records if (amount := record.amount(expense_column))]
            witnesses = self._witnesses(series)
            has_unconfirmed_opening = bool(witnesses) and not self._is_opening_proved(series)
            yield TableSums(
                names=series,
                result=self._closing_balance(series),
                opening=self._opening_balance(series),
                income=sum(income, _ZERO),
                incomes=len(income),
                expense=sum(expense, _ZERO),
                expenses=len(expense),
                witnesses=() if has_unconfirmed_opening else witnesses,
                transfers=self._transfers(records),
                has_lone_opening=has_unconfirmed_opening,
                has_lone_first_entry=self._has_lone_first_entry(series),
                defaults=self._draft.item.schema.unnamed_book,
            )

    def _transfers(self, records: Sequence[Record]) -> tuple[Decimal, Decimal]:
        kinds = self._draft.item.rules(RunningBalance)[0].transfers
        moved = [
            record
            for record in records
            if any(record.meaning(name) in words for name, words in kinds.items())
        ]
        income, expense = (sum((record.amount(side) for record in moved), _ZERO) for side in self._sides)
        return income, expense

    def _is_opening_proved(self, series: Series) -> bool:
        """Return whether a second balance confirms the opening's sign and size; no total can."""
        is_followed = any(record.has_balance and not record.is_opening for record in self._accounts[series])
        return is_followed or series in self._continued | self._closed or not self._opening_balance(series)

    def _has_lone_first_entry(self, series: Series) -> bool:
        """Return whether the stated balances enclose all of an account's entries except the first."""
        first, *later = self._accounts[series]
        if series in self._opened or first.is_opening or not first.has_balance or not later:
            return False
        return series in self._closed or later[-1].has_balance

    def _witnesses(self, series: Series) -> tuple[Witness, ...]:
        records = self._accounts[series]
        stated = [index for index, record in enumerate(records) if record.has_balance]
        # Balances confirm the entries after the first stated balance, up to the last one.
        first = -1 if series in self._opened else min(stated, default=len(records))
        last = len(records) if series in self._closed else max(stated, default=-1)
        by_balance = []
        by_totals = []
        for index, record in enumerate(records):
            sides = [side for side in self._sides if record.amount(side)]
            if sides:
                by_balance.append(first < index <= last)
                by_totals.append(record.is_summed or all((series, side) in self._summed for side in sides))
        if not by_balance:
            is_enclosed = series in self._closed or (stated and series in self._opened)
            return (Witness.BALANCE,) if is_enclosed else ()
        if not all(map(any, zip(by_balance, by_totals, strict=True))):
            return ()
        proofs = ((Witness.TOTALS, by_totals), (Witness.BALANCE, by_balance))
        sufficient = tuple(witness for witness, proved in proofs if all(proved))
        # If neither covers every entry, the two do so together.
        return sufficient or (Witness.TOTALS, Witness.BALANCE)
