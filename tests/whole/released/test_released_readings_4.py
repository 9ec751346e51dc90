"""The files that ca2d3983 published as they were saved read as they did; ``counties/make-4.sh`` has them."""

from __future__ import annotations

from datetime import date

import pytest

from generator.api import CountyRecords, open_county
from tests.support.git.released_counties import unpack_county
from tests.support.row_lines import lines, stripped

LEDGER = "序号 日期 摘要 收入 支出 结余"
MONTHS = {
    "2026-01": """
        001 2026-01-01 上年结转 - - 50000
        002 2026-01-05 收鱼塘承包费 8000 - 58000
        003 2026-01-20 修水渠 - 3200.5 54799.5""",
    "2026-02": """
        001 2026-02-01 上月结转 - - 54799.5
        002 2026-02-03 收门面租金 1200 - 55999.5
        003 2026-02-14 春节慰问 - 2000 53999.5""",
    "2026-03": """
        001 2026-03-01 上月结转 - - 53999.5
        002 2026-03-06 收林地承包费 4500 - 58499.5
        003 2026-03-18 买打印纸 - 120 58379.5""",
    "2026-04": """
        001 2026-04-08 银行结息 35.25 - 58414.75
        002 2026-04-21 交路灯电费 - 310.5 58104.25""",
    "2026-05": """
        001 2026-05-08 收果园承包费 2600 - 60704.25
        002 2026-05-19 清运垃圾 - 900 59804.25""",
    "2026-06": """
        001 2026-06-08 镇拨运转经费 15000 - 74804.25
        002 2026-06-25 修机耕道 - 4800 70004.25""",
    "2026-07": """
        001 2026-07-01 上月结转 - - 70004.25
        002 2026-07-02 收摊位费 700 - 70704.25
        003 2026-07-09 订报刊 - 360 70344.25
        004 2026-07-22 防汛沙袋 - 540 69804.25""",
    "2026-08": """
        001 2026-08-01 期初余额 - - 69804.25
        002 2026-08-04 买扫帚 - 260 69544.25
        003 2026-08-15 退回多付的扫帚款 - -60 69604.25
        004 2026-08-28 收晒场租金 450 - 70054.25""",
    "2026-09": """
        001 2026-09-01 上月结转 - - 70054.25
        002 2026-09-08 收农机作业费 1800 - 71854.25
        003 2026-09-20 换水泵 - 2300 69554.25""",
    "2026-10": """
        001 2026-10-01 上月结转 - - 69554.25
        002 2026-10-09 收仓库租金 3000 - 72554.25
        003 2026-10-26 修路灯 - 640 71914.25""",
}
TABLES = {
    ("finance", "2026-09"): """
        日期 摘要 主体 账户 类别 收入 支出 结余 备注
        2026-09-01 期初余额 村集体 银行 期初 - - 30000 -
        2026-09-01 期初余额 村集体 现金 期初 - - 500 -
        2026-09-07 收茶园承包费 村集体 银行 发包收入 7000 - 37000 一年一交
        2026-09-12 买文具 村集体 现金 办公费 - 85 415 -""",
    ("debts", "2026Q3"): """
        编号 种类 对方 事由 期末余额 约定日
        Z01 应收款 承包户三户 承包费旧欠 15200 2026-12-31
        Z02 应收款 用机农户七户 农机作业费 9000 -""",
    ("cadre_pay", "2026Q3"): """
        编号 岗位 人数 标准 计算单位 数量 发放金额
        B01 村干部 4 1500 月 3 18000
        B02 组长 6 200 月 3 3600""",
    ("subsidy", "2026Q3"): """
        编号 组 户主 数量 单位 标准 金额
        001 一组 田某甲 5.2 亩 110 572
        002 二组 冉某乙 3 亩 110 330""",
}


@pytest.fixture(scope="module")
def county(tmp_path_factory: pytest.TempPathFactory) -> CountyRecords:
    return open_county(unpack_county("ca2d3983", tmp_path_factory.mktemp("saved")).root)


@pytest.mark.parametrize("period", MONTHS)
def test_a_ledger_has_its_entries_however_it_was_saved(county: CountyRecords, period: str):
    table = county.table("finance", village="xi", period=period)

    assert (lines(table, LEDGER), table.findings) == (stripped(MONTHS[period]), ())


@pytest.mark.parametrize(("item", "period"), TABLES)
def test_a_table_has_its_rows_without_title_total_and_signature(
    county: CountyRecords, item: str, period: str
):
    names, *rows = stripped(TABLES[item, period])

    table = county.table(item, village="bei", period=period)

    assert (lines(table, names), table.findings) == (rows, ())


def test_a_short_election_has_its_day_and_votes(county: CountyRecords):
    table = county.table("election", village="bei", period="2026-04-18")

    assert [row["选举日"] for row in table] == [date(2026, 4, 18)]
    assert lines(table.parts["候选人"], "姓名 职务 得票 结果") == [
        "向某丙 主任 412 当选",
        "覃某丁 主任 188 未当选",
    ]


def test_short_village_rules_have_their_day_and_clauses(county: CountyRecords):
    table = county.table("village_rules", village="bei", period="2026")

    assert [row["通过日期"] for row in table] == [date(2026, 3, 28)]
    assert lines(table.parts["条款"], "内容") == ["本约由全体村民商定。", "门前的路各家自己扫。"]
