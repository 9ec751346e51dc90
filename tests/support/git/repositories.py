"""Real repositories, keys and people for the tests of purging, signing and hooks."""

from __future__ import annotations

import atexit
import os
import shutil
import subprocess
import tempfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path

from tests.support.copies import lay

_USER = "[user]\n\tname = 甲\n\temail = a@example.invalid\n".encode()


def left_alone() -> dict[str, str]:
    """Return an environment without the machine's own git settings, or those of a repository around us."""
    kept = {key: value for key, value in os.environ.items() if not key.startswith("GIT_")}
    return kept | {"GIT_CONFIG_GLOBAL": os.devnull, "GIT_CONFIG_NOSYSTEM": "1"}


class Repo:
    """A repository in which somebody may commit."""

    def __init__(self, root: Path, *, bare: bool = False, hashes: str = "sha1") -> None:
        self.root = root
        root.mkdir(parents=True, exist_ok=True)
        config = root / ("config" if bare else ".git/config")
        if config.is_file() and _USER in config.read_bytes():
            return
        form = (f"--object-format={hashes}", *(["--bare"] if bare else []))
        self.git("init", "--quiet", "--initial-branch=main", *form)
        self.git("config", "user.name", "甲")
        self.git("config", "user.email", "a@example.invalid")

    def attempt(self, *arguments: str | Path) -> subprocess.CompletedProcess[str]:
        """Run git and return how it ended."""
        command = ["git", "-C", str(self.root), *map(str, arguments)]
        return subprocess.run(command, env=left_alone(), capture_output=True, text=True, check=False)

    def git(self, *arguments: str | Path) -> str:
        """Run git, which must succeed, and return what it printed."""
        done = self.attempt(*arguments)
        assert done.returncode == 0, done.stderr
        return done.stdout.strip()

    def write(self, file: str, content: str | bytes) -> Path:
        """Write a file and return its path."""
        path = self.root / file
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content.encode() if isinstance(content, str) else content)
        return path

    def commit(self, message: str = "记录", **files: str | bytes) -> str:
        """Write files (their names with __ for /, - of suffix .csv), commit all and return the id."""
        for name, content in files.items():
            self.write(name.replace("__", "/") + ".csv", content)
        self.git("add", "--all")
        self.git("commit", "--quiet", "--allow-empty", "--message", message)
        return self.git("rev-parse", "HEAD")

    def commit_at(self, moment: str, message: str = "记录") -> None:
        """Commit everything, as a computer does whose clock shows ``moment``."""
        self.git("add", "--all")
        command = ["git", "-C", str(self.root), "commit", "--quiet", "--allow-empty", "--message", message]
        subprocess.run(command, env=left_alone() | {"GIT_COMMITTER_DATE": moment}, check=True)

    def output(self, *arguments: str) -> bytes:
        """Run git, which must succeed, and return what it printed to the byte."""
        command = ["git", "-C", str(self.root), *arguments]
        return subprocess.run(command, env=left_alone(), capture_output=True, check=True).stdout

    def stored(self) -> bytes:
        """Return every object that the repository stores, reachable or not, one after another."""
        return self.output("cat-file", "--batch", "--batch-all-objects")


@contextmanager
def without_hooks(git_folder: Path) -> Iterator[None]:
    """Switch a repository's hooks off for a step that only prepares a test: each starts Python."""
    config = ["git", "config", "--file", str(git_folder / "config")]
    subprocess.run([*config, "core.hooksPath", os.devnull], check=True)
    try:
        yield
    finally:
        subprocess.run([*config, "--unset", "core.hooksPath"], check=True)


def copy_of(make: Callable[[Path], object], target: Path) -> Path:
    """Return ``target`` as the repository that ``make`` makes; it is made once in a process, then copied."""
    lay(_prototype(make), target)
    # Git knows its files by their times: without this it would read them all again at every question.
    command = ["git", "-C", str(target), "update-index", "-q", "--refresh"]
    subprocess.run(command, env=left_alone(), check=True, capture_output=True)
    return target


@cache
def _prototype(make: Callable[[Path], object]) -> Path:
    folder = tempfile.mkdtemp(prefix="cunwu-repository-")
    atexit.register(shutil.rmtree, folder, ignore_errors=True)
    root = Path(folder) / "repository"
    make(root)
    # One pack is copied sooner than a file for every object.
    command = ["git", "-C", str(root), "repack", "-adq"]
    subprocess.run(command, env=left_alone(), check=True, capture_output=True)
    return root


def make_key(folder: Path, name: str = "key") -> Path:
    """Return a new SSH key without a passphrase."""
    path = folder / name
    command = ["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", name, "-f", str(path)]
    subprocess.run(command, check=True, capture_output=True)
    return path


def allow(file: Path, name: str, key: Path, options: str = 'namespaces="cunwu-purge"') -> Path:
    """Return a list of allowed signers with one more line."""
    file.parent.mkdir(parents=True, exist_ok=True)
    public = key.with_name(key.name + ".pub").read_text(encoding="utf-8")
    with file.open("a", encoding="utf-8") as out:
        out.write(f"{name} {options} {public}")
    return file
