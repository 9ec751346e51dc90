"""The action: what a caller asks for is installed by its hashes, and nothing without them."""

from __future__ import annotations

import hashlib
import os
import subprocess
import sys
import sysconfig
from pathlib import Path
from zipfile import ZipFile

import pytest
import yaml

ROOT = Path(__file__).parents[3]
PROGRAM = "print('made up')\n"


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


def venv_with_our_pip(venv: Path) -> None:
    """Make an empty environment that borrows pip, which takes seconds to install."""
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", venv], check=True)
    (library,) = venv.glob("lib/python*/site-packages")
    (library / "pip").symlink_to(Path(sysconfig.get_path("purelib")) / "pip")
    (venv / "bin/pip").write_text(f'#!/bin/sh\nexec "{venv}/bin/python" -m pip "$@"\n', encoding="utf-8")
    (venv / "bin/pip").chmod(0o755)


def wheel(folder: Path) -> Path:
    path = folder / "cunwu-0-py3-none-any.whl"
    files = {
        "cunwu.py": PROGRAM,
        "cunwu-0.dist-info/METADATA": "Metadata-Version: 2.1\nName: cunwu\nVersion: 0\n",
        "cunwu-0.dist-info/WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
    }
    names = "".join(f"{name},,\n" for name in (*files, "cunwu-0.dist-info/RECORD"))
    with ZipFile(path, "w") as packed:
        for name, text in {**files, "cunwu-0.dist-info/RECORD": names}.items():
            packed.writestr(name, text)
    return path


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


@pytest.mark.soak
@pytest.mark.parametrize("makes_venv", [False, True])
def test_the_action_installs_only_what_its_hash_names(tmp_path: Path, makes_venv: bool):
    if not makes_venv:
        venv_with_our_pip(tmp_path / "temp/cunwu")
    path = wheel(tmp_path)
    digest = hashlib.sha256(path.read_bytes()).hexdigest()
    line = f"cunwu @ {path.as_uri()} --hash=sha256:"
    (tmp_path / "good.txt").write_text(f"{line}{digest}\n", encoding="utf-8")
    other = f"{path.as_uri()}\n"
    (tmp_path / "half.txt").write_text(f"other @ {other}{line}{digest}\n", encoding="utf-8")
    installed = tmp_path / "temp" / "cunwu" / "lib"

    assert install(tmp_path, "half.txt", makes_venv=makes_venv).returncode == 1
    assert not list(installed.glob("*/site-packages/cunwu.py"))
    done = install(tmp_path, "good.txt", makes_venv=makes_venv)

    assert done.returncode == 0, done.stderr
    (module,) = installed.glob("*/site-packages/cunwu.py")
    assert module.read_text(encoding="utf-8") == PROGRAM
