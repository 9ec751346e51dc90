"""After a code host has deployed, the pipeline looks at what it serves."""

from __future__ import annotations

import os
import subprocess
from http.server import BaseHTTPRequestHandler
from pathlib import Path

import pytest
import yaml

from generator.admin.county.template_files import template_text
from generator.core.values.publication_log import NAME as LOG
from generator.publish.deploy.deploy_job import PROBLEMS_NOTE
from tests.support.git.repositories import Repo
from tests.support.web_answers import answering

OLD, NEW, NEWER = b"1\n", b"1\n2\n", b"1\n2\n3\n"


@pytest.mark.usefixtures("system_tools")
@pytest.mark.parametrize(
    ("logs", "note", "has_logged", "expected"),
    [
        ([NEW], "", True, (0, "已经有这次的发布")),
        ([OLD, NEWER], "", True, (0, "已经有这次的发布")),
        ([NEW], "令牌过期", True, (1, "令牌过期")),
        ([OLD, OLD], "", True, (0, "gh workflow run")),
        ([OLD, OLD], "核对没有通过", True, (1, "gh workflow run")),
        ([OLD, OLD], "", False, (3, "还没有换上")),
        ([b"<html>", b""], "", False, (0, "::warning::")),
    ],
    ids=[
        "served",
        "late and overtaken",
        "no lists",
        "repeated commit",
        "repeated and unverified",
        "stale again",
        "behind a login",
    ],
)
def test_github_s_step_after_deploying(
    tmp_path: Path, logs, note: str, has_logged: bool, expected: tuple[int, str]
):
    answers = iter(logs)

    def answer(request: BaseHTTPRequestHandler) -> None:
        request.send_response(200 if request.path.startswith(f"/{LOG}?") else 404)
        request.end_headers()
        request.wfile.write(next(answers))

    repo = Repo(tmp_path)
    repo.write("ci/served.sh", template_text("served.sh").encode())
    repo.write(f"public/{LOG}", NEW)
    repo.commit("登记")
    if note:
        repo.write(PROBLEMS_NOTE, note.encode())
    steps = yaml.safe_load(template_text("github.yml"))["jobs"]["publish"]["steps"]
    (step,) = [step for step in steps if "ci/served.sh" in step.get("run", "")]
    began_at = "0" * 40 if has_logged else repo.git("rev-parse", "HEAD").strip()

    with answering(answer) as address:
        done = subprocess.run(
            ["bash", "-eo", "pipefail", "-c", 'gh() { echo gh "$@"; }\n' + step["run"]],
            cwd=tmp_path,
            env={
                "PATH": os.environ["PATH"],
                "ADDRESS": address,
                "GITHUB_SHA": began_at,
                "CUNWU_PAUSES": "0 0",
            },
            capture_output=True,
            text=True,
            check=False,
        )

    assert done.returncode == expected[0]
    assert expected[1] in done.stdout + done.stderr
    assert next(answers, None) is None
