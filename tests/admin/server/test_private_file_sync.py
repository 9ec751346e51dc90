"""The folders and the nightly job that install-server sets up."""

from __future__ import annotations

import stat
from pathlib import Path

import pytest

from generator.admin.server.nightly_job import NightlyJob
from tests.support.publish.backed_up import server_with_lists


@pytest.mark.slow
def test_only_the_server_s_user_can_read_lists_and_keys(tmp_path_factory: pytest.TempPathFactory):
    server, _lists = server_with_lists(tmp_path_factory)

    for name in ("county-private.git", "county-work/county-private", "county-keys"):
        assert stat.S_IMODE((server.folder / "srv" / name).stat().st_mode) == 0o700


def test_the_night_s_unit_quotes_its_script_and_has_a_name_that_systemd_takes():
    folder = Path("/srv/cun wu/示范县.git")

    units = NightlyJob(folder, folder / "hooks/cunwu-night", "git").units()

    assert list(units) == ["cunwu-_793a_8303_53bf.service", "cunwu-_793a_8303_53bf.timer"]
    assert 'ExecStart=/bin/sh "/srv/cun wu/示范县.git/hooks/cunwu-night"\n' in next(iter(units.values()))
