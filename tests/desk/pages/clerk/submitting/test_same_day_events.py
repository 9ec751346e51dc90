"""Two different events of one item and one date, which begin at the same path."""

from __future__ import annotations

import pytest

from tests.support.desk.accounts import PASSWORD, Desk, Person
from tests.support.desk.clerks import Page, hand_in, waiting
from tests.support.desk.documents import begun, filled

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
