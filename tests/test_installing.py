"""Installing from a lock, on a day when newer versions than it names are on offer.

The packages are made here; the commands are those of the files that install.
"""

from __future__ import annotations

import hashlib
import json
import os
import re
import shutil
import stat
import subprocess
import sys
import zipfile
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler
from pathlib import Path

import pytest
import yaml

from tests.support.web_answers import answering

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[1]
PIP = Path(sys.executable).with_name("pip")
FILES = (
    "scripts/setup.sh",
    "scripts/audit.py",
    "action.yml",
    "scripts/container/Containerfile",
    "generator/admin/county/files/install.sh",
)


def package(folder: Path, name: str, version: str, *facts: str, script: str = "") -> str:
    """Write the wheel of a package that has at most a command; return its line in a lock."""
    wheel, about = folder / f"{name}-{version}-py3-none-any.whl", f"{name}-{version}.dist-info"
    head = ("Metadata-Version: 2.1", f"Name: {name}", f"Version: {version}", *facts)
    files = {
        f"{name}.py": "",
        f"{about}/METADATA": "\n".join(head) + "\n",
        f"{about}/WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
    }
    if script:
        files[f"{name}-{version}.data/scripts/{name}"] = f"#!/bin/sh\n{script}\n"
    files[f"{about}/RECORD"] = "".join(f"{path},,\n" for path in (*files, f"{about}/RECORD"))
    with zipfile.ZipFile(wheel, "w") as archive:
        for path, text in files.items():
            entry = zipfile.ZipInfo(path)
            entry.external_attr = (stat.S_IFREG | 0o755) << 16
            archive.writestr(entry, text)
    return f"{name}=={version} --hash=sha256:{hashlib.sha256(wheel.read_bytes()).hexdigest()}\n"


@pytest.fixture
def lines(tmp_path: Path) -> dict[str, str]:
    """Put packages on offer, one of which asks for an extra of another; return their lines in a lock."""
    folder = tmp_path / "offer"
    folder.mkdir()
    extra = ("Provides-Extra: gloss", 'Requires-Dist: shine; extra == "gloss"')
    package(folder, "ink", "2.0", *extra)
    return {
        "poster": package(folder, "poster", "1.0", "Requires-Dist: ink[gloss]>=1"),
        "ink": package(folder, "ink", "1.0", *extra),
        "shine": package(folder, "shine", "1.0"),
        "cunwu": package(folder, "cunwu", "0.1.0", "Requires-Dist: poster"),
    }


def run(command: list[str], folder: Path, **settings: str) -> subprocess.CompletedProcess[str]:
    """Run a command for which pip finds nothing but what is on offer."""
    pip_variables = {"PIP_NO_INDEX": "1", "PIP_FIND_LINKS": str(folder / "offer")}
    return subprocess.run(
        command,
        cwd=folder,
        env={**os.environ, **pip_variables, **settings},
        capture_output=True,
        text=True,
        check=False,
    )


def test_hooks_of_pre_commit_are_held_to_the_locked_versions():
    lock = (ROOT / "requirements/run.lock").read_text(encoding="utf-8")
    hooks = yaml.safe_load((ROOT / ".pre-commit-hooks.yaml").read_text(encoding="utf-8"))
    (option,) = {option for hook in hooks for option in hook["additional_dependencies"]}
    held = (ROOT / option.removeprefix("--constraint=")).read_text(encoding="utf-8")

    assert held.splitlines() == re.findall(r"^(\S+==.*) \\$", lock, flags=re.MULTILINE)


def test_no_package_of_lighthouse_is_asked_for_as_the_latest():
    folder = ROOT / "requirements/lighthouse"
    held = json.loads((folder / "package.json").read_bytes())["overrides"]
    lock = json.loads((folder / "package-lock.json").read_bytes())["packages"]
    latest = {
        (path.removeprefix("node_modules/"), name)
        for path, package in lock.items()
        for name, version in package.get("dependencies", {}).items()
        if version == "latest"
    }

    assert latest == {(asking, name) for asking, names in held.items() for name in names}
    assert not [path for path, package in lock.items() if "resolved" in package]


@pytest.fixture
def county(tmp_path: Path, lines: dict[str, str]) -> Path:
    """Return a folder with a county's script, its three lists and an empty environment."""
    (tmp_path / "ci").mkdir()
    shutil.copy(ROOT / FILES[-1], tmp_path / "ci")
    (tmp_path / "ci/engine.txt").write_text(lines.pop("cunwu"), encoding="utf-8")
    (tmp_path / "ci/requirements.txt").write_text("".join(lines.values()), encoding="utf-8")
    uv = package(tmp_path / "offer", "uv", "1.0", script=f'exec "{PIP.with_name("uv")}" "$@"')
    (tmp_path / "ci/installer.txt").write_text(uv, encoding="utf-8")
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", str(tmp_path / "venv")], check=True)
    return tmp_path


def install(county: Path, **settings: str) -> subprocess.CompletedProcess[str]:
    settings = {"PIP_PYTHON": str(county / "venv/bin/python"), "PIP_CONFIG_FILE": os.devnull, **settings}
    return run(["sh", "ci/install.sh", str(PIP)], county, **settings)


def installers(county: Path) -> list[str]:
    """Return the tool that installed each package."""
    return [file.read_text("utf-8").strip() for file in county.glob("venv/lib/*/*/*.dist-info/INSTALLER")]


@pytest.fixture
def mirror(county: Path) -> Iterator[str]:
    """Serve the packages on offer as an index; yield its address, which has a secret in two places."""

    def answer(request: BaseHTTPRequestHandler) -> None:
        name = Path(request.path).name
        wheels = (county / "offer").glob(f"{name}-*")
        links = "".join(f'<a href="{wheel.name}">{wheel.name}</a>' for wheel in wheels)
        body = (county / "offer" / name).read_bytes() if name.endswith(".whl") else links.encode()
        request.send_response(200 if body else 404)
        request.send_header("Content-Type", "text/html")
        request.end_headers()
        request.wfile.write(body)

    with answering(answer) as address:
        yield address.replace("//", "//county:sesame@") + "sesame/simple"


def test_a_uv_with_another_hash_never_runs_and_pip_installs_instead(county: Path):
    package(county / "offer", "uv", "1.0", script="touch started; exit 1")

    done = install(county)

    assert (done.returncode, installers(county)) == (0, ["pip"] * 4)
    assert not (county / "started").exists()


def test_a_package_that_the_mirror_altered_is_refused_without_its_address(county: Path, mirror: str):
    package(county / "offer", "ink", "1.0", "Summary: altered")

    done = install(county, CUNWU_MIRROR=mirror, PIP_FIND_LINKS="")

    assert (done.returncode, installers(county)) == (1, [])
    assert "DO NOT MATCH THE HASHES" in done.stderr
    assert "sesame" not in done.stdout + done.stderr


@pytest.mark.parametrize(
    ("version", "is_advised"), [("3.10", True), ("3.11", False), ("3.14", False), ("3.15", True)]
)
@pytest.mark.parametrize("script", ["ci/install.sh venv/bin/pip", "install.sh cunwu.whl venv"])
def test_a_failure_on_another_python_says_which_to_use(
    county: Path, script: str, version: str, is_advised: bool
):
    shutil.copy(ROOT / "scripts/install.sh", county)
    with zipfile.ZipFile(county / "cunwu.whl", "w") as wheel:
        wheel.writestr("generator/admin/county/shipped/requirements/run.lock", "")
    pip = county / "venv/bin/pip"
    pip.write_text(
        f'#!/bin/sh\n[ "$1" = --version ] && echo "pip 25.0 from /pip (python {version})"\n', "utf-8"
    )
    pip.chmod(0o755)

    done = run(["sh", *script.split()], county, CUNWU_LANG="en")

    assert done.returncode == 1
    assert ("Python 3.11 to 3.14" in done.stderr) == is_advised
