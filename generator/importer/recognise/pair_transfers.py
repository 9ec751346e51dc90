"""Applies the pairing of transfers to a draft, which is an imported table that is not saved yet.

A transfer between a village's own accounts, such as a cash withdrawal, is booked as an expense of one and
an income of the other. Each of these entries is a *half*.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date

from generator.check.arithmetic.ledger_transfers import interest_hint, transfer_categories
from generator.check.arithmetic.transfer_pairs import Half, hints_at_transfer, pair_transfers
from generator.core.language import translate_term
from generator.core.language.translate import translated_as
from generator.core.values.book_kinds import account_kind
from generator.core.values.finding import Finding, Place
from generator.importer.recognise.last_balances import series_columns
from generator.importer.recognise.parsed_table import ParsedTable
from generator.read.formats.cells.grid import cell_name
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.row_data.row_records import Record

_ROLES = ("category", "account", "date", "lead")


def with_paired_transfers(file: str, draft: ParsedTable) -> ParsedTable:
    """Return ``draft`` with each guessed category corrected where the other account shows the same money.


    If the amounts match but the descriptions do not show a transfer, the clerk is asked, because a transfer
    that is counted as income and expense inflates both. An entry that only its description made a transfer
    gets a warning if it has no other half.
    """
    if not transfer_categories(draft.item):
        return draft
    entries = _DraftEntries(file, draft)
    pairing = pair_transfers(entries.records)
    for half in pairing.paired:
        entries.correct_guess(half)
    for whole, *parts in pairing.doubts:
        if len(parts) > 1 and entries.is_stated(whole):
            entries.accept_or_ask(parts, [whole])
        else:
            entries.accept_or_ask([whole], parts)
    for halves in pairing.with_interest:
        entries.ask_about_interest(halves)
    for half in pairing.lone:
        if not entries.is_stated(half):
            entries.report("sheet-transfer-alone", half)
    return replace(draft, findings=tuple(entries.findings))


def _is_same_guess(first: CellFinding, second: CellFinding) -> bool:
    keys = [(finding.sheet, finding.finding.code, finding.finding.place) for finding in (first, second)]
    return keys[0] == keys[1]


class _DraftEntries:
    """The records of a draft that may be halves of transfers, and the draft's findings."""

    def __init__(self, file: str, draft: ParsedTable) -> None:
        self._file = file
        self._draft = draft
        self._category = draft.item.schema.name_of("category") or ""
        self._transfers = transfer_categories(draft.item)
        self._guesses = {
            (finding.file or file, finding.sheet, finding.finding.place.line): finding
            for finding in draft.findings
            if finding.finding.code == "sheet-category-unsure"
        }
        self.findings = list(draft.findings)
        self.records = dict(self._halves())

    def _halves(self) -> Iterator[tuple[Half, Record]]:
        item = self._draft.item
        category, account, day, summary = (item.schema.name_of(role) or "" for role in _ROLES)
        balance = item.schema.name_of("balance") or ""
        owner_columns = [name for name in series_columns(item) if name != account]
        for record in self._draft.records:
            cells = record.cells
            is_called = record.meaning(category) in self._transfers
            if record.net_amount and (is_called or category in record.inferred):
                half = Half(
                    day=date.fromisoformat(cells[day]) if cells[day] else None,
                    owner=tuple(cells[name] for name in owner_columns),
                    account=cells[account],
                    flow=record.net_amount,
                    is_called=is_called,
                    is_hinted=hints_at_transfer(cells[summary]),
                    is_unexplained=self._guess(record) is not None,
                    kind=account_kind(cells[account]),
                    empties_account=bool(cells.get(balance)) and not record.amount(balance),
                )
                yield half, record

    def correct_guess(self, half: Half) -> None:
        """Give a paired entry the category of transfers, if its category was uncertain."""
        record = self.records[half]
        if guess := self._guess(record):
            record.cells[self._category] = self._transfers[0]
            finding = Finding.of("sheet-transfer-paired", guess.finding.place, value=self._transfers[0])
            # With cash and bank side by side, both halves are in one row and share their finding.
            paired = guess._replace(finding=finding)
            self.findings = [
                paired if _is_same_guess(cell_finding, guess) else cell_finding
                for cell_finding in self.findings
            ]

    def accept_or_ask(self, halves: Sequence[Half], others: Sequence[Half]) -> None:
        """Take ``halves`` for transfers if the clerk or the sheet says so of the ``others``; else ask."""
        if not all(map(self.is_stated, others)):
            self._ask(halves[0], others[0])
            return
        for half in halves:
            record = self.records[half]
            record.cells[self._category] = self._transfers[0]
            self.findings = [finding for finding in self.findings if finding is not self._guess(record)]
            self.report("sheet-transfer-paired", half)

    def ask_about_interest(self, halves: Sequence[Half]) -> None:
        """Ask about a receipt and the smaller withdrawals after it, until all of them have a category."""
        unstated = [half for half in halves if not self.is_stated(half)]
        if not unstated:
            return
        asked = unstated[0]
        other = halves[1] if asked is halves[0] else halves[0]
        self._ask(asked, other, first_hint=interest_hint(halves))

    def _ask(self, half: Half, other: Half, **facts: str) -> None:
        record = self.records[other]
        where = cell_name(record.row, None)
        if record.sheet != self.records[half].sheet:
            where = f"{record.sheet} {where}".strip()
        self.report(
            "sheet-transfer-open", half, column=self._category, account=other.account, row=where, **facts
        )

    def is_stated(self, half: Half) -> bool:
        """Return whether the clerk or the sheet gave an entry the category of transfers."""
        return half.is_called and self._category not in self.records[half].inferred

    def _guess(self, record: Record) -> CellFinding | None:
        return self._guesses.get((record.file, record.sheet, record.row + 1))

    def report(self, code: str, half: Half, **facts: str) -> None:
        """Add a finding at an entry's category."""
        record = self.records[half]
        place = Place(record.file or self._file, record.row + 1, self._category)
        category = translated_as(self._transfers[0], translate_term(self._transfers[0]))
        finding = Finding.of(code, place, value=category, **facts)
        cell = cell_name(record.row, self._draft.columns[record.block].get(self._category))
        self.findings.append(CellFinding(finding, record.sheet, cell, file=record.file))
