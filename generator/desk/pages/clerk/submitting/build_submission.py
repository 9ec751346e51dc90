"""Builds submissions from an upload's tables and their lines of publications.csv.

That file is the "register". A table's ``draft`` is its parsed content, and its ``target`` the file to be
written. ``following`` are existing tables whose balances are recomputed because of the upload.

The register's columns are 次 (attempt), 类型 (kind), 编制 (prepared by), 审核 and 审核日 (reviewer and date
of review), 张贴起 and 张贴止 (first and last day on the notice board), 地点 (place) and 说明 (note).
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import date
from pathlib import Path

from generator.core.config.county_language import in_county_language
from generator.core.language import _, join_list, join_texts, translate_term, with_label
from generator.core.values.resource import WORDS, Publication, RegisterKind
from generator.core.values.village import Village
from generator.desk.pages.clerk.submitting.clerk_answers import document_answers, sheet_answers
from generator.desk.pages.clerk.submitting.clerk_reminders import reminder_notes
from generator.desk.pages.views.proof_view import changes_only_receipts, status_of
from generator.desk.stores.import_cache import ImportedUpload
from generator.desk.stores.preview_site import DraftChange
from generator.desk.submission_service import NewSubmission, SubmittedTable
from generator.desk.submissions.submission_message import (
    OUTSTANDING,
    PROVED,
    TYPED,
    UNCOMPARED,
    UNPROVED,
    csv_cells,
)
from generator.desk.web.app_context import AppContext
from generator.importer.import_results import ImportedTable
from generator.importer.recognise.answers.saved_answers import answers_path
from generator.importer.staging.import_target import ImportState
from generator.importer.staging.preview_checks import StagedTable
from generator.read.folders.find_files import INVOICES
from generator.read.registers.invoice_file import with_invoices_noted
from generator.read.registers.mapping_file import confirmed_path
from generator.read.registers.village_mappings import mappings_path

# The register columns that the reviewer fills in; _FORM_FIELDS has those of the clerk's form.
_REVIEWER_COLUMNS = ("审核", "审核日")
# The register cells of a period in which nothing happened.
NOTHING = {"类型": RegisterKind.NOTHING_TO_REPORT}
_FORM_FIELDS = {"编制": "role", "张贴起": "posted_from", "张贴止": "posted_to", "地点": "place"}


def needs_reason(imported: ImportedTable) -> bool:
    """Return whether a table needs a reason, as it corrects a file or was published before."""
    is_correction = imported.entry is not None and imported.entry.cells.get("类型") == RegisterKind.CORRECTED
    return not imported.update and (imported.state == ImportState.REPLACED or is_correction)


def register_of(imported: ImportedTable, form: Mapping[str, str]) -> dict[str, str]:
    """Return the cells of a table's register line, less the reviewer's; {} if it needs no line.

    The sheet's posting dates and place take precedence; the form fills the gaps.
    """
    if imported.entry is None:
        return {}
    cells = dict(imported.entry.cells)
    for column, name in _FORM_FIELDS.items():
        if column in cells and (column == "编制" or not cells[column]):
            cells[column] = form.get(name, "") or cells[column]
    if needs_reason(imported) and "说明" in cells:
        # A recomputed table already has a note that says why it changed.
        cells["说明"] = cells["说明"] or form.get("reason", "")
    return {column: cell for column, cell in cells.items() if cell and column not in _REVIEWER_COLUMNS}


def form_of(context: AppContext, name: str) -> dict[str, str]:
    """Return the posting and the reason that were typed for a submission, as fields of the form."""
    schema = context.snapshot().config.catalogue.register.schema
    columns = [column.name for column in schema.columns_of(())]
    form = dict[str, str]()
    for line in context.office.details.registers_of(name).values():
        cells = dict(zip(columns, csv_cells(line), strict=False))
        fields = (*_FORM_FIELDS.items(), ("说明", "reason"))
        form = {key: cells[column] for column, key in fields if key != "role" and cells.get(column)} | form
    return form


def build_submissions(imported: ImportedUpload, form: Mapping[str, str]) -> list[NewSubmission]:
    """Return one submission for each village of an upload: each village's committee signs its own."""
    combined = build_submission(imported, form)
    grouped: dict[str, list[SubmittedTable]] = {}
    for table in combined.tables:
        grouped.setdefault(table.village.folder, []).append(table)
    return [
        replace(
            combined,
            tables=tuple(tables),
            beside={
                path: text
                for path, text in combined.beside.items()
                if _is_mapping_file(path, folder, imported)
            },
        )
        for folder, tables in grouped.items()
    ]


def _is_mapping_file(path: Path, folder: str, imported: ImportedUpload) -> bool:
    config = imported.snapshot.config
    is_of_invoices = path.parent.match(f"{folder}/{INVOICES}")
    words = config.settings.content / folder / WORDS
    return is_of_invoices or path in (
        words,
        mappings_path(config, folder),
        confirmed_path(config.root, folder),
        answers_path(config, folder),
    )


def build_submission(imported: ImportedUpload, form: Mapping[str, str]) -> NewSubmission:
    """Return one submission of all tables of an upload."""
    uploaded = {id(table) for table in imported.tables}
    tables = []
    for table in (*imported.tables, *imported.following):
        register = register_of(table, form)
        notes = []
        if id(table) in uploaded:
            notes = [*notes_on(table, imported), *reminder_notes(table, imported)]
        tables.append(
            SubmittedTable(
                village=table.draft.village,
                item=table.draft.item.name,
                stem=table.draft.stem,
                path=table.target.path,
                content=table.file_content(),
                seen=imported.upload.seen.get(table.target.display_path, ""),
                register=register,
                notes=tuple(notes),
                includes=table.includes,
                parties=table.parties.content if table.parties else None,
            )
        )
    updates = [] if any(map(needs_reason, imported.tables)) else [table.update for table in imported.tables]
    update = next(filter(None, updates), "")
    reason = in_county_language(imported.snapshot.config.root, update) or form.get("reason", "")
    return NewSubmission(
        tuple(tables),
        form.get("role", ""),
        reason,
        beside=imported.report.confirmed | _invoice_files(imported),
    )


def _invoice_files(imported: ImportedUpload) -> dict[Path, bytes]:
    """Return the private files that keep what was read from the invoices that are attached now."""
    read = {change.receipt.sha256: change.invoices for change in imported.upload.receipts if change.invoices}
    files: dict[Path, bytes] = {}
    for table in imported.tables:
        draft = table.draft
        new = {
            digest: invoices for digest, invoices in read.items() if digest.encode() in table.target.content
        }
        files |= with_invoices_noted(
            imported.snapshot.config, draft.village.folder, draft.item.name, draft.stem, new
        )
    return files


def changes_of(imported: ImportedUpload, form: Mapping[str, str]) -> tuple[DraftChange, ...]:
    """Return, for each village of an upload, the tables and register lines to preview."""
    grouped: dict[str, tuple[Village, list[StagedTable], list[Publication]]] = {}
    for imported_table in (*imported.tables, *imported.following):
        draft = imported_table.draft
        _village, tables, lines = grouped.setdefault(draft.village.slug, (draft.village, [], []))
        tables.append(replace(imported_table.staged, words=imported_table.words))
        cells = register_of(imported_table, form)
        if cells:
            lines.append(open_line(draft.item.name, draft.stem, cells))
    return tuple(
        DraftChange(village, tuple(tables), tuple(lines), imported.report.waiting.get(village, ()))
        for village, tables, lines in grouped.values()
    )


def open_line(item: str, file_stem: str, cells: Mapping[str, str]) -> Publication:
    """Return a register line for the preview; its reviewer is not known yet."""
    attempt = cells.get("次", "")
    return Publication(
        item=item,
        stem=file_stem,
        attempt=int(attempt) if attempt.isdecimal() else 1,
        kind=cells.get("类型", ""),
        prepared_by=cells.get("编制", ""),
        reviewed_by=_("(awaiting review)"),
        reviewed_on=None,
        posted_from=_day(cells.get("张贴起", "")),
        posted_to=_day(cells.get("张贴止", "")),
        location=cells.get("地点", ""),
        note=cells.get("说明", ""),
        line=0,
    )


def _day(text: str) -> date | None:
    try:
        return date.fromisoformat(text)
    except ValueError:
        return None


def open_columns(tables: Iterable[ImportedTable]) -> frozenset[str]:
    """Return the posting fields (posted_from, posted_to, place) that some sheet leaves empty."""
    entries = [imported_table.entry for imported_table in tables if imported_table.entry is not None]
    wanted = {name: column for column, name in _FORM_FIELDS.items() if name != "role"}
    # The default "x" keeps a column that a line does not have from counting as empty.
    return frozenset(
        name for name, column in wanted.items() if any(not entry.cells.get(column, "x") for entry in entries)
    )


def notes_on(table: ImportedTable, imported: ImportedUpload) -> Iterator[tuple[str, str]]:
    """Yield kind and text of each note for the reviewer: how sums were reconciled, and the answers.

    The notes stay in the git history, so they give row numbers and never a row's contents.
    """
    upload = imported.upload
    if table.includes is not None:
        yield TYPED, _("Typed into a form; there is no original sheet to compare it with")
    if upload.document is not None:
        yield from document_answers(table, upload)
        return
    if changes_only_receipts(table) and not table.is_proved:
        yield UNCOMPARED, status_of(table, upload)
        return
    yield PROVED if table.is_proved else UNPROVED, status_of(table, upload)
    for sums in table.verdict.tallies:
        if sums.outstanding():
            yield OUTSTANDING, sums.outstanding()
    yield from ((UNCOMPARED, text) for text in _uncompared(table))
    yield from sheet_answers(table, imported)


def _uncompared(table: ImportedTable) -> Iterator[str]:
    """Yield what no figure from outside the sheet has confirmed."""
    tallies = table.verdict.tallies
    lacking = [sums for sums in tallies if sums.given is None]
    if table.verdict.wants_figure and lacking:
        text = (
            _("Not compared with the payment order")
            if lacking[0].opening is None
            else _("Not compared with the passbook or the cash")
        )
        accounts = join_list(join_texts(" ", map(translate_term, sums.names)) for sums in lacking)
        yield (text if len(lacking) == len(tallies) else with_label(accounts, text))
    if table.verdict.guessed:
        yield _("Some categories were filled in from the descriptions, and cannot be checked")
