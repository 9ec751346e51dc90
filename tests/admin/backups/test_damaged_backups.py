"""What restic passes over or barely mentions reaches the operator."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.admin.backups.restic import Restic
from generator.admin.backups.restore_backup import choose_snapshot
from generator.core.values.finding import SetupError
from tests.support.publish.restic_keys import cheapen_key


@pytest.fixture
def backups(tmp_path: Path) -> Restic:
    repository = Restic(str(tmp_path / "disk"), "key")
    repository.create()
    cheapen_key(tmp_path / "disk", repository.key)
    (tmp_path / "stage").mkdir()
    for text in ("九月", "十月"):
        (tmp_path / "stage/file").write_text(text, "utf-8")
        repository.save(tmp_path / "stage", {"erasures": "0"})
    return repository


@pytest.mark.slow
def test_an_older_backup_does_not_pass_for_the_newest_that_is_damaged(backups: Restic):
    older, newest = backups.snapshots()
    Path(backups.place, "snapshots", newest.name).unlink()
    Path(backups.place, "snapshots", newest.name).write_bytes(b"x" * 200)

    with pytest.raises(SetupError, match=f"{newest.name[:8]} 坏了.*{older.name[:8]}"):
        choose_snapshot(backups, "")
    assert choose_snapshot(backups, older.name[:8])[0] == older


@pytest.mark.slow
def test_a_changed_byte_is_found_when_a_backup_is_read_back(backups: Restic):
    name = min(backups.packs())
    pack = Path(backups.place, "data", name[:2], name)
    content = bytearray(pack.read_bytes())
    content[40] ^= 1
    pack.chmod(0o600)
    pack.write_bytes(content)

    with pytest.raises(SetupError, match="有损坏"):
        backups.read_back([name])


@pytest.mark.usefixtures("system_tools")
def test_a_disk_that_is_not_mounted_is_told_in_words(tmp_path: Path):
    with pytest.raises(SetupError, match=r"找不到备份（Fatal: [^{]*磁盘挂上没有"):
        Restic(str(tmp_path / "absent"), "key").snapshots()
