"""The clerk's folder for Windows, made here from stand-ins for Windows' own two programs."""

from __future__ import annotations

import importlib.util
import shutil
import subprocess
import sys
import zipfile
from pathlib import Path
from types import ModuleType

import pytest

from tests.support.cli import cunwu
from tests.support.desk.clerks import git as run_git
from tests.support.git.repositories import Repo
from tests.support.new_counties import QINGXI, init_county

ROOT = Path(__file__).parents[1]
LIST = "name,amount\nZhang Jia,500\n"


@pytest.fixture(scope="module")
def script() -> ModuleType:
    spec = importlib.util.spec_from_file_location("windows_bundle", ROOT / "scripts" / "windows_bundle.py")
    assert spec is not None
    assert spec.loader is not None
    module = importlib.util.module_from_spec(spec)
    sys.modules[spec.name] = module
    spec.loader.exec_module(module)
    return module


def archive(path: Path, *names: str) -> Path:
    with zipfile.ZipFile(path, "w") as opened:
        for name in names:
            opened.writestr(name, "stand-in")
    return path


@pytest.fixture(scope="module")
def bundle(system_tools: None, script: ModuleType, tmp_path_factory: pytest.TempPathFactory) -> Path:
    work = tmp_path_factory.mktemp("bundle")
    python = archive(work / "python.zip", "python312._pth", "python.exe")
    git = archive(work / "git.zip", "cmd/git.exe")
    folder: Path = work / script.NAME
    script.assemble(folder, python, git, script.python_version(python))
    return folder


def test_the_start_file_is_plain_ascii_with_the_line_ends_of_windows(script: ModuleType):
    text = "".join(f"{line}\r\n" for line in script._START_LINES)

    assert text.isascii()
    assert "cunwu.cmd desk" in text


def test_the_same_files_make_the_same_bytes(script: ModuleType, tmp_path: Path):
    folder = tmp_path / script.NAME
    (folder / "python").mkdir(parents=True)
    (folder / "python" / "python.exe").write_bytes(b"MZ")
    (folder / script.START).write_bytes(b"@echo off\r\n")

    script.pack(folder, tmp_path / "one.zip")
    (folder / script.START).touch()
    script.pack(folder, tmp_path / "two.zip")

    assert (tmp_path / "one.zip").read_bytes() == (tmp_path / "two.zip").read_bytes()


@pytest.mark.parametrize("names", [("python.exe",), ("python310._pth",)])
def test_an_archive_that_is_no_python_for_windows_is_refused_in_words(
    script: ModuleType, tmp_path: Path, names: tuple[str, ...], capsys: pytest.CaptureFixture[str]
):
    python = archive(tmp_path / "other.zip", *names)
    git = archive(tmp_path / "git.zip", "cmd/git.exe")

    code = script.main(["--python", str(python), "--git", str(git), "--out", str(tmp_path / "out.zip")])

    assert code == 1
    assert "Python" in capsys.readouterr().err
    assert not (tmp_path / "out.zip").exists()


def test_a_zip_without_git_is_refused(script: ModuleType, tmp_path: Path, capsys: pytest.CaptureFixture[str]):
    python = archive(tmp_path / "python.zip", "python312._pth")
    git = archive(tmp_path / "git.zip", "read.me")

    code = script.main(["--python", str(python), "--git", str(git), "--out", str(tmp_path / "out.zip")])

    assert code == 1
    assert "MinGit" in capsys.readouterr().err


def test_the_county_has_no_changes_once_the_zip_has_dropped_the_executable_bits(
    script: ModuleType, tmp_path: Path
):
    county = Repo(tmp_path / "county")
    county.write("ci/publish.sh", "true\n")
    (county.root / "ci/publish.sh").chmod(0o755)
    county.commit("起点")
    script.add_county(tmp_path / script.NAME, str(county.root))
    script.pack(tmp_path / script.NAME, tmp_path / "out.zip")

    shutil.unpack_archive(tmp_path / "out.zip", tmp_path / "office")

    assert county.git("-C", str(tmp_path / "office" / script.NAME / "county"), "status", "--porcelain") == ""


@pytest.fixture
def county(system_tools: None, tmp_path: Path) -> Path:
    return init_county(tmp_path / "county", *QINGXI)


def unpacked(script: ModuleType, county: Path) -> Path:
    work = county.parent
    script.add_county(work / script.NAME, str(county))
    script.pack(work / script.NAME, work / "out.zip")
    shutil.unpack_archive(work / "out.zip", work / "office")
    return work / "office" / script.NAME


def commit_all(root: Path, *options: str) -> None:
    run_git(root, "add", "--all")
    run_git(root, "commit", "--no-verify", "--message=名单", *options)


def holds_list(root: Path) -> bool:
    command = ["git", "-C", root, "cat-file", "--batch-all-objects", "--batch"]
    return LIST.encode() in subprocess.check_output(command)


def keep_lists_inside(county: Path) -> None:
    settings = county / "site_config/county.yaml"
    settings.write_text(settings.read_text("utf-8").replace("../county-private/content", "lists"), "utf-8")
    commit_all(county)
    (county / "lists").mkdir()
    (county / "lists/list.csv").write_text(LIST)


@pytest.mark.parametrize("options", [(), ("--amend",)], ids=["in-a-later-commit", "in-the-first-commit"])
def test_lists_stay_out_of_the_zip_and_arrive_with_the_first_sync(
    script: ModuleType, county: Path, tmp_path: Path, options: tuple[str, ...]
):
    (tmp_path / "county-private/content/list.csv").write_text(LIST)
    commit_all(tmp_path / "county-private", *options)
    for name in ("county", "county-private"):
        run_git(tmp_path, "clone", "--bare", name, f"server/{name}.git")

    office = unpacked(script, county)

    assert not holds_list(office / "county-private")
    assert cunwu("sync", tmp_path / "server/county.git", "--root", office / "county").returncode == 0
    assert (office / "county-private/content/list.csv").read_text() == LIST


def test_lists_inside_the_county_become_an_empty_folder_even_if_staged(script: ModuleType, county: Path):
    keep_lists_inside(county)
    run_git(county, "add", "lists")

    office = unpacked(script, county)

    assert list((office / "county/lists").iterdir()) == []
    assert not holds_list(office / "county")


def test_a_county_with_lists_in_its_history_is_refused(script: ModuleType, county: Path):
    keep_lists_inside(county)
    run_git(county, "add", "--force", "lists")
    commit_all(county)
    shutil.rmtree(county / "lists")
    commit_all(county)

    with pytest.raises(script.BundleError, match="privacy purge"):
        unpacked(script, county)
