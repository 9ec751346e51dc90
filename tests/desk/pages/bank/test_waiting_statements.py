"""A bank statement waits privately and in cleaned form, and is filed when its month is approved."""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import date
from io import BytesIO

import pytest

from generator.desk.hosting.accounts_copy import copy_of
from generator.desk.pages.background import start_clean_up
from generator.privacy.purge.purge_record import PurgeRecord, write_record
from tests.support.bank import NUMBER, PERSON
from tests.support.desk.accounts import PASSWORD, Desk, Person
from tests.support.desk.clerks import git, hand_in, in_county
from tests.support.desk.packets import VILLAGES, approve_all, drop, press, questions, two_villages

pytestmark = [pytest.mark.slow, in_county(two_villages)]
BOOKS = VILLAGES[0]
FILED = "content_private/qingxi/cun01/_bank/2026-10--1.csv"
MARKS = "content/qingxi/cun01/reconciled.csv"


@pytest.fixture
def accountant(desk: Desk) -> Person:
    return desk.person("township", "qingxi")


def files_with(desk: Desk, text: str) -> list[str]:
    """Return the names of the desk's files that contain ``text``, in our encoding or the bank's."""
    files = (path for path in desk.context.home.rglob("*") if path.is_file())
    spellings = (text.encode(), text.encode("gbk"))
    return [path.name for path in files if any(spelling in path.read_bytes() for spelling in spellings)]


@pytest.mark.soak
def test_only_the_cleaned_statement_waits_and_approval_files_it(desk, accountant, county):
    press(accountant, drop(accountant, BOOKS.ledger(), BOOKS.statement()), "提交这 1 个村")
    assert (files_with(desk, NUMBER), files_with(desk, PERSON)) == ([], ["accounts.sqlite"])
    assert not (county / FILED).exists()

    approve_all(desk.person("supervisor", "qingxi"))

    assert (PERSON in (county / FILED).read_text("utf-8"), files_with(desk, PERSON)) == (True, [])
    assert git(county, "log", "--format=%an", "--", MARKS).strip() == "乡镇代理会计"
    assert PERSON not in git(county, "log", "--all", "-p")


@pytest.mark.soak
def test_a_month_that_differs_from_the_bank_is_submitted_and_gets_no_mark(desk, accountant, county):
    page = drop(accountant, BOOKS.ledger(), BOOKS.statement(("2026-10-21", "61.27", "利息")))
    assert questions(page) == ["银行 10月21日 收进 61.27 元，账上没有对上的。是漏记了吗？"]

    press(accountant, press(accountant, page, "先交，记为待查"), "提交这 1 个村")
    approve_all(desk.person("supervisor", "qingxi"))

    assert ((county / FILED).exists(), (county / MARKS).exists()) == (True, False)
    assert "差 61.27" in accountant.get("/").text


def reviewers_page(desk: Desk) -> str:
    supervisor = desk.person("supervisor", "qingxi")
    address = re.findall(r'href="(/review/[0-9a-f]{16})"', supervisor.get("/review").html)[0]
    return supervisor.get(address).text


@pytest.mark.soak
def test_the_reviewer_is_told_that_the_bank_agrees(desk, accountant):
    press(accountant, drop(accountant, BOOKS.ledger(), BOOKS.statement()), "提交这 1 个村")

    text = reviewers_page(desk)

    assert ("和银行对账单已对平" in text, "没对过" in text) == (True, False)


def test_the_reviewer_sees_the_difference_but_no_line_of_the_statement(desk, accountant):
    statement = BOOKS.statement(("2026-10-21", "-2123", "转账"), ("2026-10-22", "-877", "转账"))
    page = press(accountant, drop(accountant, BOOKS.ledger(), statement), "先交，记为待查")
    press(accountant, page, "提交这 1 个村")

    text = reviewers_page(desk)

    assert "和银行差 3,000.00 元" in text
    assert [word for word in ("2,123", "10月21日", PERSON, statement[0]) if word in text] == []


@pytest.fixture
def undivided(county) -> tuple[str, bytes]:
    """Return October's ledger without its account column, and take that column out of September's."""

    def without_accounts(text: str) -> str:
        return text.replace("账户,", "").replace("银行,", "").replace("合计,", "合计")

    september = county / "content/qingxi/cun01/finance/2026-09.csv"
    september.write_text(without_accounts(september.read_text("utf-8")), "utf-8")
    git(county, "commit", "--quiet", "--all", "--message=不分账户")
    name, content = BOOKS.ledger()
    return name, without_accounts(content.decode("gbk")).encode("gbk")


def test_one_answer_reconciles_a_ledger_without_accounts(undivided, desk, accountant, county):
    page = drop(accountant, undivided, BOOKS.statement())
    assert questions(page) == ["这本账就是「download-cun01.csv」那个账户的银行账吗？"]

    press(accountant, press(accountant, page, "是，就是银行账"), "提交这 1 个村")
    approve_all(desk.person("supervisor", "qingxi"))

    assert (county / MARKS).exists()


@pytest.mark.soak
def test_the_statement_of_a_ledger_that_includes_cash_holds_up_no_month(undivided, desk, accountant):
    page = drop(accountant, undivided, replace(BOOKS, opening=BOOKS.opening - 500).statement())
    assert "账没分账户" in page.text
    press(accountant, page, "提交这 1 个村")
    november = "茶岭村2026年11月财务收支公开表\n日期,摘要,主体,收入,支出,结余\n"
    november += f"2026-11-01,上月结转,村集体,,,{BOOKS.closing}\n"
    november += f"2026-11-03,买扫帚,村集体,,20,{BOOKS.closing - 20}\n"
    approve_all(desk.person("supervisor", "qingxi"))

    page = drop(accountant, ("十一月.csv", november.encode()), month="2026-11")

    assert (questions(page), "提交这 1 个村" in page.text) == ([], True)


def test_nothing_to_report_is_questioned_by_a_statement_with_payments(accountant):
    press(accountant, accountant.get("/"), "本期无")

    page = drop(accountant, BOOKS.statement())

    assert ["3,011.20" in question for question in questions(page)] == [True]


def test_an_auditor_reads_a_waiting_statement_but_not_the_draft(desk, accountant):
    drop(accountant, BOOKS.ledger(), BOOKS.statement())
    address = "/bank/cun01/waiting?month=2026-10"

    seen = desk.person("auditor", "qingxi").get(address).text

    assert ("-1,207.35" in seen, accountant.name in seen, "修水渠" in seen) == (True, True, False)
    assert "余额相符" in accountant.get(address).text


def test_the_accountant_of_another_village_cannot_see_or_discard_a_statement(desk, accountant):
    drop(accountant, BOOKS.statement(), VILLAGES[5].statement())
    neighbour = desk.person("township", "qingxi/cun02")

    answers = [neighbour.post(f"/packet/statements/{number}", {"act": "discard"}) for number in (1, 2)]

    assert ([answer.status for answer in answers], questions(neighbour.get("/"))) == ([403, 403], [])


@pytest.mark.soak
def test_a_statement_is_filed_at_the_next_start_if_the_desk_stopped_after_approval(desk, accountant, county):
    press(accountant, drop(accountant, BOOKS.ledger(), BOOKS.statement()), "提交这 1 个村")
    desk.person("supervisor", "qingxi")
    office = desk.context.office
    office.sign_off(office.waiting()[0].name, office.keys.reviewers()[0].name, PASSWORD, desk.now)
    assert not (county / FILED).exists()

    start_clean_up(Desk(county, desk.context.home).context).set()

    assert (county / FILED).exists()


def test_an_approved_month_accepts_only_a_certain_bank_statement(desk, accountant, county):
    press(accountant, drop(accountant, BOOKS.ledger()), "提交这 1 个村")
    approve_all(desk.person("supervisor", "qingxi"))
    without_account = BOOKS.statement()[1].split(b"\r\n", 2)[2]

    page = drop(accountant, ("茶岭村.csv", without_account))

    assert (len(questions(page)), (county / FILED).exists()) == (1, False)
    assert "对账单已存档" in drop(accountant, BOOKS.statement()).text
    assert (county / MARKS).exists()


def test_a_statement_in_a_clerks_draft_is_not_kept_with_the_originals(desk):
    clerk = desk.person("clerk", "qingxi/cun01")
    files = [(BytesIO(content), name) for name, content in (BOOKS.ledger(), BOOKS.statement())]

    hand_in(clerk, clerk.follow(clerk.post("/works", {"files": files})))

    assert (len(desk.context.office.waiting()), files_with(desk, PERSON)) == (1, [])


def test_a_backup_keeps_a_statement_unless_a_purge_came_after_it(desk, accountant, county, tmp_path):
    def purge(day: int) -> None:
        record = PurgeRecord(date(2026, 11, day), "id", "县", "误传", (), (), (), 0, True, "", "", {}, "")
        write_record(county, record, None)

    def restored(name: str) -> Desk:
        (tmp_path / name).mkdir()
        (tmp_path / name / "accounts.sqlite").write_bytes(backup)
        new = Desk(county, tmp_path / name)
        new.context.clean_up()
        return new

    purge(21)
    drop(accountant, BOOKS.statement())
    backup = copy_of(desk.context.home)
    assert files_with(restored("before"), PERSON) == ["accounts.sqlite"]

    purge(22)

    assert ["请重新放" in question for question in questions(accountant.get("/"))] == [True]
    assert (files_with(desk, PERSON), files_with(restored("after"), PERSON)) == ([], [])


def test_a_statement_is_deleted_after_thirty_days(desk, accountant):
    drop(accountant, BOOKS.statement())
    desk.wait(days=30)
    desk.context.clean_up()
    assert files_with(desk, PERSON)

    desk.wait(days=1)
    desk.context.clean_up()

    assert files_with(desk, PERSON) == []
