"""Faults: whatever breaks while a site is put out, what is served is whole, and is the old one or the new."""

from __future__ import annotations

import subprocess
from random import Random

import pytest

from generator.core.system.file_lock import file_lock
from generator.core.values.publication_log import NAME as LOG
from generator.publish.storage.release_folders import LOCK
from tests.support.cli import cunwu
from tests.support.publish.machines import small_disk
from tests.support.publish.places import PROGRAM, Place, kill_at

pytestmark = pytest.mark.slow


def test_a_publisher_to_a_branch_killed_on_the_way_leaves_the_branch_whole(place: Place):
    chance = Random(20261122)
    options = ("--branch", "pages", "--forget")
    assert place.publish(*options).returncode == 0
    before = place.repo.git("rev-parse", "pages")

    for _turn in range(2):
        kill_at(place.begin("publish", str(place.www), *options), chance.uniform(0.3, 2.0))
        standing = place.repo.git("rev-parse", "pages")
        listed = place.repo.git("ls-tree", "-r", "--name-only", standing).split("\n")
        assert {"index.html", "manifest.json", "xi/index.html"} <= set(listed)
        assert standing == before or place.repo.git("cat-file", "-t", standing) == "commit"

    place.must_go_on()


def test_a_disk_that_is_full_publishes_nothing_and_says_so(place: Place):
    with small_disk(place.work / "disk", "24m"):
        target = place.work / "disk" / "www"
        assert place.publish(target=target).returncode == 0
        served = (target / "current").resolve()
        log = (place.root / LOG).read_bytes()
        filler = place.work / "disk" / "filler"
        with pytest.raises(OSError), filler.open("wb", buffering=0) as file:
            while True:
                file.write(b"0" * 4096)

        done = place.publish("--whole", target=target)

        assert done.returncode == 3
        assert "磁盘满了" in done.stderr
        assert "网站保持原样" in done.stderr
        assert (target / "current").resolve() == served
        assert (place.root / LOG).read_bytes() == log
        filler.unlink()
        assert place.publish("--whole", target=target).returncode == 0
        assert cunwu("verify", target / "current", "--root", place.root).returncode == 0


def test_a_target_that_may_only_be_read_publishes_nothing_and_says_so(place: Place):
    with small_disk(place.work / "disk", "24m"):
        target = place.work / "disk" / "www"
        assert place.publish(target=target).returncode == 0
        served, log = (target / "current").resolve(), (place.root / LOG).read_bytes()
        subprocess.run(["mount", "-o", "remount,ro", str(place.work / "disk")], check=True)

        done = place.publish(target=target)

        assert done.returncode == 3
        assert "只读" in done.stderr
        assert (target / "current").resolve() == served
        assert (place.root / LOG).read_bytes() == log


def test_the_second_of_two_publishers_waits_and_says_so(place: Place):
    command = [PROGRAM, "publish", str(place.www), "--root", str(place.root)]
    with file_lock(place.www / LOCK):
        second = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        assert second.stderr is not None
        assert "另一次发布正在进行，等它结束" in second.stderr.readline()
        assert second.poll() is None
        assert place.served() == place.old

    output, problems = second.communicate(timeout=120)
    assert second.returncode == 0, problems
    assert "已发布" in output
    assert place.served() != place.old
