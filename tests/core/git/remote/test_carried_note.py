"""The push hook understands the note of what a clone has uploaded."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest

from generator.core.git.hooks.install_hooks import install_hooks
from generator.core.git.remote.carried_note import note_carried
from tests.support.git.repositories import Repo, left_alone


@pytest.mark.parametrize("has_lists", [True, False])
def test_the_push_hook_does_not_start_python_for_what_is_noted(tmp_path: Path, has_lists: bool):
    clone = Repo(tmp_path / "county")
    clone.write("site_config/county.yaml", "x: y\n")
    head = clone.commit()
    clone.git("update-ref", "refs/remotes/origin/main", head)
    lists = Repo(tmp_path / "lists")
    lists.commit(a="1\n")
    install_hooks(clone.root, is_server=False, force=False)
    address = str(tmp_path / "hub.git")

    note_carried(clone.root, address, lists.root if has_lists else None)

    hook = subprocess.run(
        ["sh", ".git/hooks/pre-push", "origin", address],
        cwd=clone.root,
        # With this variable, any start of Python writes to standard error.
        env=left_alone() | {"PYTHONPROFILEIMPORTTIME": "1"},
        input=f"refs/heads/main {head} refs/heads/main {head}\n".encode(),
        capture_output=True,
        check=False,
    )
    assert (hook.returncode, hook.stderr) == (0, b"")
