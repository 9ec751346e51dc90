"""What one run of the tests makes once, though both of its workers ask for it."""

from __future__ import annotations

import atexit
import fcntl
import os
import shutil
import subprocess
import tempfile
from collections.abc import Callable
from functools import cache
from pathlib import Path

import pytest


def made_once(factory: pytest.TempPathFactory, name: str, make: Callable[[Path], object]) -> Path:
    """Return the folder ``name`` of this run, which ``make`` has filled; no test may change it.

    Whoever asks while another worker fills it waits.
    """
    base = factory.getbasetemp()
    # A worker has a folder of its own in that of the run.
    folder = (base.parent if "PYTEST_XDIST_WORKER" in os.environ else base) / "once" / name
    folder.parent.mkdir(exist_ok=True)
    is_made = folder.with_suffix(".made")
    with folder.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not is_made.exists():
            shutil.rmtree(folder, ignore_errors=True)
            folder.mkdir()
            make(folder)
            is_made.touch()
    return folder


def as_first_made(make: Callable[[Path], object]) -> Path:
    """Return a folder as ``make`` left it, which a test may change; ``make`` runs once in a process.

    It is put back at the same path for each test, since a server's hooks and remotes hold absolute paths.
    """
    saved = _saved(make)
    folder = saved.with_name("live")
    shutil.rmtree(folder, ignore_errors=True)
    subprocess.run(["cp", "-aT", saved, folder], check=True)
    return folder


@cache
def _saved(make: Callable[[Path], object]) -> Path:
    parent = Path(tempfile.mkdtemp(prefix="cunwu-made-"))
    atexit.register(shutil.rmtree, parent, ignore_errors=True)
    (parent / "live").mkdir()
    make(parent / "live")
    return (parent / "live").rename(parent / "saved")
