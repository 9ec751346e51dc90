"""An answer about some rows, some columns or one day says what the rest is."""

from __future__ import annotations

from datetime import date

from generator._internal.config.county_config import load_config
from generator._internal.site.answers.village_answers import item_answers
from tests.support.pages.answers import PLAN, PROJECTS, answers, put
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


def posted(county: SmallCounty, title: str, note: str = "") -> None:
    county.put(
        "publications.csv",
        "项目,期间,次,类型,编制,审核,审核日,张贴起,张贴止,地点,说明\n"
        f"{title},2026,1,公开,报账员,村务监督委员会,2026-04-01,2026-04-01,2026-04-21,公开栏,{note}\n",
    )


def test_a_running_figure_has_its_day_and_the_later_entries_about_its_row(county: SmallCounty):
    rows = ("1,村集体,文化广场,900,,,,,,,0,,,,施工中,", "2,村集体,水渠,900,,,,,,,0,,,,施工中,")
    county.put("projects/2026.csv", PROJECTS + "\n".join((*rows, "")))
    county.put(
        "finance/2026-08.csv",
        LEDGER + "001,2026-08-01,,收租金,村集体,银行,租赁收入,500,,500,\n"
        "002,2026-08-03,,付文化广场工程款,村集体,银行,工程建设,,300,200,\n"
        "003,2026-08-04,,付文化广场旁的工钱（项目 2）,村集体,银行,工程建设,,70,130,\n",
    )
    county.put("finance/2026-09.csv", LEDGER + "001,2026-09-01,,上月结转,村集体,银行,上月结转,,,130,\n")
    posted(county, "工程项目")
    square, ditch = (answers(county, "projects")[f"project/{key}"].in_short for key in "12")

    assert square.startswith("截至 2026 年 4 月 1 日的记录") and "累计已付 0 元" in square
    assert "账已经记到 2026 年 9 月，2026 年 4 月 1 日以后的收付没有算在这里" in square
    assert "8 月 3 日支出 300 元" in square and "70 元" not in square
    assert "8 月 4 日支出 70 元" in ditch and "300 元" not in ditch

    posted(county, "工程项目", "截至 3 月 31 日")
    assert answers(county, "projects")["all"].span == "2026 年 3 月 31 日的表里"


def test_a_correction_leaves_a_running_figure_its_day_and_the_later_entries(county: SmallCounty):
    county.put("projects/2026.csv", PROJECTS + "1,村集体,文化广场,900,,,,,,,0,,,,施工中,\n")
    county.put(
        "finance/2026-08.csv",
        LEDGER + "001,2026-08-01,,收租金,村集体,银行,租赁收入,500,,500,\n"
        "002,2026-08-03,,付文化广场工程款,村集体,银行,工程建设,,300,200,\n",
    )
    correction = "工程项目,2026,2,更正,报账员,村务监督委员会,2026-09-20,2026-09-20,2026-10-10,公开栏,改错字"
    for note, day in (("", "4 月 1 日"), ("已付截至 3 月 31 日", "3 月 31 日")):
        posted(county, "工程项目", f"{note}\n{correction}")
        said = answers(county, "projects")["project/1"].in_short

        assert said.startswith(f"截至 2026 年 {day}的记录")
        assert "8 月 3 日支出 300 元" in said and "这张表 2026 年 9 月 20 日改过" in said


def test_an_old_claim_names_the_later_table_in_which_it_is_settled(county: SmallCounty):
    put(county, "receivables/2026", "Y1,村集体,砖厂,租金,,800,0,800,,", "Y2,村集体,茶场,租金,,50,0,50,,")
    put(county, "debts/2026Q3", "Z2,村集体,应收款,砖厂,租金,800,0,800,0,,")
    posted(county, "应收款")
    said = answers(county, "receivables")

    assert "砖厂名下的余额是 0 元" in said["summary"].in_short
    assert "余额是 0 元" not in said["debtor/茶场"].in_short


def test_a_sum_of_money_names_the_money_that_has_another_unit(county: SmallCounty):
    relief = "编号,接收日,种类,名称,来源,单位,上期结存,接收,使用,结存,折合金额,用途,发放日,保管,核对\n"
    county.put(
        "relief_funds/2026Q3.csv",
        relief + "JZ-01,2026-07-08,资金,救灾款,县里,万元,0,3,2,1,30000,清淤,,,\n"
        "JZ-02,2026-07-09,资金,倒房补助,县里,户,0,4,4,0,20000,修房,,,\n",
    )
    county.put(
        "donations/2026Q3.csv",
        "编号,主体,收到日,捐赠方,款物,计量单位,上期结存,收到,使用,结存,折价,用在哪里\n"
        "J1,村委会,2026-07-02,某企业,现金,元,0,3000,0,3000,,\nJ2,村委会,2026-07-02,商会,捐款,笔,0,1,0,1,8000,\n"
        "J3,村委会,2026-07-02,商会,大米,袋,0,1,0,1,90,\n",
    )
    said = answers(county, "relief_funds")["summary"].in_short

    assert "资金收到 3 万元" in said and "另有「倒房补助」（折合金额 20,000 元）不是按元记的" in said
    assert "另有「捐款」（折价 8,000 元）不是按元记的" in answers(county, "donations")["summary"].in_short


def test_a_later_entry_is_named_if_it_shortens_the_creditor_but_not_if_it_names_another(county: SmallCounty):
    put(county, "debts/2026Q3", LOAN.replace("信用社", "河口信用社"))
    county.put(
        "finance/2026-10.csv",
        LEDGER + "001,2026-10-02,,收租金,村集体,银行,租赁收入,500,,500,\n"
        "002,2026-10-03,,还信用社,村集体,银行,其他支出,,200,300,\n"
        "003,2026-10-04,,还东山信用社,村集体,银行,其他支出,,70,230,\n",
    )

    said = answers(county, "debts")

    assert "支出 200 元" in (own := said["creditor/河口信用社"].in_short) and "70 元" not in own
    assert "支出里有借款或还款 270 元" in said["owed"].in_short
