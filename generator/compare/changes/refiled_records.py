"""Follows rows from one record to another, except the entries of a ledger within one period.

A row is "refiled" if it left one record and appears unchanged in another. The records that took a withdrawn
record's place are its "successors". Ledgers within one period are handled by ``ledgers.regrouped_books``.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Generic, NamedTuple, TypeVar

from generator.compare.changes.record_change import ChangeKind, RecordChange, edits_digest
from generator.compare.changes.rows.file_diff import FileChanges
from generator.compare.changes.rows.masked_words import words_masked_between
from generator.compare.changes.rows.refiled_rows import (
    RowPool,
    kept_rows,
    may_share_rows,
    row_count,
    without_refiled,
)
from generator.core.values.item import DisclosureItem
from generator.read.record_path import RecordPath

_Key = TypeVar("_Key")


class FollowedRows(NamedTuple, Generic[_Key]):
    """What became of the rows of a withdrawn record."""

    # The records that resemble the withdrawn one.
    successors: list[_Key]
    # The rows that no successor has.
    rest: FileChanges
    # The number of rows that the successors have.
    refiled: int
    # The words that the successors replaced by a mask.
    masked: frozenset[str]


def follow_rows(
    withdrawn: FileChanges, item: DisclosureItem, candidates: Mapping[_Key, RowPool]
) -> FollowedRows[_Key]:
    """Return what became of a withdrawn record's rows, given the new rows of each candidate."""
    old = RowPool.of_withdrawn(withdrawn, item)
    successors = [key for key, pool in candidates.items() if old.resembles(pool)]
    pools = [candidates[key] for key in successors]
    rest = without_refiled(withdrawn, item, pools)
    refiled = row_count(withdrawn) - row_count(rest)
    return FollowedRows(successors, rest, refiled, words_masked_between(old.values, _values(pools)))


def between_files_of_a_period(changes: Sequence[RecordChange]) -> Iterator[RecordChange]:
    """Yield the change of each table that exchanged rows with another of its period, without those rows."""
    periods: dict[tuple[str, str], list[RecordChange]] = {}
    for change in changes:
        item = change.subject.item
        if item and _is_divisible(item) and change.kind is not ChangeKind.MOVED and not change.is_by_book:
            periods.setdefault((item.name, change.subject.period.text), []).append(change)
    for files in periods.values():
        item = files[0].subject.item
        if len(files) < 2 or item is None:
            continue
        added = {file.key: RowPool.of_new_rows(file.rows, item) for file in files}
        removed = {file.key: RowPool.of_withdrawn(file.rows, item) for file in files}
        for change in files:
            arrived = [pool for key, pool in added.items() if key != change.key]
            departed = [pool for key, pool in removed.items() if key != change.key]
            rest = without_refiled(change.rows, item, arrived)
            rest = without_refiled(rest, item, departed, "added")
            moved = row_count(change.rows) - row_count(rest)
            if not moved:
                continue
            others = [file for file in files if file is not change]
            successors: tuple[RecordPath, ...] = ()
            if not change.after:
                successors = tuple(file.subject for file in others if file.after)
            yield replace(
                change,
                kind=change.kind if rest else ChangeKind.REARRANGED,
                rows=rest,
                kept_rows=kept_rows(change.rows, rest, [file.rows for file in others], item),
                successors=successors,
                refiled=0 if change.after else moved,
                masked=words_masked_between(removed[change.key].values, _values(arrived)),
                file_digest=edits_digest(change.rows),
            )


def _values(pools: Iterable[RowPool]) -> set[tuple[str, str]]:
    return {value for pool in pools for value in pool.values}


def _is_divisible(item: DisclosureItem) -> bool:
    """Return whether an item's rows mean the same in any file of their period."""
    return not (item.is_document or item.is_private or item.is_ledger or item.schemes)


def with_successors(changes: Sequence[RecordChange]) -> Iterator[RecordChange]:
    """Yield each withdrawal with the records that took its place, and without the rows that they have."""
    withdrawals = [change for change in changes if change.kind is ChangeKind.REMOVED and not change.refiled]
    if not withdrawals:
        return
    # Withdrawals share the pools, so that one new row cannot account for two withdrawn rows.
    pools = {
        change.key: RowPool.of_new_rows(change.rows, change.subject.item)
        for change in changes
        if change.subject.item and change.after
    }
    for change in withdrawals:
        item = change.subject.item
        candidates = [
            other for other in changes if other.key in pools and may_share_rows(item, other.subject.item)
        ]
        if item is None or not candidates:
            continue
        keys, rest, refiled, masked = follow_rows(
            change.rows, item, {candidate.key: pools[candidate.key] for candidate in candidates}
        )
        successors = [candidate for candidate in candidates if candidate.key in keys]
        if not successors:
            continue
        is_same = not rest and item.is_document and _is_same_document(change, successors, refiled)
        yield replace(
            change,
            kind=ChangeKind.REARRANGED if is_same else change.kind,
            rows=rest,
            successors=tuple(successor.subject for successor in successors),
            refiled=refiled,
            masked=masked,
        )


def _is_same_document(withdrawn: RecordChange, successors: Sequence[RecordChange], refiled: int) -> bool:
    """Return whether the successors have the same item and period, and nothing but the refiled rows."""
    filings = {(change.subject.name, change.subject.period) for change in (withdrawn, *successors)}
    return len(filings) == 1 and sum(row_count(successor.rows) for successor in successors) == refiled
