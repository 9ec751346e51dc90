"""Describes what a merge request changes in one village, as the lines of its comment."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from functools import cached_property

from generator.compare.changes.meanings import AccountRenamed, OwnerChanged
from generator.compare.changes.record_change import ChangeKind, RecordChange
from generator.compare.changes.rows.file_diff import FileChanges
from generator.compare.changes.village_state import VillageState
from generator.core.language import _, join_statements, ngettext
from generator.core.values.item import DisclosureItem
from generator.publish.review.quoted_meanings import quoted_meanings, quoted_title
from generator.publish.review.quoted_rows import QuotedRows, candidates_in, is_quotable_book


class ChangeLines:
    """``changes`` are those of one village, and ``after`` is its state with the request."""

    def __init__(self, changes: Sequence[RecordChange], after: VillageState, most_rows: int) -> None:
        self._changes = changes
        self._after = after
        self._most_rows = most_rows

    def of(self, change: RecordChange) -> Iterator[str]:
        """Yield the lines for the change of a record; none if villagers see no difference."""
        item = change.subject.item
        assert item is not None
        yield from _filing_lines(change, item)
        if change.meanings:
            earlier = (other_change.before for other_change in self._changes if other_change.before)
            versions = (*earlier, *self._after.of_item(item.name))
            yield from quoted_meanings(change.meanings, versions, self._candidates)
        if change.kind is not ChangeKind.ADDED:
            yield from row_lines(change.rows, item, self._most_rows, self._candidates)
        if change.only_follows:
            yield _("No direct changes, only those carried over from earlier periods")
        if change.amount:
            yield _("¥{amount} involved").format(amount=f"{change.amount:,.2f}")

    @cached_property
    def _candidates(self) -> set[str]:
        """Return the candidates who are still listed in some election."""
        items = (change.subject.item for change in self._changes)
        elections = {item.name for item in items if item and item.layout == "election"}
        return {
            name
            for item in elections
            for version in self._after.of_item(item)
            for name in candidates_in(version)
        }


def _filing_lines(change: RecordChange, item: DisclosureItem) -> Iterator[str]:
    """Yield what became of the file as a whole."""
    if change.kind is ChangeKind.REMOVED:
        yield _("Withdrawn entirely")
    elif change.kind is ChangeKind.REARRANGED:
        yield _("Rows moved between files, which is not a correction")
    elif change.kind is ChangeKind.MOVED and change.before and not change.meanings:
        title = quoted_title(item, change.before.stem)
        yield _("Filed under another period or name; it was “{title}”").format(title=title)
    if change.refiled:
        titles = (
            quoted_title(successor.item, successor.stem) for successor in change.successors if successor.item
        )
        yield ngettext(
            "{count} row was moved unchanged to {titles}",
            "{count} rows were moved unchanged to {titles}",
            change.refiled,
        ).format(count=change.refiled, titles=join_statements(dict.fromkeys(titles)))


def row_lines(
    changes: FileChanges, item: DisclosureItem | None, most: int, candidates: Collection[str] = ()
) -> Iterator[str]:
    """Yield the lines for up to ``most`` rows of each table."""
    if changes.refusal:
        # Do not print the reason for the refusal, which may quote the file.
        if changes.unread == "before":
            yield _("The earlier version cannot be read, so the rows and amounts were not compared")
        else:
            yield _("The rows cannot be compared; see the file's diff")
    for table in changes.tables:
        rows = QuotedRows(table, item, candidates)
        yield from rows.column_lines()
        yield from rows.sentences(most)
        if (rest := len(rows) - most) > 0:
            yield ngettext(
                "{count} more row is not listed; cunwu diff shows all",
                "{count} more rows are not listed; cunwu diff shows all",
                rest,
            ).format(count=rest)


def removes_text(change: RecordChange) -> bool:
    """Return whether a change removes free text, or may do so because it cannot be compared."""
    if change.before is None and not change.sources:
        return False
    if change.rows.refusal is not None or change.withheld or change.masked:
        return True
    books = (
        meaning.names[0] for meaning in change.meanings if isinstance(meaning, AccountRenamed | OwnerChanged)
    )
    if not all(map(is_quotable_book, books)):
        return True
    return any(QuotedRows(table, change.subject.item).removes_text() for table in change.rows.tables)
