"""Whatever happens on the way to the page, outcome, exit code and message agree with what is served."""

from __future__ import annotations

import errno
import os
import shutil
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
from generator.core.system.file_lock import file_lock
from generator.core.values.finding import HaltError
from generator.core.values.publication_log import NAME as LOG
from generator.publish.deploy.deploy_county import deploy_county
from generator.publish.deploy.deploy_job import DeployJob
from generator.publish.log.log_file import commit_log
from tests.support.build.compiled import with_compiled_templates
from tests.support.git.repositories import Repo
from tests.support.once import as_first_made
from tests.support.publish.hooked_server import COUNTY, NEIGHBOUR, HookedServer
from tests.support.publish.machines import small_disk
from tests.support.publish.shown_county import AUGUST

pytestmark = pytest.mark.slow

MONTH, OLD, NEW = "qingshi/finance/2026-08/index.html", "维修水渠", "维修东渠"
STEPS = "generator.publish.deploy.deploy_county"
SHARED = "generator.publish.deploy.job_steps"
RELEASE = "generator.publish.releases.publish_site"


class Deployed(HookedServer):
    """A clone that publishes by itself, and pushes its log to a repository without hooks."""

    def deploy(self, **options) -> tuple[Outcome, int]:
        job = DeployJob(self.root, self.www, effective_date(None, None), **options)
        return astuple(deploy_county(job, audit_step=AUDIT_STEP, clock=CLOCK, console=TERMINAL))

    def correct(self, words: str = NEW) -> None:
        self.edit(AUGUST, OLD, words)
        self.commit()

    def start_script(self, program: str = "-m generator.cli") -> subprocess.Popen[str]:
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
    county.make()
    Repo(county.store, bare=True)
    county.git("remote", "add", "origin", str(county.store))
    assert county.deploy() == (Outcome.PUBLISHED, 0)


@pytest.fixture
def county(tmp_path_factory: pytest.TempPathFactory) -> Deployed:
    deployed = Deployed(as_first_made(tmp_path_factory, _make))
    with_compiled_templates(deployed.root)
    return deployed


def test_a_correction_is_served_and_logged_once(county):
    county.correct()

    assert [county.deploy(), county.deploy()] == [(Outcome.PUBLISHED, 0), (Outcome.UNCHANGED, 0)]
    assert NEW in county.page(MONTH)
    assert county.is_logged()
    assert county.page(LOG).count("\n") == 2


@pytest.mark.parametrize("is_pipeline", [False, True])
@pytest.mark.parametrize("checkout", ["-b draft", "--detach"])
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


def test_a_detached_publication_without_a_remote_is_logged_on_the_main_branch(county):
    county.git("remote", "remove", "origin")
    county.correct()
    county.git("checkout", "--quiet", "--detach")

    assert county.deploy() == (Outcome.PUBLISHED, 0)
    assert county.git("show", f"main:{LOG}").strip() == county.page(LOG).strip()


def test_a_draft_that_follows_the_main_branch_is_not_pushed_with_its_log(county):
    before = county.git("ls-remote", "origin")
    county.git("checkout", "--quiet", "-b", "draft", "--track", "origin/main")
    county.correct()

    with pytest.raises(HaltError, match="这里不是 main 分支"):
        commit_log(county.root, 1)

    assert county.git("ls-remote", "origin") == before


@pytest.mark.soak
def test_a_pipeline_without_a_branch_pushes_its_log_and_says_so(county, capsys):
    county.correct()
    county.git("push", "--quiet", "origin", "main")
    county.git("checkout", "--quiet", "--detach")
    county.git("branch", "--quiet", "--delete", "main")
    county.git("update-ref", "refs/remotes/origin/main", "HEAD~1")

    assert county.deploy(is_pipeline=True) == (Outcome.PUBLISHED, 0)
    assert county.is_logged()
    assert "已推送到 origin 的 main 分支" in capsys.readouterr().out


@pytest.mark.soak
def test_the_main_branch_may_have_another_name_in_a_clone(county):
    county.git("branch", "--quiet", "--set-upstream-to", "origin/main")
    county.git("branch", "--move", "master")
    county.correct()

    assert county.deploy() == (Outcome.PUBLISHED, 0)
    assert county.is_logged()


@pytest.mark.soak
def test_the_audit_site_follows_the_public_page_and_cannot_keep_it_back(county, capsys):
    def is_audited() -> bool:
        return any("青石村" in page.read_text("utf-8") for page in corrections.rglob("*.html"))

    corrections = county.root / "site-audit/corrections"
    assert corrections.is_dir()
    assert not is_audited()
    shutil.rmtree(corrections)
    corrections.touch()
    county.correct()

    assert county.deploy() == (Outcome.PUBLISHED, 1)
    assert NEW in county.page(MONTH)
    assert "审计页没有更新" in capsys.readouterr().err

    corrections.unlink()
    assert county.deploy() == (Outcome.UNCHANGED, 0)
    assert is_audited()


@pytest.mark.soak
def test_a_publication_leaves_no_village_for_the_next_to_build(county, capsys):
    county.correct()
    county.deploy()
    capsys.readouterr()

    county.deploy()

    assert "生成 0 个网站" in capsys.readouterr().out


def test_a_change_with_an_error_waits_and_the_rest_is_published(county, capsys):
    ledger = f"{NEIGHBOUR}/finance/2026-08.csv"
    county.edit(ledger, "1000.00", "1000.0o")
    county.correct()

    assert county.deploy() == (Outcome.PUBLISHED, 0)
    assert NEW in county.page(MONTH)
    assert "data-waiting" in county.page("zhuyuan/finance/2026-08/index.html")
    assert ledger in capsys.readouterr().err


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


@pytest.mark.soak
def test_a_village_that_keeps_its_former_pages_fails_only_the_night(county):
    county.edit(f"{NEIGHBOUR}/village.yaml", "slug: zhuyuan", "slug: [")
    county.correct()

    assert [county.deploy(), county.deploy(is_night=True)] == [(Outcome.KEPT, 0), (Outcome.KEPT, 1)]
    assert NEW in county.page(MONTH)


@pytest.mark.soak
@pytest.mark.parametrize(
    ("place", "error", "expected"),
    [
        (f"{SHARED}.build_and_report", KeyError(), (Outcome.NOT_PUBLISHED, 70)),
        (f"{RELEASE}.prune_releases", KeyError(), (Outcome.UNVERIFIED, 70)),
        (f"{RELEASE}.prune_releases", OSError(errno.ENOSPC, ""), (Outcome.UNVERIFIED, 1)),
    ],
    ids=["crash before", "crash after", "full disk after"],
)
def test_an_error_is_told_by_its_side_of_the_switch(county, capsys, monkeypatch, place, error, expected):
    def fail(*arguments, **keywords):
        raise error

    county.correct()
    monkeypatch.setattr(place, fail)

    assert county.deploy() == expected
    assert (NEW in county.page(MONTH)) == expected[0].is_served == ("没有发布" not in capsys.readouterr().err)
    assert county.is_logged()


@pytest.mark.soak
def test_a_full_disk_leaves_the_site_until_there_is_room(county, tmp_path):
    county.correct()
    with small_disk(tmp_path / "disk", "24m"):
        county.www = shutil.copytree(county.www, tmp_path / "disk/www", symlinks=True)
        filler = tmp_path / "disk/filler"
        filler.write_bytes(bytes(shutil.disk_usage(county.www).free))

        assert county.deploy() == (Outcome.NOT_PUBLISHED, 1)
        assert OLD in county.page(MONTH)
        filler.unlink()
        county.must_catch_up()


@pytest.mark.soak
@pytest.mark.parametrize(
    ("lock", "is_staged", "outcome"),
    [
        ("county/.git/index.lock", False, Outcome.UNLOGGED),
        ("srv/county.git/refs/heads/main.lock", False, Outcome.UNLOGGED),
        ("srv/county.git/refs/heads/main.lock", True, Outcome.NOT_PUBLISHED),
    ],
    ids=["commit", "push", "code host"],
)
def test_a_log_that_cannot_be_stored_is_told_and_stored_next_time(county, lock, is_staged, outcome):
    county.correct()
    (county.folder / lock).touch()

    assert county.deploy(is_staged=is_staged) == (outcome, 1)
    assert NEW in county.page(MONTH)
    assert not county.is_logged()
    (county.folder / lock).unlink()
    county.git("reset", "--quiet", "--hard")
    county.must_catch_up()


@pytest.mark.parametrize(
    "damage", [lambda log: "", lambda log: log.replace("\n", "\r\n")], ids=["cut", "crlf"]
)
def test_a_damaged_log_that_is_committed_is_restored_from_the_served_one(county, capsys, damage):
    before = county.page(LOG)
    county.write(LOG, damage(before))
    county.correct()

    county.must_catch_up()

    assert county.page(LOG).startswith(before)
    assert "补回来" in capsys.readouterr().err


def test_the_night_repairs_a_damaged_page_and_raises_the_alarm(county):
    (county.www / "current" / MONTH).write_text("坏了", "utf-8")
    (county.root / ".git/cunwu-looked").unlink()

    assert county.deploy(is_night=True) == (Outcome.PUBLISHED, 1)
    assert OLD in county.page(MONTH)


@pytest.mark.soak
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


@pytest.mark.soak
def test_publish_whole_repairs_a_served_log_that_was_cut(county):
    whole = cut_served_log(county)

    county.run("publish", county.www, "--whole")

    assert county.page(LOG).startswith(whole)
    county.verify()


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


@pytest.mark.soak
def test_of_two_at_once_one_publishes_and_the_other_finds_it_done(county):
    county.correct()
    with file_lock(county.root / ".git/cunwu.lock"):
        both = [county.start_script(), county.start_script()]
        assert all(any("等它结束" in line for line in process.stdout) for process in both)

    ends = {(read_outcome(process.communicate()[0].splitlines()), process.returncode) for process in both}

    assert ends == {(Outcome.PUBLISHED, 0), (Outcome.UNCHANGED, 0)}
    assert county.page(LOG).count("\n") == 2
    assert county.is_logged()


_KILLED = """import os, unittest.mock, generator.cli
with unittest.mock.patch({place!r}, lambda *given, **named: os.kill(os.getpid(), 9)):
    generator.cli.main()
"""
_BEFORE = (
    f"{RELEASE}.activate",
    f"{STEPS}.fetch_lists",
    f"{SHARED}.JobSteps.scan",
    f"{SHARED}.build_and_report",
    f"{RELEASE}.fill_release",
)
_AFTER = (f"{RELEASE}.prune_releases", f"{STEPS}.commit_lines", f"{STEPS}.push_lines")


@pytest.mark.parametrize(
    "place",
    [
        _BEFORE[0],
        _AFTER[0],
        *(pytest.param(place, marks=pytest.mark.soak) for place in _BEFORE[1:] + _AFTER[1:]),
    ],
    ids=lambda place: place.rpartition(".")[2],
)
def test_a_kill_leaves_a_whole_site_and_the_script_tells_which(county, tmp_path, place):
    county.correct()
    (tmp_path / "killed.py").write_text(_KILLED.format(place=place), "utf-8")
    outcome, words = (Outcome.UNLOGGED, NEW) if place in _AFTER else (Outcome.NOT_PUBLISHED, OLD)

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


@pytest.mark.soak
def test_a_pipeline_names_the_rules_that_it_cannot_enforce(county, capsys):
    county.append("site_config/county.yaml", "sign_off: required\ncommit_signatures: required\n")
    (county.root / "site_config/people.yaml").write_text("keepers: [{name: a, role: 管理员}]\n", "utf-8")
    county.correct()
    county.git("push", "origin", "main")

    assert county.deploy(is_pipeline=True) == (Outcome.PUBLISHED, 0)
    printed = capsys.readouterr().err
    assert (printed.count("在代码托管平台上不起作用"), printed.count("只在合并请求里查")) == (1, 2)


@pytest.mark.parametrize(
    ("line", "has_failed"),
    [(f"{STATUS}not-backed-up", True), (f"「{STATUS}not-backed-up」不是金额", False)],
)
def test_a_failed_backup_is_read_beside_the_outcome(line: str, has_failed: bool):
    output = [f"remote: {STATUS}published", f"remote: {line}  "]

    assert (read_outcome(output), lacks_backup(output)) == (Outcome.PUBLISHED, has_failed)


@pytest.mark.soak
def test_a_code_host_makes_no_red_flags_and_a_server_tells_of_their_crash(county, capsys, monkeypatch):
    monkeypatch.setattr("generator.audit.flags.examined_village.examine", lambda _books: 1 / 0)
    county.correct()
    county.git("push", "--quiet", "origin", "main")

    assert county.deploy(is_pipeline=True, is_staged=True) == (Outcome.PUBLISHED, 0)
    assert county.deploy()[1] == 70
    assert NEW in county.page(MONTH)
    assert "ZeroDivisionError" in capsys.readouterr().err
