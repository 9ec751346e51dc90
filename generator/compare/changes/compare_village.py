"""Finds what changed between two states of a village.

It compares each file (``rows``), pairs rows and books across files (``ledgers``), compares the schemas, asks
the subjects' models what the changes mean, counts the amount, and masks what no report may quote
(``disclosure``). A record that does not differ is read only if a change depends on it.

A "meaning" is a change that the edited cells do not show, such as a new office holder (see ``meanings``). The
"models" are the classes in ``generator.subjects``, which interpret ledgers, elections and rules.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from functools import cached_property

from generator.compare.changes.disclosure import for_auditors, with_withheld_texts
from generator.compare.changes.mistakes import explain_changes
from generator.compare.changes.money_steps import MoneyStep, has_rows_without_money
from generator.compare.changes.openings import explain_openings
from generator.compare.changes.record_change import Cause, ChangeKind, RecordChange, counted_amount
from generator.compare.changes.refiled_records import between_files_of_a_period, with_successors
from generator.compare.changes.rows.file_diff import FileChanges, compare_read
from generator.compare.changes.village_state import RecordVersion, VillageState
from generator.core.values.table import ZERO
from generator.read.record_path import has_other_schema
from generator.subjects.rules.edition import RULES
from generator.subjects.subsidies.batch import TOTALS


class VillageChanges:
    """The result of ``compare_village``.

    Reports print ``records``. ``unmasked`` and ``counted`` are for code that joins several comparisons, and
    then masks them together. The opening balances in ``unmasked`` are not yet explained.
    """

    def __init__(self, unmasked: Sequence[RecordChange]) -> None:
        self.unmasked = unmasked

    @cached_property
    def counted(self) -> list[RecordChange]:
        """Return the unmasked changes with their amounts."""
        steps = [_money_step(change) for change in self.unmasked]
        counted = []
        for change, step, result in zip(self.unmasked, steps, explain_changes(steps), strict=True):
            explained = replace(
                change,
                rows=result.rows if step.rows else change.rows,
                opened=result.opened,
                only_follows=result.only_follows,
                followed_by=len(result.followers),
            )
            counted.append(replace(explained, amount=counted_amount(explained)))
        return counted

    @cached_property
    def records(self) -> list[RecordChange]:
        """Return the changes as an auditor or a reviewer may see them, with their amounts."""
        return self._masked(self.counted)

    @cached_property
    def records_without_new_rows(self) -> list[RecordChange]:
        """Return ``records`` without the rows of new records, which take most of the time to mask."""
        return self._masked(map(_without_new_rows, self.counted))

    def _masked(self, changes: Iterable[RecordChange]) -> list[RecordChange]:
        masked = {word for change in self.unmasked for word in change.masked}
        return [for_auditors(_with_unshown(change), masked) for change in changes]

    @property
    def amount(self) -> Decimal:
        """Return the amount in yuan that all changes moved."""
        return sum((change.amount for change in self.counted), ZERO)


def compare_village(before: VillageState, after: VillageState) -> VillageChanges:
    """Return a change for each record that either state lists."""
    keys = dict.fromkeys((*before.records, *after.records))
    changes = {key: _compare_file(key, before, after) for key in keys}

    def revise(revised: Iterable[RecordChange]) -> None:
        changes.update({change.key: change for change in revised})

    items = dict.fromkeys(change.subject.name for change in changes.values() if change.subject.item)

    def of_item(item: str) -> list[RecordChange]:
        return [change for change in changes.values() if change.subject.name == item]

    has_models = before.reader is not None and after.reader is not None
    if has_models:
        for item in items:
            revise(_paired_by_subject(of_item(item), before, after))
        revise(between_files_of_a_period(list(changes.values())))
    revise(with_successors(list(changes.values())))
    redefined = [change for change in changes.values() if Cause.SCHEMA in change.causes]
    revise([_with_schema_meanings(change, before, after) for change in redefined])
    if has_models:
        for item in items:
            revise(_with_meanings(of_item(item), before, after))
            revise(_with_following_openings(of_item(item), before, after))
            revise(_with_moved_entries(of_item(item)))
    return VillageChanges(with_withheld_texts([_settled(change) for change in changes.values()]))


def _compare_file(key: str, before: VillageState, after: VillageState) -> RecordChange:
    """Return the change of a record when it is compared alone."""
    old = before.records.get(key)
    new = after.records.get(key)
    subject = (new or before.records[key]).subject
    earlier = old
    if old is not None and new is not None and has_other_schema(old.subject, new.subject):
        from generator.compare.changes.changed_schemas import in_later_terms

        earlier = in_later_terms(old, new)
    rows = compare_read(earlier.tables if earlier else {}, new.tables if new else {}, subject)
    causes = set(_causes(old, new))
    if before.words != after.words:
        causes.add(Cause.WORDS)
    if old is None:
        kind = ChangeKind.ADDED
    elif new is None:
        kind = ChangeKind.REMOVED
    elif subject.item is not None and old.filing != new.filing:
        kind = ChangeKind.MOVED
    else:
        kind = ChangeKind.CHANGED
    return RecordChange(
        key=key, kind=kind, subject=subject, before=old, after=new, rows=rows, causes=frozenset(causes)
    )


def _causes(old: RecordVersion | None, new: RecordVersion | None) -> Iterator[Cause]:
    if old is None or new is None or old.content != new.content or old.content is None:
        yield Cause.CONTENT
    if old is None or new is None:
        return
    if old.filing != new.filing or old.named_book != new.named_book:
        yield Cause.FILE_NAME
    if old.subject.mappings != new.subject.mappings and old.mapping != new.mapping:
        yield Cause.MAPPING
    # A file that was given another period may also have come under another version of its item.
    old_names, new_names = ([field.name for field in version.subject.schema.fields] for version in (old, new))
    if old_names != new_names or has_other_schema(old.subject, new.subject):
        yield Cause.SCHEMA


# The subjects' comparisons are imported late, because a commit or a build mostly needs none of them.


def _with_schema_meanings(change: RecordChange, before: VillageState, after: VillageState) -> RecordChange:
    old = change.before
    new = change.after
    if old is None or new is None or not has_other_schema(old.subject, new.subject):
        return change
    from generator.compare.changes.changed_schemas import adds_or_drops_column, column_meanings, refusal

    if Cause.CONTENT not in change.causes and (refused := refusal(old, new, before, after)):
        return replace(change, rows=FileChanges(), meanings=(refused,), is_redefined=True)
    meanings = tuple(column_meanings(old, new))
    has_other_columns = any(table.difference.columns.is_changed for table in change.rows.tables)
    # A file may fill an optional column that its schema always had.
    has_other_columns = has_other_columns and adds_or_drops_column(old, new)
    is_redefined = bool(meanings) or has_other_columns or Cause.CONTENT not in change.causes
    return replace(change, meanings=(*change.meanings, *meanings), is_redefined=is_redefined)


def _paired_by_subject(
    changes: Sequence[RecordChange], before: VillageState, after: VillageState
) -> Iterable[RecordChange]:
    """Return one item's changes after pairing its ledger entries or subsidy payments across files."""
    item = changes[0].subject.item
    assert item is not None
    if item.is_ledger and item.schema.book_fields and not item.is_private:
        from generator.compare.changes.ledgers.regrouped_books import compare_books

        return compare_books(changes, before, after)
    if item.pays_in_batches or item.name == TOTALS:
        from generator.compare.changes.refiled_batches import with_refiled_batches

        return with_refiled_batches(changes, before, after)
    return ()


def _with_meanings(
    changes: Sequence[RecordChange], before: VillageState, after: VillageState
) -> Iterator[RecordChange]:
    """Yield one item's changes with their meanings, such as a new office holder or a moved clause."""
    item = changes[0].subject.item
    assert item is not None
    if item.layout == "election":
        from generator.compare.changes.changed_offices import with_offices

        yield from with_offices(changes, before, after)
    elif item.name == RULES:
        from generator.compare.changes.changed_rules import with_moved_clauses, with_rules_in_force

        changes = [with_moved_clauses(change, before, after) for change in changes]
        yield from changes
        yield from with_rules_in_force(changes, before, after)
    elif not item.is_private:
        yield from (_with_money_meanings(change, before, after) for change in changes)


def _with_following_openings(
    changes: Sequence[RecordChange], before: VillageState, after: VillageState
) -> Iterator[RecordChange]:
    """Yield the changes of a ledger whose opening balances only its other files can explain."""
    item = changes[0].subject.item
    assert item is not None
    if not (item.is_ledger and item.schema.book_fields) or item.is_private:
        return
    steps = [_money_step(change) for change in changes]
    has_other_openings = any(has_rows_without_money(table) for step in steps for table in step.rows.tables)
    # Reading the other files takes time, and the changed ones explain most opening balances.
    if has_other_openings or any(result.opened for result in explain_openings(steps)):
        from generator.compare.changes.ledgers.following_openings import FollowingOpenings

        openings = FollowingOpenings(item.name, before, after)
        yield from (openings.marked(change) for change, step in zip(changes, steps, strict=True) if step.rows)


def _with_moved_entries(changes: Sequence[RecordChange]) -> Iterable[RecordChange]:
    """Return the changes of a ledger between whose periods an entry moved."""
    item = changes[0].subject.item
    assert item is not None
    has_removals = any(table.entered.removed for change in changes for table in change.rows.tables)
    if not (item.is_ledger and has_removals) or item.is_private:
        return ()
    from generator.compare.changes.moved_entries import with_moved_entries

    return with_moved_entries(changes)


def _with_money_meanings(change: RecordChange, before: VillageState, after: VillageState) -> RecordChange:
    item = change.subject.item
    assert item is not None
    if change.kind is ChangeKind.ADDED:
        if not (item.is_ledger and item.schema.book_fields):
            return change
        from generator.compare.changes.ledgers.added_books import with_added_books

        return with_added_books(change, before, after)
    if change.causes.isdisjoint((Cause.WORDS, Cause.MAPPING)):
        return change
    from generator.compare.changes.counted_totals import with_totals

    return with_totals(change, before, after)


def _settled(change: RecordChange) -> RecordChange:
    """Return a change whose kind agrees with its rows and meanings."""
    if change.kind is ChangeKind.CHANGED and not (change.rows or change.meanings):
        return replace(change, kind=ChangeKind.FORMATTING)
    if change.kind is ChangeKind.REARRANGED and change.meanings:
        return replace(change, kind=ChangeKind.CHANGED)
    return change


def _money_step(change: RecordChange) -> MoneyStep:
    is_edit = change.kind in (ChangeKind.CHANGED, ChangeKind.MOVED)
    rows = change.rows if is_edit else replace(change.rows, tables=(), refusal=None)
    gone = change.rows if change.kind is ChangeKind.REMOVED else FileChanges()
    may_follow = change.kind is ChangeKind.CHANGED and not change.meanings
    return MoneyStep(change.subject, rows, may_follow, change.is_by_book, change.meanings, gone)


def _without_new_rows(change: RecordChange) -> RecordChange:
    if change.kind is not ChangeKind.ADDED:
        return change
    return replace(change, rows=replace(change.rows, tables=()))


def _with_unshown(change: RecordChange) -> RecordChange:
    """Return a change with the edits that no page shows, which matter only to an auditor."""
    item = change.subject.item
    old = change.before
    new = change.after
    if item is None or item.is_private or old is None or new is None:
        return change
    if Cause.CONTENT not in change.causes or change.rows.refusal is not None:
        return change
    from generator.compare.changes.unshown_values import has_unshown_edits, unshown_numbers

    if item.layout == "election":
        change = replace(change, unshown=unshown_numbers(old, new, change.rows))
    if change.kind is not ChangeKind.FORMATTING:
        return change
    if change.unshown or (not item.is_document and has_unshown_edits(old, new)):
        return replace(change, kind=ChangeKind.UNSHOWN)
    return change
