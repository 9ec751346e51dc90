"""Runs the schema checks on unsaved tables, and maps findings back to the spreadsheet's cells.

A *draft* is a parsed table that is not written yet.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date

from generator.check.arithmetic.balances import RunningBalance
from generator.check.check_village import check_village
from generator.check.derived_cells import (
    DerivableCells,
    derivable_cells,
    shortened_items,
)
from generator.check.new_commitment import new_commitment
from generator.core.config.county_config import CountyConfig
from generator.core.config.folder_names import in_own_folder
from generator.core.language import WORDING, _, translate_message
from generator.core.values.entry_mark import REMARKS, with_mark
from generator.core.values.finding import Finding, Place, Severity
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period, stem_of
from generator.core.values.proof import Proof, affects_sums, is_unsettled
from generator.core.values.resource import BookFiling, Package, PrivateList, Publication, Resource, WordLine
from generator.core.values.table import Table
from generator.core.values.village import Township, Village
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.staging.final_content import FIRST_LINE, DraftDifferences, can_be_marked
from generator.importer.staging.import_target import ImportState, TargetFile
from generator.importer.staging.title_cells import title_cells
from generator.privacy.allowlist import Allowlist
from generator.privacy.detectors.detect_personal_data import detect_row, office_lines
from generator.privacy.leaks import Leak
from generator.privacy.scan.stored_names import new_against_file
from generator.read.books.stated_books import with_book_in_name
from generator.read.books.unnamed_books import with_books
from generator.read.documents.document_file import read_document
from generator.read.folders.find_files import public_contacts
from generator.read.folders.overlapping_ledgers import overlap_finding
from generator.read.folders.period_files import told_apart
from generator.read.folders.stored_files import book_key, is_named_freely, record_key
from generator.read.formats.cells.grid import cell_name, parse_cell_name
from generator.read.formats.cells.row_words import Role
from generator.read.grids.accounts.account_numbers import book_numbers
from generator.read.grids.cell_findings import CellFinding, answer_address
from generator.read.grids.rows.report_summaries import doubt_facts
from generator.read.package_reader import PackageReader
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader

_NO_SALT = "0" * 64


@dataclass(frozen=True, slots=True)
class StagedTable:
    """A record file that is not written yet: its identity, its path as findings show it, and its bytes."""

    item: DisclosureItem
    period: Period
    slug: str
    display_path: str
    content: bytes
    words: tuple[WordLine, ...] = ()  # the lines of words.csv that come with it


def public_phone_numbers(
    village: Village | None, townships: Sequence[Township], config: CountyConfig
) -> frozenset[str]:
    """Return the offices' phone numbers and e-mail address that are public for ``village``."""
    contacts = [*config.settings.contacts]
    for township in townships:
        if village is None or township.folder == village.township:
            contacts += township.contacts
    if village is not None:
        contacts += village.contacts
    return office_lines(public_contacts(config, contacts))


def privacy_findings(
    draft: ParsedTable, target: TargetFile, offices: frozenset[str], allowlist: Allowlist, day: date
) -> Iterator[tuple[CellFinding, int, str]]:
    """Yield each leak in the cells of a draft: the finding, the record's index and the column."""
    names = [column.name for column in draft.item.schema.fields]
    is_new = new_against_file(target.path)
    stored_rows = unchanged_rows(draft, target)
    for index, (record, row) in enumerate(zip(draft.records, draft.rows, strict=True)):
        cells = list(zip(names, row, strict=True))
        titles = title_cells(record, target.display_path)
        reported: set[Leak] = set()
        for position, hit in detect_row(cells, offices=offices, beside=titles):
            # The source's titles are not written, and the scan of the commit reports a name in the path.
            if position >= len(cells):
                continue
            is_refused = hit.mask and row not in stored_rows and is_new(row[position])
            severity = Severity.ERROR if is_refused else hit.severity
            leak = Leak(target.display_path, hit.kind, severity, index + 2, names[position])
            if (hit.mask and leak in reported) or not list(allowlist.keep([leak], day)):
                continue
            reported.add(leak)
            finding = leak_finding(leak, Place("", record.row + 1, names[position]))
            yield _cell_finding(finding, draft, index, names[position]), index, names[position]


def unchanged_rows(draft: ParsedTable, target: TargetFile) -> set[tuple[str, ...]]:
    """Return the rows of a draft that its file already has, apart from recalculated balances."""
    if target.state == ImportState.NEW:
        return set()
    changed = (after for _before, after in target.difference.changed)
    return set(draft.rows).difference(target.difference.added, changed)


def leak_finding(leak: Leak, place: Place) -> Finding:
    """Return the finding for a leak in a draft."""
    code = f"private-{leak.kind}"
    return Finding(
        code,
        place,
        translate_message(WORDING[code].message),
        translate_message(WORDING[code].hint),
        Severity(leak.severity),
    )


def check_drafts(
    village: Village,
    drafts: Sequence[tuple[ParsedTable, TargetFile]],
    config: CountyConfig,
    as_of: date,
    package: Package | None = None,
    waiting: Sequence[StagedTable] = (),
) -> tuple[Package, list[list[CellFinding]], Mapping[str, DraftDifferences]]:
    """Return the village's current package, each draft's findings, and by path how its file differs.

    All drafts are checked together. A finding's place and message name the rows of the clerk's sheet.
    ``package`` is the village's package when the caller has read it already. The ``waiting`` tables count
    in the checks, but make no cell redundant: should they change, the draft's opening must show it.
    """
    package = package or PackageReader(config).read_package(village)
    paths = {target.display_path for _draft, target in drafts}
    untouched = [resource for resource in package.resources if resource.path not in paths]
    old = {resource.path: resource for resource in package.resources}
    new = [_draft_resource(draft, target, old.get(target.display_path)) for draft, target in drafts]
    resources = sorted(
        [*untouched, *new], key=lambda resource: (resource.item.name, resource.period, resource.slug)
    )
    with_drafts = replace(package, resources=tuple(with_books(resources)))
    whole = with_staged(with_drafts, waiting, ()) if waiting else with_drafts
    checked = {resource.path: resource for resource in check_village(whole, config, as_of).package.resources}
    by_draft = []
    for draft, target in drafts:
        findings = sorted(checked[target.display_path].findings, key=lambda finding: finding.place.sort_key)
        overlap = overlap_finding(checked[target.display_path], resources)
        if overlap and target.display_path not in old:
            findings = [overlap]
        lines = {line: index for index, line in enumerate(_lines(draft))}
        by_draft.append([_locate(finding, draft, lines) for finding in findings])
    # Derivable cells that the sheet states are kept, unless the item's stored tables leave such cells empty.
    shortened = shortened_items(package)
    derivable = derivable_cells(with_drafts)
    changes = {
        target.display_path: _file_changes(
            draft,
            derivable[target.display_path],
            checked[target.display_path],
            is_shortened=draft.item.name in shortened,
        )
        for draft, target in drafts
    }
    return package, by_draft, changes


def _file_changes(
    draft: ParsedTable, derivable: DerivableCells, checked: Resource, *, is_shortened: bool
) -> DraftDifferences:
    doubted = {finding.place.line for finding in checked.findings if is_unsettled(finding)}
    # A stated closing could be computed too, but it is the proof of the entries above it.
    redundant = derivable.redundant - _closing_cells(draft) if is_shortened and not doubted else frozenset()
    lines = _lines(draft)
    to_mark = frozenset(row for row in _proved_outside_the_file(draft) if lines[row] in doubted)
    if not can_be_marked(draft):
        # Without remarks, only a balance can show that a doubtful row is an entry.
        return DraftDifferences(
            frozenset(), redundant | (derivable.redundant & _computed_cells(draft)), to_mark
        )
    computed = derivable.cells & _computed_cells(draft)
    unproved = derivable.rows_like_balances & {row for _name, row in computed}
    return DraftDifferences(computed, redundant, unproved | _rows_to_mark(draft) | to_mark)


def _proved_outside_the_file(draft: ParsedTable) -> Iterator[int]:
    """Yield the rows whose proof the stored file will lack. If doubted, such a row needs the mark."""
    last_records = {record.book: record for record in draft.records}
    for row, record in enumerate(draft.records):
        last = last_records[record.book]
        is_closed = record.proof is Proof.CONTROL_FIGURE and (last.has_balance or last.has_stated_closing)
        if record.proof not in (None, Proof.NONE) and not is_closed:
            yield row


def _proofs(draft: ParsedTable) -> dict[int, Proof]:
    """Return the proof of each row, as far as the stored file can keep it."""
    proofs = {row: record.proof for row, record in enumerate(draft.records) if record.proof}
    if not _has_remarks(draft):
        proofs |= dict.fromkeys(_proved_outside_the_file(draft), Proof.NONE)
    return proofs


def _has_remarks(draft: ParsedTable) -> bool:
    return any(field.name == REMARKS for field in draft.item.schema.fields)


def as_question(doubt: CellFinding, item: DisclosureItem) -> CellFinding:
    """Return a doubt about a row as an error, which offers the ways to keep the row."""
    row, column = parse_cell_name(doubt.cell) or ((doubt.finding.place.line or 1) - 1, 0)
    cell = answer_address(doubt.sheet, row, column)
    offer = _("If the row is right, add --row {cell}=entry")
    if (item.is_ledger or item.layout == "list") and affects_sums(doubt.finding):
        offer = _(
            "If the row is right, prove it with the bank's closing balance or total, using --against, "
            "or add --row {cell}=entry"
        )
    return doubt._replace(finding=doubt.finding.as_error(cell=cell, option_hint=offer.format(cell=cell)))


def _rows_to_mark(draft: ParsedTable) -> set[int]:
    """Return the rows that the checks could take for duplicates or, despite an answer, for openings."""
    if not can_be_marked(draft):
        return set()
    schema = draft.item.schema
    balance = schema.name_of("balance") or ""
    income = schema.name_of("income") or ""
    books = set()
    rows = set()
    for row, record in enumerate(draft.records):
        book = record.book
        may_open = (
            book not in books
            and record.cells[income]
            and record.cells.get(balance, "") in ("", record.cells[income])
        )
        books.add(book)
        if record.is_lookalike or (record.is_confirmed and may_open):
            rows.add(row)
    return rows


def locate_in_sheet(findings: Iterable[Finding], draft: ParsedTable) -> list[CellFinding]:
    """Return the findings on a draft's stored file, at the cells of the clerk's sheet."""
    lines = {index + FIRST_LINE: index for index in range(len(draft.records))}
    return [_locate(finding, draft, lines) for finding in findings]


def _computed_cells(draft: ParsedTable) -> set[tuple[str, int]]:
    """Return the cells (column, row) of the balances that no sheet states."""
    column = draft.item.schema.name_of("balance") if draft.item.has_check(RunningBalance) else None
    if column is None:
        return set()
    cells = {(column, row) for row, record in enumerate(draft.records) if not record.has_balance}
    return cells - _closing_cells(draft)


def _closing_cells(draft: ParsedTable) -> set[tuple[str, int]]:
    """Return the cells (column, row) of the closings that a sheet or a trial balance states."""
    column = draft.item.schema.ledger_columns.balance
    return {(column, row) for row, record in enumerate(draft.records) if record.has_stated_closing}


def package_with(
    village: Village, tables: Iterable[StagedTable], lines: Iterable[Publication], config: CountyConfig
) -> Package:
    """Return the village as it will be read once ``tables`` and ``lines`` of its register are in place.

    A list of persons gets its list commitment here, as it will on approval.
    """
    return with_staged(PackageReader(config).read_package(village), tables, lines)


def with_staged(package: Package, tables: Iterable[StagedTable], lines: Iterable[Publication]) -> Package:
    """Return ``package`` with ``tables`` and ``lines`` of its register in place."""
    village = package.village
    resources = {record_key(resource.unique_path): resource for resource in package.resources}
    for table in tables:
        key = book_key(table.display_path)
        if is_named_freely(table.display_path):
            folder = table.display_path.rpartition("/")[0]
            key = in_own_folder(f"{folder}/{stem_of(table.period, table.slug)}")
        elif key not in resources:
            key = record_key(table.display_path)
        resources[key] = _staged_resource(village, table, resources.get(key))
        package = replace(package, words=(*package.words, *table.words))
    ordered = sorted(
        resources.values(), key=lambda resource: (resource.item.name, resource.period, resource.slug)
    )
    # A staged table may join the other files of its period, so all files are labelled again.
    unlabelled = [
        replace(resource, position=0, owner="") if resource.position else resource for resource in ordered
    ]
    labelled = tuple(told_apart(with_books(unlabelled)))
    return replace(package, resources=labelled, publications=(*package.publications, *lines))


def _staged_resource(village: Village, staged: StagedTable, old: Resource | None) -> Resource:
    item = staged.item
    reader = TableReader(item.schema, hides_values=item.is_private, mappings=old.mappings if old else ())
    parts: dict[str, Table] = {}
    if item.is_document:
        readers = {name: TableReader(part_schema) for name, part_schema in item.parts.items()}
        table, parts, findings = read_document(staged.content, staged.display_path, reader, readers)
    else:
        table, findings = read_csv(staged.content, staged.display_path, reader)
    resource = Resource(
        village=village,
        item=item,
        period=staged.period,
        slug=staged.slug,
        path=staged.display_path,
        sha256=hashlib.sha256(staged.content).hexdigest(),
        table=table,
        parts=parts,
        findings=tuple(findings),
        committed=None if item.is_private else staged.content,
        is_named_freely=is_named_freely(staged.display_path),
    )
    if not item.is_private or resource.is_held_back:
        return with_book_in_name(resource)
    salt = (old.private_list.salt if old else "") or _NO_SALT
    return replace(resource, private_list=PrivateList(new_commitment(resource, salt), salt))


def _draft_resource(draft: ParsedTable, target: TargetFile, old: Resource | None) -> Resource:
    reader = TableReader(draft.item.schema, hides_values=draft.item.is_private)
    lines = _lines(draft)
    width = len(draft.item.schema.fields)
    columns: list[tuple[str, ...]] = list(zip(*draft.rows, strict=True)) if draft.rows else [()] * width
    if marked := _rows_to_mark(draft):
        remarks = [field.name for field in draft.item.schema.fields].index(REMARKS)
        columns[remarks] = tuple(
            with_mark(text, "") if row in marked else text for row, text in enumerate(columns[remarks])
        )
    table, findings = reader.read(columns, lines, target.display_path)
    table = replace(table, money=table.money._replace(unconfirmed_unit=_unconfirmed_unit(draft)))
    numbers = book_numbers(draft.records, draft.item.schema, has_opening=draft.opening is not None)
    table = replace(table, book_numbers=numbers, proofs=_proofs(draft))
    if old and old.table.balances.states_opening and draft.opening is not None:
        # The edited file still states its opening balance apart from the rows.
        table = replace(table, balances=table.balances._replace(states_opening=True))
    # Judge the table as it will be read: what its file leaves to the defaults is unstated.
    if any(table.has_default(field.name) for field in table.schema.fields):
        table = replace(table, unstated=read_csv(target.content, target.display_path, reader)[0].unstated)
    return Resource(
        filing=BookFiling(book_label=old.filing.book_label if old else ()),
        village=draft.village,
        item=draft.item,
        period=draft.period,
        slug=draft.slug,
        path=target.display_path,
        sha256=hashlib.sha256(target.content).hexdigest(),
        table=table,
        findings=tuple(findings),
        committed=None if draft.item.is_private else target.content,
        private_list=PrivateList(
            commitment=old.private_list.commitment if old else None, salt=old.private_list.salt if old else ""
        ),
    )


def _unconfirmed_unit(draft: ParsedTable) -> str:
    """Return the sheet's unit of money if it is not yuan, and the sheet has no closing balance."""
    has_closing_row = any(claim.role in (Role.CLOSING, Role.BALANCE) for claim in draft.claims)
    if has_closing_row or any(record.has_balance for record in draft.records[-1:]):
        return ""
    return draft.unit or draft.column_unit


def _lines(draft: ParsedTable) -> list[int]:
    """Return a line for each record that identifies it: its row in the clerk's sheet, if no two share one.

    Otherwise, as in side-by-side or joined tables, the records are numbered in order.
    """
    rows = [record.row + 1 for record in draft.records]
    if draft.parts or len(set(rows)) < len(rows):
        return list(range(FIRST_LINE, len(rows) + FIRST_LINE))
    return rows


def _locate(finding: Finding, draft: ParsedTable, lines: Mapping[int, int]) -> CellFinding:
    index = lines.get(finding.place.line or 0)
    if index is None:
        return CellFinding(finding, draft.sheet)
    finding = _citing_sheet_row(finding, draft, lines)
    finding = replace(finding, place=replace(finding.place, line=draft.records[index].row + 1))
    if finding.code == "row-doubt" and finding.facts["role"] == Role.OPENING:
        return _opening_question(finding, draft, index)
    located = _cell_finding(finding, draft, index, finding.place.column)
    if finding.is_error and is_unsettled(finding) and draft.records[index].proof and _has_remarks(draft):
        return as_question(located, draft.item)
    return located


def _opening_question(doubt: Finding, draft: ParsedTable, index: int) -> CellFinding:
    """Return a check's doubt about an opening balance as a question that the clerk can answer."""
    record = draft.records[index]
    income = draft.item.schema.name_of("income") or ""
    cell = answer_address(record.sheet or draft.sheet, record.row, draft.columns[record.block].get(income, 0))
    facts = doubt_facts(Role.OPENING, record.amount(income), cell)
    return _cell_finding(Finding.of("sheet-row-doubt", doubt.place, **facts), draft, index, income)


def _citing_sheet_row(finding: Finding, draft: ParsedTable, lines: Mapping[int, int]) -> Finding:
    """Return a finding whose message cites another record of the draft by its row in the clerk's sheet."""
    line = finding.facts.get("line")
    is_of_other_table = "period" in finding.facts or "file" in finding.facts
    if is_of_other_table or not isinstance(line, int) or line not in lines:
        return finding
    row = draft.records[lines[line]].row + 1
    if row == line:
        return finding
    reworded = Finding.of(finding.code, finding.place, **{**finding.facts, "line": row})
    return replace(reworded, severity=finding.severity)


def _cell_finding(finding: Finding, draft: ParsedTable, index: int, column: str | None) -> CellFinding:
    record = draft.records[index]
    position = draft.columns[record.block].get(column or "")
    return CellFinding(finding, record.sheet or draft.sheet, cell_name(record.row, position), record.file)
