"""A question whose answer is in another list, an earlier quarter or other words."""

from __future__ import annotations

import json
from datetime import date

import pytest

from generator._internal.site.answers.remarks.later_documents import later_notes
from generator._internal.site.answers.remarks.later_notices import later_changes
from generator._internal.site.answers.village_answers import village_answers
from generator._internal.site.search.answer_index import answers_file
from tests.support.pages.answers import answers, put
from tests.support.pages.drawing import SmallCounty
from tests.support.pages.posted_list import LIST, POSTED

WELFARE = "编号,组,户主,类别,保障人数,数量,单位,标准,金额,起始年月\n"


def welfare(county: SmallCounty, *lists: tuple[str, str, int]) -> None:
    """Post lists, each given by its first day, its last day and its number of households."""
    for day, _last, count in lists:
        rows = (f"00{n},一组,赵某{'甲乙丙丁戊己'[n]},低保,2,1,月,420,420,2025-07\n" for n in range(count))
        county.put_private(f"welfare_list/{day}.csv", WELFARE + "".join(rows))
    county.register(
        *(f"welfare_list,{day},1,公开,会计,监委会,{day},{day},{last},公开栏," for day, last, _count in lists)
    )


def cards(book, way: str) -> list[dict]:
    return [one for one in json.loads(answers_file(book).content) if way in one["asked"]]


@pytest.mark.parametrize(
    ("first", "second", "told"), [(6, 1, {"2026-10-25": 6, "2026-10-29": 1}), (3, 6, {"2026-10-29": 6})]
)
def test_search_keeps_a_longer_list_on_display_beside_a_later_one(county: SmallCounty, first, second, told):
    welfare(county, ("2026-10-10", "2026-10-25", first), ("2026-10-14", "2026-10-29", second))

    found = {one["until"]: one["sentence"] for one in cards(county.book(), "低保有几户")}

    assert found.keys() == told.keys() and all(f"低保有 {n} 户" in found[last] for last, n in told.items())


@pytest.mark.parametrize(("count", "is_doubted"), [(1, True), (5, False)])
def test_a_list_much_shorter_than_an_earlier_one_has_no_main_figure(county: SmallCounty, count, is_doubted):
    welfare(county, ("2026-07-06", "2026-07-21", 6), ("2026-10-14", "2026-10-29", count))

    said = answers(county, "welfare_list")["dibao"]

    assert (said.value is None) == ("2026年7月6日的名单比这一份长得多" in said.in_short) == is_doubted


@pytest.mark.parametrize(("day", "until"), [(20, "2026-10-29"), (30, None)])
def test_a_year_s_subsidy_names_its_lists_and_gives_only_the_sum_on_display(county: SmallCounty, day, until):
    county.put_private("subsidy/2026Q2--elderly.csv", LIST.replace("50.00,150.00", "70.00,210.00"))
    county.put_private("subsidy/2026Q3--elderly.csv", LIST)
    county.register(POSTED)

    [card] = cards(county.book(date(2026, 10, day)), "2026年高龄津贴一共发了多少钱")

    assert "2026年第二季度、2026年第三季度" in card["sentence"] and "630" not in str(card)
    assert card.get("until") == until and ("450 元" in card["sentence"]) == bool(until)


def pay(county: SmallCounty, *quarters: list[str]) -> dict[str, str]:
    """Write the posts of each quarter, and return what search says to each question on one."""
    for number, posts in enumerate(quarters, 1):
        rows = (f"B{n},村委会,{post},1,{number}00,月,3,{3 * number}00,," for n, post in enumerate(posts))
        put(county, f"cadre_pay/2026Q{number}", *rows)
    return {one.asked[0]: one.in_short for one in village_answers(county.book()) if "post/" in one.name}


def test_a_post_of_earlier_quarters_is_told_from_the_last_and_not_made_into_a_year(county: SmallCounty):
    said = pay(county, ["文书", "护林员"], ["文书", "护林员"], ["文书"])["护林员拿多少钱？"]

    assert said.startswith("2026年第二季度，护林员每人每月 200 元。") and "一年是" not in said


@pytest.mark.parametrize(
    ("earlier", "later"), [("党支部书记", "村支书"), ("网格员", "村网格员"), ("村主任", "书记兼主任")]
)
def test_a_renamed_post_is_told_once_and_names_its_earlier_pay(county: SmallCounty, earlier, later):
    said = pay(county, [earlier], [later])

    assert list(said) == [f"{later}拿多少钱？"] and f"「{earlier}」300 元" in said[f"{later}拿多少钱？"]


def test_another_secretary_s_pay_is_not_named_as_the_secretary_s(county: SmallCounty):
    assert "名称相近" not in pay(county, ["村支书", "团支部书记", "副书记"])["村支书拿多少钱？"]


def notices(county: SmallCounty, first: str, second: str):
    for day, text in (("2026-10-10", first), ("2026-10-12", second)):
        title, body = text.split("：")
        form = f"标题: {title}\n日期: '{day}'\n发布: 村委会\n正文: {body}\n截止日: '2026-10-30'\n"
        county.put(f"notice/{day}.yaml", form)
    book = county.book()
    return book, book.items["notice"][0]


@pytest.mark.parametrize(
    ("first", "second", "is_linked"),
    [
        ("缴纳新农合：每人 420 元。", "医保缴费延期：延长到年底。", True),
        ("居民医保缴费：每人 420 元。", "告知：合作医疗提前截止。", True),
        ("缴纳新农合：每人 420 元。", "养老保险缴费延期：延长到年底。", False),
        ("种粮补助：到村部登记。", "告知：高龄补贴推迟。", False),
    ],
)
def test_a_later_notice_may_call_the_matter_by_another_name(county: SmallCounty, first, second, is_linked):
    assert bool(later_changes(*notices(county, first, second))) == is_linked


def test_notices_that_share_only_groups_and_days_are_not_alike(county: SmallCounty):
    first = "免费体检：11 月 5 日至 11 月 8 日到卫生室体检。一组 5 日，二组 6 日。"

    assert later_notes(*notices(county, first, "领取米油：10 月 29 日发一组，10 月 30 日发二组。")) == []
