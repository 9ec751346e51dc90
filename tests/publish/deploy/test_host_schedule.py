"""Which code host a run is on, and when a person last pushed to GitHub."""

from __future__ import annotations

import json
from datetime import date
from http.server import BaseHTTPRequestHandler
from pathlib import Path

import pytest

from generator.publish.deploy.host_schedule import GitHubRun, host_run
from tests.support.git.repositories import Repo
from tests.support.web_answers import answering

TODAY = date(2026, 12, 1)
LOGGED = "Register publication 2 [skip ci]\n\nLog-Entry: 2"


@pytest.mark.parametrize(
    ("commits", "expected"),
    [
        ([("10-01", "Ledger"), ("11-20", LOGGED)], "10-01"),
        ([("10-01", "Ledger"), ("11-20", "Register publication 2\n\nLog-Entry: 2")], "10-01"),
        ([("08-01", "Ledger"), ("10-01", f"{LOGGED}\nPushed: 2026-10-01"), ("11-20", LOGGED)], "10-01"),
        ([("10-01", f"{LOGGED}\nPushed: 2026-10-01"), ("11-05", "Refused ledger")], "11-05"),
        ([("11-25", "Ledger"), ("10-01", LOGGED)], "10-01"),
        ([("10-01", "Ledger"), ("12-25", "Refused ledger")], "10-01"),
    ],
    ids=["log's commit", "unmarked log's commit", "pushed long after", "not logged", "clock ahead", "future"],
)
def test_only_a_push_by_a_person_counts(tmp_path: Path, commits: list[tuple[str, str]], expected: str):
    repo = Repo(tmp_path)
    for day, message in commits:
        repo.commit_at(f"2026-{day}T12:00:00+08:00", message)

    pushed = GitHubRun(is_push=False).last_push(tmp_path, "HEAD", TODAY)

    assert pushed == date.fromisoformat(f"2026-{expected}")


@pytest.mark.parametrize(
    ("event", "attempt", "is_push"),
    [("push", "1", True), ("push", "2", False), ("schedule", "1", False), ("workflow_dispatch", "1", False)],
)
def test_a_run_that_is_started_again_or_by_hand_is_not_a_push(event: str, attempt: str, is_push: bool):
    variables = {"CUNWU_STAGED": "1", "GITHUB_EVENT_NAME": event, "GITHUB_RUN_ATTEMPT": attempt}

    assert host_run(variables) == GitHubRun(is_push=is_push)


def test_gitea_s_run_is_not_taken_for_github_s():
    assert host_run({"CI": "true", "GITHUB_ACTIONS": "true", "GITHUB_EVENT_NAME": "schedule"}) is None


@pytest.mark.parametrize(
    ("token", "cron", "expected"),
    [("made-up", "17 4 * * *", True), ("made-up", "17 4 * * 1", False), ("", "17 4 * * *", None)],
    ids=["daily", "weekly", "no token"],
)
def test_a_scheduled_run_on_gitlab_relies_only_on_a_daily_schedule_that_it_can_read(
    token: str, cron: str, expected: bool | None
):
    def answer(request: BaseHTTPRequestHandler) -> None:
        request.send_response(200)
        request.end_headers()
        request.wfile.write(json.dumps([{"ref": "main", "cron": cron, "active": True}]).encode())

    variables = {"CUNWU_STAGED": "1", "CI_PIPELINE_SOURCE": "schedule", "CUNWU_COMMENT": token}
    with answering(answer) as address:
        run = host_run(variables | {"CI_API_V4_URL": address.rstrip("/"), "CI_PROJECT_ID": "12"})

        assert run.has_schedule("main") is expected
