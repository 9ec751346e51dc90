"""A server with a list, a receipt and a backup, which a test may destroy."""

from __future__ import annotations

import shutil
import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest

from generator.admin.backups.restic import Restic, ResticSnapshot
from generator.core.values.publication_log import NAME as LOG
from tests.support.cli import cunwu
from tests.support.counties import with_holidays_to_come
from tests.support.git.repositories import Repo
from tests.support.once import as_first_made
from tests.support.publish.hooked_server import COUNTY, HookedServer
from tests.support.publish.restic_keys import cheap_new_keys
from tests.support.publish.shown_county import AUGUST
from tests.support.receipts import photograph


class BackedUp(HookedServer):
    """The backups lie in ``disk``, and ``secret`` is the operator's copy of their key."""

    def __init__(self, folder: Path) -> None:
        super().__init__(folder)
        self.disk, self.secret, self.kept = folder / "disk", folder / "secret", folder / "kept.jsonl"

    def make(self) -> None:
        super().make()
        with_holidays_to_come(self.root)
        (self.folder / "收据.jpg").write_bytes(photograph())
        where = (
            "--village",
            "青石村",
            "--item",
            "finance",
            "--period",
            "2026-08",
            "--row",
            "002",
            "--looked-at",
        )
        self.run("attach", self.folder / "收据.jpg", *where)
        self.commit()

    def begin(self) -> None:
        self.begin_in_process()
        with cheap_new_keys():
            self.run("backup", self.store, "--to", self.disk)
        shutil.copy(self.folder / "srv/county-keys/backup", self.secret)

    def correct(self) -> None:
        """Publish one more line, which the clone does not take in."""
        self.edit(AUGUST, "维修水渠", "维修东渠")
        assert "已发布" in self.deliver().stdout
        self.git("reset", "--quiet", "--hard", "HEAD~1")

    def destroy(self) -> None:
        """Keep the log as an auditor does, lose the server's disk, and install a new server."""
        shutil.copy(self.www / "current" / LOG, self.kept)
        shutil.rmtree(self.folder / "srv")
        self.install()

    def restore(self, *options: str | Path) -> subprocess.CompletedProcess[str]:
        return cunwu("restore", self.store, "--from", self.disk, "--key", self.secret, *options)

    def snapshots(self) -> list[ResticSnapshot]:
        return Restic(str(self.disk), self.secret.read_text("utf-8").strip()).snapshots()

    def stored(self) -> list[Path]:
        """Return a folder with the files of each backup, as restic itself gives them back."""
        folders = []
        for snapshot in (self.disk / "snapshots").iterdir():
            folders.append(self.folder / "read" / snapshot.name)
            words = ("--repo", self.disk, "--password-file", self.secret, "--no-cache", "--quiet")
            subprocess.run(["restic", *words, "restore", snapshot.name, "--target", folders[-1]], check=True)
        return folders

    def is_continued(self) -> bool:
        """Return whether the served site verifies against the auditor's log."""
        return cunwu("verify", self.www / "current", "--log", self.kept, cwd=self.work).returncode == 0

    def begin_with_lists_repository(self) -> Repo:
        """Begin as a county does whose lists travel by a repository of their own, and return its clone."""
        self.make()
        lists = self.keep_lists_apart()
        with cheap_new_keys():
            self.install("--backup", self.disk)
        self.run("sync", self.store)
        return lists

    def keep_lists_apart(self) -> Repo:
        """Move the lists into a repository of their own, and return it."""
        lists = Repo(self.folder / "county-private")
        shutil.move(self.root / "content_private", self.folder / "moved")
        shutil.copytree(self.folder / "moved", lists.root / "content", dirs_exist_ok=True)
        lists.commit("名单")
        self.edit(COUNTY, "content_private", "../county-private/content")
        self.commit()
        return lists


def running_server(factory: pytest.TempPathFactory) -> BackedUp:
    """Return a server that has published and made its first backup."""
    return _restored(factory, _begin)


def server_with_lists(factory: pytest.TempPathFactory) -> tuple[BackedUp, Repo]:
    """Return a server that has published and has no backup yet, and the clone of its lists' repository."""
    server = _restored(factory, _begin_with_lists)
    return server, Repo(server.folder / "county-private")


def _restored(factory: pytest.TempPathFactory, make: Callable[[Path], None]) -> BackedUp:
    return BackedUp(as_first_made(factory, make))


def _begin(folder: Path) -> None:
    BackedUp(folder).begin()


def _begin_with_lists(folder: Path) -> None:
    BackedUp(folder).begin_with_lists_repository()
