"""Runs the ordinary checks on an unsaved document, and maps each finding to a form field."""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from pathlib import Path

from generator.check.check_village import check_village
from generator.core.config.county_config import CountyConfig
from generator.core.language import _, translate_message
from generator.core.values.finding import Finding, Place
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period
from generator.core.values.village import Village
from generator.editing.next_version import EditError
from generator.importer.dispositions.source_lines import LEFT_OUT, OPEN, SourceLine
from generator.importer.documents.keep_format import has_same_fields, in_format_of, new_document
from generator.importer.import_results import ImportedTable, ImportReport
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.staging.import_target import ImportState, TargetFile, is_outside
from generator.importer.staging.preview_checks import (
    StagedTable,
    leak_finding,
    package_with,
    public_phone_numbers,
)
from generator.importer.staging.register_entry import entry_for
from generator.importer.write.edit_files import require_copy_in_git
from generator.importer.write.masked_wording import masked_fields
from generator.privacy.allowlist import load_allowances
from generator.privacy.county_context import offices_at
from generator.privacy.detectors.detect_personal_data import detect
from generator.privacy.extractors.extract import read_file
from generator.privacy.scan.leak_scanner import LeakScanner
from generator.privacy.scan.stored_names import new_against_file
from generator.read.documents.document_yaml import DocumentText, document_text, fields_of
from generator.read.folders.find_files import County
from generator.read.folders.stored_files import format_of, record_key
from generator.read.formats.cells.quoting import quoted
from generator.read.grids.cell_findings import HIDDEN, CellFinding
from generator.read.package_reader import PackageReader
from generator.read.stems.standing_files import stored_file


@dataclass(frozen=True, slots=True)
class DocumentDraft:
    """A document that is being filled in."""

    village: Village
    item: DisclosureItem
    period: Period
    slug: str
    fields: Mapping[str, str]  # by their names in the form
    lines: tuple[SourceLine, ...] = ()  # the source text, with what the import did with each line
    # The period does not come from the document's date, so it may lack what a committed file may lack.
    is_filed: bool = False
    # It was read whole from a sheet, so no value was overlooked, and its lists may have the same gaps.
    is_tally: bool = False


def check_document(draft: DocumentDraft, config: CountyConfig, as_of: date, county: County) -> ImportReport:
    """Return the import report of a draft; the ``cell`` of each finding names a form field."""
    parts = () if draft.is_tally else draft.item.parts.values()
    forms = (schema.short for schema in (draft.item.schema, *parts))
    asked = {name for form in forms for name in form.may_lack if name in form.ask and not draft.is_filed}
    # A notice of winners has no votes, and the reader decides whether other lists may omit them.
    asked -= {schema.name_of("votes") for schema in draft.item.parts.values()}
    document = document_text(draft.item, draft.fields, asked)
    table = ParsedTable(
        sheet="",
        item=draft.item,
        village=draft.village,
        period=draft.period,
        slug=draft.slug,
        records=(),
        columns=(),
    )
    target, refusals = _target(table, draft.fields, document, config)
    office_phones = public_phone_numbers(draft.village, county.townships, config)
    leaks = list(_leak_findings(draft.item, document, target, office_phones, config, as_of))
    findings = [
        *_line_findings(draft.lines, target, office_phones),
        *refusals,
        *leaks,
        *_check_findings(table, document, target, config, as_of),
    ]
    if not target.content and not any(finding.finding.is_error for finding in findings):
        names = map(shlex.quote, (target.display_path, _as_yaml(target)))
        finding = Finding.of("document-format", Place(target.display_path), files=" ".join(names))
        findings.append(CellFinding(finding))
    imported = ImportedTable("", table, target, target.state, findings, {(0, leak.cell) for leak in leaks})
    if any(finding.finding.is_error for finding in findings):
        # The build would hold back a document with an error, so it must not be submitted.
        imported.state = ImportState.HELD
    elif target.state == ImportState.DIFFERENT:
        imported.state = ImportState.REPLACED
    if imported.is_sound:
        lines = PackageReader(config).read_publications(draft.village)
        imported.entry = entry_for(
            table,
            lines,
            is_correction=imported.state == ImportState.REPLACED,
            config=config,
            hides=lambda text: bool(detect(text, offices=office_phones)),
        )
    imported.retyped = {line.number for line in draft.lines if line.disposition == LEFT_OUT and line.values}
    return ImportReport(placed=[imported])


def masked_draft(draft: DocumentDraft, config: CountyConfig, day: date) -> DocumentDraft:
    """Return the draft with sensitive names masked, except those on the county's allowlist."""
    table = ParsedTable(
        sheet="",
        item=draft.item,
        village=draft.village,
        period=draft.period,
        slug=draft.slug,
        records=(),
        columns=(),
    )
    is_allowed = load_allowances(config.root).of_file(config.display_path(_path(table, config)), day)
    return replace(draft, fields=masked_fields(draft.fields, is_allowed, offices_at(config.root)))


def _path(table: ParsedTable, config: CountyConfig) -> Path:
    return stored_file(
        config.settings.content / table.village.folder / table.item.name, table.stem, *table.item.formats
    )


def _line_findings(
    lines: Sequence[SourceLine], target: TargetFile, office_phones: frozenset[str]
) -> Iterator[CellFinding]:
    for line in lines:
        if line.disposition != OPEN:
            continue
        if line.why and line.is_text:
            why = translate_message(HIDDEN) if detect(line.why, offices=office_phones) else line.why
            facts = {"number": line.number, "why": why, "options": _options_for(line)}
            finding = Finding.of("document-line-doubt", Place(target.display_path), **facts)
        else:
            if line.is_row:
                # A row of an unrecognised table may describe a person.
                text = _("a row of a table")
            elif detect(line.text, offices=office_phones):
                text = translate_message(HIDDEN)
            else:
                text = quoted(line.text)
            finding = Finding.of(
                "document-line-open", Place(target.display_path), number=line.number, text=text
            )
        yield CellFinding(finding)


def _options_for(line: SourceLine) -> str:
    """Return the options that answer the doubt about a line. A header stays a header with any answer."""
    if line.is_header:
        options = _("to publish the table without these columns, add --leave-out {number}")
    else:
        options = _(
            "to leave the paragraph out, add --leave-out {number}; "
            "to publish it as it is, add --keep {number}"
        )
    return options.format(number=line.number)


def _target(
    table: ParsedTable, typed: Mapping[str, str], document: DocumentText, config: CountyConfig
) -> tuple[TargetFile, list[CellFinding]]:
    """Return the file of a document, and the reason why it cannot be written, if any."""
    base = config.settings.content
    path = _path(table, config)
    existing = path.read_bytes() if path.is_file() and not is_outside(path, base) else None
    state = ImportState.NEW if existing is None else ImportState.DIFFERENT
    target = TargetFile(path, config.display_path(path), document.content, state)
    language = config.settings.language
    content = None
    try:
        if existing is not None:
            fields = fields_of(table.item, document.content)
            stored_fields = fields_of(table.item, existing, path.name)
            if has_same_fields(table.item, stored_fields, fields):
                target = replace(target, state=ImportState.SAME)
            if not stored_fields:
                require_copy_in_git(target, existing)
            content = in_format_of(target.display_path, existing, table.item, fields, language)
        if content is None and (existing is None or format_of(path.name) == "yaml"):
            content = new_document(target.display_path, table.item, typed, language)
    except EditError as error:
        return target, [CellFinding(error.finding)]
    return replace(target, content=content or b""), []


def _as_yaml(target: TargetFile) -> str:
    """Return the path under which a draft is checked: only in YAML does a line lead to its form field."""
    path = target.display_path
    return path if format_of(path) == "yaml" else f"{record_key(path)}.yaml"


def _leak_findings(
    item: DisclosureItem,
    document: DocumentText,
    target: TargetFile,
    office_phones: frozenset[str],
    config: CountyConfig,
    day: date,
) -> Iterator[CellFinding]:
    extracted = read_file(_as_yaml(target), document.content)
    leaks = LeakScanner(office_phones).scan(
        target.display_path, extracted, is_content=True, is_new=new_against_file(target.path)
    )
    for leak in load_allowances(config.root).keep(leaks, day):
        finding = leak_finding(leak, Place(target.display_path, leak.line, leak.column))
        yield CellFinding(finding, cell=document.field_at(leak.line, leak.column, item))


def _check_findings(
    table: ParsedTable, document: DocumentText, target: TargetFile, config: CountyConfig, as_of: date
) -> Iterator[CellFinding]:
    staged = StagedTable(table.item, table.period, table.slug, _as_yaml(target), document.content)
    package = package_with(table.village, (staged,), (), config)
    reader = PackageReader(config)
    resources = list(package.resources)
    for position, resource in enumerate(resources):
        if resource.path == staged.display_path:
            resources[position] = reader.with_checked_titles(resource)
    package = replace(package, resources=tuple(resources))
    for resource in check_village(package, config, as_of).package.resources:
        if resource.path == staged.display_path:
            for finding in sorted(resource.findings, key=lambda finding: finding.place.sort_key):
                place = finding.place
                yield CellFinding(finding, cell=document.field_at(place.line, place.column, table.item))
