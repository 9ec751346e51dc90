"""Notes on the corrections that raise no flag."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, timedelta

from generator.audit.flags.corrections.changed_figures import DECISION, changed_figures
from generator.audit.flags.corrections.changed_records import CORRECTION_FLAGS, LargeCorrection
from generator.audit.flags.corrections.corrected_books import CorrectedBooks
from generator.check.cross_checks.village_books import Books
from generator.compare.changes.amounts import changed_cells
from generator.compare.changes.rows.table_diff import CellChange
from generator.compare.corrections.correction_kinds import Correction
from generator.core.language import _, ngettext
from generator.core.values.flag import NotCompared

# Filling in the resolution or the date of opening bids silences other red flags, so such a change gets a
# note.
_DECIDED = (DECISION, "开标日")
_FAR = timedelta(days=90)


def passed_corrections(books: Books) -> Iterator[NotCompared]:
    """Yield a note for each unflagged correction that is not a routine update, and one that counts all."""
    if not isinstance(books, CorrectedBooks) or not books.cases:
        return
    rules = [kind.of(books.config) for kind in CORRECTION_FLAGS]
    rule = LargeCorrection()
    passed = []
    for case in books.cases:
        # Only a build sees a page's unpublished change; ignore it, so that all reports agree.
        if case.correction.shown and case.correction.is_waiting:
            continue
        if not any(red_flag.raises(case) for red_flag in rules):
            passed.append(case.correction)
    for correction in filter(_changes_terms, passed):
        reason = _(
            "{record}: on {day} a date was changed, "
            "or a decision or bid opening day was filled in or rewritten; no flag is raised. "
        ).format(record=correction.subject.title, day=correction.day)
        yield rule.not_compared(books, reason + _changes(correction, books))
    for correction in passed:
        if correction.is_update or _changes_terms(correction):
            continue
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
        # `cunwu diff --corrections` excludes its first date.
        first = days[0] - timedelta(days=1)
        # Pass the dates as text: a page would spell out a date object, and the command needs ISO dates.
        reason = reason.format(count=len(days), first=first.isoformat(), last=days[-1].isoformat())
        yield rule.not_compared(books, reason)


def _changes(correction: Correction, books: CorrectedBooks) -> str:
    """Return the sentences on all that changed: cells, columns and whole rows."""
    entered = [table.entered for table in correction.changes.tables]
    removed = sum(len(edits.removed) for edits in entered)
    added = sum(len(edits.added) for edits in entered)
    rows = ""
    if removed or added:
        rows = ngettext(
            "{removed} row was deleted and {added} added (a row whose name or key changed counts as both). ",
            "{removed} rows were deleted and {added} added (a row whose name or key changed counts as "
            "both). ",
            removed,
        )
    return changed_figures(correction, books) + rows.format(removed=removed, added=added)


def _changes_terms(correction: Correction) -> bool:
    """Return whether a correction changed a decision or a bid opening date, or moved any date far."""
    item = correction.subject.item
    if item is None or item.is_private:
        return False
    days = {field.name for field in item.all_fields if field.type == "date"}
    for table in correction.changes.tables:
        for row in table.entered.changed:
            for cell in changed_cells(row, table):
                if cell.column in _DECIDED or (cell.column in days and _has_moved_far(cell)):
                    return True
    return False


def _has_moved_far(cell: CellChange) -> bool:
    try:
        return abs(date.fromisoformat(cell.after) - date.fromisoformat(cell.before)) > _FAR
    except ValueError:
        return bool(cell.before)
