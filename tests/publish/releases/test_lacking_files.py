"""A list is lacking only while its newest posting is on display."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.publish.releases.lacking_files import lacking_files
from tests.support.pages.drawing import SmallCounty

POSTING = "补贴发放,2026Q3--elderly,{},民政专干,村务监督委员会,2026-10-12,2026-10-14,{},公开栏,日期写错了"


@pytest.mark.parametrize(
    ("first", "second", "count"),
    [("2026-10-29", "2026-10-19", 0), ("2026-10-29", "", 0), ("2026-10-19", "2026-10-29", 1)],
)
def test_a_later_posting_decides_whether_a_list_is_lacking(
    tmp_path: Path, first: str, second: str, count: int
):
    county = SmallCounty(tmp_path)
    county.register(POSTING.format("1,公开", first), POSTING.format("2,更正", second))

    lacking = lacking_files(load_config(county.root), date(2026, 10, 20))

    assert lacking.lists == ("yunxi/liuhe/subsidy/2026Q3--elderly.csv",) * count
