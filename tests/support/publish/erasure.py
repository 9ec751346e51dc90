"""A server whose history holds a name that is to be erased."""

from __future__ import annotations

import gzip
import os
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path
from unittest.mock import patch

from tests.support.cli import cunwu
from tests.support.counties import ROOT, changed, county_at, lean, written
from tests.support.git.repositories import Repo, allow, left_alone, make_key, without_hooks

NAME = "张某乙"
LEDGER = "content/dong/xi/finance/2026-02.csv"
PLAIN, NAMED = "修三组路灯", f"付{NAME}修路灯"


@dataclass(frozen=True)
class Server:
    """A bare repository with its hooks, and a keeper's clone."""

    folder: Path
    clone: Repo

    @property
    def work(self) -> Path:
        return self.folder / "srv/county-work/county"

    @property
    def www(self) -> Path:
        return self.folder / "srv/www"

    def push(self) -> str:
        done = self.clone.attempt("push", "--set-upstream", "origin", "main")
        assert done.returncode == 0, done.stderr
        self.clone.git("pull", "--quiet", "--rebase")
        return done.stderr

    def deliver(self, *words: str) -> None:
        """Push past the hooks, and publish on the server in this process."""
        store = self.folder / "srv/county.git"
        with without_hooks(store), patch.dict(os.environ, CUNWU_RECEIVED="1"):
            self.clone.git("push", "origin", "main", *words)
            if not (self.work / ".git").exists():
                self.clone.git("clone", "--quiet", store, self.work)
            self.clone.git("-C", self.work, "pull", "--quiet")
            done = cunwu("deploy", self.www, cwd=self.work)
        assert done.returncode == 0, done.stdout + done.stderr

    def erase(self, *more: str, root: Path | None = None) -> subprocess.CompletedProcess[str]:
        purge_options = (
            "--kind",
            "name",
            "--role",
            "县管理员",
            "--reason",
            "误写姓名",
            "--key",
            self.folder / "key",
        )
        words = (
            "--root",
            root or self.clone.root,
            "--value-from",
            self.folder / "name",
            *purge_options,
            *more,
        )
        return cunwu("privacy", "purge", *words, "--yes", "--push")

    def night(self) -> subprocess.CompletedProcess[str]:
        script = self.folder / "srv/county.git/hooks/cunwu-night"
        return subprocess.run(["sh", script], env=left_alone(), capture_output=True, text=True, check=False)


def open_server(folder: Path) -> Server:
    """Return a server whose clone holds, unpushed, a ledger and a commit message with the name."""
    clone = Repo(folder / "clone")
    lean(county_at(clone.root))
    shutil.copy(ROOT / "mkdocs.yml", clone.root)
    written(clone.root, ".gitignore", "/site/\n/site-audit/\n/build/\n/content_private/\n")
    allow(clone.root / "site_config/allowed_signers", "admin", make_key(folder))
    written(folder, "name", NAME)
    changed(clone.root, LEDGER, (PLAIN, NAMED))
    clone.commit(f"起点，付给{NAME}")
    assert (
        cunwu("install-server", folder / "srv/county.git", folder / "srv/www", "--no-night").returncode == 0
    )
    clone.git("remote", "add", "origin", folder / "srv/county.git")
    return Server(folder, clone)


def holders(folder: Path) -> list[str]:
    """Return the files and repositories below ``folder`` that hold the name, unpacked."""
    spellings = (NAME.encode(), NAME.encode("unicode_escape"))
    contents = {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}
    contents |= {path: gzip.decompress(text) for path, text in contents.items() if path.suffix == ".gz"}
    for store in folder.rglob("*.git"):
        command = ["git", "--git-dir", str(store), "cat-file", "--batch", "--batch-all-objects"]
        contents[store] = subprocess.run(command, env=left_alone(), capture_output=True, check=True).stdout
    return [str(path) for path, text in contents.items() if any(spelling in text for spelling in spellings)]
