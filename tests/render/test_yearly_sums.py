"""A year's sum that follows one period's names says what else it holds."""

from __future__ import annotations

from tests.support.pages.answers import answers
from tests.support.pages.drawing import SmallCounty

HEAD = "编号,主体,岗位,人数,标准,计算单位,数量,发放金额,标准依据,备注\n"
CLERK = "B01,村委会,文书,1,1500.00,月,3,4500.00,,\n"


def pay(county: SmallCounty, earlier: str):
    county.put("cadre_pay/2026Q1.csv", HEAD + CLERK + earlier)
    county.put("cadre_pay/2026Q2.csv", HEAD + CLERK)
    return answers(county, "cadre_pay")


def test_a_year_s_sum_names_nothing_that_it_does_not_count(county: SmallCounty):
    by_name = pay(county, "B02,村委会,清沟误工,1,100.00,工,3,300.00,,\n")

    assert by_name["salaries"].with_details.endswith("共发 9,000 元。")
