"""Pages follow what records state of each other: links, decisions, changes and days."""

from __future__ import annotations

from datetime import date

import pytest

from generator.render.village.home_days import home_days
from generator.render.village.thing_page import thing_view
from tests.support.pages.answers import PLAN, PROJECTS, answers, text_of
from tests.support.pages.drawing import SmallCounty, draw, page_at
from tests.support.pages.stated import DEBTS, entries, meeting, notice

TODAY = date(2026, 10, 20)


def days(county: SmallCounty) -> list[tuple[str, str]]:
    return [(entry.line.note, entry.line.title) for entry in home_days(county.book(TODAY))]


def test_a_project_gathers_the_rows_and_decisions_that_link_to_it(county: SmallCounty):
    row = "1,村集体,道路,900,,,,,900,,800,,,,施工中,,300\n"
    county.put("projects/2026.csv", PROJECTS.replace("\n", ",不经村账\n") + row)
    meeting(county, "2026-01-01", "决定: [{事项: 修路, 结果: 同意, 关联: 项目 1, 金额: 900}]")
    entries(county, "道路款,工程建设,,70,项目 9,2020-01-01--none", "首款,工程建设,,500,项目 1,2026-01-01")
    book = county.book()
    site, view = draw(book), thing_view(book, book.things.by_id["projects", "1"])
    ledger = page_at(site, "finance/2026-01/").content

    assert [event.note for event in view.events] == ["修路：同意，金额 900 元", "500 元"]
    assert "已付的钱里 300 元不经村账。" in view.answer.details
    assert not view.uncited
    assert 'no-1/">项目 1</a>' in ledger
    assert 'meeting/2026-01-01/">2026年1月1日「议事」</a>' in ledger
    assert "2020-01-01--none" in ledger
    assert "修路（同意，900元）" in text_of(site, "meeting/2026-01-01/")


@pytest.mark.parametrize(
    ("ayes", "is_revoked", "term"),
    [(38, False, "会议决定缓到2026年12"), (10, False, "约定日是2026年3")],
)
def test_a_debt_has_the_day_to_which_a_standing_decision_deferred_it(county, ayes, is_revoked, term):
    county.put("debts/2026Q3.csv", DEBTS + "Z01,村集体,应收款,砖厂,租金,0,900,0,900,2026-03-31,\n")
    meeting(
        county, "2026-07-01", "决定: [{事项: 旧欠, 结果: 缓交, 关联: 往来 Z01, 期限: 2026-12-31}]", ayes=ayes
    )
    if is_revoked:
        meeting(county, "2026-08-01", "决定: [{事项: 旧欠, 结果: 撤销, 关联: 往来 Z01}]")

    assert answers(county, "debts")["due"].lines[0].label == f"砖厂（{term}月31日）"


@pytest.mark.parametrize(
    ("more", "expected"),
    [
        ("变更: notice/2026-09-01", [("9月5日的通知", "改期"), ("10月25日", "体检（已有变更）")]),
        ("变更: notice/2026-09-01\n举行日: 2026-10-28", [("10月28日", "改期")]),
        ("变更: notice/2020-01-01", [("10月25日", "体检")]),
    ],
)
def test_only_the_field_changes_an_announced_day(county: SmallCounty, more: str, expected):
    notice(county, "2026-09-01", "体检", "举行日: 2026-10-25")
    notice(county, "2026-09-05", "改期", more)

    assert days(county) == expected


@pytest.mark.parametrize("ayes", [38, 10])
def test_a_plan_names_the_meeting_that_changed_it_if_that_passed(county: SmallCounty, ayes: int):
    county.put("distribution/2025.yaml", PLAN)
    meeting(county, "2026-10-15", "变更: distribution/2025", ayes=ayes)
    site = county.site()

    for url in ("distribution/2025/", "entitlement/"):
        assert ("已有变更，请看2026年10月15日「议事」。" in text_of(site, url)) == (ayes == 38)
    assert "后来开的会议事" in text_of(site, "distribution/2025/")


def test_a_replaced_edition_does_not_answer_what_holds_now(sites):
    assert "现在守的" not in text_of(sites["qingshi"], "village_rules/2021/")


def test_a_deferral_of_less_than_is_owed_says_so(county: SmallCounty):
    county.put("debts/2026Q3.csv", DEBTS + "Z01,村集体,应收款,砖厂,租金,0,900,0,900,2026-03-31,\n")
    decision = "事项: 旧欠, 结果: 缓交, 关联: 往来 Z01, 金额: 400, 期限: 2026-12-31"
    meeting(county, "2026-07-01", f"决定: [{{{decision}}}]")

    assert "一部分缓到" in answers(county, "debts")["due"].lines[0].label
