"""Ensures that a period has one ledger per account, and that a partial import loses no rows.

A *book* is a cash ledger, a *series* the key of one of its accounts, and a *side* its income or expense
column. A *draft* is a parsed table that is not written yet.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal, InvalidOperation
from pathlib import Path

from generator.check.arithmetic.balances import RunningBalance
from generator.core.config.county_config import CountyConfig
from generator.core.language import _, join_list, join_texts, translate_term
from generator.core.values.finding import Finding, Place
from generator.core.values.item import DisclosureItem
from generator.importer.import_results import ImportedTable
from generator.importer.recognise.last_balances import series_columns
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.staging.import_target import ImportState
from generator.importer.staging.stored_rows import spelt_like, stored_rows
from generator.read.grids.answers import Series
from generator.read.stems.standing_files import stored_records

Cells = Mapping[str, str]


@dataclass(frozen=True, slots=True)
class _Transaction:
    """One receipt or payment; ``side`` is the name of its column."""

    series: Series
    side: str
    day: str
    summary: str
    amount: Decimal


def _is_cash_book(item: DisclosureItem) -> bool:
    """Return whether an item is a ledger of money that is kept by accounts."""
    roles = ("account", "date", "lead", "income", "expense")
    return item.has_check(RunningBalance) and all(map(item.schema.name_of, roles))


def rival_book(table: ImportedTable, others: Iterable[ImportedTable]) -> ImportedTable | None:
    """Return another table of the import that keeps one of the same accounts with other entries."""
    draft = table.draft
    if not _is_cash_book(draft.item):
        return None
    for other in others:
        if other.target.path.parent != table.target.path.parent or other.draft.period != draft.period:
            continue
        if other.target.path != table.target.path and ImportState.NEW not in (
            other.target.state,
            table.target.state,
        ):
            continue  # books that stand side by side already can still be corrected
        movements, other_movements = (_movements(draft.item, _cells(table)) for table in (draft, other.draft))
        is_version = other.target.path == table.target.path and bool(
            _matching_old_entries(other_movements, movements)
        )
        if not is_version and _shared_accounts(draft, _cells(other.draft)):
            return other
    return None


def twice_finding(table: ImportedTable, other: ImportedTable) -> Finding:
    """Return the finding on ``table`` that ``other`` keeps the same account."""
    return _twice(table, _cells(other.draft), f"{other.file} {other.draft.sheet}".strip())


def clash_with_records(table: ImportedTable, config: CountyConfig) -> Finding | None:
    """Return why a table would be an account's second book, or would wipe out another part of its period."""
    draft, path = table.draft, table.target.path
    if not _is_cash_book(draft.item):
        return None
    if table.target.state == ImportState.NEW:
        for stem, other in stored_records(path.parent).items():
            is_of_period = stem.partition("--")[0] == draft.period.text
            if is_of_period and _shared_accounts(draft, rows := _read_stored_rows(other, draft, config)):
                return _twice(table, rows, config.display_path(other))
    elif table.target.state == ImportState.DIFFERENT and (
        lost := _lost(draft, _read_stored_rows(path, draft, config))
    ):
        parts = dict.fromkeys((*move.series, move.side) for move in lost)
        part = join_list(join_texts(" ", map(translate_term, words)) for words in parts)
        facts = {"period": draft.period.title, "part": part, "count": len(lost)}
        if _owners(move.series for move in lost).isdisjoint(_owners(_accounts(draft.item, _cells(draft)))):
            facts["first_hint"] = _(
                "If this is another owner's ledger, open “This table is” and give it a name under "
                "“Which one”, the same in every period"
            )
            facts["option_hint"] = _(
                "If this is another owner's ledger, store it beside the existing one: add --slug NAME, "
                "with the same name for every period"
            )
        return Finding.of("sheet-part-lost", Place(table.file), **facts)
    return None


def _owners(accounts: Iterable[Series]) -> set[Series]:
    """Return the keys of ``accounts`` without the account's own name, which comes last."""
    return {series[:-1] for series in accounts}


def _lost(draft: ParsedTable, stored: Sequence[Cells]) -> list[_Transaction]:
    """Return the stored entries of an account, a side or a stretch of days that ``draft`` does not cover."""
    old = _movements(draft.item, stored)
    new = _movements(draft.item, _cells(draft))
    unnamed = tuple(draft.item.schema.field_named(name).default for name in series_columns(draft.item))
    if {move.series for move in old} == {unnamed}:
        # A sheet that names the books at last has moved no entry.
        new = [replace(move, series=unnamed) for move in new]
    kept = _matching_old_entries(old, new)
    gone = [move for move in old if move not in kept]
    accounts = _accounts(draft.item, _cells(draft))
    sides = {move.side for move in new} | {name for positions in draft.columns for name in positions}
    if new and len(gone) == len(old) and not any(record.is_opening for record in draft.records):
        # The sheet shares no entry with the stored ledger and has no opening row, so it may be another part
        # of the period. An empty column, or a missing week, then does not mean that entries were removed.
        sides = {move.side for move in new}
        last_old_day = max((move.day for move in old), default="")
        if len(old) > 1 and last_old_day < min(move.day for move in new):
            return gone
    # Entries that turn up under another account or side were moved there: that is a correction.
    moved = {(move.series, move.side) for move in kept}
    uncovered = [move for move in gone if move.series not in accounts or move.side not in sides]
    return [move for move in uncovered if (move.series, move.side) not in moved]


def _matching_old_entries(old: Iterable[_Transaction], new: Iterable[_Transaction]) -> set[_Transaction]:
    """Return the ``old`` entries that are among the ``new``, with at most one attribute changed."""

    def marks(move: _Transaction) -> set[tuple[object, ...]]:
        # The two halves of a transfer differ in both account and side, and are two entries.
        parts = (move.series, move.side, move.day, move.summary, move.amount)
        return {(*parts[:index], None, *parts[index + 1 :]) for index in range(len(parts))}

    known = {mark for move in new for mark in marks(move)}
    return {move for move in old if not known.isdisjoint(marks(move))}


def _twice(table: ImportedTable, rows: Sequence[Cells], other: str) -> Finding:
    shared = sorted(_shared_accounts(table.draft, rows))
    account = join_texts(_(", "), (join_texts(" ", map(translate_term, series)) for series in shared))
    facts = {"period": table.draft.period.title, "account": account, "other": other}
    return Finding.of("sheet-account-twice", Place(table.file), **facts)


def _shared_accounts(draft: ParsedTable, rows: Sequence[Cells]) -> set[Series]:
    return set(filter(all, _accounts(draft.item, _cells(draft)) & _accounts(draft.item, rows)))


def _accounts(item: DisclosureItem, rows: Sequence[Cells]) -> set[Series]:
    names = series_columns(item)
    return {tuple(row[name] for name in names) for row in rows}


def _cells(draft: ParsedTable) -> list[Cells]:
    return [record.cells for record in draft.records]


def _read_stored_rows(path: Path, draft: ParsedTable, config: CountyConfig) -> list[Cells]:
    names = [column.name for column in draft.item.schema.fields]
    file = config.display_path(path)
    rows = stored_rows(path.read_bytes(), file, draft.village, config) if path.is_file() else None
    return [
        dict(zip(names, row, strict=True)) for row in spelt_like(draft.rows, rows or (), draft.item.schema)
    ]


def _movements(item: DisclosureItem, rows: Sequence[Cells]) -> list[_Transaction]:
    day, lead, *sides = (item.schema.name_of(role) or "" for role in ("date", "lead", "income", "expense"))
    names = series_columns(item)
    movements = []
    for row in rows:
        for side in sides:
            if amount := _amount(row[side]):
                series = tuple(row[name] for name in names)
                movements.append(_Transaction(series, side, row[day], row[lead], amount))
    return movements


def _amount(text: str) -> Decimal:
    try:
        amount = Decimal(text or 0)
    except InvalidOperation:
        return Decimal(0)  # a stored table may have been spoilt by hand
    return amount if amount.is_finite() else Decimal(0)
