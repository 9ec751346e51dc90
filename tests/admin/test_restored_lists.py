"""A restore does not bring back a list as it was before a correction."""

from __future__ import annotations

import shutil

import pytest

from tests.support.cli import cunwu
from tests.support.publish.backed_up import server_with_lists
from tests.support.publish.hooked_server import COUNTY

PAGE = "qingshi/subsidy/2026Q2--elderly/index.html"


@pytest.mark.soak
@pytest.mark.parametrize(("is_sealed", "code"), [(False, 3), (True, 1)])
def test_a_list_corrected_after_the_backup_is_named_and_not_shown_as_it_was(
    is_sealed, code, tmp_path_factory
):
    server, lists = server_with_lists(tmp_path_factory)
    if not is_sealed:
        min(server.root.glob("content/**/*.sealed.yaml")).unlink()
        server.commit()
        server.run("sync")
    server.run("backup", server.store)
    shutil.copy(server.folder / "srv/county-keys/backup", server.secret)
    file = min(lists.root.rglob("*.csv"))
    file.write_text(file.read_text("utf-8").replace("冉某戊", "孙某丁"), "utf-8")
    lists.commit("改正")
    if is_sealed:
        server.run("privacy", "seal")
        server.commit()
    server.run("sync")
    server.destroy()
    server.git("push", "--quiet", "--no-verify", "origin", "main")

    done = server.restore("--log", server.kept)

    assert done.returncode == code
    assert "2026Q2--elderly" in done.stdout + done.stderr
    assert not any("冉某戊" in page.read_text("utf-8") for page in server.www.glob(f"current/{PAGE}"))
    cunwu("sync", cwd=server.root)
    if not is_sealed:
        server.run("restore", server.store, "--log", server.kept, "--lists-synced")
    assert "孙某丁" in server.page(PAGE)


@pytest.mark.soak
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


@pytest.mark.soak
def test_sync_names_an_expired_list_that_it_drops_after_a_restore(tmp_path_factory):
    server, _lists = server_with_lists(tmp_path_factory)
    server.edit(COUNTY, "2026-09-25", "2026-10-06")
    server.commit()
    server.run("sync")
    server.run("backup", server.store)
    shutil.copy(server.folder / "srv/county-keys/backup", server.secret)
    server.destroy()
    assert server.restore("--log", server.kept).returncode == 0

    done = cunwu("sync", cwd=server.root)

    assert done.returncode == 1
    assert "2026Q2--elderly.csv" in done.stderr
    assert "git checkout" in done.stderr
