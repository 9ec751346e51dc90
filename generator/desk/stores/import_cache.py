"""Imports an upload without writing, and caches the report until the upload or its villages change.

An upload is a clerk's files with all edits so far. The report's ``placed`` tables are those whose village,
item and period are known; a table ``is_sound`` if it can be written. A figure is an amount that the clerk
types in, such as a bank balance, to reconcile a table with.
"""

from __future__ import annotations

import hashlib
from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import date

from generator.check.succession import ending_text, outside_text
from generator.core.config.people import folders_without_permission
from generator.core.config.translations import in_english
from generator.core.language import _
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.finding import Finding, Place, Severity
from generator.core.values.fixed_reasons import FixedReason
from generator.core.values.period import read_stem
from generator.core.values.proof import is_unsettled
from generator.core.values.village import Village, distinct_names
from generator.desk.stores.county_cache import CountySnapshot, FileStats, village_stats
from generator.desk.stores.keyed_cache import KeyedCache
from generator.desk.stores.row_drafts import is_row, row_draft
from generator.desk.stores.source_account import read_document_source
from generator.desk.stores.uploads import ImportSummary, TableHints, Upload, UploadStore
from generator.desk.stores.waiting_months import WaitingMonths
from generator.desk.submissions.submission import Submission
from generator.importer.documents.check_document import DocumentDraft, check_document
from generator.importer.import_options import ImportOptions
from generator.importer.import_results import ImportedTable, ImportReport
from generator.importer.import_row import TableSoFar, import_row
from generator.importer.import_tables import import_tables
from generator.importer.prove.given_figures import names_of
from generator.importer.recognise.identity.welfare_rows import WELFARE_NAMES
from generator.importer.recognise.table_identity import GivenIdentity
from generator.importer.staging.import_target import ImportState
from generator.importer.staging.verdict import GivenFigure, Witness
from generator.importer.write.whole_lists import PART_OF_PERIOD, ROWS_LOST
from generator.privacy.leaks import NAMED_KINDS
from generator.read.folders.find_files import County
from generator.read.formats.cells.row_words import ANSWERS
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.proposals.propose_mappings import PROPOSED

# Each pool process caches about fifty ledgers of 300 rows. Every upload counts as at least 100 rows.
_CACHED_CELLS = 225_000
_CELLS_OF_ANY = 1_000
# Findings that are answered by saying which column a heading is.
HEADING_QUESTIONS = (
    *("sheet-heading-unknown", "sheet-heading-twice", "sheet-column-matters"),
    *("sheet-side-unknown", "sheet-debit-unknown", "sheet-amount-meaning", "amount-direction"),
    "sheet-hidden-columns",
)
# Findings that are answered by saying what a row is.
_ROW_QUESTIONS = (
    "sheet-row-doubt",
    "sheet-figure-unplaced",
    "sheet-state",
    "row-unpaid",
    "sheet-below-note",
    "sheet-not-household",
    "sheet-recovery-unclear",
    "sheet-month-differs",
    "sheet-note-meaning",
    "sheet-total-name",
    "sheet-opening-earlier",
    "sheet-hidden-rows",
    "sheet-struck-cells",
    "sheet-struck-by-rule",
    "sheet-red-figure",
)
SIDES_QUESTION = "sheet-sides-open"
FIGURE_DIFFERS = "sheet-given-differs"
OUTSIDE = "sheet-village-outside"
# Findings that the masked wording would fix.
NAME_CODES = frozenset(f"private-{kind}" for kind in NAMED_KINDS)
_QUESTIONS = (
    "sheet-column-missing",
    PROPOSED,
    SIDES_QUESTION,
    ROWS_LOST,
    PART_OF_PERIOD,
    WELFARE_NAMES,
    *HEADING_QUESTIONS,
)
# Findings that the desk handles itself: its form gives the register line, approval writes the list
# commitment, and the page shows what is replaced.
IGNORED_CODES = frozenset({"sheet-register-open", "seal-missing", "seal-stale", "sheet-differs"})
# Findings about other tables than those of the upload: they appear above all its sheets.
FOLLOWING_CODES = frozenset({"sheet-later-follows", "sheet-other-wrong"})


@dataclass(frozen=True, slots=True)
class ImportedUpload:
    """An upload with its import report."""

    upload: Upload
    report: ImportReport
    snapshot: CountySnapshot

    @property
    def findings(self) -> list[tuple[str, CellFinding]]:
        """Return the findings to show the clerk, each with its file."""
        return [
            (file, finding)
            for file, finding in self.report.all_findings()
            if finding.finding.code not in IGNORED_CODES and finding.finding.code not in FOLLOWING_CODES
        ]

    @property
    def tables(self) -> list[ImportedTable]:
        """Return the tables that can be submitted: valid, changed, and not yet submitted or abandoned."""
        given_up = self.upload.given_up
        return [
            table
            for table in self.report.placed
            if table.is_sound
            and table.state != ImportState.SAME
            and table.target.display_path not in given_up
        ]

    @property
    def following(self) -> list[ImportedTable]:
        """Return the existing tables whose balances are recomputed from ``tables``, and submitted too."""
        causes = {(table.draft.village, sheet) for table in self.tables for sheet in table.sheets}
        following = []
        for table in self.report.following:
            if table.target.display_path in self.upload.given_up:
                continue
            if any((table.draft.village, sheet) in causes for sheet in table.sheets):
                following.append(table)
        return following

    @property
    def is_all_handed_in(self) -> bool:
        """Return whether submitting the tables leaves nothing: no error, and no other changed table."""
        submitted = {id(table) for table in self.tables}
        rest = (table for table in self.report.placed if id(table) not in submitted)
        return not self.errors and all(table.state == ImportState.SAME for table in rest)

    @property
    def errors(self) -> int:
        """Return how many errors there are."""
        return sum(finding.finding.is_error for _file, finding in self.findings)

    @property
    def summary(self) -> ImportSummary:
        """Return what the month board shows of the upload."""
        errors = (
            cell_finding.finding.desk_message
            for _file, cell_finding in self.findings
            if cell_finding.finding.is_error
        )
        paths = dict.fromkeys(table.target.display_path for table in self.report.placed)
        is_published = bool(paths) and all(table.state == ImportState.SAME for table in self.report.placed)
        problem = next(errors, "")
        return ImportSummary(tuple(paths), problem, is_published, in_english(problem))

    @property
    def has_names(self) -> bool:
        """Return whether an error is about a name that the masked wording would fix."""
        return any(
            cell_finding.finding.is_error and cell_finding.finding.code in NAME_CODES
            for _file, cell_finding in self.findings
        )

    @property
    def questions(self) -> int:
        """Return the number of distinct questions; one answer settles a column for all sheets."""
        columns = {finding.finding.message for _file, finding in self.findings if is_question(finding)}
        return len(columns) + self.row_questions

    @property
    def row_questions(self) -> int:
        """Return the number of questions about single rows."""
        return sum(is_row_question(finding) for _file, finding in self.findings)

    @property
    def errors_to_fix(self) -> int:
        """Return the number of errors that must be corrected one by one."""
        errors = (finding for _file, finding in self.findings if finding.finding.is_error)
        return sum(not is_question(finding) and not is_row_question(finding) for finding in errors)


def is_row_question(cell_finding: CellFinding) -> bool:
    """Return whether a finding is answered by saying what its row is."""
    finding = cell_finding.finding
    is_doubt = finding.is_error and is_unsettled(finding) and "cell" in finding.facts
    return is_doubt or finding.code in _ROW_QUESTIONS


def is_question(finding: CellFinding) -> bool:
    """Return whether a finding asks about a whole column or table."""
    return finding.finding.code in _QUESTIONS


@dataclass(frozen=True, slots=True)
class _CachedImport:
    """An import result, the stats of its villages' files, and their ledgers that waited for review."""

    imported: ImportedUpload
    stats: dict[Village, FileStats]
    waiting: list[Submission]


def _cells_in(cached: _CachedImport) -> int:
    grids = (grid for workbook in cached.imported.report.workbooks.values() for grid in workbook.grids)
    return _CELLS_OF_ANY + sum(len(row) for grid in grids for row in grid.rows)


class ImportCache:
    """Imports uploads, several at once, and caches the latest report of those in use."""

    def __init__(self, uploads: UploadStore, reverted: Callable[[str], bytes | None] | None = None) -> None:
        self._uploads, self._reverted = uploads, reverted
        self._cache = KeyedCache(_CACHED_CELLS, _cells_in)

    def read(
        self,
        upload: Upload,
        snapshot: CountySnapshot,
        day: date,
        so_far: TableSoFar | None = None,
        months: WaitingMonths | None = None,
    ) -> ImportedUpload:
        """Return the import result of an upload, and record the digests of its new target files.

        ``so_far`` is the table that a typed row goes into.
        """
        # The submission form is saved with every hand-in, and is not imported.
        key = (replace(upload, version=0, form={}, seen={}), snapshot.generation, day, so_far)

        def waiting(report: ImportReport) -> list[Submission]:
            return months.beside(_paths(report)) if months else []

        def is_current(cached: _CachedImport) -> bool:
            if cached.waiting != waiting(cached.imported.report):
                return False
            return all(
                village_stats(village, snapshot.config) == stats for village, stats in cached.stats.items()
            )

        def make() -> _CachedImport:
            report = _within_places(
                self._report(upload, snapshot, day, so_far, months), upload, snapshot.county
            )
            _hold_outside_periods(report, snapshot.county)
            villages = {table.draft.village.slug: table.draft.village for table in report.placed}
            stats = {affected: village_stats(affected, snapshot.config) for affected in villages.values()}
            imported = self._noted(ImportedUpload(upload, report, snapshot), so_far)
            return _CachedImport(imported, stats, waiting(report))

        imported = self._cache.get(upload.key, key, make, is_current).imported
        if imported.upload.version == upload.version:
            return imported
        return self._noted(replace(imported, upload=upload), so_far)

    def forget(self, upload: Upload) -> None:
        """Free the memory of an upload that is gone."""
        self._cache.forget(upload.key)

    def _noted(self, imported: ImportedUpload, so_far: TableSoFar | None) -> ImportedUpload:
        """Return an import whose digests and summary are stored with its upload."""
        upload = self._with_first_digests(imported.upload, imported.report)
        if so_far is not None:
            # A row is put into the table as it is now, not as it was when the draft was begun.
            digest = "" if so_far.published is None else hashlib.sha256(so_far.published).hexdigest()
            upload = replace(
                upload, seen={table.target.display_path: digest for table in imported.report.placed}
            )
        imported = replace(imported, upload=upload)
        self._uploads.note_found(upload, imported.summary)
        return imported

    def _report(
        self,
        upload: Upload,
        snapshot: CountySnapshot,
        day: date,
        so_far: TableSoFar | None,
        months: WaitingMonths | None,
    ) -> ImportReport:
        if is_row(upload):
            row = row_draft(upload, snapshot)
            if row is None or so_far is None:
                return ImportReport()
            return import_row(row, so_far, upload.receipts, snapshot.config, day, snapshot.county)
        if upload.document is not None:
            draft = document_draft(upload, snapshot)
            if draft is not None:
                source = read_document_source(self._uploads, upload, draft.item, draft.village)
                draft = replace(draft, lines=source.lines)
            return check_document(draft, snapshot.config, day, snapshot.county) if draft else ImportReport()
        contents = self._uploads.contents(upload)
        options = replace(_import_options(upload, snapshot), reverted=self._reverted)
        report = import_tables(contents, snapshot.config, options, day, snapshot.county)
        # The months of the sheets are known only after the first import. Import again if earlier months await
        # review.
        if months and (waiting := months.tables_before(_paths(report))):
            options = replace(options, waiting=waiting)
            report = import_tables(contents, snapshot.config, options, day, snapshot.county)
        if any(finding.finding.code == "sheet-given-unplaced" for _file, finding in report.all_findings()):
            # A table's village or period changed after its figure was typed in: retry without that figure.
            options = replace(
                options,
                figures=[figure for figure in options.figures if _matches_one_account(figure, report)],
            )
            report = import_tables(contents, snapshot.config, options, day, snapshot.county)
        for table in report.placed:
            if table.parties is not None and table.state == ImportState.SAME:
                # Nothing public is corrected, so the register gets no line.
                table.target = replace(table.target, state=ImportState.DIFFERENT)
                table.state = ImportState.REPLACED
                table.entry = None
                table.update = FixedReason.ONLY_PARTIES.text
        if upload.is_taken_up:
            for table in report.placed:
                _reconcile_by_figure_only(table)
        return report

    def _with_first_digests(self, upload: Upload, report: ImportReport) -> Upload:
        """Return the upload with the digest that each target file had when it was first seen."""
        digests = {table.target.display_path: _digest(table) for table in (*report.placed, *report.following)}
        new = {
            display_path: digest
            for display_path, digest in digests.items()
            if display_path not in upload.seen
        }
        if not new:
            return upload
        return self._uploads.note_seen(upload, new)


def _paths(report: ImportReport) -> list[str]:
    return [table.target.display_path for table in report.placed if table.target.state != ImportState.SAME]


def _hold_outside_periods(report: ImportReport, county: County) -> None:
    """Hold back each new table of a period in which its village did not exist."""
    for table in report.placed:
        text = outside_text(table.draft.village, table.draft.period, county)
        if text and table.target.state == ImportState.NEW:
            hint = _(
                "Check the village and the period; if your account does not cover that village, "
                "ask the county's administrator for another invitation"
            )
            finding = Finding("period-outside", Place(table.file), text, hint, Severity.ERROR)
            table.findings.append(CellFinding(finding, table.draft.sheet))
            table.state = ImportState.HELD


def _outside_finding(file: str, village: Village, upload: Upload, county: County) -> Finding:
    """Return the refusal of another village's table; the clerk of its predecessor is told of the change."""
    finding = Finding.of(
        OUTSIDE, Place(file), name=distinct_names(county.villages, county.townships)[village.folder]
    )
    for old in county.villages:
        if village.slug in old.successors and not folders_without_permission(upload.places, [old.folder]):
            return replace(
                finding,
                message=ending_text(old, county),
                hint=_(
                    " Your account does not cover it yet; "
                    "ask the county's administrator for another invitation."
                ),
            )
    return finding


def _within_places(report: ImportReport, upload: Upload, county: County) -> ImportReport:
    """Return the report, or only a refusal if a table is another village's.

    Findings would quote its records, and the columns added to a sheet hold its balances.
    """
    drafts = [(table.file, table.draft) for table in report.placed]
    drafts += [(empty.file, empty.draft) for empty in report.nothing]
    refusals = [
        (file, CellFinding(_outside_finding(file, draft.village, upload, county)))
        for file, draft in drafts
        if folders_without_permission(upload.places, [draft.village.folder])
    ]
    return ImportReport(findings=refusals, forms=report.forms) if refusals else report


def _matches_one_account(figure: GivenFigure, report: ImportReport) -> bool:
    accounts = [set(names_of(table, sums)) for table in report.placed for sums in table.verdict.tallies]
    # A figure may give only some of the names that identify its account.
    return sum(set(figure.names) <= names for names in accounts) == 1


def _reconcile_by_figure_only(table: ImportedTable) -> None:
    """Count only the clerk's figure as evidence: a stored record's balances may be computed ones."""
    tallies = tuple(
        replace(sums, witnesses=tuple(witness for witness in sums.witnesses if witness is Witness.GIVEN))
        for sums in table.verdict.tallies
    )
    table.verdict = replace(table.verdict, tallies=tallies)


def document_draft(upload: Upload, snapshot: CountySnapshot) -> DocumentDraft | None:
    """Return an upload's document draft; None while its item, village or period is unknown."""
    village = snapshot.county.village_named(upload.hints.village)
    if upload.document is None or village is None or not upload.hints.period:
        return None
    period, slug = read_stem(upload.hints.period)
    item = snapshot.config.catalogue.governing(upload.hints.item, period)
    if item is None:
        return None
    return DocumentDraft(village, item, period, slug or upload.hints.slug, upload.document)


def _digest(table: ImportedTable) -> str:
    path = table.target.path
    return hashlib.sha256(path.read_bytes()).hexdigest() if path.is_file() else ""


def _import_options(upload: Upload, snapshot: CountySnapshot) -> ImportOptions:
    # The clerk of one village is not asked whose sheet it is.
    only_village = next(
        (village for village in snapshot.county.villages if upload.places == (village.folder,)), None
    )

    def identity(hints: TableHints) -> GivenIdentity:
        return replace(given_identity(hints, snapshot), usual_village=only_village, is_reviewed=True)

    sheets = {key: identity(upload.hints_of(*key)) for key in upload.sheets}
    return ImportOptions(
        asked=identity(upload.hints),
        links=upload.links,
        accepted=upload.accepted,
        confirmed=ColumnMapping(upload.columns, upload.values, upload.constants),
        sheets=sheets,
        cell_edits=upload.edits,
        receipts=upload.receipts,
        has_own_files=upload.is_taken_up,
        replaces=True,
        renews_commitments=True,
        confirms_income=True,
        writes=False,
        has_compared=upload.has_compared,
        masks_names=upload.masks_names,
        rows={key: ANSWERS[word] for key, word in upload.rows.items()},
        figures=[figure for figure in upload.figures.values() if figure is not None],
    )


def given_identity(hints: TableHints, snapshot: CountySnapshot) -> GivenIdentity:
    """Return the item, village, period and slug in a sheet's hints, ignoring unknown values."""
    item = hints.item if hints.item in snapshot.config.catalogue.versions else ""
    village = snapshot.county.village_named(hints.village) if hints.village else None
    identity = GivenIdentity(item, village, None, hints.slug)
    if not hints.period:
        return identity
    try:
        period, slug = read_stem(hints.period)
    except ValueError:
        return identity
    return replace(identity, period=period, slug=hints.slug or slug)
