"""An old record says that it is old, and one record of several that it is one."""

from __future__ import annotations

from datetime import date

import pytest

from generator.render.answers.village_answers import item_answers, year_answers
from tests.support.pages.answers import answers, put, text_of
from tests.support.pages.drawing import LEDGER, SmallCounty, file_at

DEBT = "Z1,村集体,借款,信用社,修路贷款,{0},0,0,{0},,".format


@pytest.mark.parametrize(
    ("posted", "deadline", "words"),
    [
        ("2025-12-22", "", "往年的通知"),
        ("2026-09-01", "2026-10-19", "已过截止日"),
        ("2025-12-22", "2026-10-20", ""),
        ("2026-09-01", "", ""),
    ],
)
def test_a_notice_that_is_over_says_so_wherever_it_is_offered(county: SmallCounty, posted, deadline, words):
    notice = f'标题: 医保缴费\n日期: "{posted}"\n发布: 村委会\n正文: 每人 400 元。\n'
    county.put(f"notice/{posted}.yaml", notice + (f'截止日: "{deadline}"\n' if deadline else ""))

    answer, index = answers(county, "notice")["notice"], file_at(county.site(), "search/0.json").decode()

    for text in (answer.span, answer.with_details, index[index.index(f"notice/{posted}/") :]):
        assert [notice for notice in ("往年的通知", "已过截止日") if notice in text] == (
            [words] if words else []
        )


def test_a_supplementary_list_s_headline_is_of_that_list_alone(county: SmallCounty):
    head = "编号,组,户主,类别,保障人数,数量,单位,标准,金额,起始年月\n"
    for stem in ("2026-07-06", "2026-10-15--dibao"):
        county.put_private(f"welfare_list/{stem}.csv", head + "001,一组,赵某甲,低保,2,1,月,420,420,2026-07\n")
    county.register(
        "welfare_list,2026-10-15--dibao,1,公开,会计,监委会,2026-10-15,2026-10-15,2026-10-30,公开栏,"
    )

    answer, page = answers(county, "welfare_list")["dibao"], text_of(county.site(), "welfare_list/")

    assert answer.heading == "低保（只算这份名单）"
    assert "另公示过 1 次" in answer.in_short
    assert "张贴，共1条" in page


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


def test_a_year_that_cannot_be_compared_tells_what_last_year_s_books_have(county: SmallCounty):
    opening = "001,2025-12-01,,期初,村集体,银行,期初,,,900,\n"
    county.put("finance/2025-12.csv", LEDGER + opening + "002,2025-12-02,,纸,村集体,银行,办公费,,300,,\n")
    county.put("finance/2026-01.csv", LEDGER + "001,2026-01-02,,笔,村集体,银行,办公费,,100,,\n")

    remark = year_answers(county.book(), 2026)[0].uncompared

    assert "可比。2025年12月，收入 0 元，支出 300 元。" in remark


@pytest.mark.parametrize(("as_of", "is_said"), [(date(2026, 9, 2), False), (date(2026, 10, 20), True)])
def test_a_balance_says_that_a_later_ledger_is_overdue(county: SmallCounty, as_of: date, is_said: bool):
    county.put("finance/2026-07.csv", LEDGER + "001,2026-07-01,,期初,村集体,银行,期初,,,900,\n")

    sentence = item_answers(county.book(as_of), "finance")[0].in_short

    assert ("2026年8月的还没有公开" in sentence) is is_said


def test_the_year_s_bill_takes_no_debts_of_a_quarter_to_come(county: SmallCounty):
    county.put("finance/2026-09.csv", LEDGER + "001,2026-09-01,,期初,村集体,银行,期初,,,900,\n")
    put(county, "debts/2026Q3", DEBT(7_000))
    put(county, "debts/2027Q1", DEBT(7_000), "Z2,村集体,借款,某公司,修桥,0,1000,0,1000,,")

    assert "一共欠别人7,000元" in text_of(county.site(), "year/")
