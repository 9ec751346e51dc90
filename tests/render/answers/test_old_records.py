"""An old record says that it is old, and one record of several that it is one."""

from __future__ import annotations

import pytest

from generator.render.answers.village_answers import item_answers
from tests.support.pages.answers import answers, put, text_of
from tests.support.pages.drawing import LEDGER, SmallCounty, file_at

DEBT = "Z1,村集体,借款,信用社,修路贷款,{0},0,0,{0},,".format


@pytest.mark.parametrize(
    ("posted", "deadline", "words"),
    [("2026-09-01", "2026-10-19", "已过截止日"), ("2025-12-22", "2026-10-20", "")],
)
def test_a_notice_that_is_over_says_so_wherever_it_is_offered(county: SmallCounty, posted, deadline, words):
    notice = f'标题: 医保缴费\n日期: "{posted}"\n发布: 村委会\n正文: 每人 400 元。\n'
    county.put(f"notice/{posted}.yaml", notice + (f'截止日: "{deadline}"\n' if deadline else ""))

    answer, index = answers(county, "notice")["notice"], file_at(county.site(), "search/0.json").decode()

    for text in (answer.span, answer.with_details, index[index.index(f"notice/{posted}/") :]):
        assert [notice for notice in ("往年的通知", "已过截止日") if notice in text] == (
            [words] if words else []
        )


def test_land_compensation_tells_the_events_of_every_year(county: SmallCounty):
    row = "D1,村集体,占地,土地补偿费,1,,{0},0,{0},0,2,,成员大会,,,".format
    put(county, "land_compensation/2025-10-09", row(600))
    put(county, "land_compensation/2026-09-10", row(40))

    lead, kind, household = item_answers(county.book(), "land_compensation")

    assert lead.value is None
    assert lead.with_details.startswith("2025至2026年有 2 次记录")
    assert [(line.label.split()[0], line.figure) for line in lead.lines] == [
        ("2025年10月9日", "600 元"),
        ("2026年9月10日", "40 元"),
    ]
    assert kind.heading == "土地补偿费（只算这一次）"
    assert "分到户的有 1 项，共 40 元" in household.with_details


def test_relief_money_in_two_units_is_added_up_in_yuan(county: SmallCounty):
    row = "JZ-0{},2026-07-08,资金,救灾款,镇财政,{},0,{},{},{},,清淤,,,".format
    put(county, "relief_funds/2026Q3", row(1, "万元", 3, 2.5, 0.5), row(2, "元", 800, 700, 100))

    sentence = answers(county, "relief_funds")["summary"].with_details

    assert "资金收到 30,800 元，用了 25,700 元，结存 5,100 元" in sentence


def test_the_year_s_bill_takes_no_debts_of_a_quarter_to_come(county: SmallCounty):
    county.put("finance/2026-09.csv", LEDGER + "001,2026-09-01,,期初,村集体,银行,期初,,,900,\n")
    put(county, "debts/2026Q3", DEBT(7_000))
    put(county, "debts/2027Q1", DEBT(7_000), "Z2,村集体,借款,某公司,修桥,0,1000,0,1000,,")

    assert "一共欠别人7,000元" in text_of(county.site(), "year/")
