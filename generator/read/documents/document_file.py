"""Parses a document into a one-row table of its fields, and a table for each of its lists.

The table of fields is the document's "head"; the tables of its lists are its "parts".
"""

from __future__ import annotations

from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from generator.core.config.catalogue.describe_field import is_form_comment, without_unfilled_options
from generator.core.config.strict_yaml.yaml_causes import CHINESE_COLON
from generator.core.config.strict_yaml.yaml_document import read_yaml
from generator.core.config.strict_yaml.yaml_result import YamlProblem, YamlText
from generator.core.language import translate_message
from generator.core.values.conflict_markers import without_markers
from generator.core.values.finding import Finding, Place
from generator.core.values.item import TableSchema
from generator.core.values.size_limits import (
    LIMITS,
    PUBLISHED_LIMITS,
    TABLE_LIMIT,
    ReadLimits,
    in_megabytes,
    size_limit,
)
from generator.core.values.table import NO_TITLES, Table, TableTitles
from generator.core.values.village import Village
from generator.read.documents.document_keys import KeyedRow, main_list
from generator.read.folders.stored_files import format_of
from generator.read.formats.yaml_table import too_many_keys
from generator.read.tables.csv_file import decode_csv
from generator.read.tables.row_doubts import PUNCTUATION, as_note, limit_notes
from generator.read.tables.table_reader import TableReader

# These arguments of a YAML problem contain the program's own wording, never text from the file, so they are
# translated and need no redaction.
_TRANSLATED_ARGUMENTS = ("what", "count", "character", "columns", "remedy", "answer")
# The codes of errors after which every value of a document has still been read as it is written.
_HARMLESS_TO_VALUES = (
    *PUNCTUATION,
    "row-unmerged",
    "comment-unclosed",
    "title-village",
    "total-wrong",
    "station-count",
    "station-sum",
    "list-misspelt",
    "winner-unmatched",
    "candidate-repeated",
    "candidate-or-count",
    "candidate-or-margin",
    "candidate-column",
    "row-doubt",
)
_UNSTATED = ("cell-required", "key-absent")


def read_document(
    content: bytes,
    file: str,
    head: TableReader,
    parts: Mapping[str, TableReader],
    parse_yaml: Callable[[str, Container[str]], YamlText] = read_yaml,
    limits: ReadLimits = LIMITS,
    *,
    village: Village | None = None,
) -> tuple[Table, dict[str, Table], list[Finding]]:
    """Return a document's top-level fields as a one-row table, its lists as tables, and its findings.

    ``village`` is the one under which the document is filed, if that is known.
    """
    if len(content) > (limit := size_limit(file, TABLE_LIMIT, limits)):
        too_large = Finding.of("file-too-large", Place(file), **in_megabytes(len(content), limit))
        return Table.empty(head.schema), {}, [too_large]
    text = decode_csv(content, file)
    if isinstance(text, Finding):
        return Table.empty(head.schema), {}, [text]
    if _is_yaml(file):
        text = without_unfilled_options(text)
    schemas = {name: reader.schema for name, reader in parts.items()}
    all_schemas = (head.schema, *schemas.values())
    keys = {*parts, *(field.name for schema in all_schemas for field in schema.fields)}
    typed = typed_document(text, file, head.schema, schemas, lambda text: parse_yaml(text, keys), limits)
    # Try the document without expanding its shorthand first. Most documents use none, and expanding takes as
    # long as reading.
    if (
        _is_yaml(file)
        and _may_be_full(typed.value, schemas)
        and not _has_unknown_keys(typed.value, head.schema, schemas)
    ):
        table, tables, findings = _read_tables(typed, file, head, parts, keys)
        if not findings and not _needs_tally_reader(typed.value, head.schema, schemas, file):
            return table, tables, _long_tally_findings(tables, file, limits)
    from generator.read.documents.full_form import full_form
    from generator.read.formats.cells.compounds import keys_of

    for schema in all_schemas:
        for field in schema.fields:
            keys.update(keys_of(field, schema))
    if typed.problems and _is_yaml(file):
        typed = typed_document(text, file, head.schema, schemas, lambda text: parse_yaml(text, keys), limits)
    document = full_form(typed, head.schema, schemas, file)
    table, tables, findings = _read_tables(document, file, head, parts, keys)
    main = main_list(schemas)
    if tables.get(main) is not None and schemas[main].name_of("votes"):
        from generator.read.documents.elections.tally_findings import tally_findings

        findings = tally_findings(document, findings, file, schemas, village)
    return table, tables, _long_tally_findings(tables, file, limits) or findings


def _long_tally_findings(tables: Mapping[str, Table], file: str, limits: ReadLimits) -> list[Finding]:
    """Return the error of a tally that has more rows than the same tally may have in CSV."""
    for table in tables.values():
        if table.schema.name_of("votes") and len(table) > limits.tally_rows:
            place = Place(file, table.lines[limits.tally_rows])
            return [Finding.of("rows-too-many", place, limit=limits.tally_rows)]
    return []


def read_published_document(
    content: bytes,
    file: str,
    head: TableReader,
    parts: Mapping[str, TableReader],
    *,
    village: Village | None = None,
) -> tuple[Table, dict[str, Table], list[Finding]] | None:
    """Read an already published document leniently, so that a new error does not take it offline.

    Conflict markers that prevent reading are skipped, and errors that leave every row readable become
    warnings. Returns None if there is any other error. The checks still hold the document back if its figures
    cannot be true.
    """
    text = decode_csv(content, file)
    if isinstance(text, Finding):
        return None
    head = head.with_partial_matches()
    parts = {name: reader.with_partial_matches() for name, reader in parts.items()}
    table, tables, findings = read_document(content, file, head, parts, village=village)
    if notes := limit_notes(findings):
        table, tables, findings = read_document(content, file, head, parts, limits=PUBLISHED_LIMITS)
    is_too_long = any(finding.code in ("cell-length", "cell-too-long") for finding in findings)
    if is_too_long and format_of(file) in ("md", "txt"):
        # The addresses of links such as [words][1] lengthen a text. Read their definitions as plain lines.
        escaped = text.replace("]:", "]\\:").encode()
        table, tables, findings = read_document(escaped, file, head, parts, limits=PUBLISHED_LIMITS)
    markers = [finding for finding in findings if finding.code == "row-unmerged"]
    if markers and not len(table):
        table, tables, findings = read_document(
            without_markers(text).encode(), file, head, parts, limits=PUBLISHED_LIMITS
        )
        findings += markers
    if not len(table):
        return None
    if any(finding.is_error and finding.code not in _HARMLESS_TO_VALUES for finding in findings):
        return None
    return table, tables, [as_note(finding) if finding.is_error else finding for finding in findings] + notes


def typed_document(
    text: str,
    file: str,
    head: TableSchema,
    parts: Mapping[str, TableSchema],
    parse_yaml: Callable[[str], YamlText] = read_yaml,
    limits: ReadLimits = LIMITS,
) -> YamlText:
    """Parse a document into raw keys and values, as YAML, CSV or prose according to the file's suffix.

    A kind of document that has no main list (candidates or articles) is always parsed as YAML.
    """
    if _is_yaml(file) or not main_list(parts):
        document = parse_yaml(text)
        problem = too_many_keys(document, limits)
        return YamlText(None, {}, (problem,)) if problem else document
    # These readers are slow to load, and few files need them.
    if format_of(file) == "csv" and parts[main_list(parts)].is_rule_book:
        from generator.read.documents.rules_table import rules_table_document

        return rules_table_document(text, head, parts, limits)
    if format_of(file) == "csv":
        from generator.read.documents.elections.tally_table import tally_document

        return tally_document(text, head, parts, limits)
    if len(text) > limits.prose_bytes:
        facts = in_megabytes(len(text.encode(errors="replace")), limits.prose_bytes)
        return YamlText(None, {}, (YamlProblem("file-too-large", 1, facts),))
    from generator.read.documents.prose.rules_text import rules_document
    from generator.read.formats.markdown.limit import has_more_marks

    if has_more_marks(text, limits.prose_marks):
        return YamlText(None, {}, (YamlProblem("markup-too-much", 1, {"limit": str(limits.prose_marks)}),))
    return rules_document(text, head, parts, is_markdown=format_of(file) == "md")


def _is_yaml(file: str) -> bool:
    return format_of(file) not in ("csv", "md", "txt")


def known_values(
    record: Mapping[str, Any], head: TableSchema, parts: Mapping[str, TableSchema]
) -> dict[str, Any]:
    """Return an expanded document without the keys that its schema does not define."""
    names = {*parts, *(field.name for field in head.fields)}
    known = {key: value for key, value in record.items() if key in names}
    for part, schema in parts.items():
        rows = known.get(part)
        if not isinstance(rows, list):
            continue
        field_names = {field.name for field in schema.fields}
        known_rows = list(rows)
        for index, row in enumerate(rows):
            if isinstance(row, dict) and not row.keys() <= field_names:
                known_rows[index] = known_values(row, schema, {})
        known[part] = known_rows
    return known


def _has_unknown_keys(record: object, head: TableSchema, parts: Mapping[str, TableSchema]) -> bool:
    return isinstance(record, dict) and known_values(record, head, parts) != record


def _may_be_full(value: object, parts: Mapping[str, TableSchema]) -> bool:
    """Return whether a document already has every list and cell that ``full_form`` would fill in."""
    for name, schema in parts.items():
        rows = value.get(name, []) if isinstance(value, dict) else None
        filled = (*schema.short.defaults, *schema.short.from_head, *filter(None, [schema.name_of("outcome")]))
        if not isinstance(rows, list) or (schema.short.implied_by and not rows):
            return False
        if not all(isinstance(row, dict) and all(map(row.get, filled)) for row in rows):
            return False
    return True


def _needs_tally_reader(
    record: dict[str, Any], head: TableSchema, parts: Mapping[str, TableSchema], file: str
) -> bool:
    """Return whether an election lists a count among its candidates, or calls itself a later round."""
    main = main_list(parts)
    if not main or not parts[main].name_of("votes"):
        return False
    from generator.read.documents.elections.count_rows import count_label
    from generator.read.documents.elections.stated_round import later_round

    candidates = record.get(main, ())
    if later_round(record, candidates, parts, file):
        return True
    return any(count_label(KeyedRow(cells, {}, 1), head, parts) for cells in candidates)


def _read_tables(
    document: YamlText, file: str, head: TableReader, parts: Mapping[str, TableReader], keys: Container[str]
) -> tuple[Table, dict[str, Table], list[Finding]]:
    names = [field.name for field in head.schema.fields]
    findings = [
        _yaml_finding(problem, file, head, keys)
        for problem in (*document.problems, *document.doubts)
        if not is_form_comment(problem.facts.get("text", ""))
    ]
    if not isinstance(document.value, dict):
        if not document.problems:
            findings.append(Finding.of("document-empty", Place(file)))
        return Table.empty(head.schema), {}, findings
    schemas = {name: reader.schema for name, reader in parts.items()}
    main = main_list(schemas)
    if main and schemas[main].is_rule_book and format_of(file) not in ("md", "txt"):
        # Every commit loads this module, and only village rules have articles.
        from generator.read.documents.formatted_articles import with_formatting

        document = with_formatting(document, head.schema, main, schemas[main])
    record = document.value
    titles = NO_TITLES
    has_unknown_keys = _has_unknown_keys(record, head.schema, schemas)
    if has_unknown_keys:
        from generator.read.documents.extra_keys import key_findings, unknown_key_texts

        findings += key_findings(document, file, head, schemas)
        titles = TableTitles(unknown_key_texts(document, keys))
    lines = {name: document.line_of(name) for name in names}
    findings += _non_scalar_findings(record, lines, file)
    cells = ((field, _scalar(record.get(field.name))) for field in head.schema.fields)
    columns = [[cell] if cell or not field.is_optional else None for field, cell in cells]
    table, cell_findings = head.read(columns, [1], file)
    findings += _unreported([_at_key(finding, lines) for finding in cell_findings], findings)
    invalid_fields = {finding.place.column for finding in cell_findings if finding.is_error}
    tables, part_findings = _read_parts(document, file, parts, invalid_fields)
    findings += part_findings
    if document.positions and len(document.positions) == len(tables.get(main, ())):
        tables[main] = replace(tables[main], positions=document.positions)
    findings = _without_unstated(findings, document, head.schema, schemas)
    table = replace(
        table,
        titles=titles,
        layouts=document.layouts,
        former=table.former._replace(
            has_unnumbered_prose=document.has_unnumbered_prose, newly_read=document.newly_read
        ),
    )
    # ``written=None`` allows the original file to be offered for download. That is allowed only for a YAML
    # file without extra keys.
    may_download = _is_yaml(file) and not has_unknown_keys
    table = replace(table, cell_lines=lines, written=None if may_download else {})
    return table, tables, findings


def _read_parts(
    document: YamlText, file: str, parts: Mapping[str, TableReader], invalid_fields: Container[str | None]
) -> tuple[dict[str, Table], list[Finding]]:
    """Return a document's lists as tables, with their findings. Empty optional lists are omitted.

    ``invalid_fields`` names the top-level fields that have errors.
    """
    record = document.value
    findings: list[Finding] = []
    tables = {}
    for name, reader in parts.items():
        part_findings: list[Finding] = []
        tables[name] = _read_part(record.get(name), name, document, file, reader, part_findings)
        is_at_top_level = reader.schema.short.in_head and (name,) not in document.lines
        if is_at_top_level and len(tables[name]) == 1:
            key_lines = {key: document.line_of(name, 0, key) for key in record[name][0]}
            tables[name] = replace(tables[name], cell_lines=key_lines)
            part_findings = [_at_key(finding, key_lines) for finding in part_findings]
        # A cell that was copied from an invalid top-level field is already reported there.
        repeated = {
            column for column, source in reader.schema.short.from_head.items() if source in invalid_fields
        }
        findings += [finding for finding in part_findings if finding.place.column not in repeated]
    tables = {name: part for name, part in tables.items() if len(part) or not part.schema.is_optional}
    return tables, findings


def _without_unstated(
    findings: list[Finding], document: YamlText, head: TableSchema, parts: Mapping[str, TableSchema]
) -> list[Finding]:
    """Return ``findings`` without those about a missing value that is optional or has a misspelt key.

    A finding that another one may explain is left out too, such as an extra key beside a missing one.
    """
    excused = {finding.facts["known"] for finding in findings if finding.code == "key-unknown"}
    if findings and (document.value.get(main_list(parts)) or excused):
        # Only an omitted key is excused. A key that is present but empty is still reported.
        excused.update(name for name in head.short.may_lack if (name,) not in document.lines)
    findings = [
        finding
        for finding in findings
        if finding.code not in _UNSTATED or finding.place.column not in excused
    ]
    codes = {finding.code for finding in findings}
    lacks_results = any(part.name_of("outcome") in excused for part in parts.values())
    explained = {
        "candidate-or-count": "candidate-column" in codes,
        "candidate-or-margin": "candidate-column" in codes,
        "total-wrong": "candidate-column" in codes or "candidate-or-count" in codes,
        # One of the extra keys may be the missing key under another name.
        "extra-unshown": "key-absent" in codes,
        "winner-unmatched": lacks_results,
        "key-duplicate": "candidate-repeated" in codes,
    }
    return [finding for finding in findings if not explained.get(finding.code)]


def problem_finding(problem: YamlProblem, file: str) -> Finding:
    """Return a problem as a finding, with the program's own wording translated."""
    wording = {
        name: translate_message(problem.facts[name]) for name in problem.facts.keys() & _TRANSLATED_ARGUMENTS
    }
    return Finding.of(problem.code, Place(file, problem.line), **(problem.facts | wording))


def _yaml_finding(problem: YamlProblem, file: str, reader: TableReader, keys: Container[str]) -> Finding:
    """Return a YAML problem as a finding that quotes no personal data."""
    quoted = {
        name: translate_message(argument) if argument in keys else reader.shown(argument)
        for name, argument in problem.facts.items()
        if name not in _TRANSLATED_ARGUMENTS
    }
    return problem_finding(replace(problem, facts=problem.facts | quoted), file)


def _at_key(finding: Finding, lines: Mapping[str, int]) -> Finding:
    """Return a finding with its line number set to the line of the key that it is about."""
    place = finding.place
    line = lines.get(place.column or "", place.line)
    return replace(finding, place=replace(place, line=line))


def _chinese_colon_findings(
    rows: object, part: str, keys: Sequence[str], document: YamlText, file: str
) -> Iterator[Finding]:
    """Yield a finding for each list entry whose key ends in a full-width colon (：) instead of YAML's."""
    if not isinstance(rows, list):
        return
    for index, row in enumerate(rows):
        if not isinstance(row, str):
            continue
        name, colon, _value = row.partition("：")
        if colon and name.strip() in keys:
            place = Place(file, document.line_of(part, index))
            yield Finding.of("yaml-colon", place, key=name.strip(), what=translate_message(CHINESE_COLON))


def _non_scalar_findings(
    record: Mapping[str, object], lines: Mapping[str, int], file: str
) -> Iterator[Finding]:
    for name, line in lines.items():
        if not isinstance(record.get(name, ""), str):
            yield Finding.of("value-shape", Place(file, line, name))


def _scalar(value: object) -> str:
    return value if isinstance(value, str) else ""


def _unreported(findings: Sequence[Finding], reported: Sequence[Finding]) -> list[Finding]:
    """Return ``findings`` without the findings on cells that already have a value-shape finding."""
    places = {finding.place for finding in reported if finding.code == "value-shape"}
    return [finding for finding in findings if finding.place not in places]


def _read_part(
    value: object, name: str, document: YamlText, file: str, reader: TableReader, findings: list[Finding]
) -> Table:
    """Return the list ``name`` of a document as a table, and append its findings to ``findings``."""
    if value in (None, "", []):
        return Table.empty(reader.schema)
    names = [field.name for field in reader.schema.fields]
    if not isinstance(value, list) or not all(isinstance(row, dict) for row in value):
        not_a_table = Finding.of("part-shape", Place(file, document.line_of(name), name), part=name)
        findings += list(_chinese_colon_findings(value, name, names, document, file)) or [not_a_table]
        return Table.empty(reader.schema)
    text_types = frozenset((str,))
    lines = [document.line_of(name, index) for index in range(len(value))]
    rows = [*value]
    for index, (row, line) in enumerate(zip(value, lines, strict=True)):
        if not text_types.issuperset(map(type, row.values())):
            findings += _non_scalar_findings(row, dict.fromkeys(names, line), file)
            rows[index] = {key: _scalar(cell) for key, cell in row.items()}
    table, cell_findings = reader.read(_part_columns(rows, reader.schema), lines, file)
    indexes = {line: index for index, line in enumerate(lines)} if cell_findings else {}
    may_lack = _columns_that_may_lack(rows, reader.schema) if cell_findings else ()
    for finding in _unreported(cell_findings, findings):
        column = finding.place.column or ""
        is_written = (name, indexes.get(finding.place.line or 0, 0), column) in document.lines
        # A tally may mark its winners and leave the other results blank.
        may_be_blank = column == reader.schema.name_of("outcome") and any(row.get(column) for row in rows)
        if (is_written and not may_be_blank) or finding.code != "cell-required":
            findings.append(finding)
        elif column in may_lack:
            continue
        elif _is_missing_throughout(column, rows):
            absent = Finding.of("key-absent", Place(file, lines[0], column), part=name, key=column)
            if absent not in findings:
                findings.append(absent)
        else:
            findings.append(finding)
    return table


def _columns_that_may_lack(rows: Sequence[Mapping[str, str]], schema: TableSchema) -> list[str]:
    """Return the columns that a row may omit. Votes are among them only if a list has nobody's votes."""
    votes = schema.name_of("votes")
    columns = list(schema.short.may_lack)
    if votes in columns:
        from generator.read.documents.elections.named_winners import names_only_winners

        if not names_only_winners(rows, schema):
            columns.remove(votes)
    return columns


def _part_columns(rows: Sequence[Mapping[str, str]], schema: TableSchema) -> list[list[str] | None]:
    """Return the cells of ``rows`` by column, with None for an unused column that the file may omit."""
    names = [field.name for field in schema.fields]
    columns: list[list[str] | None] = [[row.get(key, "") for row in rows] for key in names]
    for key in schema.short.may_lack:
        if schema.field_named(key).is_optional and not any(row.get(key) for row in rows):
            columns[names.index(key)] = None
    return columns


def _is_missing_throughout(key: str, rows: Sequence[Mapping[str, str]]) -> bool:
    """Return whether a list has several rows and all lack ``key``, so that one finding can cover them."""
    return len(rows) > 1 and not any(key in row for row in rows)
