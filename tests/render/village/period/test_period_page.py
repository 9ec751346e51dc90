"""Period pages: one table or document, whole and with its proof."""

from __future__ import annotations

from datetime import date

import pytest

from generator.core.git.queries import LastCommit, LastCommits
from tests.support.pages.drawing import SmallCounty, ledger, page_at
from tests.support.pages.parsing import Parsed

BAD_BALANCE = ledger(
    "1,期初,村委会,银行,期初,,,1000.00",
    "6,购纸,村委会,银行,办公费,,30.50,969.49",
    "7,收租金,村委会,银行,租赁收入,77.77,,1047.26",
)


def page(sites, village: str, url: str) -> Parsed:
    return Parsed(page_at(sites[village], url).content)


def test_each_entity_s_equation_stands_beneath_the_answer(sites):
    html = page_at(sites["qingshi"], "finance/2026-09/").content

    sums = ["".join(text.split()) for text in Parsed(html).texts("dl")]
    assert "村委会：月初有44,242.78元收入12,914.53元支出12,879.10元月底有44,278.21元" in sums
    assert html.index("data-answer") < html.index("村委会：") < html.index('<table class="rows')


def test_a_correction_stands_in_the_open_with_its_reason(sites):
    parsed = page(sites, "qingshi", "finance/2026-05/")

    assert "#corrections" in parsed.values("href")
    assert "原因：5 月 11 日办公用品原写 380.00 元，更正为 308.00 元；票据录入错误" in parsed.text


def test_an_unregistered_record_is_marked_as_such(sites):
    assert "没有登记审核和张贴。" in page(sites, "qingshi", "village_rules/2021/").text
    assert "未登记张贴" not in page(sites, "qingshi", "village_rules/2021/").text


def test_a_held_back_table_shows_only_its_version_and_its_errors(county: SmallCounty):
    path = "content/yunxi/liuhe/finance/2026-09.csv"
    county.put("finance/2026-09.csv", BAD_BALANCE)
    versions = LastCommits("f", {path: LastCommit("0a1b2c3", date(2026, 10, 9))}, frozenset())
    parsed = Parsed(page_at(county.site(versions=versions), "finance/2026-09/").content)

    assert parsed.texts("h1") == ["2026年9月 财务收支"]
    assert parsed.texts("b") == ["本表有 1 处待更正，更正前不公布这张表"]
    assert "扣下的版本：0a1b2c3，自2026年10月9日起" in parsed.text
    assert parsed.texts("li")[0].startswith("第 3 行 「结余」：")
    assert parsed.texts("table") == []
    assert parsed.texts("svg") == []
    assert "969.49" in parsed.texts("li")[0]
    assert "77.77" not in parsed.text
    assert "47.26" not in parsed.text
    assert "租金" not in parsed.text
    assert [href for href in parsed.values("href") if href.endswith(".csv")] == []


def test_neighbouring_periods_of_one_scheme_are_linked(sites):
    parsed = page(sites, "qingshi", "subsidy/2026Q2--elderly/")

    assert {f"../../../qingshi/subsidy/{stem}--elderly/" for stem in ("2026Q1", "2026Q3")} <= set(
        parsed.values("href")
    )
    assert "2026年第一季度 耕地地力保护补贴" not in parsed.text


def test_the_second_record_of_an_item_links_to_the_first(county: SmallCounty):
    opening = ledger("1,期初,村委会,银行,期初,,,1000.00")
    county.put("finance/2026-08.csv", opening.replace("2026-09", "2026-08"))
    county.put("finance/2026-09.csv", opening)

    parsed = Parsed(page_at(county.site(), "finance/2026-09/").content)

    assert "../../../liuhe/finance/2026-08/" in parsed.values("href")


def test_a_document_is_called_by_its_own_name(sites):
    parsed = page(sites, "qingshi", "notice/2026-08-03--water/")

    assert parsed.texts("h1") == ["三组蓄水池清淤停水通知"]
    assert "2026年8月3日 · 通知公告" in parsed.text
    assert "8 月 5 日 7:00 至 18:00，三组蓄水池清淤，三组、四组停水，请提前备水。" in parsed.texts("p")


def test_a_rule_that_was_replaced_says_so_and_the_one_in_force_does_not(sites):
    old, new = (page(sites, "qingshi", f"village_rules/{year}/") for year in (2021, 2026))

    assert "已停用，请看2026年版" in old.text
    assert "已停用" not in new.text


def test_a_rule_book_has_its_articles_and_the_steps_of_its_making(sites):
    parsed = page(sites, "qingshi", "village_rules/2026/")

    assert parsed.texts("h2")[:2] == ["第一条 有事好商量", "第二条 看得懂的账"]
    steps = " ".join(text.split()[0] for text in parsed.texts("li"))
    assert "征集民意 拟定草案 提请审核 审议表决 备案公布" in steps


@pytest.mark.parametrize(
    ("url", "expected"),
    [
        ("qingshi/2026-04-18", "2026年换届，4人当选：主任甲氏青松，副主任丙氏秋兰，委员戊氏冬梅、己氏秧田。"),
        (
            "qingshi/2026-04-18",
            "委员应选2人4月18日首次投票至少要352票戊氏冬梅当选436票己氏秧田进入另行选举338票",
        ),
        ("qingshi/2026-04-18", "5月9日另行选举至少要217票己氏秧田当选342票庚氏竹林未当选281票"),
        ("qingshi/2026-04-18", "参加投票702人655人其中委托35人28人参选率86.45%80.67%"),
        ("hexin/2026-05-30", "居民代表38人参加投票33人"),
        ("hexin/2026-05-30", "投票人数要超过三分之二，已经达到。"),
        ("hexin/2026-05-30", "任期到2027年6月30日"),
        ("shiqiao/2026-09-05", "看换届结果"),
        ("zhuyuan/2026-07-11", "2026年7月11日投票，罢免委员未通过。"),
        ("zhuyuan/2026-07-11", "罢免委员午氏山月罢免未通过，本人继续任职至少要156票"),
        ("zhuyuan/2026-07-11", "96人，有权联名的402人；法律要求五分之一以上，已经达到。"),
    ],
)
def test_an_election_says_who_won_what_it_took_and_who_voted(sites, url: str, expected: str):
    village, period = url.split("/")

    assert expected in "".join(page(sites, village, f"election/{period}/").texts("section")).replace(" ", "")


def test_an_election_leaves_out_columns_that_nobody_counted(sites):
    heads = page(sites, "hexin", "election/2026-05-30/").texts("th")

    assert "委托投票（人）" in heads
    assert "流动票箱（人）" not in heads


def test_the_plan_stands_beside_the_outcome(sites):
    chart = next(
        text
        for text in page(sites, "qingshi", "projects/2026/").texts("section")
        if "蓄水池新建 预算" in text
    )

    assert chart.startswith("二组蓄水池新建 预算76,000.00 二组蓄水池新建 已付69,400.00")
    assert "四组人饮管网改造 预算65,000.00 四组人饮管网改造 已付59,700.00" in chart


def test_the_chart_of_a_long_plan_draws_its_totals(sites):
    sections = page(sites, "qingshi", "finance_plan/2026/").texts("section")
    _table, chart = (text for text in sections if "现计划" in text)

    assert "村集体 支出 现计划402,000.00 村集体 支出 已完成308,078.00" in " ".join(chart.split())
    assert "环境卫生" not in chart


def test_days_are_not_compared_as_if_they_were_money(sites):
    assert 'class="bar"' not in page_at(sites["qingshi"], "service_hall/2026/").content
