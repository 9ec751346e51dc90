"""A plain git repository to commit files to."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path

WHO = {"GIT_AUTHOR_NAME": "甲", "GIT_AUTHOR_EMAIL": "a@example.invalid"}
WHO |= {"GIT_COMMITTER_NAME": "甲", "GIT_COMMITTER_EMAIL": "a@example.invalid"}


class Repository:
    """A real repository with commits on given days."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self.git("init", "--quiet", "--initial-branch=main")

    def git(self, *arguments: str, day: str = "2026-01-01") -> str:
        moment = f"{day}T12:00:00+08:00"
        # Nothing of the machine's own configuration, nor of a repository around the tests.
        settings = {"GIT_CONFIG_GLOBAL": os.devnull, "GIT_CONFIG_NOSYSTEM": "1"}
        kept = {key: value for key, value in os.environ.items() if not key.startswith("GIT_")}
        environment = kept | settings | WHO | {"GIT_AUTHOR_DATE": moment, "GIT_COMMITTER_DATE": moment}
        done = subprocess.run(
            ["git", "-C", str(self.root), *arguments], env=environment, check=True, capture_output=True
        )
        return done.stdout.decode().strip()

    def commit(self, day: str, **files: str) -> str:
        """Write files (their names with __ for /), commit them, and return the short id."""
        for name, text in files.items():
            self.write(name.replace("__", "/") + ".csv", text)
        self.git("add", "--all")
        self.git("commit", "--quiet", "--message", "记录", day=day)
        return self.git("rev-parse", "--short", "HEAD")

    def write(self, file: str, text: str) -> None:
        path = self.root / file
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding="utf-8")
