"""GitHub's schedule is in a workflow of its own, and an upgrade leaves a county with exactly one schedule."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml

from generator.admin.county.create_repository import EngineVersion, write_repository_files
from generator.admin.county.engine_lock import FILE as LOCK
from generator.admin.county.template_files import GITHUB_WORKFLOW, NIGHTLY_WORKFLOW, template_text
from generator.admin.migrations.upgrade_files import Upgrade, apply_upgrade, plan_upgrade
from generator.core.language.languages import ENGLISH, SOURCE
from tests.support.cli import cunwu
from tests.support.git.released_counties import unpack_county

SCHEDULE = '  schedule:\n    - cron: "17 20 * * *"\n'
JOBS = "jobs:\n  publish:\n    runs-on: ubuntu-latest\n    steps:\n      - run: sh ci/publish.sh www\n"
UNSCHEDULED = f"on:\n  push:\n{JOBS}"
RELEASED = f"on:\n  push:\n{SCHEDULE}{JOBS}"
OTHER = ".github/workflows/other.yaml"


def workflow(name: str, language: str = SOURCE) -> dict[Any, Any]:
    document: dict[Any, Any] = yaml.safe_load(template_text(name, language))
    return document


@pytest.mark.parametrize("language", [SOURCE, ENGLISH])
def test_only_the_nightly_workflow_has_a_schedule(language: str):
    main = workflow("github.yml", language)
    nightly = workflow("github-nightly.yml", language)

    # YAML 1.1 reads the key "on" as true.
    assert set(main[True]) == {"push", "pull_request", "workflow_dispatch"}
    assert set(nightly[True]) == {"schedule", "workflow_dispatch"}
    assert nightly["name"] != main["name"]


@pytest.mark.parametrize("language", [SOURCE, ENGLISH])
def test_both_workflows_publish_with_the_same_job_and_take_turns(language: str):
    main = workflow("github.yml", language)
    nightly = workflow("github-nightly.yml", language)
    job = main["jobs"]["publish"]
    jobs = {"publish": job, "report": nightly["jobs"]["report"]}

    assert nightly == main | {"name": nightly["name"], True: nightly[True], "jobs": jobs}
    assert job["concurrency"] == {"group": "publish"}
    assert "needs" not in job


@pytest.mark.usefixtures("system_tools")
@pytest.mark.parametrize(
    ("state", "is_enabled", "annotation"),
    [
        ("active", False, ""),
        ("disabled_inactivity", True, "::notice::"),
        ("disabled_manually", False, "::warning::"),
        ("disabled_fork", False, "::warning::"),
        ("deleted", False, "::warning::"),
        ("", False, "::warning::"),
    ],
)
def test_a_push_enables_the_nightly_run_only_if_it_was_disabled_for_inactivity(
    tmp_path: Path, state: str, is_enabled: bool, annotation: str
):
    (step,) = workflow("github.yml")["jobs"]["enable-nightly"]["steps"]
    gh = 'gh() { echo "$*" >>calls; [ "$2" = --method ] || { [ -n "$STATE" ] && echo "$STATE"; }; }\n'
    variables = {"PATH": os.environ["PATH"], "GITHUB_REPOSITORY": "ACCOUNT/county", "STATE": state}
    command = ["bash", "-eo", "pipefail", "-c", gh + step["run"]]

    done = subprocess.run(command, cwd=tmp_path, env=variables, capture_output=True, text=True, check=True)

    address = f"repos/ACCOUNT/county/actions/workflows/{Path(NIGHTLY_WORKFLOW).name}"
    changes = (tmp_path / "calls").read_text("utf-8").splitlines()[1:]
    assert changes == ([f"api --method PUT {address}/enable"] if is_enabled else [])
    assert done.stdout.startswith(annotation)
    assert bool(done.stdout) == bool(annotation)


@pytest.fixture
def county(tmp_path: Path) -> Path:
    """Return a county whose only workflow has the schedule, as an earlier version wrote it."""
    files = {GITHUB_WORKFLOW: RELEASED.encode()}
    lock = EngineVersion("0.0.9", "./cunwu.whl", ("github",), uses_built_in=True).lock(files)
    write_repository_files(tmp_path, files | {LOCK: lock.content()})
    return tmp_path


def upgraded(root: Path) -> Upgrade:
    plan = plan_upgrade(root, "0.1.0")
    apply_upgrade(root, plan)
    assert not plan_upgrade(root, "0.1.0").is_needed
    return plan


def advised(plan: Upgrade) -> list[str]:
    return [workflow.path for workflow in plan.workflows if workflow.endangers_changes]


@pytest.mark.parametrize("line_end", ["\n", "\r\n"])
def test_an_unedited_workflow_is_split_in_two(county: Path, line_end: str):
    (county / GITHUB_WORKFLOW).write_bytes(RELEASED.replace("\n", line_end).encode())

    plan = upgraded(county)

    assert (county / GITHUB_WORKFLOW).read_text("utf-8") == template_text("github.yml")
    assert (county / NIGHTLY_WORKFLOW).read_text("utf-8") == template_text("github-nightly.yml")
    assert advised(plan) == []
    assert not plan.adds_nightly_beside_edits


@pytest.mark.parametrize(
    ("text", "has_schedule"),
    [
        (f"# ours\n{RELEASED}", True),
        (f"on: {{push: &none {{}}, pull_request: *none, schedule: [{{cron: '0 1 * * *'}}]}}\n{JOBS}", True),
        (UNSCHEDULED, False),
        (RELEASED.replace("    - cron", "    # - cron"), False),
        ("on: [\n", False),
    ],
    ids=["comment", "anchors", "removed", "no times", "broken"],
)
def test_an_edited_workflow_gets_the_nightly_one_only_without_a_schedule(
    county: Path, text: str, has_schedule: bool
):
    (county / GITHUB_WORKFLOW).write_bytes(text.encode())

    plan = upgraded(county)

    assert (county / GITHUB_WORKFLOW).read_bytes() == text.encode()
    assert (county / NIGHTLY_WORKFLOW).exists() != has_schedule
    assert advised(plan) == ([GITHUB_WORKFLOW] if has_schedule else [])
    assert plan.adds_nightly_beside_edits != has_schedule


def test_the_nightly_workflow_follows_the_removal_and_the_return_of_a_schedule(county: Path):
    present = []
    for text in (f"# ours\n{RELEASED}", UNSCHEDULED, RELEASED, UNSCHEDULED):
        (county / GITHUB_WORKFLOW).write_text(text, "utf-8")
        upgraded(county)
        present.append((county / NIGHTLY_WORKFLOW).exists())

    assert present == [False, True, False, True]


@pytest.mark.parametrize(
    ("files", "has_nightly", "expected_advice"),
    [
        ({}, False, []),
        ({OTHER: RELEASED}, False, [OTHER]),
        ({OTHER: UNSCHEDULED}, True, []),
        ({GITHUB_WORKFLOW: RELEASED, OTHER: f"on:\n{SCHEDULE}{JOBS}"}, False, []),
        ({GITHUB_WORKFLOW: RELEASED, OTHER: RELEASED.replace("ci/publish.sh", "backup.sh")}, True, []),
        ({GITHUB_WORKFLOW: RELEASED, f"{OTHER}.bak": RELEASED}, True, []),
    ],
    ids=["left GitHub", "renamed", "renamed and fixed", "custom nightly", "unrelated schedule", "backup"],
)
def test_every_workflow_that_publishes_is_counted(
    county: Path, files: dict[str, str], has_nightly: bool, expected_advice: list[str]
):
    (county / GITHUB_WORKFLOW).unlink()
    write_repository_files(county, {path: text.encode() for path, text in files.items()})

    plan = upgraded(county)

    assert (county / NIGHTLY_WORKFLOW).exists() == has_nightly
    assert advised(plan) == expected_advice


def test_adding_only_the_nightly_workflow_does_not_ask_for_a_new_wheel(county: Path):
    (county / GITHUB_WORKFLOW).write_text(f"# ours\n{RELEASED}", "utf-8")
    first = upgraded(county)
    (county / GITHUB_WORKFLOW).write_text(UNSCHEDULED, "utf-8")

    second = upgraded(county)

    assert first.keeps_old_program
    assert not second.keeps_old_program


@pytest.mark.slow
def test_upgrade_explains_how_to_split_an_edited_workflow(tmp_path: Path):
    root = unpack_county("359aa3a77-english", tmp_path).root
    lines = [*(root / GITHUB_WORKFLOW).read_text("utf-8").splitlines(keepends=True), "# ours\n"]
    (root / GITHUB_WORKFLOW).write_text("".join(lines), "utf-8")

    first = cunwu("upgrade", "--apply", cwd=root).stdout
    assert not (root / NIGHTLY_WORKFLOW).exists()
    kept = [line for line in lines if not line.lstrip().startswith(("schedule:", "- cron:"))]
    (root / GITHUB_WORKFLOW).write_text("".join(kept), "utf-8")
    second = cunwu("upgrade", "--apply", cwd=root).stdout

    assert f"{GITHUB_WORKFLOW} still has a schedule" in first
    assert "still has a schedule" not in second
    assert f"{NIGHTLY_WORKFLOW} has the standard publishing job" in second
    assert (root / NIGHTLY_WORKFLOW).read_text("utf-8") == template_text("github-nightly.yml", ENGLISH)
