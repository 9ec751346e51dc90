"""Hooks refuse a name with an illness that comes in, and let pass one that the history holds already."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.git.hooks.install_hooks import install_hooks
from tests.support.cli import cunwu
from tests.support.git.repositories import Repo

pytestmark = pytest.mark.slow

CLEAN = "摘要,支出\n修路,100\n"
NAMED = CLEAN + "慰问李四癌症,500\n"


def test_a_refused_commit_passes_after_one_command(tmp_path: Path):
    here = Repo(tmp_path / "here")
    install_hooks(here.root, is_server=False, force=False)
    path = here.write("content/a.csv", NAMED)
    here.git("add", "--all")

    refused = here.attempt("commit", "-m", "九月")
    assert refused.returncode == 1
    assert "cunwu privacy mask" in refused.stderr
    assert "李四" not in refused.stderr

    assert cunwu("privacy", "mask", path).returncode == 0
    here.git("add", "--all")
    assert here.attempt("commit", "-m", "补记张三低保金").returncode == 1
    here.commit("九月")
    assert here.git("show", "HEAD:content/a.csv").endswith("慰问某某癌症,500")


def test_a_server_takes_a_history_with_such_a_name_and_later_changes_but_no_new_name(tmp_path: Path):
    here, hub = Repo(tmp_path / "here"), Repo(tmp_path / "hub.git", bare=True)
    install_hooks(hub.root, is_server=True, force=False)
    here.git("remote", "add", "origin", hub.root)
    here.commit("慰问李四癌症", content__a=NAMED)
    install_hooks(here.root, is_server=False, force=False)
    assert here.attempt("push", "origin", "main").returncode == 0

    here.git("mv", "content/a.csv", "content/b.csv")
    stored = here.commit(content__b=NAMED + "买纸,20\n")
    assert here.attempt("push", "origin", "main").returncode == 0

    here.write("content/b.csv", NAMED + "付张三低保金,420\n")
    here.git("commit", "--no-verify", "--all", "--message", "十月")
    refused = here.attempt("push", "--no-verify", "origin", "main")
    assert refused.returncode == 1
    assert "错误：可能写明了谁在领低保" in refused.stderr
    assert hub.git("rev-parse", "main") == stored
    # A code host has no hook: what it took in is published, masked.
    assert cunwu("privacy", "scan", "--range", f"{stored}..HEAD", here.root).returncode == 0
