"""An erasure renews, removes or names every folder that was published to, and every ref of the remote."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.publish.erasure import NAME, open_server


@pytest.mark.slow
def test_notes_lose_the_name_and_a_second_folder_and_a_host_s_ref_are_named(tmp_path: Path):
    server = open_server(tmp_path)
    second = tmp_path / "second"
    server.clone.git("notes", "add", "--message", NAME)
    server.deliver("--set-upstream", "refs/notes/commits", "HEAD:refs/pull/7/head")
    server.clone.git("update-ref", "-d", "refs/notes/commits")
    assert cunwu("publish", second, "--root", server.work, "--push").returncode == 0
    server.clone.git("pull", "--quiet", "--rebase")

    done = server.erase()

    assert done.returncode == 1
    assert f"{second} 里还是清除以前的网站" in done.stdout
    assert "refs/pull/7/head" in done.stderr
    assert NAME not in server.clone.git(
        "--git-dir", tmp_path / "srv/county.git", "log", "-p", "--glob=refs/notes"
    )
