"""An answer about some rows, some columns or one day says what the rest is."""

from __future__ import annotations

from datetime import date

from generator._internal.config.county_config import load_config
from generator._internal.site.answers.village_answers import item_answers
from tests.support.pages.answers import PLAN, answers, put
from tests.support.pages.drawing import LEDGER, SmallCounty, open_village

LOAN = "Z1,村集体,借款,信用社,光伏,900,0,0,900,,"
LAND = (
    "编号,主体,项目,补偿种类,面积,每亩标准,收到,集体留用,分配到户,未分配,"
    "涉及户数,户均,决定会议,成员总数,同意人数,备注\n"
)


def test_loans_name_the_other_debts_and_first_one_that_is_called_a_loan(county: SmallCounty):
    bills = [f"Y{n},村集体,应付款,某店,第{n}批材料,10,0,0,10,," for n in range(7)]
    claim = "S1,村集体,应收款,茶场,旧欠,5,0,0,5,,"
    put(county, "debts/2026Q3", LOAN, claim, *bills, "Z2,村集体,应付款,某厂,修路借款,300,0,0,300,,")

    said = answers(county, "debts")

    assert "表里另有种类是「应付款」的 8 条（修路借款、第0批材料、" in said["loans"].in_short
    assert "旧欠" not in said["loans"].in_short
    assert "表里另有" not in said["owed"].in_short + said["due"].in_short


def test_pay_by_the_day_names_what_is_paid_by_the_month(county: SmallCounty):
    put(
        county,
        "cadre_pay/2026Q3",
        "B1,村委会,巡河,1,50,工,1,50,,",
        "B2,村委会,组长误工补贴,1,200,月,3,600,,",
        "B3,村委会,开会,1,20,次,1,20,,",
    )

    said = answers(county, "cadre_pay")["labour"]

    assert "表里另有计算单位是「月」的 1 条（组长误工补贴）。" in said.omissions


def test_earnings_and_compensation_are_told_with_all_that_became_of_them(county: SmallCounty):
    plan = PLAN.replace('其他分配: "0.00"', '其他分配: "8000.00"').replace('"8820.60"', '"820.60"')
    county.put("distribution/2025.yaml", plan)
    county.put("land_compensation/2026-03-01.csv", LAND + "D1,村集体,修路,青苗费,1,,60,10,20,30,1,,大会,,,\n")

    assert (
        "其他分配 8,000 元。年末未分配收益 820.60 元" in answers(county, "distribution")["earnings"].sentence
    )
    assert "集体留用 10 元。还没有分 30 元" in answers(county, "land_compensation")["kind/青苗费"].sentence


def test_a_scheme_of_several_rows_gives_each_rate_with_whom_it_is_for(county: SmallCounty):
    rows = ["种粮补贴,种粮农户,100,亩,,", "种粮补贴,种双季稻的另加,20,亩,,"]
    rows += [f"农机补贴,第{n}类,{n},户,," for n in range(1, 8)]
    table = "编号,项目,对象,标准,单位,文件,咨询\n" + "".join(f"B{n},{row}\n" for n, row in enumerate(rows))
    county.write("content/_county/subsidy_standard/2026.csv", table)

    book = open_village(load_config(county.root), "county", date(2026, 10, 1))
    said = {one.name: one.sentence for one in item_answers(book, "subsidy_standard")}

    assert said["graded_scheme/种粮补贴"].endswith("种粮农户：每亩 100 元。种双季稻的另加：每亩 20 元。")
    assert "「农机补贴」有 7 条，请逐条看原表" in said["graded_scheme/农机补贴"]


def test_different_rates_are_told_with_what_each_is_for(county: SmallCounty):
    put(county, "cadre_pay/2026Q3", "B1,村委会,巡河,1,50,工,1,50,,", "B2,村委会,清雪,1,90,工,1,90,,")
    county.put(
        "land_compensation/2026-03-01.csv",
        LAND
        + "D1,村集体,水田,青苗费,1,60,60,0,60,0,1,,大会,,,\nD2,村集体,旱地,青苗费,1,40,40,0,40,0,1,,大会,,,\n"
        "D3,村集体,水田,安置费,1,70,70,0,70,0,1,,大会,,,\n",
    )
    land = answers(county, "land_compensation")

    assert "每个工 50 元（巡河）、90 元（清雪）" in answers(county, "cadre_pay")["labour"].sentence
    assert "60 元（水田）、40 元（旱地）" in land["rate/青苗费"].sentence
    assert "水田" in land["rate/安置费"].sentence and land["rate/安置费"].heading == "每亩（水田）"


def test_a_balance_says_that_the_ledger_goes_on_after_its_day(county: SmallCounty):
    remark = "村里的账已经记到 2026 年 10 月，2026 年 9 月 30 日以后的收付没有算在这里。"
    put(county, "debts/2026Q3", LOAN)
    put(county, "cadre_pay/2026Q3", "B1,村委会,巡河,1,50,工,1,50,,")
    county.put("finance/2026-09.csv", LEDGER + "001,2026-09-03,,收租金,村集体,银行,租赁收入,500,,500,\n")
    assert "账已经记到" not in answers(county, "debts")["owed"].in_short

    county.put("finance/2026-10.csv", LEDGER + "001,2026-10-03,,还借款,村集体,银行,其他支出,,400,100,\n")

    said = answers(county, "debts")
    assert [said[name].omissions.count(remark) for name in ("owed", "creditor/信用社")] == [1, 1]
    assert remark not in answers(county, "cadre_pay")["pay"].omissions
