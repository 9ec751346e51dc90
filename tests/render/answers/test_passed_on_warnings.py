"""What speaks against an answer goes with it: a record's warnings, and rows that a sum would hide."""

from __future__ import annotations

from datetime import date

import pytest

from generator.render.answers.village_answers import village_answers
from tests.support.pages.answers import PLAN, answers, text_of
from tests.support.pages.drawing import SmallCounty, page_at

MEETING = """\
议题: 林场转让
类别: 其他
会议日: "2026-09-01"
公布日: "2026-09-01"
主持: 主任
决议: 同意转让
表决:
- {{会议: {}, 日期: "2026-09-01", 应到: "{}", 实到: "{}", 同意: "{}", 反对: "{}", 弃权: "0"}}
"""


@pytest.mark.parametrize(
    ("vote", "expected"),
    [
        (("村民代表会议", 40, 12, 10, 2), "应到 40 人，实到 12 人，记录未显示三分之二以上到会"),
        (("成员代表大会", 60, 45, 30, 15), "应到 60 人，同意 30 人，记录未显示全体成员三分之二以上同意"),
    ],
)
def test_a_vote_that_falls_short_says_so_with_its_answer(county: SmallCounty, vote, expected):
    county.put("meeting/2026-09-01.yaml", MEETING.format(*vote))

    assert expected in answers(county, "meeting")["summary"].in_short


def test_an_earlier_list_answers_what_the_newest_lacks_only_while_on_display(county: SmallCounty):
    head = "编号,组,户主,类别,保障人数,数量,单位,标准,金额,起始年月\n"
    lists = (("2026-10-10", "2026-10-25", "低保"), ("2026-10-15", "2026-10-30", "临时救助"))
    for day, _last, kind in lists:
        county.put_private(f"welfare_list/{day}.csv", f"{head}001,一组,赵某甲,{kind},1,1,次,500,500,\n")
    county.register(
        *(f"welfare_list,{day},1,公开,会计,监委会,{day},{day},{last},公开栏," for day, last, _kind in lists)
    )

    def told(day: int) -> list[str]:
        all_answers = village_answers(county.book(date(2026, 10, day)))
        return [
            answer.with_details
            for answer in all_answers
            if "低保有 1 户" in answer.with_details and answer.end == date(2026, 10, 10)
        ]

    assert told(20)
    assert not told(28)


def test_the_nearest_coming_days_stand_outside_the_fold(county: SmallCounty):
    notice = '标题: {}\n日期: "{}"\n发布: 村民委员会\n正文: 请周知。\n'.format
    county.put("notice/2026-10-10.yaml", notice("医保缴费", "2026-10-10") + '截止日: "2026-10-21"\n')
    for day, title in ((16, "修路"), (17, "防火"), (18, "招工")):
        county.put(f"notice/2026-10-{day}.yaml", notice(title, f"2026-10-{day}"))
    county.put("distribution/2025.yaml", PLAN)
    site = county.site()

    assert "修路" in text_of(site, "")
    assert "发分红" in page_at(site, "").content.partition("看其余的")[0]
