"""Reads publications.csv, a village's register of what was posted when and by whom."""

from __future__ import annotations

import csv
import io
from collections.abc import Iterator, Mapping
from functools import cache
from typing import Any

from generator.core.config.catalogue.schemas import Catalogue
from generator.core.language import N_, join_list, translate_message
from generator.core.language.languages import ENGLISH
from generator.core.values.finding import Finding, Place
from generator.core.values.item import DisclosureItem, TableSchema
from generator.core.values.names import names_in
from generator.core.values.period import Period, read_stem
from generator.core.values.receipt import ROLE
from generator.core.values.resource import ONLINE, UNREGISTERED, UNSTATED, Publication
from generator.core.values.table import Table
from generator.read.formats.csv_text import format_csv
from generator.read.tables.csv_file import canonical_csv, read_csv
from generator.read.tables.row_doubts import PUNCTUATION
from generator.read.tables.table_reader import TableReader

# The columns for the period, the kind of entry and the note.
PERIOD = "期间"
KIND = "类型"
NOTE = "说明"
# The columns that identify a row of publications.csv: item, period, attempt and kind.
IDENTITY = ("项目", PERIOD, "次", KIND)
# The texts with which cunwu itself fills a cell.
_MARKERS = (UNREGISTERED, UNSTATED, ONLINE)
PERIOD_FORMS = N_(
    "Use a format such as 2026-03, 2026Q1, 2026H1, 2026 or 2026-03-15; "
    "you may add --name, with only lower-case letters, digits and hyphens"
)


def read_register(
    content: bytes, file: str, reader: TableReader, catalogue: Catalogue
) -> tuple[tuple[Publication, ...], list[Finding]]:
    """Return the valid rows of a publications.csv, and the findings about the file."""
    table, findings = read_csv(content, file, reader)
    # A file with only a header is valid here, because the village may not have published anything yet.
    findings = [finding for finding in findings if finding.code != "rows-missing"]
    publications = tuple(_publications(table, file, reader, catalogue, findings))
    return publications, findings


def kept_register(content: bytes, catalogue: Catalogue) -> bytes:
    """Return a publications.csv in the canonical form, undoing any reformatting by a spreadsheet.

    A file with encoding or layout errors is returned unchanged.
    """
    canonical = canonical_csv(content, catalogue.register.schema)
    if not any(english.encode() in canonical for english in _markers_by_english()):
        return canonical
    try:
        rows = csv.reader(io.StringIO(canonical.decode("utf-8-sig"), newline=""))
    except UnicodeDecodeError:
        return canonical
    return format_csv(map(canonical_marker, row) for row in rows if row).encode()


def empty_register(schema: TableSchema, language: str) -> bytes:
    """Return the register with which a village begins in a county of ``language``."""
    columns = (column.name for column in schema.columns_of(()))
    return format_csv([names_in(language, schema).columns(columns)]).encode()


def named_marker(cell: str, language: str) -> str:
    """Return a marker in ``language``, and any other cell as it is."""
    return names_in(language).choice(cell) if cell in _MARKERS else cell


def canonical_marker(cell: str) -> str:
    """Return the marker that ``cell`` spells in English, or else ``cell``."""
    return _markers_by_english().get(cell, cell) if cell and cell.isascii() else cell


@cache
def _markers_by_english() -> Mapping[str, str]:
    return {named_marker(marker, ENGLISH): marker for marker in _MARKERS}


def _publications(
    table: Table, file: str, reader: TableReader, catalogue: Catalogue, findings: list[Finding]
) -> Iterator[Publication]:
    # A row with other rows or a conflict marker in a cell still registers its table, which may be online.
    readable = (*PUNCTUATION, "row-unmerged")
    broken = {finding.place.line for finding in findings if finding.is_error and finding.code not in readable}
    names = item_by_name(catalogue)
    receipts = reader.schema.name_of(ROLE) or ""
    for record, line in zip(table.records(), table.lines, strict=True):
        if line in broken:
            continue
        item = names.get(record["项目"])
        if item is None:
            place = Place(file, line, "项目")
            titles = join_list(versions[-1].title for versions in catalogue.versions.values())
            value = reader.shown(record["项目"])
            findings.append(Finding.of("cell-enum", place, value=value, allowed=titles))
            continue
        wrong = _wrong_period(record["期间"], catalogue.versions[item][-1], Place(file, line, "期间"), reader)
        if wrong is not None:
            findings.append(wrong)
            continue
        yield _publication(record, item, line, receipts)


def item_by_name(catalogue: Catalogue) -> Mapping[str, str]:
    """Map each item's folder name, and its past and present titles, to the item's name."""
    names: dict[str, str] = {}
    for name, versions in catalogue.versions.items():
        names |= {version.title: name for version in versions} | {name: name}
    return names


def _wrong_period(file_stem: str, item: DisclosureItem, place: Place, reader: TableReader) -> Finding | None:
    """Return a finding if ``file_stem`` is not a valid period for ``item``; otherwise None."""
    try:
        period, _slug = read_stem(file_stem)
    except ValueError:
        return Finding.of(
            "period-unknown", place, name=reader.shown(file_stem), advice=translate_message(PERIOD_FORMS)
        )
    if item.period_kind is not None and not item.takes(period.kind):
        example = Period.holding(period.start, item.period_kind).text
        return Finding.of("period-kind", place, item=item.title, name=file_stem, example=example)
    return None


def _publication(record: Mapping[str, Any], item: str, line: int, receipts: str) -> Publication:
    return Publication(
        item=item,
        stem=record["期间"],
        attempt=record["次"],
        kind=record["类型"],
        prepared_by=canonical_marker(record["编制"] or ""),
        reviewed_by=canonical_marker(record["审核"] or ""),
        reviewed_on=record["审核日"],
        posted_from=record["张贴起"],
        posted_to=record["张贴止"],
        location=canonical_marker(record["地点"] or ""),
        note=record["说明"] or "",
        line=line,
        receipts=record.get(receipts, "") or "",
    )
