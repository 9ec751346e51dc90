"""cunwu import FOLDER: bulk-imports old files by village, and reports what needs attention.

In a report, ``placed`` are the recognised tables, ``following`` the existing ones whose balances are
recomputed, and ``nothing`` the periods with nothing to report. A table ``is_sound`` if it can be written, and
``is_proved`` if its sums agree with a total, a balance or a bank figure. The register is publications.csv.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from generator.check.arithmetic.continuity import Continuity
from generator.check.reports.reading_text import MOST_READINGS, readings_report
from generator.commands.clerk.private_commit import commit_payees
from generator.commands.terminal import show_progress, warn
from generator.core.language import (
    N_,
    _,
    join_list,
    ngettext,
    side_by_side,
    translate_message,
    translate_term,
    with_label,
    with_note,
)
from generator.core.values.finding import Finding
from generator.core.values.period import Period
from generator.core.values.reading import Reading
from generator.core.values.resource import UNSTATED
from generator.importer.documents.import_documents import DocumentImport
from generator.importer.folders.import_batches import import_batch, sorting_context
from generator.importer.folders.sort_files import (
    FolderFile,
    sort_file,
    village_batches,
    without_copies,
)
from generator.importer.import_results import ImportedTable, ImportReport
from generator.importer.reports.import_readings import add_readings
from generator.importer.reports.import_report import (
    finding_lines_of,
    findings_to_print,
    report_facts,
    report_findings,
)
from generator.importer.reports.title_names import names_in_titles
from generator.importer.staging.register_entry import proposed_line
from generator.importer.write.whole_sheets import WAITING
from generator.read.stems.standing_files import stored_file

_MAX_NAMES_LISTED = 20
_SECTIONS = {
    "errors": N_("Fix these and import again (nothing is imported twice)"),
    "waiting": N_(
        "Waiting for an earlier ledger (these sheets have no balances, "
        "which can be computed only once that ledger is imported)"
    ),
    "gaps": N_("Gaps between ledgers (the balances on either side were not compared)"),
    "unproved": N_(
        "Imported, but the sheet has no figure to verify it against; "
        "compare it with the passbook or payment order"
    ),
    "register": N_("Register entries to add (fill in the actual preparer and reviewer)"),
    "reminders": N_("Warning"),
    "unread": N_("Files that were skipped (name a file explicitly to import it; unpack archives first)"),
    "empty": N_("Files without a table"),
    "copies": N_("Duplicate files (only one copy was imported)"),
    "villages": N_("By village"),
}


@dataclass(slots=True)
class FolderReport:
    """A summary of the villages' reports. The whole reports of five years would not fit in memory.

    ``facts`` is the output of ``--format json``; it and ``findings`` are filled only if it starts non-empty.
    ``outcomes`` counts the files by what became of them.
    """

    facts: dict[str, Any]
    sections: dict[str, list[str]] = field(default_factory=lambda: {name: [] for name in _SECTIONS})
    counts: Counter[str] = field(default_factory=Counter)
    findings: list[Finding] = field(default_factory=list)
    outcomes: Counter[str] = field(default_factory=Counter)
    # The readings (main figures) of the first villages' new and changed records. The others are only counted.
    readings: list[Reading] = field(default_factory=list)
    # The names that the printed report must hide.
    hidden_names: set[str] = field(default_factory=set)
    county_language: str = ""

    def add(self, report: ImportReport, files: Sequence[str] = ()) -> None:
        """Add the report of one village, which is about ``files``."""
        self._count_files(report, files)
        self.hidden_names |= names_in_titles(report)
        if self.facts:
            for key, entries in report_facts(report, self.county_language).items():
                self.facts[key] += entries
            self.findings += report_findings(report)
        self._add_findings(report)
        self._add_tables(report)

    def _add_findings(self, report: ImportReport) -> None:
        """Count a village's errors and warnings, and list them by file."""
        findings = findings_to_print(report)
        broken = {file for file, finding in findings if finding.finding.is_error}
        waiting = [
            table
            for table in report.placed
            if any(located.finding.code == WAITING for located in table.findings)
        ]
        self.sections["waiting"] += _period_lines(waiting)
        for file in dict.fromkeys(file for file, finding in findings if finding.finding.code != WAITING):
            lines = finding_lines_of([finding for source, finding in findings if source == file])
            self.sections["errors" if file in broken else "reminders"] += [file, *lines]
        self.counts.update(
            "errors" if finding.finding.is_error else "warnings" for _file, finding in findings
        )

    def _add_tables(self, report: ImportReport) -> None:
        """Count a village's tables by outcome, and list their periods and register entries."""
        tables = [*report.placed, *(document.table for document in report.documents)]
        valid = [table for table in tables if table.is_sound]
        unproved = [table for table in valid if table.verdict.tallies and not table.is_proved]
        self.counts.update(_outcome(table) for table in (*tables, *report.following))
        written = (table for table in (*tables, *report.following) if _outcome(table) == "written")
        self.readings += (table.reading for table in written if table.reading)
        self.counts["unproved"] += len(unproved)
        self.sections["unproved"] += _period_lines(unproved)
        self.sections["gaps"] += _gap_lines(report)
        self.sections["villages"] += _period_lines(valid)
        self.sections["villages"] += _period_lines(
            [table for table in report.following if table.is_sound], is_following=True
        )
        self._add_register_entries(report, valid)

    def _add_register_entries(self, report: ImportReport, valid: Sequence[ImportedTable]) -> None:
        """Count the entries made in publications.csv, and list those that the clerk must still make."""
        for entry, draft, is_registered in (
            *((table.entry, table.draft, table.is_registered) for table in (*valid, *report.following)),
            *((empty.entry, empty.draft, empty.is_registered) for empty in report.nothing),
        ):
            if entry is not None and is_registered:
                self.counts["registered"] += 1
                self.counts["unstated"] += UNSTATED in entry.cells.values()
            elif entry is not None and entry.is_demanded:
                self.sections["register"].append(
                    f"{draft.village.folder}/publications.csv  {proposed_line(entry)}"
                )

    def _count_files(self, report: ImportReport, files: Sequence[str]) -> None:
        """Give each file its outcome, and count a sheet that gave no table as one that is held back."""
        tables = [*report.placed, *(document.table for document in report.documents)]
        imported_files = {file for table in tables if table.is_sound for file, _sheet in table.sheets}
        imported_files |= {empty.file for empty in report.nothing}
        table_sheets = {sheet for table in tables for sheet in table.sheets}
        errors = {(file, located.sheet) for file, located in report.findings if located.finding.is_error}
        # An error of the whole file is counted with its tables, if it has any.
        refused = errors - table_sheets - {(file, "") for file, _sheet in table_sheets}
        failed_files = {file for table in tables if not table.is_sound for file, _sheet in table.sheets}
        failed_files |= {file for file, _sheet in refused}
        with_errors = {file for file, finding in report.all_findings() if finding.finding.is_error}
        imported_files |= report.trial_files - with_errors
        failed_files |= report.trial_files & with_errors
        self.counts["held"] += len(refused)
        self.sections["empty"] += [
            file for file in files if file not in imported_files and file not in failed_files
        ]
        for file in files:
            if file not in imported_files:
                self.outcomes["refused"] += 1
            elif file in failed_files:
                self.outcomes["partly"] += 1
            else:
                self.outcomes["taken"] += 1

    def lines(self, *, is_dry: bool) -> Iterator[str]:
        """Yield what needs a person, the most pressing first, and then the totals."""
        for name, title in _SECTIONS.items():
            if self.sections[name]:
                yield _("[{title}]").format(title=translate_message(title))
                yield from self.sections[name]
                yield ""
        if self.readings:
            yield from readings_report(self.readings, unread=self.counts["written"] - len(self.readings))
        if self.counts["unstated"]:
            text = ngettext(
                "{count} register entry says “{words}”: the sheet does not say who prepared or reviewed it. "
                "Review and posting dates are taken only from the sheets",
                "{count} register entries say “{words}”: the sheet does not say who prepared "
                "or reviewed it. Review and posting dates are taken only from the sheets",
                self.counts["unstated"],
            )
            yield text.format(count=self.counts["unstated"], words=UNSTATED)
        if self.counts["lists"] and not is_dry:
            yield _("Lists of people were imported. Run cunwu privacy seal")
        yield _(
            "Files found: {found} ({taken} imported, {partly} partly imported, {refused} not imported, "
            "{copies} duplicated, {unread} not read)"
        ).format_map(Counter({**self.outcomes, "found": self.outcomes.total()}))
        totals = _(
            "{written} written, {same} unchanged, {held} not imported, {unproved} unverified; "
            "register entries: {registered}; errors: {errors}, warnings: {warnings}"
        ).format_map(self.counts)
        yield (
            _("Dry run; nothing was written. The result would be: {totals}").format(totals=totals)
            if is_dry
            else totals
        )


def import_folder(
    files: Sequence[FolderFile], unread: Sequence[str], run: DocumentImport, summary: FolderReport
) -> Iterator[tuple[list[FolderFile], ImportReport]]:
    """Import ``files`` into ``summary``, reporting progress; yield each village's files and report."""
    context = sorting_context(run)
    entries = []
    for number, file in enumerate(files, 1):
        entries.append(sort_file(file, run.options.asked, context))
        show_progress(number, len(files), "")
    originals, copies = without_copies(entries)
    summary.sections["copies"] = _shortened([f"{copy} = {name}" for copy, name in copies.items()])
    summary.sections["unread"] = _shortened(unread)
    summary.outcomes.update(copies=len(copies), unread=len(unread))
    if summary.facts:
        summary.facts["outcomes"] = summary.outcomes
        summary.facts["copies"] = [{"file": copy, "of": name} for copy, name in copies.items()]
        summary.facts["unread"] = list(unread)
    batches = list(village_batches(originals))
    for number, batch in enumerate(batches, 1):
        name = batch[0].villages[0].name if batch[0].villages else _("Village unknown")
        text = ngettext(
            "[{done}/{total}] {village}; {count} file",
            "[{done}/{total}] {village}; {count} files",
            len(batch),
        )
        warn(text.format(done=number, total=len(batches), village=name, count=len(batch)))
        report = import_batch(batch, run)
        if run.options.writes:
            commit_payees(report, run.config)
        if not summary.facts and len(summary.readings) < MOST_READINGS:
            add_readings(report, run.config, run.as_of)
        summary.add(report, [entry.file.name for entry in batch])
        summary.counts["lists"] += sum(
            table.is_sound and table.draft.item.is_private for table in report.placed
        )
        yield [entry.file for entry in batch], report


def _outcome(table: ImportedTable) -> str:
    if not table.is_sound:
        return "held"
    return "same" if table.state == "same" else "written"


def _shortened(names: Sequence[str]) -> list[str]:
    rest = _("And {count} more; --format json lists them all").format(count=len(names) - _MAX_NAMES_LISTED)
    return [*names[:_MAX_NAMES_LISTED], *([rest] if names[_MAX_NAMES_LISTED:] else [])]


def _by_series(tables: Sequence[ImportedTable]) -> Mapping[str, list[ImportedTable]]:
    series: dict[str, list[ImportedTable]] = {}
    for table in sorted(tables, key=lambda table: (table.draft.village.folder, table.draft.item.name)):
        village = table.draft.village
        place = with_note(village.name, village.slug)
        title = side_by_side(place, translate_term(table.draft.item.title))
        series.setdefault(title, []).append(table)
    return series


def _period_lines(tables: Sequence[ImportedTable], *, is_following: bool = False) -> Iterator[str]:
    text = _("{title}: {periods}, with recalculated balances") if is_following else _("{title}: {periods}")
    for title, series in _by_series(tables).items():
        yield text.format(title=title, periods=_period_ranges([table.draft.period for table in series]))


def _gap_lines(report: ImportReport) -> Iterator[str]:
    """Yield the periods between a ledger's first and last that neither the folder nor the county has."""
    ledgers = [
        table
        for table in report.placed
        if table.draft.item.has_check(Continuity) and table.draft.item.period_kind
    ]
    for title, series in _by_series(ledgers).items():
        draft, folder = series[0].draft, series[0].target.path.parent
        known = {table.draft.period for table in series}
        known |= {
            empty.draft.period
            for empty in report.nothing
            if (empty.draft.village, empty.draft.item) == (draft.village, draft.item)
        }
        period = min(known, key=lambda other: other.start)
        last = max(other.start for other in known)
        missing = []
        while (period := period.following).start < last:
            if period not in known and not stored_file(folder, period.text).exists():
                missing.append(period)
        if missing:
            yield with_label(title, _period_ranges(missing))


def _period_ranges(periods: Sequence[Period]) -> str:
    """Return 2021-01～2021-11、2022-03 for periods in any order."""
    runs: list[list[Period]] = []
    for period in sorted(set(periods), key=lambda period: (period.start, period.end)):
        if runs and runs[-1][-1].following == period:
            # A run holds only its first and its last period.
            runs[-1][1:] = [period]
        else:
            runs.append([period])
    return join_list("～".join(period.text for period in run) for run in runs)
