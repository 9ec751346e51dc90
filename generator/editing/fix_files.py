"""Converts a county's CSV files to the canonical form, for users who prefer to store them that way."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from generator.core.config.county_config import CountyConfig
from generator.core.values.item import TableSchema
from generator.core.values.resource import Resource
from generator.editing.edit_table import has_only_entries, language_of_table
from generator.editing.new_table import new_table
from generator.editing.next_version import EditError
from generator.read.folders.find_files import walk_county
from generator.read.folders.source_file import SourceFile
from generator.read.folders.stored_files import format_of
from generator.read.package_reader import PackageReader
from generator.read.stems.village_files import list_files
from generator.read.tables.csv_file import canonical_csv, read_csv
from generator.read.tables.table_reader import TableReader


class FixedFile(NamedTuple):
    """A file with its bytes ``before`` and ``after`` the conversion, which may remove some of its text."""

    file: SourceFile
    before: bytes
    after: bytes
    removes_text: bool


def canonical_files(config: CountyConfig, below: Sequence[str] = ()) -> Iterator[FixedFile]:
    """Yield each CSV file that is not in the canonical form, with its canonical bytes.

    ``below`` restricts the search to these paths. A file with findings is skipped, because rewriting it could
    lose the text that a finding is about.
    """
    reader = PackageReader(config)
    for village in walk_county(config).villages:
        listing = list_files(village, config)
        files = [file for file in (*listing.files, listing.publications) if file]
        if below:
            prefixes = tuple(f"{path}/" for path in below)
            files = [file for file in files if f"{file.display_path}/".startswith(prefixes)]
        if not files:
            continue
        package = reader.read_package(village, listing)
        schemas = {
            resource.path: resource.item.schema
            for resource in package.resources
            if _can_be_rewritten(resource)
        }
        if all(finding.place.file != package.publications_path for finding in package.findings):
            schemas[package.publications_path] = config.catalogue.register.schema
        for file in files:
            before = file.read()
            schema = schemas.get(file.display_path)
            if schema is not None and isinstance(before, bytes) and (fixed := _fixed(file, before, schema)):
                yield fixed


def _fixed(file: SourceFile, before: bytes, schema: TableSchema) -> FixedFile | None:
    """Return a file's canonical form in the language of its headings; None if it stays as it is."""
    path = file.display_path
    canonical = canonical_csv(before, schema, path, file.mappings)
    if canonical == before:
        return None
    reader = TableReader(schema, mappings=file.mappings)
    language = language_of_table(before, path, reader) or ""
    of_recipients = read_csv(before, path, reader)[0].names_recipients
    try:
        after = new_table(canonical, language, path, TableReader(schema), names_recipients=of_recipients)
    except EditError:
        return None
    # Rewriting drops the total row, which may be the only proof that another row is an entry and not a total.
    # Skip the file if a row would become ambiguous.
    findings = read_csv(after, path, TableReader(schema))[1]
    if after == before or any(finding.code == "row-doubt" for finding in findings):
        return None
    return FixedFile(file, before, after, removes_text=not has_only_entries(before, path, reader))


def _can_be_rewritten(resource: Resource) -> bool:
    if resource.item.is_document or resource.findings or resource.table.written is None:
        return False
    if format_of(resource.path) != "csv":
        return False
    # The canonical form has no codes or private sub-accounts, to which words.csv may refer.
    if resource.table.written_accounts:
        return False
    # Converting a ledger to yuan would hide a wrong unit from the check that compares it with the balance.
    if resource.table.money.unconfirmed_unit and resource.item.is_ledger:
        return False
    # The commitment (salted hash) of a list may have been computed over the file's original spelling. Rewrite
    # the list only if the hash also matches the canonical spelling.
    return resource.private_list.commitment is None or resource.private_list.commitment.binds(
        replace(resource.table, written=None), resource.private_list.salt
    )
