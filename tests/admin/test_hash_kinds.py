"""A new repository has the kind of hash of those that it exchanges commits with, whatever git's default."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.admin.server.server_setup import make_repository
from generator.core.git.init_repository import init_repository
from generator.core.git.run_git import git_text, run_git
from generator.publish.deploy.lists_clone import fetch_lists


@pytest.mark.parametrize(("kind", "default"), [("sha1", "sha256"), ("sha256", "sha1")])
def test_lists_are_fetched(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, kind: str, default: str):
    source, lists = tmp_path / "source", tmp_path / "county-private/content"
    run_git(tmp_path, "init", f"--object-format={kind}", "source")
    (source / "README.md").touch()
    commit = init_repository(source, ["README.md"], "起点")
    monkeypatch.setenv("GIT_DEFAULT_HASH", default)

    list(fetch_lists(tmp_path / "county", lists, address=str(source), branch="main", is_server=False))

    assert git_text(lists, "rev-parse", "HEAD") == commit


def test_a_new_server_takes_an_older_county(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setenv("GIT_DEFAULT_HASH", "sha256")

    make_repository(tmp_path, {})

    assert git_text(tmp_path, "rev-parse", "--show-object-format") == "sha1"
