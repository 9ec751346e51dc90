"""What speaks against an answer goes with it: a record's warnings, and rows that a sum would hide."""

from __future__ import annotations

from datetime import date

import pytest

from generator._internal.site.answers.village_answers import village_answers, year_answers
from generator._internal.site.search.ledger_cells import ledger_cells
from tests.support.pages.answers import PLAN, answers, put, text_of
from tests.support.pages.drawing import LEDGER, SmallCounty, page_at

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


def lease(key: int, name: str, money: str = "900,900,0", kin: str = "无") -> str:
    return f"{key},村集体,{name},某户,{kin},,,2026-01-01,2030-12-31,,,,900,,{money},,执行中,,"


@pytest.mark.parametrize(
    ("vote", "said"),
    [
        (("村民代表会议", 40, 12, 10, 2), "应到 40 人，实到 12 人，记录未显示三分之二以上到会"),
        (("成员代表大会", 60, 45, 30, 15), "应到 60 人，同意 30 人，记录未显示全体成员三分之二以上同意"),
    ],
)
def test_a_vote_that_falls_short_says_so_with_its_answer(county: SmallCounty, vote, said):
    county.put("meeting/2026-09-01.yaml", MEETING.format(*vote))

    assert said in answers(county, "meeting")["summary"].in_short


def test_a_row_s_warning_goes_with_that_row_and_the_whole_and_many_are_counted(county: SmallCounty):
    put(county, "contracts/2026", lease(1, "东塘"), *(lease(n, f"{n}号塘", kin="村干部") for n in (2, 3, 4)))

    said = answers(county, "contracts")

    assert "记录未显示决议" in said["contract/4"].in_short
    assert "记录未显示" not in said["contract/1"].in_short
    assert "记录未显示决议" in said["all"].in_short and "另有 1 处需要说明" in said["all"].in_short


def test_one_tenant_s_excess_does_not_pay_for_another(county: SmallCounty):
    put(county, "contracts/2026", lease(1, "果园", "900,1800,-900"), lease(2, "茶山", "900,,"))

    assert (
        "「果园」的已收比本年应收多 900 元，抵不了「茶山」的" in answers(county, "contracts")["all"].in_short
    )


def test_a_post_of_one_season_is_not_made_into_a_year_and_the_total_names_it(county: SmallCounty):
    head = "B1,村委会,书记,1,2000,月,3,6000,,"
    put(county, "cadre_pay/2026Q1", head)
    put(county, "cadre_pay/2026Q2", head)
    put(county, "cadre_pay/2026Q3", head, "B2,村委会,防火员,1,900,月,3,2700,,")

    said = answers(county, "cadre_pay")

    assert (
        "10,800" not in said["post/防火员"].sentence and "第二季度的表里没有" in said["post/防火员"].sentence
    )
    assert "24,000" in said["post/书记"].sentence and "书记、防火员" in said["salaries"].sentence


def test_search_is_told_which_entry_is_a_loan(county: SmallCounty):
    rows = (
        "001,2026-09-01,,期初,村集体,银行,期初,,,5,\n002,2026-09-02,,收光伏借款,村集体,银行,其他收入,900,,,\n"
    )
    county.put("finance/2026-09.csv", LEDGER + rows)
    book = county.book()

    kinds = ledger_cells(book, year_answers(book, 2026)[0])["pages"][0][4]

    assert list(kinds) == ["1"] and "借" in kinds["1"]


def test_an_earlier_list_answers_what_the_newest_lacks_only_while_on_display(county: SmallCounty):
    head = "编号,组,户主,类别,保障人数,数量,单位,标准,金额,起始年月\n"
    lists = (("2026-10-10", "2026-10-25", "低保"), ("2026-10-15", "2026-10-30", "临时救助"))
    for day, _last, kind in lists:
        county.put_private(f"welfare_list/{day}.csv", f"{head}001,一组,赵某甲,{kind},1,1,次,500,500,\n")
    county.register(
        *(f"welfare_list,{day},1,公开,会计,监委会,{day},{day},{last},公开栏," for day, last, _kind in lists)
    )

    def told(day: int) -> list[str]:
        found = village_answers(county.book(date(2026, 10, day)))
        return [
            one.sentence for one in found if "低保有 1 户" in one.sentence and one.end == date(2026, 10, 10)
        ]

    assert told(20) and not told(28)


def test_the_nearest_coming_days_stand_outside_the_fold(county: SmallCounty):
    notice = '标题: {}\n日期: "{}"\n发布: 村民委员会\n正文: 请周知。\n'.format
    county.put("notice/2026-10-10.yaml", notice("医保缴费", "2026-10-10") + '截止日: "2026-10-21"\n')
    for day, title in ((16, "修路"), (17, "防火"), (18, "招工")):
        county.put(f"notice/2026-10-{day}.yaml", notice(title, f"2026-10-{day}"))
    county.put("distribution/2025.yaml", PLAN)
    site = county.site()

    assert "修路" in text_of(site, "")
    assert "发分红" in page_at(site, "").content.partition("看其余的")[0]
