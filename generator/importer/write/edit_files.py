"""Gives each imported table the bytes of its file, and holds back a table that does not fit."""

from __future__ import annotations

from decimal import Decimal

from generator.check.arithmetic.balances import RunningBalance
from generator.core.git.committed_file import is_committed
from generator.core.language import _
from generator.core.values.list_people import names_recipients
from generator.editing.edit_table import edited_table
from generator.editing.new_table import new_table
from generator.editing.next_version import EditError, NextVersion
from generator.editing.written_closings import written_closings
from generator.importer.import_results import ImportedTable, ImportReport
from generator.importer.staging.import_target import ImportState, TargetFile
from generator.read.folders.stored_files import format_of
from generator.read.formats.cells.row_words import Role
from generator.read.tables.canonical_rows import rows_by_column
from generator.read.tables.csv_file import saved_table
from generator.read.tables.table_reader import TableReader


def edit_files(report: ImportReport, language: str, *, are_own_files: bool) -> None:
    """Set the ``edited`` bytes of the tables. Nothing is written yet.

    An existing file keeps its headings, and a new one is in the county's ``language``. If the sheets
    ``are_own_files``, the clerk has edited stored entries, and their closing balance follows.
    The desk then asks for consent to the ``replaced_closings``.
    """
    for table in report.placed:
        try:
            if table.state == ImportState.SAME:
                table.edited = table.target.path.read_bytes()
            elif table.state == ImportState.NEW:
                table.edited = _new_file(table, language)
            elif table.state == ImportState.REPLACED:
                keeps_closing = not are_own_files and not _states_closing(table)
                table.edited = _edited(table, language, keeps_closing=keeps_closing)
                table.replaced_closings = _replaced_closings(table)
        except EditError as error:
            table.hold(error.finding)


def _new_file(table: ImportedTable, language: str) -> bytes:
    item = table.draft.item
    reader = TableReader(item.schema, hides_values=item.is_private)
    of_recipients = names_recipients(item.schema, table.draft.headings)
    target = table.target
    return new_table(target.content, language, target.display_path, reader, names_recipients=of_recipients)


def _edited(table: ImportedTable, language: str, *, keeps_closing: bool) -> bytes:
    target = table.target
    item = table.draft.item
    stored = target.path.read_bytes()
    header, rows = rows_by_column(target.content)
    computed = [record.cells for record in table.draft.records]
    version = NextVersion(header, rows, computed, keeps_closing=keeps_closing, must_be_valid=True)
    reader = TableReader(item.schema, hides_values=item.is_private, mappings=target.mappings)
    try:
        return edited_table(stored, version, target.display_path, reader, language)
    except EditError:
        if saved_table(stored, item.schema, target.display_path, target.mappings) is not None:
            raise
    require_copy_in_git(target, stored)
    if format_of(target.display_path) == "yaml":
        return edited_table(b"[]\n", version, target.display_path, reader, language)
    return _new_file(table, language)


def require_copy_in_git(target: TargetFile, stored: bytes) -> None:
    """Raise EditError unless a broken file may be replaced whole, because git keeps what it contains."""
    if stored.strip() and not is_committed(target.path, stored):
        why = _("it has errors, and git has no copy of it")
        hint = _("Commit the file, or move it out of the county's folder, and import again")
        raise EditError(target.display_path, why, hint)


def _replaced_closings(table: ImportedTable) -> tuple[tuple[Decimal, Decimal], ...]:
    """Return the closing rows of an edited ledger that changed to a figure which the clerk has not given."""
    draft = table.draft
    target = table.target
    if not draft.item.has_check(RunningBalance):
        return ()
    reader = TableReader(draft.item.schema, mappings=target.mappings)
    stored = written_closings(target.path.read_bytes(), target.display_path, reader).apart
    if not stored:
        return ()
    edited = written_closings(table.file_content(), target.display_path, reader).apart
    given = {record.balance for record in draft.records if record.has_balance or record.has_stated_closing}
    given |= {claim.amount for claim in draft.claims}
    given |= {tally.given.amount for tally in table.verdict.tallies if tally.given}
    pairs = zip(stored, edited, strict=False)
    return tuple((was, now) for was, now in pairs if was != now and now not in given)


def _states_closing(table: ImportedTable) -> bool:
    """Return whether the new sheet, or a figure that the clerk gave with it, states a closing balance."""
    draft = table.draft
    if any(claim.role in (Role.CLOSING, Role.BALANCE) for claim in draft.claims):
        return True
    if any(record.has_stated_closing for record in draft.records):
        return True
    if draft.records and draft.records[-1].has_balance:
        return True
    return any(tally.given is not None for tally in table.verdict.tallies)
