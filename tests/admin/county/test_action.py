"""The action: what a caller asks for is installed by its hashes, and nothing without them."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path

import pytest
import yaml

ROOT = Path(__file__).parents[3]


def install(folder: Path, requirement: str, *, makes_venv: bool = True) -> subprocess.CompletedProcess[str]:
    """Run what the action runs to install, as a runner does, without a network."""
    (step, *_others) = yaml.safe_load((ROOT / "action.yml").read_text(encoding="utf-8"))["runs"]["steps"]
    given = {"REQUIREMENT": requirement, "HERE": str(ROOT), "RUNNER_TEMP": str(folder / "temp")}
    script = step["run"] if makes_venv else step["run"].replace("python3 -m venv", "test -d")
    return subprocess.run(
        ["bash", "-e", "-o", "pipefail", "-c", script],
        cwd=folder,
        env={**os.environ, **given, "PIP_NO_INDEX": "1", "PIP_DISABLE_PIP_VERSION_CHECK": "1"},
        capture_output=True,
        text=True,
        check=False,
    )


@pytest.mark.usefixtures("system_tools")
@pytest.mark.parametrize("requirement", ["cunwu==0", "requirements.txt", "missing.txt"])
def test_a_requirement_without_hashes_is_refused_before_anything_is_installed(
    tmp_path: Path, requirement: str
):
    (tmp_path / "requirements.txt").write_text("cunwu==0\n", encoding="utf-8")

    done = install(tmp_path, requirement)

    assert done.returncode == 1
    assert done.stdout.startswith("::error::requirement must be a requirements file with --hash=sha256:")
    assert not (tmp_path / "temp").exists()
