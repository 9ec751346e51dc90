"""Chooses the rows of a withdrawn record that a page or report lists, and says what became of the others."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from itertools import islice

from generator.compare.changes.rows.file_diff import FileChanges, TableChange
from generator.compare.changes.rows.manual_changes import largest_of
from generator.compare.changes.rows.refiled_rows import row_count
from generator.compare.corrections.correction_kinds import Correction
from generator.core.language import _, join_list, ngettext

# The number of rows listed for one table. A phone must still be able to open the page.
MOST_FORMER_ROWS = 500


def listed_rows(changes: FileChanges) -> FileChanges:
    """Return ``changes`` with each long table cut down to the rows with the largest amounts."""
    return replace(changes, tables=tuple(map(_largest_rows, changes.tables)))


def _largest_rows(table: TableChange) -> TableChange:
    entered = table.entered
    kept = set(islice(largest_of(entered, table.difference, table.schema), MOST_FORMER_ROWS))
    if len(kept) < MOST_FORMER_ROWS:
        return table
    added = tuple(row for row in entered.added if row in kept)
    removed = tuple(row for row in entered.removed if row in kept)
    changed = tuple(row for row in entered.changed if row in kept)
    return replace(
        table,
        difference=replace(table.difference, added=added, removed=removed, changed=changed),
        entered=replace(entered, added=added, removed=removed, changed=changed),
    )


def omitted_lines(whole: FileChanges, listed: FileChanges) -> Iterator[str]:
    """Yield a sentence that counts the rows which are not listed, if there are any."""
    if omitted := row_count(whole) - row_count(listed):
        yield ngettext(
            "{count} more row; use cunwu diff to see them all",
            "{count} more rows; use cunwu diff to see them all",
            omitted,
        ).format(count=omitted)


def successor_lines(correction: Correction) -> Iterator[str]:
    """Yield sentences on the records which took a withdrawn record's place, if there are any."""
    withdrawal = correction.withdrawal
    if withdrawal is None or not correction.has_successor:
        return
    distinct = dict.fromkeys(successor.title for successor in withdrawal.successors)
    titles = join_list(_successor_title(title, correction) for title in distinct)
    if withdrawal.refiled:
        yield ngettext(
            "{count} row was moved unchanged to {titles}",
            "{count} rows were moved unchanged to {titles}",
            withdrawal.refiled,
        ).format(count=withdrawal.refiled, titles=titles)
        if others := row_count(correction.gone):
            yield ngettext(
                "{count} row was changed or deleted", "{count} rows were changed or deleted", others
            ).format(count=others)
    else:
        yield _("Similar content was published in {titles}").format(titles=titles)


def _successor_title(title: str, correction: Correction) -> str:
    wording = _("another record titled “{about}”") if title == correction.subject.title else _("“{about}”")
    return wording.format(about=title)
