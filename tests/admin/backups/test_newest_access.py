"""An older backup is restored with the accounts and keys of the newest."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.admin.backups.backup_state import ACCOUNTS, FILES, PUSH_KEYS
from generator.admin.backups.restic import Restic
from generator.admin.backups.restore_backup import take_newest_access
from generator.core.system.atomic_write import write_unflushed
from generator.core.values.finding import HaltError
from tests.support.publish.restic_keys import cheapen_key

pytestmark = pytest.mark.slow

NAMES = (ACCOUNTS, PUSH_KEYS, "mirrors")


def write_files(folder: Path, content: bytes) -> Path:
    for name in NAMES:
        write_unflushed(folder / FILES / name, content)
    return folder


@pytest.fixture
def backups(tmp_path: Path) -> Restic:
    repository = Restic(str(tmp_path / "disk"), "key")
    repository.create()
    cheapen_key(tmp_path / "disk", repository.key)
    for content in (b"older", b"newest"):
        repository.save(write_files(tmp_path / "saved", content), {})
    return repository


def test_older_accounts_need_consent_if_the_newest_backup_is_damaged(backups: Restic, tmp_path: Path):
    older, newest = backups.snapshots()
    stage = write_files(tmp_path / "stage", b"older")
    write_unflushed(Path(backups.place, "snapshots", newest.name), b"x" * 200)

    with pytest.raises(HaltError, match="--accept-older"):
        take_newest_access(backups, older, stage, accepts_older=False)
    assert take_newest_access(backups, older, stage, accepts_older=True) == older
