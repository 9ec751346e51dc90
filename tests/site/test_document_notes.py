"""What a document remarks in its own words stands beside its figure, wherever that is told."""

from __future__ import annotations

import re
from datetime import date

import pytest

from generator._internal.site.answers.village_answers import page_lead
from generator._internal.site.village.home_days import home_days
from tests.support.pages.answers import PLAN, answers
from tests.support.pages.drawing import SmallCounty, page_at
from tests.support.pages.parsing import Parsed

KEPT_BACK = "每股50元，其中30元留作下年卫生费，实发20元"
OF_MONEY = [KEPT_BACK, "60周岁以上老人每人另加100元", "未交卫生费的，从分红中扣除", "新迁入的算半股"]
UNQUOTED = ["张建国家的50元由其子代领", "每股50元，" + "各组按名册逐户核对以后再发，" * 4 + "实发20元"]


def plan(county: SmallCounty, words: str) -> SmallCounty:
    county.put("distribution/2025.yaml", re.sub("(?m)^说明: .*", f"说明: {words}。", PLAN))
    return county


def home_line(county: SmallCounty) -> str:
    [line] = (one.line.title for one in home_days(county.book()) if "发分红" in one.line.title)
    return line


@pytest.mark.parametrize("words", [*OF_MONEY, "外嫁的不参加"])
def test_every_answer_of_a_document_quotes_its_short_remark_once(county: SmallCounty, words: str):
    said = answers(plan(county, words), "distribution")

    assert said["dividend"].note == f"说明里写着「{words}」。"
    assert [one.in_short.count(words) for one in said.values()] == [1, 1, 1]


@pytest.mark.parametrize("words", UNQUOTED)
def test_a_long_remark_or_one_with_a_name_is_only_pointed_to(county: SmallCounty, words: str):
    assert answers(plan(county, words), "distribution")["dividend"].note == "另有说明，请看原文。"
    assert home_line(county) == "发分红，每份 50 元（有说明）"


def test_a_remark_that_says_none_is_not_passed_on(county: SmallCounty):
    assert answers(plan(county, "无"), "distribution")["dividend"].note == ""
    assert home_line(county) == "发分红，每份 50 元"


@pytest.mark.parametrize("words", OF_MONEY)
def test_the_home_line_quotes_a_remark_with_a_figure_or_on_money(county: SmallCounty, words: str):
    assert home_line(plan(county, words)) == f"发分红，每份 50 元（说明里写着「{words}」）"


def test_the_home_line_points_to_any_other_remark(county: SmallCounty):
    assert home_line(plan(county, "外嫁的不参加")) == "发分红，每份 50 元（有说明）"


def test_the_plan_s_own_card_has_the_remark_too(county: SmallCounty):
    book = plan(county, KEPT_BACK).book()

    assert KEPT_BACK in page_lead(book, book.items["distribution"][0]).in_short


@pytest.mark.parametrize("url", ["entitlement/", "distribution/", "distribution/2025/"])
def test_a_calculated_dividend_has_its_day_and_the_remark(county: SmallCounty, url: str):
    page = Parsed(page_at(plan(county, KEPT_BACK).site(date(2026, 10, 20)), url).content)

    assert page.values("data-terms") == [f"从 2026 年 10 月 25 日起发放。说明里写着「{KEPT_BACK}」。"]
