"""``check`` and ``serve`` install the hooks that a person's clone lacks, and leave all else alone."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from generator.commands.county.clone_hooks import ensure_hooks
from generator.core.config.settings import load_settings
from generator.core.git.remote.receipt_refs import GATE
from tests.support.cli import cunwu
from tests.support.git.repositories import Repo
from tests.support.new_counties import QINGXI, init_county

HOOKS = {"pre-commit", "pre-merge-commit", "commit-msg", "pre-push"}
INSTALLED = "已在这个克隆里装好 git 钩子"


@pytest.fixture
def clone(tmp_path: Path) -> Repo:
    origin = Repo(init_county(tmp_path / "county", *QINGXI))
    origin.git("clone", "--quiet", "--template=", ".", tmp_path / "clone")
    return Repo(tmp_path / "clone")


def hooks(clone: Repo) -> set[str]:
    return {path.name for path in clone.root.glob(".git/hooks/*") if path.suffix != ".sample"}


def test_check_installs_the_hooks_and_reports_that_once_beside_valid_json(clone: Repo):
    first = cunwu("check", "--format", "json", cwd=clone.root)
    second = cunwu("check", "--format", "json", cwd=clone.root)

    assert hooks(clone) == HOOKS
    assert (first.stderr.count(INSTALLED), second.stderr.count(INSTALLED)) == (1, 0)
    assert json.loads(first.stdout) == json.loads(second.stdout)


def test_another_program_s_hook_stays_and_is_reported_once(clone: Repo, capsys: pytest.CaptureFixture[str]):
    foreign = clone.write(".git/hooks/pre-commit", "#!/bin/sh\nlint\n")

    ensure_hooks(clone.root, load_settings(clone.root))
    ensure_hooks(clone.root, load_settings(clone.root))

    assert foreign.read_text("utf-8") == "#!/bin/sh\nlint\n"
    assert hooks(clone) == HOOKS
    assert capsys.readouterr().err.count("pre-commit") == 1


@pytest.mark.parametrize(
    ("key", "value"),
    [("core.hooksPath", ".git/hooks"), ("core.hooksPath", "/dev/null"), (GATE, "gate run")],
    ids=["custom folder", "server's clone", "desk's clone"],
)
def test_a_clone_that_is_configured_otherwise_gets_no_hooks(clone: Repo, key: str, value: str):
    clone.git("config", key, value)

    ensure_hooks(clone.root, load_settings(clone.root))

    assert hooks(clone) == set()


def test_a_demo_gets_no_hooks(clone: Repo):
    settings = clone.root / "site_config/county.yaml"
    settings.write_bytes(settings.read_bytes() + b'demo: "true"\n')

    ensure_hooks(clone.root, load_settings(clone.root))

    assert hooks(clone) == set()


def test_a_pipeline_gets_no_hooks(clone: Repo, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setenv("CI", "true")

    ensure_hooks(clone.root, load_settings(clone.root))

    assert hooks(clone) == set()


def test_a_repository_that_does_not_track_the_county_gets_no_hooks(clone: Repo):
    clone.git("rm", "--quiet", "--cached", "-r", ".")

    ensure_hooks(clone.root, load_settings(clone.root))

    assert hooks(clone) == set()


def test_hooks_that_cannot_be_written_do_not_fail_the_check(clone: Repo):
    # Unlike permissions, a file in the folder's place stops root too.
    (clone.root / ".git/hooks").rename(clone.root / ".git/samples")
    clone.write(".git/hooks", "")

    done = cunwu("check", cwd=clone.root)

    assert done.returncode == 0
    assert INSTALLED not in done.stderr
