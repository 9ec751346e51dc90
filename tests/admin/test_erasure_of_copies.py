"""An erasure renews, removes or names every folder that was published to, and every ref of the remote."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.publish.erasure import NAME, holders, open_server


@pytest.mark.soak
def test_a_second_folder_is_named_until_it_is_renewed_and_notes_lose_the_name(tmp_path: Path):
    server, second = open_server(tmp_path), tmp_path / "second"
    server.push()
    for ref in ("commits", "other"):
        server.clone.git("notes", "--ref", ref, "add", "--message", f"{ref} {NAME}")
        server.clone.git("push", "--quiet", "origin", f"refs/notes/{ref}")
    server.clone.git("update-ref", "-d", "refs/notes/other")
    assert cunwu("publish", second, "--root", server.work, "--push").returncode == 0

    done = server.erase()

    assert done.returncode == 1
    assert f"{second} 里还是清除以前的网站" in done.stdout
    assert holders(tmp_path / "srv") == []
    assert cunwu("publish", second, "--root", server.work, "--push").returncode == 0
    assert holders(second) == []
    assert cunwu("privacy", "sweep", server.www, "--root", server.work).returncode == 0


@pytest.mark.soak
def test_a_ref_that_only_the_code_host_can_change_is_named(tmp_path: Path):
    server = open_server(tmp_path)
    server.push()
    server.clone.git("push", "--quiet", "origin", "HEAD:refs/pull/7/head")

    done = server.erase()

    assert done.returncode == 1
    assert "refs/pull/7/head" in done.stderr
