"""Several people work on one village's tables, and nobody's entry goes or is sent without her knowing."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.support.desk.accounts import PASSWORD, Desk, Person
from tests.support.desk.clerks import git, hand_in, ledger, waiting, work_of
from tests.support.desk.rows import ShownForm, register_county, rows_of, send

pytestmark = pytest.mark.slow

APPROVE = {"act": "pass", "passphrase": PASSWORD}
QUESTION = {"渠道": "微信", "类别": "财务", "承办": "村委会", "结果": "办理中", "受理日": "2026-11-19"}


@pytest.fixture
def county(tmp_path: Path) -> Path:
    return register_county(tmp_path / "county")


def asked(person: Person, words: str) -> str:
    """Hand in a villager's question, and return the submission's short name."""
    person.desk.wait(minutes=1)
    page = send(person, person.get("/rows/qingshi/petitions/form"), {**QUESTION, "诉求": words})
    return hand_in(person, page).onward[-16:]


def test_withdrawing_the_last_of_merged_rows_leaves_the_earlier_ones_waiting(desk: Desk, county: Path):
    clerk, township = desk.person("clerk"), desk.person("township", "qingxi")
    before = len(rows_of(county, "petitions"))
    asked(clerk, "路灯不亮")
    asked(township, "水管漏水")

    page = township.follow(township.post(f"/done/{asked(township, '填错了村')}/undo", {"reason": "填错"}))
    assert "还在等审核" in page.text
    form = township.follow(township.post(f"/submissions/{waiting(clerk)[-16:]}/take-up", {"withdraw": "1"}))
    desk.person("supervisor").post(waiting(clerk), APPROVE)

    assert (ShownForm(form).values["field.诉求"], len(desk.context.uploads.removals())) == ("水管漏水", 0)
    assert len(list(desk.context.uploads.listed(desk.now))) == 1
    assert [row["诉求"] for row in rows_of(county, "petitions")[before:]] == ["路灯不亮"]


def test_only_an_auditor_sees_the_accounts_that_handed_in_and_approved(desk, county):
    clerk = desk.person("clerk", name="王秀英")
    supervisor = desk.person("supervisor", name="李桂兰")
    review = hand_in(clerk, clerk.put_in("账.csv", ledger())).onward

    supervisor.post(review, APPROVE)

    auditor = desk.person("auditor")
    township = desk.person("township", "qingxi")
    for address in (review, review.replace("review", "done")):
        assert "提交账号：王秀英 · 审核账号：李桂兰" in auditor.get(address).text
        assert "王秀英" not in township.get(address).text + supervisor.get(address).text
    assert not re.search("王秀英|李桂兰", git(county, "log", "--all", "--patch", "--format=fuller"))


def test_a_draft_that_changed_after_its_preview_is_shown_again_with_the_change(desk: Desk):
    clerk, township = desk.person("clerk"), desk.person("township", "qingxi")
    work = work_of(clerk.put_in("账.csv", ledger()))
    seen = clerk.get(f"{work}/submit").field("version")
    township.mend(township.get(work), {"D5": "付招待费"})

    page = clerk.post(f"{work}/submit", {"version": seen, "place": "村口"})

    assert (page.status, page.field("place"), desk.context.office.submissions()) == (409, "村口", [])
    assert "D5 （表上原来的） 付招待费" in page.text
    assert "公开后就是这样" in page.text
    assert clerk.post(f"{work}/submit", {"version": page.field("version")}).status == 302


def test_the_supervisor_reads_which_payment_a_question_is_about(desk: Desk, county: Path):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    payment = next(row for row in rows_of(county, "finance", "2026-09") if row["序号"] == "012")
    page = send(
        clerk, clerk.get("/rows/qingshi/petitions/form"), asked_page="qingshi-finance-2026-09", act="list"
    )
    hand_in(
        clerk,
        send(clerk, page, {**QUESTION, "诉求": "为什么这样多"}, asked_row="qingshi-finance-2026-09-012"),
    )

    for address in (waiting(supervisor), f"{waiting(supervisor)}/rows"):
        text = supervisor.get(address).text
        assert f"第 12 号 {payment['日期']} {payment['摘要']}" in text
        assert "qingshi-finance-2026-09-012" not in text
