"""A server of a user of its own: it takes pushes, publishes every night, and root leaves nothing in it."""

from __future__ import annotations

import os
import pwd
import shutil
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

import pytest

from generator.admin.server.nightly_job import NightlyJob
from generator.core.values.finding import SetupError
from tests.support.counties import county_at, lean, with_holidays_to_come, written
from tests.support.git.repositories import Repo, left_alone
from tests.support.server_places import readable_place

ROOT = Path(__file__).parents[2]
# Tests of this file may run in several processes at once.
NAME = f"cunwu-{os.getpid()}"
# What cron gives a command, and nothing more.
CRON = {"SHELL": "/bin/sh", "PATH": "/usr/bin:/bin"}
needs_root = pytest.mark.skipif(os.geteuid() != 0, reason="only root makes a user, who is removed again")


@dataclass(frozen=True)
class Place:
    """A folder that everybody may read, with a program that everybody may run, and the server's user."""

    folder: Path
    program: Path

    def run(
        self, *words: str | Path, user: str | None = None, **extra: str
    ) -> subprocess.CompletedProcess[str]:
        """Run a command as ``user`` and return how it ended."""
        home = {"HOME": str(self.folder / "home" if user else self.folder)}
        return subprocess.run(
            [str(word) for word in words],
            user=user,
            group=user,
            extra_groups=[] if user else None,
            env=left_alone() | home | extra,
            cwd=self.folder,
            capture_output=True,
            text=True,
            check=False,
        )

    def foreign(self) -> list[Path]:
        """Return what below the server's folders does not belong to its user."""
        uid = pwd.getpwnam(NAME).pw_uid
        paths = [path for top in ("git", "www") for path in (self.folder / top).rglob("*")]
        return [path for path in paths if path.lstat().st_uid != uid]


@pytest.fixture(scope="module")
def place(system_tools: None) -> Iterator[Place]:
    with readable_place() as (folder, program):
        home = ("--create-home", "--home-dir", folder / "home")
        subprocess.run(["useradd", "--system", "--user-group", *home, NAME], check=True)
        try:
            yield Place(folder, program)
        finally:
            subprocess.run(["userdel", NAME], check=True)


@pytest.fixture(scope="module")
def server(place: Place) -> Place:
    """Return the place with a server in it, to which its user pushed a county."""
    store, www = place.folder / "git/county.git", place.folder / "www"
    alarm = f"cat > {place.folder}/home/alarm"
    words = ("install-server", store, www, "--user", NAME, "--alarm", alarm, "--no-night")
    done = place.run(place.program, *words)
    assert done.returncode == 0, done.stderr
    clone = Repo(place.folder / "home/clone")
    with_holidays_to_come(lean(county_at(clone.root)))
    written(clone.root, ".gitignore", "/site/\n/site-audit/\n/build/\n")
    (clone.root / "mkdocs.yml").write_bytes((ROOT / "generator/admin/county/files/mkdocs.yml").read_bytes())
    clone.commit("起点")
    subprocess.run(["chown", "-R", NAME, clone.root], check=True)
    pushed = place.run("git", "-C", clone.root, "push", store, "main", user=NAME)
    assert "已发布" in pushed.stderr, pushed.stderr
    return place


@needs_root
def test_every_file_of_a_server_belongs_to_the_user_who_takes_pushes(server: Place):
    assert server.foreign() == []
    work = server.folder / "git/county-work/county"
    log = server.run("git", "-C", work, "log", "-1", "--format=%an %ae", user=NAME)
    assert log.stdout == "发布 role@desk.invalid\n"


@needs_root
def test_the_nightly_job_runs_in_the_environment_of_cron(server: Place):
    store = server.folder / "git/county.git"
    job = NightlyJob(store, store / "hooks/cunwu-night", NAME)
    line = job.cron_line(datetime(2026, 12, 21, tzinfo=UTC), with_user=False)
    assert line.startswith("17 20 * * * ")
    before = server.run("git", "-C", store, "log", "--oneline", user=NAME).stdout

    command = line.split(" ", 5)[5]
    bare = ("env", "-i", f"HOME={server.folder}/home", *(f"{key}={value}" for key, value in CRON.items()))
    done = server.run(*bare, "sh", "-c", command, user=NAME)

    assert (done.returncode, done.stderr) == (0, "")
    assert "没有变化" in (store / "cunwu-night.txt").read_text(encoding="utf-8")
    assert (store / "cunwu-night.good").is_file()
    assert server.run("git", "-C", store, "log", "--oneline", user=NAME).stdout == before


@needs_root
def test_a_night_that_fails_sounds_the_alarm_and_says_why(server: Place):
    store = server.folder / "git/county.git"
    strange = server.folder / "home/strange"
    strange.mkdir()
    (strange / "mine").touch()
    subprocess.run(["chown", "-R", NAME, strange], check=True)
    server.run("git", "-C", store, "config", "cunwu.target", strange, user=NAME)

    done = server.run("sh", store / "hooks/cunwu-night", user=NAME)

    server.run("git", "-C", store, "config", "cunwu.target", server.folder / "www", user=NAME)
    assert done.returncode == 1
    assert "没有发布，网站保持原样" in (server.folder / "home/alarm").read_text(encoding="utf-8")


@needs_root
def test_root_is_refused_by_the_scripts_of_a_server_before_it_leaves_a_file(server: Place):
    store, work = server.folder / "git/county.git", server.folder / "git/county-work/county"
    trust = {"GIT_CONFIG_COUNT": "1", "GIT_CONFIG_KEY_0": "safe.directory", "GIT_CONFIG_VALUE_0": "*"}
    publish = ROOT / "generator/admin/county/files/publish.sh"

    refused = [
        server.run("sh", store / "hooks/cunwu-night"),
        server.run(
            "sh", "-c", f"cd {work} && CUNWU={server.program} sh {publish} {server.folder}/www", **trust
        ),
        server.run(server.program, "rollback", server.folder / "www", "--root", work, **trust),
    ]

    assert [done.returncode for done in refused] == [1, 1, 3]
    assert all(NAME in done.stderr or "属于另一个用户" in done.stderr for done in refused)
    assert server.foreign() == []


@needs_root
def test_a_user_who_cannot_be_made_is_reported_and_nothing_is_installed(place: Place):
    done = place.run(
        place.program, "install-server", place.folder / "a.git", place.folder / "b", "--user", "n:x"
    )

    assert done.returncode == 3
    assert "useradd" in done.stderr
    assert not (place.folder / "a.git").exists()


def test_a_program_that_is_missing_is_called_missing(tmp_path: Path):
    county_at(tmp_path / "county")
    publish = ROOT / "generator/admin/county/files/publish.sh"
    environment = {"PATH": "/usr/bin:/bin", "CUNWU": "cunwu-that-is-nowhere"}

    done = subprocess.run(
        ["sh", publish, tmp_path / "www"],
        cwd=tmp_path / "county",
        env=environment,
        capture_output=True,
        text=True,
        check=False,
    )

    assert done.returncode == 1
    assert "找不到程序 cunwu-that-is-nowhere" in done.stderr
    assert not (tmp_path / "www").exists()


@pytest.mark.usefixtures("system_tools")
@pytest.mark.skipif(shutil.which("systemd-analyze") is None, reason="this machine has no systemd")
def test_systemd_understands_the_timer_of_the_night(tmp_path: Path):
    script = tmp_path / "night"
    script.touch()
    for name, content in NightlyJob(tmp_path / "county.git", script, "root").units().items():
        (tmp_path / name).write_text(content, encoding="utf-8")

    output = subprocess.run(
        ["systemd-analyze", "verify", tmp_path / "cunwu-county.timer"],
        capture_output=True,
        text=True,
        check=False,
    )

    assert "cunwu-county" not in output.stderr, output.stderr


def test_without_systemd_and_cron_nothing_is_promised(tmp_path: Path):
    job = NightlyJob(tmp_path / "county.git", tmp_path / "night", "git")

    with pytest.raises(SetupError, match="cron"):
        job.install(tmp_path, datetime(2026, 12, 21, tzinfo=UTC), has_systemd=False)


@needs_root
def test_root_writes_no_record_into_the_server_s_folder(server: Place):
    work = server.folder / "git/county-work/county"

    new = server.run(server.program, "new", "溪口村", "finance", "2026-03", "--root", work)
    server.run(server.program, "verify", server.folder / "www/current", "--root", work)

    assert (new.returncode, "属于用户" in new.stderr) == (3, True), new.stderr
    assert server.foreign() == []


@needs_root
def test_rewritten_history_is_refused_before_anybody_is_listed(server: Place):
    store, clone = server.folder / "git/county.git", server.folder / "home/clone"
    before = server.run("git", "-C", store, "rev-parse", "main", user=NAME).stdout
    server.run("git", "-C", clone, "commit", "--quiet", "--amend", "--message", "别的", user=NAME)

    done = server.run("git", "-C", clone, "push", "--force", store, "main", user=NAME)

    assert done.returncode == 1
    assert "改写或删去了已有的历史" in done.stderr
    assert server.run("git", "-C", store, "rev-parse", "main", user=NAME).stdout == before


@needs_root
def test_a_folder_that_holds_something_else_is_not_given_away(place: Place):
    other = place.folder / "other"
    other.mkdir()
    (other / "mine").touch()
    new = place.folder / "new"

    tried = [
        place.run(place.program, "install-server", *words, "--user", NAME, "--no-night")
        for words in ((other, new), (new, other), (new, new / "www", "--work", other))
    ]

    assert [done.returncode for done in tried] == [3, 3, 3]
    assert (other / "mine").stat().st_uid == 0
    assert not new.exists()
