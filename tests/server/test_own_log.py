"""Only the server adds to its log, and a rollback says on the site what it took back."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator._internal.model.publication_log import NAME as LOG
from tests.support.cli import cunwu
from tests.support.counties import changed
from tests.support.git.repositories import Repo
from tests.support.publish.erasure import LEDGER, NAMED, PLAIN, Server, open_server


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Server:
    """Return a server that has published a ledger, and a correction of it."""
    made = open_server(tmp_path_factory.mktemp("log"))
    made.push()
    changed(made.clone.root, LEDGER, (NAMED, PLAIN))
    made.clone.commit()
    made.push()
    return made


def test_a_line_of_the_log_that_the_server_did_not_write_is_refused(server: Server, tmp_path: Path):
    server.clone.git("clone", "--quiet", server.folder / "srv/county.git", tmp_path / "clerk")
    clerk = Repo(tmp_path / "clerk")
    log = (clerk.root / LOG).read_bytes()
    (clerk.root / LOG).write_bytes(log + log.splitlines(keepends=True)[-1])
    clerk.commit()

    done = clerk.attempt("push", "origin", "main")

    assert done.returncode != 0 and "push-log" in done.stderr


def test_a_rollback_is_reported_on_the_corrections_page_and_its_line_may_be_pushed_by_hand(server: Server):
    assert cunwu("rollback", server.www, "--root", server.work).returncode == 0

    page = (server.www / "current/xi/corrections/index.html").read_text("utf-8")
    checked = cunwu("verify", server.www / "current", "--all", "--root", server.work)

    assert "网站退回到了第 1 次公开时的样子" in page and "2026年2月 财务收支" in page
    assert "没有公开以后又改过的" not in page
    assert checked.returncode == 0 and "还没有逐条列在上面" in checked.stdout
    server.clone.git("-C", server.work, "commit", "--quiet", "--message", "登记", LOG)
    server.clone.git("-C", server.work, "push", "--quiet", "origin", "main")
    assert (server.www / "current/xi/corrections/index.html").read_text("utf-8") == page
