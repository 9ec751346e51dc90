"""Reads a file that is a record already, so that its keys are never taken for prose."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from generator.core.config.strict_yaml.yaml_document import read_yaml
from generator.core.values.finding import Finding, Place
from generator.core.values.item import DisclosureItem
from generator.core.values.village import Village
from generator.read.documents.document_file import read_document
from generator.read.documents.document_keys import field_for, has_checked_titles, names_list
from generator.read.documents.document_yaml import fields_of
from generator.read.folders.stored_files import format_of
from generator.read.formats.csv_text import format_csv
from generator.read.formats.decode_text import decode_or_none
from generator.read.formats.office.text_blocks import Block, DocumentTable, Paragraph
from generator.read.formats.yaml_table import size_problem, yaml_table
from generator.read.grids.titles.title_meaning import meaning_objections
from generator.read.grids.titles.titled_villages import village_objections
from generator.read.tables.table_reader import TableReader


class YamlRecord(NamedTuple):
    """A file read as a record of ``item``: its form fields, and what could not be read."""

    item: DisclosureItem
    fields: dict[str, str]
    findings: list[Finding]

    @property
    def title(self) -> str:
        """Return what the record calls itself, or ""."""
        return self.fields.get(self.item.schema.name_of("lead") or "", "")

    @property
    def errors(self) -> list[Finding]:
        """Return the findings that prevent the record from being stored."""
        return [finding for finding in self.findings if finding.is_error]


def is_yaml(name: str) -> bool:
    """Return whether a file is named as YAML."""
    return format_of(name) == "yaml"


def is_yaml_document(name: str, content: bytes, items: Sequence[DisclosureItem], named: str) -> bool:
    """Return whether a file is YAML, and not a table; ``named`` is the item that the clerk chose, or ""."""
    if not is_yaml(name):
        return False
    if chosen := [item for item in items if item.name == named]:
        return chosen[0].is_document
    text = decode_or_none(content) or ""
    table = yaml_table(text)
    if table is None:
        return size_problem(text) is None
    documents = [item for item in items if item.is_document]
    # A document may consist of one list, such as the candidates of an election.
    key = table.list_key or ""
    return any(names_list(key, part, item.schema) for item in documents for part in item.parts)


def read_record(
    file: str, content: bytes, items: Iterable[DisclosureItem], named: str, village: Village | None
) -> YamlRecord | None:
    """Return the file as a record of the item that has most of its fields; ``named`` decides a tie."""
    read = [(item, fields_of(item, content)) for item in items if item.is_document]
    most = max((len(fields) for _item, fields in read), default=0)
    best = [(item, fields) for item, fields in read if len(fields) == most]
    if len(best) > 1:
        best = [(item, fields) for item, fields in best if item.name == named]
    if not best:
        return None
    item, fields = best[0]
    findings = _findings(item, content, file, village)
    # --set may yet fill an empty field, and the draft is checked again.
    return YamlRecord(item, fields, [finding for finding in findings if finding.code != "cell-required"])


def likely_items(content: bytes, items: Iterable[DisclosureItem], named: str) -> list[DisclosureItem]:
    """Return the items whose keys a YAML file has; ``named`` is the item that its words suggest, or "".

    The number of fields that can be read proves nothing, because any list can be read as articles of rules.
    """
    document = read_yaml((decode_or_none(content) or "").removeprefix("\ufeff")).value
    if not isinstance(document, dict):
        return [item for item in items if item.name == named]
    return [item for item in items if item.is_document and _may_be(item, document, named)]


def _may_be(item: DisclosureItem, document: Mapping[str, object], named: str) -> bool:
    if any(names_list(key, part, item.schema) for key in document for part in item.parts):
        return True
    unknown = [value for key, value in document.items() if not field_for(key, item.schema)]
    if any(map(_holds_entries, unknown)):
        return False
    return item.name == named or len(unknown) < len(document) / 2


def _holds_entries(value: object) -> bool:
    """Return whether a value has a list of mappings at any depth, as a table does."""
    if isinstance(value, dict):
        return any(map(_holds_entries, value.values()))
    return isinstance(value, list) and any(isinstance(entry, dict) for entry in value)


def read_tally(item: DisclosureItem, blocks: Sequence[Block], village: Village | None) -> YamlRecord | None:
    """Return a table and the lines above it as they would be committed as CSV; None for any other text."""
    lines = [(block.text,) for block in blocks[:-1] if isinstance(block, Paragraph)]
    table = blocks[-1] if len(blocks) == len(lines) + 1 else None
    if "csv" not in item.accepts.other_formats or not isinstance(table, DocumentTable):
        return None
    content = format_csv([*lines, *table.rows]).encode()
    sheet_rows: dict[int | None, int] = dict(enumerate(table.sheet_rows, len(lines) + 1))
    findings = [
        replace(finding, place=Place("", sheet_rows.get(finding.place.line)))
        for finding in _findings(item, content, ".csv", village)
    ]
    return YamlRecord(item, fields_of(item, content, ".csv"), findings)


def _findings(item: DisclosureItem, content: bytes, file: str, village: Village | None) -> list[Finding]:
    parts = {name: TableReader(schema) for name, schema in item.parts.items()}
    head, _tables, findings = read_document(content, file, TableReader(item.schema), parts, village=village)
    # The draft is checked too, but it no longer has keys such as "village" or "status".
    texts = head.titles.texts
    objections = list(meaning_objections(texts, item, "", village)) if has_checked_titles(item) else []
    if village is not None and has_checked_titles(item):
        objections += village_objections(texts, village, tuple, is_document=True)
    return [
        *(Finding.of(code, Place(file, text.line), **facts) for code, facts, text in objections),
        *findings,
    ]
