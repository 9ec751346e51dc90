"""Builds the wheel: gives it its version, and copies into it what lies at the top of this repository.

An installed engine finds the schemas, the sample county, the manual and the lock in
``generator/admin/county/shipped``.
"""

from __future__ import annotations

import hashlib
import os
import shutil
import subprocess
import time
from pathlib import Path

from setuptools import setup
from setuptools.command.build_py import build_py

RELEASE = "0.9.0"
SHIPPED = (
    "content",
    "content_private",
    "docs",
    "schemas",
    "site_config",
    "mkdocs.yml",
    "requirements/installer.lock",
    "requirements/bucket.lock",
    "requirements/run.lock",
)
SOURCES = (*SHIPPED, "cunwu", "generator", "setup.py", "pyproject.toml", "README.md", "LICENSE")
# 1980-01-01, the earliest time that a ZIP file can hold.
NO_TIME = "315532800"


class BuildWithShippedFiles(build_py):
    """Copies the shipped files beside the modules of a wheel; a development install reads them in place."""

    def run(self) -> None:
        if self.editable_mode:
            super().run()
            return
        # setuptools would pack what an earlier build left here.
        shutil.rmtree(Path(self.build_lib) / "generator", ignore_errors=True)
        super().run()
        target = Path(self.build_lib) / "generator/admin/county/shipped"
        for path in files_of(SHIPPED):
            (target / path).parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(path, target / path)
        for path in Path(self.build_lib).rglob("*"):
            path.chmod(0o755 if path.is_dir() else 0o644)


def files_of(names: tuple[str, ...]) -> list[Path]:
    """Return the files that ``names`` are or hold, without compiled Python."""
    paths = (path for name in names for path in (Path(name), *Path(name).rglob("*")))
    files = (path for path in paths if path.is_file() and "__pycache__" not in path.parts)
    return sorted(files, key=Path.as_posix)


def git(*arguments: str) -> str | None:
    """Return git's output; None where it fails, or this folder is not the top of a repository."""
    if not Path(".git").exists():
        return None
    command = ["git", "--git-dir=.git", "-c", "log.showSignature=false", *arguments]
    try:
        return subprocess.run(command, capture_output=True, text=True, check=True).stdout.strip()
    except (OSError, subprocess.CalledProcessError):
        return None


def content_digest() -> str:
    """Return a short digest of all that a wheel is built from."""
    digest = hashlib.sha256()
    for path in files_of(SOURCES):
        digest.update(path.as_posix().encode() + b"\0" + hashlib.sha256(path.read_bytes()).digest())
    return digest.hexdigest()[:10]


def version_of(commit: str, seconds: str) -> str:
    """Return ``0.9.0+<time of the commit>.g<commit>``, with ``c<digest>`` where no commit holds the files."""
    parts = [time.strftime("%Y%m%dt%H%M%S", time.gmtime(int(seconds))), f"g{commit[:10]}"] if commit else []
    if not commit or git("status", "--porcelain", "--untracked-files=all", "--", *SOURCES) != "":
        parts.append(f"c{content_digest()}")
    return f"{RELEASE}+{'.'.join(parts)}"


commit, _space, seconds = (git("log", "-1", "--format=%H %ct") or "").partition(" ")
# A wheel holds nothing of the machine or the day on which it was built: two of one commit are the same.
os.umask(0o022)
os.environ.setdefault("SOURCE_DATE_EPOCH", seconds or NO_TIME)
setup(version=version_of(commit, seconds), cmdclass={"build_py": BuildWithShippedFiles})
