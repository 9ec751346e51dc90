"""Committing a sheet as a CSV file, and what a village's page would then hold."""

from __future__ import annotations

import atexit
import csv
import io
import shutil
import tempfile
from collections.abc import Iterable, Sequence
from datetime import date
from decimal import Decimal
from functools import cache
from pathlib import Path

from generator.check.check_village import check_tables
from generator.core.config.county_config import CountyConfig, load_config
from generator.core.values.resource import Resource
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader
from tests.support.counties import county_at, lean, written
from tests.support.importer.habits import SEPTEMBER

LEDGER = "content/dong/xi/finance/2026-10.csv"
LIST = "content_private/dong/xi/subsidy/2026Q4--farmland.csv"


def as_csv(rows: Sequence[Iterable[object]]) -> str:
    """Return a sheet's rows as a spreadsheet saves them, all equally long."""
    cells = [[f"{Decimal(f'{x:.15g}'):f}" if isinstance(x, float) else x for x in row] for row in rows]
    text, width = io.StringIO(newline=""), max(map(len, cells))
    csv.writer(text).writerows(row + [None] * (width - len(row)) for row in cells)
    return text.getvalue()


@cache
def _county() -> tuple[CountyConfig, PackageReader]:
    """Return a county whose one village, 石桥村, has only September's ledger."""
    root = lean(county_at(Path(tempfile.mkdtemp(prefix="cunwu-committed-"))))
    atexit.register(shutil.rmtree, root, ignore_errors=True)
    for path in root.glob("content*/dong/xi/*/*"):
        path.unlink()
    village = root / "content/dong/xi/village.yaml"
    village.write_text(village.read_text("utf-8").replace("溪口村", "石桥村"), "utf-8")
    (village.parent / "publications.csv").unlink()
    september = f"日期,摘要,主体,账户,收入,支出\n2026-09-01,上月结转,村集体,银行,{SEPTEMBER},\n"
    written(root, LEDGER.replace("-10", "-09"), september)
    config = load_config(root)
    return config, PackageReader(config)


def committed(content: str | bytes, path: str = LEDGER) -> Resource:
    """Return the checked record of a file that is committed as ``path``."""
    config, reader = _county()
    (config.root / path).parent.mkdir(exist_ok=True)
    (config.root / path).write_bytes(content.encode() if isinstance(content, str) else content)
    try:
        package = reader.read_package(walk_county(config).villages[-1])
    finally:
        (config.root / path).unlink()
    return next(
        resource
        for resource in check_tables(package, config, date(2026, 12, 18)).resources
        if resource.path == path
    )


def errors_of(record: Resource) -> list[tuple[int | None, str]]:
    """Return line and code of each error."""
    return [(finding.place.line, finding.code) for finding in record.findings if finding.is_error]


def flows_of(record: Resource) -> list[Decimal]:
    """Return each entry's income less its expense."""
    pairs = zip(record.table.amounts("收入"), record.table.amounts("支出"), strict=True)
    return [income - expense for income, expense in pairs if income or expense]
