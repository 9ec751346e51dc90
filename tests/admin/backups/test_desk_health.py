"""The doctor calls the desk's accounts safe only if a fresh copy is in the current place of backups."""

from __future__ import annotations

import socket
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from generator.admin.backups.backup_state import BackupOutcome, write_outcome, write_secret
from generator.admin.backups.desk_health import desk_readings
from generator.admin.health.server_health import Health
from generator.admin.server.desk_service import DeskPaths, DeskService
from generator.admin.server.server_state import read_state
from tests.support.git.repositories import Repo

SAVED = BackupOutcome(place="disk", has_accounts=True)


@pytest.mark.parametrize(
    ("minutes_old", "destination", "outcome", "health"),
    [
        (9, "disk", SAVED, Health.GOOD),
        (11, "disk", SAVED, Health.BAD),
        (None, "disk", SAVED, Health.BAD),
        (9, "", SAVED, Health.DOUBTFUL),
        (9, "other-disk", SAVED, Health.DOUBTFUL),
        (9, "disk", BackupOutcome(place="disk"), Health.DOUBTFUL),
    ],
    ids=["saved", "stale copy", "no copy", "no destination", "new destination", "backup without accounts"],
)
def test_the_accounts_need_a_fresh_copy_and_a_backup(
    tmp_path: Path, minutes_old: int | None, destination: str, outcome: BackupOutcome, health: Health
):
    store = Repo(tmp_path / "county.git", bare=True)
    store.git("update-ref", "HEAD", store.git("commit-tree", store.git("write-tree"), "-m", "First"))
    paths = DeskPaths(store.root)
    write_outcome(store.root, outcome)
    now = datetime.now(UTC)
    if minutes_old is not None:
        write_secret(paths.accounts_copy, b"accounts")
        now += timedelta(minutes=minutes_old)
    with socket.socket() as unused:
        unused.bind(("127.0.0.1", 0))
        service = DeskService(paths, tmp_path, "https://desk.test", unused.getsockname()[1])
        settings = service.settings() | {"work": "work", "target": "www", "backup": destination}
        for key, value in settings.items():
            store.git("config", f"cunwu.{key}", value)

        readings = list(desk_readings(read_state(store.root), now, tmp_path / "etc"))

    assert [reading.state for reading in readings if reading.name == "accounts"] == [health]
