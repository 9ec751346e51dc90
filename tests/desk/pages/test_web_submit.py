"""Handing in, reviewing, taking back: with real git, real keys, and two clerks at one period."""

from __future__ import annotations

import re
from io import BytesIO
from pathlib import Path

import pytest

from tests.support.desk.clerks import (
    EXPENSE,
    INCOME,
    OPENING,
    TARGET,
    Clerk,
    enrolled,
    git,
    hand_in,
    in_county,
    lean_git_county,
    ledger,
    reviewed,
    waiting,
    work_of,
)

pytestmark = pytest.mark.slow

DISPLAY = {"posted_from": "2026-10-15", "posted_to": "2026-11-05", "place": "村委会公开栏"}


def test_a_submission_waits_and_the_clerk_s_files_are_gone(clerk: Clerk, county: Path):
    page = hand_in(clerk, clerk.put_in("账.csv", ledger()), **DISPLAY)

    home = clerk.follow(page)
    assert "已提交，等第二个人审核：青石村 财务收支 2026-10" in home.text
    assert "报账员编制" in home.text
    assert list((clerk.context.home / "works").iterdir()) == []
    assert not (county / TARGET).exists()
    assert git(county, "status", "--porcelain") == ""


def test_a_role_is_asked_for_and_a_display_that_ends_before_it_begins_is_refused(clerk: Clerk):
    page = clerk.put_in("账.csv", ledger())
    nobody = hand_in(clerk, page, role="")
    backwards = hand_in(clerk, page, posted_from="2026-11-05", posted_to="2026-10-05")
    no_day = hand_in(clerk, page, posted_from="十月五日")

    assert (nobody.status, backwards.status, no_day.status) == (422, 422, 422)
    assert "请写是谁编制的" in nobody.text
    assert "张贴的最后一天在第一天前面" in backwards.text
    assert "日期请写成" in no_day.text


def test_a_correction_asks_why_and_shows_what_changes(clerk: Clerk, county: Path):
    old = (county / "content/qingxi/qingshi/finance/2026-09.csv").read_text(encoding="utf-8")
    sheet = old.replace("9 月垃圾清运费", "九月垃圾清运费")
    page = clerk.put_in("青石村2026年9月财务收支.csv", sheet.encode("utf-8"))
    assert "要换掉已有的内容" in page.text
    assert "改 1 行" in page.text

    silent = hand_in(clerk, page)
    assert silent.status == 422
    assert "要写为什么更正" in silent.text

    clerk.follow(hand_in(clerk, page, reason="摘要写错了字"))
    text = clerk.get(waiting(clerk)).text
    assert "更正原因：摘要写错了字" in text
    assert "摘要： 9 月垃圾清运费 → 九月垃圾清运费" in text


def other_ledger() -> bytes:
    return ledger(OPENING, INCOME, EXPENSE.replace("修水渠", "修灌溉水渠"))


def test_the_second_clerk_may_leave_it_to_the_first_and_keeps_the_own_sheet(clerk: Clerk):
    other = clerk.beside()
    first, second = clerk.put_in("账.csv", ledger()), other.put_in("乙.csv", other_ledger())
    clerk.follow(hand_in(clerk, first))
    clash = hand_in(other, second)

    form = {"version": clash.field("version"), "paths": clash.field("paths")}
    home = other.follow(other.post(f"{work_of(second)}/give-up", form))

    assert "没有别的要交了" in home.text
    assert "乙.csv" in home.text


def test_only_the_reviewer_sees_who_left_a_list(clerk: Clerk, county: Path):
    path = county / "content_private/qingxi/qingshi/subsidy/2026Q3--elderly.csv"
    lines = path.read_text(encoding="utf-8").splitlines()
    name = lines[1].split(",")[2]
    sheet = "\n".join((*lines[:-1], ""))
    page = clerk.put_in("青石村2026年第三季度高龄津贴.csv", sheet.encode(), item="subsidy", slug="elderly")
    assert "少 1 行" in page.text

    clerk.follow(hand_in(clerk, page, reason="多列了一户"))

    review = clerk.get(waiting(clerk))
    assert name not in review.html
    assert lines[-1].split(",")[2] in review.text
    assert lines[-1].split(",")[2] not in git(county, "log", "--all", "--patch")


def test_finished_work_is_sent_to_the_far_side_or_carried_there(clerk: Clerk, county: Path, tmp_path: Path):
    alone = clerk.post("/send")
    assert alone.status == 409

    clerk.follow(hand_in(clerk, clerk.put_in("账.csv", ledger())))
    page = clerk.follow(clerk.post("/bundles"))
    name = re.search(r'href="(/bundles/[^"]+)"', page.html)
    assert name is not None
    bundle = clerk.get(name[1])
    assert bundle.content.startswith(b"# v")

    town = tmp_path / "town"
    git(tmp_path, "clone", "--quiet", str(county), str(town))
    git(town, "remote", "remove", "origin")
    (town / "content_private").mkdir(exist_ok=True)
    far = Clerk(town, tmp_path / "far")
    far.follow(far.post("/receive", {"bundle": (BytesIO(bundle.content), "来.bundle")}))
    assert "青石村 财务收支 2026-10" in far.get("/review").text


def test_a_carried_file_that_is_no_bundle_is_refused(clerk: Clerk):
    page = clerk.post("/receive", {"bundle": (BytesIO(b"not a bundle"), "来.bundle")})
    none = clerk.post("/receive")

    assert page.status == 409
    assert none.status == 422
    assert "没有办成" in page.text


def test_without_git_sheets_are_checked_all_the_same(tmp_path: Path, county: Path):
    (county / ".git").rename(tmp_path / "elsewhere")
    clerk = Clerk(county, tmp_path / "home2")

    assert "还不能提交" in clerk.get("/").text
    assert "都对上了" in clerk.put_in("账.csv", ledger()).text


@in_county(lean_git_county)
def test_each_village_s_committee_signs_its_own_part_of_what_was_handed_in_together(clerk: Clerk):
    other = ledger(title="竹园村2026年10月财务收支公开表")
    page = clerk.follow(
        clerk.post("/works", {"files": [(BytesIO(ledger()), "甲.csv"), (BytesIO(other), "乙.csv")]})
    )

    text = clerk.follow(hand_in(clerk, page)).text

    assert "青石村 财务收支 2026-10、竹园村 财务收支 2026-10" in text
    assert "原表留给审核和查账的人看，最多留 30 天" in text
    parts = [submission.titles for submission in clerk.context.office.submissions()]
    assert sorted(parts) == [("竹园村 财务收支 2026-10",), ("青石村 财务收支 2026-10",)]


def test_a_name_is_not_taken_for_a_role_and_the_form_keeps_what_was_written(clerk: Clerk):
    page = hand_in(clerk, clerk.put_in("账.csv", ledger()), role="田桂英", place="村委会公开栏")

    assert page.status == 409
    assert "这里写身份（例如报账员），不写姓名" in page.text
    assert page.field("place") == "村委会公开栏"
    assert clerk.context.office.submissions() == []


def test_a_nil_declaration_is_ticked_signed_and_entered(county: Path, tmp_path: Path):
    settings = county / "site_config/county.yaml"
    text = settings.read_text(encoding="utf-8")
    settings.write_text(re.sub(r"(?m)^as_of:.*$", 'as_of: "2026-12-18"', text), encoding="utf-8")
    git(county, "commit", "--quiet", "--all", "--message=年底")
    clerk = Clerk(county, tmp_path / "home")
    page = clerk.get("/nil?village=qingshi")
    assert "2026年10月 财务收支" in page.text
    form = {"village": "qingshi", "period": ["finance/2026-10"], "role": "报账员"}

    assert clerk.post("/nil", form | {"period": []}).status == 422
    clerk.follow(clerk.post("/nil", form))

    assert 'value="finance/2026-10"' not in clerk.get("/nil?village=qingshi").html
    enrolled(clerk)
    assert "本期无：没有要公开的内容" in clerk.get(waiting(clerk)).text
    clerk.follow(reviewed(clerk, waiting(clerk)))
    register = (county / "content/qingxi/qingshi/publications.csv").read_text(encoding="utf-8")
    assert register.splitlines()[-1].startswith("财务收支,2026-10,1,本期无,报账员,村务监督委员会,2026-12-18,")
    assert not (county / TARGET).exists()


def test_looking_again_keeps_what_was_typed_and_submits_nothing(clerk: Clerk):
    draft = clerk.put_in("账.csv", ledger())

    page = clerk.follow(hand_in(clerk, draft, act="look", **DISPLAY))

    assert {name: page.field(name) for name in DISPLAY} == DISPLAY
    assert not clerk.context.office.waiting()


def test_an_approval_that_cannot_move_the_branch_says_so_and_changes_nothing(clerk: Clerk, county: Path):
    enrolled(clerk)
    hand_in(clerk, clerk.put_in("账.csv", ledger()))
    address = waiting(clerk)
    hook = county / ".git/hooks/reference-transaction"
    hook.parent.mkdir(exist_ok=True)
    hook.write_text("#!/bin/sh\nexit 1\n", encoding="utf-8")
    hook.chmod(0o755)

    assert "没有签署成功" in reviewed(clerk, address).text
    assert not (county / TARGET).exists()
    assert waiting(clerk) == address
