"""An answer about some rows, some columns or one day says what the rest is."""

from __future__ import annotations

from datetime import date

from generator.core.config.county_config import load_config
from generator.render.answers.village_answers import item_answers
from tests.support.pages.answers import PROJECTS, answers, put
from tests.support.pages.drawing import SmallCounty, open_village

LAND = (
    "编号,主体,项目,补偿种类,面积,每亩标准,收到,集体留用,分配到户,未分配,"
    "涉及户数,户均,决定会议,成员总数,同意人数,备注\n"
)


def test_a_scheme_of_several_rows_gives_each_rate_with_whom_it_is_for(county: SmallCounty):
    rows = ["种粮补贴,种粮农户,100,亩,,", "种粮补贴,种双季稻的另加,20,亩,,"]
    rows += [f"农机补贴,第{n}类,{n},户,," for n in range(1, 8)]
    table = "编号,项目,对象,标准,单位,文件,咨询\n" + "".join(f"B{n},{row}\n" for n, row in enumerate(rows))
    county.write("content/_county/subsidy_standard/2026.csv", table)

    book = open_village(load_config(county.root), "county", date(2026, 10, 1))
    sentences = {answer.name: answer.with_details for answer in item_answers(book, "subsidy_standard")}

    assert sentences["graded_scheme/种粮补贴"].endswith("种粮农户：每亩 100 元。种双季稻的另加：每亩 20 元。")
    assert "「农机补贴」有 7 条，请逐条看原表" in sentences["graded_scheme/农机补贴"]
    assert "农机补贴按户算，各条标准 1 元起。" in sentences["graded_scheme/农机补贴"]


def test_different_rates_are_told_with_what_each_is_for(county: SmallCounty):
    put(county, "cadre_pay/2026Q3", "B1,村委会,巡河,1,50,工,1,50,,", "B2,村委会,清雪,1,90,工,1,90,,")
    county.put(
        "land_compensation/2026-03-01.csv",
        LAND
        + "D1,村集体,水田,青苗费,1,60,60,0,60,0,1,,大会,,,\nD2,村集体,旱地,青苗费,1,40,40,0,40,0,1,,大会,,,\n"
        "D3,村集体,水田,安置费,1,70,70,0,70,0,1,,大会,,,\n",
    )
    land = answers(county, "land_compensation")

    assert "每个工 50 元（巡河）、90 元（清雪）" in answers(county, "cadre_pay")["labour"].with_details
    assert "60 元（水田）、40 元（旱地）" in land["rate/青苗费"].with_details
    assert "水田" in land["rate/安置费"].with_details
    assert land["rate/安置费"].heading == "每亩（水田）"


def posted(county: SmallCounty, title: str, note: str = "") -> None:
    county.put(
        "publications.csv",
        "项目,期间,次,类型,编制,审核,审核日,张贴起,张贴止,地点,说明\n"
        f"{title},2026,1,公开,报账员,村务监督委员会,2026-04-01,2026-04-01,2026-04-21,公开栏,{note}\n",
    )


def test_a_corrected_running_figure_gets_the_date_of_its_correction(county: SmallCounty):
    county.put("projects/2026.csv", PROJECTS + "1,村集体,文化广场,900,,,,,,,0,,,,施工中,\n")
    correction = "工程项目,2026,2,更正,报账员,村务监督委员会,2026-09-20,2026-09-20,2026-10-10,公开栏,补数"
    for note, day in (("", "9月20日"), ("已付截至3月31日", "3月31日")):
        posted(county, "工程项目", f"{note}\n{correction}")

        assert answers(county, "projects")["project/1"].span == f"2026年{day}"


def test_a_sum_of_money_names_the_money_that_has_another_unit(county: SmallCounty):
    relief = "编号,接收日,种类,名称,来源,单位,上期结存,接收,使用,结存,折合金额,用途,发放日,保管,核对\n"
    county.put(
        "relief_funds/2026Q3.csv",
        relief + "JZ-01,2026-07-08,资金,救灾款,县里,万元,0,3,2,1,30000,清淤,,,\n"
        "JZ-02,2026-07-09,资金,倒房补助,县里,户,0,4,4,0,20000,修房,,,\n",
    )

    sentence = answers(county, "relief_funds")["summary"].in_short

    assert "资金收到 3 万元" in sentence
    assert "另有「倒房补助」（折合金额 20,000 元）不是按元记的" in sentence
