"""Importing a sheet, and the findings that come of it."""

from __future__ import annotations

import atexit
import shutil
import tempfile
from datetime import date
from functools import cache
from pathlib import Path

from generator.core.config.county_config import CountyConfig, load_config
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.item import DisclosureItem
from generator.core.values.village import Village
from generator.importer.import_options import ImportOptions
from generator.importer.import_results import ImportReport
from generator.importer.import_tables import import_tables
from generator.read.folders.find_files import County, walk_county
from tests.support.sample import sample_with, since_august


@cache
def _few_records() -> tuple[CountyConfig, County]:
    """Return the sample with all schemas and few records: an import reads and checks its whole village."""
    folder = Path(tempfile.mkdtemp(prefix="cunwu-ledgers-"))
    atexit.register(shutil.rmtree, folder, ignore_errors=True)
    config = load_config(since_august(sample_with(folder, "finance", "subsidy", "contracts")))
    return config, walk_county(config)


def sample_item(name: str) -> DisclosureItem:
    return next(item for item in _few_records()[0].catalogue.latest() if item.name == name)


def sample_village(slug: str) -> Village:
    return next(village for village in _few_records()[1].villages if village.slug == slug)


def put(*files: tuple[str, bytes], **wishes: object) -> ImportReport:
    """Return what the files become in the sample county, where nothing is written."""
    options = ImportOptions(writes=False, **wishes)  # type: ignore[arg-type]
    config, county = _few_records()
    return import_tables(files, config, options, date(2026, 12, 18), county)


def errors(report: ImportReport) -> list[str]:
    errors = [finding for _file, finding in report.all_findings() if finding.finding.is_error]
    return [f"{finding.cell}:{finding.finding.code}" for finding in errors]


def reported_codes(report: ImportReport) -> set[str]:
    return {finding.finding.code for _file, finding in (*report.all_findings(), *report.read_back())}


def constant_mapping(**constants: str) -> ColumnMapping:
    return ColumnMapping(constants=constants)
