"""Parses a YAML document into a one-row table of its fields, and a table for each of its lists.

The table of fields is the document's "head"; the tables of its lists are its "parts".
"""

from __future__ import annotations

from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from dataclasses import replace

from generator._internal.config.catalogue.describe_field import is_form_comment
from generator._internal.config.yaml_causes import CHINESE_COLON
from generator._internal.config.yaml_document import read_yaml
from generator._internal.config.yaml_result import YamlProblem, YamlText
from generator._internal.messages import _
from generator._internal.model.finding import Finding, Place
from generator._internal.model.item import TableSchema
from generator._internal.model.table import Table
from generator._internal.records.csv_file import decode_csv
from generator._internal.records.full_form import full_form, names_by_key
from generator._internal.records.table_reader import TableReader

# Message arguments of a YAML problem that hold our own wording, never the file's content.
_TRANSLATED_ARGUMENTS = ("what", "count", "character")


def read_document(
    content: bytes,
    file: str,
    head: TableReader,
    parts: Mapping[str, TableReader],
    parse_yaml: Callable[[str, Container[str]], YamlText] = read_yaml,
) -> tuple[Table, dict[str, Table], list[Finding]]:
    """Return the head (one row), the parts and what is wrong in the YAML document ``content``."""
    text = decode_csv(content, file)
    if isinstance(text, Finding):
        return Table.empty(head.schema), {}, [text]
    schemas = {name: reader.schema for name, reader in parts.items()}
    keys = {*parts, *(field.name for schema in (head.schema, *schemas.values()) for field in schema.fields)}
    typed = parse_yaml(text, keys)
    # Most documents are in their full form, and expanding costs as much as reading.
    if _may_be_full(typed.value, schemas):
        table, tables, findings = _read_tables(typed, file, head, parts, keys)
        if not findings:
            return table, tables, findings
    keys.update(*map(names_by_key, (head.schema, *schemas.values())))
    typed = parse_yaml(text, keys) if typed.problems else typed
    return _read_tables(full_form(typed, head.schema, schemas), file, head, parts, keys)


def _may_be_full(value: object, parts: Mapping[str, TableSchema]) -> bool:
    """Return whether a document leaves no list or cell to be filled in by its short form."""
    for name, schema in parts.items():
        rows = value.get(name, []) if isinstance(value, dict) else None
        filled = (*schema.short.defaults, *schema.short.from_head)
        if not isinstance(rows, list) or (schema.short.implied_by and not rows):
            return False
        if not all(isinstance(row, dict) and all(map(row.get, filled)) for row in rows):
            return False
    return True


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
            findings.append(Finding.of("document-empty", Place(file), fields="、".join([*names, *parts])))
        return Table.empty(head.schema), {}, findings
    record = document.value
    in_head = (one.schema for one in parts.values() if one.schema.short.in_head)
    unused = [field.name for schema in in_head for field in schema.fields if field.name not in record]
    findings += _unknown_keys(
        record, list(dict.fromkeys((*names, *unused, *parts))), (), document, file, head
    )
    lines = {name: document.line_of(name) for name in names}
    findings += _non_scalar_findings(record, lines, file)
    cells = ((field, _scalar(record.get(field.name))) for field in head.schema.fields)
    columns = [[cell] if cell or not field.is_optional else None for field, cell in cells]
    table, cell_findings = head.read(columns, [1], file)
    findings += _unreported([_at_key(finding, lines) for finding in cell_findings], findings)
    wrong = {finding.place.column for finding in cell_findings if finding.is_error}
    tables = {}
    for name, reader in parts.items():
        found: list[Finding] = []
        tables[name] = part = _read_part(record.get(name), name, document, file, reader, found)
        if len(part) == 1 and reader.schema.short.in_head and (name,) not in document.lines:
            own_lines = {key: document.line_of(name, 0, key) for key in record[name][0]}
            tables[name] = replace(part, cell_lines=own_lines)
            found = [_at_key(finding, own_lines) for finding in found]
        repeated = {column for column, source in reader.schema.short.from_head.items() if source in wrong}
        findings += [finding for finding in found if finding.place.column not in repeated]
    tables = {name: part for name, part in tables.items() if len(part) or not part.schema.is_optional}
    return replace(table, cell_lines=lines), tables, findings


def _yaml_finding(problem: YamlProblem, file: str, reader: TableReader, keys: Container[str]) -> Finding:
    """Return a YAML problem as a finding that quotes no personal data."""
    message_args = {
        name: _(argument) if name in _TRANSLATED_ARGUMENTS or argument in keys else reader.shown(argument)
        for name, argument in problem.facts.items()
    }
    return Finding.of(problem.code, Place(file, problem.line), **message_args)


def _at_key(finding: Finding, lines: Mapping[str, int]) -> Finding:
    """Return a finding about the head at the line where its key stands."""
    place = finding.place
    line = lines.get(place.column or "", place.line)
    return replace(finding, place=replace(place, line=line))


def _unknown_keys(
    record: Mapping[str, object],
    keys: Sequence[str],
    path: tuple[str | int, ...],
    document: YamlText,
    file: str,
    reader: TableReader,
) -> Iterator[Finding]:
    for key in record:
        if key in keys:
            continue
        cause = _chinese_colon_finding(key, keys, Place(file, document.line_of(*path, key)))
        if cause is not None:
            yield cause
        elif (name := names_by_key(reader.schema).get(key)) is not None:
            yield Finding.of("yaml-duplicate-key", Place(file, document.line_of(*path, key), key), key=name)
        else:
            quoted_key = reader.shown(key)
            place = Place(file, document.line_of(*path, key), None if reader.hides_values else quoted_key)
            yield Finding.of("key-unknown", place, key=quoted_key, known="、".join(keys))


def _chinese_colon_finding(text: str, keys: Sequence[str], place: Place) -> Finding | None:
    """Return a finding when a Chinese colon joined a key and its value into one text, else None."""
    name, colon, _value = text.partition("：")
    if not colon or name.strip() not in keys:
        return None
    return Finding.of("yaml-colon", place, key=name.strip(), what=_(CHINESE_COLON))


def _chinese_colon_findings(
    rows: object, part: str, keys: Sequence[str], document: YamlText, file: str
) -> Iterator[Finding]:
    """Yield a finding for each entry of a part whose key has a Chinese colon."""
    for index, row in enumerate(rows if isinstance(rows, list) else ()):
        if isinstance(row, str):
            cause = _chinese_colon_finding(row, keys, Place(file, document.line_of(part, index)))
            if cause is not None:
                yield cause


def _non_scalar_findings(
    record: Mapping[str, object], lines: Mapping[str, int], file: str
) -> Iterator[Finding]:
    for name, line in lines.items():
        if not isinstance(record.get(name, ""), str):
            yield Finding.of("value-shape", Place(file, line, name))


def _scalar(value: object) -> str:
    return value if isinstance(value, str) else ""


def _unreported(found: Sequence[Finding], reported: Sequence[Finding]) -> list[Finding]:
    """Return ``found`` without the findings on cells that already have a value-shape finding."""
    places = {finding.place for finding in reported if finding.code == "value-shape"}
    return [finding for finding in found if finding.place not in places]


def _read_part(
    value: object, name: str, document: YamlText, file: str, reader: TableReader, findings: list[Finding]
) -> Table:
    if value in (None, "", []):
        return Table.empty(reader.schema)
    names = [field.name for field in reader.schema.fields]
    if not isinstance(value, list) or not all(isinstance(row, dict) for row in value):
        not_a_table = Finding.of("part-shape", Place(file, document.line_of(name), name), part=name)
        findings += list(_chinese_colon_findings(value, name, names, document, file)) or [not_a_table]
        return Table.empty(reader.schema)
    keys, texts = frozenset(names), frozenset((str,))
    lines = [document.line_of(name, index) for index in range(len(value))]
    rows = [*value]
    for index, (row, line) in enumerate(zip(value, lines, strict=True)):
        if not row.keys() <= keys:
            findings += _unknown_keys(row, names, (name, index), document, file, reader)
        if not texts.issuperset(map(type, row.values())):
            findings += _non_scalar_findings(row, dict.fromkeys(names, line), file)
            rows[index] = {key: _scalar(cell) for key, cell in row.items()}
    columns = [[row.get(key, "") for row in rows] for key in names]
    table, cell_findings = reader.read(columns, lines, file)
    findings += _unreported(cell_findings, findings)
    return table
