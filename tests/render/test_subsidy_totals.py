"""A total of subsidies names the lists that it leaves out, and adds no payment twice."""

from __future__ import annotations

import pytest

from generator.render.readings.main_figures import main_figures
from generator.render.village.payment_lists import subsidy_statement
from tests.support.pages.drawing import SmallCounty
from tests.support.pages.posted_list import POSTED

HEAD = "编号,组,户主,数量,单位,标准,金额,备注\n"


def pay(county: SmallCounty, lists: dict[str, int], tables: dict[str, dict[str, object]]) -> SmallCounty:
    for stem, amount in lists.items():
        county.put_private(f"subsidy/{stem}.csv", f"{HEAD}001,一组,谭某卯,,,,{amount},\n")
    for stem, amounts in tables.items():
        rows = "".join(f"{name},6,{amount}\n" for name, amount in amounts.items())
        county.put(f"subsidy_totals/{stem}.csv", f"补贴项目,户数,金额\n{rows}")
    county.register(*(POSTED.replace("2026Q3--elderly", stem) for stem in lists))
    return county


@pytest.mark.parametrize(
    ("lists", "tables", "headline"),
    [
        ({"2026Q3--elderly": 900}, {"2026Q3": {"高龄津贴": 900, "养蜂奖励": 50}}, "2026年2项，950元"),
        ({"2026Q3--elderly": 900}, {"2026Q3": {"老人补助": 900}}, "老人补助，900元"),
        ({}, {"2026Q1": {"养蜂奖励": 50}, "2026": {"蜂农奖励": 50}}, "2026年的补贴"),
    ],
)
def test_a_year_is_added_up_only_if_nothing_can_count_twice(county: SmallCounty, lists, tables, headline):
    statement = subsidy_statement(pay(county, lists, tables).book())

    assert statement.headline.replace(" ", "") == headline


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
    ids=["two dates", "repeated round"],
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
