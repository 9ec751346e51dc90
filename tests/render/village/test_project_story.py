"""A project's page shows paid and unpaid, whose money, bids and votes, and only what its records prove."""

from __future__ import annotations

import pytest

from generator.render.answers.project_funding import Funding, funding_answers, funding_of
from generator.render.village.project_story import project_story
from generator.render.village.thing_events import events_of
from tests.support.pages.answers import PROJECTS, text_of
from tests.support.pages.drawing import SmallCounty
from tests.support.pages.stated import entries, meeting

BRIDGE = ("projects", "1")
FUNDS = "编号,主体,资金名称,来源,指定用途,上期结转,收到,使用,结余,用在哪里\n"


def bridge(
    county: SmallCounty, *, paid: str = "800", state: str = "施工中", vote: str = "", year: int = 2026
) -> None:
    county.put(
        f"projects/{year}.csv", f"{PROJECTS}1,村集体,东沟桥,1000,,{vote},,石工队,900,,{paid},,,,{state},\n"
    )


def funding(county: SmallCounty, fund: str, *, paid: str = "800", quarter: str = "2026Q1") -> Funding:
    """Return the funding of a bridge with one payment of 800. ``fund`` is a row from its purpose onwards."""
    bridge(county, paid=paid)
    entries(county, "桥款,工程建设,,800,项目 1")
    county.put(f"special_funds/{quarter}.csv", f"{FUNDS}X1,村集体,修桥补助,县财政,{fund}\n")
    return funding_of(county.book(), BRIDGE)


def test_a_fund_for_this_project_alone_paid_what_it_used_and_not_what_it_received(county: SmallCounty):
    shares = funding(county, "东沟桥（项目 1）,0,600,500,100,").shares

    assert [(share.label, share.value) for share in shares] == [("修桥补助", 500), ("村集体账上另付", 300)]


@pytest.mark.parametrize(
    ("fund", "options"),
    [
        pytest.param("管护,0,600,500,100,东沟桥（项目 1）", {}, id="only mentioned"),
        pytest.param("东沟桥（项目 1）,0,600,500,100,", {"quarter": "2025Q4"}, id="used before the payment"),
        pytest.param(
            "东沟桥（项目 1）,100,0,100,0,", {"quarter": "2026Q2"}, id="an earlier table is missing"
        ),
    ],
)
def test_a_grant_is_shown_without_a_split_unless_the_records_prove_one(county, fund, options):
    funds = funding(county, fund, **options)

    assert funds.shares == ()
    assert [line.label for line in funds.grants] == ["修桥补助"]


def test_search_quotes_the_source_of_funds_and_lists_only_proven_shares(books):
    answers = {answer.name: answer for answer in funding_answers(books["qingshi"])}

    assert [line.value for line in answers["funding/2026-02"].lines] == [60_000, 40_200]
    assert [line.label for line in answers["funding/2026-04"].lines] == ["别的单位直接付"]
    assert "水利补助 65000 元，其余村集体出" in answers["funding/2025-04"].sentence
    assert answers["funding/2025-04"].lines == ()


def test_an_overpaid_project_shows_the_excess(county: SmallCounty):
    bridge(county, paid="950")
    progress = project_story(county.book(), BRIDGE).progress

    assert (progress.rest.label, progress.rest.figure, progress.percent) == ("比合同价多付", "50 元", 100)


@pytest.mark.parametrize(("state", "shows_unpaid"), [("停工", False), ("已完工", True)])
def test_a_cancelled_project_has_no_unpaid_amount(county: SmallCounty, state, shows_unpaid):
    bridge(county, state=state)
    meeting(county, "2026-01-01", "决定: [{事项: 修桥, 结果: 撤销, 关联: 项目 1}]")
    text = text_of(county.site(), "projects/no-1/")

    assert "合同价900元" in text
    assert ("还没付" in text) == shows_unpaid


def test_a_refused_request_is_not_shown_with_the_votes_for_the_whole_resolution(county: SmallCounty):
    bridge(county)
    meeting(
        county, "2026-01-01", "决定: [{事项: 路灯, 结果: 同意}, {事项: 加宽, 结果: 不同意, 关联: 项目 1}]"
    )
    (event,) = events_of(county.book(), BRIDGE)

    assert (event.note, event.votes) == ("加宽：不同意", ())


def test_a_payment_for_two_projects_names_the_other(county: SmallCounty):
    county.put(
        "projects/2026.csv", f"{PROJECTS}1,村集体,东沟桥,1000,,,,,,,,,,,,\n2,村集体,路灯,500,,,,,,,,,,,,\n"
    )
    entries(county, "首款,工程建设,,100,项目 1", "尾款,工程建设,,800,项目 1；项目 2")

    assert [event.title for event in events_of(county.book(), BRIDGE)] == ["首款", "尾款（和路灯合记一笔）"]


def test_the_bids_explain_why_a_cheaper_one_lost(sites):
    text = text_of(sites["qingshi"], "projects/no-2026-02/")

    assert "为什么是这家做4家报价川水建筑队中选126,000元合格报价中最低" in text
    assert "河口建材施工部121,000元不合格：没有提供施工资质和工伤保险材料这家还做过：二组蓄水池新建" in text


def test_a_cited_vote_that_failed_is_shown_as_failed(county: SmallCounty):
    bridge(county, vote="2026-01-01 村民代表会议")
    meeting(county, "2026-01-01", ayes=10)
    (event,) = events_of(county.book(), BRIDGE)

    assert event.note == "议事；同意的没有过半"
    assert event.votes == ("村民代表会议：同意 10 人，反对 30 人，弃权 0 人",)


def test_the_home_page_shows_the_project_under_way(sites):
    assert "三组道路硬化施工中2026年9月30日的记录已付100,200元还没付25,800元" in text_of(sites["qingshi"], "")
