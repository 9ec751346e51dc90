"""The outcome of an import: the state of each table, and the findings."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from decimal import Decimal
from pathlib import Path
from string import digits

from generator.compare.changes.later_changes import LaterChange
from generator.compare.changes.rows.table_diff import CellChange
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.finding import Finding, Place
from generator.core.values.item import DisclosureItem
from generator.core.values.reading import Reading
from generator.core.values.receipt import ROLE
from generator.core.values.resource import Package, RegisterKind, WordLine
from generator.core.values.village import Village
from generator.importer.dispositions.cell_dispositions import CellSpan
from generator.importer.dispositions.source_lines import SourceLine
from generator.importer.links.link_entries import LinkOffer
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.staging.import_target import ImportState, TargetFile
from generator.importer.staging.preview_checks import StagedTable
from generator.importer.staging.register_entry import DraftRegisterLine, register_line_text, shown_line
from generator.importer.staging.table_csv import header_of
from generator.importer.staging.verdict import TableVerdict
from generator.importer.workbooks.sheets.formula_values import Address
from generator.read.formats.cells.grid import BLANK, Cell, Workbook, parse_cell_name
from generator.read.grids.cell_findings import HIDDEN, CellFinding, SkippedCells
from generator.read.grids.columns.added_columns import completed


@dataclass(slots=True)
class ImportedTable:
    """A parsed table (``draft``) and the outcome of importing it."""

    file: str
    draft: ParsedTable
    target: TargetFile
    state: ImportState
    findings: list[CellFinding] = field(default_factory=list)
    hidden: set[tuple[int, str]] = field(default_factory=set)  # the cells (record, column) never to be shown
    register: str = ""  # the table's line of publications.csv
    is_registered: bool = False  # whether that line is written
    entry: DraftRegisterLine | None = None  # the cells of that line
    verdict: TableVerdict = field(default_factory=TableVerdict)
    includes: bytes | None = None  # for a typed row, the version of the table that the row was put into
    update: str = ""  # what the typed row adds to the table, if it corrects nothing
    # For a ledger, the last closing balance of each account.
    last_closings: Mapping[tuple[str, ...], Decimal] = field(default_factory=dict)
    links: tuple[LinkOffer, ...] = ()  # from a ledger's entries to the projects or contracts that they name
    parties: TargetFile | None = None  # a ledger's private file of payees and approvers, if that changes
    words: tuple[WordLine, ...] = ()  # what the clerk has just answered about its own words
    retyped: set[int] = field(default_factory=set)  # the lines of a document's source that were typed over
    reading: Reading | None = None  # set by ``add_readings``, for a report that prints it
    edited: bytes | None = None  # the file with the rows of ``target``, set by ``edit_files``
    # The old and new amount of each stated closing balance that ``edited`` replaces, and no sheet gave.
    replaced_closings: tuple[tuple[Decimal, Decimal], ...] = ()
    later: tuple[LaterChange, ...] = ()  # what it changes in other tables, set by ``follow_corrections``
    # The answered questions that are about marked rows, or about several rows at once.
    answered: list[CellFinding] = field(default_factory=list)

    @property
    def staged(self) -> StagedTable:
        """Return the file that would be written."""
        draft, target = self.draft, self.target
        return StagedTable(draft.item, draft.period, draft.slug, target.display_path, self.file_content())

    @property
    def shown_register(self) -> str:
        """Return its line of publications.csv for a report, in the county's language; "" if it has none."""
        return shown_line(self.entry) if self.entry and self.register else ""

    @property
    def is_proved(self) -> bool:
        """Return whether the table is 已核对: its amounts reconcile, and no error blocks it."""
        errors = (finding.finding.code for finding in self.findings if finding.finding.is_error)
        # A missing commitment ("seal-") and a difference from the stored file say nothing about the
        # amounts.
        is_doubted = any(not code.startswith(("seal-", "sheet-differs")) for code in errors)
        return self.state != ImportState.HELD and not is_doubted and self.verdict.is_proved

    @property
    def replaces_nil(self) -> bool:
        """Return whether this is the first table of a period that was published as 本期无."""
        kind = self.entry.cells.get("类型") if self.entry else None
        return self.state == ImportState.NEW and kind == RegisterKind.CORRECTED

    @property
    def receipt_changes(self) -> list[CellChange]:
        """Return the changed cells if a table differs from the stored one in nothing but its receipts."""
        difference, schema = self.target.difference, self.draft.item.schema
        # The second test is true if anything differs besides the changed rows.
        if self.state != ImportState.REPLACED or replace(difference, changed=()):
            return []
        cells = [cell for row in difference.changed_cells for cell in row]
        return cells if all(cell.column == schema.name_of(ROLE) for cell in cells) else []

    @property
    def sheets(self) -> tuple[tuple[str, str], ...]:
        """Return the file and name of each sheet that this table comes from."""
        return self.draft.parts or ((self.file, self.draft.sheet),)

    @property
    def is_sound(self) -> bool:
        """Return whether the table may be written."""
        return self.state in (ImportState.NEW, ImportState.SAME, ImportState.REPLACED)

    def report(self, code: str, **facts: object) -> None:
        """Add the finding ``code`` on the whole table."""
        self.findings.append(CellFinding(Finding.of(code, Place(self.file), **facts), self.draft.sheet))

    def hold(self, *reasons: Finding) -> None:
        """Keep the table from being written and registered."""
        self.state = ImportState.HELD
        self.entry = None
        self.register = ""
        self.is_registered = False
        self.findings[:] = [
            finding for finding in self.findings if finding.finding.code != "sheet-register-open"
        ]
        self.findings += (CellFinding(reason, self.draft.sheet) for reason in reasons)

    def file_content(self) -> bytes:
        """Return the bytes to store."""
        return self.target.content if self.edited is None else self.edited

    def rows(self) -> list[dict[str, str]]:
        """Return the records with the target file's columns; hidden cells hold a placeholder."""
        names = header_of(self.target.content)
        rows = []
        for index, record in enumerate(self.draft.records):
            row = {name: HIDDEN if (index, name) in self.hidden else record.cells[name] for name in names}
            rows.append(row)
        return rows


@dataclass(frozen=True, slots=True)
class ImportedDocument:
    """A document with its fields and source lines; ``table`` has its file, state and findings."""

    table: ImportedTable
    fields: Mapping[str, str]
    lines: tuple[SourceLine, ...]


@dataclass(slots=True)
class EmptyPeriod:
    """A period of which a sheet says 本期无: its line of publications.csv, and whether that is written."""

    file: str
    draft: ParsedTable
    entry: DraftRegisterLine
    is_registered: bool = False

    @property
    def register(self) -> str:
        """Return the line as it appears in the register."""
        return register_line_text(self.entry)

    @property
    def shown_register(self) -> str:
        """Return that line for a report, in the county's language."""
        return shown_line(self.entry)


@dataclass(slots=True)
class ImportReport:
    """The imported tables, and the findings on files and sheets."""

    placed: list[ImportedTable] = field(default_factory=list)  # every recognised table, even if held back
    findings: list[tuple[str, CellFinding]] = field(default_factory=list)
    skipped: list[tuple[str, SkippedCells]] = field(default_factory=list)
    forms: dict[str, str] = field(default_factory=dict)  # each file's format: xlsx, xls or a text's encoding
    # The item of each file, where it was given or recognised before any table was read.
    items: dict[str, DisclosureItem] = field(default_factory=dict, repr=False, compare=False)
    # The uploaded sheets without the clerk's edits, plus the columns that they lack.
    workbooks: dict[str, Workbook] = field(default_factory=dict)
    # By file, the running balances that were recomputed after the clerk's edits.
    followed: dict[str, dict[Address, Cell]] = field(default_factory=dict)
    confirmed: dict[Path, bytes] = field(default_factory=dict)  # the mapping files that change
    nothing: list[EmptyPeriod] = field(default_factory=list)  # the periods that a sheet declares 本期无
    # The stored tables whose balances change as a result. Their ``draft`` has no records.
    following: list[ImportedTable] = field(default_factory=list)
    documents: list[ImportedDocument] = field(default_factory=list)
    dispositions: list[tuple[str, CellSpan]] = field(default_factory=list)  # what became of each filled cell
    waiting: Mapping[Village, tuple[StagedTable, ...]] = field(default_factory=dict)  # as in the options
    trial_files: set[str] = field(default_factory=set)  # the files that have a trial balance
    # The mappings that the clerk has just accepted or given, by file and sheet.
    new_mappings: dict[tuple[str, str], ColumnMapping] = field(default_factory=dict)
    # Each village's records from before the import, so that ``add_readings`` need not read them again.
    packages: dict[Village, Package] = field(default_factory=dict, repr=False, compare=False)

    def all_findings(self) -> list[tuple[str, CellFinding]]:
        """Return every error and reminder once, with the file that it is about."""
        return [(file, finding) for file, finding in self._findings() if not finding.is_read_back]

    def read_back(self) -> list[tuple[str, CellFinding]]:
        """Return the notices of what was filled in or left out automatically, each with its file.

        An example is a value that the import inferred because the sheet has no column for it.
        """
        return [(file, finding) for file, finding in self._findings() if finding.is_read_back]

    def in_own_cells(self, findings: Iterable[tuple[str, CellFinding]]) -> list[tuple[str, CellFinding]]:
        """Return ``findings`` for printing, without the letter of any column that the import added."""
        widths = {
            (file, grid.name): min(grid.added, default=grid.width)
            for file, workbook in self.workbooks.items()
            for grid in workbook.grids
        }
        cited = []
        for file, finding in findings:
            letters = finding.cell.rstrip(digits)
            position = parse_cell_name(f"{letters}1")
            width = widths.get((file, finding.sheet))
            if position is not None and width is not None and position[1] >= width:
                cited.append((file, finding._replace(cell=finding.cell.removeprefix(letters))))
            else:
                cited.append((file, finding))
        return cited

    def completed_workbook(self, file: str, language: str = "") -> Workbook:
        """Return a file's sheets with the columns that they lack, which are named in ``language``."""
        drafts = [table.draft for table in self.placed]
        added = [columns for draft in drafts for columns in draft.added]
        records = [record for draft in drafts for record in draft.records]
        return completed(self.workbooks[file], added, records, language)

    def workbook_to_mark(self, file: str, language: str = "") -> Workbook:
        """Return a file's sheets without the balances that we computed: a re-import would trust them."""
        computed = {
            (record.sheet, record.row, index)
            for table in self.placed
            for record in table.draft.records
            if record.file == file and not record.has_balance
            for index, name in record.added.items()
            if name == table.draft.item.schema.name_of("balance")
        }
        workbook = self.completed_workbook(file, language)
        grids = []
        for grid in workbook.grids:
            blanks = {(row, column): BLANK for sheet, row, column in computed if sheet == grid.name}
            grids.append(grid.with_cells(blanks))
        return workbook._replace(grids=tuple(grids))

    def _findings(self) -> list[tuple[str, CellFinding]]:
        of_tables = [
            (finding.file or table.file, finding) for table in self.placed for finding in table.findings
        ]
        return list(dict.fromkeys([*self.findings, *of_tables]))

    @property
    def has_errors(self) -> bool:
        """Return whether any finding is an error."""
        return any(finding.finding.is_error for _file, finding in self.all_findings())
