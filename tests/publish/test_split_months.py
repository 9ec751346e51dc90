"""A published month keeps its balance and its address when its files are corrected, renamed or joined."""

from __future__ import annotations

import json
import re

import pytest

from tests.support.cli import cunwu
from tests.support.publish.shown_county import VILLAGE, ShownCounty

pytestmark = pytest.mark.slow

FINANCE = f"{VILLAGE}/finance"
HEAD = "日期,摘要,收入,支出,余额\n"
EARLY = "2026-03-01,上月结转,,,9000\n2026-03-05,收租金,700,,\n"
LATE = "2026-03-12,付电费,,400,\n"


def test_a_correction_waits_until_the_later_part_follows_it(county: ShownCounty):
    county.write(f"{FINANCE}/2026-03.csv", HEAD + EARLY)
    county.write(f"{FINANCE}/2026-03--2.csv", f"{HEAD}2026-03-01,期初余额,,,9700\n{LATE}")
    county.publish()

    county.edit(f"{FINANCE}/2026-03.csv", ",700,", ",850,")
    findings = json.loads(cunwu("check", "--format", "json", cwd=county.root).stdout)
    county.publish()

    errors = [(finding["code"], finding["file"]) for finding in findings if finding["severity"] == "error"]
    assert errors == [("continuity", f"{FINANCE}/2026-03.csv")]
    page = county.served("finance/2026-03/index.html")
    assert "9,300" in page
    assert "19,150" not in page

    county.edit(f"{FINANCE}/2026-03--2.csv", "9700", "9850")
    county.publish()
    assert "9,450" in county.served("finance/2026-03/index.html")


def test_a_month_keeps_its_address_when_its_only_file_gets_a_slug(county: ShownCounty):
    county.write(f"{FINANCE}/2026-03.csv", HEAD + EARLY + LATE)
    county.publish()

    (county.root / FINANCE / "2026-03.csv").unlink()
    county.write(f"{FINANCE}/2026-03--main.csv", HEAD + EARLY + LATE.replace("400", "450"))
    county.publish()

    assert "9,250" in county.served("finance/2026-03/index.html")
    assert "9,250" in county.served("finance/2026-03--main/index.html")


def test_a_month_without_figures_keeps_its_address_when_it_is_joined_to_its_quarter(county: ShownCounty):
    county.write(f"{FINANCE}/2026-03.csv", HEAD + EARLY + LATE.replace("400", "4O0"))
    county.publish()
    assert "付电费" not in county.served("finance/2026-03/index.html")

    (county.root / FINANCE / "2026-03.csv").unlink()
    county.write(f"{FINANCE}/2026Q1.csv", HEAD + EARLY + LATE)
    county.publish()

    assert "9,300" in county.served("finance/2026-03/index.html")
    assert not (county.www / "current/qingshi/finance/2026-02").exists()


def test_a_part_keeps_its_address_when_it_is_joined_to_the_month(county: ShownCounty):
    county.write(f"{FINANCE}/2026-03.csv", HEAD + EARLY)
    county.write(f"{FINANCE}/2026-03--2.csv", HEAD + LATE)
    county.publish()

    (county.root / FINANCE / "2026-03--2.csv").unlink()
    county.write(f"{FINANCE}/2026-03.csv", HEAD + EARLY + LATE)
    county.publish()

    assert re.search(
        'id="moved-to" href="[^"]*/finance/2026-03/"', county.served("finance/2026-03--2/index.html")
    )
    assert "付电费" in county.served("finance/2026-03/index.html")
