"""Compares each *draft* (an unsaved table) with the stored records, and decides what happens to its file."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date

from generator.check.cross_checks.village_books import Books
from generator.core.config.county_config import CountyConfig
from generator.core.language import _, join_list
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.finding import Finding, Place, Severity
from generator.core.values.resource import Package
from generator.core.values.village import Village
from generator.importer.import_options import ImportOptions
from generator.importer.import_results import EmptyPeriod, ImportedTable, ImportReport
from generator.importer.import_run import ImportRun
from generator.importer.links.link_entries import (
    LinkOffer,
    LinkQuestions,
    with_published_links,
)
from generator.importer.links.link_ledger import LINKED_ITEMS, linkable_package, offer_findings
from generator.importer.prove.prove_reading import with_doubts
from generator.importer.prove.prove_table import prove_table, with_guesses_of
from generator.importer.receipts.keep_receipts import unmoved_receipt_findings, with_kept_receipts
from generator.importer.receipts.receipt_changes import with_new_receipts
from generator.importer.recognise.guessed_categories import (
    without_guessed_income,
    without_outdated_guesses,
)
from generator.importer.recognise.identity.sheet_wording import UNREAD
from generator.importer.recognise.join_tables import differing_words
from generator.importer.recognise.last_balances import (
    closings_of,
)
from generator.importer.recognise.opening_rows import with_opening_of_title, with_openings_worded
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.recognise.published_rows import Cells, rows_by_day
from generator.importer.staging.import_target import (
    ImportState,
    is_outside,
    path_of,
    saved_table_of,
    target_of,
)
from generator.importer.staging.register_entry import entry_for, open_finding, register_path
from generator.importer.staging.verdict import TableVerdict
from generator.importer.write.keep_numbers import with_kept_numbers
from generator.importer.write.keep_opening import with_opening_as_stored
from generator.importer.write.masked_wording import with_masked_names
from generator.importer.write.whole_books import clash_with_records, rival_book, twice_finding
from generator.importer.write.whole_lists import lost_rows, part_of_period
from generator.privacy.detectors.detect_personal_data import detect
from generator.read.folders.find_files import LEDGER
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.header_names import is_serial
from generator.read.grids.cell_findings import CellFinding
from generator.read.package_reader import PackageReader
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader

# Finds the most digits that a schema's pattern allows: 3 in "[0-9]{1,3}".
_ROW_NUMBER_END = lazy_regex(r"\[0-9\]\{(?:[0-9]+,)?([0-9])\}$")


def place_tables(
    joined: Sequence[tuple[str, ParsedTable]], pictures: Mapping[tuple[str, str], Grid], run: ImportRun
) -> None:
    """Add each draft to the report, with its target file and state. Nothing is written yet.

    ``joined`` are the drafts with the names of their files; ``pictures`` are the sheets read by OCR.
    """
    drafts = [draft for _file, draft in joined]
    closings = closings_of(drafts, run.context.closings)
    for file, draft in joined:
        if draft.says_nothing:
            _add_empty_period(file, draft, run.config, run.report, run.context.hides)
            continue
        proved, verdict = prove_table(with_doubts(draft, pictures, run.report.skipped), closings)
        if draft.opening is not None and not closings(draft.village, draft.item, draft.period):
            proved = with_opening_of_title(proved, run.stored_package(draft.village))
        proved = with_openings_worded(proved, run.config.settings.language)
        proved = with_opening_as_stored(proved, run.config)
        proved, kept_findings, links = _merge_with_records(file, proved, drafts, run)
        proved = without_outdated_guesses(proved)
        if run.options.confirms_income:
            proved = without_guessed_income(proved)
        table = _add_table(file, proved, with_guesses_of(verdict, proved), kept_findings, run)
        if table is None:
            continue
        table.links = links
        table.words = run.mappings.words_in(proved)
        offers = links if run.options.links is None else ()
        table.findings += offer_findings(proved, offers, run.config.settings.language)
        if run.options.renews_commitments and _needs_commitment(table, run.stored_package):
            table.target = replace(table.target, state=ImportState.DIFFERENT)
            table.state = ImportState.REPLACED
        if draft.item.layout == "ledger":
            table.last_closings = closings(draft.village, draft.item, draft.period)


def _merge_with_records(
    file: str, sheet: ParsedTable, drafts: Sequence[ParsedTable], run: ImportRun
) -> tuple[ParsedTable, list[CellFinding], tuple[LinkOffer, ...]]:
    """Return a draft with what it inherits from its stored version, its findings, and a ledger's link offers.

    A ledger's entries may also be linked to the other ``drafts`` of the same import.
    """
    config = run.config
    options = run.options
    village = sheet.village
    referred = run.context.referred(village, sheet.item, sheet.stem)
    if sheet.item.name != LEDGER:
        draft, findings = _as_stored(file, sheet, config, options, run.as_of, referred)
        return draft, findings, ()
    published = _published(sheet, run.stored_package(village), config, options)
    draft = with_published_links(sheet, published) if published and not options.has_own_files else sheet
    draft, findings = _as_stored(file, draft, config, options, run.as_of, referred)
    others = (
        with_kept_numbers(other, config, (), _reverted(other, config, options))
        for other in drafts
        if other.village == village and other.item.name in LINKED_ITEMS and other.is_sound
    )
    package = linkable_package(draft, others, run.full_package(village), config) if draft.is_sound else None
    if package is None:
        return draft, findings, ()
    books = Books(package, config, run.as_of)
    remembered = run.context.answers(village, LEDGER)
    questions = LinkQuestions(draft, sheet.records, books, options.links or {}, remembered, published)
    draft, offers = questions.settle()
    return draft, findings, offers


def _published(
    draft: ParsedTable, package: Package, config: CountyConfig, options: ImportOptions
) -> Mapping[str, Sequence[Cells]]:
    """Return by day the rows of the ledger that ``draft`` corrects, or that was reverted."""
    if content := _reverted(draft, config, options):
        return rows_by_day([read_csv(content, "", TableReader(draft.item.schema))[0]])
    return rows_by_day(
        resource.table for resource in package.of_item(draft.item.name) if resource.stem == draft.stem
    )


def _as_stored(
    file: str,
    draft: ParsedTable,
    config: CountyConfig,
    options: ImportOptions,
    as_of: date,
    referred: Collection[str],
) -> tuple[ParsedTable, list[CellFinding]]:
    """Return ``draft`` with the wording, numbers and optional columns of the table that it corrects."""
    draft = _with_row_limit(draft, file)
    draft = _with_book_of_stored_title(draft, config)
    draft = with_masked_names(draft, config, as_of) if options.masks_names else draft
    draft = with_kept_numbers(
        draft, config, referred, _reverted(draft, config, options), is_own_file=options.has_own_files
    )
    draft, findings = with_kept_receipts(draft, config)
    return draft, [*findings, *unmoved_receipt_findings(draft, config)]


def _reverted(draft: ParsedTable, config: CountyConfig, options: ImportOptions) -> bytes | None:
    """Return what a table held before it was reverted, unless it has a file again."""
    path = path_of(draft, config)
    if options.reverted is None or path is None or path.is_file():
        return None
    return options.reverted(config.display_path(path))


def _add_table(
    file: str, draft: ParsedTable, verdict: TableVerdict, kept_findings: Sequence[CellFinding], run: ImportRun
) -> ImportedTable | None:
    """Add a draft to the report; return None for a list of persons in a county without a private folder."""
    config = run.config
    options = run.options
    report = run.report
    draft, new_findings = with_new_receipts(draft, options.receipts, config, file)
    # Mask names again, because the captions of the new receipts may contain some.
    draft = with_masked_names(draft, config, run.as_of) if options.masks_names else draft
    target = target_of(draft, config)
    if target is None:
        finding = Finding.of("sheet-no-private-root", Place(file), item=draft.item.title)
        report.findings.append((file, CellFinding(finding, draft.sheet)))
        return None
    table = ImportedTable(file, draft, target, target.state, [*draft.findings, *kept_findings, *new_findings])
    table.verdict = replace(
        verdict, is_understood=all(cell_finding.finding.code != UNREAD for cell_finding in draft.findings)
    )
    _decide_state(table, kept_findings, run)
    report.placed.append(table)
    return table


def _decide_state(table: ImportedTable, kept_findings: Sequence[CellFinding], run: ImportRun) -> None:
    """Hold a table back for the first reason that applies, or decide whether it replaces its stored file."""
    config = run.config
    options = run.options
    draft = table.draft
    target = table.target
    earlier = next((other for other in run.report.placed if other.target.path == target.path), None)
    base = config.settings.private_content if draft.item.is_private else config.settings.content
    if competing := rival_book(table, run.report.placed):
        # Either book alone would pass for all the money of the account.
        table.hold(twice_finding(table, competing))
        competing.hold(twice_finding(competing, table))
    elif earlier is not None:
        other = f"{earlier.file} {earlier.draft.sheet}".strip() + _difference(draft, earlier.draft)
        table.hold(Finding.of("sheet-twice", Place(table.file), period=draft.period.title, other=other))
        earlier.hold()  # nothing shows which of the two tables is meant, or that they are one payment
    elif base is not None and is_outside(target.path, base):
        table.hold(Finding.of("file-link", Place(target.display_path)))
    elif not draft.is_sound or any(cell_finding.finding.is_error for cell_finding in kept_findings):
        table.hold()
    elif clash := clash_with_records(table, config):
        table.hold(clash)
    elif part := part_of_period(table, options.confirmed.values):
        is_typed = options.has_typed_period and draft.item.is_private and target.state == ImportState.NEW
        if is_typed or not part.is_error:
            table.findings.append(CellFinding(replace(part, severity=Severity.WARNING), draft.sheet))
        else:
            table.hold(part)
    elif (
        # A list that loses rows may be a further payment, for which --replace is the wrong advice.
        (options.replaces or draft.item.is_private)
        and not options.has_own_files
        and (lost := lost_rows(table, options.confirmed.values))
    ):
        table.hold(lost)
    elif target.state == ImportState.DIFFERENT and options.replaces:
        table.state = ImportState.REPLACED
    elif target.state == ImportState.DIFFERENT:
        changes = target.difference
        counts = {
            "added": len(changes.added),
            "removed": len(changes.removed),
            "changed": len(changes.changed),
        }
        finding = Finding.of("sheet-differs", Place(target.display_path), path=target.display_path, **counts)
        table.findings.append(CellFinding(finding, draft.sheet))


def _difference(draft: ParsedTable, other: ParsedTable) -> str:
    """Return a remark that quotes how the titles and names of two tables differ, without persons; or ""."""
    person = draft.item.schema.name_of("person")
    persons = {record.cells[person] for record in (*draft.records, *other.records) if person} - {""}
    public_words = [
        word for word in differing_words(draft, other) if not any(name in word for name in persons)
    ]
    words = join_list(public_words)
    if not words or detect(words):
        return ""
    return _(" (their titles or names differ by “{words}”)").format(words=words)


def _needs_commitment(table: ImportedTable, read_package: Callable[[Village], Package]) -> bool:
    """Return whether a table repeats a list on record whose commitment is stale or missing."""
    draft = table.draft
    if table.state != ImportState.SAME or not draft.item.is_private:
        return False
    return any(
        not kept.matches_commitment
        for kept in read_package(draft.village).of_item(draft.item.name)
        if kept.stem == draft.stem
    )


def _add_empty_period(
    file: str, draft: ParsedTable, config: CountyConfig, report: ImportReport, hides: Callable[[str], bool]
) -> None:
    """Propose the register line 本期无, unless the period has records or is registered already."""
    report.findings += [(file, cell_finding) for cell_finding in draft.findings]
    notice = Finding.of("sheet-nothing", Place(file), period=draft.period.title)
    report.findings.append((file, CellFinding(notice, draft.sheet)))
    target = target_of(draft, config)
    if target is not None and target.state != ImportState.NEW:
        finding = Finding.of("register-contradiction", Place(file), file=target.display_path)
        report.findings.append((file, CellFinding(finding, draft.sheet)))
        return
    lines = PackageReader(config).read_publications(draft.village)
    entry = entry_for(draft, lines, is_correction=False, config=config, hides=hides)
    if entry is None or not draft.is_sound:
        return
    empty = EmptyPeriod(file, draft, entry, entry.is_complete)
    report.nothing.append(empty)
    if not entry.is_complete:
        display_path = config.display_path(register_path(draft, config))
        report.findings.append((file, CellFinding(open_finding(entry, display_path), draft.sheet)))


def _with_book_of_stored_title(draft: ParsedTable, config: CountyConfig) -> ParsedTable:
    """Return ``draft`` with the owner and account in the stored title, where its own sheet names none.

    A replaced ledger stays in the book that its file's title names, because that title stays.
    """
    schema = draft.item.schema
    unnamed = [
        field.name
        for field in schema.book_fields
        if all(record.cells[field.name] in ("", field.default) for record in draft.records)
    ]
    if not unnamed:
        return draft
    stored = saved_table_of(draft, config)
    names = {name: stored.titles.book[name] for name in unnamed if stored and name in stored.titles.book}
    if not names:
        return draft
    return replace(
        draft, records=tuple(replace(record, cells=record.cells | names) for record in draft.records)
    )


def _with_row_limit(draft: ParsedTable, file: str) -> ParsedTable:
    """Return ``draft`` with one error in place of one for each row whose number is too long."""
    schema = draft.item.schema
    for column in schema.fields:
        digits = _ROW_NUMBER_END.search(str(column.constraints.get("pattern", "")))
        is_counter = schema.primary_key == (column.name,) and is_serial(column)
        if digits and is_counter and len(draft.records) > (limit := 10 ** int(digits[1]) - 1):
            facts = {"rows": len(draft.records), "limit": limit, "column": column.name}
            finding = Finding.of("sheet-too-many-rows", Place(file), source=draft.item.source, **facts)
            others = (
                cell_finding
                for cell_finding in draft.findings
                if cell_finding.finding.place.column != column.name
            )
            return replace(draft, findings=(*others, CellFinding(finding, draft.sheet)))
    return draft
