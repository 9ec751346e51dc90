"""The files that 359aa3a77 published are still read as it read them; see ``counties/make-7*.sh``."""

from __future__ import annotations

import pytest

from generator.api import CountyRecords, open_county
from tests.support.git.released_counties import unpack_county
from tests.support.row_lines import lines, stripped

LEDGERS = {
    ("xi", "2026-08"): """
        日期 凭证号 摘要 主体 账户 类别 收入 支出 结余
        2026-08-01 - 期初余额 村集体 银行 期初 - - 180254.25
        2026-08-05 记-001 收鱼塘承包费 村集体 银行 发包收入 1800 - 182054.25
        2026-08-12 记-002 修一组机耕道 村集体 银行 维修养护 - 52000 130054.25
        2026-08-27 记-003 修二组水渠 村集体 银行 维修养护 - 60000 70054.25""",
    ("xi", "2026-09"): """
        日期 凭证号 摘要 主体 账户 类别 收入 支出 结余
        2026-09-01 - 上月结转 村集体 银行 上月结转 - - 70054.25
        2026-09-08 甲1 收农机作业费 村集体 银行 经营收入 1800 - 71854.25
        2026-09-20 甲2 换水泵 村集体 银行 维修养护 - 2300 69554.25""",
    ("xi", "2026-10"): """
        日期 摘要 收入 支出 结余
        2026-10-01 上月结转 - - 69554.25
        2026-10-09 收仓库租金 3000 - 72554.25
        2026-10-26 修路灯 - 640 71914.25""",
    ("bei", "2026-08"): """
        日期 主体 账户 摘要 类别 收入 支出 结余
        2026-08-01 村集体 银行 上月结转 上月结转 - - 30000
        2026-08-01 村集体 定期存款 上月结转 上月结转 - - 100000
        2026-08-01 二组 现金 上月结转 上月结转 - - 1500
        2026-08-06 村集体 银行 信用社放款 贷款 20000 - 50000
        2026-08-14 二组 现金 清运垃圾 环卫费 - 260 1240""",
    # The file omits the deposit, and its descriptions are under the heading that the county's schema adds.
    ("bei", "2026-09"): """
        日期 主体 账户 摘要 类别 收入 支出 结余
        2026-09-01 村集体 银行 上月结转 上月结转 - - 50000
        2026-09-01 二组 现金 上月结转 上月结转 - - 1240
        2026-09-06 村集体 银行 收茶园承包费 发包收入 7000 - 57000
        2026-09-09 二组 现金 清运垃圾 环卫费 - 140 1100""",
    # The release guessed these categories from the descriptions of the vouchers, and stored them.
    ("nan", "2026-08"): """
        日期 凭证号 摘要 账户 类别 收入 支出 结余
        2026-08-04 记-1 收藕塘承包款 银行 发包收入 8000 - -
        2026-08-11 记-2 收绿源公司土地流转租金 银行 租赁收入 9600 - -
        2026-08-20 记-3 付村部电费 银行 水电费 - 400 -""",
    # The sheet was titled 东三组, but the release stored the short name.
    ("nan", "2026-09"): """
        日期 主体 摘要 收入 支出 结余
        2026-09-01 三组 上月结余 - - 6400
        2026-09-09 三组 鱼塘租金 900 - 7300""",
    # The release took no account or owner from the titles: a cash journal, a budget, an association's ledger.
    ("gou", "2026-07"): """
        日期 主体 账户 摘要 收入 支出 结余
        2026-07-01 集体 未分账户 上月结转 - - 5000
        2026-07-08 集体 未分账户 鱼塘租金 800 - 5800
        2026-07-20 集体 未分账户 修水渠 - 300 5500""",
    ("gou", "2026-08"): """
        日期 摘要 收入 支出 结余
        2026-08-01 上月结转 - - 5500
        2026-08-10 摊位费 2000 - 7500
        2026-08-25 修路灯 - 1200 6300""",
    ("gou", "2026-09"): """
        日期 摘要 收入 支出 结余
        2026-09-01 上月结转 - - 6300
        2026-09-12 会费 450 - 6750
        2026-09-18 买象棋 - 90 6660""",
    ("ping", "2026-08"): """
        日期 账户 摘要 收入 支出 结余
        2026-08-01 银行 上月结转 - - 52500
        2026-08-01 现金 上月结转 - - 900
        2026-08-07 银行 付电费 - 320 52180
        2026-08-19 银行 买打印纸 - 180 52000""",
    # The names of the month's two files give the accounts.
    ("ping", "2026-09"): """
        日期 账户 摘要 收入 支出 结余
        2026-09-01 现金 上月结转 - - 900
        2026-09-09 现金 买扫帚 - 60 840
        2026-09-01 银行 上月结转 - - 52000
        2026-09-08 银行 收鱼塘租金 8000 - 60000
        2026-09-20 银行 修水渠 - 3200 56800""",
    ("he", "2026-10"): """
        日期 摘要 收入 支出 结余
        2026-10-01 上月结转 - - 5000
        2026-10-08 医药费 - 300 4700""",
}
# Descriptions with personal data may be masked, so only the figures of their tables are compared.
ENGLISH_LEDGERS = {
    "2026-08": """
        日期 摘要 收入 支出 结余
        2026-08-01 Opening balance - - 52500
        2026-08-08 Fish pond rent 8000 - 60500
        2026-08-15 Crop damage paid to 【已清除】 - 500 60000""",
    "2026-09": """
        日期 收入 支出 结余
        2026-09-01 - - 60000
        2026-09-10 - 300 59700
        2026-09-20 - 3200 56500""",
    "2026-10": """
        日期 收入 支出 结余
        2026-10-01 - - 56500
        2026-10-08 - 2000 54500
        2026-10-15 450 - 54950""",
}
CANDIDATES = {
    "2026-04-18": """
        主任 周某甲 560 当选
        主任 吴某乙 270 未当选
        委员 郑某丙 700 当选
        委员 冯某丁 410 未当选
        委员 陈某戊 380 未当选""",
    "2026-04-25": """
        委员 冯某丁 330 当选
        委员 陈某戊 290 未当选""",
}


@pytest.fixture(scope="module")
def county(tmp_path_factory: pytest.TempPathFactory) -> CountyRecords:
    return open_county(unpack_county("359aa3a77", tmp_path_factory.mktemp("saved")).root)


@pytest.fixture(scope="module")
def english_county(tmp_path_factory: pytest.TempPathFactory) -> CountyRecords:
    return open_county(unpack_county("359aa3a77-english", tmp_path_factory.mktemp("saved")).root)


@pytest.mark.parametrize(("village", "period"), LEDGERS)
def test_a_month_has_its_rows_as_written(county: CountyRecords, village: str, period: str):
    names, *rows = stripped(LEDGERS[village, period])

    tables = county.tables("finance", village=village, period=period)

    assert [line for table in tables for line in lines(table, names)] == rows


@pytest.mark.parametrize("period", ENGLISH_LEDGERS)
def test_an_english_month_has_its_rows_as_written(english_county: CountyRecords, period: str):
    names, *rows = stripped(ENGLISH_LEDGERS[period])

    table = english_county.table("finance", village="willow", period=period)

    assert lines(table, names) == rows


@pytest.mark.parametrize("period", CANDIDATES, ids=["first round", "run-off"])
def test_an_election_has_its_candidates(county: CountyRecords, period: str):
    table = county.table("election", village="xi", period=period)

    assert lines(table.parts["候选人"], "职务 姓名 得票 结果") == stripped(CANDIDATES[period])


def test_both_texts_of_one_year_have_their_dates_and_articles(county: CountyRecords):
    tables = county.tables("village_rules", village="xi", period="2026")

    texts = {lines(table, "通过日期")[0]: lines(table.parts["条款"], "条 内容") for table in tables}

    assert texts == {
        "2026-05-08": ["1 不乱倒垃圾。", "2 婚宴不超过30桌。"],
        "2026-09-25": ["1 不乱倒垃圾。", "2 婚宴不超过20桌。", "3 不办升学宴。"],
    }


def test_rules_that_name_a_person_keep_their_articles(county: CountyRecords):
    table = county.table("village_rules", village="he", period="2026")

    first, second = lines(table.parts["条款"], "条 内容")

    assert first == "1 不乱倒垃圾。"
    assert second.startswith("2 每户每年交卫生费60元。")


def test_the_lists_that_are_still_stored_have_their_households(county: CountyRecords):
    tables = county.tables("subsidy", village="bei", period="2026Q3")

    households = [line for table in tables for line in lines(table, "组 户主 金额")]

    assert households == ["一组 龚某壬 180", "二组 邵某子 210", "一组 田某甲 563.75", "东三组 冉某乙 330"]
