"""Whatever repeats a ledger's sums, or tells one record of several, says what the reader would miss."""

from __future__ import annotations

from generator.render.answers.village_answers import item_lead, village_answers
from tests.support.pages.answers import PLAN, answers
from tests.support.pages.drawing import SmallCounty


def test_an_earlier_dividend_tells_of_the_newer_plan(county: SmallCounty):
    county.put("distribution/2025.yaml", PLAN)
    county.put("distribution/2024.yaml", PLAN.replace("2025", "2024").replace("2026", "2025"))

    by_name = {answer.name: answer for answer in village_answers(county.book())}

    assert f"后来另有一份方案：{by_name['dividend'].sentence}" in by_name["dividend@2024"].remarks
    assert "另有一份" not in by_name["dividend"].in_short


def test_this_years_standard_names_that_of_the_next_year(county: SmallCounty):
    row = "B1,高龄津贴,80周岁以上,{},月,,民政局,80,,每月,,\n"
    head = "编号,项目,对象,标准,单位,文件,咨询,年龄起,年龄止,发放时间,怎样申请,带什么\n"
    county.put("subsidy_standard/2026.csv", head + row.format(50))
    assert not any("更新的" in answer.in_short for answer in answers(county, "subsidy_standard").values())

    county.put("subsidy_standard/2027.csv", head + row.format(60))

    standards = answers(county, "subsidy_standard").values()
    assert all("另有更新的「2027年 补贴标准」，这里说的不是它。" in answer.remarks for answer in standards)


def test_the_lead_on_one_list_names_the_other_lists_of_its_period(county: SmallCounty):
    for stem in ("2026Q2--farmland", "2026Q3--elderly"):
        county.put_private(
            f"subsidy/{stem}.csv", "编号,组,户主,数量,单位,标准,金额,备注\n001,一组,何甲生,3,月,50,150,\n"
        )
    assert "这一期另有" not in item_lead(county.book(), "subsidy").in_short

    county.put_private(
        "subsidy/2026Q3--farmland.csv",
        "编号,组,户主,数量,单位,标准,金额,备注\n001,一组,何甲生,3,亩,50,150,\n",
    )

    assert "这一期另有高龄津贴，未计入。" in item_lead(county.book(), "subsidy").remarks
