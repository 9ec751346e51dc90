"""Tables as villages keep them, about which a careless sentence would be false."""

from __future__ import annotations

from datetime import date

import pytest

from generator.core.config.county_config import load_config
from generator.render.answers.village_answers import item_answers
from tests.support.pages.answers import PLAN, answers, put, text_of
from tests.support.pages.drawing import LEDGER, SmallCounty, open_village, page_at


def test_the_average_of_unequal_groups_is_called_an_average(county: SmallCounty):
    plan = PLAN.replace('"9100.00", 每份: "50.00"', '"9282.00", 每份: "51.00"')
    county.put("distribution/2025.yaml", plan.replace('"8800.00", 每份: "50.00"', '"8618.00"'))

    dividend = answers(county, "distribution")["dividend"]

    assert "每份分 50 元（平均数，各组不一样）" in dividend.with_details
    assert "平均数" in dividend.heading
    assert "一组（每份 51 元）" in [line.label for line in dividend.lines]
    assert "发分红，每份50元（平均数，各组不一样）" in text_of(county.site(), "")


def test_a_group_s_plan_does_not_stand_for_the_village_s(county: SmallCounty):
    county.put("distribution/2025--a.yaml", PLAN.replace("主体: 村集体", "主体: 组级集体"))
    county.put("distribution/2025--b.yaml", PLAN)
    county.put("distribution/2025--c.yaml", PLAN.replace("主体: 村集体", "主体: 组级集体"))

    lead = item_answers(county.book(), "distribution")[0]

    assert lead.with_details.startswith("2025年（村集体）的收益")
    assert "这一期有 3 张表" in lead.in_short


def test_a_household_in_two_rows_is_not_two_households(county: SmallCounty):
    head = "编号,组,户主,类别,保障人数,数量,单位,标准,金额,起始年月\n"
    rows = "001,一组,赵某甲,临时救助,1,1,次,1000,1000,\n002,一组,赵某甲,临时救助,1,1,次,500,500,\n"
    county.put_private("welfare_list/2026-10-15--linshi.csv", head + rows)
    county.register(
        "welfare_list,2026-10-15--linshi,1,公开,会计,监委会,2026-10-15,2026-10-15,2026-10-30,公开栏,"
    )

    assert (
        "临时救助 2 条（有同名的），合计 1,500 元" in answers(county, "welfare_list")["linshi"].with_details
    )


@pytest.mark.parametrize(
    ("amount", "expected"),
    [("700", "一共欠别人9.1万元"), ("七百", "（村集体）·这一期有2张表，这里只算其中一张。")],
)
def test_a_period_s_tables_are_added_up_or_the_part_is_called_a_part(county: SmallCounty, amount, expected):
    county.put("finance/2026-09.csv", LEDGER + "001,2026-09-01,,上月结转,村集体,银行,上月结转,,,5,\n")
    put(county, "debts/2026Q3--jiti", "Z1,村集体,借款,信用社,修路贷款,90000,0,0,90000,,")
    put(county, "debts/2026Q3--weihui", f"Z1,村委会,应付款,文印店,打印费,700,0,0,{amount},,")
    site = county.site()

    assert expected in text_of(site, "")
    for url in ("debts/", "year/"):
        assert ("90,700" if amount == "700" else "只算其中一张") in text_of(site, url)
    assert "只算其中一张" in page_at(site, "debts/2026Q3--jiti/").description
    for url in ("", "debts/", "topics/finance/", "debts/2026Q3--jiti/"):
        # The number by which a reader cites the table keeps the file's name.
        assert "jiti" not in text_of(site, url).replace("2026Q3-jiti", "").replace("2026Q3--jiti", "")


@pytest.mark.parametrize("second", ["高速占地补偿款分配", "高速占地"])
def test_a_year_s_events_are_listed_and_never_added_up(county: SmallCounty, second):
    put(
        county,
        "land_compensation/2026-03-10",
        "D1,村集体,高速占地,土地补偿费,1,,600,100,300,200,2,,成员大会,,,",
    )
    put(county, "land_compensation/2026-09-10", f"D1,村集体,{second},土地补偿费,1,,40,0,40,0,2,,成员大会,,,")

    by_name = answers(county, "land_compensation")

    lead = next(iter(by_name.values()))
    assert lead.value is None
    assert "640" not in lead.in_short
    assert "不相加" in lead.with_details
    assert [line.figure for line in lead.lines] == ["600 元", "40 元"]
    assert by_name["kind/土地补偿费"].remarks == ("2026年另有 1 次记录，未计入。",)


@pytest.mark.parametrize(
    ("last", "expected"),
    [
        ("每月", "80 岁、90 岁，发放时间：每季度末。100 岁，发放时间：每月。"),
        ("", "80 岁、90 岁，发放时间：每季度末。100 岁，「发放时间」没有写。"),
    ],
)
def test_tiers_that_are_paid_at_different_times_tell_each_time(county: SmallCounty, last: str, expected: str):
    tiers = zip((80, 90, 100), ("每季度末", "每季度末", last), strict=True)
    rows = "".join(f"B{age},高龄津贴,{age} 岁,{age},月,县民 1 号,县民政局,{when}\n" for age, when in tiers)
    county.write(
        "content/_county/subsidy_standard/2026.csv", f"编号,项目,对象,标准,单位,文件,咨询,发放时间\n{rows}"
    )

    book = open_village(load_config(county.root), "county", date(2026, 10, 1))

    assert expected in item_answers(book, "subsidy_standard")[-1].with_details


def test_a_transfer_between_two_bodies_is_told_in_the_answers_of_both(county: SmallCounty):
    rows = (
        "001,2026-01-01,,上月结转,村委会,银行,上月结转,,,0.00,",
        "002,2026-01-01,,上月结转,村集体,银行,上月结转,,,900.00,",
        "003,2026-01-05,记-1,转给村委会,村集体,银行,内部转账,,200.00,700.00,",
        "004,2026-01-05,记-1,村集体转来,村委会,银行,内部转账,200.00,,200.00,",
    )
    county.put("finance/2026-01.csv", LEDGER + "\n".join(rows) + "\n")

    by_name = answers(county, "finance")

    assert "内部转账净转入 200 元" in by_name["entity_income/村委会"].in_short
    assert "内部转账净转出 200 元" in by_name["entity_spending/村集体"].in_short
