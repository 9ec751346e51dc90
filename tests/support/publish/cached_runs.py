"""A server and a pipeline that publish in this process, each run from the cache of the last one."""

from __future__ import annotations

import hashlib
import os
import re
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path
from unittest.mock import patch

from generator.core.values.site import AFTER
from generator.privacy.scan import scan_folder
from tests.support.cli import cunwu
from tests.support.git.repositories import Repo
from tests.support.publish.hooked_server import COUNTY, NEIGHBOUR, HookedServer
from tests.support.publish.shown_county import AUGUST

CACHE = ("site", "build/state")
OTHER = f"{NEIGHBOUR}/finance/2026-08.csv"
SITES = {"qingxi", "qingshi", "zhuyuan"}


class Server(HookedServer):
    """Publishes from one clone into one target, by a clock that the test sets."""

    now = datetime(2026, 9, 25, 4, tzinfo=UTC)
    variables: tuple[str, ...] = ("CUNWU_RECEIVED",)

    def connect(self) -> None:
        """Make the county, and push it for its first publication."""
        self.make_small()
        self.edit(COUNTY, 'as_of: "2026-09-25"\n', "")
        self.edit(COUNTY, "content_private", "../private/content")
        self.edit(COUNTY, "receipts: receipts\n", "")
        for top in (self.folder, self.work.parent):
            shutil.copytree(self.root / "content_private", top / "private/content")
        shutil.rmtree(self.root / "content_private")
        Repo(self.store, bare=True)
        self.git("remote", "add", "origin", str(self.store))
        self.send()

    def begin(self) -> None:
        """Publish three times; the cache of the first, from before a correction, stays in old/."""
        self.connect()
        self.deploy()
        for name in CACHE:
            shutil.copytree(self.work / name, self.folder / "old" / name)
        for file, old, new in ((AUGUST, "维修水渠", "维修东渠"), (OTHER, "修剪竹林", "修剪东林")):
            self.edit(file, old, new)
            self.send()
            self.deploy()

    def send(self) -> None:
        self.commit()
        self.git("push", "--quiet", "origin", "main")
        self.check_out()

    def check_out(self) -> None:
        if not self.work.exists():
            self.git("clone", "--quiet", str(self.store), str(self.work))
        self.git("-C", str(self.work), "pull", "--quiet", "origin", "main")

    @contextmanager
    def clock(self) -> Iterator[None]:
        with patch("generator.commands.common_options.datetime", wraps=datetime) as clock:
            clock.now.return_value = self.now
            yield

    def deploy(self, code: int = 0, **variables: str) -> str:
        with self.clock(), patch.dict(os.environ, dict.fromkeys(self.variables, "1") | variables):
            done = self.on_server("deploy", self.www)
        assert done.returncode == code, done.stdout + done.stderr
        return done.stdout + done.stderr

    def must_publish_as_from_nothing(self) -> None:
        clean = self.work.with_name("clean")
        shutil.rmtree(clean, ignore_errors=True)
        self.git("clone", "--quiet", str(self.store), str(clean))
        with self.clock():
            cunwu("build", "--workers", "1", cwd=clean)
        self.deploy()
        built = pages(clean / "site")
        if "CUNWU_STAGED" not in self.variables:
            assert pages(self.www / "current") == built != {}
            return
        # A staged job has no replacement pages, so its manifests differ too.
        omitted = (AFTER, "/manifest.json")
        published = pages(self.www / "current")
        assert {path for path in built if not path.endswith(AFTER)} == published.keys()
        assert all(published[path] == built[path] for path in built if not path.endswith(omitted))


class Pipeline(Server):
    """Publishes from a new clone with a copy of the cache, into an empty target."""

    variables = ("CI", "CUNWU_STAGED")

    def check_out(self) -> None:
        former = self.work.rename(self.folder / "former") if self.work.exists() else None
        super().check_out()
        if former:
            for name in CACHE:
                # A refused run deletes site/.
                if (former / name).exists():
                    shutil.copytree(former / name, self.work / name, copy_function=shutil.copyfile)
            shutil.rmtree(former)
            shutil.rmtree(self.www, ignore_errors=True)


def pages(site: Path) -> dict[str, str]:
    """Return the SHA-256 of each file, less what publishing adds and the manifest, which names a commit."""
    files = (Path(top, name) for top, _folders, names in os.walk(site, followlinks=True) for name in names)
    return {
        path: hashlib.sha256(file.read_bytes()).hexdigest()
        for file in files
        if not re.match(r"\.|disclosure-log|manifest\.json|.*\.(gz|br)$", path := str(file.relative_to(site)))
    }


def begin_pipeline(folder: Path) -> None:
    Pipeline(folder).begin()


def work_done(road: Server, **variables: str) -> tuple[int, set[str], bool]:
    """Publish; return how many sites were rendered, which were scanned, and whether all was verified."""
    notes, scan = road.folder / "scanned", scan_folder.scan_output
    notes.write_text("", "utf-8")

    def noting(folder: Path, **options):
        with notes.open("a", encoding="utf-8") as file:  # workers are other processes
            file.write("".join(f"{path.partition('/')[0]}\n" for path in options["only"]))
        return scan(folder, **options)

    with patch.object(scan_folder, "scan_output", noting):
        output = road.deploy(**variables)
    rendered = sum(map(int, re.findall(r"生成 (\d+) 个网站", output)))
    return rendered, SITES & set(notes.read_text("utf-8").split()), "全部相符" in output
