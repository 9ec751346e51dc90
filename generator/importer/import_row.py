"""Puts one typed row into its table, and runs the checks of an import on the result."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from functools import cache
from itertools import count
from pathlib import Path

from generator.check.arithmetic.row_arithmetic import Sums
from generator.check.calendar.obligations import nil_lines
from generator.check.row_rules import Ascending
from generator.compare.changes.rows.row_updates import are_updates
from generator.core.config.county_config import CountyConfig
from generator.core.language import _, join_list, join_statements, ngettext, npgettext, translate_term
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.finding import Finding, Place, Severity
from generator.core.values.item import DisclosureItem, Field
from generator.core.values.period import Period, stem_of
from generator.core.values.resource import Package, RegisterKind
from generator.core.values.village import Village
from generator.importer.import_results import ImportedTable, ImportReport
from generator.importer.prove.check_tables import check_tables
from generator.importer.receipts.receipt_changes import ReceiptChange, key_of, with_new_receipts
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.staging.import_target import ImportState, is_outside, target_of
from generator.importer.staging.preview_checks import public_phone_numbers
from generator.importer.staging.table_csv import difference, parse_table_rows
from generator.importer.write.edit_files import edit_files
from generator.importer.write.follow_corrections import follow_corrections
from generator.importer.write.row_references import referred_keys
from generator.privacy.detectors.detect_personal_data import detect
from generator.read.folders.find_files import County
from generator.read.formats.cells.amounts import is_plain_decimal, written
from generator.read.formats.cells.header_names import is_serial, serial_text
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.row_data.row_records import Record
from generator.read.package_reader import PackageReader
from generator.read.stems.standing_files import stored_file

_LAST_DIGITS = re.compile(r"[0-9]{1,9}$")
_NAMED_COLUMNS = 8


@dataclass(frozen=True, slots=True)
class RowDraft:
    """What was typed for one row: only the ``cells`` that differ, and the row's ``key``, () for a new one.

    ``shown`` is what those cells held when they were typed over. ``former_number`` is the number that a new
    row had in a submission that came back; it keeps that number only while no other row has it.
    """

    village: Village
    item: DisclosureItem
    period: Period
    slug: str = ""
    key: tuple[str, ...] = ()
    cells: Mapping[str, str] = field(default_factory=dict)
    shown: Mapping[str, str] = field(default_factory=dict)
    former_number: str = ""

    @property
    def stem(self) -> str:
        """Return the name of the table's file without its suffix."""
        return stem_of(self.period, self.slug)

    def path(self, config: CountyConfig) -> Path:
        """Return the table's file."""
        return stored_file(config.settings.content / self.village.folder / self.item.name, self.stem)


@dataclass(frozen=True, slots=True)
class TableSoFar:
    """A table as it is ``published``, and its ``content`` with the rows that wait for review.

    ``waiting`` names the submission with those rows. Unless it ``is_open``, no row can be added to it.
    """

    published: bytes | None
    content: bytes | None
    waiting: str = ""
    is_open: bool = True
    file: str = ""
    mappings: Sequence[ColumnMapping] = ()

    def rows(self, item: DisclosureItem) -> list[dict[str, str]] | None:
        """Return the rows by column; None for a file that cannot be read."""
        return rows_in(self.content, item, self.file, self.mappings)


def rows_in(
    content: bytes | None, item: DisclosureItem, file: str, mappings: Sequence[ColumnMapping]
) -> list[dict[str, str]] | None:
    """Return the rows of a table's bytes by column, or None if the bytes are not a table of ``item``."""
    rows = parse_table_rows(content, item.schema, file, mappings) if content else []
    names = [column.name for column in item.schema.fields]
    return None if rows is None else [dict(zip(names, row, strict=True)) for row in rows]


def numbered_column(item: DisclosureItem) -> Field | None:
    """Return the key column if it holds running numbers, which need not be typed."""
    columns = [item.schema.field_named(name) for name in item.schema.primary_key]
    is_numbered = len(columns) == 1 and (is_serial(columns[0]) or columns[0].role == "number")
    return columns[0] if is_numbered else None


def import_row(
    draft: RowDraft,
    so_far: TableSoFar,
    receipts: Sequence[ReceiptChange],
    config: CountyConfig,
    as_of: date,
    county: County,
) -> ImportReport:
    """Return the report on the table with the row; the ``cell`` of a finding on that row is its column."""
    item = draft.item
    read_package = cache(PackageReader(config).read_package)
    package = read_package(draft.village)
    rows = so_far.rows(item)
    if problem := _why_closed(draft, rows, package, config):
        return ImportReport(findings=[("", _error(problem))])
    meanwhile = list(_changed_meanwhile(draft, rows or []))
    draft = without_lost_number(draft, rows or [])
    rows, index = _with_row(draft, rows or [], package)
    if taken := _taken_key(draft, rows, index):
        return ImportReport(findings=[("", taken)])
    ledger_columns = item.schema.ledger_columns
    records = tuple(
        Record(row, number, 0, ledger_columns=ledger_columns) for number, row in enumerate(rows, start=1)
    )
    parsed = ParsedTable(
        sheet="",
        item=item,
        village=draft.village,
        period=draft.period,
        slug=draft.slug,
        records=records,
        columns=({},),
    )
    parsed, findings = with_new_receipts(parsed, receipts, config)
    target = target_of(parsed, config)
    assert target is not None  # only a list of persons may have no folder
    state = ImportState.REPLACED if target.state == ImportState.DIFFERENT else target.state
    table = ImportedTable("", parsed, target, state, findings, includes=so_far.content or b"")
    report = ImportReport(placed=[table])
    offices = public_phone_numbers(draft.village, county.townships, config)
    check_tables(
        report, county, config, as_of, lambda text: bool(detect(text, offices=offices)), read_package
    )
    edit_files(report, config.settings.language, are_own_files=True)
    follow_corrections(report, read_package, config, as_of, replaces=True)
    # Lines count from 1, and the first is the header.
    table.findings = list(_of_row(table.findings, index + 2))
    if meanwhile:
        table.state = ImportState.HELD
        table.findings += meanwhile
    if not so_far.is_open:
        table.state = ImportState.HELD
        text = _(
            "Another submission of this table is waiting for review. What you typed is saved; "
            "submit it once that one is approved or returned"
        )
        table.findings.append(_error(text))
    if table.state == ImportState.REPLACED:
        table.update = update_text(item, so_far.published, table.target.content, so_far.file)
    if table.update and table.entry is not None and table.entry.cells["类型"] == RegisterKind.CORRECTED:
        # The register knows only publications and corrections, and this is neither.
        table.entry = None
    return report


def _why_closed(
    draft: RowDraft, rows: Sequence[Mapping[str, str]] | None, package: Package, config: CountyConfig
) -> str:
    if rows is None or is_outside(draft.path(config), config.settings.content):
        return _(
            "The existing table cannot be read, so nothing can be added to it. "
            "Submit the whole table again, or tell the county"
        )
    if draft.key and sum(key_of(draft.item.schema, row) == draft.key for row in rows) != 1:
        return _(
            "The row to be changed is no longer in the table, or two rows have its number. "
            "Discard this draft and choose again from the list"
        )
    if not rows and any(line.stem == draft.stem for line in nil_lines(package, draft.item.name)):
        return _(
            "This period is registered as having nothing to report. "
            "Revert that under Published first, then submit this row"
        )
    return ""


def _error(message: str, column: str = "", hint: str = "") -> CellFinding:
    return CellFinding(Finding("row-closed", Place(""), message, hint, Severity.ERROR), cell=column)


def _changed_meanwhile(draft: RowDraft, rows: Sequence[Mapping[str, str]]) -> Iterator[CellFinding]:
    """Yield an error for each typed cell whose stored value has changed since the form showed it."""
    row = next((row for row in rows if draft.key and key_of(draft.item.schema, row) == draft.key), {})
    for name, now in row.items():
        if name in draft.cells and now not in (draft.shown.get(name, now), draft.cells[name]):
            text = _(
                "When you filled this in, {column} was “{old}”; "
                "it has since been changed elsewhere and is now “{now}”"
            ).format(
                column=translate_term(name), old=draft.shown[name] or _("(empty)"), now=now or _("(empty)")
            )
            hint = _(
                "The field holds what you typed. "
                "Check which is right, leave that in the field, and press Next"
            )
            yield _error(text, name, hint)


def _taken_key(draft: RowDraft, rows: Sequence[Mapping[str, str]], index: int) -> CellFinding | None:
    """Return an error if the new row at ``index`` has the key of another."""
    names = draft.item.schema.primary_key
    keys = [key_of(draft.item.schema, row) for row in rows]
    if draft.key or not names or not any(keys[index]) or keys.count(keys[index]) == 1:
        return None
    text = _("The table already has a row with this {column}").format(
        column=join_list(map(translate_term, names))
    )
    hint = _(
        "For a new row, choose another; "
        "to change the existing row, discard this draft and pick it from the list"
    )
    return _error(text, names[0], hint)


def without_lost_number(draft: RowDraft, rows: Sequence[Mapping[str, str]]) -> RowDraft:
    """Return the draft without its former number, if another row has got that meanwhile."""
    column = numbered_column(draft.item)
    if not (column and draft.former_number and any(row[column.name] == draft.former_number for row in rows)):
        return draft
    return replace(draft, cells={name: cell for name, cell in draft.cells.items() if name != column.name})


def _used_numbers(
    item: DisclosureItem, column: Field, rows: Sequence[Mapping[str, str]], package: Package
) -> list[str]:
    numbers = [row[column.name] for row in rows]
    # The page of a project or a contract keeps its number permanently, so other years count too.
    if item.things:
        for resource in package.resources:
            if resource.item.name == item.name:
                numbers += resource.table.texts.get(column.name, ())
    return numbers


def _with_row(
    draft: RowDraft, rows: Sequence[dict[str, str]], package: Package
) -> tuple[list[dict[str, str]], int]:
    """Return the rows with the draft's, and its index; no other row changes."""
    item = draft.item
    typed = {
        column.name: draft.cells[column.name] for column in item.schema.fields if column.name in draft.cells
    }
    if draft.key:
        index = next(index for index, row in enumerate(rows) if key_of(item.schema, row) == draft.key)
        return [*rows[:index], _with_balance(item, rows[index] | typed, typed), *rows[index + 1 :]], index
    row = _with_balance(item, {column.name: "" for column in item.schema.fields} | typed, typed)
    if (column := numbered_column(item)) and not row[column.name]:
        used = _used_numbers(item, column, rows, package)
        referred = referred_keys(package, item, draft.stem)
        row[column.name] = _next_number(column, used, draft.period.start.year, referred)
    index = len(rows)
    for rule in item.rules(Ascending):
        if item.schema.field_named(rule.column).type == "date" and row[rule.column]:
            while index and rows[index - 1][rule.column] > row[rule.column]:
                index -= 1
    return [*rows[:index], row, *rows[index:]], index


# Returns the number after the highest in use, skipping any that another record still refers to.
def _next_number(column: Field, used: Iterable[str], year: int, referred: Collection[str]) -> str:
    numbers = ((text, int(match[0])) for text in used if (match := _LAST_DIGITS.search(text)))
    last = max(
        (number for text, number in numbers if text.isdecimal() or serial_text(column, number, year) == text),
        default=0,
    )
    return next(
        text
        for number in count(last + 1)
        if (text := serial_text(column, number, year)).lower() not in referred
    )


def _with_balance(item: DisclosureItem, row: dict[str, str], typed: Mapping[str, str]) -> dict[str, str]:
    """Return the row with its balance computed, if the clerk typed a part of the sum but no balance."""
    for rule in item.rules(Sums):
        column = item.schema.field_named(rule.is_)
        terms = (*rule.of, *rule.less)
        is_stale = (
            column.role == "balance" and column.name not in typed and not typed.keys().isdisjoint(terms)
        )
        if is_stale and all(is_plain_decimal(row[name]) for name in terms):
            total = sum((Decimal(row[name]) * rule.signs[name] for name in terms), Decimal(0))
            row = row | {column.name: written(total, column) or row[column.name]}
    return row


def without_worked_out(
    item: DisclosureItem, row: Mapping[str, str], cells: Mapping[str, str]
) -> dict[str, str]:
    """Return the changed ``cells`` of a row, without the balances that can be computed from the others."""
    balances = [column.name for column in item.schema.fields if column.role == "balance"]
    typed = {name: cell for name, cell in cells.items() if name not in balances}
    worked_out = _with_balance(item, {**row, **dict.fromkeys(balances, "")}, typed)
    return {
        name: cell for name, cell in cells.items() if name in typed or not cell or cell != worked_out[name]
    }


def _of_row(findings: Iterable[CellFinding], line: int) -> Iterator[CellFinding]:
    """Yield the findings without the reminders about other rows, which the form cannot fix."""
    for cell_finding in findings:
        place = cell_finding.finding.place
        if place.line == line:
            yield cell_finding._replace(cell=place.column or "")
        elif cell_finding.finding.is_error or place.line is None:
            yield cell_finding._replace(cell="")


def update_text(item: DisclosureItem, before: bytes | None, after: bytes | None, file: str = "") -> str:
    """Return what villagers are told of an update; "" if the change corrects something that was published."""
    old, new = (
        parse_table_rows(content, item.schema, file) if content else [] for content in (before, after)
    )
    if old is None or new is None:
        return ""
    changes = difference(item.schema, old, new)
    rows = changes.changed_cells
    if changes.removed or not all(are_updates(item, cells) for cells in rows):
        return ""
    columns = list(dict.fromkeys(cell.column for cells in rows for cell in cells))
    listed = join_list(map(translate_term, columns[:_NAMED_COLUMNS]))
    if len(columns) > _NAMED_COLUMNS:
        listed += "…"
    phrases = []
    if changes.added:
        added = len(changes.added)
        phrase = npgettext("import", "{count} row added", "{count} rows added", added)
        phrases.append(phrase.format(count=added))
    if rows:
        phrases.append(
            ngettext("{count} row updated ({columns})", "{count} rows updated ({columns})", len(rows)).format(
                count=len(rows), columns=listed
            )
        )
    return join_statements(phrases)
