"""A village's own category is published, and its words.csv is a logged input."""

from __future__ import annotations

import pytest
from frictionless import validate

from tests.support.publish.shown_county import AUGUST, ShownCounty

pytestmark = pytest.mark.slow

WORDS = "content/qingxi/qingshi/words.csv"
PAGE = "finance/2026-08/index.html"


def test_only_a_line_that_changes_a_shown_sum_is_a_correction(county: ShownCounty):
    county.edit(AUGUST, "维修养护", "水渠款")
    county.publish()
    before = county.correction_summaries()
    assert validate(county.www / "current/qingshi/data/datapackage.json").valid

    county.write(WORDS, "项目,列,写法,算作\nfinance,类别,水渠款,工程建设\n")
    county.publish()
    assert county.correction_summaries() == before
    assert "水渠款" in county.served(PAGE)
    assert "工程建设" not in county.served(PAGE)

    county.append(WORDS, "finance,类别,水渠款,代收代付\n")
    county.publish()
    assert sorted(county.correction_summaries()) == sorted(
        [*before, ("2026年8月 财务收支", "改动", "1000.00")]
    )
    assert "支出合计：1,000.00 元 → 0.00 元" in county.served("corrections/index.html")
    assert "支出合计：1,000.00 元 → 0.00 元" in str(county.corrections())
    assert "「水渠款」算作代收代付" in county.served(PAGE)
    assert county.served("data/words.csv") == (county.root / WORDS).read_text()
    county.run("verify")


def test_a_person_in_a_sub_account_reaches_no_file_of_the_site_even_as_a_correction(county: ShownCounty):
    county.edit(AUGUST, "维修养护", "113 内部往来-覃某庚")
    county.publish()
    assert "往来款" in county.served(PAGE)

    county.edit(AUGUST, "113 内部往来-覃某庚", "管理费用-覃某庚")
    county.publish()

    files = [path for path in (county.www / "current").rglob("*") if path.is_file()]
    assert "内部往来" in county.served("corrections/index.html")
    assert [path for path in files if "覃某庚".encode() in path.read_bytes()] == []
    assert "覃某庚" not in str(county.corrections())
