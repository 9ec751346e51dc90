"""Reads a table, by a fast path if it is in the canonical form, or else by the full table reader.

A YAML table is converted to CSV first, so every function here takes the bytes of either format.

A ``SavedTable`` holds a file's cells in canonical spelling, before they are validated. Its *mistakes* are the
errors with which a table can still be read; see ``row_doubts``.
"""

from __future__ import annotations

import csv
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, NamedTuple

from generator.core.language.findings.import_findings import SHEETS
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.finding import Finding, Place
from generator.core.values.item import TableSchema
from generator.core.values.list_people import HEAD, NAME
from generator.core.values.size_limits import LIMITS, PUBLISHED_LIMITS, ReadLimits
from generator.core.values.table import MoneyUnits, StatedBalances, Table, WrittenAccount
from generator.core.values.village import Village
from generator.read.folders.source_file import SIZE_LIMIT
from generator.read.formats.cells.text_file import null_line
from generator.read.formats.csv_text import format_csv
from generator.read.formats.decode_text import decode
from generator.read.formats.text_encodings import UTF_8
from generator.read.formats.yaml_table import YamlTable, as_csv, yaml_table
from generator.read.tables.canonical_form import plain_columns, read_canonical
from generator.read.tables.recent_tables import TableRequest, read_once
from generator.read.tables.row_doubts import (
    BESIDE_THE_ROWS,
    NOTE,
    OF_A_COLUMN,
    as_note,
    as_reminder,
    limit_notes,
    with_mistakes,
)
from generator.read.tables.table_reader import TableReader

if TYPE_CHECKING:
    from generator.read.tables.saved_table import SavedTable

_DOS_END = "\x1a"
# The codes of errors that disappear if the row in question is read as an ordinary entry.
_QUESTIONS = ("row-doubt", "row-unread", "total-wrong", "row-no-money")
# Raise the csv module's limit, which would abort the whole file. Our own limit reports an overlong cell with
# its position.
csv.field_size_limit(SIZE_LIMIT)


class TableText(NamedTuple):
    """The CSV text of a table, whether its file is plain UTF-8, and its ``source`` if the file is YAML."""

    text: str
    is_utf8: bool
    source: YamlTable | None


def read_csv(
    content: bytes, file: str, reader: TableReader, village: Village | None = None
) -> tuple[Table, list[Finding]]:
    """Return the table in ``content`` and what is wrong with it; unreadable content is an empty table."""
    decoded = decode_table(content, file, reader, village)
    if isinstance(decoded, Finding):
        return Table.empty(reader.schema), [decoded]
    table_and_findings = _read_text(decoded, file, reader, village)
    return _at_own_lines(table_and_findings, decoded, file, reader)


def _read_text(
    decoded: TableText, file: str, reader: TableReader, village: Village | None
) -> tuple[Table, list[Finding]]:
    text, is_utf8, _source = decoded
    if canonical_text := _with_schema_heading(text, reader.schema):
        table, findings = _read_text(decoded._replace(text=canonical_text), file, reader, village)
        return replace(table, names_recipients=True, written=table.written or {}), findings
    plain = plain_columns(text, reader)
    if is_utf8 and plain and (canonical := read_canonical(plain, file, reader)):
        return canonical
    if plain and (saved := _respelt(plain, file, reader)):
        canonical = _validated(saved, file, reader, is_utf8=is_utf8)
        if not _has_error(canonical[1]):
            return canonical
    saved = _read_saved(text, file, reader, village)
    table, findings = _validated(saved, file, reader, is_utf8=is_utf8)
    return table, with_mistakes(findings, saved.mistakes)


def _with_schema_heading(text: str, schema: TableSchema) -> str:
    """Return a stored list of recipients with the canonical header, which is faster to read; else ""."""
    if schema.name_of("person") != HEAD:
        return ""
    header, end, rows = text.partition("\n")
    if NAME not in header:
        return ""
    headings = header.replace(NAME, HEAD).split(",")
    is_canonical = headings == [field.name for field in schema.columns_of(headings)]
    return ",".join(headings) + end + rows if is_canonical else ""


def read_as_shown(
    content: bytes, file: str, reader: TableReader, village: Village
) -> tuple[Table, list[Finding]] | None:
    """Read an already published table leniently, so that a new question does not take it offline.

    Each doubtful row is read as an ordinary entry, and the reader's questions become warnings. A cell that
    matches its pattern only in part gets a note. Returns None if there is nothing to excuse, or if the table
    has other errors.
    """
    decoded = decode_table(content, file, reader, village)
    if isinstance(decoded, Finding):
        return None
    strict = _read_saved(decoded.text, file, reader, village)
    notes = [as_note(finding) for finding in strict.findings if finding.code == "number-ambiguous"]
    reader = reader.with_partial_matches()
    table_and_findings = _read_leniently(decoded, file, reader, village, notes)
    if table_and_findings is None:
        table_and_findings = _read_by_earlier_rules(decoded, file, reader, village, strict)
    return _at_own_lines(table_and_findings, decoded, file, reader) if table_and_findings else None


def _read_by_earlier_rules(
    decoded: TableText, file: str, reader: TableReader, village: Village, strict: SavedTable
) -> tuple[Table, list[Finding]] | None:
    """Return a table whose only errors were partly matching cells or parts of an amount, else None."""
    table, findings = _read_text(decoded, file, reader, village)
    had_unknown_column = any(finding.code == "header-unknown" for finding in strict.findings)
    if _has_error(findings) or not (had_unknown_column or any(finding.code == NOTE for finding in findings)):
        return None
    return table, findings


def _read_leniently(
    decoded: TableText, file: str, reader: TableReader, village: Village, number_notes: Sequence[Finding]
) -> tuple[Table, list[Finding]] | None:
    # Imported late, because a canonical file needs no reader of columns.
    from generator.read.grids.columns.extra_columns import is_about_status

    text, is_utf8, _source = decoded
    asked = _read_saved(text, file, reader, village)
    notes = limit_notes(asked.findings)
    if notes:
        asked = _read_saved(text, file, reader, village, limits=PUBLISHED_LIMITS)
    notes += (*number_notes, *map(as_note, asked.mistakes))
    if reader.schema.rows.statement:
        # Versions up to 0.8 left a statement's column of budgets out.
        unknown = [finding for finding in asked.findings if finding.code == "header-unknown"]
        notes += map(as_note, unknown)
        asked = replace(asked, findings=[finding for finding in asked.findings if finding not in unknown])
    if notes:
        table, findings = _validated(asked, file, reader, is_utf8=is_utf8)
        if not _has_error(findings):
            return table, findings + notes
    errors = [finding for finding in asked.findings if finding.is_error]
    # An unknown column of amounts is not excused, because the table would be shown without them.
    excused = (*_QUESTIONS, *SHEETS, "row-unpaid")
    are_all_excused = all(finding.code in excused or is_about_status(finding) for finding in errors)
    if not errors or not are_all_excused:
        return None
    reminders = [as_reminder(finding) if finding.is_error else finding for finding in asked.findings]
    lines = [finding.place.line or 0 for finding in errors if finding.code in _QUESTIONS]
    for saved in (_read_saved(text, file, reader, village, lines, PUBLISHED_LIMITS), asked):
        table_and_findings = _validated(
            replace(saved, findings=reminders + notes), file, reader, is_utf8=False
        )
        if not _has_error(table_and_findings[1]):
            return table_and_findings
    return None


def _at_own_lines(
    table_and_findings: tuple[Table, list[Finding]], decoded: TableText, file: str, reader: TableReader
) -> tuple[Table, list[Finding]]:
    """Return a table and its findings with the lines of the file, which differ from the rows in YAML."""
    if decoded.source is None:
        return table_and_findings
    # Imported late, because most tables are CSV.
    from generator.read.tables.yaml_file import at_yaml_lines

    return at_yaml_lines(*table_and_findings, decoded.source, file, reader)


def _validated(
    saved: SavedTable, file: str, reader: TableReader, *, is_utf8: bool
) -> tuple[Table, list[Finding]]:
    table = Table.empty(reader.schema)
    findings = list(saved.findings)
    if saved.lines:
        table, cell_findings = _read_columns(saved.columns, saved.lines, file, reader)
        # Drop the cell findings that a finding about the whole row or column already explains.
        lines = {finding.place.line for finding in findings if finding.code == "row-doubt"}
        columns = {finding.place.column for finding in findings if finding.code in OF_A_COLUMN}
        for cell_finding in cell_findings:
            is_in_doubtful_row = cell_finding.code == "cell-required" and cell_finding.place.line in lines
            if not is_in_doubtful_row and cell_finding.place.column not in columns:
                findings.append(cell_finding)
    elif not _has_error(findings) and not saved.is_idle:
        findings.append(Finding.of("rows-missing", Place(file, 1)))
    if is_utf8 and saved.is_canonical:
        return table, findings
    has_doubtful_row = any(finding.code == "row-doubt" for finding in findings)
    if is_utf8 and saved.written and _has_error(findings) and not has_doubtful_row:
        # Fall back to reading the cells literally. A file that is valid when read that way may already be
        # published, so accept it and leave any mistakes to the checks.
        written_lines = range(2, len(next(iter(saved.written.values()))) + 2)
        literal = _read_columns(saved.written, written_lines, file, reader)
        if not _has_error(literal[1]) and not literal[0].unstated and not literal[0].has_own_books:
            return _with_public_accounts(literal[0]), literal[1]
    table = replace(
        table,
        written=(saved.written or {}) if reader.hides_values else {},
        written_accounts=saved.written_accounts,
        signed_amount=saved.signed_amount,
        lookalikes=saved.lookalikes,
        inferred=saved.inferred,
        titles=saved.titles,
        money=MoneyUnits(unconfirmed_unit=saved.unconfirmed_unit, other_currency=saved.other_currency),
        balances=StatedBalances(
            undated_openings=saved.undated_openings,
            states_opening=saved.states_opening,
            states_closing=saved.states_closing,
            has_closing_row=saved.has_closing_row,
        ),
        former=table.former._replace(has_scale_word=saved.has_scale_word),
        summed_rows=saved.summed_rows,
        book_numbers=saved.book_numbers,
        names_recipients=saved.names_recipients,
        village_columns=saved.village_columns,
    )
    return table, findings


def _with_public_accounts(table: Table) -> Table:
    """Return a table that was read literally, without the codes and private sub-accounts of its accounts."""
    from generator.read.grids.account_words import public_column

    field = table.schema.account_field
    if field is None:
        return table
    stated = table.texts[field.name]
    cells = public_column(field.name, stated, field)
    accounts = {
        row: WrittenAccount(text, is_beside=False) for row, text in enumerate(stated) if text != cells[row]
    }
    if not accounts:
        return table
    texts = {**table.texts, field.name: cells}
    values = {**table.values, field.name: cells}
    return replace(table, texts=texts, values=values, written={}, written_accounts=accounts)


def saved_table(
    content: bytes, schema: TableSchema, file: str = "", mappings: Sequence[ColumnMapping] = ()
) -> SavedTable | None:
    """Return a file's canonical cells without validating them; None if its rows cannot be read."""
    reader = TableReader(schema, mappings=mappings)
    decoded = decode_table(content, file, reader, None)
    if isinstance(decoded, Finding):
        return None
    saved = _read_saved(decoded.text, file, reader, None)
    if _has_error([finding for finding in saved.findings if finding.code not in BESIDE_THE_ROWS]):
        return None
    if decoded.source is None:
        return saved
    return replace(saved, lines=[decoded.source.line_of(row) for row in saved.lines])


def canonical_csv(
    content: bytes, schema: TableSchema, file: str = "", mappings: Sequence[ColumnMapping] = ()
) -> bytes:
    """Convert a file to the canonical form. A file with encoding or layout errors is returned unchanged."""
    reader = TableReader(schema, mappings=mappings)
    decoded = decode_table(content, file, reader, None)
    if isinstance(decoded, Finding):
        return content
    text, is_utf8, source = decoded
    as_written = content if source is None else text.encode()
    if is_utf8 and (plain := plain_columns(text, reader)) and read_canonical(plain, file, reader):
        return as_written
    saved = _read_saved(text, file, reader, None)
    if _has_error(saved.findings):
        return content
    if is_utf8 and saved.is_canonical:
        return as_written
    return format_csv([saved.columns, *zip(*saved.columns.values(), strict=True)]).encode()


def _has_error(findings: Sequence[Finding]) -> bool:
    return any(finding.is_error for finding in findings)


def _respelt(texts: Mapping[str, Sequence[str]], file: str, reader: TableReader) -> SavedTable | None:
    # The parsers of spreadsheet cells are slow to load, and canonical files do not need them.
    from generator.read.tables.saved_table import period_of, respelt_columns

    return respelt_columns(texts, reader, period_of(file))


def _read_saved(
    text: str,
    file: str,
    reader: TableReader,
    village: Village | None,
    entries: Collection[int] = (),
    limits: ReadLimits = LIMITS,
) -> SavedTable:
    return read_once(_read_fully, TableRequest(text, file, reader, village, tuple(entries), limits))


def _read_fully(request: TableRequest) -> SavedTable:
    # The full table reader is slow to load, and plain files do not need it.
    from generator.read.tables.committed_table import read_committed
    from generator.read.tables.committed_trial_balance import trial_balance_findings

    text, file, reader, village, entries, limits = request
    saved = read_committed(text, file, reader, village, entries, limits)
    # The grids are large, and the table may be remembered.
    saved = replace(saved, readings=())
    if reader.schema.account_field and (refusal := trial_balance_findings(text, file)):
        return replace(saved, mistakes=refusal)
    return saved


def _read_columns(
    columns: Mapping[str, Sequence[str]], lines: Sequence[int], file: str, reader: TableReader
) -> tuple[Table, list[Finding]]:
    """Validate ``columns`` and return them as a table, in which empty cells have the schema's defaults.

    An empty entity or account gets its default only if the whole column is empty.
    """
    filled = dict(columns)
    unstated = set()
    for field in reader.schema.fields:
        cells = columns.get(field.name, ()) if field.default else ()
        if "" not in cells:
            continue
        # Do not use the default account if other rows name theirs: an empty cell could mean any account.
        names_book = field.name in (reader.schema.rows.accounts or ())
        if not (names_book and any(cells)):
            filled[field.name] = [cell or field.default for cell in cells]
            unstated.add(field.name)
    table, findings = reader.read([filled.get(field.name) for field in reader.schema.fields], lines, file)
    return replace(table, unstated=frozenset(unstated)) if unstated else table, findings


def decode_csv(content: bytes, file: str) -> str | Finding:
    """Return the text of a stored file, or the finding that it has none."""
    decoded = _decode(content, file)
    return decoded if isinstance(decoded, Finding) else decoded[0]


def table_text(content: bytes | None) -> str:
    """Return the CSV text of a table in either format; "" if it cannot be decoded."""
    text = decode_csv(content or b"", "")
    return as_csv(text) if isinstance(text, str) else ""


def decode_table(
    content: bytes, file: str, reader: TableReader, village: Village | None
) -> TableText | Finding:
    """Return the CSV text of a table in either format, or the finding that it cannot be decoded."""
    decoded = _decode(content, file)
    if isinstance(decoded, Finding):
        return decoded
    text, is_utf8 = decoded
    source = yaml_table(text)
    if source is None:
        return TableText(text, is_utf8, None)
    if source.titles and not source.other_keys and _is_title_idle(source, file, reader, village):
        source = source._replace(titles=())
    header = [field.name for field in reader.schema.columns_of(())]
    return TableText(source.csv_text(header), is_utf8, source)


def _is_title_idle(source: YamlTable, file: str, reader: TableReader, village: Village | None) -> bool:
    """Return whether a title, such as "entries", only keeps a table from being in the canonical form."""
    if list(source.keys) != [field.name for field in reader.schema.columns_of(source.keys)]:
        return False

    def meaning(table: YamlTable) -> tuple[object, ...]:
        saved = _read_saved(table.csv_text(), file, reader, village)
        codes = [finding.code for finding in (*saved.findings, *saved.mistakes)]
        # Only a table with a title has its amounts padded to their full decimal places.
        values = _read_columns(saved.columns, saved.lines, file, reader)[0].values if saved.lines else {}
        return values, codes, saved.unconfirmed_unit, saved.states_opening

    return meaning(source) == meaning(source._replace(titles=()))


def _decode(content: bytes, file: str) -> tuple[str, bool] | Finding:
    """Return the text of a file, and whether it is plain UTF-8."""
    decoded = decode(content)
    if line := null_line(content, decoded.text if decoded else None):
        return Finding.of("file-nul", Place(file, line))
    if decoded is None:
        return encoding_finding(content, file)
    encoding, text = decoded
    return text.removesuffix(_DOS_END), encoding == UTF_8 and not text.endswith(_DOS_END)


def encoding_finding(content: bytes, file: str) -> Finding:
    """Return the error of a file whose encoding is refused."""
    # Imported late, because nearly every file has one reading.
    from generator.read.formats.encoding_doubt import encoding_doubt

    line, why = encoding_doubt(content)
    return Finding.of("file-encoding", Place(file, line), why=why)
