"""Judges an election's list of candidates as a whole, after its cells have been read."""

from __future__ import annotations

from collections.abc import Mapping

from generator.core.config.strict_yaml.yaml_result import YamlText
from generator.core.values.finding import Finding, Place
from generator.core.values.item import TableSchema
from generator.core.values.village import Village
from generator.read.documents.document_keys import main_list
from generator.read.folders.stored_files import format_of


def tally_findings(
    document: YamlText,
    findings: list[Finding],
    file: str,
    parts: Mapping[str, TableSchema],
    village: Village | None,
) -> list[Finding]:
    """Return ``findings``, with an error if a row is another village's.

    If most votes of a table cannot be read, they share one cause, and only the first is reported.
    """
    main = main_list(parts)
    schema = parts[main]
    rows = document.value.get(main)
    if not isinstance(rows, list) or not all(isinstance(row, dict) for row in rows):
        return findings
    votes = schema.name_of("votes")
    unread = [
        finding for finding in findings if finding.code == "cell-type" and finding.place.column == votes
    ]
    if format_of(file) == "csv" and len(unread) > max(1, len(rows) // 2):
        return unread[:1]
    names = {field.name for field in schema.fields}
    if all(row.keys() <= names for row in rows):
        return findings
    # Imported late, because few tallies have further columns.
    from generator.read.documents.elections.other_villages import rows_of_other_villages

    others = rows_of_other_villages(rows, schema, village)
    if not others:
        return findings
    first = min(others)
    place = Place(file, document.line_of(main, first))
    return [Finding.of("title-village", place, village=others[first]), *findings]
