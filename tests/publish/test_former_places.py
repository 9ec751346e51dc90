"""A place where backups were left behind is named until it is forgotten."""

from __future__ import annotations

import pytest

from tests.support.cli import cunwu
from tests.support.publish.backed_up import running_server
from tests.support.publish.restic_keys import cheap_new_keys


@pytest.mark.usefixtures("system_tools")
def test_a_former_place_is_a_fault_after_an_erasure_until_it_is_forgotten(tmp_path_factory):
    server = running_server(tmp_path_factory)
    with cheap_new_keys():
        assert str(server.disk) in cunwu("backup", server.store, "--to", server.folder / "new").stderr
    receipt = min(server.root.glob("receipts/*/*.jpg"))
    server.run("attach", "--erase", receipt.stem, "--reason", "有个人信息")
    server.deliver()

    assert f"要改  以前备份的地方 {server.disk}" in cunwu("doctor", server.store).stdout

    server.run("backup", server.store, "--forget", server.disk)

    assert str(server.disk) not in cunwu("doctor", server.store).stdout
