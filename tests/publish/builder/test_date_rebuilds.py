"""A village is built again on the day on which one of its pages would read otherwise."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.publish.builder.build_county import BuildPaths, run_build
from tests.support.pages.answers import PROJECTS
from tests.support.pages.drawing import LEDGER, SmallCounty

pytestmark = pytest.mark.slow


def test_a_citing_row_s_day_and_a_coming_deadline_each_turn_the_page(tmp_path: Path):
    county = SmallCounty(tmp_path)
    county.put("projects/2026.csv", PROJECTS + "2026-01,村集体,水塔,600,,,,某队,600,,100,,,,施工中,\n")
    county.put(
        "finance/2026-10.csv",
        LEDGER + "001,2026-10-01,,期初,村集体,银行,期初,,,900,\n"
        "002,2026-10-22,,付款（项目 2026-01）,村集体,银行,工程建设,,100,,\n",
    )
    county.put(
        "notice/2026-10-02.yaml",
        '标题: 医保缴费\n日期: "2026-10-02"\n发布: 村委会\n截止日: "2026-11-06"\n正文: 请按时交。\n',
    )

    def pages(day: int) -> list[bytes]:
        report = run_build(
            tmp_path, BuildPaths.below(tmp_path), as_of=date(2026, 10, day), audit_step=AUDIT_STEP, workers=1
        )
        assert report.failures == []
        return [
            (tmp_path / f"site/liuhe/{url}index.html").read_bytes() for url in ("projects/no-2026-01/", "")
        ]

    before, paid, reminded = pages(21), pages(22), pages(23)

    assert paid[0] != before[0]
    assert [
        "11月6日".encode() in finding[1].replace("\xa0".encode(), b" ") for finding in (paid, reminded)
    ] == [
        False,
        True,
    ]
