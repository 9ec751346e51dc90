"""An answer tells of the year's earlier tables, and of what is written beside a blank cell."""

from __future__ import annotations

from tests.support.pages.answers import answers
from tests.support.pages.drawing import SmallCounty

RELIEF = "编号,接收日,种类,名称,来源,单位,上期结存,接收,使用,结存,折合金额,用途,发放日,保管,核对\n"
GIFTS = "编号,主体,收到日,捐赠方,款物,计量单位,上期结存,收到,使用,结存,折价,用在哪里\n"
CONTRACTS = (
    "合同号,主体,标的,承包方,关系,决议,签订日,开始日,到期日,数量,计量单位,单价,年租金,年租金大写,"
    "本年应收,已收,欠收,约定付款日,状态,合同类型,备注\n"
)
TERM = "2023-01-01,2023-01-01,2032-12-31"


def test_relief_of_an_earlier_quarter_is_in_the_year_s_sum(county: SmallCounty):
    county.put(
        "relief_funds/2026Q2.csv",
        RELIEF + "JZ-01,2026-06-10,资金,洪灾救助款,县里,元,0,500,500,0,,受灾户,,甲,乙\n"
        "JZ-02,2026-06-10,物资,大米,县里,袋,0,5,5,0,,受灾户,,甲,乙\n",
    )
    county.put(
        "relief_funds/2026Q3.csv", RELIEF + "JZ-03,2026-07-10,物资,棉被,县里,床,0,2,2,0,,受灾户,,甲,乙\n"
    )

    answer = answers(county, "relief_funds")["summary"]

    assert "2026年4至9月，资金收到 500 元，用了 500 元。" in answer.with_details


def test_a_gift_is_told_of_in_the_quarter_in_which_it_is_spent(county: SmallCounty):
    county.put(
        "donations/2026Q3.csv",
        GIFTS + "J1,村集体,2026-05-01,某厂,修路捐款,元,500,0,300,200,0,修路\n"
        "J2,村集体,2026-09-08,某店,敬老款,元,0,100,0,100,,\n"
        "J3,村集体,2026-09-09,某公司,大米,袋,0,5,5,0,30,困难户\n",
    )

    answer = answers(county, "donations")["summary"]

    assert "其中捐款 100 元。已折价的合计 30 元" in answer.with_details
    assert "动用捐款 1 笔，共 300 元。" in answer.with_details
    assert (answer.lines[0].label, answer.lines[0].note) == ("修路捐款", "上期结存 500 元，用了 300 元，修路")


def test_a_contract_s_answers_say_what_is_written_and_what_is_blank(county: SmallCounty):
    county.put(
        "contracts/2026.csv",
        CONTRACTS + f"A,村集体,果园,何某丁,,,{TERM},,,,9000,,,3000,,,执行中,,\n"
        f"B,村集体,河滩,孙某己,无,,{TERM},,,,7000,,7000,,,,执行中,,\n"
        f"C,村集体,鱼塘,马某戊,无,,{TERM},,,,5000,,,,,,执行中,,\n",
    )

    by_name = answers(county, "contracts")

    assert "「本年应收」没有写，已收 3,000 元。" in by_name["contract/A"].with_details
    assert "本年应收 7,000 元，「已收」没有写。" in by_name["contract/B"].with_details
