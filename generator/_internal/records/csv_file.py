"""Reads a CSV record: at once if it has the canonical form, and otherwise as it was saved."""

from __future__ import annotations

import csv
import io
from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import islice
from typing import TYPE_CHECKING

from generator._internal.formats.cells.text_file import ROW_LIMIT, TextProblem, detect_and_decode
from generator._internal.formats.csv_text import format_csv
from generator._internal.model.finding import Finding, Place
from generator._internal.model.item import TableSchema
from generator._internal.model.table import Table
from generator._internal.model.village import Village
from generator._internal.records.source_file import SIZE_LIMIT
from generator._internal.records.table_reader import TableReader
from generator._internal.system.lazy_regex import lazy_regex

if TYPE_CHECKING:
    from generator._internal.records.saved.saved_table import SavedTable

# What a valid cell may hold and the reader would still change: spaces at its ends, or the word of a total.
_SPACES = (" ,", ", ", " \n", "\n ", " \r", "\t", "\u3000", "\xa0")
_TOTAL = lazy_regex(r"[合小总共累月页 ]计|总[额数共和金收支]")
_DATE_FOR_PERIOD = lazy_regex(r"[/年]|[A-Z][a-z]{2}-")
_DOS_END = "\x1a"
# Our own limit reports a long cell at its position; the library's limit would abort the whole file.
csv.field_size_limit(SIZE_LIMIT)


def read_csv(
    content: bytes, file: str, reader: TableReader, village: Village | None = None
) -> tuple[Table, list[Finding]]:
    """Return the table in ``content`` and what is wrong with it; unreadable content is an empty table."""
    decoded = _decode(content, file)
    if isinstance(decoded, Finding):
        return Table.empty(reader.schema), [decoded]
    text, is_utf8 = decoded
    if is_utf8 and (found := _read_canonical(text, file, reader)):
        return found
    saved = _read_saved(text, file, reader, village)
    table, findings = Table.empty(reader.schema), list(saved.findings)
    if saved.lines:
        table, cell_findings = _read_columns(saved.columns, saved.lines, file, reader)
        findings += cell_findings
    elif not _has_error(findings):
        findings.append(Finding.of("rows-missing", Place(file, 1)))
    if is_utf8 and saved.is_canonical:
        return table, findings
    if is_utf8 and saved.written and _has_error(findings):
        # A file that is valid to the letter may be published already, and the checks judge it as it stands.
        lines = range(2, len(next(iter(saved.written.values()))) + 2)
        literal = _read_columns(saved.written, lines, file, reader)
        if not _has_error(literal[1]) and not literal[0].unstated:
            return literal
    return replace(table, written=(saved.written or {}) if reader.hides_values else {}), findings


def saved_table(content: bytes, schema: TableSchema, file: str = "") -> SavedTable | None:
    """Return the canonical cells of a file without validating them; None if its form is refused."""
    text = decode_csv(content, file)
    if isinstance(text, Finding):
        return None
    saved = _read_saved(text, file, TableReader(schema), None)
    return None if _has_error(saved.findings) else saved


def canonical_csv(content: bytes, schema: TableSchema, file: str = "") -> bytes:
    """Return a file in the canonical form; one that has it, or whose form is refused, comes back as it is."""
    saved, decoded = saved_table(content, schema, file), _decode(content, file)
    if saved is None or isinstance(decoded, Finding) or (saved.is_canonical and decoded[1]):
        return content
    return format_csv([saved.columns, *zip(*saved.columns.values(), strict=True)]).encode()


def _has_error(findings: Sequence[Finding]) -> bool:
    return any(finding.is_error for finding in findings)


def _read_saved(text: str, file: str, reader: TableReader, village: Village | None) -> SavedTable:
    # The parsers of spreadsheet cells are slow to load, and canonical files do not need them.
    from generator._internal.records.saved.saved_table import read_saved

    return read_saved(text, file, reader, village)


def _read_canonical(text: str, file: str, reader: TableReader) -> tuple[Table, list[Finding]] | None:
    """Return a table whose form and cells are plainly canonical; None if it needs a closer look."""
    schema = reader.schema
    if any(space in text for space in _SPACES) or (plain := _plain_columns(text)) is None:
        return None
    header, columns = plain
    if tuple(header) not in reader.right_headers:
        if header != [field.name for field in schema.columns_of(header)]:
            return None
        reader.right_headers.add(tuple(header))
    texts = dict(zip(header, columns, strict=True))
    if schema.rows.monthly_items is not None:
        if _DATE_FOR_PERIOD.search(",".join(texts["期间"])):
            return None
    elif (
        not schema.rows.has_totals
        and ("计" in text or "总" in text)
        and _TOTAL.search(text, text.index("\n"))
    ):
        return None
    return reader.read_plain(texts, range(2, len(columns[0]) + 2), file)


def _read_columns(
    columns: Mapping[str, Sequence[str]], lines: Sequence[int], file: str, reader: TableReader
) -> tuple[Table, list[Finding]]:
    """Validate ``columns``, with the schema's defaults for what they leave unsaid."""
    filled, unstated = dict(columns), set()
    for field in reader.schema.fields:
        cells = columns.get(field.name, ()) if field.default else ()
        # Beside rows that name their account, an empty cell could mean any of them.
        if "" in cells and not (field.name in (reader.schema.rows.accounts or ()) and any(cells)):
            filled[field.name] = [cell or field.default for cell in cells]
            unstated.add(field.name)
    table, findings = reader.read([filled.get(field.name) for field in reader.schema.fields], lines, file)
    return replace(table, unstated=frozenset(unstated)) if unstated else table, findings


def _plain_columns(text: str) -> tuple[list[str], list[list[str]]] | None:
    """Return header and columns of a simple table; None for any other.

    A simple table has no blank lines, and the same number of cells in every line.
    """
    text = text.replace("\r\n", "\n")
    if "\r" in text or "\n" not in text:
        return None
    if '"' in text:
        return _quoted_columns(text)
    head, _end, body = text.partition("\n")
    body = body.removesuffix("\n")
    rows, width = body.count("\n") + 1, head.count(",") + 1
    blank = f"\n{',' * (width - 1)}\n"
    if width == 1 or rows >= ROW_LIMIT or not head.strip(",") or blank in f"\n{body}\n":
        return None
    # Each line break starts a cell. If all breaks land in the first column, all lines are equally wide.
    cells = body.replace("\n", ",\n").split(",")
    first = "".join(cells[::width]).split("\n")
    if len(cells) != rows * width or len(first) != rows:
        return None
    return head.split(","), [first, *(cells[position::width] for position in range(1, width))]


def _quoted_columns(text: str) -> tuple[list[str], list[list[str]]] | None:
    try:
        header, *rows = islice(csv.reader(io.StringIO(text, newline=""), strict=True), ROW_LIMIT + 1)
    except csv.Error:
        return None
    is_simple = len(rows) < ROW_LIMIT and set(map(len, rows)) == {len(header)} and all(map(any, rows))
    return (header, list(map(list, zip(*rows, strict=True)))) if is_simple else None


def decode_csv(content: bytes, file: str) -> str | Finding:
    """Return the text of a file in UTF-8, GB18030 or UTF-16, or the finding that says why it has none."""
    decoded = _decode(content, file)
    return decoded if isinstance(decoded, Finding) else decoded[0]


def _decode(content: bytes, file: str) -> tuple[str, bool] | Finding:
    """Return the text of a file, and whether it is plain UTF-8."""
    try:
        encoding, text = detect_and_decode(content)
    except TextProblem as problem:
        if b"\0" not in content:
            return Finding.of("file-encoding", Place(file, problem.line))
        encoding, text = "", content.decode("latin-1")
    if "\0" in text:
        return Finding.of("file-nul", Place(file, text.count("\n", 0, text.index("\0")) + 1))
    return text.removesuffix(_DOS_END), encoding == "utf-8" and not text.endswith(_DOS_END)
