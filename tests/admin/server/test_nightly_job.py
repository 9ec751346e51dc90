"""The nightly job that install-server sets up."""

from __future__ import annotations

from pathlib import Path

from generator.admin.server.nightly_job import NightlyJob


def test_the_night_s_unit_quotes_its_script_and_has_a_name_that_systemd_takes():
    folder = Path("/srv/cun wu/示范县.git")

    units = NightlyJob(folder, folder / "hooks/cunwu-night", "git").units()

    assert list(units) == ["cunwu-_793a_8303_53bf.service", "cunwu-_793a_8303_53bf.timer"]
    assert 'ExecStart=/bin/sh "/srv/cun wu/示范县.git/hooks/cunwu-night"\n' in next(iter(units.values()))
