"""This repository's own workflows: actionlint takes them, and the demonstration's step publishes."""

from __future__ import annotations

import shutil
import subprocess
from pathlib import Path

import pytest
import yaml

from generator.admin.county.template_files import PIPELINES, template_text
from tests.support.counties import changed
from tests.support.git.plain_repository import Repository
from tests.support.sample import ROOT
from tests.support.wheel import without_source

WORKFLOWS = ROOT / ".github/workflows"
TEXTS = {path.name: path.read_text("utf-8") for path in sorted(WORKFLOWS.iterdir())}
TEXTS |= {name: template_text(name) for name in PIPELINES["github"]}
ACTIONLINT = shutil.which("actionlint") or ROOT / "build/actionlint/bin/actionlint"


def actionlint(path: Path) -> subprocess.CompletedProcess[str]:
    """Lint without the other linters, which only some machines have."""
    command = [ACTIONLINT, "-shellcheck=", "-pyflakes=", path]
    return subprocess.run(command, capture_output=True, text=True, check=False)


@pytest.mark.usefixtures("system_tools")
@pytest.mark.parametrize("name", TEXTS)
def test_actionlint_accepts_the_workflow_and_not_a_misspelt_copy(name: str, tmp_path: Path):
    path = tmp_path / name
    path.write_text(TEXTS[name], "utf-8")
    misspelt = tmp_path / "misspelt.yml"
    misspelt.write_text(TEXTS[name].replace("github.ref", "github.reff"), "utf-8")

    linted = actionlint(path)

    assert linted.returncode == 0, linted.stdout + linted.stderr
    assert '"reff" is not defined' in actionlint(misspelt).stdout


def test_the_demonstration_fetches_the_whole_history():
    steps = yaml.safe_load((WORKFLOWS / "demo.yml").read_text("utf-8"))["jobs"]["publish"]["steps"]

    assert steps[0]["with"]["fetch-depth"] == 0


@pytest.mark.soak
def test_the_demonstration_publishes_the_sample_a_commit_and_the_manual(installed: Path, tmp_path: Path):
    checkout = tmp_path / "checkout"
    for folder in ("content", "scripts"):
        shutil.copytree(ROOT / folder, checkout / folder)
    clone = Repository(checkout)
    clone.commit("2027-01-01")
    changed(checkout, "content/riverside/willow/finance/2026-09.csv", ("Pear", "Late pear"))
    clone.git("commit", "--all", "--message", "Correct\n\nCorrection-Reason: The harvest was late")
    steps = yaml.safe_load((WORKFLOWS / "demo.yml").read_text("utf-8"))["jobs"]["publish"]["steps"]
    (step,) = [step for step in steps if "ci/publish.sh" in step.get("run", "")]
    (wheel,) = installed.parents[2].glob("cunwu-*.whl")
    # test_requirements.py runs this script; here it would change the tests' own packages.
    script = step["run"].replace("sh ci/install.sh", "test -f ci/install.sh")
    environment = without_source() | step["env"]
    environment |= {
        "CI": "true",
        "RUNNER_TEMP": str(tmp_path),
        "SITE_URL": "https://pages.example/cunwu/",
        "PATH": f"{installed.parent}:{environment['PATH']}",
    }

    done = subprocess.run(
        ["bash", "-eo", "pipefail", "-c", script],
        cwd=checkout,
        env=environment,
        capture_output=True,
        text=True,
        check=False,
    )

    assert done.returncode == 0, done.stdout + done.stderr
    public = tmp_path / "public"
    assert "https://pages.example/cunwu/qingshi/" in (public / "qingshi/index.html").read_text("utf-8")
    assert "The harvest was late" in (public / "en/willow/corrections/index.html").read_text("utf-8")
    assert (public / "manual/start/tutorial.html").is_file()
    assert wheel.name.split("-")[1] in (public / "disclosure-log.jsonl").read_text("utf-8")
