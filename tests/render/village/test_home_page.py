"""Home pages: the money, what is new, what is owed, whom to call."""

from __future__ import annotations

from datetime import date

import pytest

from generator.render.parts.number_text import day
from generator.render.village.disclosure_lines import (
    missing_disclosures,
    overdue_lines,
    recent_records,
)
from generator.render.village.home_days import home_days
from generator.render.village.home_money import (
    balance_sum,
    home_money,
    left_out_periods,
)
from generator.render.village.home_subjects import home_subjects
from tests.support.pages.drawing import SmallCounty, ledger, page_at
from tests.support.pages.parsing import Parsed

NOTICE = """标题: 修渠报名
日期: "2026-09-01"
发布: 柳河村村民委员会
截止日: "2026-09-20"
正文: 愿意出工的到村委会报名。
"""


def test_the_home_page_has_the_four_subjects_then_the_days(sites):
    text = Parsed(page_at(sites["qingshi"], "").content).text
    phrases = (
        "66.9 万元",
        "669,029.07 元",
        "13.8 万元",
        "名单公示到10月29日",
        "甲氏青松当选主任",
        "2026年版，共12条",
        "发分红",
    )
    places = [text.index(words) for words in phrases]

    assert places == sorted(places)


def test_a_community_has_no_village_rules_and_no_village_cadres(sites):
    for url, word, local_word in (("", "村规民约", "居民公约"), ("cadre_pay/", "村组干部", "社区干部")):
        text = page_at(sites["hexin"], url).content
        assert local_word in text
        assert word not in text
        assert word in page_at(sites["qingshi"], url).content


def test_an_office_s_home_page_is_headed_by_its_name(sites):
    assert Parsed(page_at(sites["county"], "").content).texts("h1") == ["示范县"]
    assert Parsed(page_at(sites["qingxi"], "").content).texts("h1") == ["清溪镇"]


def test_the_days_that_matter_come_first_in_their_order_then_what_is_overdue(books):
    days = [(entry.line.note, entry.line.title) for entry in home_days(books["qingshi"])]
    *_earlier, overdue = overdue_lines(books["zhuyuan"])

    assert days == [
        ("10月25日起", "发分红，每份 50 元"),
        ("10月26日截止", "村口 3 号门面公开招租"),
        ("10月29日截止", "核对高龄津贴名单"),
        ("10月30日截止", "核对低保特困救助公示名单"),
    ]
    assert (overdue.note, overdue.title) == ("", "2026年第三季度 财务收支报表")


def test_the_latest_posting_comes_first(books):
    lines = recent_records(books["qingshi"])

    posted = [
        obligation.publication.posted_from
        for obligation in books["qingshi"].checked_village.obligations
        if obligation.resource is not None
        and obligation.publication is not None
        and obligation.publication.posted_from
    ]
    newest = sorted(posted, reverse=True)[:5]
    assert [line.note.partition("张贴")[0] for line in lines] == [day(entry) for entry in newest]


def test_an_overdue_record_is_shown_with_its_day_and_a_link(books):
    lines = missing_disclosures(books["zhuyuan"])

    assert [(line.title, line.note, line.chip.text, line.url) for line in lines] == [
        ("2026年9月 财务收支", "应在2026年10月15日前公开", "逾期", "zhuyuan/finance/"),
        ("2026年第三季度 财务收支报表", "应在2026年10月15日前公开", "逾期", "zhuyuan/finance_summary/"),
    ]


def test_one_knows_whom_to_call(sites):
    home = Parsed(page_at(sites["qingshi"], "").content)

    assert "tel:00010010001" in home.values("href")
    assert "青石村村务监督委员会" in home.text


def test_an_account_that_is_overdue_is_reported_beside_the_money(books):
    assert "2026年9月还没有公开，本页未计入" in left_out_periods(books["zhuyuan"])


@pytest.mark.parametrize(("today", "hint"), [(13, "当天截止"), (14, "周日截止")])
def test_a_date_is_called_by_its_weekday_only_within_a_week(county: SmallCounty, today, hint):
    county.put("notice/2026-09-01.yaml", NOTICE)

    assert [entry.hint for entry in home_days(county.book(date(2026, 9, today)))] == [hint]


def test_an_overdue_month_is_mentioned_once_beside_the_balance(sites):
    text = Parsed(page_at(sites["zhuyuan"], "").content).text

    assert text.partition("补贴")[0].count("还没有公开") == 1
    assert "逾期" in text


def test_the_cards_add_the_largest_subsidy_the_votes_and_the_new_articles(books):
    _money, *others = home_subjects(books["qingshi"], None)

    assert [card.rows[0].figure for card in others] == ["69,811.50 元", "421 票", "5 条"]


def test_the_sum_beside_the_balance_adds_up_with_one_line_for_loans(county: SmallCounty):
    rows = ("2,借款,村委会,银行,借入款,500.00,,1500.00", "6,购纸,村委会,银行,办公费,,30.00,1470.00")
    county.put("finance/2026-09.csv", ledger("1,期初,村委会,银行,期初,,,1000.00", *rows))
    village_data = county.book()

    lines = balance_sum(village_data, home_money(village_data, "finance"))

    assert [(line.sign, line.value) for line in lines] == [(0, 1000), (1, 0), (-1, 30), (1, 500), (0, 1470)]
