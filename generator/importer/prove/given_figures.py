"""Compares imported tables with control figures that the clerk enters, such as a bank balance.

A *tally* is the TableSums of one ledger account, or of a whole list.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from generator.check.figures import money
from generator.core.config.county_language import county_language
from generator.core.language import _, join_statements
from generator.core.values.batch_name import BatchKind
from generator.core.values.finding import Finding, Place
from generator.importer.import_results import ImportedTable
from generator.importer.staging.import_target import ImportState
from generator.importer.staging.register_entry import DraftRegisterLine
from generator.importer.staging.verdict import GivenFigure, TableSums, Witness
from generator.read.folders.find_files import LEDGER
from generator.read.grids.cell_findings import CellFinding


def names_of(table: ImportedTable, sums: TableSums) -> tuple[str, ...]:
    """Return the words that together distinguish a tally from every other of an import."""
    draft = table.draft
    return (draft.village.name, draft.item.title, draft.stem, *sums.names)


def compare_given(tables: Sequence[ImportedTable], figures: Sequence[GivenFigure]) -> None:
    """Add each figure to the verdict of its table; hold back what differs without a reason."""
    tallies = [(table, index) for table in tables for index in range(len(table.verdict.tallies))]
    for figure in figures:
        matching = [
            (table, index)
            for table, index in tallies
            if set(figure.names) <= set(names_of(table, table.verdict.tallies[index]))
        ]
        if len(matching) == 1:
            _compare(*matching[0], figure)
        elif _is_total_of(figure, matching):
            for table, index in matching:
                _compare(table, index, replace(figure, amount=table.verdict.tallies[index].result))
        elif not figure.names and len(tables) == 1 and _lacks_opening(tables[0], figure):
            _hold(tables[0], "opening-missing")
        elif not any(table.state == ImportState.HELD for table in tables):
            choices = join_statements(
                ",".join(names_of(table, table.verdict.tallies[index])) for table, index in tallies
            )
            for table in tables:
                if choices:
                    _hold(table, "sheet-given-unplaced", given=money(figure.amount), choices=choices)
                else:
                    _hold(table, "sheet-given-unused", given=money(figure.amount))


def with_reasons(entry: DraftRegisterLine, table: ImportedTable, root: Path) -> DraftRegisterLine:
    """Return a table's line of the register with the reasons for its differences."""
    control_figures = (sums.given for sums in table.verdict.tallies if sums.differs)
    reasons = dict.fromkeys(given.reason for given in control_figures if given and given.is_registered)
    if not reasons or "说明" in entry.missing:
        return entry
    with county_language(root):
        text = _("Outstanding items: {reason}").format(reason=join_statements(reasons))
    return replace(entry, cells={**entry.cells, "说明": text}, is_demanded=True)


def _lacks_opening(table: ImportedTable, figure: GivenFigure) -> bool:
    """Return whether ``figure`` can only be the closing balance of a ledger whose opening is unknown.

    The tallies of such a ledger are its income and its expenses, and the figure is neither of them.
    """
    tallies = table.verdict.tallies
    if table.draft.item.name != LEDGER or not tallies:
        return False
    return all(sums.opening is None and sums.result != figure.amount for sums in tallies)


def _is_total_of(figure: GivenFigure, tallies: Sequence[tuple[ImportedTable, int]]) -> bool:
    """Return whether one payment covers these lists, as when a sheet was split by scheme."""
    paid = []
    recovered = []
    for table, index in tallies:
        sums = table.verdict.tallies[index]
        if sums.opening is not None or sums.given is not None:
            return False
        if table.draft.item.batch_of(table.draft.slug).kind is BatchKind.RECOVERED:
            recovered.append(sums.result)
        else:
            paid.append(sums.result)
    if not paid:
        return bool(recovered) and sum(recovered) == figure.amount
    return sum(paid) - sum(recovered) == figure.amount


def _compare(table: ImportedTable, index: int, figure: GivenFigure) -> None:
    tallies = list(table.verdict.tallies)
    sums = replace(tallies[index], given=figure)
    tallies[index] = sums if sums.differs else replace(sums, witnesses=(*sums.witnesses, Witness.GIVEN))
    table.verdict = replace(table.verdict, tallies=tuple(tallies))
    if sums.differs and not figure.reason:
        message_args = {"counted": money(sums.result), "difference": money(abs(sums.result - figure.amount))}
        _hold(table, "sheet-given-differs", account=sums.prefix, given=money(figure.amount), **message_args)


def _hold(table: ImportedTable, code: str, **message_args: str) -> None:
    table.findings.append(CellFinding(Finding.of(code, Place(table.file), **message_args), table.draft.sheet))
    table.state = ImportState.HELD
