"""This repository's own workflows: actionlint takes them, and the demonstration's step publishes."""

from __future__ import annotations

import shutil
import subprocess
from pathlib import Path

import pytest
import yaml

from generator.admin.county.template_files import PIPELINES, template_text
from tests.support.sample import ROOT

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
