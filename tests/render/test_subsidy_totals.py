"""A total of subsidies names the lists that it leaves out, and adds no payment twice."""

from __future__ import annotations

import pytest

from generator.render.answers.village_answers import item_lead, period_lead
from generator.render.readings.main_figures import main_figures
from generator.render.village.payment_lists import subsidy_statement
from tests.support.pages.drawing import SmallCounty
from tests.support.pages.posted_list import POSTED

HEAD = "编号,组,户主,数量,单位,标准,金额,备注\n"
MAY_BE_INCLUDED = "汇总表里可能已经包含，所以没有再加：耕地地力保护补贴（700元）。"
DIFFERENCE = "高龄津贴：2026年第三季度的汇总表写的是900元，2026年第三季度的名单加起来是800元，两边对不上。"


def pay(county: SmallCounty, lists: dict[str, int], tables: dict[str, dict[str, object]]) -> SmallCounty:
    for stem, amount in lists.items():
        county.put_private(f"subsidy/{stem}.csv", f"{HEAD}001,一组,谭某卯,,,,{amount},\n")
    for stem, amounts in tables.items():
        rows = "".join(f"{name},6,{amount}\n" for name, amount in amounts.items())
        county.put(f"subsidy_totals/{stem}.csv", f"补贴项目,户数,金额\n{rows}")
    county.register(*(POSTED.replace("2026Q3--elderly", stem) for stem in lists))
    return county


@pytest.mark.parametrize(
    ("lists", "remarks"),
    [
        ({"2026Q3--elderly": 900}, []),
        ({"2026-07--elderly": 400, "2026-08--elderly": 500}, []),
        ({"2026Q1--farmland": 700}, []),
        ({"2026Q3--farmland": 700}, [MAY_BE_INCLUDED]),
        ({"2026--farmland": 700}, [MAY_BE_INCLUDED]),
        ({"2026Q3--elderly": 800}, [DIFFERENCE]),
    ],
)
def test_a_table_names_the_lists_of_its_period_that_it_does_not_confirm(county: SmallCounty, lists, remarks):
    lead = item_lead(
        pay(county, lists, {"2026Q3": {"高龄津贴": 900, "养蜂奖励": 50}}).book(), "subsidy_totals"
    )

    assert lead.value == 950
    assert [remark.replace(" ", "") for remark in lead.remarks] == remarks
    assert ("只算这张表" in lead.heading) is bool(remarks)


def test_a_list_is_extra_money_only_if_the_table_surely_has_other_schemes(county: SmallCounty):
    village = pay(county, {"2026Q3--farmland": 700}, {"2026Q3": {"高龄津贴": 900}}).book()

    (remark,) = item_lead(village, "subsidy_totals").remarks

    assert remark.replace(" ", "") == "不含耕地地力保护补贴（700元）。"


def test_a_difference_accompanies_the_list_and_the_year(county: SmallCounty):
    lists = {"2026Q3--elderly": 800, "2026Q1--farmland": 700}
    village = pay(county, lists, {"2026Q3": {"高龄津贴": 900}}).book()
    other, differing = village.items["subsidy"]

    for answer in (period_lead(village, differing), subsidy_statement(village)):
        assert DIFFERENCE in [remark.replace(" ", "") for remark in answer.remarks]
    assert not any("汇总表" in remark for remark in period_lead(village, other).remarks)


@pytest.mark.parametrize(
    ("lists", "tables", "headline"),
    [
        ({"2026Q3--elderly": 900, "2026Q1--farmland": 700, "2025Q4--elderly": 1}, {}, "2026年2项，1,600元"),
        # The list and the table's row are the same payment.
        ({"2026Q3--elderly": 900}, {"2026Q3": {"高龄津贴": 900, "养蜂奖励": 50}}, "2026年2项，950元"),
        ({"2026Q3--elderly": 900}, {"2026Q3": {"耕地地力保护补贴": 700}}, "2026年2项，1,600元"),
        ({}, {"2026Q1": {"养蜂奖励": 50}, "2026Q2": {"养鱼奖励": 60}}, "2026年2项，110元"),
        # A table may have the money of another record under its own name for the subsidy.
        ({"2026Q3--elderly": 900}, {"2026Q3": {"老人补助": 900}}, "老人补助，900元"),
        ({"2026Q3--elderly": 800}, {"2026Q3": {"老人补助": 900}}, "2026年的补贴"),
        ({}, {"2026Q1": {"养蜂奖励": 50}, "2026": {"蜂农奖励": 50}}, "2026年的补贴"),
        # The list and the table disagree.
        ({"2026Q3--elderly": 800}, {"2026Q3": {"高龄津贴": 900, "养蜂奖励": 50}}, "2026年2项"),
    ],
)
def test_a_year_is_added_up_only_if_nothing_can_count_twice(county: SmallCounty, lists, tables, headline):
    statement = subsidy_statement(pay(county, lists, tables).book())

    assert statement.headline.replace(" ", "") == headline


def test_a_list_that_a_table_may_include_is_named_on_the_home_page_as_on_the_table_s(county: SmallCounty):
    village = pay(county, {"2026--farmland": 700}, {"2026": {"种地补助": 700, "养蜂奖励": 50}}).book()

    statement = subsidy_statement(village)

    assert [line.label for line in statement.lines] == ["种地补助", "养蜂奖励"]
    assert [remark.replace(" ", "") for remark in statement.remarks] == [MAY_BE_INCLUDED]
    assert statement.remarks == item_lead(village, "subsidy_totals").remarks


@pytest.mark.parametrize(
    ("lists", "labels"),
    [
        ({"2026-07--elderly": 400, "2026-08--elderly": 500}, ["老人补助"]),
        ({"2026Q3--elderly": 900, "2026Q4--elderly": 950}, ["老人补助"]),
        ({"2026Q3--elderly": 300}, ["老人补助", "高龄津贴"]),
    ],
)
def test_lists_keep_their_line_unless_a_table_has_their_sum(county: SmallCounty, lists, labels):
    statement = subsidy_statement(pay(county, lists, {"2026Q3": {"老人补助": 900}}).book())

    assert [line.label for line in statement.lines] == labels


@pytest.mark.parametrize("stem", ["2026Q2", "2026Q1--fish"])
def test_a_year_names_a_table_that_is_held_back(county: SmallCounty, stem: str):
    pay(county, {}, {"2026Q1": {"养蜂奖励": 50}, stem: {"养鱼奖励": "很多"}})

    statement = subsidy_statement(county.book())

    assert statement.headline.replace(" ", "") == "养蜂奖励，50元"
    assert ["待更正" in remark for remark in statement.remarks] == [True]


ROUNDS = "scheme,round,households,amount\n"


@pytest.mark.parametrize(
    ("tables", "total"),
    [
        ({"2026Q3": ROUNDS + "Heating grant,1,4,2000\nHeating grant,2,3,1500\n"}, 3500),
        ({"2026Q3": "补贴项目,轮次,户数,金额\n取暖补贴,第一轮,4,2000\n取暖补贴,第二轮,3,1500\n"}, 3500),
        ({"2026Q3": ROUNDS + "Heating grant,1,4,2000\nHeating grant,2,4,1500\nTotal,,4,3500\n"}, 3500),
        ({"2026Q3": "Scheme: Heating\nround,households,amount\n1,4,2000\n2,3,1500\n"}, 3500),
        (
            {
                "2026-07-05": ROUNDS + "Heating grant,第一批,4,2000\n",
                "2026-08-05": ROUNDS + "Heating grant,Round 2,3,1500\n",
            },
            3500,
        ),
        (
            {
                "2026Q2": ROUNDS + "Heating grant,1,4,2000\n",
                "2026Q3": ROUNDS + "Heating grant,1,4,2000\nHeating grant,2,3,1500\n",
            },
            None,
        ),
    ],
    ids=[
        "one file",
        "Chinese",
        "households counted once",
        "scheme in the title",
        "two dates",
        "repeated round",
    ],
)
def test_the_money_of_rounds_is_added_up_once(county: SmallCounty, tables: dict[str, str], total: int | None):
    for stem, text in tables.items():
        county.put(f"subsidy/{stem}.csv", text)

    (line,) = subsidy_statement(county.book()).lines

    assert line.value == total


def test_the_households_of_rounds_are_not_added_up(county: SmallCounty):
    county.put("subsidy/2026Q3.csv", ROUNDS + "Heating grant,1,44,2000\nHeating grant,2,33,1500\n")
    village = county.book()

    figures = main_figures(village, village.items["subsidy_totals"][0])

    assert "3,500" in figures
    assert "77" not in figures


def test_the_home_page_adds_up_the_lists_of_one_scheme(county: SmallCounty):
    village = pay(county, {"2026-07--elderly": 2000, "2026-08--elderly": 1500}, {}).book()

    assert "3,500" in subsidy_statement(village).headline
