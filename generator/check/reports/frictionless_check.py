"""Has Frictionless validate whole schemas and tables, in the form in which they are downloaded."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import cache
from pathlib import Path, PurePosixPath

from generator.check.derived_cells import complete_package
from generator.check.reports.finding_json import masked
from generator.core.config.county_config import CountyConfig, load_config
from generator.core.values.erased_marks import has_erased_mark
from generator.core.values.finding import Finding, Place, Severity
from generator.core.values.item import DisclosureItem
from generator.core.values.per_village import forget_village
from generator.core.values.resource import Package
from generator.core.values.table import Table
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader
from generator.read.tables.csv_file import read_csv
from generator.read.tables.frictionless_adapter import FrictionlessValidator
from generator.read.tables.table_reader import TableReader


def validate_county(root: Path, below: Sequence[str] = ()) -> list[Finding]:
    """Return the findings on the files below these paths, or on all. Naming a schema selects its tables."""
    config = load_config(root)
    wanted = frozenset(below)

    def is_wanted(path: str) -> bool:
        return not wanted or path in wanted or not wanted.isdisjoint(_folders_of(path))

    catalogue = config.catalogue
    items = {
        item.source: item for group in (*catalogue.versions.values(), [catalogue.register]) for item in group
    }
    faults_of = cache(lambda source: list(_schema_findings(items[source])))
    schemas = list(filter(is_wanted, items))
    findings = [finding for source in schemas for finding in faults_of(source)]
    folders = {folder for path in wanted for folder in _folders_of(path)}
    for package in _packages(config, lambda folder: bool(schemas) or folder in folders or is_wanted(folder)):
        for path, item, table in _readable_tables(package, config):
            if item.source not in schemas and not is_wanted(path):
                continue
            if not (faults := faults_of(item.source)):
                findings += table_findings(table, path)
            elif item.source not in schemas:
                # Someone who changed only the table cannot be expected to fix its schema.
                findings += (replace(fault, severity=Severity.WARNING) for fault in faults)
    return [masked(finding) for finding in dict.fromkeys(findings)]


def _folders_of(path: str) -> Iterator[str]:
    return map(str, PurePosixPath(path).parents)


def _packages(config: CountyConfig, is_touched: Callable[[str], bool]) -> Iterator[Package]:
    reader = PackageReader(config)
    roots = list(filter(None, (config.settings.content, config.settings.private_content)))
    for village in walk_county(config).villages:
        if any(is_touched(config.display_path(root / village.folder)) for root in roots):
            yield complete_package(reader.read_package(village))
            forget_village()


def _readable_tables(package: Package, config: CountyConfig) -> Iterator[tuple[str, DisclosureItem, Table]]:
    """Yield the tables that our own reader accepts; the others have their findings already."""
    for resource in package.resources:
        if not resource.is_held_back:
            for table in (resource.table, *resource.parts.values()):
                yield resource.path, resource.item, table
    if package.register:
        register, content = config.catalogue.register, package.register
        table, findings = read_csv(content, package.publications_path, TableReader(register.schema))
        if not any(finding.is_error for finding in findings):
            yield package.publications_path, register, table


def _schema_findings(item: DisclosureItem) -> Iterator[Finding]:
    for schema in (item.schema, *item.parts.values()):
        for note in FrictionlessValidator(schema).schema_errors():
            yield Finding.of("frictionless-schema", Place(item.source), note=note)


def table_findings(table: Table, path: str) -> Iterator[Finding]:
    """Yield what Frictionless refuses in a table, at the lines of the file, without quoting a cell."""
    rows = list(zip(*table.texts.values(), strict=True))
    errors = () if table.is_blank else FrictionlessValidator(table.schema).errors(list(table.texts), rows)
    for kind, index, column in errors:
        # An erased cell need not have the length and the form that its column requires.
        if kind == "constraint-error" and index is not None and has_erased_mark(table.texts[column][index]):
            continue
        if index is not None and column in table.unknown_columns and not table.texts[column][index]:
            continue
        line = None if index is None else table.line_of(index, column)
        yield Finding.of("frictionless-table", Place(path, line, column or None), kind=kind)
