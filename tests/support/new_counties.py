"""New counties, for tests that need one but are not about ``cunwu init``, whose hook reads every schema."""

from __future__ import annotations

import atexit
import os
import shutil
import subprocess
import tempfile
from functools import cache
from pathlib import Path

from generator.admin.county.engine_lock import read_lock
from generator.admin.migrations.upgrade_files import apply_upgrade, plan_upgrade
from generator.core.config.engine_version import LOCK, engine_version
from tests.support.cli import cunwu
from tests.support.copies import copy_whole
from tests.support.git.repositories import Repo, left_alone

QINGXI = (
    "--code",
    "999900",
    "--name",
    "示范县",
    "--township",
    "清溪镇=999901000000",
    "--start",
    "2026-08-01",
)


def init_county(root: Path, *options: str) -> Path:
    """Return ``root`` as ``cunwu init`` leaves it, with the lists' repository beside it.

    The verb runs once in a process for the same name and ``options``; what it made is copied.
    """
    return _copied(_made(root.name, options), root)


def init_whole_county(root: Path, *options: str) -> Path:
    """Do what ``init_county`` does, with a copy of every built-in file as in version 0.6.0.

    A test can delete the schemas that it does not need from such a county.
    """
    return _copied(_made_whole(root.name, options), root)


def _copied(folder: Path, root: Path) -> Path:
    root.parent.mkdir(parents=True, exist_ok=True)
    created = sorted(folder.iterdir())
    for repository in created:
        copy_whole(repository, root.parent / repository.name)
    # Each index holds the stats of the original files.
    for repository in created:
        command = ["git", "-C", root.parent / repository.name, "update-index", "-q", "--refresh"]
        subprocess.run(command, env=left_alone(), check=True)
    return root


@cache
def _made(name: str, options: tuple[str, ...]) -> Path:
    folder = _new_folder()
    done = cunwu("init", folder / name, *options)
    assert done.returncode == 0, done.stdout + done.stderr
    return folder


@cache
def _made_whole(name: str, options: tuple[str, ...]) -> Path:
    folder = copy_whole(_made(name, options), _new_folder())
    root = folder / name
    (root / LOCK).write_bytes(read_lock(root)._replace(uses_built_in=False).content())
    apply_upgrade(root, plan_upgrade(root, engine_version()))
    repository = Repo(root)
    repository.git("add", "--all")
    repository.git("-c", f"core.hooksPath={os.devnull}", "commit", "--quiet", "--amend", "--no-edit")
    # One pack is copied sooner than a file for every object.
    repository.git("repack", "-adq")
    return folder


def _new_folder() -> Path:
    folder = Path(tempfile.mkdtemp(prefix="cunwu-new-"))
    atexit.register(shutil.rmtree, folder, ignore_errors=True)
    return folder
