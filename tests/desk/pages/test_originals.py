"""Originals and drafts: who sees them, and when they go."""

from __future__ import annotations

import re
import time
from datetime import date
from io import BytesIO

import pytest
from openpyxl import Workbook

from generator.desk.pages.background import start_clean_up
from generator.privacy.purge.purge_record import PurgeRecord, write_record
from tests.support.desk.accounts import PASSWORD, ZHUYUAN, Desk, Person
from tests.support.desk.clerks import (
    EXPENSE,
    HEADING,
    INCOME,
    OPENING,
    TITLE,
    hand_in,
    in_county,
    lean_git_county,
    ledger,
    waiting,
    work_of,
)
from tests.support.desk.receipts import attach

pytestmark = pytest.mark.slow

APPROVE, RETURN = ({"act": act, "passphrase": PASSWORD, "reason": "请再对一遍"} for act in ("pass", "return"))
NEIGHBOUR = "003,2026-10-09,记-002,买竹苗,村集体,银行,其他支出,,1200.00,614703.18,"
LIST = "编号,组,户主,金额\n001,一组,田某甲,300.00\n002,二组,田某乙,300.00\n合计,,,600.00\n".encode()


def workbook(sheets: dict[str, list[str]], hidden: str = "") -> bytes:
    book, content = Workbook(), BytesIO()
    book.remove(book.active)
    for name, lines in sheets.items():
        sheet = book.create_sheet(name)
        sheet.sheet_state = "hidden" if name == hidden else "visible"
        for line in lines:
            sheet.append([cell or None for cell in line.split(",")])
    book.save(content)
    return content.getvalue()


def stored(desk: Desk) -> list[int]:
    """Return how many drafts and originals lie on the disk."""
    return [len(list((desk.context.home / folder).glob("*"))) for folder in ("works", "originals")]


def submitted(clerk: Person) -> str:
    hand_in(clerk, clerk.mend(clerk.put_in("账.csv", ledger()), {"D5": "修三组水渠"}))
    return waiting(clerk)


def test_an_approved_original_loses_its_raw_copy_at_once_and_goes_after_thirty_days(desk):
    desk.person("supervisor").post(submitted(desk.person("clerk")), APPROVE)
    assert list(desk.context.home.glob("originals/*/draft")) == []

    for days, expected in ((30, [0, 1]), (1, [0, 0])):
        desk.wait(days=days)
        desk.context.clean_up()
        assert stored(desk) == expected


def test_the_original_of_a_list_goes_with_its_approval(desk):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    hand_in(clerk, clerk.put_in("青石村2026年第四季度高龄津贴.csv", LIST))
    assert stored(desk) == [0, 1]

    supervisor.post(waiting(supervisor), APPROVE)

    assert stored(desk) == [0, 0]


@in_county(lean_git_county)
def test_a_townships_workbook_shows_each_village_its_own_sheet_and_never_the_file(desk):
    township = desk.person("township", "qingxi")
    sheets = {
        "青石": [TITLE, HEADING, OPENING, INCOME, EXPENSE],
        "竹园": [TITLE.replace("青石", "竹园"), HEADING, OPENING, INCOME, NEIGHBOUR],
        "底稿": ["内部底稿"],
    }
    hand_in(township, township.put_in("全镇.xlsx", workbook(sheets, hidden="底稿")))
    ours, theirs = desk.person("supervisor"), desk.person("supervisor", ZHUYUAN)

    pages = [person.get(f"{waiting(person)}/original").text for person in (ours, theirs)]

    assert [[word in text for word in ("修水渠", "买竹苗", "底稿")] for text in pages] == [
        [True, False, False],
        [False, True, False],
    ]
    assert ours.get(f"{waiting(ours)}/original/0").status == 404
    assert list((desk.context.home / "originals").rglob("*.bin")) == []


@in_county(lean_git_county)
def test_a_sheet_with_the_rows_of_two_villages_shows_each_its_own_rows(desk):
    township = desk.person("township", "qingxi")
    rows = [
        "村,编号,组,户主,金额",
        "青石村,001,一组,田某甲,300.00",
        "竹园村,002,二组,竺某乙,450.00",
        "合计,,,,750.00",
    ]
    page = township.put_in(
        "名单.csv", "\n".join(rows).encode(), item="subsidy", period="2026Q4", slug="elderly"
    )
    hand_in(township, page)
    supervisor = desk.person("supervisor")

    text = supervisor.get(f"{waiting(supervisor)}/original").text

    assert [word in text for word in ("田某甲", "竺某乙", "450", "750")] == [True, False, False, False]


@in_county(lean_git_county)
def test_a_villages_clerk_gets_neither_the_townships_hidden_sheet_nor_its_draft(desk):
    township, clerk = desk.person("township", "qingxi"), desk.person("clerk")
    sheets = {"青石": [TITLE, HEADING, OPENING, INCOME, EXPENSE], "底稿": ["内部底稿"]}
    hand_in(township, township.put_in("全镇.xlsx", workbook(sheets, hidden="底稿")))
    address = waiting(clerk)

    assert clerk.get(f"{address}/original/0").status == 404
    page = clerk.follow(clerk.post(f"/submissions/{address[-16:]}/take-up", {"withdraw": "1"}))

    assert ("修水渠" in page.html, "底稿" in page.html, "全镇" in page.html) == (True, False, False)


def test_an_original_hides_the_identity_numbers_of_an_unused_column(desk):
    clerk, number = desk.person("clerk"), "11010519491231002X"
    sheet = f"编号,组,户主,身份证号,金额\n001,一组,田某甲,{number},300.00\n合计,,,,300.00\n".encode()
    hand_in(clerk, clerk.put_in("青石村2026年第四季度高龄津贴.csv", sheet))

    page = clerk.get(f"{waiting(clerk)}/original")

    assert ("田某甲" in page.text, number in page.html) == (True, False)
    assert clerk.get(f"{waiting(clerk)}/original/0").status == 404


def test_old_drafts_and_returned_originals_go_without_a_page_being_opened(desk):
    clerk = desk.person("clerk")
    desk.person("supervisor").post(submitted(clerk), RETURN)
    clerk.put_in("账.csv", ledger())
    desk.wait(days=30)
    stopped = start_clean_up(desk.context, seconds=0.01)
    try:
        assert stored(desk) == [1, 1]
        desk.wait(minutes=1)
        deadline = time.monotonic() + 20
        while stored(desk) != [0, 0] and time.monotonic() < deadline:
            stopped.wait(0.02)
    finally:
        stopped.set()

    assert stored(desk) == [0, 0]
    assert "放了 30 天还没有交" in desk.person("clerk", name="接手的").get("/").text


def test_the_draft_and_the_original_of_a_list_go_when_its_display_has_ended(desk):
    clerk = desk.person("clerk")
    name, days = "青石村2026年第四季度高龄津贴.csv", {"posted_from": "2026-11-10", "posted_to": "2026-11-24"}
    hand_in(clerk, clerk.put_in(name, LIST), **days)
    desk.person("supervisor").post(waiting(clerk), APPROVE)
    clerk.put_in(name, LIST)
    others = LIST.replace("田".encode(), "冉".encode())
    hand_in(clerk, clerk.put_in(name.replace("高龄津贴", "耕地地力保护补贴"), others), **days)
    clerk.put_in("账.csv", ledger())

    desk.wait(days=2)
    desk.context.clean_up()
    assert stored(desk) == [2, 1]
    desk.wait(days=1)
    desk.context.clean_up()
    assert stored(desk) == [1, 0]

    successor = desk.person("clerk", name="接手的")
    assert "里面的名单公示期已满" in successor.get("/").text
    # A correction after the end can still be prepared.
    successor.put_in(name, LIST)
    desk.context.clean_up()
    assert stored(desk) == [2, 0]


@pytest.mark.parametrize("repository", [".", "lists"])
@in_county(lean_git_county)
def test_a_purge_takes_every_draft_original_and_cache_once_and_the_owner_is_told(
    county, tmp_path, repository
):
    top = county if repository == "." else tmp_path / "lists"
    if top != county:
        (county / "content_private").rename(top)
        (county / "content_private").symlink_to(top)
    desk = Desk(county, tmp_path / "home")
    clerk, neighbour = desk.person("clerk"), desk.person("clerk", ZHUYUAN)
    draft = work_of(clerk.put_in("账.csv", ledger()))
    hand_in(clerk, clerk.put_in("账.csv", ledger()))
    held = desk.context.pending.put({"cell.D5": ["修水渠"]})
    write_record(
        top, PurgeRecord(date(2026, 11, 22), "id", "县", "误传", (), (), (), 0, True, "", "", {}, ""), None
    )

    desk.context.clean_up()

    assert (stored(desk), desk.context.pending.take(held)) == ([0, 0], None)
    for address in ("/", draft):
        assert "县里清除了一处个人信息" in clerk.get(address).text
        assert "县里清除了" not in neighbour.get(address).text
    clerk.put_in("账.csv", ledger())
    desk.context.clean_up()
    assert stored(desk) == [1, 0]


def test_the_desk_of_one_pc_follows_a_purge_before_it_answers_again(clerk, county):
    address = hand_in(clerk, clerk.put_in("账.csv", ledger())).onward
    record = PurgeRecord(date(2026, 11, 22), "id", "县", "误传", (), (), (), 0, True, "", "", {}, "")
    write_record(county, record, None)

    assert "修水渠" not in clerk.get(f"{address}/original").text
    later = work_of(clerk.put_in("账.csv", ledger()))
    clerk.context.clean_up()
    assert clerk.get(later).status == 200


def test_an_erased_receipt_takes_only_the_drafts_that_may_hold_it(desk, county):
    clerk = desk.person("clerk")
    with_receipt, without = (work_of(clerk.put_in("账.csv", ledger())) for _ in range(2))
    digest = re.findall(r"/receipts/([0-9a-f]{64})", clerk.follow(attach(clerk, with_receipt)).html)[0]
    (county / "site_config/erased_receipts.txt").write_text(f"{digest} 上面有卡号\n", encoding="utf-8")

    desk.context.clean_up()

    assert "县里删去了一张票据" in clerk.get(with_receipt).text
    assert clerk.get(without).status == 200
    stored = min(desk.context.whole_county().config.settings.receipts.rglob(f"{digest}.*"))
    stored.unlink()
    again = attach(clerk, without)
    assert (again.status, "上面有卡号" in again.text, stored.exists()) == (422, True, False)


def test_a_waiting_document_that_is_taken_up_is_withdrawn_and_opens_in_its_form(desk):
    clerk = desk.person("clerk")
    text = "青石村关于停水的通知\n\n因检修水管，11月25日停水一天。\n\n青石村村民委员会\n2026年11月20日\n"
    hand_in(clerk, clerk.put_in("通知.txt", text.encode()))
    address = waiting(clerk)
    assert "因检修水管" in clerk.get(f"{address}/original").text

    page = clerk.follow(clerk.post(f"/submissions/{address[-16:]}/take-up", {"withdraw": "1"}))

    assert "因检修水管" in page.html
    assert "已撤回：拿回去接着改" in clerk.get(address).text


@pytest.mark.parametrize(("is_attached", "originals"), [(True, 0), (False, 1)])
def test_an_erased_receipt_takes_only_an_original_that_may_hold_it(desk, county, is_attached, originals):
    clerk = desk.person("clerk")
    with_receipt, without = (clerk.put_in("账.csv", ledger()) for _ in range(2))
    attached = clerk.follow(attach(clerk, work_of(with_receipt)))
    digest = re.findall(r"/receipts/([0-9a-f]{64})", attached.html)[0]
    hand_in(clerk, with_receipt if is_attached else without)
    assert stored(desk)[1] == 1
    (county / "site_config/erased_receipts.txt").write_text(f"{digest} 上面有卡号\n", encoding="utf-8")

    desk.context.clean_up()

    assert stored(desk)[1] == originals
