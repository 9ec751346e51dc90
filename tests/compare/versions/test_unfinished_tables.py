"""A ledger that was handed in before its month was over does not pass for the whole month."""

from __future__ import annotations

import subprocess
from datetime import date
from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader
from generator.render.data.load_village import load_village, read_history
from tests.support.git.first_records import LEDGER, VILLAGE, NewCounty
from tests.support.git.repositories import left_alone

pytestmark = pytest.mark.slow

MENDED, LONGER = LEDGER.replace("300", "310"), f"{LEDGER}2026-08-20,修水渠,,100\n"


def county_with(folder: Path, versions: dict[str, str]) -> NewCounty:
    county = NewCounty(folder)
    for day, text in versions.items():
        county.import_ledger(text)
        county.git("add", "--all")
        dates = dict.fromkeys(("GIT_AUTHOR_DATE", "GIT_COMMITTER_DATE"), f"2026-{day}T10:00+08")
        subprocess.run(["git", "commit", "-qm", "账"], cwd=county.root, env=left_alone() | dates, check=True)
    return county


@pytest.mark.parametrize(
    ("versions", "posted", "last"),
    [
        ({"09-02": LEDGER}, "08-10", 5),
        ({"08-10": LEDGER, "09-02": MENDED}, "", 5),
        ({"08-10": LEDGER, "08-21": LONGER}, "", 20),
        ({"08-10": LEDGER, "09-02": LONGER}, "08-10", 31),
        ({"08-31": LEDGER}, "", 31),
    ],
)
def test_a_ledger_covers_only_the_days_that_its_author_could_know(tmp_path: Path, versions, posted, last):
    county = county_with(tmp_path, versions)
    if posted:
        county.run("register", "柳树村", "finance", "2026-08", "--posted-from", f"2026-{posted}")
    config = load_config(county.root)
    village = walk_county(config).village_named("liushu")
    package = PackageReader(config).read_package(village)

    loaded = load_village((package, {}), config, date(2026, 9, 20), read_history(village, config))

    assert loaded.covered_until(loaded.items["finance"][0]) == date(2026, 8, last)


def test_no_page_gives_a_balance_for_the_end_of_an_unfinished_month(tmp_path: Path):
    county = county_with(tmp_path, {"08-10": LEDGER, "09-02": MENDED})

    county.run("build", "--workers", "1", "--as-of", "2026-09-20")

    for address in ("", "finance", "finance/2026-08", "year"):
        assert "8月5日" in county.page(address), address
        assert "8月31日" not in county.page(address), address


def test_a_balance_that_is_computed_from_an_unfinished_month_says_so(tmp_path: Path):
    county = county_with(tmp_path, {"08-10": LEDGER})
    county.write(f"{VILLAGE}/finance/2026-09.csv", "日期,摘要,收入,支出\n2026-09-03,电费,,100\n")

    county.run("build", "--workers", "1", "--as-of", "2026-10-20")

    assert "51,600" in county.page("")
    assert "2026年8月（截至8月5日）" in county.page("")
