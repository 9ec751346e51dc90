"""Quotes the line of a record that a finding is about, and marks its cell."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from pathlib import Path

from rich.cells import cell_len

from generator.check.reports.record_words import heading_fields, record_words
from generator.core.config.county_config import CountyConfig
from generator.core.language.languages import ENGLISH
from generator.core.language.translate import user_language
from generator.core.values.finding import Finding, Place
from generator.core.values.item import TableSchema
from generator.privacy.extractors.extract import read_file
from generator.privacy.scan.admission.yaml_rows import guarded_csv
from generator.privacy.scan.leak_scanner import LeakScanner
from generator.privacy.scan.refused_files import WorkTree
from generator.read.folders.stored_files import format_of
from generator.read.formats.cells.quoting import is_long_number
from generator.read.formats.csv_text import rows_as_written, split_table
from generator.read.formats.decode_text import decode_or_none
from generator.read.formats.exceeded_limits import exceeds_limits
from generator.read.record_path import parse_record_path

# Quoting a file needs another privacy scan, and nobody reads the quotations of more files than this.
_MOST_FILES = 20
# How many characters are shown of the cell, and of the text on each side of it.
_REACH = 32
# A larger file is not read again only to find its headings.
_MOST_BYTES = 1_000_000


class SourceLines:
    """Quotes only public records that the privacy guard would let into the history."""

    def __init__(self, config: CountyConfig, read: Callable[[Path], bytes] = Path.read_bytes) -> None:
        self._config = config
        self._read = read
        self._count = 0
        self._admission = WorkTree(config).admission

    def of(self, file: str, findings: Sequence[Finding]) -> dict[Place, list[str]]:
        """Return the lines to print below the findings of one file."""
        # If the file has an error, its warnings may be about the version that stays published.
        errors = [finding for finding in findings if finding.is_error]
        # The first row beyond the limit has no fault to show.
        quotable = [finding for finding in errors or findings if finding.code != "rows-too-many"]
        places = [finding.place for finding in quotable if finding.place.line]
        # Never quote a line that may have a person's name in a sub-account.
        named = {finding.place.line for finding in findings if finding.code == "sub-account-name"}
        places = [place for place in places if place.line not in named]
        subject = parse_record_path(file, self._config)
        if not places or subject.item is None or subject.item.is_private or self._count >= _MOST_FILES:
            return {}
        text = self._public_text(file)
        if format_of(file) == "csv":
            return _table_lines(text, places, subject.schema)
        # A table without any known column may be anything, also a list of persons.
        if not subject.item.is_document and not _has_known_column(guarded_csv(text), subject.schema):
            return {}
        lines = dict(enumerate(text.split("\n"), 1))
        return {place: _document_line(lines.get(place.line or 0, ""), place) for place in places}

    def in_own_words(self, file: str, findings: Sequence[Finding]) -> Sequence[Finding]:
        """Return the findings of one file, with columns and choices named as an English file names them."""
        path = (self._config.root / file).resolve()
        if not path.is_file() or path.stat().st_size > _MOST_BYTES:
            return findings
        content = self._read(path)
        if exceeds_limits(file, content):
            return findings
        text = decode_or_none(content) or ""
        language = user_language()
        # A file without any known heading still gets English advice, unless it or its reader is Chinese.
        is_english = text.isascii() and language is not None and language.code == ENGLISH
        if not is_english and not re.search("[A-Za-z]{2}", text):
            return findings
        words = record_words(text, parse_record_path(file, self._config).holding(content))
        if words.is_empty and not is_english:
            return findings
        return list(map(words.reword, findings))

    def _public_text(self, file: str) -> str:
        path = (self._config.root / file).resolve()
        if not path.is_relative_to(self._config.settings.content) or not path.is_file():
            return ""
        content = self._read(path)
        if exceeds_limits(file, content):
            return ""
        self._count += 1
        leaks = LeakScanner().scan(file, read_file(file, content), is_content=True)
        if any(leaks) or self._admission.objections(file, content):
            return ""
        return decode_or_none(content) or ""


def _has_known_column(text: str, schema: TableSchema) -> bool:
    _separator, rows, heading = split_table(text) or (",", [], -1)
    return heading >= 0 and any(heading_fields(rows[heading], schema))


def _table_lines(text: str, places: Sequence[Place], schema: TableSchema) -> dict[Place, list[str]]:
    separator, rows, heading = split_table(text) or (",", [], -1)
    fields = heading_fields(rows[heading], schema) if heading >= 0 else []
    # A table without any known column may be anything, even a list of persons.
    if not any(fields):
        return {}
    names = [field.name if field else label for field, label in zip(fields, rows[heading], strict=True)]
    # One cell, quoted or not, and the separator after it.
    cell = re.compile(rf'( *"(?:[^"]|"")*"|[^{separator}]*)[{separator}]')
    written = dict(enumerate(rows_as_written(text, separator), 1))
    quoted = {}
    for place in places:
        cells, line = written.get(place.line or 0, ([], ""))
        if cells and not any(map(is_long_number, cells)):
            line = line.rstrip("\r\n")
            spans = dict(
                zip(names, (match.span(1) for match in cell.finditer(line + separator)), strict=False)
            )
            column = place.column or ""
            quoted[place] = _marked(line, place, spans.get(column) if names.count(column) == 1 else None)
    return quoted


def _document_line(line: str, place: Place) -> list[str]:
    if not line.strip() or any(map(is_long_number, line.split(","))):
        return []
    line = line.rstrip()
    key = place.heading or place.column
    value = re.search(rf"\b{re.escape(key)}: *([^,}}]*)", line) if key else None
    return _marked(line, place, value.span(1) if value else None)


def _marked(line: str, place: Place, span: tuple[int, int] | None) -> list[str]:
    """Return the line beside its number, and carets below ``span``."""
    line = re.sub(r"\s", " ", line)
    line = "".join(char if char.isprintable() else "?" for char in line)
    if span is None:
        return [f"{place.line:>6} | {_cut(line, 3 * _REACH)}"]
    start, end = span
    before = _cut(line[:start][::-1])[::-1]
    cell = _cut(line[start:end])
    marks = " " * cell_len(before) + "^" * max(cell_len(cell), 1)
    return [f"{place.line:>6} | {before}{cell}{_cut(line[end:])}", f"{'':>6} | {marks}"]


def _cut(text: str, most: int = _REACH) -> str:
    return text if len(text) <= most else text[:most] + "..."
