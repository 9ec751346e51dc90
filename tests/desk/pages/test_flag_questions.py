"""Flags at the desk: who sees a question, and what becomes of a form."""

from __future__ import annotations

import hashlib
import re
import shutil
from io import BytesIO
from pathlib import Path

import pytest

from generator.audit.flags.find_flags import red_flags_of
from generator.audit.flags.flag_log import (
    FlagState,
    FlagStatus,
    Step,
    StepKind,
    parse_flag_log,
    with_step,
)
from generator.audit.pages.worklist import Question
from generator.desk.pages.auditor.flags.village_questions import is_for_village, may_name_others
from tests.support.counties import ROOT, sample_config
from tests.support.desk.accounts import Desk
from tests.support.desk.clerks import NOW, Clerk, Page, git, in_county, lean_git_county
from tests.support.desk.publishing import new_publishing
from tests.support.flags.paid_twice import LEDGER, LOG, RECEIPT, pay_twice, planted_flag
from tests.support.receipts import paper, photograph
from tests.support.sample import AS_OF

pytestmark = pytest.mark.slow


def send(person: Clerk, address: str, page: Page | None = None, **form: str) -> Page:
    version = (page or person.get(address.removesuffix("/close"))).field("version")
    return person.post(address, {"version": version, **form})


@in_county(lean_git_county)
def test_a_clerk_sees_only_what_was_asked_and_keeps_her_text_when_the_rows_change(desk: Desk, county: Path):
    flag = planted_flag(pay_twice(county))
    question_page, asked = f"/questions/qingshi/{flag.id}", f"/flags/of/qingshi/{flag.id}"
    clerk, township = desk.person("clerk"), desk.person("township", "qingxi")
    assert (question_page in clerk.get("/").html, clerk.get(question_page).status) == (False, 404)
    assert "2026年10月11日 起的 2 笔支出都不超过 5,000.00 元" in township.get("/flags").text
    assert "石桥村" not in township.get("/flags/coverage").text

    send(township, asked, step="ASK", text="请拿出台班单")
    form = clerk.get(question_page)
    assert question_page in clerk.get("/").html
    assert "请拿出台班单" in form.text
    assert "/flags/rules" not in form.html
    assert "/close" not in form.html + township.get(asked).html
    private = send(clerk, question_page, form, text="司机电话 13812345678")
    pay_twice(county, "4388.00")
    stale = send(clerk, question_page, form, text="两台挖机")

    assert (private.status, "个人信息" in private.text) == (422, True)
    assert (stale.status, "刚才改过了" in stale.text, "两台挖机</textarea>" in stale.html) == (
        409,
        True,
        True,
    )
    assert send(clerk, question_page, stale, text="两台挖机").status == 302
    assert send(clerk, question_page, stale, text="两台挖机").status == 409
    steps = parse_flag_log((county / LOG).read_bytes()).steps[flag.id]
    assert [(step.kind, step.by) for step in steps] == [
        (StepKind.ASK, "乡镇代理会计"),
        (StepKind.ANSWER, "报账员"),
    ]
    assert git(county, "log", "--all", "--format=%s") == "开始\n"

    village = desk.context.whole_county().county.village_named("qingshi")
    shared = flag._replace(rows=(*flag.rows, flag.rows[0]._replace(village="shiqiao")))
    assert not is_for_village(Question(shared, village, FlagStatus(FlagState.ASKED, AS_OF)))
    logs = (
        parse_flag_log(with_step(b"", Step.on(flag_to_ask, StepKind.ASK, AS_OF, "")))
        for flag_to_ask in (flag, shared)
    )
    assert [log.steps[flag.id][0].names_others for log in logs] == [False, True]


def test_the_file_of_an_answer_is_scanned_and_kept_private(desk: Desk, county: Path):
    flag = planted_flag(pay_twice(county))
    question_page, asked = f"/questions/qingshi/{flag.id}", f"/flags/of/qingshi/{flag.id}"
    clerk, township = desk.person("clerk"), desk.person("township", "qingxi")
    send(township, asked, step="ASK")

    refused = send(
        clerk, question_page, text="见附件", files=(BytesIO(paper("Tel 13812345678")), "台班单.pdf")
    )
    assert (refused.status, "13812345678" in refused.html, list(county.rglob("_flags"))) == (422, False, [])
    assert (
        send(clerk, question_page, text="见附件", files=(BytesIO(photograph()), "台班单.jpg")).status == 302
    )

    (hers,) = re.findall(r"/questions/qingshi/files/\w+", clerk.get(question_page).html)
    (theirs,) = re.findall(r"/flags/files/qingshi/\w+", township.get("/flags").html)
    assert [clerk.get(hers).status, township.get(theirs).status, clerk.get(theirs).status] == [200, 200, 403]
    assert list(county.rglob("_flags")) == [(county / LOG).with_name("_flags")]


def test_the_desk_says_when_nobody_in_the_village_can_see_a_question(desk: Desk, county: Path):
    asked = f"/flags/of/qingshi/{planted_flag(pay_twice(county)).id}"
    row = "/records/qingshi/finance/2026-09/002"
    auditor = desk.person("auditor")

    assert "村里没有人看得到" in auditor.get(asked).text
    assert "村里没有人看得到" in auditor.get(row).text
    assert "记下了。青石村没有" in auditor.follow(send(auditor, asked, step="ASK", text="请拿出台班单")).text
    assert "记下了。青石村没有" in auditor.follow(send(auditor, row, text="发票呢")).text
    desk.person("township", "qingxi")
    assert "只有乡镇代理会计看得到" in auditor.get(asked).text
    desk.person("clerk")
    assert "没有可用的报账员账号" not in auditor.get(asked).text


def test_a_clerk_rereads_a_closed_question_without_the_reason_for_closing(desk: Desk, county: Path):
    flag = planted_flag(pay_twice(county))
    asked = f"/flags/of/qingshi/{flag.id}"
    clerk, auditor = desk.person("clerk"), desk.person("auditor")
    send(auditor, asked, step="ASK", text="请拿出台班单")
    send(clerk, f"/questions/qingshi/{flag.id}", text="两台挖机")
    send(auditor, f"{asked}/close", text="看过原件")

    home = clerk.get("/").text

    assert [words in home for words in ("请拿出台班单", "两台挖机", "看过原件")] == [True, True, False]
    assert "请拿出台班单" not in desk.person("supervisor").get("/").text


def test_the_same_question_is_asked_again_only_after_an_answer(clerk: Clerk):
    row = "/records/qingshi/finance/2026-09/002"
    flag = send(clerk, row, text="发票呢").onward

    repeated = send(clerk, row, text="发票呢")

    assert (repeated.status, "已经问过了" in repeated.text) == (422, True)
    assert send(clerk, row, text="合同呢").status == 302
    send(clerk, flag, step="ANSWER", text="合同在镇里")
    assert send(clerk, row, text="发票呢").status == 302


def test_a_question_stays_with_the_village_until_it_is_closed_though_its_rows_go(clerk: Clerk, county: Path):
    flag = planted_flag(pay_twice(county))
    question_page, asked = f"/questions/qingshi/{flag.id}", f"/flags/of/qingshi/{flag.id}"
    send(clerk, asked, step="ASK", text="请拿出台班单")
    before = clerk.get(question_page)
    (county / LEDGER).unlink()

    assert question_page in clerk.get("/").html
    assert send(clerk, asked, step="REMIND").status == 302
    form = send(clerk, question_page, before, text="记重了")
    assert (form.status, "记重了</textarea>" in form.html) == (409, True)
    assert all(words in form.text for words in (flag.message, "请拿出台班单", "催了答复", "问的时候"))
    assert send(clerk, question_page, form, text="记重了").status == 302
    send(clerk, f"{asked}/close", text="看过退款单")
    assert clerk.get(question_page).status == 404
    send(clerk, asked, step="ASK", text="退到哪个账户")
    again = clerk.get(question_page).text
    assert "退到哪个账户" in again
    assert "看过退款单" not in again


@pytest.mark.parametrize(
    ("rule", "others", "expected"),
    [
        ("receipt-twice", "没有", False),
        ("receipt-twice", "有", True),
        ("receipt-twice", "", True),
        ("paid-twice", "", False),
        ("", "", True),
    ],
)
def test_a_flag_that_is_gone_is_kept_from_the_village_if_it_may_name_another(
    rule: str, others: str, expected: bool
):
    content = f"编号,步骤,日期,规则,别的村\nabc,询问,2026-11-02,{rule},{others}\n".encode()
    [gone] = parse_flag_log(with_step(content, Step.on_gone("abc", StepKind.REMIND, AS_OF, "审计"))).gone(())

    assert may_name_others(gone, red_flags_of(sample_config())) is expected


def test_steps_and_links_from_the_desk_and_by_hand_both_reach_the_lists_repository(tmp_path_factory):
    publishing, name = new_publishing(tmp_path_factory), "content/qingxi/qingshi/flags.csv"
    head = publishing.server.git("rev-parse", "main")
    publishing.push_by_hand(name, with_step(b"", Step("a", StepKind.ASK, AS_OF)), is_list=True)
    links, header = name.replace("flags", "links"), "序号,日期,金额,关联,决议,填写人,填写日\n"
    lines = [f"{n},2026-08-04,2940.00,,2026-06-26,报账员,2026-09-20\n" for n in (1, 2)]
    publishing.push_by_hand(links, (header + lines[0]).encode(), is_list=True)
    ours = {publishing.lists.root / links: (header + lines[1]).encode()}
    publishing.office.write_evidence(lambda: ours, "报账员", NOW)

    publishing.office.add_flag_step(
        publishing.lists.root / name,
        Step("b", StepKind.ASK, AS_OF, files=("ab" * 32,)),
        NOW,
        {"ab/one.jpg": photograph()},
    )

    assert (publishing.settle(), publishing.is_in_step()) == ("", True)
    assert list(parse_flag_log(publishing.server_lists.git("show", f"main:{name}").encode()).steps) == [
        "a",
        "b",
    ]
    assert publishing.server.git("rev-parse", "main") == head
    assert set(publishing.server_lists.git("show", f"main:{links}").split()) == {
        line.strip() for line in (header, *lines)
    }


def test_a_flagged_row_links_to_its_receipt(desk: Desk, county: Path):
    store = "site_config/demo_receipts"
    shutil.copytree(ROOT / store, county / store)
    flag = planted_flag(pay_twice(county))
    township = desk.person("township", "qingxi")
    address = f"/receipts/{RECEIPT}?village=qingshi"

    assert address in township.get(f"/flags/of/qingshi/{flag.id}").html
    assert hashlib.sha256(township.get(address).content).hexdigest() == RECEIPT
