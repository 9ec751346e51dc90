"""Recognises a sheet that is a trial balance (科目余额表), with its village and its period."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from generator.core.values.village import Village
from generator.importer.recognise.import_context import SheetContext
from generator.importer.recognise.table_identity import (
    UnidentifiedTableError,
    date_mentions_in,
    time_of,
    village_of,
)
from generator.read.folders.find_files import LEDGER
from generator.read.formats.cells.book_names import name_in_titles
from generator.read.formats.cells.grid import Grid
from generator.read.grids.cell_findings import FindingFactory
from generator.read.grids.layouts.trial_balance import TrialBalance, read_trial_balance


@dataclass(frozen=True, slots=True)
class TrialSheet:
    """An imported trial balance. Its ``village``, ``span`` and ``owner`` are empty unless it states them."""

    trial: TrialBalance
    reporter: FindingFactory
    village: Village | None
    span: tuple[date, date] | None
    owner: str


def trial_sheet(grid: Grid, sheet: SheetContext) -> TrialSheet | None:
    """Return the trial balance on a sheet, or None; raises UnidentifiedTableError."""
    versions = sheet.context.directory.items.get(LEDGER)
    # Other items, such as debts, may be taken from a trial balance if the clerk asks for them.
    if not versions or sheet.asked.item not in ("", LEDGER, versions[-1].accepts.also_holds):
        return None
    trial = read_trial_balance(grid)
    if trial is None:
        return None
    texts = [*trial.titles, grid.name, sheet.stem]
    name_dates = [date_mentions_in(grid.name), date_mentions_in(sheet.stem, sheet.name)]
    time = time_of(versions[-1], sheet.asked, list(map(date_mentions_in, trial.titles)), name_dates)
    span = (time.period.start, time.period.end) if time.period else time.span
    try:
        village = village_of(sheet.context.directory, sheet.asked, texts)
    except UnidentifiedTableError as error:
        if error.code != "sheet-village-absent":
            raise
        village = None
    # The sheet's rows may name people, so its findings quote no cell.
    reporter = FindingFactory(sheet.file, grid.name, sheet.context.hides, hides_all=True)
    return TrialSheet(trial, reporter, village, span, name_in_titles("entity", texts))
