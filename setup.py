"""Building the package: what a county's own repository starts with goes into the wheel.

The schemas, the provinces' profiles, the made-up county and the lock lie at the top of this repository, where
they are worked on; an installed engine finds them in its own folder
``generator/_internal/scaffold/template_files``.
"""

from __future__ import annotations

import os
import shutil
import subprocess
from pathlib import Path

from setuptools import setup
from setuptools.command.build_py import build_py

SHIPPED = (
    "content",
    "content_private",
    "docs",
    "schemas",
    "site_config",
    "mkdocs.yml",
    "requirements/run.lock",
)


class BuildWithStarter(build_py):
    """Copies the starting files beside the modules of a wheel; a development install reads them in place."""

    def run(self) -> None:
        super().run()
        if self.editable_mode:
            return
        goal = Path(self.build_lib) / "generator/_internal/scaffold/shipped"
        if goal.exists():
            shutil.rmtree(goal)
        goal.mkdir(parents=True)
        for name in SHIPPED:
            source = Path(name)
            copy = shutil.copytree if source.is_dir() else shutil.copyfile
            (goal / name).parent.mkdir(exist_ok=True)
            copy(source, goal / name)
        for path in Path(self.build_lib).rglob("*"):
            path.chmod(0o755 if path.is_dir() else 0o644)


def date_by_commit() -> None:
    """Let a wheel say the time of its commit, and no more of the machine: two of one commit are the same."""
    os.umask(0o022)
    asked = ["git", "log", "-1", "--format=%ct"]
    try:
        told = subprocess.run(asked, capture_output=True, text=True, check=True).stdout.strip()
    except (OSError, subprocess.CalledProcessError):
        return
    os.environ.setdefault("SOURCE_DATE_EPOCH", told)


date_by_commit()
setup(cmdclass={"build_py": BuildWithStarter})
