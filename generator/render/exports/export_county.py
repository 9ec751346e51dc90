"""Exports all of a county's records for analysis, one village at a time."""

from __future__ import annotations

import os
import shutil
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import Protocol

from generator.check.registry import require_valid_checks
from generator.compare.corrections.published_corrections import with_log
from generator.compare.versions.history_index import read_timeline
from generator.core.config.county_config import CountyConfig, load_config
from generator.core.git.queries import NO_VERSIONS
from generator.core.language import _
from generator.core.values.finding import SetupError
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import read_log
from generator.privacy.scan.privacy_gate import PrivacyGate
from generator.privacy.scan.private_folders import require_private_root
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader
from generator.read.village_receipts import read_with_receipts
from generator.render.data.load_village import load_village
from generator.render.exports.csv_export import CsvWriter, PackageWriter
from generator.render.exports.datasette_metadata import write_metadata
from generator.render.exports.export_rows import log_rows, village_data_rows, village_rows
from generator.render.exports.export_tables import TABLES, ExportTable, Row, fixed_tables, item_tables
from generator.render.exports.parquet_export import ParquetWriter
from generator.render.exports.sqlite_export import SqliteWriter


class TableWriter(Protocol):
    """Writes tables of one format below a folder; holds no more than a few rows of each."""

    def open_table(self, table: ExportTable) -> None:
        """Begin a table; a table that another refers to is begun before it."""

    def add(self, name: str, row: Row) -> None:
        """Add a row to the table ``name``."""

    def close(self) -> None:
        """Finish every file."""


class SeveralWriters:
    """Writes several formats in one pass over the records."""

    def __init__(self, writers: Sequence[TableWriter]) -> None:
        self._writers = writers

    def open_table(self, table: ExportTable) -> None:
        """Begin a table in each format."""
        for writer in self._writers:
            writer.open_table(table)

    def add(self, name: str, row: Row) -> None:
        """Add a row to the table ``name`` of each format."""
        for writer in self._writers:
            writer.add(name, row)

    def close(self) -> None:
        """Finish every file of each format."""
        for writer in self._writers:
            writer.close()


FORMATS = ("sqlite", "datapackage", "csv", "parquet")
# What the county's page of downloads offers: a database, and a Data Package beside it.
BOTH = "both"
_QUERIES = Path(__file__).with_name("queries")
_QUERIED_ITEMS = ("finance", "projects", "courtyard_project", "purchase")


@dataclass(frozen=True, slots=True)
class QueryLines:
    """The amounts in the auditors' queries; a county's own ``large_expense`` comes first."""

    large_expense: Decimal
    round_sum: Decimal


@dataclass(slots=True)
class ExportResult:
    """The counts of an export; ``withheld`` names the villages left out because of a leak.

    ``held`` counts the tables left out because they are held back.
    """

    villages: int = 0
    rows: int = 0
    held: int = 0
    withheld: list[str] = field(default_factory=list)


def export_county(
    root: Path,
    target: Path,
    form: str,
    *,
    as_of: date,
    progress: Callable[[int, int], None] = lambda done, total: None,
    query_lines: QueryLines | None = None,
) -> ExportResult:
    """Write all that a county discloses into the new folder ``target``, in one of FORMATS or BOTH.

    One village is in memory at a time. Raises SetupError; then ``target`` is left as it was.
    With ``query_lines`` the auditors' queries are written beside a SQLite database.
    """
    if target.exists() and (not target.is_dir() or any(target.iterdir())):
        raise SetupError(_("{folder} is not an empty folder").format(folder=target))
    config = load_config(root)
    require_valid_checks(config.catalogue)
    require_private_root(config)
    temp_folder = target.with_name(f".{target.name}.part-{os.getpid()}")
    temp_folder.mkdir(parents=True)
    try:
        open_tables = _OpenTables(_writer(form, temp_folder, config), config)
        if form == "sqlite" and query_lines:
            _add_queries(temp_folder, open_tables, config, query_lines)
        done = _export_villages(config, open_tables, as_of, progress)
        if form == "sqlite":
            write_metadata(temp_folder, config.settings.title, open_tables.begun.values())
        if target.exists():
            target.rmdir()
        temp_folder.rename(target)
    finally:
        shutil.rmtree(temp_folder, ignore_errors=True)
    return done


def _add_queries(folder: Path, open_tables: _OpenTables, config: CountyConfig, lines: QueryLines) -> None:
    """Write the auditors' queries with their red flags' lines, and create every table that they use."""
    line = config.settings.thresholds.get("large_expense", lines.large_expense)
    for query in sorted(_QUERIES.glob("*.sql")):
        text = query.read_text(encoding="utf-8").replace("@line@", str(int(line * 100)))
        text = text.replace("@least@", str(int(lines.round_sum * 100)))
        (folder / query.name).write_bytes(text.encode())
    for name in _QUERIED_ITEMS:
        open_tables.begin_item(name)


def _writer(form: str, folder: Path, config: CountyConfig) -> TableWriter:
    settings = config.settings
    match form:
        case "sqlite":
            return SqliteWriter(folder)
        case "parquet":
            return ParquetWriter(folder)
        case "csv":
            return CsvWriter(folder)
    package = PackageWriter(folder, f"county-{settings.county_code}", settings.title)
    return SeveralWriters((SqliteWriter(folder), package)) if form == BOTH else package


class _OpenTables:
    """Hands rows to a writer; an item's table is begun with its first row."""

    def __init__(self, writer: TableWriter, config: CountyConfig) -> None:
        self._writer = writer
        self.items = item_tables(config.catalogue)
        self._by_name = {table.name: table for table in self.items.values()}
        self.begun: dict[str, ExportTable] = {}
        self._notes = {name: versions[-1].description for name, versions in config.catalogue.versions.items()}
        self.rows = 0
        for table in fixed_tables():
            self._begin(table)

    def put(self, name: str, row: Row) -> None:
        if name not in self.begun:
            self._begin(self._by_name[name])
        self._writer.add(name, row)
        self.rows += 1

    def begin_item(self, name: str) -> None:
        """Begin an item's table even if it has no rows, provided that the county has the item."""
        if name in self._by_name and name not in self.begun:
            self._begin(self._by_name[name])

    def finish(self) -> None:
        """Write the table that describes all tables, and close the writer."""
        for table in sorted(self.begun.values(), key=lambda table: table.name):
            note = self._notes.get(table.item, "")
            self._writer.add(TABLES, (table.name, table.title, table.item, table.part, note))
        self._writer.close()

    def _begin(self, table: ExportTable) -> None:
        self.begun[table.name] = table
        self._writer.open_table(table)


def _export_villages(
    config: CountyConfig, open_tables: _OpenTables, as_of: date, progress: Callable[[int, int], None]
) -> ExportResult:
    result = ExportResult()
    county = walk_county(config)
    content = config.settings.content
    display_path = config.display_path(content)
    folders = [village.folder for village in county.villages]
    timelines = with_log(read_timeline(content, display_path).split_by_folder(folders, display_path), config)
    privacy_gate = PrivacyGate(config, county.townships, as_of)
    package_reader = PackageReader(config)
    for number, village in enumerate(county.villages, start=1):
        progress(number, len(county.villages))
        if any(leak.is_error for leak in privacy_gate.leaks_of_records(village)):
            result.withheld.append(village.name)
            continue
        records = read_with_receipts(package_reader, village, config)
        village_data = load_village(records, config, as_of, (NO_VERSIONS, timelines[village.folder]))
        for name, row in village_rows(village):
            open_tables.put(name, row)
        for name, row in village_data_rows(village_data, open_tables.items):
            open_tables.put(name, row)
        result.held += sum(
            resource.is_held_back for resource in village_data.checked_village.package.resources
        )
        result.villages += 1
    log = config.root / LOG
    for name, row in log_rows(read_log(log.read_bytes())[0] if log.is_file() else ()):
        open_tables.put(name, row)
    open_tables.finish()
    result.rows = open_tables.rows
    return result
