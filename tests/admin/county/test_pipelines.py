"""Pipelines: what ships for code hosts is what those hosts read, and calls only what is there."""

from __future__ import annotations

import os
import re
import subprocess
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest
import yaml
from click.testing import CliRunner

from generator.admin.county.create_repository import EngineVersion, engine_files
from generator.admin.county.template_files import HOSTS
from generator.cli import VERBS, verbs
from generator.publish.deploy.job_steps import NOT_SCANNED
from tests.support.git.repositories import Repo
from tests.support.web import SHUTDOWN_POLL

ROOT = Path(__file__).parents[3]
FILES = ROOT / "generator/admin/county/files"
SHIPPED = engine_files(EngineVersion("0.1.0", "cunwu==0.1.0", HOSTS))
SCHEMAS = {
    FILES / "github.yml": "vendor.github-workflows",
    FILES / "gitea.yml": "vendor.github-workflows",
    FILES / "gitlab.yml": "vendor.gitlab-ci",
    ROOT / "action.yml": "vendor.github-actions",
}
TEXTS = [*SCHEMAS, FILES / "check.sh", ROOT / ".pre-commit-hooks.yaml"]


@pytest.mark.parametrize("comment", ["", "金额：3,200 → 2,300\n"])
def test_github_s_summary_has_the_comment_even_after_a_failed_check(tmp_path: Path, comment: str):
    steps = yaml.safe_load((FILES / "github.yml").read_text(encoding="utf-8"))["jobs"]["check"]["steps"]
    (step,) = [step for step in steps if "GITHUB_STEP_SUMMARY" in step.get("run", "")]
    summary = tmp_path / "summary"
    summary.touch()
    if comment:
        (tmp_path / "build/check").mkdir(parents=True)
        (tmp_path / "build/check/comment.md").write_text(comment, encoding="utf-8")
    variables = {"GITHUB_STEP_SUMMARY": str(summary), "PATH": os.environ["PATH"]}

    subprocess.run(["sh", "-ec", step["run"]], cwd=tmp_path, env=variables, check=True)

    assert step["if"] == "always()"
    assert summary.read_text(encoding="utf-8") == comment


def test_the_preview_has_a_name_that_gitlab_takes():
    """GitLab refuses the whole pipeline where the name has other letters than those of ASCII."""
    job = yaml.safe_load((FILES / "gitlab.yml").read_text(encoding="utf-8"))["检查"]

    assert re.fullmatch(r"\w[-\w ]*", job["artifacts"]["expose_as"], re.ASCII)


@pytest.mark.usefixtures("system_tools")
def test_at_gitlab_a_request_is_judged_by_who_made_it_and_not_by_who_started_it(tmp_path: Path):
    class GitLab(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            is_asked = (
                self.path == "/projects/12/merge_requests/7" and self.headers["PRIVATE-TOKEN"] == "read"
            )
            self.send_response(200 if is_asked else 401)
            self.end_headers()
            self.wfile.write(b'{"author": {"username": "stranger"}}' if is_asked else b"{}")

        def log_message(self, *_words: object) -> None:
            pass

    job = yaml.safe_load((FILES / "gitlab.yml").read_text(encoding="utf-8"))["检查"]
    ask, check = job["script"][2:4]
    script = f"{ask}\n{check.replace('sh ci/check.sh', 'echo')}"
    server = ThreadingHTTPServer(("127.0.0.1", 0), GitLab)
    threading.Thread(target=server.serve_forever, args=(SHUTDOWN_POLL,), daemon=True).start()
    variables = {
        "CI_API_V4_URL": f"http://127.0.0.1:{server.server_port}",
        "CI_PROJECT_ID": "12",
        "CI_MERGE_REQUEST_IID": "7",
        "CI_COMMIT_SHA": "b",
        "GITLAB_USER_LOGIN": "keeper",
        "PATH": os.environ["PATH"],
    }
    try:
        outputs = [
            subprocess.run(
                ["sh", "-c", script],
                env=variables | {"CUNWU_COMMENT": token},
                capture_output=True,
                check=True,
            ).stdout.decode()
            for token in ("read", "")
        ]
    finally:
        server.shutdown()
        server.server_close()

    assert outputs == ["refs/cunwu/target b stranger\n", "refs/cunwu/target b 不知道是谁\n"]


def test_the_scan_before_a_publication_leaves_out_only_what_git_does_not_keep():
    kept_out = set((FILES / "gitignore").read_text(encoding="utf-8").split())

    excluded = set(NOT_SCANNED)

    assert {"site", "build", ".venv", ".cache"} <= excluded
    assert {f"/{name}/" for name in excluded - {".git"}} <= kept_out


@pytest.mark.parametrize("name", ["publish.sh", "check.sh", "clean.sh"])
def test_a_script_is_one_that_any_shell_reads(name: str):
    assert subprocess.run(["sh", "-n", str(FILES / name)], check=False).returncode == 0


@pytest.mark.parametrize("path", TEXTS, ids=lambda path: path.name)
def test_only_verbs_and_options_that_exist_are_called(path: Path):
    text = re.sub(r"^\s*#.*$", "", path.read_text(encoding="utf-8"), flags=re.MULTILINE)
    text = re.sub(r"\s*\\?\n\s+--", " --", text)
    calls = re.findall(r"(?:^|[\s/])(?:cunwu|run)\"? ((?:[a-z]|-)+)( [^\n|>&;]*)?", text)
    known = [(verb, options) for verb, options in calls if verb in VERBS]
    assert known
    assert {verb for verb, _options in calls} <= {*VERBS, "install"}
    for verb, options in known:
        words = [verb, *(["scan"] if verb == "privacy" else [])]
        help_text = CliRunner().invoke(verbs, [*words, "--help"]).output
        for option in re.findall(r"(--[a-z-]+)", options):
            assert option in help_text, (verb, option)


@pytest.mark.parametrize("path", SCHEMAS, ids=lambda path: path.name)
def test_only_scripts_that_ship_are_called(path: Path):
    called = set(re.findall(r"\bci/[a-z.]+", path.read_text(encoding="utf-8")))

    assert called <= set(SHIPPED)


@pytest.mark.parametrize("path", [FILES / "github.yml", FILES / "gitea.yml", ROOT / "action.yml"])
def test_nothing_that_a_stranger_writes_is_put_into_a_shell(path: Path):
    document = yaml.safe_load(path.read_text(encoding="utf-8"))
    steps = document.get("runs", {}).get("steps", [])
    steps += [step for job in document.get("jobs", {}).values() for step in job["steps"]]

    assert steps
    assert not [step["run"] for step in steps if "${{" in step.get("run", "")]


def test_each_host_gets_its_own_pipeline_and_no_other():
    files_by_host = {host: set(engine_files(EngineVersion("1", "cunwu==1", (host,)))) for host in HOSTS}

    assert ".gitlab-ci.yml" in files_by_host["gitlab"]
    assert ".gitlab-ci.yml" not in files_by_host["github"] | files_by_host["gitea"]
    assert ".github/workflows/cunwu.yml" in files_by_host["github"]
    assert ".gitea/workflows/cunwu.yml" in files_by_host["gitea"]


def test_a_killed_publisher_s_partial_log_is_committed_by_nobody(tmp_path: Path):
    repo = Repo(tmp_path)
    repo.write(".gitignore", (FILES / "gitignore").read_bytes())
    repo.write("disclosure-log.jsonl", "{}\n")
    repo.write("disclosure-log.tsr/000001.tsr", b"1")
    for left in (
        ".disclosure-log.jsonl.12",
        ".disclosure-log.sig.jsonl.12",
        "disclosure-log.tsr/.000002.tsr.12",
    ):
        repo.write(left, "{")

    repo.git("add", "--all")

    assert repo.git("ls-files").split() == [
        ".gitignore",
        "disclosure-log.jsonl",
        "disclosure-log.tsr/000001.tsr",
    ]
