"""Code hosts: the shipped pipelines' own steps publish from fresh clones of a real bare repository."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from typing import Any

import pytest
import yaml

from generator.core.values.publication_log import NAME as LOG
from tests.support.git.repositories import Repo, left_alone
from tests.support.manual.pages import CHINESE, MANUAL, text_of
from tests.support.publish.hooked_server import HookedServer
from tests.support.web_answers import answering

FILES = Path(__file__).parents[3] / "generator/admin/county/files"
PROGRAM = Path(sys.executable).with_name("cunwu")


def pipeline(host: str) -> dict[str, Any]:
    document: dict[str, Any] = yaml.safe_load((FILES / f"{host}.yml").read_text("utf-8"))
    return document


def step_of(host: str, word: str) -> dict[str, Any]:
    steps = pipeline(host)["jobs"]["publish"]["steps"]
    return next(step for step in steps if word in step.get("run", "") + step.get("uses", ""))


class CodeHost(HookedServer):
    """A bare repository without hooks, and a runner that clones it anew for each job."""

    def send(self) -> str:
        """Commit and push; return the commit."""
        self.commit()
        self.git("push", "--quiet", str(self.store), "main")
        return self.git("rev-parse", "HEAD").strip()

    def job(self, host: str, commit: str = "main", **variables: str) -> subprocess.CompletedProcess[str]:
        """Run the publishing step of ``host`` in a new clone at ``commit``."""
        runner = self.folder / "runner"
        shutil.rmtree(runner, ignore_errors=True)
        self.git("clone", "--quiet", str(self.store), str(runner / "county"))
        self.git("-C", str(runner / "county"), "checkout", "--quiet", "--detach", commit)
        shutil.copytree(self.root / "content_private", runner / "county/content_private")
        if host == "gitlab":
            job = pipeline(host)["pages"]
            lines = [line for line in job["before_script"] if "install.sh" not in line] + job["script"]
            script, given = "\n".join(lines), job["variables"]
        else:
            step = step_of(host, "ci/publish.sh")
            script = step["run"]
            given = {name: text for name, text in step["env"].items() if "${{" not in text}
        places = {"RUNNER_TEMP": runner, "CI_PROJECT_DIR": runner / "county", "TARGET": self.www}
        places["HOME"] = self.folder
        environment = left_alone() | given | {name: str(path) for name, path in places.items()} | variables
        environment |= {"CI": "true", "CI_DEFAULT_BRANCH": "main", "CUNWU": str(PROGRAM)}
        command = ["bash", "-eo", "pipefail", "-c", script]
        return subprocess.run(
            command, cwd=runner / "county", env=environment, capture_output=True, text=True, check=False
        )

    def deploy(self, host: str, commit: str = "main", **variables: str) -> Path:
        """Run a job that must succeed; return the folder that the host would serve."""
        done = self.job(host, commit, **variables)
        assert done.returncode == 0, done.stdout + done.stderr
        return self.www / "current" if host == "gitea" else self.folder / "runner/county/public"

    def log(self) -> str:
        return self.git("--git-dir", str(self.store), "show", f"main:{LOG}")


@pytest.fixture
def host(tmp_path: Path) -> CodeHost:
    host = CodeHost(tmp_path)
    host.make()
    Repo(host.store, bare=True)
    return host


def test_the_checkout_takes_the_tip_with_a_credential_that_a_protection_can_let_by():
    given, clone = step_of("github", "actions/checkout")["with"], step_of("gitea", "git clone")

    assert given["ref"] == "main"
    assert "--branch main" in clone["run"]
    assert "secrets.CUNWU_DEPLOY_KEY" in given["ssh-key"]
    assert "secrets.CUNWU_TOKEN" in step_of("gitea", "ci/publish.sh")["env"]["TOKEN"]


@pytest.mark.parametrize("name", ["github", "gitea"])
def test_the_manual_names_every_secret_that_the_pipeline_reads(name: str):
    guide = "".join(text_of(page) for page in MANUAL if not page.startswith(CHINESE))
    body = (FILES / f"{name}.yml").read_text("utf-8")

    assert all(part.split()[0] in guide for part in body.split("secrets.")[1:])


@pytest.mark.parametrize(
    ("source", "status", "body", "code"),
    [
        ("push", 200, b'[{"id":1,"ref":"refs/heads/main","cron":"17 4 * * *","active":true}]', 0),
        ("push", 200, b'[{"id":1,"ref":"main","cron":"17 4 * * *","active":true}]', 0),
        ("push", 200, b'[{"id":1,"ref":"refs/heads/main-old","cron":"17 4 * * *","active":true}]', 1),
        ("push", 200, b'[{"id":1,"ref":"main","cron":"17 4 * * 1","active":true}]', 1),
        ("push", 200, b"[]", 1),
        ("push", 401, b"{}", 2),
        ("schedule", 200, b"[]", 1),
        ("schedule", 401, b"{}", 2),
    ],
)
@pytest.mark.usefixtures("system_tools")
def test_gitlab_s_pipeline_fails_while_no_schedule_ends_the_lists(
    source: str, status: int, body: bytes, code: int
):
    def answer(request: BaseHTTPRequestHandler) -> None:
        is_asked = request.path == "/projects/12/pipeline_schedules?scope=active"
        request.send_response(status if is_asked else 404)
        request.end_headers()
        request.wfile.write(body)

    job = pipeline("gitlab")["每夜运行"]
    (script,) = job["script"]
    with answering(answer) as address:
        given = {"CI_API_V4_URL": address.rstrip("/"), "CI_PROJECT_ID": "12", "CI_DEFAULT_BRANCH": "main"}
        given["CI_PIPELINE_SOURCE"] = source
        done = subprocess.run(
            ["sh", "-ec", script], env=given | {"PATH": os.environ["PATH"]}, capture_output=True, check=False
        )

    assert job["rules"] == [{"if": "$CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH"}]
    assert done.returncode == code
    assert ("Pipeline schedules" in done.stdout.decode()) == bool(code)
