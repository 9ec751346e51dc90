"""Publishes a village's records as CSV files with schemas, which stock Data Package tools can check.

A "set" is all downloads in one language; see ``download_sets``. A document has top-level fields and lists
("parts"), and each of these becomes a CSV file.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from generator.check.arithmetic.own_words import category_column
from generator.core.language import _, translate_term
from generator.core.language.languages import ENGLISH
from generator.core.values.item import DisclosureItem
from generator.core.values.names import names_in
from generator.core.values.resource import WORDS, Resource
from generator.core.values.site import File, file_name
from generator.core.values.table import Table
from generator.read.folders.stored_files import COMMITMENT_SUFFIX, format_of
from generator.read.formats.csv_text import format_csv
from generator.read.registers.commitment_file import commitment_bytes
from generator.read.registers.village_words import is_usable, with_words
from generator.render.data.public_table import (
    UTF8_BOM,
    csv_bytes,
    csv_for_spreadsheets,
    csv_of_rows,
    totals_of_closed,
)
from generator.render.data.village_data import VillageData
from generator.render.downloads.download_sets import DownloadSet, linked_downloads
from generator.render.downloads.list_totals import totals_csv, totals_schema
from generator.render.downloads.table_schemas import schema_of
from generator.render.parts.place_names import county_title

PACKAGE = "datapackage.json"
COPY_SUFFIX = "-excel.csv"
_PLACE = "place"
_PLACE_COLUMNS = ("slug", "name", "code")
_JSON = json.JSONEncoder(ensure_ascii=False)


class PackageEntry(NamedTuple):
    """One resource of a Data Package: its properties (``described``), and its ``schema`` as JSON.

    ``schema_name`` is the same for all resources with that schema. ``part`` names a document's list.
    """

    described: Mapping[str, object]
    schema: str
    schema_name: str
    part: str = ""


class ResourceFiles(NamedTuple):
    """The downloadable files of one resource.

    ``download`` is the path that its page links to, ``digest`` the SHA-256 of that file. ``copy`` is the same
    CSV with a byte order mark, for spreadsheets; None if there is no such copy. The files that ``entries``
    describe come first, in the same order.
    """

    files: tuple[File, ...]
    entries: tuple[PackageEntry, ...]
    download: str
    digest: str
    copy: File | None = None
    is_english: bool = False


def publish_resource(
    village_data: VillageData, resource: Resource, download_set: DownloadSet | None = None
) -> ResourceFiles:
    """Return a resource's downloads in ``download_set``; none if the resource is held back.

    The default is the set that a page in the current language links to. A list of persons gets only its
    totals and, once its names are hidden, its salted hash (commitment).
    """
    download_set = download_set or linked_downloads(village_data.config)
    table = village_data.page_table(resource)
    folder = f"{village_data.url}data/"
    name = file_name(resource.item.name, resource.stem)
    if resource.item.is_private and not resource.is_held_back:
        return _publish_list(village_data, resource, folder, name, download_set)
    if table is None:
        return ResourceFiles((), (), "", "")
    if resource.item.is_document:
        return _publish_document(resource, folder, name, download_set)
    content = _table_bytes(resource, table, download_set.language)
    file = _csv_file(f"{folder}{name}", content, download_set)
    entry = _entry(resource.item, name, file, resource.title, table, download_set.language)
    readable = csv_for_spreadsheets(file.content)
    copy = file_with_digest(f"{folder}{name}{COPY_SUFFIX}", readable) if readable != file.content else None
    return ResourceFiles((file,), (entry,), file.path, file.sha256, copy, download_set.language == ENGLISH)


def _table_bytes(resource: Resource, table: Table, language: str) -> bytes:
    """Return a table's own file, or what is shown of the table if that differs from the file."""
    committed = resource.committed
    if committed is None:
        return csv_for_spreadsheets(_csv_in(table, language))
    is_rewritten = table.is_completed or table.unstated or table.written is not None
    if not is_rewritten and format_of(resource.path) == "yaml":
        return _csv_in(table, language)
    if not is_rewritten and language != ENGLISH:
        return committed
    content = _csv_in(table, language)
    return csv_for_spreadsheets(content) if committed.startswith(UTF8_BOM) else content


def _csv_in(table: Table, language: str) -> bytes:
    names = names_in(language, table.schema)
    if not names.is_english:
        return csv_bytes(table)
    columns = dict(table.texts)
    for column in filter(names.renames_cells, table.texts):
        english = {text: names.cell(column, text) for text in set(columns[column])}
        columns[column] = [english[text] for text in columns[column]]
    return csv_of_rows([names.columns(columns), *zip(*columns.values(), strict=True)])


def _csv_file(stem: str, content: bytes, download_set: DownloadSet) -> File:
    """Return a CSV download. An English copy always has the byte order mark that spreadsheets need."""
    if download_set.mark:
        content = csv_for_spreadsheets(content)
    return file_with_digest(download_set.name_of(f"{stem}.csv"), content)


def download_link(
    village_data: VillageData, resource: Resource, published: ResourceFiles, *, is_rows: bool
) -> tuple[str, str] | None:
    """Return the link text and the path of the page's source file."""
    if resource.path in village_data.closed and resource.private_list.commitment is not None:
        return _("Download the totals and the digest (no names)"), published.download
    if not published.download:
        return None
    if resource.item.is_private:
        return _("Download totals (CSV)"), published.download
    is_original = resource.table.written is None and not published.is_english
    document = _("Download the original file") if is_original else _("Download the record (YAML)")
    return _("Download the table (CSV)") if is_rows else document, published.download


def english_links(resource: Resource, published: ResourceFiles) -> Iterator[tuple[str, str]]:
    """Yield the text and path of the link to each English CSV file of a document or a list of persons."""
    if not published.is_english:
        return
    for entry, file in zip(published.entries, published.files, strict=False):
        if resource.item.is_private:
            yield _("Download totals (CSV)"), file.path
        elif entry.part:
            yield _("{name} (CSV)").format(name=names_in(ENGLISH).choice(entry.part)), file.path
        elif resource.item.is_document:
            yield _("Download the main details (CSV)"), file.path


def _publish_list(
    village_data: VillageData, resource: Resource, folder: str, name: str, download_set: DownloadSet
) -> ResourceFiles:
    closed_totals = village_data.closed.get(resource.path)
    names = names_in(download_set.language, resource.item.schema)
    content = totals_csv(closed_totals or totals_of_closed(resource), names)
    files = [_csv_file(f"{folder}{name}", content, download_set)]
    described = _resource_properties(name, files[0], resource.title)
    entry = PackageEntry(described, totals_schema(names), "schema-list-totals")
    if closed_totals is not None and resource.private_list.commitment is not None:
        # The publication log has the hash of the commitment, so all sets share the same file.
        commitment = commitment_bytes(resource.private_list.commitment)
        files.append(file_with_digest(f"{folder}{name}{COMMITMENT_SUFFIX}", commitment))
    return ResourceFiles(
        tuple(files), (entry,), files[-1].path, files[-1].sha256, is_english=names.is_english
    )


def _publish_document(resource: Resource, folder: str, name: str, download_set: DownloadSet) -> ResourceFiles:
    language = download_set.language
    is_english = language == ENGLISH
    files = []
    entries = []
    record_title = resource.title
    tables = {"": resource.table, **resource.parts}
    for number, (part, table) in enumerate(tables.items()):
        if table.is_blank:
            continue
        part_name = f"{name}-{number}" if part else name
        file = _csv_file(f"{folder}{part_name}", _csv_in(table, language), download_set)
        part_title = table.schema.title or part
        title = f"{record_title} {translate_term(part_title) if is_english else part_title}".strip()
        files.append(file)
        entries.append(
            _entry(
                item=resource.item,
                name=part_name,
                file=file,
                title=title,
                table=table,
                language=language,
                number=number,
                part=part,
            )
        )
    whole = file_with_digest(
        download_set.name_of(f"{folder}{name}.yaml"), _document_bytes(resource, language)
    )
    if whole.content:
        files.append(whole)
    download = whole.path if whole.content else ""
    return ResourceFiles(tuple(files), tuple(entries), download, whole.sha256, is_english=is_english)


def _document_bytes(resource: Resource, language: str) -> bytes:
    """Return a document's own file, or what is shown of it if that has other keys or is not YAML."""
    if resource.table.written is None and not (language == ENGLISH and resource.committed):
        return resource.committed or b""
    # Most documents are published as they were committed, and this module loads their readers.
    from generator.read.documents.document_yaml import document_text, field_name

    fields = {name: cells[0] for name, cells in resource.table.texts.items()}
    for part, table in resource.parts.items():
        for name, cells in table.texts.items():
            fields |= {field_name(part, row, name): cell for row, cell in enumerate(cells)}
    return document_text(resource.item, fields, language=language).content


def word_files(village_data: VillageData) -> list[File]:
    """Return the village's words.csv, without which a reader could not repeat its sums.

    It has only the words that public tables show, so that it gives away none that they mask or hold back.
    """
    package = village_data.checked_village.package
    if not package.words:
        return []
    shown = set()
    for resource in package.resources:
        if resource.path not in village_data.tables or resource.item.is_private:
            continue
        item = resource.item.ledger or resource.item
        for table in (resource.table, *resource.parts.values()):
            for name, field in (*table.schema.open_fields.items(), category_column(resource.item)):
                if field:
                    shown |= {(item.name, field.name, word) for word in table.texts.get(name, ())}
    catalogue = village_data.config.catalogue
    # The first three fields of a line are its item, its column and the village's word.
    lines = [line for line in package.words if line[:3] in shown and is_usable(line, catalogue)]
    if not lines:
        return []
    content = with_words(None, lines, linked_downloads(village_data.config).language, catalogue)
    return [file_with_digest(f"{village_data.url}data/{WORDS}", content)]


def stand_in_table(village_data: VillageData, public: Iterable[ResourceFiles]) -> ResourceFiles | None:
    """Return a table that identifies the village, if its ``public`` records have no table to download.

    A Data Package must have a resource, and its address must keep working while a village has no records.
    """
    if any(record.entries for record in public):
        return None
    village = village_data.village
    content = format_csv([_PLACE_COLUMNS, (village.slug, village.name, village.code)]).encode()
    file = file_with_digest(f"{village_data.url}data/{_PLACE}.csv", content)
    schema = _JSON.encode({"fields": [{"name": name, "type": "string"} for name in _PLACE_COLUMNS]})
    entry = PackageEntry(_resource_properties(_PLACE, file, village.name), schema, f"schema-{_PLACE}")
    return ResourceFiles((file,), (entry,), file.path, file.sha256)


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
    item: DisclosureItem,
    name: str,
    file: File,
    title: str,
    table: Table,
    language: str,
    number: int = 0,
    part: str = "",
) -> PackageEntry:
    schema_name = _schema_name(item, table, number)
    if table.unknown_columns:
        schema_name += "-partial"
    return PackageEntry(
        _resource_properties(name, file, title), schema_of(table, language), schema_name, part
    )


def _resource_properties(name: str, file: File, title: str) -> dict[str, object]:
    return {
        "name": name,
        "title": title,
        "path": file.path.rpartition("/")[2],
        "format": "csv",
        "mediatype": "text/csv",
        "encoding": "utf-8",  # the standard asks for IANA's name, which covers a byte order mark
        "bytes": len(file.content),
        "hash": f"sha256:{file.sha256}",
        "profile": "tabular-data-resource",
    }


def entry_line(described: Mapping[str, object], schema: str) -> str:
    """Return a resource of a package as its line of JSON: its properties, then its ``schema`` (JSON)."""
    # The slice removes the closing brace, so that one more key can follow.
    return f'{_JSON.encode(described)[:-1]}, "schema": {schema}}}'


def package_text(described: Mapping[str, object], lines: Iterable[str]) -> str:
    """Return a package as JSON, one resource a line: two versions of it can be compared line by line."""
    joined = ",\n".join(lines)
    return f'{_JSON.encode(described)[:-1]}, "resources": [\n{joined}\n]}}\n'


def package_file(
    village_data: VillageData,
    published: Iterable[ResourceFiles],
    download_set: DownloadSet,
    *,
    has_schema_files: bool = False,
) -> File:
    """Return the village's datapackage.json; its resources are in order of name.

    Each resource has its schema inline: a package may not point outside its folder, and thousands of
    villages would need tens of thousands of equal schema files. With ``has_schema_files`` each resource
    names a schema file instead.
    """
    village = village_data.village
    settings = village_data.config.settings
    title = settings.title
    if download_set.language == ENGLISH:
        title = county_title(title, settings.county_name)
    entries = entries_of(published)
    package = {
        "name": village.slug,
        "title": f"{village.name} {title}",
        "profile": "tabular-data-package",
        "id": village.code,
    }
    schemas = (f'"{entry.schema_name}.json"' if has_schema_files else entry.schema for entry in entries)
    lines = (entry_line(entry.described, schema) for entry, schema in zip(entries, schemas, strict=True))
    text = package_text(package, lines)
    return file_with_digest(f"{village_data.url}data/{download_set.name_of(PACKAGE)}", text.encode("utf-8"))


def entries_of(published: Iterable[ResourceFiles]) -> list[PackageEntry]:
    """Return the resources of a package in order of name."""
    entries = (entry for downloads in published for entry in downloads.entries)
    return sorted(entries, key=lambda entry: str(entry.described["name"]))
