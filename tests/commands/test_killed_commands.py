"""A command that is killed at any write, and is run again, leaves the county as if nothing had happened."""

from __future__ import annotations

import os
import secrets
import shutil
import signal
import sys
import traceback
from collections.abc import Callable, Iterator, Sequence
from itertools import count
from pathlib import Path

import pytest

from generator.admin.county.engine_lock import FILE as LOCK
from generator.admin.county.engine_lock import read_lock, sha256
from generator.admin.county.template_files import CLEAN_SCRIPT, NIGHTLY_WORKFLOW
from tests.support.cli import cunwu
from tests.support.copies import copy_whole
from tests.support.git.repositories import Repo
from tests.support.new_counties import QINGXI, init_county

pytestmark = pytest.mark.slow

TODAY = ("--as-of", "2026-11-20")
FOOTER = "制表：报账员,审核：村务监督委员会,审核日期：2026-11-18\n"
DISPLAY = ("import", "list.csv", "--display", "--village", "qingshi", "--item", "subsidy", *TODAY)
DISPLAY += ("--period", "2026Q3", "--slug", "farmland")


def succeed(work: Path, words: Sequence[str]) -> None:
    done = cunwu(*words, cwd=work / "county")
    assert done.returncode == 0, done.stdout + done.stderr


def new_county(work: Path) -> Path:
    root = init_county(work / "county", *QINGXI)
    succeed(work, ["new-village", "qingxi", "qingshi", "青石村", "999901201000"])
    return root


def upgrade(work: Path) -> Sequence[str]:
    """Make a county in which an upgrade changes a workflow, adds a script and deletes another."""
    root = new_county(work)
    lock = read_lock(root)
    digests = dict(lock.files)
    for name in (NIGHTLY_WORKFLOW, "ci/former.sh"):
        (root / name).write_bytes(b"# old\n")
        digests[name] = sha256(b"# old\n")
    (root / CLEAN_SCRIPT).unlink()
    del digests[CLEAN_SCRIPT]
    (root / LOCK).write_bytes(lock._replace(files=digests).content())
    return ["upgrade", "--apply"]


def correction(work: Path) -> Sequence[str]:
    """Make a county with three months, of which the first is corrected together with its payee."""
    new_county(work)

    def sheet(month: str, opening: int, paid: int, payee: str) -> list[str]:
        rows = f"{month}-01,上月结转,,,{opening},\n{month}-10,修水渠,,{paid},{opening - paid},{payee}\n"
        (work / "sheet.csv").write_text(f"日期,摘要,收入,支出,余额,收款方\n{rows}{FOOTER}", "utf-8")
        options = ["--village", "qingshi", "--item", "finance", "--period", month, *TODAY]
        return ["import", "../sheet.csv", *options]

    for month, opening in (("2026-08", 9000), ("2026-09", 8700), ("2026-10", 8400)):
        succeed(work, sheet(month, opening, 300, "甲建材店"))
    return [*sheet("2026-08", 9000, 500, "乙建材店"), "--replace"]


def display(work: Path) -> Sequence[str]:
    """Make a county with a list in its top folder, from where the import must move it."""
    root = new_county(work)
    (root / "list.csv").write_text("组别,户主姓名,补贴金额\n一组,田某甲,560\n二组,冉某乙,330\n", "utf-8")
    return DISPLAY


def kill_at_write(number: int, work: Path) -> None:
    """Make this process kill itself at its write ``number`` below ``work``, counted from 0.

    A write is the opening of a file for writing, a rename, a deletion, or the start of git.
    """
    writes = count()

    def watch(event: str, arguments: tuple) -> None:
        is_opened = event == "open" and arguments[2] & os.O_WRONLY and not isinstance(arguments[0], int)
        if event == "os.remove" and arguments[1] >= 0:
            # shutil.rmtree names each file relative to an open folder, which may be a temporary one.
            folder = os.fstat(arguments[1])
            is_write = any(os.path.samestat(folder, path.stat()) for path in work.glob("**"))
        elif is_opened or event in ("os.rename", "os.remove"):
            is_write = Path(str(arguments[0])).absolute().is_relative_to(work)
        else:
            is_write = event == "subprocess.Popen" and bool({"add", "commit", "rm"} & set(arguments[1]))
        if is_write and next(writes) == number:
            if is_opened:
                # The hook runs before the opening, which creates or empties the file.
                os.close(os.open(arguments[0], arguments[2]))
            os.kill(os.getpid(), signal.SIGKILL)

    sys.addaudithook(watch)


def is_killed(work: Path, words: Sequence[str], number: int) -> bool:
    """Run a command until its write ``number``; return False if it has fewer writes."""
    child = os.fork()
    if not child:
        try:
            kill_at_write(number, work)
            succeed(work, words)
            os._exit(0)
        finally:
            traceback.print_exc()
            os._exit(1)
    status = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
    assert status in (0, -signal.SIGKILL)
    return status != 0


def killed_counties(start: Path, words: Sequence[str]) -> Iterator[Path]:
    """Yield a copy of ``start`` for each of the command's writes, in which it was killed at that write."""
    work = start.with_name("killed")
    for number in count():
        shutil.rmtree(work, ignore_errors=True)
        if not is_killed(copy_whole(start, work), words, number):
            return
        yield work


def state_of(work: Path) -> dict[str, object]:
    """Return every file with its permissions, and what is not committed in the private repository."""
    state: dict[str, object] = {"uncommitted": Repo(work / "county-private").git("status", "--porcelain")}
    for path in work.rglob("*"):
        if path.is_file() and ".git" not in path.parts:
            state[path.relative_to(work).as_posix()] = (path.read_bytes(), path.stat().st_mode)
    return state


@pytest.mark.parametrize(("prepare", "changed_files"), [(upgrade, 4), (correction, 5), (display, 6)])
def test_a_rerun_after_a_kill_gives_the_county_of_an_uninterrupted_run(
    prepare: Callable[[Path], Sequence[str]],
    changed_files: int,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
):
    # A list's salt is random, and would differ between two runs.
    monkeypatch.setattr(secrets, "token_hex", lambda size: "5a" * size)
    start = tmp_path / "start"
    words = prepare(start)
    succeed(copy_whole(start, tmp_path / "whole"), words)
    expected = state_of(tmp_path / "whole")
    assert len({name for name, _file in expected.items() ^ state_of(start).items()}) == changed_files

    kills = 0
    for work in killed_counties(start, words):
        kills += 1
        succeed(work, words)

        assert state_of(work) == expected, f"killed at write {kills}"
    assert kills >= changed_files


@pytest.mark.parametrize("words", [("privacy", "expire"), ("privacy", "seal")])
def test_the_names_that_a_killed_import_left_are_removed(words: Sequence[str], tmp_path: Path):
    killed = killed_counties(tmp_path / "start", display(tmp_path / "start"))
    work = next(work for work in killed if b"".join(map(Path.read_bytes, work.rglob(".2026Q3*.csv.*"))))

    succeed(work, words)

    assert list(work.glob("county-private/content/**/*.csv*")) == []
