"""A real desk whose pool process is killed during a step with a list of persons."""

from __future__ import annotations

import os
import re
import signal
import subprocess
import sys
import urllib.parse
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from generator.desk.submission_service import SubmissionService
from tests.support.desk.cheap_keys import cheap_keys
from tests.support.desk.clerks import NOW, PASSPHRASE, git, one_village
from tests.support.desk.processes import is_running, own_processes, pool_of
from tests.support.desk.running import Seen, Visitor, guard_fields, multipart, wait_until

pytestmark = [pytest.mark.slow, pytest.mark.skipif(sys.platform != "linux", reason="reads /proc")]

NAME = "蒲某庚"
LIST = (
    f"青石村2026年第四季度耕地地力保护补贴发放表\n组,户主,金额\n一组,{NAME},550\n二组,李某乙,330\n合计,,880\n"
)
# Empty rows, so that the web server keeps the upload in a temporary file.
PADDING = (" " * 100 + ",,\n") * 6000


class RunningDesk:
    """The desk of one PC, started by its command, with a clerk and a reviewer at one browser."""

    def __init__(self, folder: Path) -> None:
        self.root = one_village(folder / "county")
        self.home = folder / "home"
        self.temporary = folder / "temporary"
        self.temporary.mkdir()
        self.log = folder / "desk.log"
        with cheap_keys():
            office = SubmissionService(self.root, self.home)
            self.reviewer = office.keys.enrol("村务监督委员会", ["qingxi/qingshi"], PASSPHRASE, NOW).name
        self.start()

    def start(self) -> None:
        command = [sys.executable, "-m", "generator.cli", "desk", "--port", "0", "--no-browser"]
        command += ["--root", str(self.root), "--home", str(self.home)]
        with self.log.open("wb") as log:
            variables = os.environ | {"TMPDIR": str(self.temporary)}
            # A shell that runs the tests in the background ignores Ctrl+C, and the desk would inherit that.
            command = ["env", "--default-signal=INT", *command]
            self.process = subprocess.Popen(command, stdout=log, stderr=log, env=variables)
        wait_until(self._addresses, self.log)
        self.browser = Visitor(self._addresses()[0])
        self.home_page = self.browser.get("/").text

    def _addresses(self) -> list[str]:
        return re.findall(r"http://127\.0\.0\.1:\d+(?=/)", self.log.read_text("utf-8"))

    def kill(self) -> None:
        """Kill the desk alone, and wait until its other processes have ended by themselves."""
        processes = own_processes(self.process.pid)
        self.process.kill()
        self.process.wait()
        wait_until(lambda: not any(map(is_running, processes)), self.log, 30)

    def upload(self) -> Seen:
        body, form = multipart(guard_fields(self.home_page), {"名单.csv": (LIST + PADDING).encode()})
        return self.browser.open_page("/works", body, Content_Type=form)

    def drafts(self) -> list[str]:
        return [f"/works/{state.parent.name}" for state in self.home.glob("works/*/work.json")]

    def submit(self) -> Seen:
        path = f"{self.drafts()[0]}/submit"
        page = self.browser.open_page(path).text
        return self._send(path, page, role="报账员", version=field_in(page, "version"))

    def waiting(self) -> list[str]:
        return re.findall(r'href="(/review/[0-9a-f]{16})"', self.browser.open_page("/review").text)

    def approve(self, review: str, page: str) -> Seen:
        return self._send(review, page, act="pass", reviewer=self.reviewer, passphrase=PASSPHRASE)

    def _send(self, path: str, page: str, **form: str) -> Seen:
        fields = {**guard_fields(self.home_page), "stamp": field_in(page, "stamp"), **form}
        body = urllib.parse.urlencode(fields).encode()
        return self.browser.open_page(path, body)


@pytest.fixture
def desk(tmp_path: Path) -> Iterator[RunningDesk]:
    desk = RunningDesk(tmp_path)
    yield desk
    desk.kill()


def field_in(page: str, name: str) -> str:
    return str(re.findall(f'name="{name}" value="([^"]*)"', page)[0])


def kill_worker(desk: RunningDesk, step: Callable[[], Seen], has_begun: Callable[[], object]) -> None:
    """Kill the pool's process once ``step`` has begun, and check that the step is not acknowledged."""
    with ThreadPoolExecutor(1) as browser:
        answer = browser.submit(step)
        wait_until(has_begun, desk.log, pause=0.005)
        (worker,) = pool_of(desk.process.pid)
        os.kill(worker, signal.SIGKILL)
        (desk.root / ".git/paused").unlink(missing_ok=True)
        assert answer.result().status == 503


def pause_after_commit(root: Path) -> Callable[[], bool]:
    """Have git pause once, when it has moved a ref; return the function that says whether it is pausing."""
    hook = root / ".git/hooks/reference-transaction"
    hook.parent.mkdir(exist_ok=True)
    pause = 'rm "$0"; : >.git/paused; while [ -e .git/paused ]; do sleep 0.05; done'
    hook.write_text(f'#!/bin/sh\n[ "$1" != committed ] || {{ {pause}; }}\n', encoding="utf-8")
    hook.chmod(0o755)
    return (root / ".git/paused").exists


def files_with_name(folder: Path) -> list[Path]:
    return [path for path in folder.rglob("*") if path.is_file() and NAME.encode() in path.read_bytes()]


def test_a_kill_loses_nothing_and_repeating_the_step_commits_nothing_twice(desk: RunningDesk):
    assert desk.upload().status == 200
    (draft,) = desk.drafts()
    assert "880" in desk.browser.open_page(draft).text

    kill_worker(desk, desk.submit, pause_after_commit(desk.root))

    assert "不用再交" in desk.submit().text
    (review,) = desk.waiting()
    assert "审核通过" in desk.approve(review, desk.browser.open_page(review).text).text
    assert len(git(desk.root, "rev-list", "--merges", "HEAD").split()) == 1
    assert (desk.waiting(), git(desk.root, "status", "--porcelain")) == ([], "")
    assert [path.parent.name for path in files_with_name(desk.root)] == ["subsidy"]
    assert files_with_name(desk.temporary) == []
    assert [path for path in files_with_name(desk.home) if path.name.startswith(".")] == []
