"""One row by a short form: a question and its answer, a project's progress, a contract."""

from __future__ import annotations

import re
from datetime import timedelta
from pathlib import Path

import pytest

from tests.support.desk.accounts import ZHUYUAN
from tests.support.desk.clerks import Clerk, Page, enrolled, hand_in, reviewed, waiting, work_of
from tests.support.desk.rows import VILLAGE, ShownForm, register_year, rows_of, send
from tests.support.importer.reading import ROOT

pytestmark = pytest.mark.slow

QUESTIONS = "/rows/qingshi/petitions/form"
QUESTION = {"渠道": "微信", "类别": "财务", "诉求": "这一笔为什么这样多", "承办": "村委会", "结果": "办理中"}
ROAD = "/rows/qingshi/projects/form?table=2026&row=2026-02"


@pytest.fixture
def county(tmp_path: Path) -> Path:
    return register_year(tmp_path / "county")


def ask(clerk: Clerk, words: str) -> Page:
    return send(clerk, clerk.get(QUESTIONS), {**QUESTION, "受理日": "2026年11月19日", "诉求": words})


def approve(clerk: Clerk) -> None:
    if not clerk.context.office.keys.reviewers():
        enrolled(clerk)
    assert reviewed(clerk, waiting(clerk)).status == 302


def previewed(clerk: Clerk, page: Page, address: str) -> Page:
    return clerk.get(f"/preview/work/{work_of(page).rpartition('/')[2]}/qingshi/{address}")


@pytest.mark.parametrize("way", ["another row", "taken up"])
def test_a_row_is_compared_only_with_its_own_return(clerk, way):
    enrolled(clerk)
    hand_in(clerk, ask(clerk, "路灯不亮"))
    returned = waiting(clerk)
    reviewed(clerk, returned, act="return", reason="写清是哪一组")
    soon = clerk.context.clock() + timedelta(minutes=5)
    clerk.context.clock = lambda: soon

    if way == "taken up":
        form = clerk.follow(clerk.post(f"/submissions/{returned[-16:]}/take-up"))
        assert "写清是哪一组" in form.text
        hand_in(clerk, send(clerk, form, {"诉求": "三组路灯不亮"}))
    else:
        hand_in(clerk, ask(clerk, "水管漏水"))

    assert ("写清是哪一组" in clerk.get(waiting(clerk)).text) == (way != "another row")


def test_progress_needs_no_reason_and_changes_only_its_cells(clerk, county):
    expected = rows_of(county, "projects")
    expected[2] |= {"进度": "已完工", "完工日": "2026-10-15", "已付": "120000.00"}

    page = send(clerk, clerk.get(ROAD), {"进度": "已完工", "完工日": "10月15日", "已付": "12万"})
    reviewers_page = clerk.follow(hand_in(clerk, page))
    approve(clerk)

    assert rows_of(county, "projects") == expected
    assert "更新：1 条有新情况：已付、完工日、进度" in reviewers_page.text


def test_changing_what_was_published_is_a_correction_and_needs_a_reason(clerk):
    page = send(clerk, clerk.get(ROAD), {"预算": "140000"})

    assert (page.has_field("reason"), hand_in(clerk, page).status) == (True, 422)


def test_a_contract_is_numbered_and_attached_to_a_project(clerk):
    cells = {"主体": "村集体", "标的": "道路施工合同", "承包方": "川水建筑队", "合同总额": "12.6万"}
    cells |= {"本年应收": "3,000", "已收": "1000元"}

    page = send(clerk, clerk.get("/rows/qingshi/contracts/form"), cells, thing="三组道路硬化（项目 2026-02）")

    row = clerk.context.read(clerk.context.drafts()[0]).tables[0].rows()[-1]
    assert re.fullmatch(r"2026-\d\d", row["合同号"])
    assert (row["合同总额"], row["欠收"]) == ("126000.00", "2000.00")
    assert "承包租赁合同：道路施工合同" in previewed(clerk, page, "projects/no-2026-02/").text


def test_a_notice_can_be_linked_to_the_project_that_it_names(clerk, county):
    (county / "schemas/notice.yaml").write_bytes((ROOT / "schemas/notice.yaml").read_bytes())
    page = clerk.follow(clerk.post("/documents", {"village": "qingshi", "item": "notice"}))
    page = send(clerk, page, {"正文": "同意追加三组道路硬化的路肩。"}, act="save")
    assert "这里写到了「三组道路硬化」" in page.text

    linked = send(clerk, page, thing="三组道路硬化（项目 2026-02）", act="save")
    unlinked = send(clerk, linked, thing="", act="save")

    assert ShownForm(linked).values["field.正文"] == "同意追加三组道路硬化的路肩。（项目 2026-02）"
    assert ShownForm(unlinked).values["field.正文"] == "同意追加三组道路硬化的路肩。"


def test_a_countys_own_register_gets_a_form_and_a_ledger_does_not(clerk, county):
    (county / "schemas/lamps.yaml").write_text(
        """name: lamps
title: 路灯维修
description: 修了哪些路灯
fields:
  - {name: 编号, type: string, example: L01, constraints: {required: true, unique: true}}
  - {name: 位置, type: string, role: lead, example: 村口, constraints: {required: true}}
primaryKey: [编号]
disclosure:
  {category: services, question: 修了没有？, layout: register, cadence: yearly, applies_to: [village]}
""",
        "utf-8",
    )
    offered = clerk.get("/rows?village=qingshi").html

    hand_in(clerk, send(clerk, clerk.get("/rows/qingshi/lamps/form"), {"位置": "桥头"}))
    approve(clerk)

    assert ("/rows/qingshi/lamps" in offered, "/rows/qingshi/finance" in offered) == (True, False)
    assert rows_of(county, "lamps") == [{"编号": "L01", "位置": "桥头"}]
    assert "路灯维修,2026,1,公开," in (county / VILLAGE / "publications.csv").read_text("utf-8")


def test_a_clerk_sees_the_forms_of_her_own_village_only(desk):
    neighbour = desk.person("clerk", ZHUYUAN)

    assert 'href="/rows"' in neighbour.get("/").html
    assert ("青石" in neighbour.get("/rows").html, neighbour.get(ROAD).status) == (False, 403)


def test_a_figure_that_a_colleague_changed_meanwhile_is_asked_about(clerk, county):
    opened = clerk.get(ROAD)
    stored = send(clerk, opened, {"已付": "125000"})
    hand_in(clerk, send(clerk, opened, {"已付": "120000"}))

    refused = clerk.post(f"{work_of(stored)}/submit", {"version": stored.field("version"), "role": "报账员"})
    assert (refused.status, "现在是「120000.00」" in refused.text) == (422, True)
    assert f'href="{work_of(stored)}"' in refused.html
    asked = send(clerk, opened, {"已付": "125000", "进度": "已完工", "完工日": "10月15日"})
    assert "现在是「120000.00」" in asked.text
    assert ShownForm(asked).values["field.已付"] == "125000.00"
    hand_in(clerk, send(clerk, asked, {"已付": "125000.00"}))
    approve(clerk)

    assert [rows_of(county, "projects")[2][name] for name in ("已付", "进度")] == ["125000.00", "已完工"]


def test_a_typed_number_that_is_taken_is_refused_in_the_words_of_a_form(clerk):
    page = send(clerk, clerk.get(QUESTIONS), {**QUESTION, "编号": "Q-2026-001"})

    assert ("已经有一条用了这个编号" in page.text, "删去一行" in page.text) == (True, False)


def test_today_s_date_without_a_year_is_completed(clerk):
    today = clerk.context.day(clerk.context.snapshot())

    send(clerk, clerk.get(QUESTIONS), {**QUESTION, "受理日": f"{today.month}月{today.day}日"})

    row = clerk.context.read(clerk.context.drafts()[0]).tables[0].rows()[-1]
    assert row["受理日"] == today.isoformat()
