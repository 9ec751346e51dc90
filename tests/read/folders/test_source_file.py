"""A village is listed once and each record is opened once; the privacy scan still sees every file."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.privacy.scan.privacy_gate import PrivacyGate
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader
from generator.read.stems.village_files import list_files
from tests.support.sample import AS_OF, copy_sample

pytestmark = pytest.mark.slow

VILLAGE = "qingxi/qingshi"


@pytest.fixture
def root(tmp_path: Path) -> Path:
    return copy_sample(tmp_path / "county", VILLAGE, items=("finance", "notice", "subsidy"))


def opened_village(root: Path):
    config = load_config(root)
    county = walk_county(config)
    village = next(village for village in county.villages if village.folder == VILLAGE)
    return (
        village,
        list_files(village, config),
        PrivacyGate(config, county.townships, AS_OF),
        PackageReader(config),
    )


def test_files_that_are_no_records_are_scanned_beside_the_listed_ones(root: Path):
    names = [
        ".hidden",
        "finance/.old/a.txt",
        "finance/a.txt",
        "finance/old/a.txt",
        "stray.txt",
        "unknown/a.csv",
    ]
    for name in names:
        path = root / "content" / VILLAGE / name
        path.parent.mkdir(exist_ok=True)
        path.write_bytes(bytes(range(256)))
    village, listing, gate, _reader = opened_village(root)

    leaks = gate.leaks_of_records(village, listing)

    assert leaks == gate.leaks_of_records(village)
    assert {leak.file for leak in leaks if leak.is_error} == {f"content/{VILLAGE}/{name}" for name in names}
