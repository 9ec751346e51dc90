"""A crash has an exit code of its own, and scripts and hooks never take it for a result."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest

from generator import PACKAGE_FOLDER
from generator.core.git.hooks.install_hooks import install_hooks
from generator.core.git.remote.push_outcome import Outcome
from tests.support.cli import cunwu
from tests.support.git.repositories import Repo, left_alone
from tests.support.sample import ROOT


def broken(folder: Path, library: str) -> dict[str, str]:
    """Return an environment in which ``library`` fails on import."""
    (folder / "broken").mkdir()
    (folder / "broken" / f"{library}.py").write_text("raise ImportError('half installed')\n", "utf-8")
    return left_alone() | {"PYTHONPATH": f"{folder / 'broken'}{os.pathsep}{ROOT}"}


def run(folder: Path, variables: dict[str, str], *words: str | Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run(words, cwd=folder, env=variables, capture_output=True, text=True, check=False)


@pytest.mark.parametrize("library", ["click", "yaml"])
def test_a_library_that_fails_on_import_is_a_crash(tmp_path, library):
    done = run(ROOT, broken(tmp_path, library), sys.executable, "-m", "generator.cli", "items")

    assert done.returncode == 70
    assert "half installed" in done.stderr
    assert "程序自己出了错" in done.stderr


@pytest.mark.parametrize(
    ("error", "code"),
    [(KeyError, 70), (EOFError, 70), (MemoryError, 70), (KeyboardInterrupt, 130), (BrokenPipeError, 141)],
)
def test_a_verb_that_does_not_finish_never_ends_with_one(monkeypatch, error, code):
    def fail(*arguments: object, **keywords: object) -> None:
        raise error

    monkeypatch.setattr("generator.publish.builder.build_county.run_build", fail)

    assert cunwu("build").returncode == code


@pytest.mark.parametrize(
    ("script", "program"),
    [
        (("publish.sh", "www"), "exit 1"),
        (("check.sh", "HEAD", "HEAD", "who"), "exit 1"),
        (("check.sh", "HEAD", "HEAD", "who"), '[ "$1" != build ] || exit 70'),
    ],
)
def test_a_script_stops_at_a_crash_and_ends_with_its_code(tmp_path, script, program):
    (tmp_path / "site_config").mkdir()
    (tmp_path / "site_config/county.yaml").touch()
    (tmp_path / "program").write_text(program, "utf-8")
    Repo(tmp_path).git("init", "--quiet")

    variables = left_alone() | {"CUNWU": f"sh {tmp_path / 'program'}"}
    done = run(tmp_path, variables, "sh", PACKAGE_FOLDER / "admin/county/files" / script[0], *script[1:])

    assert done.returncode == 70
    assert "程序自己出了错" in done.stderr
    assert "照常发布" not in done.stderr


@pytest.mark.parametrize("library", ["click", "generator"])
def test_a_hook_refuses_after_a_crash_and_does_not_speak_of_personal_data(tmp_path, library):
    Repo(tmp_path).git("init", "--quiet")
    install_hooks(tmp_path, is_server=False, force=False)

    done = run(tmp_path, broken(tmp_path, library), "sh", ".git/hooks/pre-commit")

    assert done.returncode == 1
    assert "程序自己出了错，没有检查完" in done.stderr
    assert "个人信息" not in done.stderr


def test_a_server_whose_guard_crashes_says_by_its_status_that_it_has_not_judged(tmp_path):
    server, clone = Repo(tmp_path / "server.git", bare=True), Repo(tmp_path / "clone")
    install_hooks(server.root, is_server=True, force=False)
    clone.git("commit", "--quiet", "--allow-empty", "--message", "起点")

    done = run(clone.root, broken(tmp_path, "click"), "git", "push", server.root, "HEAD:main")

    assert done.returncode == 1
    assert Outcome.NOT_JUDGED.line in done.stderr


@pytest.mark.slow
def test_a_crash_in_one_village_is_noted_for_the_script_until_a_build_succeeds(small, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr("generator.publish.builder.village_builder.VillageBuilder.build", lambda *given: 1 / 0)
        assert cunwu("build", "--workers", "1", cwd=small).returncode == 1
    assert (small / "build/state/crashed").exists()

    assert cunwu("build", "--workers", "1", cwd=small).returncode == 0
    assert not (small / "build/state/crashed").exists()


@pytest.mark.parametrize("words", [("check", "--verbose")])
def test_verbose_tells_the_steps_and_leaves_the_output_as_it_is(small, words):
    with_traceback, plain = cunwu(*words, cwd=small), cunwu("check", cwd=small)

    assert "] 读 qingxi/qingshi" in with_traceback.stderr
    assert (with_traceback.stdout, plain.stderr) == (plain.stdout, "")
