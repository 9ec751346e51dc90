"""The doctor notices when the file of the nightly job is lost."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.admin.county.template_files import PUBLISH_SCRIPT
from generator.admin.health.server_health import Health
from generator.admin.health.store_health import examine_store
from generator.admin.server.server_state import read_state
from tests.support.counties import written
from tests.support.git.repositories import Repo


@pytest.mark.parametrize(
    ("job", "health"),
    [("cron", Health.GOOD), ("emptied", Health.BAD), ("deleted", Health.BAD), ("alone.timer", Health.BAD)],
)
def test_the_nightly_job_needs_its_file_and_a_timer_needs_its_service(
    tmp_path: Path, job: str, health: Health
):
    written(tmp_path, "cron", "17 4 * * * git sh cunwu-night\n")
    written(tmp_path, "emptied", "")
    written(tmp_path, "alone.timer", "[Timer]\n")
    store = Repo(tmp_path / "county.git", bare=True)
    for key, name in {"work": "work", "target": "www", "schedule": job}.items():
        store.git("config", f"cunwu.{key}", tmp_path / name)

    readings = examine_store(read_state(store.root), PUBLISH_SCRIPT)

    assert [reading.state for reading in readings if reading.name == "schedule"] == [health]
