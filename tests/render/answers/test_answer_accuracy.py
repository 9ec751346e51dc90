"""Tables as villages keep them, about which a careless sentence would be false."""

from __future__ import annotations

from datetime import date

import pytest

from generator.core.config.county_config import load_config
from generator.render.answers.village_answers import item_answers, village_answers, year_answers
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


def test_two_rows_of_one_post_are_not_one_person(county: SmallCounty):
    put(county, "cadre_pay/2026Q3", "B1,村委会,会计,1,2000,月,3,6000,,", "B2,村集体,会计,1,2000,月,3,6000,,")

    by_name = answers(county, "cadre_pay")

    assert [(line.value, line.note) for line in by_name["pay"].lines] == [(12_000, "")]
    assert "post/会计" not in by_name
    assert by_name["post_in_rows/会计"].with_details.startswith(
        "2026年第三季度，会计的报酬有 2 项，共领 12,000 元。"
    )


def test_an_official_appraised_in_two_posts_is_not_two_persons(county: SmallCounty):
    rows = (f"{post},甲氏青松,2025-12-20,40,38,30,8,0,0,优秀,," for post in ("书记", "主任"))
    put(county, "appraisal/2025", *rows)

    assert "优秀 2 人次" in answers(county, "appraisal")["summary"].with_details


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


def test_a_rate_is_not_said_to_be_paid_unless_the_months_prove_it(county: SmallCounty):
    head = "编号,组,户主,类别,保障人数,数量,单位,标准,金额,起始年月\n"
    rows = "001,一组,赵某甲,低保,1,,月,620,450,2025-01\n002,一组,钱某乙,低保,3,,月,620,1280,2025-01\n"
    county.put_private("welfare_list/2026-10-15.csv", head + rows)
    county.register("welfare_list,2026-10-15,1,公开,会计,监委会,2026-10-15,2026-10-15,2026-10-30,公开栏,")

    sentence = answers(county, "welfare_list")["dibao"].in_short

    assert "合计 1,730 元" in sentence
    assert "每月" not in sentence


def test_yearly_pay_is_still_found_in_an_earlier_table(county: SmallCounty):
    monthly = ("B1,村委会,支书,1,3000,月,3,9000,,", "B2,村委会,副支书,1,2000,月,3,6000,,")
    put(county, "cadre_pay/2025Q4", *monthly, "B3,村委会,组长,5,2400,年,1,12000,,")
    put(county, "cadre_pay/2026Q2", *monthly, "B3,村委会,党支部书记绩效奖,1,7000,年,1,7000,,")
    put(county, "cadre_pay/2026Q3", *monthly)

    sentences = {answer.name: answer.in_short for answer in village_answers(county.book())}

    assert sentences["yearly_post/组长@2025Q4"].startswith("2025年第四季度，组长每人每年 2,400 元。")


def test_a_new_book_is_named_where_it_changes_a_figure(county: SmallCounty):
    county.put(
        "finance/2026-08.csv",
        LEDGER + "001,2026-08-01,,上月结转,村集体,银行,上月结转,,,50000,\n"
        "002,2026-08-02,,付打井款,村集体,银行,公益事业,,12000,38000,\n",
    )
    county.put(
        "finance/2026-09.csv",
        LEDGER + "001,2026-09-01,,上月结转,村集体,银行,上月结转,,,38000,\n"
        "002,2026-09-02,,退回打井款,村集体,银行,公益事业,,-1000,39000,\n"
        "003,2026-09-03,,冲销上年水渠款,村集体,银行,工程建设,,-9000,48000,\n"
        "004,2026-09-04,,三组账并入,组级集体,银行,期初,,,80000,\n",
    )
    site, year = county.site(), {answer.name: answer for answer in year_answers(county.book(), 2026)}

    assert "同期支出 2,000 元，花的比收的多 2,000 元。" in year["income"].with_details
    assert "上期末有38,000.00元期初多出的（如并入的账）80,000.00元" in text_of(site, "finance/2026-09/")
    assert "不算中途并入或没有再列的账，比2026年7月31日少2,000元" in text_of(site, "finance/")
    assert answers(county, "finance")["entity_balance/村集体"].value == 48_000


@pytest.mark.parametrize(
    ("other", "expected"),
    [
        ("村集体,银行", "不算中途并入或没有再列的账，比2026年6月30日少1,000元"),
        ("村委会,现金", "中途有账并入或没有再列，前后不好比"),
    ],
)
def test_a_book_that_is_no_longer_listed_has_no_part_in_the_balance_s_change(
    county: SmallCounty, other, expected
):
    kept = LEDGER + "001,2026-{0}-01,,上月结转,村委会,银行,上月结转,,,10000,\n"
    both = kept + f"002,2026-{{0}}-01,,上月结转,{other},上月结转,,,20000,\n"
    county.put("finance/2026-07.csv", both.format("07"))
    county.put(
        "finance/2026-08.csv",
        both.format("08") + f"003,2026-08-05,,收承包费,{other},发包收入,50000,,70000,\n",
    )
    # The transfer has no other half, so it may have gone to the book that September leaves out.
    county.put(
        "finance/2026-09.csv", kept.format("09") + "002,2026-09-05,,转出,村委会,银行,内部转账,,1000,9000,\n"
    )

    assert expected in text_of(county.site(), "finance/")


def test_a_post_s_total_does_not_deny_the_bonus_that_it_counts(county: SmallCounty):
    monthly = "B1,村委会,书记,1,3000,月,3,9000,,"
    put(county, "cadre_pay/2026Q1", monthly, "B2,村委会,书记,1,12000,年,1,12000,,2025年绩效")
    put(county, "cadre_pay/2026Q2", monthly)

    sentence = answers(county, "cadre_pay")["post/书记"].in_short

    assert "共领 30,000 元" in sentence
    assert "不在里面" not in sentence


@pytest.mark.parametrize(
    ("last", "expected"),
    [
        ("每月", "80 岁、90 岁，发放时间：每季度末。100 岁，发放时间：每月。"),
        ("", "80 岁、90 岁，发放时间：每季度末。100 岁，「发放时间」没有写。"),
        ("每季度末", "元。发放时间：每季度末。"),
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
