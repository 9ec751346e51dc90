"""What one run of the tests makes once, though all of its workers ask for it."""

from __future__ import annotations

import fcntl
import os
import shutil
from collections.abc import Callable
from pathlib import Path

import pytest

from tests.support.copies import copy_whole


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


def as_first_made(factory: pytest.TempPathFactory, make: Callable[[Path], object]) -> Path:
    """Return a folder as ``make`` left it, which a test may change; ``make`` runs once in a process.

    It is put back at the same path for each test, since a server's hooks and remotes hold absolute paths.
    """
    parent = factory.getbasetemp() / _name_of(make)
    saved, live = parent / "saved", parent / "live"
    shutil.rmtree(live, ignore_errors=True)
    if not saved.exists():
        live.mkdir(parents=True)
        make(live)
        live.rename(saved)
    return copy_whole(saved, live)


def _name_of(make: Callable[[Path], object]) -> str:
    return f"{make.__module__.rpartition('.')[2]}-{make.__name__}"
