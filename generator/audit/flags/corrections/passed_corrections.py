"""Notes on the corrections that raise no flag."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, timedelta

from generator.audit.flags.corrections.changed_figures import DECISION, changed_figures
from generator.audit.flags.corrections.changed_records import CORRECTION_FLAGS, LargeCorrection
from generator.audit.flags.corrections.corrected_books import CorrectedBooks
from generator.check.books.village_books import Books
from generator.compare.changes.amounts import changed_cells
from generator.compare.changes.rows.table_diff import CellChange
from generator.compare.corrections.correction_kinds import Correction
from generator.core.language import _, ngettext
from generator.core.values.flag import NotCompared

# Other red flags keep silent once one of these is filled in.
_DECIDED = (DECISION, "开标日")
_FAR = timedelta(days=90)


def passed_corrections(books: Books) -> Iterator[NotCompared]:
    """Yield a note for each that changed a file, unless it is a mere update, and one that counts them all."""
    if not isinstance(books, CorrectedBooks) or not books.cases:
        return
    rules = [kind.of(books.config) for kind in CORRECTION_FLAGS]
    rule = LargeCorrection()
    passed = [
        case.correction
        for case in books.cases
        # Only a build knows of a page's change that is not published yet.
        if not (case.correction.shown and case.correction.is_waiting)
        and not any(flag.raises(case) for flag in rules)
    ]
    for correction in filter(_changes_terms, passed):
        reason = _(
            "{record}: on {day} a date was changed, "
            "or a decision or bid opening day was filled in or rewritten; no flag is raised. "
        ).format(record=correction.subject.title, day=correction.day)
        yield rule.not_compared(books, reason + _changes(correction, books))
    for correction in (change for change in passed if not (change.is_update or _changes_terms(change))):
        if changes := _changes(correction, books):
            reason = _(
                "{record} was changed on {day} and raises no flag; the other rules see only the new version. "
            ).format(record=correction.subject.title, day=correction.day)
            yield rule.not_compared(books, reason + changes)
    if days := sorted(correction.since for correction in passed):
        reason = _(
            "Corrections and updates after publication that raise no flag: {count}. "
            "See each record's corrections, or run cunwu diff --corrections {first} {last} to list them. "
        )
        # The report begins after its first day.
        first = days[0] - timedelta(days=1)
        # Pages spell a date in words, but a command needs these two as they are typed.
        reason = reason.format(count=len(days), first=first.isoformat(), last=days[-1].isoformat())
        yield rule.not_compared(books, reason)


def _changes(correction: Correction, books: CorrectedBooks) -> str:
    """Return the sentences on all that changed: cells, columns and whole rows."""
    entered = [table.entered for table in correction.changes.tables]
    removed = sum(len(edits.removed) for edits in entered)
    added = sum(len(edits.added) for edits in entered)
    rows = (
        ngettext(
            "{removed} row was deleted and {added} added (a row whose name or key changed counts as both). ",
            "{removed} rows were deleted and {added} added (a row whose name or key changed counts as "
            "both). ",
            removed,
        )
        if removed or added
        else ""
    )
    return changed_figures(correction, books) + rows.format(removed=removed, added=added)


def _changes_terms(correction: Correction) -> bool:
    item = correction.subject.item
    if item is None or item.is_private:
        return False
    days = {field.name for field in item.all_fields if field.type == "date"}
    return any(
        cell.column in _DECIDED or (cell.column in days and _has_moved_far(cell))
        for table in correction.changes.tables
        for row in table.entered.changed
        for cell in changed_cells(row, table)
    )


def _has_moved_far(cell: CellChange) -> bool:
    try:
        return abs(date.fromisoformat(cell.after) - date.fromisoformat(cell.before)) > _FAR
    except ValueError:
        return bool(cell.before)
