"""Neither sync nor doctor calls all well while commits stay unpublished."""

from __future__ import annotations

import pytest

from tests.support.cli import cunwu
from tests.support.publish.backed_up import server_with_lists
from tests.support.publish.shown_county import AUGUST


@pytest.mark.soak
@pytest.mark.parametrize("away", [("-b", "fix"), ("--detach",)])
def test_a_clone_that_is_off_the_main_branch_is_named(away, tmp_path_factory):
    server, lists = server_with_lists(tmp_path_factory)
    for clone, folder in ((lists, lists.root), (server, server.root)):
        clone.git("checkout", "--quiet", *away)

        done = cunwu("sync", cwd=server.root)

        assert done.returncode
        assert f"{folder} 不在 main 分支上" in done.stderr
        assert "已同步" not in done.stdout
        clone.git("checkout", "--quiet", "main")


@pytest.mark.soak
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


@pytest.mark.soak
def test_a_list_that_is_withdrawn_for_its_seal_is_a_fault(tmp_path_factory):
    server, lists = server_with_lists(tmp_path_factory)
    file = min(lists.root.rglob("*.csv"))
    file.write_text(file.read_text("utf-8").replace("冉某戊", "孙某丁"), "utf-8")
    server.run("privacy", "seal")
    server.commit()
    # The sealed version is never committed, so no version in the history can be shown instead.
    file.write_text(file.read_text("utf-8").replace("孙某丁", "孙某丙"), "utf-8")
    lists.commit("改正")
    cunwu("sync", cwd=server.root)

    assert "要改  1 份名单和承诺不符" in cunwu("doctor", server.store).stdout
