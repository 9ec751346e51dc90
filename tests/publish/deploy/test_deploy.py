"""Whatever happens on the way to the page, outcome, exit code and message agree with what is served."""

from __future__ import annotations

import os
import subprocess
import sys
from dataclasses import astuple
from pathlib import Path

import pytest

from generator.admin.county.template_files import PUBLISH_SCRIPT
from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.commands.common_options import CLOCK, effective_date
from generator.commands.terminal import TERMINAL
from generator.core.git.remote.push_outcome import STATUS, Outcome, lacks_backup, read_outcome
from generator.core.values.finding import HaltError
from generator.core.values.publication_log import NAME as LOG
from generator.publish.deploy.deploy_county import deploy_county
from generator.publish.deploy.deploy_job import DeployJob
from generator.publish.log.log_file import commit_log
from tests.support.git.repositories import Repo
from tests.support.once import as_first_made
from tests.support.publish.hooked_server import COUNTY, HookedServer
from tests.support.publish.shown_county import AUGUST

pytestmark = pytest.mark.slow

MONTH, OLD, NEW = "qingshi/finance/2026-08/index.html", "维修水渠", "维修东渠"
RELEASE = "generator.publish.releases.publish_site"


class Deployed(HookedServer):
    """A clone that publishes by itself, and pushes its log to a repository without hooks."""

    def deploy(self, **options) -> tuple[Outcome, int]:
        job = DeployJob(self.root, self.www, effective_date(None, None), **options)
        return astuple(deploy_county(job, audit_step=AUDIT_STEP, clock=CLOCK, console=TERMINAL))

    def correct(self, words: str = NEW) -> None:
        self.edit(AUGUST, OLD, words)
        self.commit()

    def start_script(self, program: str) -> subprocess.Popen[str]:
        return subprocess.Popen(
            ["sh", PUBLISH_SCRIPT, self.www],
            cwd=self.root,
            env=os.environ | {"CUNWU": f"{sys.executable} {program}"},
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )

    def is_logged(self) -> bool:
        return self.git("--git-dir", str(self.store), "show", f"main:{LOG}").strip() == self.page(LOG).strip()

    def must_catch_up(self) -> None:
        assert self.deploy()[1] == 0
        assert NEW in self.page(MONTH)
        assert self.is_logged()
        self.verify()


def _make(folder: Path) -> None:
    county = Deployed(folder)
    county.make_small()
    Repo(county.store, bare=True)
    county.git("remote", "add", "origin", str(county.store))
    assert county.deploy() == (Outcome.PUBLISHED, 0)


@pytest.fixture
def county(tmp_path_factory: pytest.TempPathFactory) -> Deployed:
    return Deployed(as_first_made(tmp_path_factory, _make))


def test_a_correction_is_served_and_logged_once(county):
    county.correct()

    assert [county.deploy(), county.deploy()] == [(Outcome.PUBLISHED, 0), (Outcome.UNCHANGED, 0)]
    assert NEW in county.page(MONTH)
    assert county.is_logged()
    assert county.page(LOG).count("\n") == 2


@pytest.mark.parametrize(("checkout", "is_pipeline"), [("-b draft", True), ("--detach", False)])
def test_a_draft_is_neither_published_nor_pushed(county, capsys, checkout: str, is_pipeline: bool):
    before = county.git("ls-remote", "origin")
    county.git("checkout", "--quiet", *checkout.split())
    county.correct()
    draft = county.git("rev-parse", "HEAD")

    assert county.deploy(is_pipeline=is_pipeline) == (Outcome.NOT_PUBLISHED, 1)
    assert NEW not in county.page(MONTH)
    assert county.git("ls-remote", "origin") == before
    assert county.git("rev-parse", "HEAD") == draft
    assert "git switch main" in capsys.readouterr().err


def test_a_draft_that_follows_the_main_branch_is_not_pushed_with_its_log(county):
    before = county.git("ls-remote", "origin")
    county.git("checkout", "--quiet", "-b", "draft", "--track", "origin/main")
    county.correct()

    with pytest.raises(HaltError, match="这里不是 main 分支"):
        commit_log(county.root, 1)

    assert county.git("ls-remote", "origin") == before


@pytest.mark.parametrize("is_pipeline", [False, True], ids=["new commits", "all files"])
def test_personal_data_stops_everything(county, capsys, is_pipeline):
    number = "1391234" + "5670"
    county.correct(f"电话 {number}")

    assert county.deploy(is_pipeline=is_pipeline) == (Outcome.NOT_PUBLISHED, 1)
    assert OLD in county.page(MONTH)
    assert number not in "".join(capsys.readouterr())


def test_broken_settings_stop_everything(county):
    county.write(COUNTY, "county: [\n")
    county.correct()

    assert county.deploy() == (Outcome.NOT_PUBLISHED, 1)
    assert OLD in county.page(MONTH)


def test_a_damaged_log_that_is_committed_is_restored_from_the_served_one(county, capsys):
    before = county.page(LOG)
    county.write(LOG, before.replace("\n", "\r\n"))
    county.correct()

    county.must_catch_up()

    assert county.page(LOG).startswith(before)
    assert "补回来" in capsys.readouterr().err


def test_the_night_repairs_a_damaged_page_and_raises_the_alarm(county):
    (county.www / "current" / MONTH).write_text("坏了", "utf-8")
    (county.root / ".git/cunwu-looked").unlink()

    assert county.deploy(is_night=True) == (Outcome.PUBLISHED, 1)
    assert OLD in county.page(MONTH)


def test_a_cut_log_does_not_end_a_rollback(county):
    county.correct()
    county.deploy()
    county.run("rollback", county.www, "--push")
    cut_served_log(county)

    assert county.deploy(is_night=True) == (Outcome.UNVERIFIED, 1)
    assert OLD in county.page(MONTH)


def cut_served_log(county: Deployed) -> str:
    whole = county.page(LOG)
    (county.www / "current" / LOG).write_text(whole[:-40], "utf-8")
    return whole


def test_the_night_repairs_a_cut_log_and_raises_the_alarm(county):
    whole = cut_served_log(county)

    assert county.deploy(is_night=True) == (Outcome.PUBLISHED, 1)
    assert county.page(LOG).startswith(whole)
    assert county.is_logged()
    county.verify()


def test_a_cut_line_that_the_repository_lacks_is_not_replaced(county):
    cut = county.page(LOG) + '{"as_of":'
    (county.www / "current" / LOG).write_text(cut, "utf-8")
    county.correct()

    assert county.deploy() == (Outcome.NOT_PUBLISHED, 1)
    assert county.page(LOG) == cut
    assert not county.git("status", "--porcelain")


_KILLED = """import os, unittest.mock, generator.cli
with unittest.mock.patch({place!r}, lambda *given, **named: os.kill(os.getpid(), 9)):
    generator.cli.main()
"""


@pytest.mark.parametrize(
    ("step", "outcome", "words"),
    [("activate", Outcome.NOT_PUBLISHED, OLD), ("prune_releases", Outcome.UNLOGGED, NEW)],
    ids=["before the switch", "after the switch"],
)
def test_a_kill_leaves_a_whole_site_and_the_script_tells_which(county, tmp_path, step, outcome, words):
    county.correct()
    (tmp_path / "killed.py").write_text(_KILLED.format(place=f"{RELEASE}.{step}"), "utf-8")

    process = county.start_script(str(tmp_path / "killed.py"))
    output = process.communicate()[0]

    assert (read_outcome(output.splitlines()), process.returncode) == (outcome, 1)
    assert words in county.page(MONTH)
    assert ("没有发布" in output) == (words == OLD)
    county.git("reset", "--quiet", "--hard")  # as the hook does
    county.verify()
    county.must_catch_up()


@pytest.mark.parametrize(
    ("lines", "outcome"),
    [
        ([f"{STATUS}started", "没有发布，网站保持原样", f"remote: {STATUS}published  "], Outcome.PUBLISHED),
        ([f"{STATUS}started", "== 登记"], Outcome.STARTED),
        ([f"「{STATUS}published」不是金额", "== 登记"], None),
        (["Resolving deltas: 100%"], None),
    ],
)
def test_the_last_status_line_decides(lines, outcome):
    assert read_outcome(lines) is outcome


@pytest.mark.parametrize(
    ("line", "has_failed"),
    [(f"{STATUS}not-backed-up", True), (f"「{STATUS}not-backed-up」不是金额", False)],
)
def test_a_failed_backup_is_read_beside_the_outcome(line: str, has_failed: bool):
    output = [f"remote: {STATUS}published", f"remote: {line}  "]

    assert (read_outcome(output), lacks_backup(output)) == (Outcome.PUBLISHED, has_failed)
