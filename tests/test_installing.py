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
from functools import partial
from http.server import BaseHTTPRequestHandler
from pathlib import Path

import pytest
import yaml

from tests.support.git.repositories import Repo
from tests.support.web_answers import answering
from tests.support.wheel import BUILT_FROM

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[1]
PIP = Path(sys.executable).with_name("pip")
FILES = (
    "scripts/setup.sh",
    "scripts/audit.py",
    "action.yml",
    "Containerfile",
    "generator/admin/county/files/install.sh",
)
# They change what pip says and where it puts things, not what it takes.
ASIDE = {"--quiet", "--disable-pip-version-check", "--no-cache-dir", "--target", "--dest"}


def ways_to_install() -> dict[tuple[str, ...], str]:
    """Return the options with which pip is given a lock anywhere, and a file that does so."""
    versions = {}
    for name in FILES:
        text = (ROOT / name).read_text(encoding="utf-8").replace("\\\n", " ")
        lines = [
            line for line in text.splitlines() if re.search(r"(install|--require-hashes).* \"?-r\b", line)
        ]
        assert lines, name
        for line in lines:
            options = re.findall(r"--[a-z-]+", line)
            versions[tuple(option for option in options if option not in ASIDE)] = name
    return versions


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


def packages_in(library: Path) -> set[str]:
    return {path.name.removesuffix(".dist-info") for path in library.glob("*.dist-info")}


@pytest.mark.soak
@pytest.mark.parametrize(("options", "file"), ways_to_install().items())
def test_a_lock_is_installed_as_it_stands_whatever_is_newer(
    options: tuple[str, ...], file: str, tmp_path: Path, lines: dict[str, str]
):
    (tmp_path / "some.lock").write_text("".join(lines.values()), encoding="utf-8")

    done = run([str(PIP), "install", "--target", "goal", *options, "-r", "some.lock"], tmp_path)

    assert done.returncode == 0, f"{file}: {done.stderr}"
    assert packages_in(tmp_path / "goal") == {"poster-1.0", "ink-1.0", "shine-1.0", "cunwu-0.1.0"}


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


def test_uv_installs_from_a_folder_of_wheels(county: Path):
    folder = (county / "offer").rename(county / "our wheels")

    done = install(county, CUNWU_WHEELS=str(folder), PIP_FIND_LINKS="")

    assert (done.returncode, installers(county)) == (0, ["uv"] * 4)


@pytest.mark.soak
@pytest.mark.parametrize("bucket", ["", "s3://site"])
def test_the_client_of_buckets_is_installed_only_for_a_bucket(county: Path, bucket: str):
    (county / "ci/bucket.txt").write_text(package(county / "offer", "client", "1.0"), encoding="utf-8")

    done = install(county, CUNWU_BUCKET=bucket)

    assert (done.returncode, any(county.glob("venv/lib/*/*/client-*"))) == (0, bool(bucket))


@pytest.mark.soak
def test_uv_uses_the_index_that_pip_is_configured_with(county: Path, mirror: str):
    (county / "pip.conf").write_text(f"[global]\nindex-url = {mirror}\n", encoding="utf-8")

    done = install(county, PIP_CONFIG_FILE="pip.conf", PIP_FIND_LINKS="", PIP_NO_INDEX="0")

    assert (done.returncode, installers(county)) == (0, ["uv"] * 4)


@pytest.mark.soak
@pytest.mark.parametrize("is_pinned", [True, False])
def test_pip_replaces_a_uv_that_fails_and_one_with_another_hash_never_runs(county: Path, is_pinned: bool):
    line = package(county / "offer", "uv", "1.0", script="touch started; exit 1")
    if is_pinned:
        (county / "ci/installer.txt").write_text(line, encoding="utf-8")

    done = install(county)

    assert (done.returncode, installers(county)) == (0, ["pip"] * 4)
    assert (county / "started").exists() == is_pinned


@pytest.mark.soak
def test_a_uv_that_fails_gives_its_reason_without_addresses(county: Path):
    script = "echo cannot reach https://me:sesame@mirror.invalid/simple >&2; exit 1"
    line = package(county / "offer", "uv", "1.0", script=script)
    (county / "ci/installer.txt").write_text(line, encoding="utf-8")

    assert "cannot reach …" in install(county).stdout.splitlines()


@pytest.mark.soak
def test_a_package_that_the_mirror_lacks_is_named_and_the_next_run_finishes(county: Path, mirror: str):
    wheel = county / "offer/ink-1.0-py3-none-any.whl"
    aside = wheel.rename(county / wheel.name)
    failed = install(county, CUNWU_MIRROR=mirror, PIP_FIND_LINKS="")
    aside.rename(wheel)
    done = install(county, CUNWU_MIRROR=mirror, PIP_FIND_LINKS="")

    (message,) = failed.stderr.splitlines()
    assert failed.returncode == 1
    assert "从镜像（CUNWU_MIRROR）取不到 ink==1.0" in message
    assert "sesame" not in failed.stdout + message
    assert (done.returncode, installers(county)) == (0, ["uv"] * 4)


@pytest.mark.soak
def test_a_package_that_the_mirror_altered_is_refused_without_its_address(county: Path, mirror: str):
    package(county / "offer", "ink", "1.0", "Summary: altered")

    done = install(county, CUNWU_MIRROR=mirror, PIP_FIND_LINKS="")

    assert (done.returncode, installers(county)) == (1, [])
    assert "DO NOT MATCH THE HASHES" in done.stderr
    assert "sesame" not in done.stdout + done.stderr


@pytest.mark.soak
def test_a_county_s_script_says_which_package_its_list_lacks(county: Path, lines: dict[str, str]):
    (county / "ci/requirements.txt").write_text(lines["poster"] + lines["shine"], encoding="utf-8")

    done = install(county)

    assert done.returncode == 1
    assert "poster 1.0 requires ink, which is not installed" in done.stderr


@pytest.mark.soak
def test_an_unrelated_broken_package_stops_no_county(county: Path, lines: dict[str, str]):
    (library,) = county.glob("venv/lib/python*/site-packages")
    package(county, "other", "1.0", "Requires-Dist: absent")
    shutil.unpack_archive(county / "other-1.0-py3-none-any.whl", library, "zip")

    done = install(county)

    assert (done.returncode, done.stderr) == (0, "")
    assert packages_in(library) == {"poster-1.0", "ink-1.0", "shine-1.0", "cunwu-0.1.0", "other-1.0"}


def wheel_from(source: str | Path, out: Path, umask: int = 0o022) -> tuple[str, str]:
    """Return version and SHA-256 of the wheel that pip builds from a folder or a git address."""
    options = ("--quiet", "--no-deps", "--no-build-isolation", "--no-index", "--wheel-dir", out)
    environment = {key: value for key, value in os.environ.items() if key != "SOURCE_DATE_EPOCH"}
    subprocess.run([PIP, "wheel", *options, source], umask=umask, env=environment, check=True)
    (wheel,) = out.glob("*.whl")
    return wheel.name.split("-")[1], hashlib.sha256(wheel.read_bytes()).hexdigest()


# The few are modules, scripts that may be run, and files that setup.py copies.
FEW = ("generator/admin/county", "site_config", "setup.py", "pyproject.toml", "README.md", "LICENSE")
SOURCES = {"few": FEW, "all": BUILT_FROM}


def committed_sources(folder: Path, which: str) -> Repo:
    """Return a repository with one commit of files that a wheel is built from."""
    repo = Repo(folder / "sources")
    copy_sources = partial(shutil.copytree, ignore=shutil.ignore_patterns("__pycache__"))
    for name in (*SOURCES[which], ".gitignore", ".gitattributes"):
        copy = copy_sources if (ROOT / name).is_dir() else shutil.copy2
        copy(ROOT / name, repo.root / name)
    repo.commit("源代码")
    return repo


@pytest.mark.soak
@pytest.mark.parametrize("which", SOURCES)
def test_two_wheels_of_one_commit_are_the_same_bytes(tmp_path: Path, which: str):
    sources = committed_sources(tmp_path, which)
    for path in sources.root.rglob("*.py"):
        path.chmod(0o664)
        os.utime(path, (1_600_000_000, 1_600_000_000))
    sources.write("build/lib/generator/left_by_an_earlier_build.py", "")

    from_folder = wheel_from(sources.root, tmp_path / "first", umask=0o002)

    assert from_folder == wheel_from(f"git+{sources.root.as_uri()}", tmp_path / "second")
    commit = sources.git("rev-parse", "HEAD")[:10]
    assert re.fullmatch(rf"0\.8\.0\+[0-9]{{8}}t[0-9]{{6}}\.g{commit}", from_folder[0])


@pytest.mark.soak
def test_other_commits_and_other_contents_have_other_versions(tmp_path: Path):
    sources = committed_sources(tmp_path, "few")

    def version() -> str:
        command = [sys.executable, "setup.py", "--version"]
        return subprocess.run(command, cwd=sources.root, capture_output=True, text=True, check=True).stdout

    versions = [version()]
    sources.commit("什么也没有改")
    versions.append(version())
    sources.write("schemas/new.yaml", "没有提交")
    versions.append(version())
    shutil.rmtree(sources.root / ".git")
    versions.append(version())
    sources.write("schemas/new.yaml", "又改了")
    versions.append(version())

    assert len(set(versions)) == len(versions)
    assert all(version.startswith("0.8.0+") for version in versions)


@pytest.mark.soak
def test_the_search_for_packages_does_not_follow_links_in_the_build_folder(tmp_path: Path):
    sources = committed_sources(tmp_path, "few")
    drives = sources.root / "build/wine/prefix/dosdevices"
    drives.mkdir(parents=True)
    # Two links to a parent folder give more paths than any search can finish.
    for drive in ("y:", "z:"):
        (drives / drive).symlink_to("..")
    command = [sys.executable, "setup.py", "--version"]

    done = subprocess.run(command, cwd=sources.root, capture_output=True, text=True, timeout=30, check=True)

    assert done.stdout.startswith("0.8.0+")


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
