"""An answer about some rows, some columns or one day says what the rest is."""

from __future__ import annotations

from tests.support.pages.answers import answers, put
from tests.support.pages.drawing import SmallCounty

LOAN = "Z1,村集体,借款,信用社,光伏,900,0,0,900,,"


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
