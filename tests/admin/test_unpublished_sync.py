"""Neither sync nor doctor calls all well while commits stay unpublished."""

from __future__ import annotations

import pytest

from tests.support.cli import cunwu
from tests.support.publish.backed_up import server_with_lists
from tests.support.publish.shown_county import AUGUST


@pytest.mark.slow
def test_a_hook_that_cannot_run_is_reported_by_sync_and_doctor(tmp_path_factory):
    server, _lists = server_with_lists(tmp_path_factory)
    (server.store / "hooks/post-receive").chmod(0o644)
    server.edit(AUGUST, "维修水渠", "维修东渠")
    server.commit()

    done = cunwu("sync", cwd=server.root)

    assert done.returncode == 1
    assert "钩子没有运行" in done.stderr
    output = cunwu("doctor", server.store).stdout
    assert "要改  钩子不在" in output
    assert "要改  网站上的不是最新" in output
