"""The month board and the page of an approved submission, against a site that was really published."""

from __future__ import annotations

import re
from contextlib import redirect_stdout
from pathlib import Path

import pytest

from generator.desk.pages.background import start_daily_warm_up
from generator.desk.pages.board import month_board
from tests.support.cli import cunwu
from tests.support.counties import changed
from tests.support.desk.accounts import PASSWORD, QINGSHI, ZHUYUAN, Desk, Person
from tests.support.desk.clerks import (
    EXPENSE,
    INCOME,
    OPENING,
    TARGET,
    Clerk,
    Page,
    git,
    hand_in,
    in_county,
    lean_git_county,
    ledger,
    waiting,
)
from tests.support.desk.running import wait_until

pytestmark = pytest.mark.slow

DAYS = {"posted_from": "2026-10-20", "posted_to": "2026-11-05", "place": "村委会公开栏"}
SIGNED = {"passphrase": PASSWORD}


def banner(person: Clerk, address: str = "/") -> str:
    html = person.get(address).html.partition('class="month-next')[2].partition("</section>")[0]
    return " ".join(re.sub(r"<[^>]+>", " ", html.partition(">")[2]).split())


def heading(page: Page) -> str:
    return re.sub(r"<[^>]+>", "", page.html.partition("<h1>")[2].partition("</h1>")[0])


def approved(clerk: Person, supervisor: Person, sheet: bytes = b"", **form: str) -> str:
    """Return the address to which the approval of a month leads."""
    hand_in(clerk, clerk.put_in("账.csv", sheet or ledger()), **form)
    return supervisor.post(waiting(supervisor), {"act": "pass", **SIGNED}).onward


def publish(county: Path, site: Path) -> None:
    assert cunwu("build", "--workers", "1", cwd=county).returncode in (0, 1)
    done = cunwu("publish", site, cwd=county)
    assert done.returncode == 0, done.stdout + done.stderr


@in_county(lean_git_county)
def test_an_overdue_month_is_the_banner_whichever_month_is_chosen(desk: Desk):
    clerk = desk.person("clerk", ZHUYUAN)

    for address in ("/", "/?month=2026-03", "/?month=nonsense&state=x&township=y"):
        assert "竹园村 2026年9月 财务收支：逾期" in banner(clerk, address)


@in_county(lean_git_county)
def test_a_day_that_no_rule_sets_is_never_called_overdue(county: Path, tmp_path: Path):
    profile = county / "site_config/profiles/chongqing.yaml"
    profile.write_text(profile.read_text("utf-8").partition("\ndue:")[0] + "\n", "utf-8")

    page = Desk(county, tmp_path / "home").person("clerk", ZHUYUAN).get("/")

    assert "竹园村 2026年9月 财务收支：还没交 建议在10月15日前公开" in page.text
    assert "逾期" not in page.text


@in_county(lean_git_county)
def test_a_withheld_month_says_why_and_opens_for_correction(desk: Desk, county: Path):
    clerk = desk.person("clerk")
    assert "待更正" not in clerk.get("/").text
    path = county / "content" / QINGSHI / "finance/2026-09.csv"
    path.write_text(path.read_text("utf-8").replace("612903.18", "612993.18"), "utf-8")

    assert re.search("2026年9月 财务收支：待更正 .*612,?993.18.* 去更正", banner(clerk, "/?month=2026-03"))
    form = {"village": "qingshi", "item": "finance", "stem": "2026-09"}
    assert clerk.post("/works/correction", form | {"stem": "../../zhuyuan/finance/2026-08"}).status == 422
    clerk.follow(clerk.post("/works/correction", form))
    assert "2026年9月 财务收支：没交完" in banner(clerk)


@in_county(lean_git_county)
def test_a_large_county_is_shown_by_township_and_opens_where_something_waits(
    desk: Desk, monkeypatch: pytest.MonkeyPatch
):
    monkeypatch.setattr(month_board, "MOST_VILLAGES", 2)
    clerk, auditor = desk.person("clerk"), desk.person("auditor", ".")
    hand_in(clerk, clerk.put_in("账.csv", ledger()))

    assert heading(desk.person("supervisor", ".").get("/")) == "清溪镇 9 月的事"
    text = auditor.get("/?township=baiyun").text
    assert ("石桥村" in text, "青石村" in text) == (True, False)


def test_a_table_is_called_public_only_while_the_served_site_has_this_very_content(
    county: Path, tmp_path: Path
):
    site = tmp_path / "www"
    site.mkdir()
    desk = Desk(county, tmp_path / "home", site)
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    address = approved(clerk, supervisor)

    before = clerk.get(address)
    assert (heading(before), 'http-equiv="refresh"' in before.html) == ("正在公开", True)
    assert "cunwu.example" not in before.text

    publish(county, site)
    page = clerk.get(address)
    assert (heading(page), 'http-equiv="refresh"' in page.html) == ("已经公开", False)
    public = (site / "current/qingshi/finance/2026-10/index.html").read_text("utf-8")
    # October's 614,703.18, and the 56,125.89 of the books that were last listed in September.
    for text in ("670,829.07", "修水渠", "1,200 元"):
        assert (text in page.text, text in public) == (True, True)
    assert "全部内容在这里看：https://cunwu.example/qingshi/finance/2026-10/" in page.text
    assert "正在公开" not in clerk.get("/").text

    desk.wait(minutes=1)
    sheet = ledger(OPENING, INCOME, EXPENSE.replace("修水渠", "修三组水渠"))
    corrected = approved(clerk, supervisor, sheet, reason="摘要写全")
    assert (heading(clerk.get(address)), heading(clerk.get(corrected))) == ("后来又改过", "正在公开")
    publish(county, site)
    assert heading(clerk.get(corrected)) == "已经公开"
    assert cunwu("rollback", site, cwd=county).returncode == 0
    page = clerk.get(corrected)
    assert (heading(page), 'http-equiv="refresh"' in page.html) == ("县里换回了旧网页", False)
    assert "县里换回了旧网页" in clerk.get("/").text
    desk.wait(minutes=1)
    sheet = ledger(OPENING, INCOME, EXPENSE.replace("修水渠", "修四组水渠"))
    assert heading(clerk.get(approved(clerk, supervisor, sheet, reason="组写错了"))) == "正在公开"


def test_a_reverted_table_is_called_gone_only_while_it_is_not_served(county: Path, tmp_path: Path):
    site = tmp_path / "www"
    desk = Desk(county, tmp_path / "home", site)
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    address, form = approved(clerk, supervisor), {"reason": "交早了", **SIGNED}
    publish(county, site)

    def said() -> tuple[str, bool, bool]:
        is_on_board = "村民的网页上还看得到" in clerk.get("/?month=2026-03").text
        return heading(clerk.get(address)), is_on_board, ">已撤回<" in clerk.get("/done").html

    asked = clerk.post(f"{address}/undo", form).onward
    supervisor.post(asked, SIGNED)
    assert said() == ("正在撤下", True, False)
    publish(county, site)
    assert said() == ("已撤回", False, True)
    assert cunwu("rollback", site, cwd=county).returncode == 0
    assert (site / "current/qingshi/finance/2026-10/index.html").is_file()
    assert said() == ("县里换回了旧网页", True, False)
    assert "县里换回了旧网页" in desk.person("administrator").get("/").text


def test_telephone_numbers_are_called_public_only_once_the_served_page_has_them(county: Path, tmp_path: Path):
    site = tmp_path / "www"
    publish(county, site)
    desk = Desk(county, tmp_path / "home", site)
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    # Two of three numbers go, so the old page has every number of the new one.
    form = {
        "title.0": "青石村村务监督委员会",
        "phone.0": "000-10010001",
        "hours.0": "周一、周三、周五 9:00–17:00",
    }
    clerk.post("/contacts/qingshi", form | {"seen": clerk.get("/contacts/qingshi").field("seen")})
    address = supervisor.post(waiting(supervisor), {"act": "pass", **SIGNED}).onward
    assert heading(clerk.get(address)) == "正在公开"

    publish(county, site)

    page = clerk.get(address)
    assert (heading(page), "https://cunwu.example/qingshi/" in page.text) == ("已经公开", True)


def test_a_revert_takes_the_clerk_s_reason_and_the_supervisor_s_signature(desk: Desk, county: Path):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    address, form = approved(clerk, supervisor), {"reason": "交早了", **SIGNED}

    asked = clerk.post(f"{address}/undo", form).onward
    assert "撤回等签字" in banner(supervisor)
    assert supervisor.post(asked, {"passphrase": "wrong"}).status == 409
    assert (county / TARGET).exists()
    supervisor.follow(supervisor.post(asked, SIGNED))

    assert not (county / TARGET).exists()
    message = git(county, "log", "-1", "--format=%B")
    assert re.search("编制: 报账员\n审核: 村务监督委员会.*\n撤回原因: 交早了", message)
    assert heading(clerk.get(address)) == "已撤回"


@in_county(lean_git_county)
def test_namesakes_are_told_apart_by_their_townships(county: Path, tmp_path: Path):
    changed(county, "content/baiyun/shiqiao/village.yaml", ("石桥村", "青石村"))
    desk = Desk(county, tmp_path / "home")

    home = desk.person("administrator").get("/").text
    sheet = desk.person("township", ".").put_in("账.csv", ledger()).text

    assert "白云镇青石村缺交表的" in home
    assert home.count("清溪镇青石村") == 2
    assert "不止一个村：白云镇青石村、清溪镇青石村" in sheet


def test_a_period_dropped_with_a_replaced_submission_is_due_again(desk: Desk):
    clerk = desk.person("clerk")
    november = "004,2026-11-09,记-003,买竹苗,村集体,银行,其他支出,,1200.00,,"
    both = ledger(OPENING, INCOME, EXPENSE, november, title="青石村2026年财务收支")
    hand_in(clerk, clerk.put_in("账.csv", both))
    (first,) = desk.context.office.waiting()
    assert len(first.paths) == 2
    desk.wait(minutes=1)

    hand_in(clerk, clerk.put_in("账.csv", ledger()), **DAYS)

    assert [submission.paths for submission in desk.context.office.waiting()] == [(TARGET,)]
    assert re.search(r"2026年11月 财务收支 [^；]*这一张也不再审核，还不算交了", clerk.get("/").text)


def test_the_caches_are_filled_again_on_each_new_date(desk: Desk, tmp_path: Path):
    log = tmp_path / "desk.log"
    with log.open("w", encoding="utf-8") as output, redirect_stdout(output):
        stopped = start_daily_warm_up(desk.context, seconds=0.01)
        try:
            wait_until(lambda: log.read_text("utf-8"), log)
            desk.wait(days=1)
            wait_until(lambda: log.read_text("utf-8").count("\n") > 1, log)
        finally:
            stopped.set()

    assert log.read_text("utf-8").splitlines() == ["各村的记录已经读好"] * 2


def test_the_caches_are_filled_again_on_request_within_one_date(desk: Desk, tmp_path: Path):
    log = tmp_path / "desk.log"
    with log.open("w", encoding="utf-8") as output, redirect_stdout(output):
        stopped = start_daily_warm_up(desk.context)
        try:
            wait_until(lambda: log.read_text("utf-8"), log)
            desk.context.warm_up_again()
            wait_until(lambda: log.read_text("utf-8").count("\n") > 1, log)
        finally:
            stopped.set()

    assert log.read_text("utf-8").splitlines() == ["各村的记录已经读好"] * 2
