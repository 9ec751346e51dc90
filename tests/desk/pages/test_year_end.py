"""The year-end tab of a township's board, and the message of who still owes what."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.support.counties import changed
from tests.support.desk.accounts import Desk
from tests.support.desk.clerks import Page
from tests.support.desk.packets import drop
from tests.support.git.first_records import VILLAGE, NewCounty
from tests.support.importer.statements import INCOME

pytestmark = pytest.mark.slow

DECEMBER = "日期,摘要,账户,收入,支出,结余\n2026-12-01,上月结转,银行,,,1000\n2026-12-09,修水渠,银行,,200,800\n"
STATEMENT = "类别,项目,金额\n上期结余,合计,1000\n支出,修理,740\n本期结余,合计,260\n"
RESULT = INCOME.replace("青石村", "柳树村").replace("90,80", "90,0").replace("500,700", "500,780").encode()


@pytest.fixture
def county(tmp_path: Path) -> Path:
    """Return a county on 8 January, whose one village has December's ledger."""
    county = NewCounty(tmp_path)
    changed(county.root, "site_config/county.yaml", ('"2026-08-01"', '"2026-12-01"'))
    county.write(f"{VILLAGE}/finance/2026-12.csv", DECEMBER)
    county.commit()
    return county.root


@pytest.fixture(autouse=True)
def _in_january(desk: Desk) -> None:
    desk.now = desk.now.replace(2027, 1, 8)


def words_in(page: Page, start: str, end: str) -> str:
    html = page.html.partition(start)[2].partition(">")[2].partition(end)[0]
    return " ".join(re.sub("<[^>]+>", " ", html).split())


def year_end(desk: Desk) -> str:
    return words_in(desk.person("township", "qingxi").get("/?tab=year-end"), "month year-end", "</table>")


def owed(township) -> str:
    return words_in(township.get("/"), 'id="owed-text"', "<button")


def test_a_statement_that_contradicts_december_says_by_how_much(desk: Desk, county: Path):
    (county / VILLAGE / "finance_summary").mkdir(exist_ok=True)
    (county / VILLAGE / "finance_summary/2026.csv").write_text(STATEMENT, "utf-8")

    assert "待更正 还没交 还没交 比 12 月的结余少 540.00 元 去更正" in year_end(desk)


def test_a_dropped_result_is_not_owed_although_nobody_has_opened_it(desk: Desk):
    township = desk.person("township", "qingxi")
    drop(township, ("收益表.csv", RESULT), ("账.csv", DECEMBER.encode()))

    assert owed(township).endswith("请报账员补交： 柳树村：全年收支表、资产负债表")


def test_a_ledger_from_before_the_county_began_has_a_board(desk: Desk):
    township = desk.person("township", "qingxi")
    november = "柳树村2026年11月财务收支\n" + DECEMBER.replace("2026-12", "2026-11")
    drop(township, ("账.csv", november.encode()))

    assert "11 月的事" in township.get("/?month=2026-11").text
    assert "12 月的事" in township.get("/").text
