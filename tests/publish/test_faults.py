"""A full disk or another publisher leaves the served site and its log as they were."""

from __future__ import annotations

import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from generator.core.system.file_lock import file_lock
from generator.core.values.publication_log import NAME as LOG
from generator.publish.storage.release_folders import LOCK
from tests.support.cli import cunwu
from tests.support.publish.machines import small_disk
from tests.support.publish.shown_county import ShownCounty

pytestmark = pytest.mark.usefixtures("system_tools")


def state_of(county: ShownCounty) -> tuple[Path, bytes]:
    return (county.www / "current").resolve(), (county.root / LOG).read_bytes()


def test_a_disk_that_is_full_publishes_nothing_and_says_so(county: ShownCounty, tmp_path: Path):
    with small_disk(tmp_path / "disk", "24m"):
        county.www = tmp_path / "disk/www"
        county.run("publish", county.www)
        before = state_of(county)
        filler = tmp_path / "disk/filler"
        filler.write_bytes(bytes(shutil.disk_usage(county.www).free))

        done = cunwu("publish", county.www, "--whole", cwd=county.root)

        assert done.returncode == 3
        assert "磁盘满了" in done.stderr
        assert state_of(county) == before

        filler.unlink()
        county.run("publish", county.www, "--whole")
        county.run("verify", county.www / "current")


def test_the_second_of_two_publishers_waits_and_says_so(county: ShownCounty):
    before = state_of(county)
    command = [Path(sys.executable).with_name("cunwu"), "publish", county.www]

    with file_lock(county.www / LOCK):
        second = subprocess.Popen(command, cwd=county.root, stderr=subprocess.PIPE, text=True)
        assert "另一次发布正在进行" in second.stderr.readline()
        assert state_of(county) == before
    problems = second.communicate(timeout=120)[1]

    assert second.returncode == 0, problems
    assert state_of(county) != before
