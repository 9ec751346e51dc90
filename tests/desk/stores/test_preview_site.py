"""The preview of a correction tells of it as the published page will."""

from __future__ import annotations

import re
from datetime import date
from pathlib import Path

import pytest

from generator.core.values.period import read_stem
from generator.desk.pages.clerk.submitting.build_submission import open_line
from generator.desk.stores.county_cache import CountyCache
from generator.desk.stores.preview_site import DraftChange, Previewer
from generator.importer.staging.preview_checks import StagedTable
from tests.support.publish.shown_county import AUGUST, LEDGER, ShownCounty

pytestmark = pytest.mark.slow


def test_a_correction_is_counted_once_with_its_reason_and_todays_date(tmp_path: Path):
    county = ShownCounty(tmp_path)
    county.begin()
    snapshot, (period, slug) = CountyCache(county.root).now(), read_stem("2026-08")
    village = next(village for village in snapshot.county.villages if village.slug == "qingshi")
    item = snapshot.config.catalogue.governing("finance", period)
    table = StagedTable(item, period, slug, AUGUST, LEDGER.replace("1000.00", "1200.00").encode())
    line = open_line(
        "finance", "2026-08", {"次": "2", "类型": "更正", "编制": "报账员", "说明": "金额抄错了"}
    )
    change, page = DraftChange(village, (table,), (line,)), "qingshi/finance/2026-08/index.html"

    whole = Previewer().files([change], snapshot, date(2026, 9, 25), "key")
    alone = Previewer().files([change], snapshot, date(2026, 9, 25), "key", wanted=page)

    assert alone == {page: whole[page]}
    assert whole[page].decode().count("原因：金额抄错了") == 1
    corrections_page = whole["qingshi/corrections/index.html"].decode()
    assert "金额抄错了" in corrections_page
    assert "未说明原因" not in corrections_page
    assert not re.search(r"(?<!\d)1年1月1日", corrections_page)
