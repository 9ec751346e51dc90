"""New counties, for tests that need one but are not about ``cunwu init``, whose hook reads every schema."""

from __future__ import annotations

import atexit
import shutil
import subprocess
import tempfile
from functools import cache
from pathlib import Path

from generator._internal.git.hooks.install_diff_driver import driver_commands, install_driver
from tests.support.cli import cunwu
from tests.support.copies import copy_whole
from tests.support.git.repositories import left_alone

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
    root.parent.mkdir(parents=True, exist_ok=True)
    made = sorted(_made(root.name, options).iterdir())
    for repository in made:
        copy_whole(repository, root.parent / repository.name)
    # The diff driver holds the county's absolute path, and each index the stats of the original files.
    install_driver(root, *driver_commands(root))
    for repository in made:
        command = ["git", "-C", root.parent / repository.name, "update-index", "-q", "--refresh"]
        subprocess.run(command, env=left_alone(), check=True)
    return root


@cache
def _made(name: str, options: tuple[str, ...]) -> Path:
    folder = Path(tempfile.mkdtemp(prefix="cunwu-new-"))
    atexit.register(shutil.rmtree, folder, ignore_errors=True)
    done = cunwu("init", folder / name, *options)
    assert done.returncode == 0, done.stdout + done.stderr
    return folder
