"""What a clerk sees while the pool's real processes are busy. Stopped processes stand for busy ones."""

from __future__ import annotations

import os
import re
import signal
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from html import unescape
from io import BytesIO

import pytest

from generator.desk import pool_desk
from generator.desk.forwarding import forward
from generator.desk.pool_desk import running_pool
from tests.support.desk.accounts import PASSWORD, Desk, Person
from tests.support.desk.clerks import Page, git, hand_in, ledger, one_village, work_of
from tests.support.desk.processes import is_running, pool_of
from tests.support.desk.running import PAGES

pytestmark = [pytest.mark.slow, pytest.mark.skipif(sys.platform != "linux", reason="reads /proc")]


class Office:
    """A desk with a pool that takes two jobs, and its people."""

    def __init__(self, desk: Desk) -> None:
        self.desk = desk
        self.clerk = desk.person("clerk")
        self.supervisor = desk.person("supervisor")


@pytest.fixture(scope="module")
def office(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Office]:
    folder = tmp_path_factory.mktemp("pool")
    desk = Desk(one_village(folder / "county"), folder / "home")
    office = Office(desk)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(pool_desk, "_MOST_PROCESSES", 1)
        patch.setattr(pool_desk, "MOST_JOBS", 2)
        patch.setattr(forward, "PATIENCE_SECONDS", 0.05)
        with running_pool(desk.context):
            # The board waits until the process has started.
            assert office.clerk.get("/").status == 200
            yield office


@contextmanager
def held_up(*people: Person) -> Iterator[None]:
    """Stop the pool during the block, in which ``people`` ask for pages as browsers do."""
    (process,) = pool_of(os.getpid())
    os.kill(process, signal.SIGSTOP)
    for person in people:
        person.client.environ_base["HTTP_ACCEPT"] = PAGES
    try:
        yield
    finally:
        os.kill(process, signal.SIGCONT)
        for person in people:
            del person.client.environ_base["HTTP_ACCEPT"]


def ticket_url(page: Page) -> str:
    return unescape(re.findall(r'content="0; url=([^"]+)"', page.html)[0])


def result_of(person: Person, page: Page) -> Page:
    while page.status == 202:
        page = person.get(ticket_url(page))
    return page


def test_a_waiting_submission_shows_progress_and_then_its_result_once(office: Office):
    clerk = office.clerk
    work = work_of(clerk.put_in("账.csv", ledger()))
    version = clerk.get(f"{work}/submit").field("version")

    with held_up(clerk):
        waiting = clerk.post(f"{work}/submit", {"version": version})
        second_click = clerk.post(f"{work}/submit", {"version": version})
        assert (waiting.status, "不用重复提交" in waiting.text, "<script" in waiting.html) == (
            202,
            True,
            False,
        )
        assert clerk.get("/").status == 200
        assert office.supervisor.get(ticket_url(waiting)).status == 503
    review = clerk.follow(result_of(clerk, waiting))

    assert "已提交" in review.text
    assert "这一份已经交了，或者丢弃了" in clerk.follow(result_of(clerk, second_click)).text
    assert "这一步的结果无法显示" in clerk.get(ticket_url(waiting)).text
    decision = {"passphrase": PASSWORD, "act": "return", "reason": "缺凭证号"}
    assert office.supervisor.post(review.onward, decision).status == 302


def test_a_refusal_that_arrives_after_the_waiting_page_can_be_reloaded(office: Office):
    clerk = office.clerk

    with held_up(clerk):
        waiting = clerk.post("/nil", {"village": "qingshi"})
    address = result_of(clerk, waiting).onward

    assert [clerk.get(address).status for _reload in range(2)] == [422, 422]


def test_a_full_queue_keeps_the_upload_and_the_form(office: Office):
    clerk = office.clerk
    sheet = clerk.put_in("账.csv", ledger())
    edit = {"version": sheet.field("version"), "file": "账.csv", "sheet": "账", "cell.D5": "修东渠"}

    with held_up(clerk):
        clerk.get(work_of(sheet))
        waiting = clerk.get(work_of(sheet))
        upload = clerk.post("/works", {"files": (BytesIO(ledger()), "另一份.csv")})
        form = clerk.post(f"{work_of(sheet)}/cells", edit)
        decision = office.supervisor.post("/review/0123456789abcdef", {"passphrase": PASSWORD})
        assert clerk.get("/").status == 200
    assert result_of(clerk, waiting).status == 200

    assert [(page.status, "再试" in page.text) for page in (upload, form, decision)] == [(503, True)] * 3
    assert "修水渠" in clerk.get(work_of(upload)).html
    assert work_of(upload) != work_of(sheet)
    assert form.field("cell.D5") == "修东渠"
    assert PASSWORD not in decision.html
    assert clerk.get(ticket_url(waiting)).onward == work_of(sheet)


def test_a_new_day_replaces_the_process_that_has_read_a_list(office: Office):
    desk, clerk = office.desk, office.clerk
    title = "青石村2026年第四季度耕地地力保护补贴发放表"
    sheet = clerk.put_in("名单.csv", f"{title}\n组,户主,金额\n一组,田某甲,550\n合计,,550".encode())
    (process,) = pool_of(os.getpid())
    desk.context.clean_up()
    desk.context.cleaned_on = desk.now.date().replace(day=1)

    desk.context.clean_up()

    assert hand_in(clerk, sheet).status == 302
    assert not is_running(process)
    assert "subsidy" in git(desk.context.root, "branch", "--list", "desk/*")
