"""View models for the upload page: tabs, tables and findings.

An upload is a clerk's files with all edits so far. A finding is an error or a warning about a cell. A table's
``draft`` is its parsed content; ``read_back`` are notes on the values that the importer filled in by rule.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace

from generator.core.language import (
    N_,
    _,
    join_clauses,
    join_texts,
    translate_message,
    translate_term,
)
from generator.core.system.shown_names import mask_digits
from generator.core.values.period import Period
from generator.core.values.schemes import spelt_name
from generator.desk.pages.views.diff_view import change_counts
from generator.desk.pages.views.proof_view import ProofView, awaits_correction, proof_of
from generator.desk.pages.views.row_choices import row_of
from generator.desk.stores.import_cache import (
    SIDES_QUESTION,
    ImportedUpload,
    is_row_question,
)
from generator.desk.stores.uploads import TableHints, Upload
from generator.desk.web.form_input import scheme_titles, spoken_period
from generator.importer.import_results import ImportedTable
from generator.importer.recognise.guessed_categories import UNCONFIRMED_INCOME, side_of
from generator.importer.staging.import_target import ImportState
from generator.read.formats.cells.grid import Grid, parse_cell_name
from generator.read.grids.cell_findings import TO_CORRECT, CellFinding
from generator.read.grids.row_data.row_records import Record
from generator.subjects.finance.citations import without_citation

PAGE_FINDINGS = 40
OPEN_CATEGORIES = ("sheet-category-unsure", UNCONFIRMED_INCOME)
CATEGORY_DOUBTS = (*OPEN_CATEGORIES, "category-unstated")
_STATES = {
    ImportState.NEW: (N_("New period"), "new"),
    ImportState.SAME: (N_("Same as what is published, no need to submit it again"), "same"),
    ImportState.REPLACED: (N_("Replaces what is already there"), "replaced"),
    ImportState.HELD: (N_("Can be submitted once errors are fixed"), "held"),
}
# Further findings after which the clerk is asked for a sheet's village, item and period.
_IDENTITY_CODES = frozenset(
    {"period-kind", "period-outside", "item-not-applicable", "schema-not-valid", "sheet-twice"}
)


@dataclass(frozen=True, slots=True)
class Tab:
    """One sheet of one file; a file that cannot be opened has one tab without a grid."""

    file: str
    number: int
    sheet: str
    title: str
    grid: Grid | None
    findings: tuple[CellFinding, ...]
    is_hidden: bool = False
    read_back: tuple[CellFinding, ...] = ()

    @property
    def errors(self) -> int:
        """Return how many errors this sheet has."""
        return sum(finding.finding.is_error for finding in self.findings)

    @property
    def warnings(self) -> int:
        """Return how many warnings this sheet has."""
        return len(self.findings) - self.errors


def tabs_of(imported: ImportedUpload) -> list[Tab]:
    """Return the sheets of all files, in their order."""
    tabs = []
    several = len(imported.upload.files) > 1
    read_back = imported.report.read_back()
    for number, file in enumerate(imported.upload.files):
        cell_findings = [finding for name, finding in imported.findings if name == file]
        workbook = imported.report.workbooks.get(file)
        grids = [grid for grid in workbook.grids if grid.name not in TO_CORRECT.values()] if workbook else []
        of_file = tuple(finding for finding in cell_findings if not finding.sheet)
        if not grids:
            tabs.append(Tab(file, number, "", file, None, of_file))
        for index, grid in enumerate(grids):
            of_sheet = tuple(finding for finding in cell_findings if finding.sheet == grid.name)
            name = mask_digits(grid.name)
            title = file
            if len(grids) > 1:
                title = f"{file} · {name}" if several else name
            findings = (*of_file, *of_sheet) if index == 0 else of_sheet
            by_rule = tuple(
                note for source, note in read_back if source == file and note.sheet in ("", grid.name)
            )
            tabs.append(
                Tab(
                    file=file,
                    number=number,
                    sheet=grid.name,
                    title=title,
                    grid=grid,
                    findings=findings,
                    is_hidden=grid.is_hidden,
                    read_back=by_rule,
                )
            )
    return tabs


def filled_by_rule(tab: Tab) -> list[str]:
    """Return what was filled in by rule, each once; the categories that are unsure are marked instead."""
    findings = (cell_finding.finding for cell_finding in tab.read_back)
    return list(
        dict.fromkeys(finding.desk_message for finding in findings if finding.code not in OPEN_CATEGORIES)
    )


@dataclass(frozen=True, slots=True)
class TableView:
    """One recognised table: its title, its source and its state."""

    title: str
    file: str
    sheet: str
    rows: int
    state: str
    kind: str
    detail: str
    is_private: bool
    proof: ProofView | None = None


def recognised_tables(imported: ImportedUpload) -> list[TableView]:
    """Return a view of each recognised table."""
    return [_table(table, imported.upload) for table in imported.report.placed]


def _table(table: ImportedTable, upload: Upload) -> TableView:
    draft = table.draft
    title, kind = _STATES[table.state]
    state = translate_message(title)
    if awaits_correction(table):
        state = _("Awaiting correction")
        kind = "held"
    if table.replaces_nil:
        state = _("Corrects the earlier nil report")
        kind = "replaced"
    if table.update:
        state = _("Update")
        kind = "new"
    if table.target.display_path in upload.given_up:
        state = _("Already submitted, or no longer to be submitted")
        kind = "same"
    detail = (
        join_clauses(change_counts(table.target.difference)) if table.state == ImportState.REPLACED else ""
    )
    title = join_texts(
        " ",
        (
            draft.village.name,
            draft.period.title,
            draft.item.batch_title(draft.slug) if draft.item.schemes else translate_term(draft.item.title),
        ),
    )
    proof = None if upload.document is not None else proof_of(table, upload)
    rows = len(draft.records)
    return TableView(
        title=title,
        file=table.file,
        sheet=draft.sheet,
        rows=rows,
        state=state,
        kind=kind,
        detail=detail,
        is_private=draft.item.is_private,
        proof=proof,
    )


@dataclass(frozen=True, slots=True)
class FindingView:
    """One finding with its cell."""

    cell: str
    column: str
    message: str
    hint: str  # "" if the previous finding has the same hint
    is_error: bool
    is_in_picture: bool = False  # whether the cell came from a picture, whose crop can be shown
    asks_row: bool = False  # whether it asks what a row is
    sides: tuple[str, ...] = ()  # the debit and credit headings, if it asks what they mean


@dataclass(frozen=True, slots=True)
class FindingsView:
    """A page of findings, errors first; ``before`` and ``after`` are where the neighbouring pages begin."""

    listed: tuple[FindingView, ...]
    first: int
    total: int
    before: int | None
    after: int | None


def findings_of(imported: ImportedUpload, tab: Tab | None, first: int) -> FindingsView:
    """Return the findings of a sheet from the ``first`` on."""
    findings = sorted(tab.findings, key=_order) if tab else []
    # Both headings are marked in the grid, but they are one question.
    first_by_sides = {
        _debit_credit_headings(cell_finding): cell_finding for cell_finding in reversed(findings)
    }
    findings = [
        cell_finding
        for cell_finding in findings
        if not _debit_credit_headings(cell_finding)
        or first_by_sides[_debit_credit_headings(cell_finding)] is cell_finding
    ]
    first = first if first < len(findings) else 0
    listed = []
    last_hint = ""
    for cell_finding in findings[first : first + PAGE_FINDINGS]:
        view = finding_view(cell_finding, tab)
        # Consecutive findings with the same hint show it once.
        listed.append(replace(view, hint="") if view.hint == last_hint else view)
        last_hint = view.hint
    after = first + PAGE_FINDINGS
    return FindingsView(
        tuple(listed),
        first,
        len(findings),
        max(0, first - PAGE_FINDINGS) if first else None,
        after if after < len(findings) else None,
    )


def finding_view(cell_finding: CellFinding, tab: Tab | None) -> FindingView:
    """Return one finding of a sheet with the ways to answer it."""
    finding = cell_finding.finding
    ocr_cells = tab.grid.seen if tab is not None and tab.grid is not None else {}
    return FindingView(
        cell_finding.cell,
        finding.place.heading or finding.place.column or "",
        finding.desk_message,
        finding.desk_hint,
        finding.is_error,
        is_in_picture=finding.is_error and parse_cell_name(cell_finding.cell) in ocr_cells,
        asks_row=is_row_question(cell_finding),
        sides=_debit_credit_headings(cell_finding),
    )


def _debit_credit_headings(finding: CellFinding) -> tuple[str, ...]:
    if finding.finding.code != SIDES_QUESTION:
        return ()
    # The finding's values are quoted for a shell.
    return tuple(str(finding.finding.facts[side]).strip('"') for side in ("debit", "credit"))


def _order(finding: CellFinding) -> tuple[bool, str, int, str]:
    position = parse_cell_name(finding.cell)
    row = 0
    if position:
        row = position[0] + 1
    elif finding.cell.isdigit():
        row = int(finding.cell)
    return (not finding.finding.is_error, finding.finding.code, row, finding.cell)


@dataclass(frozen=True, slots=True)
class IdentityView:
    """The village, item and period given for a sheet; ``is_asked`` when the clerk must supply them.

    ``period`` and ``name`` are as she says them. ``names`` are the county's schemes; ``periods`` those to
    choose from where only the period is open.
    """

    hints: TableHints
    is_asked: bool
    period: str = ""
    name: str = ""
    names: tuple[str, ...] = ()
    periods: tuple[Period, ...] = ()


def identity_view(imported: ImportedUpload, tab: Tab) -> IdentityView:
    """Return the form for a sheet's village, item and period."""
    hints = imported.upload.hints_of(tab.file, tab.sheet)
    titles = scheme_titles(imported.snapshot)
    choices = next(
        filter(None, (cell_finding.finding.facts.get("choices") for cell_finding in tab.findings)), ""
    )
    periods = tuple(map(Period.parse, str(choices).split()))
    name = titles.get(hints.slug) or spelt_name(hints.slug) or hints.slug
    is_asked = any(map(is_about_identity, tab.findings))
    return IdentityView(hints, is_asked, spoken_period(hints.period), name, tuple(titles.values()), periods)


def is_about_identity(finding: CellFinding) -> bool:
    """Return whether a finding is answered by giving a sheet's village, item or period."""
    code = finding.finding.code
    return code in _IDENTITY_CODES or code.startswith(("sheet-item-", "sheet-village-", "sheet-period-"))


def unsure_categories(tab: Tab, table: ImportedTable) -> Iterator[tuple[Record, str, str]]:
    """Yield each entry of doubtful category, its summary without our citations, and a likelier category."""
    guesses = {}
    for cell_finding in (*tab.findings, *tab.read_back):
        if cell_finding.finding.code in CATEGORY_DOUBTS:
            facts = cell_finding.finding.facts
            guesses[row_of(cell_finding.cell), facts.get("value"), facts.get("side")] = str(
                facts.get("likely", "")
            )
    category, lead = (table.draft.item.schema.name_of(role) for role in ("category", "lead"))
    if not (guesses and category and lead):
        return
    for record in table.draft.records:
        is_here = (record.file, record.sheet) == (tab.file, tab.sheet)
        # The checks' findings about the village's own categories quote neither the category nor the side.
        is_own = table.draft.item.schema.field_named(category).is_own(record.cells[category])
        guess = (None, None) if is_own else (record.cells[category], side_of(record))
        if is_here and (key := (record.row + 1, *guess)) in guesses:
            summary = record.cells[lead]
            for offer in (offer for offer in table.links if offer.is_accepted and offer.is_of(record)):
                summary = without_citation(summary, offer.choice.ref)
            yield record, summary, guesses[key]
