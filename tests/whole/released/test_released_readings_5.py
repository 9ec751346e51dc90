"""The files that 0f269dcc published are still read as it read them; ``counties/make-5.sh`` has the files."""

from __future__ import annotations

import pytest

from generator.api import CountyRecords, open_county
from tests.support.git.released_counties import unpack_county
from tests.support.row_lines import lines, stripped

LEDGER = "序号 日期 摘要 类别 收入 支出 结余"
UNCATEGORISED = {
    "2026-04": """
        001 2026-04-01 上月结转 上月结转 - - 50000
        002 2026-04-07 收鱼塘承包费 未分类 8000 - 58000
        003 2026-04-15 交路灯电费 未分类 - 310.5 57689.5
        004 2026-04-15 买打印纸 未分类 - 120 57569.5""",
    "2026-05": """
        001 2026-05-08 收果园承包费 未分类 2600 - 60169.5
        002 2026-05-19 清运垃圾 未分类 - 900 59269.5""",
    "2026-06": """
        001 2026-06-08 镇拨运转经费 未分类 15000 - 74269.5
        002 2026-06-21 银行结息 未分类 34.75 - 74304.25
        003 2026-06-25 修机耕道 未分类 - 4800 69504.25""",
    "2026-07": """
        001 2026-07-02 收摊位费 未分类 700 - 70204.25
        002 2026-07-09 订报刊 未分类 - 360 69844.25
        003 2026-07-22 防汛沙袋 未分类 - 540 69304.25""",
    "2026-08": """
        001 2026-08-03 收晒场租金 未分类 1010 - 70314.25
        002 2026-08-14 买扫帚 未分类 - 260 70054.25""",
    "2026-09": """
        001 2026-09-01 上月结转 上月结转 - - 70054.25
        002 2026-09-08 收农机作业费 未分类 1800 - 71854.25
        003 2026-09-20 换水泵 未分类 - 2300 69554.25""",
}
TABLES = {
    ("xi", "finance", "2026-10"): """
        日期 摘要 类别 收入 支出 结余
        2026-10-01 上月结转 上月结转 - - 69554.25
        2026-10-09 收仓库租金 租赁收入 3000 - 72554.25
        2026-10-26 修路灯 维修养护 - 640 71914.25""",
    ("bei", "finance", "2026Q3"): """
        日期 摘要 类别 收入 支出 结余
        2026-07-01 上月结转 上月结转 - - 30000
        2026-07-06 收茶园承包费 发包收入 7000 - 37000
        2026-07-20 信用社放款 贷款 20000 - 57000
        2026-08-11 清运垃圾 环卫费 - 650 56350
        2026-08-25 茶山除草 茶山管护 - 1400 54950
        2026-09-18 还信用社本金 贷款 - 5000 49950""",
    ("bei", "finance_summary", "2026Q2"): """
        类别 项目 金额
        收入 茶园承包费 6400
        收入 合计 6400
        支出 办公费 380
        支出 修桥 2100
        支出 合计 2480""",
    ("bei", "subsidy_totals", "2026Q2"): """
        补贴项目 户数 金额
        耕地地力保护补贴 86 41800
        农机购置补贴 12 9600""",
    ("bei", "subsidy", "2026Q3"): """
        编号 组 户主 数量 单位 标准 金额
        001 一组 田某甲 5.125 亩 110 563.75
        002 二组 冉某乙 3 亩 110 330""",
}


@pytest.fixture(scope="module")
def county(tmp_path_factory: pytest.TempPathFactory) -> CountyRecords:
    return open_county(unpack_county("0f269dcc", tmp_path_factory.mktemp("saved")).root)


@pytest.mark.parametrize("period", UNCATEGORISED)
def test_an_uncategorised_ledger_has_its_entries_in_every_layout(county: CountyRecords, period: str):
    table = county.table("finance", village="xi", period=period)

    assert lines(table, LEDGER) == stripped(UNCATEGORISED[period])
    # May's ledger has a column of handlers, which is left off the site.
    assert [finding.code for finding in table.findings] == (["extra-unshown"] if period == "2026-05" else [])


@pytest.mark.parametrize(("village", "item", "period"), TABLES)
def test_a_table_has_its_rows_as_written(county: CountyRecords, village: str, item: str, period: str):
    names, *rows = stripped(TABLES[village, item, period])

    table = county.table(item, village=village, period=period)

    assert lines(table, names) == rows
    assert table.findings == ()


def test_markdown_rules_have_their_title_date_preamble_chapters_and_points(county: CountyRecords):
    table = county.table("village_rules", village="bei", period="2026")

    assert lines(table, "名称 通过日期") == ["北坡村村规民约 2026-06-08"]
    assert lines(table, "序言") == ["2026年6月8日村民会议通过\n为把村里的事办好，订立本约。"]
    # Only the first article of a chapter carries the chapter's name.
    assert [(row["章"], row["条"], row["内容"]) for row in table.parts["条款"]] == [
        ("第一章 总则", 1, "本约由全体村民商定。"),
        ("第二章 环境卫生", 2, "门前的路各家自己扫。"),
        (None, 3, "养狗的人家要做到：\n· 出门拴绳；\n· 每年打疫苗。"),
    ]


@pytest.mark.parametrize(
    ("village", "title", "articles"),
    [
        ("xi", "溪口村村规民约", ["1 红白喜事从简。", "2 不往溪里倒垃圾。"]),
        ("nan", "南湾村村规民约", ["1 灌溉用水按组轮流。", "2 不在田里烧秸秆。"]),
    ],
    ids=["numbered list", "plain text"],
)
def test_short_rules_have_their_title_and_articles(
    county: CountyRecords, village: str, title: str, articles: list[str]
):
    table = county.table("village_rules", village=village, period="2026")

    assert lines(table, "名称") == [title]
    assert lines(table.parts["条款"], "条 内容") == articles


def test_a_csv_tally_has_both_rounds(county: CountyRecords):
    table = county.table("election", village="bei", period="2026-09-20")

    assert lines(table.parts["投票"], "轮次 投票日 参加投票") == [
        "首次投票 2026-09-20 702",
        "另行选举 2026-09-27 680",
    ]
    assert lines(table.parts["候选人"], "轮次 职务 姓名 得票 结果") == [
        "首次投票 主任 向某丙 340 未当选",
        "首次投票 主任 覃某丁 322 未当选",
        "另行选举 主任 向某丙 380 当选",
        "另行选举 主任 覃某丁 291 未当选",
    ]


def test_a_csv_tally_without_results_has_its_turnout_and_no_winner(county: CountyRecords):
    table = county.table("election", village="xi", period="2026-04-18")

    # The date appears only in the file's name, which gives the period and fills no field.
    assert lines(table, "选举日") == ["-"]
    assert lines(table.parts["投票"], "登记选民 参加投票") == ["812 610"]
    assert lines(table.parts["候选人"], "职务 姓名 得票 结果") == [
        "主任 周某甲 412 -",
        "主任 吴某乙 188 -",
        "委员 郑某戊 455 -",
    ]
