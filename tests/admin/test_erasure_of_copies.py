"""An erasure renews or names every ref of the remote."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.git.repositories import Repo
from tests.support.publish.erasure import NAME, open_server


@pytest.mark.slow
def test_a_host_s_notes_lose_the_name_and_a_ref_that_only_it_can_change_is_named(tmp_path: Path):
    server = open_server(tmp_path)
    host = Repo(tmp_path / "host.git", bare=True)
    server.clone.git("remote", "set-url", "origin", host.root)
    server.clone.git("notes", "add", "--message", NAME)
    server.clone.git(
        "push", "--set-upstream", "origin", "main", "refs/notes/commits", "HEAD:refs/pull/7/head"
    )
    server.clone.git("update-ref", "-d", "refs/notes/commits")

    done = server.erase()

    assert done.returncode == 1
    assert "refs/pull/7/head" in done.stderr
    assert NAME not in host.git("log", "--patch", "refs/notes/commits")
