"""Stages the working tree in a temporary index, to find out what a commit would contain."""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

from generator.core.git.run_git import git_text, try_git


@contextmanager
def everything_staged(top: Path) -> Iterator[None]:
    """Let the git commands of hooks see every change as staged, without changing the repository.

    New objects go to the temporary folder too, because they may hold personal data. This sets variables of
    the whole process, so only a command may use it, and never the desk.
    """
    index = top / git_text(top, "rev-parse", "--git-path", "index")
    objects = top / git_text(top, "rev-parse", "--git-path", "objects")
    with TemporaryDirectory() as folder:
        trial_index = Path(folder, "index")
        if index.is_file():
            # Git compares the index's time with those of the files, so the copy must keep it.
            shutil.copy2(index, trial_index)
        alternates = Path(folder, "objects/info/alternates")
        alternates.parent.mkdir(parents=True)
        alternates.write_bytes(os.fsencode(objects) + b"\n")
        variables = {"GIT_INDEX_FILE": str(trial_index), "GIT_OBJECT_DIRECTORY": str(Path(folder, "objects"))}
        earlier = {name: os.environ[name] for name in variables if name in os.environ}
        os.environ.update(variables)
        try:
            # A file that cannot be added must not hide the others.
            try_git(top, "add", "--all", "--ignore-errors", in_hook=True)
            yield
        finally:
            for name in variables:
                del os.environ[name]
            os.environ.update(earlier)
