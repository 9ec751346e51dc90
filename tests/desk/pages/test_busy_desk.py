"""The county's desk with many at work, with a full disk, and with what only a technician can mend."""

from __future__ import annotations

import re
import subprocess
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from io import BytesIO
from pathlib import Path

import pytest

from generator.core.git.repository import GitRefusedError
from generator.desk.stores.keyed_cache import KeyedCache
from generator.desk.submissions.plain_words import plain_words
from tests.support.desk.accounts import PASSWORD, Desk
from tests.support.desk.clerks import git, hand_in, lean_git_county, ledger, waiting, work_of

pytestmark = pytest.mark.slow

TECHNICAL = re.compile("git|仓库|分支|电脑|cunwu |site_config|/dev/|/tmp/")


def test_slow_work_on_one_entry_of_a_cache_holds_up_no_other():
    cache: KeyedCache[str] = KeyedCache(10, len)
    has_begun, may_end = threading.Event(), threading.Event()

    def slowly() -> str:
        has_begun.set()
        assert may_end.wait(60)
        return "照片"

    with ThreadPoolExecutor() as pool:
        first = pool.submit(cache.get, "甲", 1, slowly)
        assert has_begun.wait(60)
        second = pool.submit(cache.get, "甲", 1, lambda: "又读了一遍")
        other = cache.get("乙", 1, lambda: "账")
        may_end.set()

    assert (other, first.result(), second.result()) == ("账", "照片", "照片")


def test_a_cache_lets_go_of_what_was_used_longest_ago():
    cache: KeyedCache[str] = KeyedCache(4, len)
    for key in ("甲", "乙", "甲", "丙"):
        cache.get(key, 1, lambda: "旧的")

    assert [cache.get(key, 1, lambda: "新") for key in ("甲", "乙")] == ["旧的", "新"]


@contextmanager
def own_disk(folder: Path) -> Iterator[Path]:
    """Mount a small disk on ``folder``; the tests must be run by root."""
    folder.mkdir()
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=24m", "tmpfs", str(folder)], check=True)
    try:
        yield folder
    finally:
        subprocess.run(["umount", "--lazy", str(folder)], check=True)


@contextmanager
def filled(disk: Path) -> Iterator[None]:
    with suppress(OSError):
        (disk / "filler").write_bytes(bytes(24 << 20))
    yield
    (disk / "filler").unlink()


def test_a_full_disk_is_named_at_every_step_and_each_works_once_there_is_room(tmp_path: Path):
    with own_disk(tmp_path / "disk") as disk:
        desk = Desk(lean_git_county(disk / "county"), disk / "home")
        clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
        sheet, decision = clerk.put_in("账.csv", ledger()), {"passphrase": PASSWORD, "act": "pass"}

        with filled(disk):
            refusals = [
                clerk.post("/works", {"files": (BytesIO(ledger()), "另一份.csv")}),
                hand_in(clerk, sheet),
                desk.browser().sign_in(clerk.name),
            ]
            assert clerk.get(work_of(sheet)).status == 200
        assert len(list((disk / "home/works").iterdir())) == 1
        assert hand_in(clerk, sheet).status == 302
        address = waiting(supervisor)
        with filled(disk):
            refusals.append(supervisor.post(address, decision))

        assert [(page.status, "磁盘满了" in page.text) for page in refusals] == [(507, True)] * 4
        assert "审核通过" in supervisor.follow(supervisor.post(address, decision)).text
        assert git(disk / "county", "status", "--porcelain") == ""


def test_a_server_that_cannot_be_reached_is_on_the_board_in_plain_words(desk: Desk, county: Path):
    clerk = desk.person("clerk")
    git(county, "remote", "add", "origin", str(county.with_name("gone.git")))

    desk.context.office.sync.publish_round(desk.now)

    board = clerk.get("/").text
    assert "网站暂时更新不了" in board
    assert not TECHNICAL.search(board)


def test_broken_settings_are_named_in_the_log_and_not_on_the_page(
    desk: Desk, county: Path, capsys: pytest.CaptureFixture[str]
):
    clerk = desk.person("clerk")
    (county / "site_config/county.yaml").write_text("county: [", encoding="utf-8")

    page = clerk.get("/")

    assert (page.status, "技术人员" in page.text, TECHNICAL.search(page.text)) == (503, True, None)
    assert "county.yaml" in capsys.readouterr().err


def test_what_git_refuses_is_in_the_log_and_not_on_the_page(
    desk: Desk, county: Path, capsys: pytest.CaptureFixture[str]
):
    clerk = desk.person("clerk")
    sheet = clerk.put_in("账.csv", ledger())
    git(county, "switch", "--detach")

    page = hand_in(clerk, sheet)

    assert "技术人员" in page.text
    assert not TECHNICAL.search(page.text)
    assert "git switch" in capsys.readouterr().err


def test_a_refusal_reaches_the_clerk_whatever_words_it_quotes():
    message = "没有「远端村」这个村或乡镇"

    assert plain_words(GitRefusedError(message)) == message
