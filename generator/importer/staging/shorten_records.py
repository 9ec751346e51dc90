"""Empties the cells whose values can be derived from other cells."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from generator.check.derived_cells import redundant_cells
from generator.core.config.county_config import CountyConfig
from generator.core.values.item import TableSchema
from generator.read.folders.find_files import walk_county
from generator.read.folders.stored_files import format_of
from generator.read.package_reader import PackageReader
from generator.read.tables.canonical_rows import canonical_bytes, read_rows
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader


def shorten_table(content: bytes, schema: TableSchema, cells: Collection[tuple[str, int]]) -> bytes:
    """Return a table's bytes with ``cells`` (column, row) emptied; a malformed table stays unchanged."""
    rows = read_rows(content, schema) if cells else None
    if rows is None:
        return content
    shorter = rows.by_column()
    for name, index in cells:
        shorter[index][name] = ""
    shortened = canonical_bytes(rows.header, shorter)
    # A balance may be all that tells an entry from a total.
    is_doubtful = any(finding.is_error for finding in read_csv(shortened, "", TableReader(schema))[1])
    return content if is_doubtful else shortened


def shorten_county(config: CountyConfig) -> Iterator[tuple[str, bytes]]:
    """Yield the path and shortened bytes of each public table that has redundant cells."""
    reader = PackageReader(config)
    for village in walk_county(config).villages:
        package = reader.read_package(village)
        cells = redundant_cells(package)
        for resource in package.resources:
            before = resource.committed
            # A file that is as its clerk saved it would lose its title and totals.
            if (
                before
                and resource.table.written is None
                and format_of(resource.path) == "csv"
                and not resource.is_held_back
                and cells.get(resource.path)
            ):
                after = shorten_table(before, resource.item.schema, cells[resource.path])
                if after != before:
                    yield resource.path, after
