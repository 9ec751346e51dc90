"""Exports all of a county's records for analysis, village by village."""

from __future__ import annotations

import json
import os
import shutil
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from functools import partial
from pathlib import Path
from typing import Protocol

from generator.check.registry import require_valid_checks
from generator.compare.corrections.published_corrections import with_log
from generator.compare.versions.history_index import read_timeline
from generator.core.config.county_config import CountyConfig
from generator.core.language import _, translate_term, use_language
from generator.core.language.languages import ENGLISH
from generator.core.system.parallel_map import parallel_map
from generator.core.values.finding import SetupError
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import LogEntry, read_log
from generator.privacy.scan.private_folders import require_private_root
from generator.read.folders.find_files import walk_county
from generator.render.exports.csv_export import CsvWriter, PackageWriter
from generator.render.exports.export_rows import log_rows
from generator.render.exports.export_tables import TABLES, ExportTable, Row, fixed_tables
from generator.render.exports.parquet_export import ParquetWriter
from generator.render.exports.sqlite_export import NAME, SqliteWriter
from generator.render.exports.village_exporter import ExportedVillage, ExportLanguage, VillageExporter
from generator.render.parts.place_names import county_title


class TableWriter(Protocol):
    """Writes tables of one format into a folder, and keeps only a few rows of each in memory."""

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
_QUERIES = Path(__file__).with_name("queries")
_QUERIED_ITEMS = ("finance", "projects", "courtyard_project", "purchase")


@dataclass(frozen=True, slots=True)
class QueryLines:
    """The threshold amounts in the auditors' queries. A county's settings override ``large_expense``."""

    large_expense: Decimal
    round_sum: Decimal


@dataclass(slots=True)
class ExportResult:
    """What an export contains, and what it leaves out."""

    villages: int = 0
    rows: int = 0
    # The number of tables that are left out because they are held back.
    held: int = 0
    # The names of the villages that are left out because their records leak personal data.
    withheld: list[str] = field(default_factory=list)


def export_county(
    config: CountyConfig,
    target: Path,
    form: str,
    *,
    as_of: date,
    workers: int = 1,
    progress: Callable[[int, int], None] = lambda done, total: None,
    query_lines: QueryLines | None = None,
) -> ExportResult:
    """Write all that a county discloses into the new folder ``target``, in one of FORMATS.

    The export is in the county's language. Each worker holds one village at a time. Raises SetupError; then
    ``target`` is left as it was. With ``query_lines``, the auditors' queries are written beside a SQLite
    database.
    """
    if target.exists() and (not target.is_dir() or any(target.iterdir())):
        raise SetupError(_("{folder} is not an empty folder").format(folder=target))
    require_valid_checks(config.catalogue)
    require_private_root(config)
    temp_folder = target.with_name(f".{target.name}.part-{os.getpid()}")
    temp_folder.mkdir(parents=True)
    try:
        open_tables = _OpenTables(temp_folder, [form], config, config.settings.language)
        if form == "sqlite" and query_lines:
            _add_queries(temp_folder, open_tables, config, query_lines)
        result = _export_villages(config, [open_tables], as_of, workers=workers, progress=progress)
        if form == "sqlite":
            _write_metadata(temp_folder, open_tables.title, open_tables.begun.values())
        if target.exists():
            target.rmdir()
        temp_folder.rename(target)
    finally:
        shutil.rmtree(temp_folder, ignore_errors=True)
    return result


def export_downloads(config: CountyConfig, folders: Mapping[str, Path], as_of: date) -> ExportResult:
    """Write a database and a Data Package into each of ``folders``, whose keys are languages.

    The records are read once for all languages.
    """
    exports = []
    for language, folder in folders.items():
        folder.mkdir(parents=True)
        exports.append(_OpenTables(folder, ["sqlite", "datapackage"], config, language))
    return _export_villages(config, exports, as_of)


def _add_queries(folder: Path, open_tables: _OpenTables, config: CountyConfig, lines: QueryLines) -> None:
    """Write the auditors' queries with the red flags' thresholds, and create every table that they use."""
    large_expense = config.settings.thresholds.get("large_expense", lines.large_expense)
    queries = _QUERIES / ENGLISH if config.settings.language == ENGLISH else _QUERIES
    for query in sorted(queries.glob("*.sql")):
        # The queries compare amounts in fen, of which 100 make a yuan.
        text = query.read_text(encoding="utf-8").replace("@line@", str(int(large_expense * 100)))
        text = text.replace("@least@", str(int(lines.round_sum * 100)))
        (folder / query.name).write_bytes(text.encode())
    for name in _QUERIED_ITEMS:
        open_tables.begin_item(name)


def _writer(form: str, folder: Path, name: str, title: str) -> TableWriter:
    match form:
        case "sqlite":
            return SqliteWriter(folder)
        case "parquet":
            return ParquetWriter(folder)
        case "csv":
            return CsvWriter(folder)
    return PackageWriter(folder, name, title)


class _OpenTables:
    """Writes the tables of an export in one language; an item's table is begun with its first row."""

    def __init__(self, folder: Path, forms: Sequence[str], config: CountyConfig, language: str) -> None:
        settings = config.settings
        self.language = language
        _code, self._wording, items = ExportLanguage.of(config, language)
        with use_language(self._wording):
            self.title = county_title(settings.title, settings.county_name)
            fixed = fixed_tables(language)
        name = f"county-{settings.county_code}"
        self._writer = SeveralWriters([_writer(form, folder, name, self.title) for form in forms])
        self._by_name = {table.name: table for table in items.values()}
        self.begun: dict[str, ExportTable] = {}
        self._notes = {name: versions[-1].description for name, versions in config.catalogue.versions.items()}
        self.rows = 0
        for table in fixed:
            self._begin(table)

    def add_village(self, exported: ExportedVillage) -> None:
        """Add all rows of a village."""
        with use_language(self._wording):
            self._put(exported.rows[self.language])

    def begin_item(self, name: str) -> None:
        """Begin an item's table even if it has no rows, provided that the county has the item."""
        if name in self._by_name and name not in self.begun:
            self._begin(self._by_name[name])

    def finish(self, log: Iterable[LogEntry]) -> None:
        """Write the publication log and the table that describes all tables, and close the writer."""
        with use_language(self._wording):
            self._put(log_rows(log))
            for table in sorted(self.begun.values(), key=lambda table: table.name):
                note = translate_term(self._notes.get(table.item, ""))
                part = table.names.column(table.part)
                self._writer.add(TABLES, (table.name, table.title, table.item, part, note))
            self._writer.close()

    def _put(self, rows: Iterable[tuple[str, Row]]) -> None:
        for name, row in rows:
            if name not in self.begun:
                self._begin(self._by_name[name])
            self._writer.add(name, row)
            self.rows += 1

    def _begin(self, table: ExportTable) -> None:
        self.begun[table.name] = table
        self._writer.open_table(table)


def _export_villages(
    config: CountyConfig,
    exports: Sequence[_OpenTables],
    as_of: date,
    *,
    workers: int = 1,
    progress: Callable[[int, int], None] = lambda done, total: None,
) -> ExportResult:
    result = ExportResult()
    county = walk_county(config)
    content = config.settings.content
    display_path = config.display_path(content)
    folders = [village.folder for village in county.villages]
    timelines = with_log(read_timeline(content, display_path).split_by_folder(folders, display_path), config)
    languages = [open_tables.language for open_tables in exports]
    exported_villages = parallel_map(
        VillageExporter.export,
        [(village, timelines[village.folder]) for village in county.villages],
        workers=workers,
        make_state=partial(VillageExporter, config, county.townships, as_of, languages),
    )
    for number, (village, exported) in enumerate(zip(county.villages, exported_villages, strict=True), 1):
        progress(number, len(county.villages))
        if exported.has_leak:
            result.withheld.append(village.name)
            continue
        for open_tables in exports:
            open_tables.add_village(exported)
        result.held += exported.held
        result.villages += 1
    log = config.root / LOG
    entries = read_log(log.read_bytes())[0] if log.is_file() else ()
    for open_tables in exports:
        open_tables.finish(entries)
    result.rows = exports[0].rows
    return result


def _write_metadata(folder: Path, title: str, tables: Iterable[ExportTable]) -> None:
    """Write metadata.json into ``folder``, with a query for each SQL file that is there.

    The file gives Datasette the export's titles and ready queries.
    """
    database = {
        "tables": {table.name: _described(table) for table in tables},
        "queries": {path.stem: {"sql": path.read_text("utf-8")} for path in sorted(folder.glob("*.sql"))},
    }
    metadata = {"title": title, "databases": {Path(NAME).stem: database}}
    # Datasette reads the file in the system's encoding, so all characters are written as ASCII.
    (folder / "metadata.json").write_bytes(json.dumps(metadata, indent=1).encode() + b"\n")


def _described(table: ExportTable) -> dict[str, object]:
    notes = {column.name: column.note for column in table.columns if column.note}
    return {"description": table.title, "columns": notes}
