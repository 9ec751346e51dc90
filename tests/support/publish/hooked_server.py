"""A county of two villages on a real bare repository with its hooks, and a keeper's clone before it."""

from __future__ import annotations

import os
import shutil
import subprocess
from pathlib import Path
from unittest.mock import patch

import pytest

from generator.core.git.queries import stored_setting
from tests.support.cli import cunwu
from tests.support.counties import lean
from tests.support.git.repositories import Repo, allow, left_alone, make_key, without_hooks
from tests.support.new_counties import QINGXI, init_whole_county
from tests.support.once import as_first_made
from tests.support.publish.shown_county import (
    AUGUST,
    LEDGER,
    LINE,
    LIST,
    PERSONS,
    REGISTER,
    SETTINGS,
    ShownCounty,
)

COUNTY = "site_config/county.yaml"
NEIGHBOUR = "content/qingxi/zhuyuan"
POSTED_LIST = LINE.replace("财务收支,2026-08", "补贴发放,2026Q2--elderly")
LISTED = ("冉某戊", "牟某壬")


class HookedServer(ShownCounty):
    """The clone is ``root``; the lists of persons lie in the server's working copy ``work`` too."""

    def __init__(self, folder: Path) -> None:
        super().__init__(folder)
        self.folder, self.key = folder, folder / "key"
        self.store, self.www = folder / "srv/county.git", folder / "srv/www"
        self.work = folder / "srv/county-work/county"

    def make(self) -> None:
        """Commit a county with a ledger in each village and a list on display until 2026-10-05."""
        init_whole_county(self.root, *QINGXI)
        self.run("new-village", "qingxi", "qingshi", "青石村", "999901201000")
        self.run("new-village", "qingxi", "zhuyuan", "竹园村", "999901202000")
        self.write(COUNTY, SETTINGS)
        self.write(AUGUST, LEDGER)
        self.write(f"{NEIGHBOUR}/finance/2026-08.csv", LEDGER.replace("维修水渠", "修剪竹林"))
        self.write(LIST, PERSONS)
        self.append(REGISTER, LINE + POSTED_LIST)
        self.append(f"{NEIGHBOUR}/publications.csv", LINE)
        lean(self.root)
        self.git("config", "core.hooksPath", os.devnull)
        self.run("privacy", "seal")
        allow(self.root / "site_config/allowed_signers", "admin", make_key(self.folder), _NAMESPACES)
        self.commit()

    def make_small(self) -> None:
        """Do what ``make`` does, without the files that a publication only scans or loads in vain."""
        self.make()
        vocabularies = (self.root / "schemas/vocabulary").iterdir()
        unused = [str(path) for path in vocabularies if not (self.root / "schemas" / path.name).exists()]
        self.git("rm", "--quiet", "-r", ".vscode", "ci/requirements.txt", "schemas/README.md", *unused)
        self.commit("--amend")

    def begin(self) -> None:
        """Make the county and the server, and push the one to the other."""
        self._connect()
        assert "已发布" in self.push()

    def _connect(self) -> None:
        self.make()
        self.install()
        self.git("remote", "add", "origin", str(self.store))
        self.git("clone", "--quiet", str(self.store), str(self.work))
        self.send_lists()

    def begin_in_process(self) -> None:
        """Do what ``begin`` does, without the hooks."""
        self._connect()
        assert self.deliver().returncode == 0

    def deliver(self, *, is_night: bool = False) -> subprocess.CompletedProcess[str]:
        """Commit, and publish on the server in this process; the night examines everything."""
        self.commit()
        self.git("--git-dir", str(self.store), "fetch", "--quiet", str(self.root), "main:main")
        self.git("-C", str(self.work), "pull", "--quiet", "origin", "main")
        variables = {"CUNWU_RECEIVED": "1", "CUNWU_KEY": stored_setting(self.store, "key")}
        if is_night:
            (self.work / ".git/cunwu-looked").unlink(missing_ok=True)
            variables["CUNWU_NIGHT"] = "1"
        with patch.dict(os.environ, variables), without_hooks(self.store):
            return self.on_server("deploy", self.www)

    def install(self, *options: str | Path) -> None:
        self.run("install-server", self.store, self.www, "--no-night", *options)

    def send_lists(self) -> None:
        """Bring what git does not carry to the server."""
        for name in ("content_private", "receipts"):
            shutil.rmtree(self.work / name, ignore_errors=True)
            if (self.root / name).is_dir():
                shutil.copytree(self.root / name, self.work / name)

    def attempt(self, *words: str) -> subprocess.CompletedProcess[str]:
        return Repo(self.root).attempt("push", *words)

    def push(self) -> str:
        """Commit and push, which must be accepted; take in the server's log, and return what it said."""
        self.commit()
        done = self.attempt("--set-upstream", "origin", "main")
        assert done.returncode == 0, done.stderr
        self.follow()
        return done.stderr

    def follow(self) -> None:
        self.git("fetch", "--quiet", "origin")
        self.git("reset", "--quiet", "--hard", "origin/main")

    def night(self) -> subprocess.CompletedProcess[str]:
        """Run the nightly job as the first publication of a day."""
        (self.work / ".git/cunwu-looked").unlink(missing_ok=True)
        script = self.store / "hooks/cunwu-night"
        done = subprocess.run(["sh", script], env=left_alone(), capture_output=True, text=True, check=False)
        self.follow()
        return done

    def on_server(self, *words: str | Path) -> subprocess.CompletedProcess[str]:
        done = cunwu(*words, cwd=self.work)
        self.follow()
        return done

    def verify(self) -> None:
        done = cunwu("verify", self.www / "current", "--all", cwd=self.root)
        assert done.returncode == 0, done.stdout + done.stderr

    def page(self, path: str) -> str:
        return (self.www / "current" / path).read_text("utf-8")


_NAMESPACES = 'namespaces="git,cunwu-log,cunwu-purge"'


def published_server(factory: pytest.TempPathFactory) -> HookedServer:
    """Return a server that has published once; a test may change it."""
    return HookedServer(as_first_made(factory, _begin))


def _begin(folder: Path) -> None:
    HookedServer(folder).begin_in_process()
