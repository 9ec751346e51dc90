"""Two different events of one item and one date, which begin at the same path."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from tests.support.desk.accounts import PASSWORD, QINGSHI, Desk, Person
from tests.support.desk.clerks import Page, git, hand_in, waiting, work_of
from tests.support.desk.documents import begun, filled
from tests.support.sample import ROOT

pytestmark = pytest.mark.slow

WATER, POWER = "关于缴纳水费的通知", "关于停电的通知"


def notice(clerk: Person, title: str, day: str = "2026-10-09") -> Page:
    fields = {"标题": title, "日期": day, "发布": "青石村村民委员会", "正文": "请各户留意。"}
    return filled(clerk, begun(clerk, "notice"), fields)


def decide(supervisor: Person, act: str) -> str:
    address = waiting(supervisor)
    supervisor.post(address, {"act": act, "reason": "金额应为50元", "passphrase": PASSWORD})
    return address[-16:]


def test_a_returned_notice_outlasts_another_of_its_day_and_goes_beside_it(desk: Desk):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    hand_in(clerk, notice(clerk, WATER))
    name = decide(supervisor, "return")
    hand_in(clerk, notice(clerk, POWER))
    decide(supervisor, "pass")
    assert "金额应为50元" in clerk.get("/").text

    page = clerk.follow(clerk.post(f"/submissions/{name}/take-up", {}))
    assert "已经公开过" not in page.text
    assert hand_in(clerk, page).status == 302
    home = clerk.get("/").text
    assert ("第 2 份" in home, "金额应为50元" in home) == (True, False)


@pytest.mark.soak
def test_a_draft_outlasts_another_of_its_day_and_both_can_be_kept(desk: Desk):
    clerk = desk.person("clerk")
    water, power = notice(clerk, WATER), notice(clerk, POWER)
    hand_in(clerk, power)
    clash = hand_in(clerk, water)
    assert "两份都要" in clash.text
    assert f"{WATER}：还没提交" in clerk.get("/").text

    form = {"version": clash.field("version"), "paths": clash.field("paths")}
    clerk.post(f"{work_of(water)}/keep-both", form)
    assert hand_in(clerk, water).status == 302
    assert [submission.state for submission in clerk.context.office.submissions()] == ["waiting", "waiting"]


def test_a_second_notice_of_today_is_no_correction_of_the_first(desk: Desk):
    clerk = desk.person("clerk")
    today = clerk.context.day(clerk.context.snapshot()).isoformat()
    hand_in(clerk, notice(clerk, POWER, today))
    decide(desk.person("supervisor"), "pass")

    assert "已经公开过" not in notice(clerk, WATER, today).text


@pytest.mark.soak
def test_a_returned_table_outlasts_another_of_its_day_and_both_can_be_kept(county: Path, tmp_path: Path):
    shutil.copy(ROOT / "schemas/land_compensation.yaml", county / "schemas")
    git(county, "add", "schemas")
    git(county, "commit", "-qm", "Add an item")
    desk = Desk(county, tmp_path / "home")
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    road = (ROOT / "content" / QINGSHI / "land_compensation/2025-10-09.csv").read_text("utf-8")
    says = {"village": "qingshi", "item": "land_compensation", "period": "2026-10-09"}
    hand_in(clerk, clerk.put_in("路.csv", road.encode(), **says))
    name = decide(supervisor, "return")
    hand_in(clerk, clerk.put_in("渠.csv", road.replace("县道拓宽", "水渠改线").encode(), **says))
    assert "金额应为50元" in clerk.get("/").text

    page = clerk.follow(clerk.post(f"/submissions/{name}/take-up", {}))
    clash = hand_in(clerk, page)
    form = {"version": clash.field("version"), "paths": clash.field("paths")}
    clerk.post(f"{work_of(page)}/keep-both", form)
    hand_in(clerk, page)
    stems = {Path(submission.paths[0]).stem for submission in clerk.context.office.waiting()}
    assert stems == {"2026-10-09", "2026-10-09--2"}
