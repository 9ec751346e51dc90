"""本期无 for a list of persons, wherever the lists are kept."""

from __future__ import annotations

import re
import shutil
from pathlib import Path

import pytest

from tests.support.counties import changed
from tests.support.desk.accounts import PASSWORD, QINGSHI, Desk
from tests.support.desk.clerks import git, hand_in, waiting
from tests.support.desk.county import CLERK, REGISTER
from tests.support.git.repositories import Repo

pytestmark = pytest.mark.slow

NIL = {"village": "qingshi", "period": "subsidy/2026Q4", "role": CLERK}
DAYS = {"posted_from": "2026-12-20", "posted_to": "2027-01-10", "place": "村部"}


def test_a_nil_list_is_returned_approved_posted_reverted_and_replaced(county: Path, tmp_path: Path):
    lists = tmp_path / "lists/content"
    shutil.move(county / "content_private", lists)
    apart = ("private_content: content_private", "private_content: ../lists/content")
    changed(county, "site_config/county.yaml", apart, ("2026-10-20", "2026-12-20"))
    git(county, "commit", "--quiet", "--all", "--message=名单另放")
    Repo(lists.parent).commit("名单")
    desk = Desk(county, tmp_path / "home")
    clerk = desk.person("clerk")
    supervisor = desk.person("supervisor")
    signed = {"passphrase": PASSWORD}

    def decide(act: str) -> str:
        return supervisor.follow(
            supervisor.post(waiting(clerk), signed | {"act": act, "reason": "再查"})
        ).onward

    def declare(act: str) -> str:
        clerk.context.clock, now = (lambda: now.replace(minute=now.minute + 3)), clerk.context.clock()
        clerk.follow(clerk.post("/nil", NIL))
        assert "本期无：没有要公开的内容" in supervisor.get(waiting(clerk)).text
        return decide(act)

    def register() -> str:
        return (county / REGISTER).read_text("utf-8")

    declare("return")
    page = declare("pass")
    supervisor.follow(supervisor.post(f"{page}/posting", DAYS | signed))
    assert "2026Q4,1,本期无,报账员" in register().splitlines()[-1]
    assert "2026-12-20,2027-01-10,村部" in register().splitlines()[-1]
    revert = signed | {"reason": "登记错了", "role": CLERK}
    clerk.follow(clerk.post(f"{page}/undo", revert))
    supervisor.follow(supervisor.post(waiting(supervisor), signed))
    assert "补贴发放,2026Q4" not in register()

    page = declare("pass")
    rows = (lists / QINGSHI / "subsidy/2026Q3--elderly.csv").read_text("utf-8")
    without_remarks = re.sub(r"\d+ 月起享受", "", rows)
    sheet = f"青石村2026年第四季度高龄津贴发放公示表\n{without_remarks}".encode()
    assert hand_in(clerk, clerk.put_in("名单.csv", sheet), reason="后来发了", **DAYS).status == 302
    decide("pass")
    assert "补贴发放,2026Q4--elderly,2,更正" in register()
    assert "<h1>后来又改过" in clerk.get(page).html.replace("</svg>", "<h1>")
