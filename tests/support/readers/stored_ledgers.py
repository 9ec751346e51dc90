"""Stores ledgers and their mappings in a village, and reads them back."""

from __future__ import annotations

from decimal import Decimal

from generator.core.config.county_config import CountyConfig
from generator.core.values.resource import Package, Resource
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader

VILLAGE = "content/qingxi/qingshi"


def read(config: CountyConfig, *months: str, saved: str = "finance: []\n") -> Package:
    """Replace the village's ledgers with ``months``, from October on, and read them."""
    folder = config.root / VILLAGE / "finance"
    folder.mkdir(exist_ok=True)
    for path in folder.iterdir():
        path.unlink()
    for month, text in enumerate(months, 10):
        (folder / f"2026-{month}.csv").write_text(text, "utf-8")
    (folder.parent / "mappings.yaml").write_text(saved, "utf-8")
    village = walk_county(config).village_named("qingshi")
    assert village is not None
    return PackageReader(config).read_package(village)


def ledgers(config: CountyConfig, *months: str, saved: str = "finance: []\n") -> list[Resource]:
    return read(config, *months, saved=saved).of_item("finance")


def errors(ledger: Resource) -> list[str]:
    return [finding.code for finding in ledger.findings if finding.is_error]


def totals(ledger: Resource) -> tuple[Decimal, ...]:
    assert errors(ledger) == []
    return tuple(sum(ledger.table.amounts(side), Decimal(0)) for side in ("收入", "支出"))
