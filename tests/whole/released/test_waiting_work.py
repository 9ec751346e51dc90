"""A released desk opens with all the work that waited in it.

``counties/make-4-waiting.sh`` and ``counties/make-5.sh`` to ``counties/make-8.sh`` show what that work is.
"""

from __future__ import annotations

import re
import shutil
import sqlite3
from contextlib import closing
from dataclasses import replace
from pathlib import Path

import pytest

from generator.desk.pages.views.submission_view import submission_slug
from generator.desk.stores.uploads import Removal, RemovalReason, UploadStore
from tests.support.desk.accounts import PASSWORD, Desk, Person
from tests.support.desk.clerks import hand_in
from tests.support.git.released_counties import COUNTIES, RELEASED, unpack_county
from tests.whole.released.full_draft import DRAFT

WAITING = {
    "ca2d3983": RELEASED / "counties/ca2d3983-waiting",
    "0f269dcc": RELEASED / "counties/0f269dcc-waiting",
    "1522c920f": RELEASED / "counties/1522c920f-waiting",
    "359aa3a77": RELEASED / "counties/359aa3a77-waiting",
    "29364e62a": RELEASED / "counties/29364e62a-waiting",
}


@pytest.fixture
def work(release: str, tmp_path: Path) -> Path:
    repo = unpack_county(release, tmp_path)
    repo.git("fetch", "--quiet", "--update-head-ok", str(WAITING[release] / "more.bundle"), "refs/*:refs/*")
    repo.git("reset", "--quiet", "--hard")
    for kept in (COUNTIES[release], WAITING[release]):
        shutil.copytree(kept / "desk", tmp_path / "desk", dirs_exist_ok=True)
    with closing(sqlite3.connect(tmp_path / "desk/accounts.sqlite")) as database:
        database.executescript((COUNTIES[release] / "accounts.sql").read_text("utf-8"))
    return tmp_path


def start(work: Path) -> tuple[Person, Person]:
    desk = Desk(work / "county", work / "desk")
    clerk, supervisor = desk.browser(), desk.browser()
    clerk.sign_in("clerk")
    supervisor.sign_in("supervisor")
    return clerk, supervisor


def to_sign(supervisor: Person) -> list[str]:
    return re.findall(r'href="(/review/\w+)"', supervisor.get("/review").html)


@pytest.mark.parametrize("release", ["ca2d3983", "29364e62a"])
@pytest.mark.slow
def test_draft_table_posting_and_revert_are_finished_after_the_upgrade(work: Path):
    clerk, supervisor = start(work)
    (draft,) = set(re.findall(r'href="(/works/\w{16})"', clerk.get("/").html))
    (declined,) = set(re.findall(r'href="(/review/\w+)">去看看', clerk.get("/").html))
    assert re.search("已退回.*2026-04-01.*老地方", clerk.get(declined).text)
    assert (
        sum("71914.25" in supervisor.get(f"{address}/original").text for address in to_sign(supervisor)) == 1
    )

    hand_in(clerk, clerk.get(draft))
    assert [supervisor.post(address, {"passphrase": PASSWORD}).status for address in to_sign(supervisor)] == [
        302
    ] * 4

    village = work / "county/content/dong/xi"
    assert "3300" in (village / "debts/2026Q3.csv").read_text("utf-8")
    assert ",900.00," in (village / "finance/2026-11.csv").read_text("utf-8")
    assert ",2026-11-22,2026-12-07,村口公开栏," in (village / "publications.csv").read_text("utf-8")
    assert not (village / "debts/2026Q2.csv").exists()
    assert "拿错了表" in clerk.get("/done").text


@pytest.mark.parametrize("release", ["0f269dcc", "1522c920f", "359aa3a77"])
def test_the_townships_packet_shows_the_work_that_waited(work: Path):
    accountant = Desk(work / "county", work / "desk").person("township", "dong")
    (draft,) = (work / "desk/works").iterdir()
    (submission,) = accountant.context.office.waiting()

    tabs = "".join(accountant.get(f"/?month=2026-11&tab={tab}").html for tab in ("ledgers", "others"))

    assert f"/works/{draft.name}" in tabs
    assert f"/review/{submission_slug(submission.name)}" in tabs
    assert "张贴日期待签字" in tabs
    assert "撤回等签字" in tabs


@pytest.mark.parametrize("release", ["ca2d3983"])
def test_a_conversion_that_was_cut_short_doubles_nothing(work: Path, release: str):
    start(work)
    shutil.copytree(WAITING[release] / "desk/follow-ups", work / "desk/follow-ups", dirs_exist_ok=True)

    _clerk, supervisor = start(work)

    assert (len(to_sign(supervisor)), list(work.glob("desk/follow-ups/*"))) == (3, [])


@pytest.mark.parametrize("number", [4, 5, 7])
def test_every_field_of_a_stored_draft_is_read_and_written_again(tmp_path: Path, number: int):
    (tmp_path / DRAFT.key).mkdir()
    shutil.copy(RELEASED / f"full_draft-{number}.json", tmp_path / DRAFT.key / "work.json")
    store = UploadStore(tmp_path)

    store.save(store.load(DRAFT.key))

    draft = store.load(DRAFT.key)
    assert draft.begun.isoformat() == DRAFT.begun.isoformat()
    # Unlike ==, repr also compares the summary and the decimal places. It names the time zone's class too.
    assert repr(draft) == repr(replace(DRAFT, version=8, begun=draft.begun))


def test_the_invoices_of_a_picture_that_were_stored_as_lists_are_read(tmp_path: Path):
    picture = "a" * 64
    (tmp_path / DRAFT.key).mkdir()
    stored = '[["001", "2026-10-09", "-1200.50", "None", "村", "店", ["total"], true]]'
    (tmp_path / DRAFT.key / f"{picture}.jpg.json").write_text(stored, "utf-8")

    assert UploadStore(tmp_path).held_invoices(DRAFT.key, picture) == DRAFT.receipts[0].invoices[:1]


def test_a_removal_that_was_stored_as_a_list_is_read(tmp_path: Path):
    (tmp_path / "works-removed").mkdir()
    stored = '["2026-11-22T09:30:00+08:00", ["dong/xi"], "age", "2026-11-22T09:30:00+08:00"]'
    (tmp_path / "works-removed" / DRAFT.key).write_text(stored, "utf-8")

    removals = UploadStore(tmp_path / "works").removals()

    assert removals == [Removal(DRAFT.begun, ("dong/xi",), RemovalReason.AGE, DRAFT.begun)]
