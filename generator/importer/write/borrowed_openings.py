"""Blocks an imported ledger whose opening balance came from another ledger that is blocked."""

from __future__ import annotations

from generator.check.arithmetic.balances import RunningBalance
from generator.core.values.finding import Finding, Place
from generator.core.values.period import Period
from generator.importer.import_results import ImportedTable, ImportReport
from generator.importer.recognise.last_balances import period_before
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.staging.import_target import ImportState
from generator.read.folders.standing_files import stored_file
from generator.read.formats.cells.row_words import Role

WAITING = "sheet-period-waiting"


def hold_borrowed_openings(report: ImportReport) -> None:
    """Block each such ledger: one misread amount would otherwise carry into every later balance."""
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
