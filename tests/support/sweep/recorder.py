"""Runs commands in a county, and keeps the text of all that they print and write."""

from __future__ import annotations

import os
import re
import shlex
import subprocess
import sys
from collections.abc import Iterable, Mapping
from fnmatch import fnmatch
from pathlib import Path

from tests.support.cli import cunwu
from tests.support.sweep.readable_text import UNREAD_SUFFIXES, chinese_words, readable_text

# The built-in schemas identify columns by their Chinese names. The editor's schemas are made from them.
_SCHEMA_FILES = ("schemas/*.yaml", ".vscode/cunwu/*")
_ENGLISH_SCHEMAS = ("schemas/en/", ".vscode/cunwu/settings/")
# Program code serves both languages.
_PROGRAM_FILES = ("ci/*.whl", "ci/*.sh", "*.js", "*.css")
# What git and the publishing script need in order to run without the settings of this machine.
ENVIRONMENT = {
    "CUNWU": str(Path(sys.executable).with_name("cunwu")),
    "GIT_AUTHOR_NAME": "Clerk",
    "GIT_AUTHOR_EMAIL": "clerk@example.invalid",
    "GIT_COMMITTER_NAME": "Clerk",
    "GIT_COMMITTER_EMAIL": "clerk@example.invalid",
}


class Recorder:
    """The ``outputs`` of the county in ``top``/county, by a name that says where each came from."""

    def __init__(self, top: Path) -> None:
        self.top = top
        self.county = top / "county"
        self.outputs: dict[str, str] = {}

    def run(self, line: str, codes: tuple[int, ...] = (0,), *, note: str = "") -> None:
        """Run a command line, which must exit with one of ``codes``, and keep what it prints."""
        program, *arguments = shlex.split(line)
        folder = self.county if self.county.exists() else self.top
        if program == "cunwu":
            done = cunwu(*arguments, cwd=folder)
        else:
            done = _run_program([program, *arguments], folder)
        printed = done.stdout + done.stderr
        assert done.returncode in codes, f"{line} exited with {done.returncode}: {printed}"
        assert "Traceback (most" not in printed, printed
        name = f"command: {' '.join(line.split())}"
        if note:
            name += f" ({note})"
        text = readable_text("report.html" if "--format html" in line else "", printed.encode())
        self._keep(name, text.replace(str(self.top), ""))

    def git(self, *arguments: str, repository: str = "county") -> str:
        """Return what git prints, without keeping it."""
        return _run_program(["git", *arguments], self.top / repository).stdout

    def commit(self, message: str) -> None:
        """Commit all changes through the county's hooks."""
        self.git("add", "--all")
        self.run(f"git commit --quiet --message {shlex.quote(message)}")

    def commit_without_hooks(self, message: str) -> None:
        """Commit all changes, which saves the seconds that the hooks take."""
        self.git("add", "--all")
        self.git("commit", "--no-verify", "--message", message)

    def write(self, folder: str, files: Mapping[str, str]) -> None:
        """Write ``files`` into a ``folder`` that is relative to the county."""
        for name, text in files.items():
            path = self.county / folder / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text, encoding="utf-8")

    def edit(self, name: str, pattern: str, replacement: str) -> None:
        """Replace what ``pattern`` matches in one of the county's files."""
        path = self.county / name
        text, count = re.subn(pattern, replacement, path.read_text(encoding="utf-8"))
        assert count, f"{name} has no {pattern}"
        path.write_text(text, encoding="utf-8")

    def read_folder(self, label: str, folder: Path) -> None:
        """Keep the text of every file below ``folder``."""
        names = []
        for parent, _folders, files in os.walk(folder, followlinks=True):
            names += [Path(parent, file).relative_to(folder).as_posix() for file in files]
        self.read_files(label, folder, names)

    def read_files(self, label: str, folder: Path, names: Iterable[str]) -> None:
        """Keep the name and the text of each file."""
        listed = sorted(names)
        assert listed, f"Nothing was written: {label}"
        for name in filter(_is_read, listed):
            text = readable_text(name, (folder / name).read_bytes())
            self._keep(f"{label}: {name}", f"{name}\n{text}")

    def read_repository(self, repository: str) -> None:
        """Keep the text of a repository's files and of its commit messages."""
        names = self.git("ls-files", "--cached", "--others", "--exclude-standard", repository=repository)
        self.read_files(f"stored in {repository}", self.top / repository, names.splitlines())
        messages = self.git("log", "--all", "--format=%B", repository=repository)
        self._keep(f"commit messages: {repository}", messages)

    def leaks(self) -> dict[str, list[str]]:
        """Return the Chinese words of each output that has any."""
        words = {name: chinese_words(text) for name, text in self.outputs.items()}
        return {name: chinese for name, chinese in words.items() if chinese}

    def _keep(self, name: str, text: str) -> None:
        assert name not in self.outputs, f"Two outputs are called {name}"
        self.outputs[name] = text


def _run_program(command: list[str], folder: Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        command, cwd=folder, stdin=subprocess.DEVNULL, capture_output=True, encoding="utf-8", check=False
    )


def _is_read(name: str) -> bool:
    if name.endswith(UNREAD_SUFFIXES):
        return False
    if name.startswith(_ENGLISH_SCHEMAS):
        return True
    return not any(fnmatch(name, pattern) for pattern in (*_SCHEMA_FILES, *_PROGRAM_FILES))
