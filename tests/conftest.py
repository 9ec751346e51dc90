"""What every test stands on: a folder in memory where there is room, git by itself, one browser."""

from __future__ import annotations

import atexit
import gc
import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import TYPE_CHECKING

import pytest

from generator.core.config.engine_version import engine_version
from tests.support.hypothesis_examples import load_profiles
from tests.support.once import made_once

if TYPE_CHECKING:
    from playwright.sync_api import Browser

    from tests.support.clusters import Cluster

pytest_plugins = [
    "tests.support.collection",
    "tests.support.reading",
    "tests.support.standby",
    "tests.support.states",
    "tests.support.tiers",
]

_MEMORY = Path("/dev/shm")
# What two workers ever hold at once, with as much again to spare.
_ENOUGH = 4 * 1024**3


def _may_work_in(folder: Path) -> bool:
    """Return whether there is room in ``folder``, and a script in it may run: git's hooks are scripts."""
    try:
        if shutil.disk_usage(folder).free < _ENOUGH:
            return False
        with tempfile.TemporaryDirectory(dir=folder) as temporary:
            script = Path(temporary) / "run"
            script.write_text("#!/bin/sh\nexit 0\n", encoding="ascii")
            script.chmod(0o700)
            return subprocess.run([script], check=False).returncode == 0
    except OSError:
        return False


# Said before pytest, or a process that it starts, asks for a folder. Counties are written by the thousand and
# git waits for the disk with every commit; none of it is there to last.
if "TMPDIR" not in os.environ and _may_work_in(_MEMORY):
    os.environ["TMPDIR"] = str(_MEMORY)
    tempfile.tempdir = None


# Hundreds of processes are started that load the same modules: what one has compiled the others read.
os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
sys.dont_write_bytecode = False


# Nor may what somebody set for their own git, or a repository around the tests, decide how one ends.
for _name in [name for name in os.environ if name.startswith("GIT_")]:
    del os.environ[_name]
os.environ |= {"GIT_CONFIG_GLOBAL": os.devnull, "GIT_CONFIG_NOSYSTEM": "1"}
# Git reads the files to ignore, and their attributes, from this folder even without any settings.
_settings = Path(tempfile.mkdtemp(prefix="cunwu-settings-"))
_settings.chmod(0o755)  # some tests run git as another user
atexit.register(shutil.rmtree, _settings, ignore_errors=True)
os.environ["XDG_CONFIG_HOME"] = str(_settings)


# Nor may the platform that runs the tests, or a setting of the program on this machine: on a platform's
# machine root may publish, and pictures are read where a test asks for it, since that takes seconds.
for _name in [name for name in os.environ if name == "CI" or name.startswith("CUNWU")]:
    del os.environ[_name]
# Packing the program into a new county takes a second; the tests of that unset this.
os.environ["CUNWU_ENGINE"] = f"cunwu=={engine_version()}"
# Most tests expect Chinese, also outside a county. Other programs ignore LANGUAGE in the C locale.
os.environ.pop("LC_ALL", None)
os.environ["LANGUAGE"] = "zh_CN"
os.environ["LC_MESSAGES"] = "C"


load_profiles()

# Collecting the tests makes millions of objects that live to the end of the run.
gc.disable()
gc.set_threshold(50_000)
# A forked worker begins with a collection, which would walk, and so copy, all that earlier tests have left.
os.register_at_fork(after_in_child=gc.freeze)


def pytest_collection_finish() -> None:
    """Keep modules and tests out of every later garbage collection."""
    gc.freeze()
    gc.enable()


def pytest_sessionfinish() -> None:
    """Keep pytest's last garbage collection short.

    A worker that needs five seconds to end is interrupted, and prints a ``KeyboardInterrupt``.
    """
    gc.freeze()


@pytest.fixture(scope="session")
def browser(system_tools: None) -> Iterator[Browser]:
    """Yield Chromium, which a process starts once; each test opens a context of its own in it."""
    from tests.support.browser.browsing import chromium, end_chromium

    with chromium() as browser:
        yield browser
    end_chromium()


@pytest.fixture(scope="module")
def scheduler(system_tools: None, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    """Yield a cluster that is its scheduler alone: to start one takes longer than to build a village."""
    from tests.support.clusters import started

    with started(tmp_path_factory.mktemp("cluster")) as running:
        yield running


@pytest.fixture
def cluster(scheduler: Cluster) -> Iterator[Cluster]:
    """Yield a cluster to which a test adds workers; they end with it."""
    yield scheduler
    scheduler.stop(workers_only=True)


@pytest.fixture(scope="session")
def sample(system_tools: None, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return the root of the sample county, built."""
    from tests.support.build.sample_site import build_sample

    return made_once(tmp_path_factory, "sample", build_sample)


@pytest.fixture(scope="session")
def installed(system_tools: None, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return the program of an environment that holds the wheel."""
    from tests.support.wheel import install_wheel

    return made_once(tmp_path_factory, "wheel", install_wheel) / "venv" / "bin" / "cunwu"
