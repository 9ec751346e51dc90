"""An answer gives every vote and its outcome, no rate without a basis, and denies only what it looked at."""

from __future__ import annotations

from datetime import date

from generator.render.answers.village_answers import item_answers
from tests.support.pages.answers import answers, put
from tests.support.pages.drawing import SmallCounty

WELFARE = "编号,组,户主,类别,保障人数,数量,单位,标准,金额,起始年月\n"
VOTE = """\
- {{会议: 村民小组会议, 日期: "2026-09-0{}", 应到: "40", 实到: "40", 同意: "{}", 反对: "{}", 弃权: "0"}}
"""


def meeting(county: SmallCounty, resolution: str, *ayes: int) -> str:
    head = '议题: 水价\n类别: 其他\n会议日: "2026-09-01"\n公布日: "2026-09-09"\n主持: 主任\n'
    votes = "".join(VOTE.format(day, yes, 40 - yes) for day, yes in enumerate(ayes, 1))
    county.put("meeting/2026-09-01.yaml", f"{head}决议: {resolution}\n表决:\n{votes}")
    return answers(county, "meeting")["summary"].with_details


def test_a_meeting_gives_each_vote_with_its_day_and_the_resolution(county: SmallCounty):
    answer = meeting(county, "同意涨价", 30, 25)
    assert "决议：同意涨价。2026年9月1日，村民小组会议实到 40 人，同意 30 人" in answer
    assert "2026年9月2日，村民小组会议实到 40 人，同意 25 人" in answer

    answer = meeting(county, "经过讨论，" * 30 + "未通过", 15)
    assert "决议：请看原文" in answer
    assert "同意的没有过半" in answer

    assert "王建国" not in meeting(county, "同意给村民王建国发补助", 30)

    answer = meeting(county, "同意涨价", *[30] * 7)
    assert "「表决」有 7 条" in answer
    assert "30 人" not in answer


def test_a_welfare_list_gives_what_was_paid_and_no_monthly_rate(county: SmallCounty):
    rows = "001,一组,田某甲,低保,3,9,月,420,3780,2025-01\n002,一组,田某乙,低保,2,6,月,380,2280,2025-01\n"
    county.put_private("welfare_list/2026-10-15.csv", WELFARE + rows)
    county.register("welfare_list,2026-10-15,1,公开,会计,监委会,2026-10-15,2026-10-15,2026-10-30,公开栏,")

    sentence = answers(county, "welfare_list")["dibao"].with_details

    assert "6,060 元" in sentence
    assert "每月" not in sentence


def test_a_contract_past_its_end_says_so_whatever_its_old_sheet_says(county: SmallCounty):
    put(county, "contracts/2025", "2021-01,村集体,门面,商户,无,,,,2026-03-31,,,,900,,900,900,0,,执行中,,")

    for today, is_past in ((date(2026, 3, 31), False), (date(2026, 4, 1), True)):
        sentences = {answer.name: answer.in_short for answer in item_answers(county.book(today), "contracts")}
        assert (
            ("到期日已经过了" in sentences["contract/2021-01"])
            == ("到期日已经过了" in sentences["all"])
            == is_past
        )
