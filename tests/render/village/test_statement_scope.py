"""What holds for one group, one day or some months is not told as if it held for all."""

from __future__ import annotations

from datetime import date

import pytest
import yaml

from generator.render.answers.village_answers import item_answers
from generator.render.village.entitlement.calculator import calculator_of, current_standards
from generator.render.village.home_days import home_days
from tests.support.pages.answers import PLAN, answers, put
from tests.support.pages.drawing import LEDGER, SmallCounty


def plan(county: SmallCounty, stem: str, title: str, entity: str, *groups: str) -> None:
    cells = yaml.safe_load(PLAN) | {"名称": title, "主体": entity}
    if groups:
        cells["各组分配"] = [{"组": groups[0], "份额": cells["份额总数"], "金额": cells["成员分配"]}]
    county.put(f"distribution/{stem}.yaml", yaml.safe_dump(cells, allow_unicode=True))


@pytest.mark.parametrize(
    ("title", "entity", "groups", "name"),
    [
        ("二组分配方案", "组级集体", ["二组"], "二组分配方案"),
        ("分配方案", "组级集体", ["二组"], "二组"),
        ("分配方案", "村集体", ["二组"], "二组"),
        ("上湾分配方案", "组级集体", [], "组级集体，上湾分配方案"),
    ],
)
def test_a_village_s_only_plan_says_whose_it_is(county: SmallCounty, title, entity, groups, name):
    plan(county, "2025", title, entity, *groups)
    book = county.book()

    (card,) = calculator_of(book, *current_standards(book)).cards

    assert home_days(book)[0].line.title == f"发分红，每份 50 元（{name}）"
    assert {answer.span for answer in item_answers(book, "distribution")} == {f"2025年（{name}）"}
    assert card.title.endswith(f"{name}）")
    assert card.title.count("集体") == 1


def test_a_plan_that_is_titled_as_the_village_s_is_not_named_after_its_only_row(county: SmallCounty):
    plan(county, "2025", f"{county.book().village.name}分配方案", "村集体", "一组")

    assert {answer.span for answer in item_answers(county.book(), "distribution")} == {"2025年"}


def test_the_plans_of_two_groups_answer_under_their_own_names(county: SmallCounty):
    plan(county, "2025--a", "三组分配方案", "组级集体", "三组")
    plan(county, "2025--b", "一组分配方案", "组级集体", "一组")

    spans = {answer.span for answer in item_answers(county.book(), "distribution")}

    assert spans == {"2025年（三组分配方案）", "2025年（一组分配方案）"}


@pytest.mark.parametrize(("entity", "is_said"), [("组级集体", True), ("村集体", False)])
def test_tables_of_groups_alone_do_not_pass_for_the_village_s(county: SmallCounty, entity, is_said):
    county.put("finance/2026-09.csv", LEDGER + f"001,2026-09-01,,期初,{entity},银行,期初,,,900,\n")
    put(county, "debts/2026Q3", f"Z1,{entity},借款,信用社,修渠,500,0,0,500,,")

    for item in ("finance", "debts"):
        assert ("只有小组的" in item_answers(county.book(), item)[0].in_short) == is_said


def notice(county: SmallCounty, text: str, title: str = "认证") -> None:
    cells = f"标题: {title}\n日期: '2026-10-18'\n发布: 村委会\n正文: {text}。\n截止日: '2026-10-29'\n"
    county.put("notice/2026-10-18.yaml", cells)


@pytest.mark.parametrize(
    "text",
    [
        "10月29日下午5点以前办完",
        "办理时间到10月29日为止",
        "10月20日至29日办理",
        "10月20日—10月29日办理",
        "截止时间：10月29日",
        "最迟29日办理",
        "请尽快办理",
    ],
)
def test_a_deadline_stays_one_if_the_text_bears_it_out_or_is_silent(county: SmallCounty, text: str):
    notice(county, text)

    assert home_days(county.book(date(2026, 10, 20)))[0].line.note == "10月29日截止"


@pytest.mark.parametrize(
    ("paid", "unpaid", "has_year"),
    [
        (["2026Q3"], [], False),
        (["2026Q2", "2026Q3"], [], False),
        (["2026Q1", "2026Q2", "2026Q3"], [], True),
        (["2026Q1", "2026Q2", "2026Q3"], ["2025Q4"], False),
        (["2025Q3", "2025Q4", "2026Q1"], [], True),
    ],
)
def test_a_year_s_pay_needs_most_of_a_year_paid_without_a_gap(county: SmallCounty, paid, unpaid, has_year):
    for periods, post in ((paid, "护林员"), (unpaid, "会计")):
        for period in periods:
            put(county, f"cadre_pay/{period}", f"1,村委会,{post},2,800,月,3,4800,,")

    sentence = answers(county, "cadre_pay")["post/护林员"].with_details

    assert ("一年是 9,600" in sentence) == has_year
    assert "共领 4,800 元" in sentence
