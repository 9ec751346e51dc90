"""Finds the two halves of money moved between cash and bank, whatever each book calls its half."""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal

from generator.importer.cell_findings import CellFinding
from generator.importer.recognise.last_balances import series_columns
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.recognise.rows.row_records import Record
from generator.model.finding import Finding
from generator.system.lazy_regex import lazy_regex

_MOVED = lazy_regex("[取提][款现钱]|支取|[送缴交转解]存|存[入款现钱]|[缴解]款|现金|银行|信用社")


def with_paired_transfers(file: str, draft: ParsedTable) -> ParsedTable:
    """Return ``draft`` with each guessed category mended where the other account shows the same money."""
    item = draft.item
    kind, account, day, lead, income, expense = (
        item.schema.name_of(role) or ""
        for role in ("category", "account", "date", "lead", "income", "expense")
    )
    transfers = item.laws.get("running_balance", {}).get("transfers", {}).get(kind, ())
    guesses = {
        (remark.file or file, remark.sheet, remark.finding.place.line): remark
        for remark in draft.remarks
        if remark.finding.code == "sheet-category-unsure"
    }
    if not (transfers and guesses and all((account, day, lead, income, expense))):
        return draft

    def guess(record: Record) -> CellFinding | None:
        return guesses.get((record.file, record.sheet, record.row + 1))

    same = [day, *(name for name in series_columns(item) if name != account)]
    halves: dict[tuple[object, ...], dict[str, list[Record]]] = {}
    # Those that are called transfers pair first, so that no bystander takes the place of one.
    for record in sorted(draft.records, key=lambda record: record.cells[kind] not in transfers):
        for side in (income, expense) if record.cells[kind] in transfers or guess(record) else ():
            if amount := Decimal(record.cells[side] or 0):
                key = (amount, *(record.cells[name] for name in same))
                halves.setdefault(key, {income: [], expense: []})[side].append(record)
    paired: dict[CellFinding, CellFinding] = {}
    for sides in halves.values():
        for pair in zip(sides[income], sides[expense], strict=False):
            are_moved = all(r.cells[kind] in transfers or _MOVED.search(r.cells[lead]) for r in pair)
            is_called = any(r.cells[kind] in transfers for r in pair)
            if pair[0].cells[account] == pair[1].cells[account] or not (is_called or are_moved):
                continue
            for record in pair:
                if remark := guess(record):
                    record.cells[kind] = transfers[0]
                    finding = Finding.of("sheet-transfer-paired", remark.finding.place, value=transfers[0])
                    paired[remark] = replace(remark, finding=finding)
    return replace(draft, remarks=tuple(paired.get(remark, remark) for remark in draft.remarks))
