"""What a later meeting, notice or table says, or an earlier one still holds, is told beside an answer."""

from __future__ import annotations

import json

import pytest

from generator._internal.site.answers.village_answers import resource_answers
from generator._internal.site.entitlement.calculator import calculator_of
from generator._internal.site.search.answer_index import answers_file
from generator._internal.site.village.home_page import week_lines
from tests.support.pages.answers import PLAN, answers
from tests.support.pages.drawing import SmallCounty

DOUBT = "可能改了或取消了"


def later(county: SmallCounty, item: str, day: str, title: str, text: str, more: str = "") -> None:
    forms = {
        "notice": "标题: {1}\n日期: '{0}'\n发布: 村委会\n正文: {2}\n",
        "meeting": "议题: {1}\n类别: 其他\n会议日: '{0}'\n公布日: '{0}'\n主持: 主任\n决议: {2}\n表决:\n"
        "  - {{会议: 村民代表会议, 日期: '{0}', 应到: '40', 实到: '36', 同意: '30', 反对: '6', 弃权: '0'}}\n",
    }
    county.put(f"{item}/{day}.yaml", forms[item].format(day, title, text) + more)


@pytest.mark.parametrize(
    ("item", "day", "title", "text"),
    [
        ("meeting", "2026-09-20", "取消今年分红", "全部用于修桥。"),
        ("meeting", "2026-09-20", "资金使用", "原定10月25日发给各户的钱今年不发了。"),
        ("meeting", "2026-04-20", "年中事项", "收益分配方案不再执行。"),
        ("notice", "2026-09-20", "关于股金的通知", "每股改为 20 元。"),
        ("notice", "2026-05-20", "告知", "分红推迟到明年。"),
    ],
)
def test_a_dividend_names_what_may_have_cancelled_it_wherever_it_is_announced(
    county: SmallCounty, item: str, day: str, title: str, text: str
):
    county.put("distribution/2025.yaml", PLAN)
    later(county, item, day, title, text)
    book = county.book()
    [plan] = book.items["distribution"]

    said, [card] = resource_answers(book, plan)[0], calculator_of(book, plan).cards
    named, dividend = (line.title for line in week_lines(book) if line.day)
    found = next(one for one in json.loads(answers_file(book).content) if one["url"] == "distribution/2025/")

    assert DOUBT in said.heading and f"「{title}」，{DOUBT}" in said.remarks[0]
    assert f"「{title}」，{DOUBT}" in card.warning
    assert named == (title if item == "notice" else f"讨论「{title}」") and DOUBT in dividend
    assert found["later"][0][3] == f"{item}/{day}/"


def test_a_notice_without_a_word_of_change_does_not_suggest_that_a_dividend_is_cancelled(county: SmallCounty):
    county.put("distribution/2025.yaml", PLAN)
    later(county, "notice", "2026-10-12", "领股金", "请带身份证。")

    assert answers(county, "distribution")["dividend"].heading.endswith("（可能有变）")


def test_a_dividend_counts_the_later_records_that_say_nothing_of_it(county: SmallCounty):
    county.put("distribution/2025.yaml", PLAN)
    later(county, "meeting", "2026-03-21", "通过分红方案", "同意。")
    later(county, "meeting", "2026-09-20", "修桥", "钱都拿去修桥。")
    later(county, "notice", "2026-09-21", "停水", "10月25日停水。")
    book = county.book()

    said = answers(county, "distribution")["dividend"]
    [card] = calculator_of(book, *book.items["distribution"]).cards

    assert all("后来的 1 份会议记录、1 份通知" in text for text in (said.in_short, card.note))
    assert DOUBT not in repr((said, card, week_lines(book)))


@pytest.mark.parametrize(
    ("day", "text", "is_marked"),
    [
        ("10-02", "门面不招租了。", True),
        ("10-02", "原定10月25日的事取消。", True),
        ("10-02", "修桥。", False),
    ],
)
def test_a_meeting_may_overtake_the_deadline_of_a_notice(
    county: SmallCounty, day: str, text: str, is_marked: bool
):
    later(county, "notice", "2026-10-01", "门面招租", "请来报价。", "截止日: '2026-10-25'\n")
    later(county, "meeting", f"2026-{day}", "年中事项", text)

    assert (
        f"门面招租（后来又开过会，{DOUBT}）" in [one.title for one in week_lines(county.book())]
    ) == is_marked
