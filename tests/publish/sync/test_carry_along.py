"""Private lists are sent only to a host that the county's settings name."""

from __future__ import annotations

import socket
from pathlib import Path

from generator.core.config.county_config import load_config
from generator.publish.sync.carry_along import CarryAlong
from tests.support.counties import changed, county_at
from tests.support.git.repositories import Repo


def test_no_host_is_allowed_while_the_settings_name_none(tmp_path: Path):
    private = Repo(tmp_path / "private")
    private.write("lists/dong/subsidy/2026Q1.csv", "姓名,金额\n")
    root = changed(
        county_at(tmp_path / "county"),
        "site_config/county.yaml",
        ("private_content: content_private", "private_content: ../private/lists"),
    )
    # The test holds the port without listening, so that a failure cannot reach a real server.
    with socket.socket() as reserved:
        reserved.bind(("127.0.0.1", 0))
        address = f"git://127.0.0.1:{reserved.getsockname()[1]}/records-private.git"
        lists = CarryAlong(root, load_config(root).settings, address)

        lists.connect()

    (note,) = lists.notes
    assert "private_hosts: [127.0.0.1]" in note
    assert not private.git("remote")
