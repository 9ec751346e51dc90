"""The bench county on an installed server, and its desk in a process of its own with accounts."""

from __future__ import annotations

import os
import pickle
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import cast

from generator.admin.server.desk_service import DeskPaths
from generator.core.config.county_config import load_config
from generator.core.config.people import FILE as PEOPLE
from generator.core.config.people import Person, with_person
from generator.core.git.locked_keys import make_locked_key
from generator.core.values.village import Village
from generator.desk.accounts.account import AccountRole
from generator.desk.submissions.reviewer_lists import with_signer
from generator.desk.web.county_desk import CountyDesk
from generator.publish.push.review_signatures import SIGNERS
from generator.read.folders.find_files import walk_county
from tests.bench.compare import export_commit, python_for
from tests.bench.county import write_county, write_set_up
from tests.bench.roads import run
from tests.support.browser.web_servers import free_port
from tests.support.counties import changed
from tests.support.desk.running import wait_until
from tests.support.git.repositories import Repo
from tests.support.ocr.models import MODELS

PASSWORD = "shuiqu-hetao-denglong"
ACCOUNTANT = "accountant"
PACKET_VILLAGES = 12
_LONGEST_STEP = 3600
_LONGEST_WARM_UP = 900
_NOTE = "installed.pickle"


@dataclass(frozen=True)
class DeskServer:
    """A server below ``folder``; each of ``villages`` has a clerk and a supervisor."""

    folder: Path
    python: str
    port: int
    villages: Sequence[Village]
    # Further villages, whose books one township accountant keeps.
    packet: Sequence[Village]

    @property
    def program(self) -> tuple[str, ...]:
        return (self.python, "-P", "-m", "generator.cli")

    @property
    def address(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    @property
    def paths(self) -> DeskPaths:
        return DeskPaths(self.folder / "server/county.git")

    @property
    def county(self) -> Path:
        return self.folder / "county"

    @property
    def site(self) -> Path:
        return self.folder / "www"

    @property
    def log(self) -> Path:
        return self.folder / "desk.log"


def is_free_or_ours(folder: Path) -> bool:
    """Return whether ``prepared_server`` may delete what it needs to below ``folder``."""
    return not any(folder.glob("*")) or (folder / _NOTE).is_file()


def prepared_server(folder: Path, villages: int, staffed: int, commit: str | None) -> DeskServer:
    """Return a newly installed server below ``folder``; a later call restores it from a copy kept there.

    It runs the program of ``commit``, or else that of this checkout.
    """
    used, copy, note = folder / "run", folder / "installed", folder / _NOTE
    wanted = (villages, staffed, commit)
    shutil.rmtree(used, ignore_errors=True)
    if note.is_file():
        installed, server = pickle.loads(note.read_bytes())
        if installed != wanted:
            raise SystemExit(f"{folder} was installed for other villages, clerks or commit")
        run("cp", "-a", copy, used)
        return cast(DeskServer, server)
    print(f"publishing {villages} villages for the first time …", file=sys.stderr)
    used.mkdir(parents=True)
    server = _install(used, villages, staffed, commit)
    shutil.rmtree(copy, ignore_errors=True)
    run("cp", "-a", used, copy)
    note.write_bytes(pickle.dumps((wanted, server)))
    return server


def _install(folder: Path, villages: int, staffed: int, commit: str | None) -> DeskServer:
    """Make the county, give ``staffed`` of its villages accounts, and publish it for the first time."""
    root = write_county(folder / "county", villages)
    python = sys.executable
    if commit is not None:
        source = export_commit(commit, folder)
        python = python_for(source, folder / "venv")
        # An older program refuses newer schemas.
        write_set_up(root, source)
    for name in ("content", "content_private"):
        shutil.rmtree(root / name / ".git")
    lists = Repo(folder / "county-private")
    (root / "content_private").rename(lists.root / "content")
    lists.git("config", "gc.auto", "0")
    lists.commit()
    setting = ('"private_content": "content_private"', "private_content: ../county-private/content")
    # A bank statement is accepted only after its month has ended.
    changed(root, "site_config/county.yaml", setting, ("2026-10-20", "2026-11-02"))
    (root / ".gitignore").write_text("/site/\n/site-audit/\n/build/\n/receipts/\n", encoding="utf-8")
    known = [
        village for village in walk_county(load_config(root)).villages if "/_" not in f"/{village.folder}"
    ]
    server = DeskServer(
        folder, python, free_port(), known[:staffed], known[staffed : staffed + PACKET_VILLAGES]
    )
    desk = ("--desk", server.address, "--desk-port", server.port)
    _run(server, "install-server", server.paths.repository, server.site, "--no-night", *desk)
    _make_accounts(server)
    records = Repo(root)
    records.git("config", "gc.auto", "0")
    records.commit()
    _run(server, "sync", server.paths.repository, "--root", root)
    return server


def _make_accounts(server: DeskServer) -> None:
    home, moment = server.paths.home, datetime.now().astimezone()
    accounts = CountyDesk.open(server.address, home).accounts
    files = [server.county / PEOPLE, server.county / SIGNERS]
    people, signers = (path.read_bytes() if path.is_file() else b"" for path in files)
    for village in server.villages:
        reviewer = Person(f"{village.slug}-0001", AccountRole.SUPERVISOR.label, (village.folder,))
        public = make_locked_key(home / "keys" / reviewer.name, reviewer.name, PASSWORD)
        people, signers = with_person(people or None, reviewer), with_signer(signers, reviewer.name, public)
        for role, signer in ((AccountRole.CLERK, ""), (AccountRole.SUPERVISOR, reviewer.name)):
            invitation = accounts.invite(f"{role}-{village.code}", role, (village.folder,), moment)
            accounts.accept(invitation, PASSWORD, moment, signer=signer)
    places = [village.folder for village in server.packet]
    accounts.accept(accounts.invite(ACCOUNTANT, AccountRole.TOWNSHIP, places, moment), PASSWORD, moment)
    for path, content in zip(files, (people, signers), strict=True):
        path.write_bytes(content)


def _run(server: DeskServer, *words: str | int | Path) -> None:
    command = [*server.program, *map(str, words)]
    done = subprocess.run(command, capture_output=True, text=True, timeout=_LONGEST_STEP, check=False)
    if done.returncode:
        raise SystemExit(f"cunwu {words[0]} failed:\n{done.stdout[-2000:]}{done.stderr[-2000:]}")


@contextmanager
def running_desk(server: DeskServer) -> Iterator[int]:
    """Run the desk as its service does, and yield its process id once it has filled its caches."""
    places = ("--server", server.paths.repository, "--home", server.paths.home, "--site", server.site)
    command = [*server.program, "desk", *places, "--address", server.address, "--port", server.port]
    # The log is read below, so its language must not depend on the locale.
    command += ["--lang", "zh-Hans"]
    variables = {
        "CUNWU_OCR_MODELS": str(MODELS),
        "XDG_CACHE_HOME": str(server.folder / "cache"),
    }
    with server.log.open("wb") as log:
        process = subprocess.Popen(
            list(map(str, command)),
            stdout=log,
            stderr=log,
            env=os.environ | variables,
            start_new_session=True,
        )
    try:
        wait_until(
            lambda: "各村的记录已经读好" in server.log.read_text("utf-8"), server.log, _LONGEST_WARM_UP
        )
        yield process.pid
    finally:
        # With the publication that it may have started.
        os.killpg(process.pid, signal.SIGKILL)
        process.wait()
