"""A county's desk in its own clones, beside a server and an administrator's clones."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from generator.desk.submission_service import (
    Submission,
    SubmissionService,
    SubmittedTable,
)
from tests.support.counties import changed
from tests.support.desk.county import LIST, DeskCounty, after, new_county
from tests.support.desk.lists import brought
from tests.support.git.repositories import Repo
from tests.support.once import as_first_made

_NAMES = ("county", "county-private")
LIST_NAME = LIST.replace("content_private/", "content/")


class Publishing:
    """The bare repositories ``server`` and ``server_lists`` have no hooks until a test gives them one."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.server, self.server_lists = (Repo(folder / f"srv/{name}.git", bare=True) for name in _NAMES)
        self.keeper, self.keeper_lists = (Repo(folder / "keeper" / name) for name in _NAMES)
        self.lists = Repo(folder / "desk/county-private")
        self.restart()

    def restart(self) -> None:
        """Open the desk anew."""
        root, home = self.folder / "desk/county", self.folder / "home"
        self.office = SubmissionService(root, home, is_county_desk=True)
        self.desk = DeskCounty(root, home, Repo(root), self.office)

    def settle(self, minutes: int = 10) -> str:
        """Run the publisher until it has nothing to do or fails, and return its problem."""
        for _round in range(20):
            if not self.office.sync.publish_round(after(minutes)):
                return self.office.sync.problem()
        raise AssertionError("the publisher finds no end")

    def hook(self, name: str, script: str, *, of_lists: bool = False) -> Path:
        """Give a repository of the server a hook."""
        path = (self.server_lists if of_lists else self.server).root / "hooks" / name
        path.parent.mkdir(exist_ok=True)
        path.write_text(f"#!/bin/sh\n{script}\n", encoding="utf-8")
        path.chmod(0o755)
        return path

    def push_by_hand(self, file: str, content: bytes, *, is_list: bool = False) -> None:
        """Change a file in the administrator's clone, and push."""
        clone = self.keeper_lists if is_list else self.keeper
        clone.git("pull", "--quiet", "--ff-only")
        clone.write(file, content)
        clone.commit("手改")
        clone.git("push", "--quiet")

    def shorter_list(self) -> SubmittedTable:
        """Return the list with a row less, to be handed in."""
        return brought(self.desk, self.lists.root / "content")

    def submission(self, name: str) -> Submission:
        """Return a submission as the desk shows it now."""
        return next(entry for entry in self.office.submissions() if entry.name == name)

    def is_in_step(self) -> bool:
        """Return whether both clones are clean, and at the server's main branch."""
        pairs = ((self.desk.repo, self.server), (self.lists, self.server_lists))
        return all(
            clone.git("rev-parse", "main") == server.git("rev-parse", "main")
            and not clone.git("status", "--porcelain")
            for clone, server in pairs
        )


def _make(folder: Path) -> None:
    county = new_county(folder / "keeper", "county")
    lists = Repo(folder / "keeper/county-private")
    shutil.move(county.root / "content_private", lists.root / "content")
    setting = ("private_content: content_private", "private_content: ../county-private/content")
    changed(county.root, "site_config/county.yaml", setting)
    for clone, name in zip((county.repo, lists), _NAMES, strict=True):
        clone.commit("开始")
        server = Repo(folder / f"srv/{name}.git", bare=True)
        server.git("config", "receive.advertisePushOptions", "true")
        clone.git("remote", "add", "origin", server.root)
        clone.git("push", "--quiet", "--set-upstream", "origin", "main")
        clone.git("clone", "--quiet", server.root, folder / "desk" / name)
    publishing = Publishing(folder)
    publishing.desk.enrol("qingxi")
    assert publishing.settle() == ""


def new_publishing(factory: pytest.TempPathFactory) -> Publishing:
    """Return a desk that is in step with its server, and has one reviewer."""
    return Publishing(as_first_made(factory, _make))
