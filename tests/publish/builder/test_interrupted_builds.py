"""A build that is interrupted, a disk that is full or read-only, a clock that goes back."""

from __future__ import annotations

import os
import resource
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from unittest.mock import patch

import pytest

from generator.publish.builder import build_county
from tests.support.build.furnished import LEDGER, NOTE, build, command, furnished, pages
from tests.support.cli import cunwu
from tests.support.counties import ROOT, changed

pytestmark = pytest.mark.slow

_DAY_NS = 86_400_000_000_000


@contextmanager
def small_disk(folder: Path, size: int) -> Iterator[bool]:
    """Let ``folder`` be a disk of ``size`` bytes; yield whether this machine lets us make one."""
    folder.mkdir(parents=True, exist_ok=True)
    mounted = subprocess.run(
        ["mount", "-t", "tmpfs", "-o", f"size={size}", "tmpfs", str(folder)],
        capture_output=True,
        check=False,
    )
    try:
        yield mounted.returncode == 0
    finally:
        if mounted.returncode == 0:
            subprocess.run(["umount", "--lazy", str(folder)], check=True)


def test_a_full_disk_is_named_and_the_build_goes_on_when_there_is_room(tmp_path, noted):
    root = furnished(tmp_path / "county")
    changed(root, LEDGER, NOTE)
    with small_disk(root / "site", 200_000) as is_disk:
        if is_disk:
            done = cunwu(*command(root)[3:])
        else:
            # Where nothing can be mounted, no file may grow beyond a limit: the same call fails.
            done = subprocess.run(
                command(root),
                capture_output=True,
                encoding="utf-8",
                cwd=ROOT,
                check=False,
                preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (20_000, 20_000)),
            )

        assert done.returncode == 3, done.stderr
        assert "磁盘满了" in done.stderr
        assert "腾出空间以后再运行一次" in done.stderr
        assert "Traceback" not in done.stderr
        left = {name: page for name, page in pages(root).items() if not name.startswith("audit/")}
        assert {name for name, page in left.items() if noted.get(name) != page} == set()
        if is_disk:
            subprocess.run(["mount", "-o", "remount,size=64m", str(root / "site")], check=True)
        build(root)
        assert pages(root) == noted


@pytest.mark.parametrize("name", ["build", "site"])
def test_a_folder_that_must_not_be_written_is_named_and_nothing_changes(copied, noted, name):
    before = pages(copied)
    changed(copied, LEDGER, NOTE)
    with read_only(copied / name):
        done = cunwu(*command(copied)[3:])

    assert done.returncode == 3, done.stderr
    assert str(copied / name) in done.stderr
    assert "只读的盘" in done.stderr
    assert "Traceback" not in done.stderr
    assert pages(copied) == before
    build(copied)
    assert pages(copied) == noted


@contextmanager
def read_only(folder: Path) -> Iterator[None]:
    """Let nothing be written below ``folder``, not even by root, whom permissions do not stop."""
    subprocess.run(["mount", "--bind", str(folder), str(folder)], capture_output=True, check=False)
    bound = subprocess.run(
        ["mount", "-o", "remount,bind,ro", str(folder)], capture_output=True, check=False
    ).returncode
    folders = [folder, *(path for path in folder.rglob("*") if path.is_dir())]
    if bound != 0:
        for path in folders:
            path.chmod(0o555)
    try:
        yield
    finally:
        if bound == 0:
            subprocess.run(["umount", "--lazy", str(folder)], check=True)
        else:
            for path in folders:
                path.chmod(0o755)


def test_files_of_another_day_and_a_clock_that_jumped_change_nothing(copied, noted, monkeypatch):
    now = time.time_ns() - 400 * _DAY_NS
    monkeypatch.setattr(time, "time_ns", lambda: now)
    for path in sorted((copied / "content").rglob("*")):
        os.utime(path, ns=(now, now + _DAY_NS))
    build(copied)
    changed(copied, LEDGER, NOTE)
    os.utime(copied / LEDGER, ns=(now, now - _DAY_NS))

    build(copied)

    assert pages(copied) == noted


def test_a_build_that_stops_after_writing_a_village_is_made_good_by_the_next(copied, built):
    changed(copied, LEDGER, NOTE)
    with (
        patch.object(build_county, "write_portal", side_effect=KeyboardInterrupt),
        pytest.raises(KeyboardInterrupt),
    ):
        build(copied)
    assert pages(copied) != pages(built)
    changed(copied, LEDGER, NOTE[::-1])

    build(copied)

    assert pages(copied) == pages(built)
