"""A purge rewrites the register without correcting anything."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.publish.hooked_server import HookedServer
from tests.support.publish.shown_county import AUGUST, LINE, REGISTER


@pytest.mark.soak
def test_a_purged_reason_stays_with_its_change_and_adds_no_correction(tmp_path: Path):
    server = HookedServer(tmp_path)
    server.begin()
    server.edit(AUGUST, "1000.00", "1300.00")
    server.append(REGISTER, LINE.replace(",1,公开,", ",2,更正,").replace("\n", "周某勇少记了\n"))
    server.push()
    (tmp_path / "name").write_text("周某勇", "utf-8")
    why = ("--kind", "name", "--role", "县管理员", "--reason", "误写姓名", "--key", server.key)
    server.run("privacy", "purge", "--value-from", tmp_path / "name", *why, "--yes", "--push")
    server.follow()

    (correction,) = server.corrections()
    assert (correction["money"], correction["reason"][-3:], correction["reviewed"]) == (
        "300.00",
        "少记了",
        "村务监督委员会",
    )
    assert server.served("corrections/index.html").count('<div class="fix">') == 1
