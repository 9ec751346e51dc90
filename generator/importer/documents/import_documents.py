"""Imports the documents among a clerk's files, and hands the other files to the importer of tables.

A line of a document is *open* when the importer could not assign it to a field or doubts it; the clerk must
then keep it or leave it out. A *draft* is a parsed document that is not written yet.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from typing import TYPE_CHECKING

from generator.core.config.county_config import CountyConfig
from generator.core.language import join_list
from generator.core.system.atomic_write import write_atomic
from generator.core.system.shown_names import printable
from generator.core.values.finding import Finding, Place
from generator.core.values.item import DisclosureItem, TableSchema
from generator.core.values.names import Names, names_in
from generator.core.values.period import Period, read_stem
from generator.core.values.village import Village
from generator.importer.dispositions.source_lines import OPEN, SourceLine
from generator.importer.documents.check_document import DocumentDraft, check_document, masked_draft
from generator.importer.documents.document_fields import tidy_fields
from generator.importer.documents.document_period import (
    filed_period,
    is_interim,
    with_closing_day,
)
from generator.importer.documents.fields.document_account import update_dispositions, with_lines
from generator.importer.documents.identify_document import (
    identify_document,
    is_document_text,
    item_for_period,
    period_named,
    statement_sheets,
    title_texts,
)
from generator.importer.documents.reading.text_source import Paragraph, SourceError, read_source
from generator.importer.documents.reading.yaml_record import (
    YamlRecord,
    is_yaml,
    is_yaml_document,
    likely_items,
    read_record,
)
from generator.importer.documents.rules_address import slug_of_rules
from generator.importer.import_options import ImportOptions
from generator.importer.import_results import ImportedDocument, ImportedTable, ImportReport
from generator.importer.import_tables import import_tables
from generator.importer.recognise.identity.own_words import OwnWords
from generator.importer.recognise.table_identity import CountyIndex, GivenIdentity
from generator.importer.staging.import_target import ImportState, is_outside
from generator.importer.staging.register_entry import (
    open_finding,
    register_line_text,
    register_path,
)
from generator.importer.write.masked_wording import masked_finding
from generator.read.documents.document_keys import is_english_name
from generator.read.documents.document_yaml import (
    field_name,
    given_name,
    named_field,
    rows_of,
    with_round_of_file,
)
from generator.read.folders.find_files import County
from generator.read.folders.stored_files import format_of, record_stem
from generator.read.formats.decode_text import decode
from generator.read.formats.office.text_blocks import Block
from generator.read.formats.text_encodings import is_foreign
from generator.read.grids.cell_findings import CellFinding
from generator.read.tables.csv_file import encoding_finding
from generator.subjects.rules.edition import RULES

if TYPE_CHECKING:
    from generator.importer.documents.recognise_document import RecognisedDocument

_NONE = ("无", "none")


@dataclass(frozen=True, slots=True)
class LineChoices:
    """The numbers of the open lines that the clerk leaves out, and of those to keep as they are."""

    left_out: frozenset[int] = frozenset()
    kept: frozenset[int] = frozenset()


@dataclass(slots=True)
class DocumentImport:
    """The settings of one import, and its report so far."""

    config: CountyConfig
    county: County
    options: ImportOptions
    as_of: date
    choices: LineChoices = field(default_factory=LineChoices)
    report: ImportReport = field(default_factory=ImportReport)

    @property
    def county_index(self) -> CountyIndex:
        """Return the county's items and villages."""
        return CountyIndex(
            self.config.catalogue.versions,
            self.county.villages,
            self.config.settings.county_name,
            self.county.townships,
        )


@dataclass(frozen=True, slots=True)
class _Source:
    """A document's file, read and identified; ``record`` is set if the file is already a YAML record."""

    file: str
    blocks: Sequence[Block]
    record: YamlRecord | None
    requested: GivenIdentity
    item: DisclosureItem
    village: Village


@dataclass(frozen=True, slots=True)
class _Overrides:
    """The clerk's --set options: new ``values`` by field, and lists or rows ``dropped`` with 无 (none)."""

    values: Mapping[str, str]
    dropped: Sequence[str]

    def apply(self, item: DisclosureItem, fields: Mapping[str, str]) -> dict[str, str]:
        """Return ``fields`` without the dropped rows, and with the new values."""
        prefixes = tuple(_row_prefix(item, key) for key in self.dropped)
        kept = {name: text for name, text in fields.items() if not name.startswith(prefixes)}
        return kept | {_form_name(item, key) or "": text for key, text in self.values.items()}

    def answers(self, note: str) -> bool:
        """Return whether a warning is about a field that the clerk has set or dropped."""
        is_set = any(f"「{key}」" in note for key in self.values)
        return is_set or any(f"「{key}." in note for key in self.dropped)


class _RefusedError(Exception):
    """A file cannot be turned into a draft; ``findings`` say why."""

    def __init__(self, findings: Sequence[Finding]) -> None:
        super().__init__()
        self.findings = findings


def _refusal(code: str, file: str, **facts: object) -> _RefusedError:
    return _RefusedError([Finding.of(code, Place(file), **facts)])


def import_documents(sources: Iterable[tuple[str, bytes | Finding]], run: DocumentImport) -> ImportReport:
    """Import tables and documents; a document is written only when it has no open line."""
    texts: list[tuple[str, bytes, str]] = []
    others: list[tuple[str, bytes | Finding]] = []
    items = [versions[-1] for versions in run.county_index.items.values()]
    named = run.options.asked.item
    for name, content in sources:
        file = printable(name)
        if isinstance(content, bytes) and (
            is_yaml_document(file, content, items, named)
            or is_document_text(file, content, run.county_index, named)
        ):
            texts.append((file, content, ""))
        else:
            others.append((name, content))
    run.report = import_tables(others, run.config, run.options, run.as_of, run.county)
    for name, content in others:
        if isinstance(content, bytes):
            sheets = _document_sheets(printable(name), run)
            texts += [(printable(name), content, sheet) for sheet in sheets]
    for file, content, sheet in texts:
        try:
            findings = _import_one(file, content, sheet, run)
        except _RefusedError as refusal:
            findings = [
                CellFinding(finding, cell=str(finding.place.line or "")) for finding in refusal.findings
            ]
        run.report.findings += [(file, finding._replace(sheet=sheet)) for finding in findings]
    return run.report


def _document_sheets(file: str, run: DocumentImport) -> list[str]:
    """Return the sheets of a workbook that are documents, "" for all as one, and withdraw their findings."""
    report = run.report
    workbook = run.report.workbooks.get(file)
    imported_sheets = {sheet for table in report.placed for source, sheet in table.sheets if source == file}
    statements = statement_sheets(workbook) if workbook else ()
    sheets = [sheet for sheet in statements if run.options.asked.sheet in ("", sheet)]
    sheets = [sheet for sheet in sheets if sheet not in imported_sheets]
    refused = [
        refusal.sheet
        for source, refusal in report.findings
        if source == file and refusal.finding.code == "sheet-item-document"
    ]
    if not sheets and refused and not imported_sheets:
        sheets = [run.options.asked.sheet]
    elif imported_sheets:
        sheets = list(dict.fromkeys([*sheets, *refused]))

    def is_read(source: str, sheet: str) -> bool:
        if source != file or not sheets:
            return False
        is_about_whole_file = not sheet and not imported_sheets
        return sheet in sheets or "" in sheets or is_about_whole_file

    report.findings = [
        (source, finding) for source, finding in report.findings if not is_read(source, finding.sheet)
    ]
    report.skipped = [
        (source, skipped) for source, skipped in report.skipped if not is_read(source, skipped.sheet)
    ]
    report.dispositions = [
        (source, span) for source, span in report.dispositions if not is_read(source, span.sheet)
    ]
    return sheets


def _import_one(file: str, content: bytes, sheet: str, run: DocumentImport) -> list[CellFinding]:
    """Import one document and return its findings; raises _RefusedError."""
    source = _read_and_identify(file, content, sheet, run)
    item = source.item
    recognised = _recognise(source)
    overrides = _read_overrides(source, run.options)
    if recognised.tally_errors and not overrides.values and run.choices == LineChoices():
        # Each row of such a sheet is an open line, which would only repeat the cause.
        raise _RefusedError(
            [
                replace(tally_error, place=Place(file, tally_error.place.line))
                for tally_error in recognised.tally_errors
            ]
        )

    stated = source.requested.period or recognised.period or period_named(file, source.blocks)
    fields = with_lines(item, recognised.fields, recognised.lines, run.choices.kept)
    fields = with_round_of_file(item, with_closing_day(item, fields, stated), file)
    fields = tidy_fields(item, overrides.apply(item, fields))
    note = item.schema.name_of("text") or ""
    if note in fields:
        fields = {**fields, note: names_in(run.config.settings.language).note(fields[note])}
    known_period = _filing_period(source, fields, stated, run.as_of)
    # A document without a date is held back anyway: the checks report the empty field.
    period = known_period or Period.holding(run.as_of, "day")
    lines = update_dispositions(item, recognised.lines, fields, run.choices.left_out)
    version = run.county_index.governing(item.name, period) or item
    is_filed = source.requested.period is not None or bool(_filed_stem(source))
    draft = DocumentDraft(
        village=source.village,
        item=version,
        period=period,
        slug=source.requested.slug,
        fields=fields,
        lines=lines,
        is_filed=is_filed,
        is_tally=recognised.is_tally,
    )
    if item.name == RULES and not draft.slug:
        draft = replace(draft, slug=slug_of_rules(draft, run.config))

    table, fields = _mask_and_check(draft, source, run)
    table.file = file
    table.draft = replace(table.draft, sheet=sheet)
    table.findings += _choice_findings(file, recognised.lines, run.choices)
    table.findings += [
        CellFinding(Finding.of("document-inferred", Place(file), what=note))
        for note in recognised.notes
        if not overrides.answers(note)
    ]
    if known_period and run.options.check_identity is not None:
        has_years = bool(recognised.period) or item.period_kind is None
        stated_identity = OwnWords(title_texts(source.blocks), has_years=has_years)
        table.findings += map(CellFinding, run.options.check_identity(file, table.draft, stated_identity))

    _write_or_hold_back(table, run)
    run.report.documents.append(ImportedDocument(table, fields, lines))
    return table.findings


def _read_and_identify(file: str, content: bytes, sheet: str, run: DocumentImport) -> _Source:
    """Read a file, and determine its item and village; raises _RefusedError."""
    try:
        blocks = read_source(file, content, sheet)
    except SourceError as problem:
        raise _refusal("document-unread", file, reason=str(problem).rstrip("。")) from None
    decoded = decode(content)
    if decoded and is_foreign(decoded.encoding, run.config.settings) and not run.options.has_own_files:
        raise _RefusedError([encoding_finding(content, file)])
    requested = run.options.files.get(file, run.options.asked)
    index = run.county_index
    name, named_village = identify_document(file, blocks, index)
    name = item_for_period(requested.item or name, requested.period or period_named(file, blocks), index)
    village = requested.village or named_village or requested.usual_village
    record = None
    if is_yaml(file):
        if requested.item:
            items = [index.items[name][-1]]
        else:
            items = likely_items(content, run.config.catalogue.latest(), name)
        record = read_record(file, content, items, name, village)
        if record is None:
            raise _refusal("document-item-unknown", file)
        run.report.items[file] = record.item
        if record.errors:
            raise _RefusedError(record.findings)
        name = record.item.name
        blocks = (Paragraph(record.title),)

    if not name:
        raise _refusal("document-item-unknown", file)
    item = index.items[name][-1]
    run.report.items[file] = item
    if not item.is_document:
        raise _refusal("document-no-table", file, item=item.title)

    if village is None:
        raise _refusal("sheet-village-absent", file)
    titled = identify_document(file, blocks[:1], index)[1]
    if titled is not None and titled != village and titled.kind in ("village", "community"):
        raise _refusal("sheet-village-conflict", file, one=village.name, other=titled.name)
    return _Source(file, blocks, record, requested, item, village)


def _recognise(source: _Source) -> RecognisedDocument:
    """Return a document's fields; raises _RefusedError if its period contradicts the requested one."""
    # Most imports are of tables, and the readers of texts are slow to import.
    from generator.importer.documents.recognise_document import RecognisedDocument, recognise_document

    if source.record:
        return RecognisedDocument(source.record.fields, ())
    recognised = recognise_document(source.item, source.blocks, source.village)
    requested = source.requested.period
    if requested and recognised.period and requested.end != recognised.period.end:
        raise _refusal(
            "sheet-period-conflict", source.file, one=requested.title, other=recognised.period.title
        )
    return recognised


def _read_overrides(source: _Source, options: ImportOptions) -> _Overrides:
    """Return the clerk's --set options; raises _RefusedError for a field that the item does not have."""
    item = source.item
    given = {_in_schema_names(item, key): text for key, text in options.confirmed.constants.items()}
    dropped = [key for key, text in given.items() if text.lower() in _NONE and _row_prefix(item, key)]
    values = {key: text for key, text in given.items() if key not in dropped}
    for key in values:
        if _form_name(item, key) is None:
            names = join_list([*(column.name for column in item.schema.fields), *item.parts])
            raise _refusal("document-field-unknown", source.file, item=item.title, name=key, names=names)
    return _Overrides(values, dropped)


def _in_schema_names(item: DisclosureItem, key: str) -> str:
    """Return a key of --set with the English name of its list or column replaced by the schema's."""
    first, *rest = key.split(".")
    if not rest and (name := _column_called(first, item.schema)):
        return name
    list_name = next((name for name in item.parts if is_english_name(first, name, item.schema)), first)
    if rest and list_name in item.parts:
        rest[-1] = _column_called(rest[-1], item.parts[list_name]) or rest[-1]
    return ".".join((list_name, *rest))


def _column_called(key: str, schema: TableSchema) -> str:
    """Return the column whose name or English name is ``key``, or ""."""
    names = [column.name for column in schema.fields]
    if key in names:
        return key
    return next((name for name in names if is_english_name(key, name, schema)), "")


def _filed_stem(source: _Source) -> str:
    """Return the record stem in the name of a file that could also be committed as it is, or ""."""
    item = source.item
    if item.accepts.other_formats and format_of(source.file) in item.formats:
        return record_stem(source.file)
    return ""


def _filing_period(
    source: _Source, fields: Mapping[str, str], stated: Period | None, as_of: date
) -> Period | None:
    """Return the period to file a document under; raises _RefusedError if a periodic item has none."""
    item = source.item
    period = filed_period(item, fields, stated)
    if period is None and (stem := _filed_stem(source)):
        period = read_stem(stem)[0]
    if source.requested.period is not None and item.period_kind is None and not is_interim(item):
        return source.requested.period
    if period is None and item.period_kind is not None:
        example = Period.holding(as_of, item.period_kind)
        raise _refusal("sheet-period-absent", source.file, example=example.text, name=example.title)
    return period


def _mask_and_check(
    draft: DocumentDraft, source: _Source, run: DocumentImport
) -> tuple[ImportedTable, dict[str, str]]:
    """Mask names if the clerk asked for that, run the checks, and return the result and the final fields."""
    final = masked_draft(draft, run.config, run.as_of) if run.options.masks_names else draft
    table = check_document(final, run.config, run.as_of, run.county).placed[0]
    table.findings += [
        CellFinding(masked_finding(text, Place(source.file)), cell=name)
        for name, text in final.fields.items()
        if text != draft.fields[name]
    ]
    table.findings = list(map(_with_cli_field_name, table.findings))
    names = names_in(run.config.settings.language)
    table.findings = list(_with_absent_lists(source.item, final.fields, table.findings, names))
    if source.record:
        table.findings += map(CellFinding, source.record.findings)
    return table, dict(final.fields)


def _form_name(item: DisclosureItem, key: str) -> str | None:
    """Return the form's name of 主持 or of 表决.1.应到, rows counting from 1; 表决.应到 is in the first."""
    list_name, *rest = key.split(".")
    if not rest:
        return key if any(column.name == key for column in item.schema.fields) else None
    row = rest[0] if len(rest) == 2 else "1"
    is_known = list_name in item.parts and any(
        column.name == rest[-1] for column in item.parts[list_name].fields
    )
    if not is_known or len(rest) > 2 or not _is_row_number(row):
        return None
    return field_name(list_name, int(row) - 1, rest[-1])


def _is_row_number(text: str) -> bool:
    return text.isdecimal() and len(text) < 5 and int(text) > 0


def _row_prefix(item: DisclosureItem, key: str) -> str:
    """Return how the form's names begin in the list 表决 or in its row 表决.2, "" for any other key."""
    list_name, _dot, row = key.partition(".")
    if list_name not in item.parts or (row and not _is_row_number(row)):
        return ""
    return field_name(list_name, int(row) - 1, "") if row else f"{list_name}."


def _with_absent_lists(
    item: DisclosureItem, fields: Mapping[str, str], findings: Sequence[CellFinding], names: Names
) -> Iterator[CellFinding]:
    """Yield the findings; where a total fails for lack of its list, say how to supply that."""
    absent = {list_name: schema for list_name, schema in item.parts.items() if not rows_of(fields, list_name)}
    reported = set()
    for cell_finding in findings:
        list_name = (
            str(cell_finding.finding.facts.get("part")) if cell_finding.finding.code == "part-totals" else ""
        )
        if list_name not in absent:
            yield cell_finding
        elif list_name not in reported:
            reported.add(list_name)
            required = (column.name for column in absent[list_name].fields if column.is_required)
            keys = (named_field(f"{list_name}.1.{name}", names) for name in required)
            options = " ".join(f"--set {key}=…" for key in keys)
            finding = Finding.of(
                "document-list-absent", cell_finding.finding.place, part=list_name, options=options
            )
            yield cell_finding._replace(finding=finding)


def _with_cli_field_name(finding: CellFinding) -> CellFinding:
    """Return the finding located by the field name that --set takes, instead of by its column."""
    place = replace(finding.finding.place, column=None) if finding.cell else finding.finding.place
    return finding._replace(finding=replace(finding.finding, place=place), cell=given_name(finding.cell))


def _choice_findings(file: str, lines: Sequence[SourceLine], choices: LineChoices) -> Iterator[CellFinding]:
    """Yield an error for a choice without effect: the clerk might think a published line was dropped."""
    open_numbers = {line.number for line in lines if line.disposition == OPEN}
    for number in sorted((choices.left_out | choices.kept) - open_numbers)[:1]:
        yield CellFinding(Finding.of("document-line-unknown", Place(file), number=number))


def _write_or_hold_back(table: ImportedTable, run: DocumentImport) -> None:
    """Set a checked document's state, and write it unless it is held back."""
    target = table.target
    place = Place(table.target.display_path)
    earlier = next(
        (document.table for document in run.report.documents if document.table.target.path == target.path),
        None,
    )
    if earlier is not None and earlier.is_sound:
        facts = {"period": table.draft.period.title, "other": earlier.file}
        table.findings.append(CellFinding(Finding.of("sheet-twice", place, **facts)))
    if is_outside(target.path, run.config.settings.content):
        table.findings.append(CellFinding(Finding.of("file-link", place)))
    if any(finding.finding.is_error for finding in table.findings):
        table.state = ImportState.HELD
    elif table.state == ImportState.REPLACED and not run.options.replaces:
        table.state = ImportState.DIFFERENT
        table.findings.append(CellFinding(Finding.of("document-differs", place, path=target.display_path)))
    if not table.is_sound:
        return
    if table.entry is not None:
        table.register = register_line_text(table.entry)
    if table.entry is not None and table.entry.is_demanded:
        display_path = run.config.display_path(register_path(table.draft, run.config))
        table.findings.append(CellFinding(open_finding(table.entry, display_path)))
    if run.options.writes and table.state != ImportState.SAME:
        write_atomic(target.path, target.content)
