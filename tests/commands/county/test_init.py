"""Founding a county: with the wheel as it is installed, and nothing of the engine's source around."""

from __future__ import annotations

import hashlib
import json
import subprocess
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.wheel import without_source

pytestmark = pytest.mark.slow


def run(program: Path, *arguments: str | Path, cwd: Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [program, *map(str, arguments)],
        capture_output=True,
        text=True,
        stdin=subprocess.DEVNULL,
        cwd=cwd,
        env=without_source(),
        check=False,
    )


@pytest.fixture(scope="module")
def demo(installed: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return the county that is made where nobody is asked."""
    folder = tmp_path_factory.mktemp("demo")
    done = run(installed, "init", "county", cwd=folder)
    assert done.returncode == 0, done.stderr
    assert "演示县" in done.stdout
    return folder / "county"


def test_the_wheel_is_what_runs(installed: Path, tmp_path: Path):
    python = installed.with_name("python")
    code = "import generator.admin.county.template_files as s; print(s.shipped_folder())"
    done = subprocess.run(
        [python, "-c", code], capture_output=True, text=True, cwd=tmp_path, env=without_source(), check=True
    )

    assert Path(done.stdout.strip()).is_relative_to(installed.parents[1])


def test_a_new_county_is_a_repository_with_everything_committed_and_guarded(demo: Path):
    def git(*arguments: str) -> str:
        command = ["git", "-C", str(demo), *arguments]
        return subprocess.run(
            command, capture_output=True, text=True, env=without_source(), check=True
        ).stdout.strip()

    assert git("status", "--porcelain") == ""
    assert git("log", "--format=%cs", "--grep=更正原因").split() == ["2026-10-16", "2026-06-18"]
    in_english = git("log", "--format=%cs", "--grep=Correction-Reason").split()
    assert in_english == ["2026-10-19", "2026-10-19", "2026-10-18", "2026-10-17", "2026-09-02"]
    assert git("branch", "--show-current") == "main"
    assert (demo / ".git/hooks/pre-commit").exists()
    assert git("config", "diff.cunwu.command")
    assert git("check-attr", "diff", "content/x.csv").endswith("cunwu")
    for name in ("CODEOWNERS", ".gitlab-ci.yml", ".github/workflows/cunwu.yml", "ci/publish.sh"):
        assert git("ls-files", name) == name
    assert git("ls-files", "--stage", "ci/publish.sh").startswith("100755")


def test_the_lock_names_the_engine_and_every_file_that_it_brought(demo: Path):
    lock = json.loads((demo / "site_config/engine.lock").read_bytes())

    assert lock["engine"]
    assert (demo / "ci/engine.txt").read_text() == f"{lock['requirement']}\n"
    digest = hashlib.sha256((demo / f"ci/cunwu-{lock['engine']}-py3-none-any.whl").read_bytes()).hexdigest()
    assert lock["requirement"] == f"cunwu=={lock['engine']} --hash=sha256:{digest}"
    assert {"schemas/finance.yaml", "ci/publish.sh", "site_config/profiles/national.yaml"} <= set(
        lock["files"]
    )


def test_a_county_gets_its_province_s_profile_and_keeps_its_address_and_host(tmp_path: Path):
    root = tmp_path / "county"

    cunwu("init", root, "--code=500199", "--name=某某县", "--host=gitlab", "--site-url=https://a.invalid/")

    settings = (root / "site_config/county.yaml").read_text(encoding="utf-8")
    assert "profile: chongqing" in settings
    assert '\nsite_url: "https://a.invalid/"\n' in settings
    assert not (root / ".github").exists()


@pytest.mark.parametrize(
    ("words", "problem"),
    [
        (("--code", "999900"), "要一起写"),
        (("--code", "12", "--name", "县"), "6 位或 12 位"),
        (("--sample", "--name", "县"), "不能和"),
        (("--code", "999900", "--name", "县", "--township", "镇"), "写成"),
        (("--code", "999900", "--name", "县", "--private", "county/lists"), "不能放在公开的仓库里面"),
    ],
)
def test_half_an_answer_makes_nothing(tmp_path: Path, words: tuple[str, ...], problem: str):
    done = cunwu("init", "county", *words, cwd=tmp_path)

    assert done.returncode == 2
    assert problem in done.stderr
    assert list(tmp_path.iterdir()) == []


def test_a_folder_that_holds_something_is_left_alone(tmp_path: Path):
    (tmp_path / "county").mkdir()
    (tmp_path / "county" / "notes.txt").write_text("x", encoding="utf-8")

    done = cunwu("init", "county", cwd=tmp_path)

    assert done.returncode == 3
    assert [path.name for path in (tmp_path / "county").iterdir()] == ["notes.txt"]


def test_an_old_git_is_named_before_anything_is_made(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    (git := tmp_path / "git").write_text("#!/bin/sh\necho git version 2.25.1\n", "ascii")
    git.chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))

    done = cunwu("init", tmp_path / "county", "--code", "999900", "--name", "安和县")

    assert "git 太旧" in done.stderr
    assert list(tmp_path.iterdir()) == [git]
