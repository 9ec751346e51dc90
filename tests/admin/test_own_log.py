"""Only the server adds to its log, and a rollback says on the site what it took back."""

from __future__ import annotations

import pytest

from generator.core.values.publication_log import NAME as LOG
from tests.support.cli import cunwu
from tests.support.git.repositories import Repo
from tests.support.publish.hooked_server import published_server
from tests.support.publish.shown_county import AUGUST

pytestmark = pytest.mark.slow


def test_a_line_of_the_log_that_the_server_did_not_write_is_refused(tmp_path_factory):
    server = published_server(tmp_path_factory)
    server.append(LOG, server.last_line().decode())
    server.commit()

    done = server.attempt("origin", "main")

    assert done.returncode != 0
    assert "push-log" in done.stderr


@pytest.mark.soak
def test_a_rollback_is_reported_on_the_corrections_page(tmp_path_factory):
    server = published_server(tmp_path_factory)
    server.edit(AUGUST, "维修水渠", "维修东渠")
    assert server.deliver().returncode == 0

    assert cunwu("rollback", server.www, "--root", server.work).returncode == 0
    page = server.served("corrections/index.html")
    checked = cunwu("verify", server.www / "current", "--all", "--root", server.work)

    assert "网站退回到了第 1 次公开时的样子" in page
    assert "2026年8月 财务收支" in page
    assert "暂无更正" not in page
    assert checked.returncode == 0
    assert "还没有逐条列在上面" in checked.stdout

    work = Repo(server.work)
    work.git("commit", "--quiet", "--message", "登记", LOG)
    work.git("push", "--quiet", "origin", "main")

    assert server.served("corrections/index.html") == page
