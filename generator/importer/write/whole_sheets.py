"""Holds back the imported tables that depend on a refused one.

These are the other periods of its sheet, so that the corrected sheet needs no --replace; the ledgers whose
other entries it may have; and the ledgers whose opening balance came from it.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.check.arithmetic.balances import RunningBalance
from generator.core.values.finding import Finding, Place
from generator.core.values.period import Period
from generator.core.values.village import Village
from generator.importer.import_options import ImportOptions
from generator.importer.import_results import ImportedTable, ImportReport
from generator.importer.recognise.join_tables import filled_sides
from generator.importer.recognise.last_balances import period_before
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.staging.import_target import ImportState
from generator.read.formats.cells.row_words import Role
from generator.read.grids.cell_findings import CellFinding
from generator.read.stems.standing_files import stored_file

WAITING = "sheet-period-waiting"


def hold_refused_sheets(report: ImportReport, options: ImportOptions) -> None:
    """Block the rest of each refused sheet, and the ledgers that it may be a part of.

    Where a sheet covers several villages, one village's mistake does not block the others.
    """
    _hold_borrowed_openings(report)
    while _hold_other_periods(report, options):
        _hold_borrowed_openings(report)


def _hold_other_periods(report: ImportReport, options: ImportOptions) -> bool:
    """Block the tables that share a sheet or a ledger with a refused one; return whether there were any."""
    refused = {
        (table.draft.village, table.draft.item.name, sheet)
        for table in report.placed
        if not table.is_sound
        for sheet in table.sheets
    }
    refused |= {
        (table.draft.village, table.draft.item.name, sheet)
        for table in _incomplete_ledgers(report, options)
        for sheet in table.sheets
    }
    writable = [table for table in report.placed if table.state in (ImportState.NEW, ImportState.REPLACED)]
    others = []
    for table in writable:
        if any((table.draft.village, table.draft.item.name, sheet) in refused for sheet in table.sheets):
            others.append(table)
    # The stored tables whose balances would have followed depend on all of the village's new tables.
    followed = {table.draft.village for table in others} & {table.draft.village for table in report.following}
    others += (table for table in writable if table.draft.village in followed)
    report.following[:] = [table for table in report.following if table.draft.village not in followed]
    for table in others:
        table.hold()
    for empty in report.nothing:
        if (empty.draft.village, empty.draft.item.name, (empty.file, empty.draft.sheet)) in refused:
            empty.is_registered = False
    return bool(others)


def _hold_borrowed_openings(report: ImportReport) -> None:
    """Block each ledger whose opening balance came from a blocked one.

    One misread amount would otherwise carry into every later balance.
    """
    blocked: dict[tuple[str, str], tuple[Period, Period]] = {}
    for table in sorted(report.placed, key=lambda table: table.draft.period.start):
        draft = table.draft
        if not draft.item.has_check(RunningBalance):
            continue
        key = (draft.village.slug, draft.item.name)
        first, last = blocked.pop(key, (draft.period, draft.period))
        depends_on_blocked = last != draft.period and _inherits_opening(draft) and _comes_next(table, last)
        if depends_on_blocked and table.is_sound and table.state != ImportState.SAME:
            table.hold(Finding.of(WAITING, Place(table.file), period=first.title))
        if not table.is_sound:
            blocked[key] = (first if depends_on_blocked else draft.period, draft.period)


def _inherits_opening(draft: ParsedTable) -> bool:
    """Return whether some account's balances are not based on any balance that the sheet states."""
    if draft.opening is not None:
        return False
    opened = {(claim.file, claim.sheet) for claim in draft.claims if claim.role is Role.OPENING}
    stated: dict[tuple[str, ...], bool] = {}
    for record in draft.records:
        account = record.book
        stated[account] = stated.get(account) or record.has_balance or (record.file, record.sheet) in opened
    return not all(stated.values())


def _comes_next(table: ImportedTable, earlier: Period) -> bool:
    """Return whether the county has no ledger between the period ``earlier`` and that of ``table``."""
    period = table.draft.period
    while (period := period_before(period)).start > earlier.start:
        if stored_file(table.target.path.parent, period.text).exists():
            return False
    return True


def _incomplete_ledgers(report: ImportReport, options: ImportOptions) -> Iterator[ImportedTable]:
    """Yield the months of each ledger of ``report`` that a refused sheet belongs to, or may belong to.

    Written alone, a list of expenses would publish months in which no money came in.
    """
    ledgers: dict[tuple[Village, str], list[ImportedTable]] = {}
    for table in report.placed:
        if table.draft.item.is_ledger:
            ledgers.setdefault((table.draft.village, table.draft.item.name), []).append(table)
    troubled = {table.draft.village for table in report.placed if not table.is_sound}
    unread = _errors_of_unread_sheets(report)
    has_unknown_sheet = any(not error.covers for error in unread)
    proposed = {place for _file, finding in report.findings for place in finding.covers}
    is_archive = any(given.outer_folders is not None for given in options.files.values())
    for (village, item), months in ledgers.items():
        waiting = {period for slug, period in proposed if slug == village.slug}
        is_asked_for = (options.asked.village, options.asked.item) == (village, item)
        has_held_month = not all(month.is_sound for month in months)
        has_refused_part = waiting or (unread and is_asked_for) or has_held_month
        # The item of a refused sheet is a guess: a list of gifts may be the income of a list of expenses.
        may_lack_side = (waiting or has_unknown_sheet or village in troubled) and _is_one_sided(months)
        if may_lack_side:
            yield from months
        elif is_archive:
            # A folder has the books of many years, so only the months that await an answer are held back.
            yield from (table for table in months if table.draft.period.text in waiting)
        elif has_refused_part:
            yield from months


def _errors_of_unread_sheets(report: ImportReport) -> list[CellFinding]:
    """Return the errors of the files and sheets that gave no table."""
    read = {(file, name) for table in report.placed for file, sheet in table.sheets for name in (sheet, "")}
    return [
        finding
        for file, finding in report.findings
        if finding.finding.is_error and (file, finding.sheet) not in read
    ]


def _is_one_sided(months: Sequence[ImportedTable]) -> bool:
    """Return whether a ledger has only income or only expenses, and no balance shows that to be all."""
    sides = {side for table in months for side in filled_sides(table.draft)}
    has_balance = any(record.has_balance for table in months for record in table.draft.records)
    return len(sides) == 1 and not has_balance
