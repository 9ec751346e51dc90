"""Finds the two halves of money moved between cash and bank, whatever each book calls its half."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from itertools import combinations

from generator.importer.cell_findings import CellFinding
from generator.importer.recognise.last_balances import series_columns
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.recognise.rows.row_records import Record
from generator.model.finding import Finding, Place
from generator.readers.grid import cell_name
from generator.system.lazy_regex import lazy_regex

_MOVED = lazy_regex("[取提][款现钱]|支取|[送缴交转解]存|存[入款现钱]|[缴解]款|现金|银行|信用社")
# Among more parts or more candidates, some would add up by chance.
_MOST_PARTS, _MOST_CANDIDATES = 4, 12


def with_paired_transfers(file: str, draft: ParsedTable) -> ParsedTable:
    """Return ``draft`` with each guessed category mended where the other account shows the same money.

    Where transfers do not cancel out, each that only its words made one gets a reminder.
    """
    item = draft.item
    kind, account, day, lead, income, expense = (
        item.schema.name_of(role) or ""
        for role in ("category", "account", "date", "lead", "income", "expense")
    )
    transfers = item.laws.get("running_balance", {}).get("transfers", {}).get(kind, ())
    if not (transfers and all((account, day, lead, income, expense))):
        return draft
    guesses = {
        (remark.file or file, remark.sheet, remark.finding.place.line): remark
        for remark in draft.remarks
        if remark.finding.code == "sheet-category-unsure"
    }

    def guess(record: Record) -> CellFinding | None:
        return guesses.get((record.file, record.sheet, record.row + 1))

    owner = [name for name in series_columns(item) if name != account]
    days: dict[tuple[str, ...], list[_Half]] = {}
    # Those that are called transfers pair first, so that no bystander takes the place of one.
    for record in sorted(draft.records, key=lambda record: record.cells[kind] not in transfers):
        cells, is_called = record.cells, record.cells[kind] in transfers
        if (is_called or guess(record)) and (
            flow := Decimal(cells[income] or 0) - Decimal(cells[expense] or 0)
        ):
            half = _Half(record, cells[account], flow, is_called, bool(_MOVED.search(cells[lead])))
            days.setdefault(tuple(cells[name] for name in (day, *owner)), []).append(half)
    paired: dict[CellFinding, CellFinding] = {}
    alone: dict[tuple[str, ...], list[_Half]] = {}
    for key, halves in days.items():
        for half in _take_matches(halves):
            if remark := guess(half.record):
                half.record.cells[kind] = transfers[0]
                finding = Finding.of("sheet-transfer-paired", remark.finding.place, value=transfers[0])
                paired[remark] = replace(remark, finding=finding)
        alone.setdefault(key[1:], []).extend(half for half in halves if half.is_called)
    remarks = [paired.get(remark, remark) for remark in draft.remarks]
    for halves in alone.values():
        _take_matches(halves)  # the bank may book it a day later
        if sum(half.flow for half in halves):
            remarks += [_reminder(file, draft, h.record, kind) for h in halves if kind in h.record.inferred]
    return replace(draft, remarks=tuple(remarks))


@dataclass(frozen=True, slots=True, eq=False)
class _Half:
    """An entry that may be part of a transfer: by its category, or by the words of its summary."""

    record: Record
    account: str
    flow: Decimal
    is_called: bool
    is_moved: bool


def _take_matches(halves: list[_Half]) -> list[_Half]:
    """Take the entries that cancel out between two accounts out of ``halves``, and return them."""
    taken: list[_Half] = []
    for size in range(1, _MOST_PARTS + 1):
        for half in list(halves):
            if half in halves and (parts := next(_counterparts(half, halves, size), ())):
                taken += [half, *parts]
                halves[:] = [other for other in halves if other is not half and other not in parts]
    return taken


def _counterparts(half: _Half, halves: Sequence[_Half], size: int) -> Iterator[tuple[_Half, ...]]:
    others = [other for other in halves if other.account != half.account and other.flow * half.flow < 0]
    if size > 1:
        others = [other for other in others if other.is_called or other.is_moved][:_MOST_CANDIDATES]
    for parts in combinations(others, size):
        whole = (half, *parts)
        if sum(part.flow for part in whole):
            continue
        is_called = size == 1 and any(part.is_called for part in whole)
        if is_called or all(part.is_called or part.is_moved for part in whole):
            yield parts


def _reminder(file: str, draft: ParsedTable, record: Record, kind: str) -> CellFinding:
    place = Place(record.file or file, record.row + 1, kind)
    finding = Finding.of("sheet-transfer-alone", place, value=record.cells[kind])
    cell = cell_name(record.row, draft.columns[record.block].get(kind))
    return CellFinding(finding, record.sheet, cell, file=record.file)
