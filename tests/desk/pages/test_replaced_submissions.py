"""What is replaced, reverted or entered again is told truly to the colleague, the reviewer and the public."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.support.counties import changed
from tests.support.desk.accounts import PASSWORD, QINGSHI, Desk, Person
from tests.support.desk.clerks import (
    EXPENSE,
    INCOME,
    OPENING,
    TITLE,
    git,
    hand_in,
    ledger,
    waiting,
)

pytestmark = pytest.mark.slow

SIGNED = {"passphrase": PASSWORD}
CORRECTED = ledger(OPENING, INCOME, EXPENSE.replace("1200.00,614703.18", "1110.00,614793.18"))
NOVEMBER = ledger(
    "001,2026-11-01,,上月结转,村集体,银行,上月结转,,,614703.18,", title=TITLE.replace("10月", "11月")
)


def passed(clerk: Person, supervisor: Person, sheet: bytes, **form: str) -> str:
    handed = hand_in(clerk, clerk.put_in("账.csv", sheet), **form)
    address = supervisor.post(handed.onward, {"act": "pass", **SIGNED}).onward
    clerk.desk.wait(minutes=3)
    return address


def test_money_that_opens_in_another_account_gets_no_tick(desk: Desk):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    passed(clerk, supervisor, ledger())
    sheet = NOVEMBER.decode("gbk").replace("银行", "现金").encode("gbk")

    text = supervisor.get(hand_in(clerk, clerk.put_in("账.csv", sheet)).onward).text

    assert "上期结余接得上" not in text
    assert re.search("请多看一眼.*现金.*银行|请多看一眼.*银行.*现金", text)


def test_a_sheet_that_goes_over_a_colleagues_is_told_to_her_and_to_the_reviewer(desk: Desk):
    clerk, township = desk.person("clerk"), desk.person("township", "qingxi")
    first = hand_in(clerk, clerk.put_in("账.csv", ledger())).onward
    draft = township.put_in("账.csv", CORRECTED)

    second = hand_in(township, draft, over=hand_in(township, draft).field("over")).onward

    assert re.search("换掉了.*先交的.*支出.*1200.00 → 1110.00", desk.person("supervisor").get(second).text)
    assert ["换掉了这一份" in clerk.get(address).text for address in ("/", first)] == [True, True]


def test_days_that_were_asked_for_a_table_are_not_signed_onto_its_correction(desk: Desk, county: Path):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    first = passed(clerk, supervisor, ledger())
    days = {"posted_from": "2026-11-23", "posted_to": "2026-12-15", "place": ""}
    asked = clerk.post(f"{first}/ask-posting", days).onward
    passed(clerk, supervisor, CORRECTED, reason="金额抄错")

    answers = [supervisor.post(address, days | SIGNED).status for address in (asked, f"{first}/posting")]

    assert answers == [409, 409]
    assert "2026-11-23" not in (county / "content" / QINGSHI / "publications.csv").read_text("utf-8")


def test_a_nil_that_a_table_has_replaced_cannot_be_reverted(desk: Desk, county: Path):
    changed(county, "site_config/county.yaml", ("2026-10-20", "2026-12-18"))
    git(county, "commit", "--quiet", "--all", "--message=年底")
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    clerk.post("/nil", {"village": "qingshi", "period": "finance/2026-10"})
    nil = supervisor.post(waiting(supervisor), {"act": "pass", **SIGNED}).onward
    passed(clerk, supervisor, ledger(), reason="有收支")

    answer = clerk.post(f"{nil}/undo", {"reason": "交错了"})

    assert (answer.status, "不能整份撤回" in answer.text) == (409, True)
