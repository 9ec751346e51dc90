"""A book that leaves a published month is reported as withdrawn, unless its rows moved to another file."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.publish.shown_county import VILLAGE, ShownCounty

pytestmark = pytest.mark.slow

HEAD = "日期,摘要,收入,支出,结余\n"
FINANCE = f"{VILLAGE}/finance"
FILES = {
    f"{FINANCE}/2026-06 一组.csv": HEAD + "2026-06-01,上月结转,,,800\n2026-06-04,卖竹子,70,,\n",
    f"{FINANCE}/2026-06 二组.csv": HEAD + "2026-06-01,上月结转,,,300\n2026-06-09,修泵,,20,\n",
    f"{FINANCE}/2026-07 一组.csv": HEAD + "2026-07-06,收租金,500,,\n",
    f"{FINANCE}/2026-07 二组.csv": HEAD + "2026-07-11,买水管,,45,\n",
    f"{FINANCE}/2026-08 一组.csv": HEAD + "2026-08-02,卖茶叶,130,,\n",
    f"{FINANCE}/2026-08 二组.csv": HEAD + "2026-08-13,修路,,15,\n",
}


@pytest.fixture
def county(tmp_path: Path) -> ShownCounty:
    county = ShownCounty(tmp_path)
    county.begin_with(FILES)
    return county


def test_a_withdrawn_book_is_the_only_correction_and_explains_the_balances(county: ShownCounty):
    county.git("rm", "--quiet", f"{FINANCE}/2026-07 二组.csv")
    # An unrelated schema changes in the same publication.
    county.write("schemas/water.yaml", "title: 供水\nfields:\n  - {name: 组, type: string}\n")

    notices = county.publish()

    assert f"写进更正记录：{FINANCE}/2026-07 二组.csv" in notices
    assert [kind for _title, kind, _money in county.correction_summaries()] == ["整份撤下"]
    assert "这一期公开过的账，有的已经撤下" in county.served("finance/2026-07/index.html")
    assert "2026年7月有账撤下" in county.served("finance/2026-08--book-group-2/index.html")
