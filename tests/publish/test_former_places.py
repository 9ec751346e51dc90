"""A place where backups were left behind is named until it is forgotten."""

from __future__ import annotations

import shutil

import pytest

from tests.support.cli import cunwu
from tests.support.publish.backed_up import running_server


@pytest.mark.soak
def test_a_former_place_is_a_fault_after_an_erasure_until_it_is_forgotten(tmp_path_factory):
    server = running_server(tmp_path_factory)
    assert str(server.disk) in cunwu("backup", server.store, "--to", server.folder / "new").stderr
    receipt = min(server.root.glob("receipts/*/*.jpg"))
    server.run("attach", "--erase", receipt.stem, "--reason", "有个人信息")

    assert f"{server.disk} 里还有后来清除的" in server.push()
    assert f"要改  以前备份的地方 {server.disk}" in cunwu("doctor", server.store).stdout
    server.run("backup", server.store, "--forget", server.disk)
    assert str(server.disk) not in cunwu("doctor", server.store).stdout


@pytest.mark.soak
def test_a_restore_from_a_copy_names_the_place_that_the_old_server_wrote_to(tmp_path_factory):
    server = running_server(tmp_path_factory)
    shutil.copytree(server.disk, server.folder / "copy")
    server.destroy()

    done = cunwu(
        "restore", server.store, "--from", server.folder / "copy", "--key", server.secret, "--no-newer-log"
    )

    assert f"{server.disk} 里的不再清理" in done.stdout, done.stderr
    assert f"以前备份的地方 {server.disk}" in cunwu("doctor", server.store).stdout


@pytest.mark.soak
def test_a_new_backup_in_an_emptied_place_says_that_the_old_ones_are_gone(tmp_path_factory):
    server = running_server(tmp_path_factory)
    shutil.rmtree(server.disk)
    server.disk.mkdir()

    assert "原来的备份不在了" in cunwu("backup", server.store, "--to", server.disk).stderr
