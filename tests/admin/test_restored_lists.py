"""A restore does not bring back a list that was taken off the site after the backup."""

from __future__ import annotations

import shutil

import pytest

from tests.support.cli import cunwu
from tests.support.publish.backed_up import server_with_lists

PAGE = "qingshi/subsidy/2026Q2--elderly/index.html"


@pytest.mark.slow
def test_a_list_taken_off_after_the_backup_stops_the_restore(tmp_path_factory):
    server, lists = server_with_lists(tmp_path_factory)
    server.run("backup", server.store)
    shutil.copy(server.folder / "srv/county-keys/backup", server.secret)
    min(lists.root.rglob("*.csv")).unlink()
    lists.commit("撤下")
    cunwu("sync", cwd=server.root)
    server.destroy()

    done = server.restore("--log", server.kept)

    assert done.returncode == 3
    assert "2026Q2--elderly" in done.stdout + done.stderr
    assert not list(server.www.glob(f"current/{PAGE}"))
