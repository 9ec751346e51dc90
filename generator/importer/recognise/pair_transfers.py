"""Finds the two halves of money moved between cash and bank, whatever each book calls its half."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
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
# Cash that is handed in before a week of holidays reaches the account after it.
_DAYS = 10


def with_paired_transfers(file: str, draft: ParsedTable) -> ParsedTable:
    """Return ``draft`` with each guessed category mended where the other account shows the same money.

    Where the amounts match and the words do not say so, the clerk is asked: counted as income and expense,
    a transfer inflates both. Where transfers do not cancel out, each that only its words made one gets a
    reminder.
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
    unpaired: dict[_Half, tuple[str, ...]] = {}
    # Those that are called transfers pair first, so that no bystander takes the place of one.
    for record in sorted(draft.records, key=lambda record: record.cells[kind] not in transfers):
        cells, is_called = record.cells, record.cells[kind] in transfers
        flow = Decimal(cells[income] or 0) - Decimal(cells[expense] or 0)
        if flow and (is_called or kind in record.inferred):
            half = _Half(record, cells[account], flow, is_called, bool(_MOVED.search(cells[lead])))
            key = tuple(cells[name] for name in (day, *owner))
            unpaired[half] = key
            if is_called or guess(record):
                days.setdefault(key, []).append(half)
    paired: dict[CellFinding, CellFinding] = {}
    alone: dict[tuple[str, ...], list[_Half]] = {}
    for key, halves in days.items():
        for half in _take_matches(halves):
            del unpaired[half]
            if remark := guess(half.record):
                half.record.cells[kind] = transfers[0]
                finding = Finding.of("sheet-transfer-paired", remark.finding.place, value=transfers[0])
                paired[remark] = replace(remark, finding=finding)
        alone.setdefault(key[1:], []).extend(half for half in halves if half.is_called)
    remarks = [paired.get(remark, remark) for remark in draft.remarks]
    for halves in alone.values():
        for half in _take_matches(halves):  # the bank may book it a day later
            del unpaired[half]
    asked = set()
    for one, other in _look_alikes(unpaired, lambda half: guess(half.record) is not None):
        asked |= {one, other}
        if other.is_called and kind not in other.record.inferred:
            # The clerk, or her sheet, has answered for the other half.
            one.record.cells[kind] = transfers[0]
            remarks = [remark for remark in remarks if remark is not guess(one.record)]
            remarks.append(
                _remark("sheet-transfer-paired", file, draft, one.record, kind, value=transfers[0])
            )
            continue
        where = f"{other.record.sheet} {cell_name(other.record.row, None)}".strip()
        facts = {"column": kind, "value": transfers[0], "account": other.account, "row": where}
        remarks.append(_remark("sheet-transfer-open", file, draft, one.record, kind, **facts))
    for halves in alone.values():
        if sum(half.flow for half in halves):
            remarks += [
                _remark("sheet-transfer-alone", file, draft, half.record, kind, value=transfers[0])
                for half in halves
                if kind in half.record.inferred and half not in asked
            ]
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


def _look_alikes(
    unpaired: Mapping[_Half, tuple[str, ...]], is_guessed: Callable[[_Half], bool]
) -> Iterator[tuple[_Half, _Half]]:
    """Yield each entry that another account mirrors within days, and that entry; keys are day and owner."""
    waiting: dict[tuple[object, ...], dict[str, list[_Half]]] = {}
    for half, (day, *owner) in sorted(unpaired.items(), key=lambda entry: entry[1]):
        for account, earlier in waiting.get((-half.flow, *owner), {}).items():
            if account == half.account or not earlier or not _are_near(unpaired[earlier[-1]][0], day):
                continue
            pair = (earlier[-1], half)
            # Rent received and wages paid, each plainly worded, are only equal by chance.
            if any(one.is_called or one.is_moved or is_guessed(one) for one in pair):
                earlier.pop()
                yield pair[::-1] if pair[0].is_called else pair
                break
        else:
            waiting.setdefault((half.flow, *owner), {}).setdefault(half.account, []).append(half)


def _are_near(first: str, second: str) -> bool:
    return not (first and second) or (date.fromisoformat(second) - date.fromisoformat(first)).days <= _DAYS


def _remark(code: str, file: str, draft: ParsedTable, record: Record, kind: str, **facts: str) -> CellFinding:
    place = Place(record.file or file, record.row + 1, kind)
    finding = Finding.of(code, place, **facts)
    cell = cell_name(record.row, draft.columns[record.block].get(kind))
    return CellFinding(finding, record.sheet, cell, file=record.file)
