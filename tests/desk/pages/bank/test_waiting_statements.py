"""A bank statement waits privately and in cleaned form, and is filed when its month is approved."""

from __future__ import annotations

import re
from datetime import date
from io import BytesIO

import pytest

from generator.desk.hosting.accounts_copy import copy_of
from generator.privacy.purge.purge_record import PurgeRecord, write_record
from tests.support.bank import NUMBER, PERSON
from tests.support.desk.accounts import Desk, Person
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


def test_only_the_cleaned_statement_waits_and_approval_files_it(desk, accountant, county):
    press(accountant, drop(accountant, BOOKS.ledger(), BOOKS.statement()), "提交这 1 个村")
    assert (files_with(desk, NUMBER), files_with(desk, PERSON)) == ([], ["accounts.sqlite"])
    assert not (county / FILED).exists()

    approve_all(desk.person("supervisor", "qingxi"))

    assert (PERSON in (county / FILED).read_text("utf-8"), files_with(desk, PERSON)) == (True, [])
    assert git(county, "log", "--format=%an", "--", MARKS).strip() == "乡镇代理会计"
    assert PERSON not in git(county, "log", "--all", "-p")


def reviewers_page(desk: Desk) -> str:
    supervisor = desk.person("supervisor", "qingxi")
    address = re.findall(r'href="(/review/[0-9a-f]{16})"', supervisor.get("/review").html)[0]
    return supervisor.get(address).text


def test_a_difference_is_shown_without_the_statement_and_gets_no_mark(desk, accountant, county):
    statement = BOOKS.statement(("2026-10-21", "-2123", "转账"), ("2026-10-22", "-877", "转账"))
    page = press(accountant, drop(accountant, BOOKS.ledger(), statement), "先交，记为待查")
    press(accountant, page, "提交这 1 个村")

    text = reviewers_page(desk)

    assert "和银行差 3,000.00 元" in text
    assert [word for word in ("2,123", "10月21日", PERSON, statement[0]) if word in text] == []
    approve_all(desk.person("supervisor", "qingxi", "另一位"))
    assert (county / FILED).exists()
    assert not (county / MARKS).exists()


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
