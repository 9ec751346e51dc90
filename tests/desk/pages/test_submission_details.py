"""What a submission carries survives merging, sending back and taking up; a task that is done leaves."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.counties import changed
from tests.support.desk.accounts import PASSWORD, QINGSHI, Desk, Person
from tests.support.desk.clerks import (
    EXPENSE,
    INCOME,
    OPENING,
    TITLE,
    Page,
    git,
    hand_in,
    ledger,
    waiting,
    work_of,
)
from tests.support.desk.rows import register_county, rows_of, send

pytestmark = pytest.mark.slow

APPROVE, RETURN = ({"act": act, "passphrase": PASSWORD, "reason": "请写清楚"} for act in ("pass", "return"))
QUESTION = {"渠道": "微信", "类别": "财务", "承办": "村委会", "结果": "办理中", "受理日": "2026-11-19"}
DAYS = {"posted_from": "2026-11-23", "posted_to": "2026-12-15", "place": "村部"}


@pytest.fixture
def county(tmp_path: Path) -> Path:
    return register_county(tmp_path / "county")


def question(person: Person, words: str) -> Page:
    person.desk.wait(minutes=1)
    return send(person, person.get("/rows/qingshi/petitions/form"), {**QUESTION, "诉求": words})


def correction(person: Person, number: int, words: str) -> Page:
    person.desk.wait(minutes=1)
    form = person.get(f"/rows/qingshi/petitions/form?table=2026&row=Q-2026-00{number}")
    return send(person, form, {"诉求": words})


def drafts(person: Person) -> list[str]:
    return sorted(set(re.findall("/works/[0-9a-f]{16}", person.board().html)))


def last_line(county: Path) -> str:
    return (county / "content" / QINGSHI / "publications.csv").read_text("utf-8").splitlines()[-1]


@pytest.mark.soak
def test_days_reasons_and_preparers_survive_a_merge(desk: Desk, county: Path):
    clerk, township = desk.person("clerk"), desk.person("township", "qingxi")
    second = correction(township, 2, "二组机耕道塌了")
    first = hand_in(clerk, correction(clerk, 1, "四组水管冻裂"), reason="听错了", **DAYS).onward
    assert "2026-12-15" in township.get(f"{work_of(second)}/submit").text
    merged = hand_in(township, second, reason="写漏了").onward

    assert "报账员、乡镇代理会计编制" in clerk.get(merged).text
    assert f'href="{merged}"' in clerk.get(first).html
    desk.person("supervisor").post(merged, APPROVE)
    assert re.search("报账员、乡镇代理会计.*2026-11-23,2026-12-15,村部.*听错了；写漏了", last_line(county))


@pytest.mark.soak
def test_days_and_the_reason_come_back_with_a_merged_correction(desk: Desk):
    clerk, township = desk.person("clerk"), desk.person("township", "qingxi")
    hand_in(clerk, correction(clerk, 1, "四组水管冻裂"), reason="听错了", **DAYS)
    merged = hand_in(township, question(township, "路灯不亮"), reason="听错了").onward
    desk.person("supervisor").post(merged, RETURN)

    page = clerk.get(f"{work_of(clerk.post(f'/submissions/{merged[-16:]}/take-up'))}/submit")

    assert ({name: page.field(name) for name in DAYS}, "听错了</textarea>" in page.html) == (DAYS, True)


@pytest.mark.parametrize("is_discarded", [False, True])
def test_rows_that_a_colleague_took_up_are_sent_back_only_if_she_discards_one(desk: Desk, is_discarded: bool):
    clerk, township = desk.person("clerk"), desk.person("township", "qingxi")
    hand_in(clerk, question(clerk, "路灯不亮"))
    merged = hand_in(township, question(township, "水管漏水")).onward
    desk.person("supervisor").post(merged, RETURN)
    township.post(f"/submissions/{merged[-16:]}/take-up")

    for number, work in enumerate(drafts(township)):
        if is_discarded:
            township.post(f"{work}/drop")
        else:
            hand_in(township, send(township, township.get(work), {"诉求": f"写清楚的第{number}件"}))

    assert ("请写清楚" in clerk.get("/").text) == is_discarded


@pytest.mark.soak
def test_a_month_that_followed_a_revert_can_be_posted(desk: Desk, county: Path):
    changed(county, "site_config/county.yaml", ("2026-10-20", "2026-12-18"))
    git(county, "commit", "--quiet", "--all", "--message=年底")
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    corrected = ledger(OPENING, INCOME, EXPENSE.replace("1200.00,614703.18", "1110.00,614793.18"))
    november = ledger(
        "001,2026-11-01,,上月结转,村集体,银行,上月结转,,,614793.18,", title=TITLE.replace("10月", "11月")
    )
    pages = []
    for sheet in (ledger(), corrected, november):
        hand_in(clerk, clerk.put_in("账.csv", sheet), reason="抄错")
        pages.append(supervisor.post(waiting(supervisor), APPROVE).onward)
        desk.wait(minutes=3)
    asked = clerk.post(f"{pages[1]}/undo", {"reason": "改错了"}).onward
    assert re.search("2026年11月.*614,793.18.*撤回以后.*614,703.18", supervisor.get(waiting(supervisor)).text)
    supervisor.follow(supervisor.post(asked, APPROVE | {"following": "1"}))
    assert rows_of(county, "finance", "2026-11")[0]["结余"] == "614703.18"

    assert re.search("又变过.*下载张贴稿.*贴好了.*去更正", clerk.get(pages[2]).text)
    supervisor.follow(supervisor.post(f"{pages[2]}/posting", DAYS | {"passphrase": PASSWORD}))
    assert re.search(",2026-11,2,.*2026-11-23,2026-12-15,村部", last_line(county))


@pytest.mark.soak
def test_a_draft_of_what_is_published_is_no_task(desk: Desk):
    clerk = desk.person("clerk")
    hand_in(clerk, clerk.put_in("账.csv", ledger()))
    desk.person("supervisor").post(waiting(clerk), APPROVE)
    desk.wait(minutes=3)

    clerk.put_in("又一份.csv", ledger())

    assert "又一份.csv：上次打开时和已公开的相同" in clerk.get("/").text


def contract(person: Person, column: str, cell: str) -> str:
    person.desk.wait(minutes=1)
    form = person.get("/rows/qingshi/contracts/form?table=2026&row=2024-03")
    return hand_in(person, send(person, form, {column: cell}), reason="写错了").onward


@pytest.mark.soak
def test_a_computed_cell_and_one_s_own_second_thought_replace_nobody_s_entry(desk: Desk):
    clerk, township = desk.person("clerk"), desk.person("township", "qingxi")
    first = contract(clerk, "已收", "3000")
    merged = contract(township, "本年应收", "10000")

    assert ("换掉" in clerk.get(merged).text, "被退回" in clerk.get("/").text) == (False, False)
    for address in ("/done", first, first.replace("review", "done")):
        assert ("已合并" in clerk.get(address).text, "已撤回" in clerk.get(address).text) == (True, False)
    contract(clerk, "已收", "4000")
    assert "换掉" not in clerk.get(contract(township, "备注", "减免")).text
    assert "已收 4000.00 → 5000.00。请问清" in clerk.get(contract(township, "已收", "5000")).text


def test_the_public_page_names_all_who_prepared_a_merged_correction(desk: Desk, county: Path):
    clerk, township = desk.person("clerk"), desk.person("township", "qingxi")
    site = county.parent / "www"
    cunwu("build", "--workers", "1", cwd=county)
    assert cunwu("publish", site, cwd=county).returncode == 0
    contract(clerk, "已收", "3000")
    desk.person("supervisor").post(contract(township, "本年应收", "10000"), APPROVE)

    cunwu("build", "--workers", "1", cwd=county)

    page = (county / "site/qingshi/contracts/2026/index.html").read_text("utf-8")
    assert set(re.findall("(报账员、)?乡镇代理会计 ·", page)) == {"报账员、"}


@pytest.mark.soak
def test_lapsed_days_of_posting_stay_lapsed_when_the_correction_is_reverted(desk: Desk):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    for sheet in (ledger(), ledger(OPENING, INCOME, EXPENSE.replace("修水渠", "修三组水渠"))):
        handed = hand_in(clerk, clerk.put_in("账.csv", sheet), reason="写全")
        page = supervisor.post(handed.onward, APPROVE).onward
        desk.wait(minutes=3)
        clerk.follow(clerk.post(f"{page}/ask-posting", DAYS))

    asked = clerk.post(f"{page}/undo", {"reason": "改错了"}).onward
    supervisor.follow(supervisor.post(asked, APPROVE))

    assert "现在没有等审核的" in supervisor.get("/review").text
