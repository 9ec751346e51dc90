"""A runner that keeps its disk: after the publishing job, no list, receipt, token or key is on it."""

from __future__ import annotations

import gzip
import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest
import yaml
from PIL import Image

from generator.admin.county.template_files import template_text
from generator.core.git.remote.receipt_refs import RECEIPTS
from tests.support.git.repositories import Repo
from tests.support.github.computer import fresh_environment
from tests.support.github.host import PERSONAL_TOKEN, READING_TOKEN, GitHub, running_github
from tests.support.once import made_once
from tests.support.publish.hooked_server import COUNTY, LISTED, HookedServer

LIST_PAGE = "qingshi/subsidy/2026Q2--elderly/index.html"
# The site is built and staged by then, and still has its lists.
BEFORE_CACHING = "generator.publish.deploy.deploy_county._Deployment._close_cache"
INTERRUPTED = """import os, pathlib, shutil, tempfile, time, unittest.mock, generator.cli
def interrupt(*given, **named):
    {action}
with unittest.mock.patch({place!r}, interrupt):
    generator.cli.main()
"""


def make_county(folder: Path) -> None:
    """Make a county whose list and receipt are in the repository ``private``."""
    county = HookedServer(folder)
    lists = Repo(folder / "private")
    county.make()
    Image.new("RGB", (600, 400), "white").save(folder / "receipt.jpg")
    row = ("--village", "qingshi", "--item", "finance", "--period", "2026-08", "--row", "002")
    county.run("attach", folder / "receipt.jpg", *row, "--caption", "收据", "--looked-at")
    (receipt,) = (county.root / "receipts").rglob("*.jpg")
    blob = lists.git("hash-object", "-w", str(receipt)).strip()
    lists.git("update-ref", f"{RECEIPTS}{receipt.parent.name}/{receipt.name}", blob)
    (county.root / "content_private").rename(lists.root / "content")
    lists.commit("名单")
    county.edit(COUNTY, "content_private", "../county-private/content")
    county.commit()


class Runner:
    """Runs the shipped jobs on a disk that nothing else cleans; git saves every password that it is given."""

    def __init__(self, saved_county: Path, folder: Path, host: GitHub) -> None:
        self.host = host
        self.disk = folder / "disk"
        self.checkout = self.disk / "builds/county"
        self.private = self.disk / "builds/county-private"
        self.served = folder / "www"
        self.key = saved_county / "key"
        self.program = f"{sys.executable} -m generator.cli"
        self.output = ""
        Repo(saved_county / "county").git("push", "--quiet", host.county.root, "main")
        Repo(saved_county / "private").git("push", "--quiet", "--mirror", host.create("county-private").root)
        for name in ("home", "tmp", "runner-temp"):
            (self.disk / name).mkdir(parents=True)
        settings = f"[credential]\nhelper = store --file {self.disk}/home/passwords\n"
        (self.disk / "home/gitconfig").write_text(settings, "utf-8")
        host.county.git("clone", "--quiet", host.county.root, self.checkout)

    def interrupt_at(self, place: str, action: str) -> None:
        script = self.disk.with_name("interrupted.py")
        script.write_text(INTERRUPTED.format(place=place, action=action), "utf-8")
        self.program = f"{sys.executable} {script}"

    def publish(self, name: str) -> int:
        """Run the publishing step of the host ``name``, and return its exit code."""
        with self.start_publishing(name) as process:
            self.output += process.communicate()[0]
        return process.returncode

    def start_publishing(self, name: str) -> subprocess.Popen[str]:
        document = yaml.safe_load(template_text(f"{name}.yml"))
        if name == "gitlab":
            job = document["pages"]
            return self._start("\n".join(job["script"]), job["variables"] | {"CUNWU_KEY": str(self.key)})
        (step,) = [step for step in steps_of(document) if "ci/publish.sh" in step.get("run", "")]
        constants = {key: text for key, text in step["env"].items() if "${{" not in text}
        return self._start(step["run"], constants | {"SIGNING_KEY": self.key.read_text("ascii")})

    def finish(self, name: str, status: str) -> None:
        """Run what the host ``name`` runs however the job has ended."""
        document = yaml.safe_load(template_text(f"{name}.yml"))
        if name == "gitlab":
            commands = document["pages"]["after_script"]
        else:
            commands = [step["run"] for step in steps_of(document) if step.get("if") == "always()"]
        with self._start("\n".join(commands), {"CI_JOB_STATUS": status}) as process:
            output = process.communicate()[0]
        assert process.returncode == 0, output

    def _start(self, script: str, given: dict[str, str]) -> subprocess.Popen[str]:
        account = f"{self.host.url}ACCOUNT"
        variables = fresh_environment() | given
        variables |= {
            "CI": "true",
            "CI_DEFAULT_BRANCH": "main",
            "CI_PROJECT_DIR": str(self.checkout),
            "CI_PROJECT_URL": f"{account}/county",
            "CUNWU": self.program,
            "CUNWU_PRIVATE": f"{account}/county-private.git".replace("://", f"://ACCOUNT:{READING_TOKEN}@"),
            "CUNWU_TOKEN": PERSONAL_TOKEN,
            "GIT_CONFIG_GLOBAL": str(self.disk / "home/gitconfig"),
            "HOME": str(self.disk / "home"),
            "REPOSITORY": "county",
            "RUNNER_TEMP": str(self.disk / "runner-temp"),
            "TARGET": str(self.served),
            "TMPDIR": str(self.disk / "tmp"),
        }
        return subprocess.Popen(
            ["bash", "-eo", "pipefail", "-c", script],
            cwd=self.checkout,
            env=variables,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            start_new_session=True,
        )

    def leftovers(self) -> list[str]:
        """Return the files on the disk that contain a listed name, a token or the signing key."""
        key_line = self.key.read_text("ascii").splitlines()[3]
        secrets = [text.encode() for text in (*LISTED, READING_TOKEN, PERSONAL_TOKEN, key_line)]
        paths = []
        for path in filter(Path.is_file, self.disk.rglob("*")):
            content = path.read_bytes()
            if path.suffix == ".gz":
                content = gzip.decompress(content)
            if any(secret in content for secret in secrets):
                paths.append(path.relative_to(self.disk).as_posix())
        return paths


def steps_of(workflow: dict[str, Any]) -> list[dict[str, Any]]:
    steps: list[dict[str, Any]] = workflow["jobs"]["publish"]["steps"]
    return steps


@pytest.fixture
def runner(tmp_path: Path, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Runner]:
    saved_county = made_once(tmp_path_factory, "county-with-private-repository", make_county)
    with running_github(tmp_path / "host") as host:
        yield Runner(saved_county, tmp_path, host)


def test_a_job_leaves_lists_only_in_what_the_host_serves(runner: Runner):
    # A pull request's check leaves this empty folder.
    (runner.private / "content").mkdir(parents=True)

    assert runner.publish("gitlab") == 0, runner.output
    runner.finish("gitlab", "success")
    # GitLab uploads the site after the last command, and then deletes the checkout itself.
    site = (runner.checkout / "public").rename(runner.served)

    assert LISTED[0] in (site / LIST_PAGE).read_text("utf-8")
    assert list(site.glob("qingshi/receipts/*/*.jpg"))
    assert runner.leftovers() == []
    assert not runner.private.exists()
    assert not (runner.checkout / "receipts").exists()
    assert (runner.checkout / "site/index.html").is_file()
    assert list(runner.checkout.rglob("sealed.zip"))


def test_a_job_that_is_killed_leaves_no_list(runner: Runner):
    # After a refusal, the program clones the lists once more, into a temporary folder.
    copy_lists = "shutil.copytree('../county-private/content', tempfile.mkdtemp() + '/copied')"
    runner.interrupt_at(BEFORE_CACHING, f"{copy_lists}; os.killpg(0, 9)")

    assert runner.publish("github") == -signal.SIGKILL, runner.output
    assert any(path.endswith(LIST_PAGE) for path in runner.leftovers())
    assert any("/copied/" in path for path in runner.leftovers())
    runner.finish("github", "failed")

    assert runner.leftovers() == []
    assert not runner.private.exists()


def test_a_cancelled_gitea_job_cleans_up_without_its_later_steps(runner: Runner):
    waiting = runner.disk.with_name("waiting")
    runner.interrupt_at(BEFORE_CACHING, f"pathlib.Path({str(waiting)!r}).touch(); time.sleep(60)")

    with runner.start_publishing("gitea") as process:
        while process.poll() is None and not waiting.exists():
            time.sleep(0.05)
        with suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGTERM)
        output = process.communicate()[0]

    assert waiting.exists(), output
    assert runner.leftovers() == []


def test_a_private_folder_that_the_job_did_not_clone_stays_and_is_reported(runner: Runner):
    runner.host.county.git(
        "clone", "--quiet", runner.host.folder / "ACCOUNT/county-private.git", runner.private
    )
    receipt = runner.checkout / "receipts/kept.txt"
    receipt.parent.mkdir()
    receipt.write_text("x", "ascii")

    assert runner.publish("github") == 0, runner.output
    runner.finish("github", "success")

    assert runner.leftovers() == ["builds/county-private/content/qingxi/qingshi/subsidy/2026Q2--elderly.csv"]
    assert receipt.is_file()
    assert "不会删去" in runner.output
