"""The files that 1522c920f published are still read as it read them; ``counties/make-6.sh`` has the files."""

from __future__ import annotations

import pytest

from generator.api import CountyRecords, open_county
from tests.support.git.released_counties import unpack_county
from tests.support.row_lines import lines, stripped

TABLES = {
    ("xi", "finance", "2026-08"): """
        日期 摘要 主体 账户 类别 收入 支出 结余
        2026-08-01 期初余额 村集体 银行 期初 - - 180254.25
        2026-08-05 收鱼塘承包费 村集体 银行 发包收入 1800 - 182054.25
        2026-08-12 修一组机耕道 村集体 银行 维修养护 - 52000 130054.25
        2026-08-27 修二组水渠 村集体 银行 维修养护 - 60000 70054.25""",
    ("xi", "finance", "2026-09"): """
        日期 凭证号 摘要 类别 收入 支出 结余
        2026-09-01 - 上月结转 上月结转 - - 70054.25
        2026-09-08 甲1 收农机作业费 经营收入 1800 - 71854.25
        2026-09-20 甲2 换水泵 维修养护 - 2300 69554.25""",
    ("bei", "finance", "2026-08"): """
        日期 摘要 类别 收入 支出 结余
        2026-08-01 上月结转 上月结转 - - 30000
        2026-08-06 信用社放款 贷款 20000 - 50000
        2026-08-11 清运垃圾 环卫费 - 650 49350
        2026-08-01 上月结转 上月结转 - - 1500
        2026-08-14 买扫帚 未分类 - 260 1240""",
    ("bei", "finance", "2026-09"): """
        日期 摘要 类别 收入 支出 结余
        2026-09-06 收茶园承包费 发包收入 7000 - 56350
        2026-09-09 收摊位费 未分类 700 - 1940""",
    # The release ignored 对方科目. That column now gives the categories, but only their standard names.
    ("nan", "finance", "2026-09"): """
        日期 摘要 类别 收入 支出 结余
        2026-09-01 上月结转 上月结转 - - 12000
        2026-09-10 收藕塘承包费 经营收入 4300 - 16300
        2026-09-15 收回垫款 内部往来 500 - 16800
        2026-09-24 买打印纸 管理费用-办公费 - 850 15950""",
    ("willow", "finance", "2026-09"): """
        日期 摘要 类别 收入 支出 结余
        2026-09-01 Opening balance 上月结转 - - 52000
        2026-09-08 Fish pond rent Rental income 8000 - 60000
        2026-09-12 Credit union Bank loan 5000 - 65000
        2026-09-20 Canal repair Repairs - 3200 61800
        2026-09-25 Printer paper Office costs - 120 61680""",
    ("xi", "water", "2026Q3"): """
        组 吨数
        一组 120
        二组 95""",
}
CANDIDATES = {
    ("xi", "2026-04-18"): """
        首次投票 主任 周某甲 412 当选
        首次投票 主任 吴某乙 188 未当选
        首次投票 委员 郑某戊 455 当选
        首次投票 委员 孙某己 140 未当选""",
    ("xi", "2026-09-20"): """
        首次投票 委员 钱某庚 276 未当选
        首次投票 委员 冯某辛 270 未当选
        另行选举 委员 钱某庚 301 当选
        另行选举 委员 冯某辛 214 未当选""",
    ("willow", "2026-09-20"): """
        首次投票 Chair Zhou Jia 421 当选
        首次投票 Chair Wu Yi 251 未当选""",
}
ARTICLES = {
    # The release kept a link's markup as text. The words and the address are still there.
    "xi": [
        "1 垃圾按分类办法（https://example.org/sorting）投放。",
        "2 建房先申请，表格见 https://example.org/forms。",
    ],
    "bei": ["1 门前的路各家自己扫。", "2 不在田里烧秸秆。", "3 红白喜事从简。"],
}


@pytest.fixture(scope="module")
def county(tmp_path_factory: pytest.TempPathFactory) -> CountyRecords:
    return open_county(unpack_county("1522c920f", tmp_path_factory.mktemp("saved")).root)


@pytest.mark.parametrize(("village", "item", "period"), TABLES)
def test_a_period_has_its_rows_as_written(county: CountyRecords, village: str, item: str, period: str):
    names, *rows = stripped(TABLES[village, item, period])

    tables = county.tables(item, village=village, period=period)

    assert [line for table in tables for line in lines(table, names)] == rows


@pytest.mark.parametrize(("village", "period"), CANDIDATES)
def test_an_election_has_its_candidates(county: CountyRecords, village: str, period: str):
    table = county.table("election", village=village, period=period)

    assert lines(table.parts["候选人"], "轮次 职务 姓名 得票 结果") == stripped(CANDIDATES[village, period])


def test_a_by_election_has_its_type_and_the_ballots_of_both_rounds(county: CountyRecords):
    table = county.table("election", village="xi", period="2026-09-20")

    assert lines(table, "类型") == ["补选"]
    assert lines(table.parts["投票"], "登记选民 参加投票 收回选票 有效票 废票") == [
        "815 560 558 550 8",
        "815 530 529 520 9",
    ]


@pytest.mark.parametrize("village", ARTICLES, ids=["with links", "without numbers"])
def test_rules_have_their_articles(county: CountyRecords, village: str):
    table = county.table("village_rules", village=village, period="2026")

    assert lines(table.parts["条款"], "条 内容") == ARTICLES[village]
