"""Reports what is wrong with a YAML table as YAML, and makes the reader's findings cite its lines."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from generator.core.config.strict_yaml.yaml_result import YamlProblem
from generator.core.values.finding import Finding, Place
from generator.core.values.record_text import RecordText, TextRole
from generator.core.values.table import Table
from generator.read.formats.cells.normalise_label import readable_label
from generator.read.formats.yaml_table import YamlTable, read_yaml_table
from generator.read.tables.table_reader import TableReader

# A file with one mistake in every entry needs no more examples than this.
_MOST_PROBLEMS = 20
_UNPLACED = ("line-unread", "row-unread")


def yaml_errors(text: str, file: str) -> list[Finding]:
    """Return the errors that prevent the text of a .yaml file from being read as a table."""
    table = read_yaml_table(text)
    if isinstance(table, YamlTable):
        return []
    return [_finding(problem, file) for problem in table[:_MOST_PROBLEMS]]


def at_yaml_lines(
    table: Table, findings: Sequence[Finding], source: YamlTable, file: str, reader: TableReader
) -> tuple[Table, list[Finding]]:
    """Return what was read from the CSV text of ``source``, with the lines of the YAML file."""
    table = replace(table, lines=[source.line_of(row) for row in table.lines])
    if source.list_key:
        table = replace(table, titles=replace(table.titles, texts=_title_texts(table, source)))
    if signed := table.signed_amount:
        line = source.line_of(signed.line, signed.heading)
        table = replace(table, signed_amount=signed._replace(line=line))
    keys = {key: key for key in source.keys}
    keys |= column_keys(source.keys, reader)
    doubts = [_finding(doubt, file) for doubt in source.document.doubts]
    findings = [_asked_about_key(finding, source) for finding in findings]
    findings = [_moved(finding, source, keys) for finding in findings]
    if source.other_keys:
        # Imported late, because a list alone needs no reader of titles.
        from generator.read.tables.unshown_keys import unshown_keys

        findings += unshown_keys(table, source, file, reader, {finding.place.line for finding in findings})
    return table, [*findings, *doubts]


def _title_texts(table: Table, source: YamlTable) -> tuple[RecordText, ...]:
    """Return the titles and notes of a table that is under a key, with the lines of the YAML file."""
    if source.other_keys or source.second_key:
        return tuple(text._replace(line=source.line_of(text.line or 0)) for text in table.titles.texts)
    key = source.list_key or ""
    return (RecordText(readable_label(key), TextRole.TITLE, source.document.line_of(key)),)


def _asked_about_key(finding: Finding, source: YamlTable) -> Finding:
    """Return a question in place of a finding about an amount beside the list that could not be placed.

    Whoever gives an amount a key of its own means it to count, so it is not left out with a warning.
    """
    row = finding.place.line or 0
    if finding.code not in _UNPLACED or not 0 < row < source.header_row or not source.other_keys:
        return finding
    return Finding.of("yaml-amount", Place(finding.place.file, row))


def column_keys(headings: Sequence[str], reader: TableReader) -> dict[str, str]:
    """Return which of a table's keys or ``headings`` stands for each column of the schema."""
    vocabulary = reader.vocabulary
    keys: dict[str, str] = {}
    for key in headings:
        field = vocabulary.field_called(key) or vocabulary.field_called(vocabulary.in_chinese(key))
        if field is not None:
            keys.setdefault(field.name, key)
    return keys


def _moved(finding: Finding, source: YamlTable, keys: dict[str, str]) -> Finding:
    place = finding.place
    if place.line is None:
        return finding
    # A page finds the row of a warning by the line on which its entry begins.
    cites_key = finding.is_error or place.line == source.header_row
    key = keys.get(place.column or "", "") if cites_key else ""
    place = replace(place, line=source.line_of(place.line, key))
    other_row = finding.facts.get("line")
    if isinstance(other_row, int):
        return Finding.of(finding.code, place, **{**finding.facts, "line": source.line_of(other_row)})
    return replace(finding, place=place)


def _finding(problem: YamlProblem, file: str) -> Finding:
    return Finding.of(problem.code, Place(file, problem.line), **problem.facts)
