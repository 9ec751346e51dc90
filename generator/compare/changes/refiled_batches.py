"""Recognises a subsidy payment that was filed under another period, kind or scheme.

For example, a grain subsidy was published under May, and its file is renamed to June. The payment (or
"batch") is then reported once as moved, and not as one withdrawal and one new payment.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import NamedTuple

from generator.compare.changes.meanings import BatchRefiled
from generator.compare.changes.record_change import Cause, ChangeKind, RecordChange
from generator.compare.changes.rows.file_diff import LIST_COUNT, FileChanges, compare_read, list_total_title
from generator.compare.changes.rows.table_diff import CellChange
from generator.compare.changes.rows.text_table import is_number
from generator.compare.changes.village_state import RecordVersion, VillageState
from generator.core.language import translate_message
from generator.core.values.table import ZERO
from generator.read.formats.cells.units import money_factor
from generator.subjects.subsidies.batch import TOTALS, batches_of


class _Figures(NamedTuple):
    total: Decimal
    recipients: int | None
    schemes: frozenset[str]


def with_refiled_batches(
    changes: Sequence[RecordChange], before: VillageState, after: VillageState
) -> Iterator[RecordChange]:
    """Yield the changes of one item's payments that were refiled, with their figures."""
    withdrawn = {
        removal.key: removal.before
        for removal in changes
        if removal.kind is ChangeKind.REMOVED and removal.before
    }
    arrivals = {
        addition.key: addition.after
        for addition in changes
        if addition.kind is ChangeKind.ADDED and addition.after
    }
    successors = refiled_payments(before._replace(records=withdrawn), after._replace(records=arrivals))
    by_key = {change.key: change for change in changes}
    for change in changes:
        old = change.before
        if old is None or not (change.kind is ChangeKind.MOVED or change.key in successors):
            continue
        figures = _figures(old, before)
        if figures is None:
            continue
        if change.after is not None:
            yield _refiled(change, old, change.after, _figures(change.after, after) or figures, figures)
            continue
        moved = _continued(change, by_key[successors[change.key]], figures, after)
        yield moved
        yield replace(change, kind=ChangeKind.REARRANGED, rows=FileChanges(), successors=(moved.subject,))


def refiled_payments(withdrawn: VillageState, added: VillageState) -> dict[str, str]:
    """Map the key of each of one item's ``withdrawn`` records to that of the ``added`` one that continues it.

    Only public figures decide, so that the private folder's diff pairs the same lists as the public reports.
    """
    arrivals = dict(added.records)
    successors = {}
    for key, old in withdrawn.records.items():
        figures = _figures(old, withdrawn)
        if figures is None:
            continue
        same = [other for other, new in arrivals.items() if _is_same_payment(old, figures, new, added)]
        if len(same) > 1:
            same = [other for other in same if _figures(arrivals[other], added) == figures]
        if len(same) == 1:
            successors[key] = same[0]
            del arrivals[same[0]]
    return successors


def _continued(
    withdrawn: RecordChange, arrival: RecordChange, former: _Figures, after: VillageState
) -> RecordChange:
    """Return the change of a new record as the later version of a withdrawn one."""
    old = withdrawn.before
    new = arrival.after
    assert old is not None
    assert new is not None
    figures = _figures(new, after) or former
    # A list of persons that gets a new commitment (salted hash) has another checksum, even if no row differs.
    is_list = figures.recipients is not None
    is_same_list = is_list and (figures.total, figures.recipients) == (former.total, former.recipients)
    rows = FileChanges() if is_same_list else compare_read(old.tables, new.tables, new.subject)
    causes = frozenset((Cause.FILE_NAME, Cause.CONTENT) if rows else (Cause.FILE_NAME,))
    moved = replace(arrival, before=old, rows=rows, causes=causes, sources=(withdrawn.key,))
    return _refiled(moved, old, new, figures, former)


def _refiled(
    change: RecordChange, old: RecordVersion, new: RecordVersion, figures: _Figures, former: _Figures
) -> RecordChange:
    # The rows count any difference between the two totals.
    amount = min(figures.total, former.total)
    meaning = BatchRefiled((old.title, new.title), amount, figures.total, figures.recipients)
    meanings = () if old.title == new.title else (meaning,)
    return replace(change, kind=ChangeKind.MOVED, meanings=meanings)


def _is_same_payment(old: RecordVersion, figures: _Figures, new: RecordVersion, after: VillageState) -> bool:
    """Return whether a new record continues a withdrawn one, whose figures may have been edited too."""
    later = _figures(new, after)
    if later is None:
        return False
    has_same_total = later.total == figures.total
    if figures.recipients is None:
        # The rows of a table of totals show what became of each scheme.
        return later.schemes == figures.schemes and (has_same_total or len(_edited_cells(old, new)) == 1)
    has_same_count = later.recipients == figures.recipients
    if later.schemes == figures.schemes:
        return has_same_total or has_same_count
    return has_same_total and has_same_count and old.period == new.period


def _edited_cells(old: RecordVersion, new: RecordVersion) -> list[CellChange]:
    tables = compare_read(old.tables, new.tables, new.subject).tables
    return [cell for table in tables for row in table.entered.changed for cell in row.cells]


def _figures(version: RecordVersion, state: VillageState) -> _Figures | None:
    """Return what a table of totals paid, or the public figures of a list."""
    item = version.subject.item
    if item is None:
        return None
    if item.name == TOTALS and not item.is_private:
        resource = state.resource(version)
        batches = batches_of(resource, {}) if resource else []
        amounts = [batch.amount for batch in batches]
        if resource is None or None in amounts:
            return None
        return _Figures(sum(filter(None, amounts), ZERO), None, frozenset(batch.scheme for batch in batches))
    column = item.schema.name_of("amount")
    if column is None or "" not in version.readable_tables:
        return None
    # A list of persons is compared as a summary, whose rows are a name and a value, such as the row count.
    facts = {row[0]: row[1] for row in version.readable_tables[""].rows()}
    total = facts.get(list_total_title(column), "")
    if not is_number(total):
        return None
    factor = money_factor(item.schema.field_named(column).unit) or ZERO
    scheme = item.batch_of(version.stem.partition("--")[2]).scheme
    return _Figures(factor * Decimal(total), int(facts[translate_message(LIST_COUNT)]), frozenset((scheme,)))
