"""Publishes a village's records as CSV files with schemas, which stock Data Package tools can check."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from functools import lru_cache

from generator.check.arithmetic.own_words import category_column
from generator.core.language import _
from generator.core.values.item import DisclosureItem, TableSchema
from generator.core.values.resource import WORDS, Resource
from generator.core.values.site import TOTALS_HEADER, File, file_name
from generator.core.values.table import Table
from generator.read.documents.document_yaml import document_text, field_name
from generator.read.folders.stored_files import COMMITMENT_SUFFIX, format_of
from generator.read.formats.cells.damaged_text import harmless
from generator.read.formats.csv_text import format_csv
from generator.read.registers.commitment_file import commitment_bytes
from generator.read.registers.village_words import is_usable, with_words
from generator.read.tables.frictionless_adapter import table_schema_descriptor
from generator.render.data.public_table import (
    UTF8_BOM,
    Totals,
    csv_bytes,
    csv_for_spreadsheets,
    totals_of_closed,
)
from generator.render.data.village_data import VillageData

_TOTALS_COLUMNS = TOTALS_HEADER.decode("utf-8-sig").strip().split(",")
ROW_COUNT = "条数"
ALL_ROWS = "全部"
GROUP_TOTAL = "分组合计"
_TOTALS_FIELDS = {
    "fields": [
        {"name": name, "type": kind}
        for name, kind in zip(_TOTALS_COLUMNS, ("string", "string", "number"), strict=True)
    ]
}
COPY_SUFFIX = "-excel.csv"
_JSON = json.JSONEncoder(ensure_ascii=False)
_TOTALS_SCHEMA = json.dumps(_TOTALS_FIELDS, ensure_ascii=False, separators=(",", ":"))
_SCHEMA_JSON: dict[tuple[int, tuple[str, ...]], tuple[TableSchema, str]] = {}


@dataclass(frozen=True, slots=True)
class PackageEntry:
    """One resource of a Data Package: its properties (``described``), and its ``schema`` as JSON.

    ``schema_name`` is the same for all resources with that schema. ``part`` names a document's list.
    """

    described: Mapping[str, object]
    schema: str
    schema_name: str
    part: str = ""


@dataclass(frozen=True, slots=True)
class ResourceFiles:
    """The downloadable files of one resource.

    ``download`` is the path that its page links to, ``digest`` the SHA-256 of that file. ``copy`` is the same
    CSV with a byte order mark, for spreadsheets; None if there is no such copy. ``english`` has the
    copies with English headings, each with its entry's ``part``.
    """

    files: tuple[File, ...]
    entries: tuple[PackageEntry, ...]
    download: str
    digest: str
    copy: File | None = None
    english: tuple[tuple[str, File], ...] = ()


def publish_resource(village_data: VillageData, resource: Resource) -> ResourceFiles:
    """Return a resource's downloads; none if it is held back.

    A list of persons gets only its totals and, once its names are hidden, its salted hash (commitment).
    """
    table = village_data.page_table(resource)
    folder = f"{village_data.url}data/"
    name = file_name(resource.item.name, resource.stem)
    if resource.item.is_private and not resource.is_held_back:
        return _publish_list(resource, folder, name, village_data.closed.get(resource.path))
    if table is None:
        return ResourceFiles((), (), "", "")
    if resource.item.is_document:
        return _publish_document(resource, folder, name)
    content = resource.committed
    if content is None:
        content = csv_for_spreadsheets(csv_bytes(table))
    elif table.is_completed or table.unstated or table.written is not None:
        has_bom = content.startswith(UTF8_BOM)
        content = csv_for_spreadsheets(csv_bytes(table)) if has_bom else csv_bytes(table)
    elif format_of(resource.path) == "yaml":
        content = csv_bytes(table)
    file = file_with_digest(f"{folder}{name}.csv", content)
    entry = _entry(resource.item, name, file, resource.title, table)
    readable = csv_for_spreadsheets(content)
    copy = file_with_digest(f"{folder}{name}{COPY_SUFFIX}", readable) if readable != content else None
    return ResourceFiles((file,), (entry,), file.path, file.sha256, copy)


def download_link(
    village_data: VillageData, resource: Resource, published: ResourceFiles, *, is_rows: bool
) -> tuple[str, str] | None:
    """Return the link text and the path of the page's source file."""
    if resource.path in village_data.closed and resource.commitment is not None:
        return _("Download the totals and the digest (no names)"), published.download
    if not published.download:
        return None
    if resource.item.is_private:
        return _("Download totals (CSV)"), published.download
    document = (
        _("Download the original file") if resource.table.written is None else _("Download the record (YAML)")
    )
    return _("Download the table (CSV)") if is_rows else document, published.download


def _publish_list(resource: Resource, folder: str, name: str, closed_totals: Totals | None) -> ResourceFiles:
    file = file_with_digest(f"{folder}{name}.csv", _totals_csv(closed_totals or totals_of_closed(resource)))
    entry = PackageEntry(
        _resource_properties(name, file, resource.title), _TOTALS_SCHEMA, "schema-list-totals"
    )
    if closed_totals is None or resource.commitment is None:
        return ResourceFiles((file,), (entry,), file.path, file.sha256)
    commitment = file_with_digest(f"{folder}{name}{COMMITMENT_SUFFIX}", commitment_bytes(resource.commitment))
    return ResourceFiles((file, commitment), (entry,), commitment.path, commitment.sha256)


def _publish_document(resource: Resource, folder: str, name: str) -> ResourceFiles:
    files = []
    entries = []
    tables = {"": resource.table, **resource.parts}
    for number, (part, table) in enumerate(tables.items()):
        if table.is_blank:
            continue
        part_name = f"{name}-{number}" if part else name
        file = file_with_digest(f"{folder}{part_name}.csv", csv_bytes(table))
        title = f"{resource.title} {table.schema.title or part}".strip()
        files.append(file)
        entries.append(_entry(resource.item, part_name, file, title, table, number, part))
    original = file_with_digest(f"{folder}{name}.yaml", _document_bytes(resource))
    if original.content:
        files.append(original)
    return ResourceFiles(
        tuple(files), tuple(entries), original.path if original.content else "", original.sha256
    )


def _document_bytes(resource: Resource) -> bytes:
    """Return a document's own file, or what is shown of it if that has other keys or is no YAML."""
    if resource.table.written is None:
        return resource.committed or b""
    fields = {name: cells[0] for name, cells in resource.table.texts.items()}
    for part, table in resource.parts.items():
        for name, cells in table.texts.items():
            fields |= {field_name(part, row, name): cell for row, cell in enumerate(cells)}
    return document_text(resource.item, fields).content


def word_files(village_data: VillageData) -> list[File]:
    """Return the village's words.csv, without which a reader could not repeat its sums.

    It has only the words that public tables show, so that it gives away none that they mask or hold back.
    """
    package = village_data.checked_village.package
    if not package.words:
        return []
    shown = {
        ((one.item.ledger or one.item).name, field.name, word)
        for one in package.resources
        if one.path in village_data.tables and not one.item.is_private
        for table in (one.table, *one.parts.values())
        for name, field in (*table.schema.open_fields.items(), category_column(one.item))
        if field
        for word in table.texts.get(name, ())
    }
    catalogue = village_data.config.catalogue
    lines = [line for line in package.words if line[:3] in shown and is_usable(line, catalogue)]
    return [file_with_digest(f"{village_data.url}data/{WORDS}", with_words(None, lines))] if lines else []


def file_with_digest(path: str, content: bytes) -> File:
    return File(path, content, hashlib.sha256(content).hexdigest())


def _schema_name(item: DisclosureItem, table: Table, number: int) -> str:
    """Return what the schema of one table of an item is called.

    Each version of the item has its own, and each choice of the optional columns that a table can have.
    """
    since = f"-{item.valid_from}" if item.valid_from else ""
    chosen = [
        str(position)
        for position, field in enumerate(table.schema.fields, start=1)
        if field.is_optional and field.name in table.texts
    ]
    suffix = f"-with-{'-'.join(chosen)}" if chosen else ""
    return f"schema-{item.name}{since}{f'-{number}' if number else ''}{suffix}".replace("_", "-")


def _entry(
    item: DisclosureItem, name: str, file: File, title: str, table: Table, number: int = 0, part: str = ""
) -> PackageEntry:
    schema_json = _schema_of(table.schema, tuple(table.texts))
    schema_name = _schema_name(item, table, number)
    if unknown := table.unknown_columns:
        schema_json = _with_optional(schema_json, (*unknown, *table.schema.short.may_lack))
        schema_name += "-partial"
    return PackageEntry(_resource_properties(name, file, title), schema_json, schema_name, part)


@lru_cache(maxsize=256)
def _with_optional(schema_json: str, names: tuple[str, ...]) -> str:
    """Return a Table Schema in which the columns ``names`` are not required."""
    descriptor = json.loads(schema_json)
    for field in descriptor["fields"]:
        if field["name"] in names:
            field.get("constraints", {}).pop("required", None)
    return schema_text(descriptor)


def _resource_properties(name: str, file: File, title: str) -> dict[str, object]:
    return {
        "name": name,
        "title": title,
        "path": f"{name}.csv",
        "format": "csv",
        "mediatype": "text/csv",
        "encoding": "utf-8",  # the standard asks for IANA's name, which covers a byte order mark
        "bytes": len(file.content),
        "hash": f"sha256:{file.sha256}",
        "profile": "tabular-data-resource",
    }


def entry_line(described: Mapping[str, object], schema: str) -> str:
    """Return a resource of a package as its line of JSON: its properties, then its ``schema`` (JSON)."""
    return f'{_JSON.encode(described)[:-1]}, "schema": {schema}}}'


def package_text(described: Mapping[str, object], lines: Iterable[str]) -> str:
    """Return a package as JSON, one resource a line: two versions of it can be compared line by line."""
    joined = ",\n".join(lines)
    return f'{_JSON.encode(described)[:-1]}, "resources": [\n{joined}\n]}}\n'


def schema_text(schema: object) -> str:
    """Return a Table Schema as compact JSON."""
    return json.dumps(schema, ensure_ascii=False, separators=(",", ":"))


def _schema_of(schema: TableSchema, header: tuple[str, ...]) -> str:
    """Return the Table Schema of a file with the columns ``header`` as JSON."""
    # Keyed by identity, with the schema kept alive beside it: schemas live as long as the process.
    cached = _SCHEMA_JSON.get((id(schema), header))
    if cached is None or cached[0] is not schema:
        descriptor = table_schema_descriptor(replace(schema, fields=schema.columns_of(header)))
        cached = _SCHEMA_JSON[id(schema), header] = (schema, schema_text(descriptor))
    return cached[1]


def item_descriptor(item: DisclosureItem) -> dict[str, object]:
    """Return the schema of a whole item, its parts included, for the data dictionary."""
    descriptor: dict[str, object] = {
        "name": item.name,
        "title": item.title,
        **table_schema_descriptor(item.schema),
    }
    if item.parts:
        descriptor["parts"] = {
            name: table_schema_descriptor(part_schema) for name, part_schema in item.parts.items()
        }
    return descriptor


def package_file(
    village_data: VillageData, published: Mapping[str, ResourceFiles], *, has_schema_files: bool = False
) -> File:
    """Return the village's datapackage.json; its resources are in order of name.

    Each resource has its schema inline: a package may not point outside its folder, and thousands of
    villages would need tens of thousands of equal schema files. With ``has_schema_files`` each resource
    names a schema file instead.
    """
    village = village_data.village
    entries = entries_of(published.values())
    package = {
        "name": village.slug,
        "title": f"{village.name} {village_data.config.settings.title}",
        "profile": "tabular-data-package",
        "id": village.code,
    }
    schemas = (f'"{entry.schema_name}.json"' if has_schema_files else entry.schema for entry in entries)
    lines = (entry_line(entry.described, schema) for entry, schema in zip(entries, schemas, strict=True))
    text = package_text(package, lines)
    return file_with_digest(f"{village_data.url}data/datapackage.json", text.encode("utf-8"))


def entries_of(published: Iterable[ResourceFiles]) -> list[PackageEntry]:
    """Return the resources of a package in order of name."""
    entries = (entry for downloads in published for entry in downloads.entries)
    return sorted(entries, key=lambda entry: str(entry.described["name"]))


def _totals_csv(totals: Totals) -> bytes:
    """Return the number of rows, the sum of each column, and each group's total that may be published.

    A list of persons is offered only as these totals, because a downloaded file cannot expire.
    """
    sums = ((harmless(name), ALL_ROWS, f"{total:f}") for name, total in totals.sums.items())
    groups = ((GROUP_TOTAL, harmless(group), f"{total:f}") for group, total in totals.groups.items())
    return TOTALS_HEADER + format_csv([(ROW_COUNT, ALL_ROWS, totals.rows), *sums, *groups]).encode()
