"""Reports with one message the sheets that come with a list of payments, such as its summaries and copies.

A *draft* is a parsed table that is not written yet.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field

from generator.core.language import join_list
from generator.importer.dispositions.cell_dispositions import Disposition, whole_sheet
from generator.importer.recognise.draft_table import RecognisedWorkbook
from generator.importer.recognise.import_context import ImportContext
from generator.importer.recognise.parsed_table import ParsedTable
from generator.read.formats.cells.grid import Workbook
from generator.read.formats.cells.quoting import typed
from generator.read.grids.cell_findings import FindingFactory
from generator.read.grids.rows.group_names import is_place_name


@dataclass(slots=True)
class _SheetList:
    """One sheet's ``payments`` to persons, the ``groups`` that it names, and its number of ``errors``."""

    payments: Counter[object] = field(default_factory=Counter)
    groups: set[str] = field(default_factory=set)
    errors: int = 0

    def add(self, draft: ParsedTable) -> None:
        batch = (draft.village.slug, draft.item.name, draft.stem, draft.coverage.shorter_span)
        columns = [draft.item.schema.name_of(role) or "" for role in ("person", "amount", "group")]
        for record in draft.records:
            person, amount, group = (record.cells.get(column, "") for column in columns)
            # The rows of a summary name places, or nobody.
            if person and not is_place_name(person):
                self.payments[batch, person, amount] += 1
                if group:
                    self.groups.add(group)
        self.errors += sum(finding.finding.is_error for finding in draft.findings)

    def includes(self, other: _SheetList) -> bool:
        """Return whether this has all payments of ``other``. Namesakes in other groups are other people."""
        are_apart = bool(self.groups and other.groups) and self.groups.isdisjoint(other.groups)
        return other.payments <= self.payments and not are_apart


def set_other_sheets_aside(workbook: Workbook, result: RecognisedWorkbook, context: ImportContext) -> None:
    """Replace the other sheets' drafts and findings by one question, if one sheet has the whole list.

    The clerk must confirm the choice, because a sheet that cannot be read may hold further payments.
    """
    whole = _sheet_with_whole_list(result.drafts)
    if whole is None:
        return
    errors = _errors_by_sheet(result)
    lists = {draft.sheet for draft in result.drafts if draft.item.pays_in_batches} - {whole}
    totals = {draft.item.accepts.also_holds for draft in result.drafts if draft.sheet == whole}
    of_other_items = {
        draft.sheet
        for draft in result.drafts
        if not (draft.item.pays_in_batches or draft.item.name in totals)
    }
    others = lists | (errors.keys() - of_other_items - {whole})
    if not lists and sum(errors[sheet] for sheet in others) < 2:
        return
    result.drafts = [draft for draft in result.drafts if draft.sheet not in others]
    result.findings = [finding for finding in result.findings if finding.sheet not in others]
    result.skipped = [skipped for skipped in result.skipped if skipped.sheet not in others]
    result.dispositions = [span for span in result.dispositions if span.sheet not in others]
    grids = [grid for grid in workbook.grids if grid.name in others]
    for grid in grids:
        result.dispositions += whole_sheet(grid, Disposition.OPEN)
    names = join_list(grid.name for grid in grids)
    reporter = FindingFactory(workbook.file, grids[0].name, context.hides)
    result.findings.append(reporter.finding("sheet-others", names=names, whole=whole, typed=typed(whole)))


def _sheet_with_whole_list(drafts: Sequence[ParsedTable]) -> str | None:
    """Return the sheet whose lists have every payment of the workbook's other lists, or None."""
    lists: dict[str, _SheetList] = {}
    for draft in drafts:
        if draft.item.pays_in_batches:
            lists.setdefault(draft.sheet, _SheetList()).add(draft)
    complete = [
        sheet
        for sheet, sheet_list in lists.items()
        if sheet_list.payments and all(map(sheet_list.includes, lists.values()))
    ]
    return min(complete, key=lambda sheet: lists[sheet].errors, default=None)


def _errors_by_sheet(result: RecognisedWorkbook) -> Counter[str]:
    errors = Counter(finding.sheet for finding in result.findings if finding.finding.is_error)
    for draft in result.drafts:
        errors.update(draft.sheet for finding in draft.findings if finding.finding.is_error)
    return errors
