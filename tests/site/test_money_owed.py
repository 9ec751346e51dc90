"""Debts, rates and closed lists about which one table, or one row, would say too much."""

from __future__ import annotations

from decimal import Decimal

from generator._internal.site.answers.plain_answers import totals_sentence
from generator._internal.site.public_table import Totals
from tests.support.pages.answers import answers, put
from tests.support.pages.drawing import SmallCounty

DEBTS = "编号,主体,种类,对方,事由,期初余额,本期增加,本期减少,期末余额,约定日,备注\n"


def test_a_debt_s_note_on_paying_is_quoted_however_many_rows_have_notes(county: SmallCounty):
    notes = ("审计后付", "年底结算", "质保期内", "等上级拨款", "每年6月还2万，今年的逾期未还", "靠河那段")
    rows = (f"Z{n},村集体,借款,信用社,贷款{n},90,0,0,90,2029-06-30,{note}\n" for n, note in enumerate(notes))
    county.put("debts/2026Q3.csv", DEBTS + "".join(rows))

    said = answers(county, "debts")["owed"]

    assert "这些钱在表里的约定日是 2029 年 6 月 30 日。" in said.sentence and "拖欠" not in said.in_short
    assert said.note.startswith("「贷款4」备注：每年6月还2万，今年的逾期未还；")
    assert said.note.endswith("「贷款3」的备注说到时间或付款，请看原表；另有 1 行有备注，见原表。")


def test_what_is_owed_to_the_village_has_the_other_table_s_sum_beside_it(county: SmallCounty):
    rows = "Z1,村集体,应收款,茶场,旧欠,60,0,0,60,,\nZ2,村集体,借款,信用社,修路,7,0,0,7,,\n"
    county.put("debts/2026Q3.csv", DEBTS + rows)
    leases = (("茶园", "茶场", "80,0,"), ("门面", "超市", "9,4,5"), ("仓库", "粮站", "9,12,-3"))
    put(county, "contracts/2026", *(f"{n},村集体,{n},{who}{',' * 11}{rest},,,," for n, who, rest in leases))

    debts, contracts = answers(county, "debts"), answers(county, "contracts")

    for name in ("due", "owed"):
        assert "承包租赁合同 85 元（茶园、门面）。可能有同一笔，不能相加。" in debts[name].in_short
    assert debts["due"].value == 60 and "承包租赁合同 80 元（茶园）" in debts["debtor/茶场"].in_short
    assert "别的表" not in debts["loans"].in_short + contracts["contract/门面"].in_short
    for name in ("all", "arrears", "contract/茶园"):
        assert "债权债务 60 元（旧欠）" in contracts[name].in_short


def test_a_day_rate_names_its_row_and_the_year_s_other_rates(county: SmallCounty):
    put(county, "cadre_pay/2026Q1", "B1,村委会,清雪误工,1,100,工,1,100,,")
    put(county, "cadre_pay/2026Q2", "B1,村委会,巡河,1,50,工,1,50,,")
    put(county, "cadre_pay/2026Q3", "B1,村委会,防汛值班,1,50,工,1,50,,")

    said = answers(county, "cadre_pay")["labour"]

    assert said.heading == "每个工（防汛值班）" and "按工算的是防汛值班" in said.sentence
    assert "同一年较早的表里有别的标准：2026年第一季度 100 元（清雪误工）。" in said.remarks


def test_a_closed_list_does_not_take_its_rows_for_different_persons(books):
    resource = books["qingshi"].items["welfare_list"][0]

    assert "保障人数合计 8 人次" in totals_sentence(resource, Totals(8, {"保障人数": Decimal(8)}))
