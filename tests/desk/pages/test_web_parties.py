"""Payee, handler and approver travel with their ledger through the desk, and never reach what is public."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from generator.desk.pages.views.submission_view import submission_slug
from generator.desk.submission_service import GitRefusedError
from tests.support.desk.clerks import (
    EXPENSE,
    HEADING,
    INCOME,
    NOW,
    OPENING,
    PASSPHRASE,
    TARGET,
    TITLE,
    Clerk,
    enrolled,
    git,
    hand_in,
    reviewed,
    waiting,
)
from tests.support.desk.county import FINANCE
from tests.support.desk.publishing import new_publishing
from tests.support.git.repositories import Repo

pytestmark = pytest.mark.slow

_PRIVATE = "content_private/qingxi/qingshi/finance/2026-10.parties.csv"
_POSTING = {"posted_from": "2026-11-10", "posted_to": "2026-11-20", "place": "公开栏"}


def sheet(payee: str) -> bytes:
    rows = (f"{HEADING},收款人,经手人", f"{OPENING},,", f"{INCOME},,", f"{EXPENSE},{payee},乙山")
    return "\n".join((TITLE, *rows)).encode()


def submitted(clerk: Clerk, payee: str) -> str:
    assert hand_in(clerk, clerk.put_in("账.csv", sheet(payee)), **_POSTING).status == 302
    return waiting(clerk)


def undo(clerk: Clerk, address: str) -> None:
    office = clerk.context.office
    (name,) = (
        submission.name
        for submission in office.submissions()
        if address.endswith(submission_slug(submission.name))
    )
    office.undo(name, "报账员", "交错了", NOW, office.keys.reviewers()[0].name, PASSPHRASE)


def test_parties_are_reviewed_approved_corrected_and_undone_with_their_ledger(county: Path, tmp_path: Path):
    Repo(county / "content_private").commit("名单")
    clerk, path = Clerk(county, tmp_path / "home"), county / _PRIVATE
    enrolled(clerk)

    first = address = submitted(clerk, "甲施工队")
    assert "有 1 行写了对方、经办人或审批人" in clerk.get(address).text
    assert "对方（不公开） 甲施工队" in clerk.get(f"{address}/rows").text
    assert not path.exists()
    assert reviewed(clerk, address).status == 302
    assert "1200.00,甲施工队,乙山," in path.read_text()

    public = git(county, "rev-parse", "HEAD^{tree}")
    address = submitted(clerk, "丙施工队")
    assert "丙施工队（原来是甲施工队）" in clerk.get(f"{address}/rows").text
    assert reviewed(clerk, address).status == 302
    assert "丙施工队" in path.read_text()
    assert git(county, "rev-parse", "HEAD^{tree}") == public

    undo(clerk, address)
    assert "甲施工队" in path.read_text()
    undo(clerk, first)
    assert not path.exists()
    assert not (county / TARGET).exists()
    assert not git(county, "log", "--all", "-G甲施工队|丙施工队") + git(
        county, "log", "--all", "--grep=施工队"
    )


def test_an_entry_keeps_its_payee_when_its_amount_is_corrected(clerk: Clerk, county: Path) -> None:
    enrolled(clerk)
    reviewed(clerk, submitted(clerk, "甲施工队"))
    october = {"village": "qingshi", "item": "finance", "stem": "2026-10"}
    page = clerk.follow(clerk.post("/works/correction", october))

    page = clerk.mend(page, {"I4": "1290.00", "J4": "614613.18"}, page.field("file"), page.field("sheet"))
    reviewed(clerk, hand_in(clerk, page, reason="金额抄错").onward)

    assert "003,2026-10-09,修水渠,1290.00,甲施工队,乙山," in (county / _PRIVATE).read_text()


def test_a_returned_ledger_is_taken_up_with_its_parties_when_its_original_is_gone(clerk: Clerk) -> None:
    enrolled(clerk)
    address = submitted(clerk, "甲施工队")
    reviewed(clerk, address, act="return", reason="请再核对")
    office = clerk.context.office
    clerk.context.originals.drop(office.submissions()[0].name)

    page = clerk.follow(clerk.post(address.replace("/review/", "/submissions/") + "/take-up"))
    assert hand_in(clerk, page, **_POSTING).status == 302

    assert "对方（不公开） 甲施工队" in clerk.get(f"{waiting(clerk)}/rows").text


def test_no_copy_at_the_desk_outlives_a_name_that_was_erased_by_hand(
    clerk: Clerk, county: Path, tmp_path: Path
) -> None:
    enrolled(clerk)
    reviewed(clerk, submitted(clerk, "甲施工队"))
    (county / _PRIVATE).write_text((county / _PRIVATE).read_text().replace("甲施工队", ""))

    clerk.context.office.copies.expire_copies(lambda _any: False)

    files = (path for path in (tmp_path / "home").rglob("*") if path.is_file())
    assert not [path for path in files if "甲施工队".encode() in path.read_bytes()]


def test_the_countys_desk_sends_parties_to_the_lists_repository_alone(
    tmp_path_factory: pytest.TempPathFactory,
) -> None:
    publishing, content = (
        new_publishing(tmp_path_factory),
        "日期,金额,对方\n2026-09-03,1.00,甲施工队\n".encode(),
    )
    name = FINANCE.replace(".csv", ".parties.csv")
    handed = publishing.desk.hand_in(replace(publishing.desk.table(), parties=content))
    reviewer = publishing.office.keys.reviewers()[0]
    publishing.push_by_hand(name, content.replace("甲".encode(), "乙".encode()), is_list=True)
    assert publishing.settle() == ""
    with pytest.raises(GitRefusedError, match="记下的对方、经办人、审批人变了"):
        publishing.desk.sign_off(handed.name, reviewer)
    publishing.office.undo(handed.name, handed.role, "再交一次", NOW)

    again = publishing.desk.hand_in(replace(publishing.desk.table(), parties=content), minutes=20)
    publishing.desk.sign_off(again.name, reviewer, 25)

    assert publishing.settle(30) == ""
    assert publishing.is_in_step()
    assert "甲施工队" in publishing.server_lists.git("show", f"main:{name}")
    assert "parties" not in publishing.server.git("log", "--all", "--name-only")


def test_a_public_reason_names_nobody_who_stands_only_beside_a_row(clerk: Clerk) -> None:
    enrolled(clerk)
    address = submitted(clerk, "佘大勇")
    reviewed(clerk, address)
    office = clerk.context.office

    with pytest.raises(GitRefusedError, match="不要写是谁"):
        office.undo(
            office.submissions()[0].name,
            "报账员",
            "不是佘大勇",
            NOW,
            office.keys.reviewers()[0].name,
            PASSPHRASE,
        )
    page = clerk.put_in("账.csv", sheet("邝小芸").replace("水渠".encode(), "水沟".encode()))
    assert "不要写是谁" in hand_in(clerk, page, reason="少记了邝小芸的", **_POSTING).text
    asked = {"role": "报账员", "reason": "交错了", "look": "1"}
    assert "也换回这一份以前的" in clerk.post(address.replace("/review/", "/done/") + "/undo", asked).text
