"""A desk that is killed in the middle of a write finishes or undoes it when it is opened again."""

from __future__ import annotations

import os
import signal
import traceback
from collections.abc import Callable
from pathlib import Path

import pytest

from generator.desk.submission_service import SubmissionService, SubmissionStatus
from tests.support.desk.county import CLERK, FINANCE, MICRO, PASSPHRASE, after, new_county
from tests.support.desk.lists import apart, brought, listing
from tests.support.desk.publishing import LIST_NAME, Publishing, new_publishing
from tests.support.git.repositories import Repo

pytestmark = pytest.mark.slow


def kill_at_move(clone: Repo, state: str) -> None:
    """Have git kill the desk and itself once, when a ref's move is "prepared" (locked) or "committed"."""
    hook = clone.root / ".git/hooks/reference-transaction"
    hook.parent.mkdir(exist_ok=True)
    hook.write_text(f'#!/bin/sh\n[ "$1" != {state} ] || {{ rm "$0"; kill -9 0; }}\n', encoding="utf-8")
    hook.chmod(0o755)


def kill_at_checkout(clone: Repo) -> None:
    """Have git kill the desk and itself once, while it writes a file and holds the index's lock."""
    clone.git("config", "filter.kill.smudge", "rm .git/info/attributes; kill -9 0")
    clone.write(".git/info/attributes", "*.csv filter=kill\n")


def killed(write: Callable[[], object]) -> None:
    """Run ``write`` in a process group of its own, which must end by SIGKILL."""
    child = os.fork()
    if not child:
        try:
            os.setsid()
            write()
        except Exception:
            traceback.print_exc()
        finally:
            os._exit(1)
    assert os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]) == -signal.SIGKILL


def reopened(county: Publishing) -> None:
    county.restart()
    county.office.workspace.recover()
    for clone in (county.desk.repo, county.lists):
        assert clone.git("status", "--porcelain") == ""
        assert [path.name for path in clone.root.glob(".git/**/*.lock") if "cunwu" not in path.name] == []


MOMENTS: dict[str, tuple[Callable[[Publishing], None], SubmissionStatus]] = {
    "after the lists' move": (lambda c: kill_at_move(c.lists, "committed"), SubmissionStatus.WAITING),
    "with the records' refs locked": (
        lambda c: kill_at_move(c.desk.repo, "prepared"),
        SubmissionStatus.WAITING,
    ),
    "while files are written": (lambda c: kill_at_checkout(c.desk.repo), SubmissionStatus.LANDED),
}


@pytest.mark.parametrize("moment", MOMENTS)
def test_an_approval_of_a_list_is_whole_or_has_not_happened(
    moment: str, tmp_path_factory: pytest.TempPathFactory
):
    county, (prepare, state) = new_publishing(tmp_path_factory), MOMENTS[moment]
    before, table = (county.lists.root / LIST_NAME).read_bytes(), county.shorter_list()
    handed, reviewer = county.desk.hand_in(table), county.office.keys.reviewers()[0]
    prepare(county)

    killed(lambda: county.desk.sign_off(handed.name, reviewer))
    reopened(county)

    assert county.submission(handed.name).state is state
    if state is SubmissionStatus.WAITING:
        assert county.lists.output("show", f"main:{LIST_NAME}") == before
        county.desk.sign_off(handed.name, reviewer)
    assert county.settle() == ""
    assert county.is_in_step()
    assert county.server_lists.output("show", f"main:{LIST_NAME}") == table.content


def test_a_hand_in_that_reached_only_the_lists_leaves_nothing_there(tmp_path_factory):
    county = new_publishing(tmp_path_factory)
    kill_at_move(county.lists, "committed")

    killed(lambda: county.desk.hand_in(county.shorter_list()))
    reopened(county)

    assert (county.office.submissions(), county.lists.git("branch", "--list", "desk/*")) == ([], "")


def test_a_revert_that_reached_only_the_lists_leaves_the_list_public(tmp_path_factory):
    county = new_publishing(tmp_path_factory)
    table, reviewer = county.shorter_list(), county.office.keys.reviewers()[0]
    name = county.desk.sign_off(county.desk.hand_in(table).name, reviewer).name
    kill_at_move(county.lists, "committed")

    killed(lambda: county.office.undo(name, CLERK, "交错了", after(9), reviewer.name, PASSPHRASE))
    reopened(county)

    assert county.submission(name).state is SubmissionStatus.LANDED
    assert (county.lists.root / LIST_NAME).read_bytes() == table.content


def test_one_pc_writes_an_approved_list_that_lies_outside_git(tmp_path: Path):
    county, lists = apart(tmp_path, has_git=False)
    table, reviewer = brought(county, lists), county.enrol()
    handed = county.hand_in(table)
    kill_at_move(county.repo, "committed")

    killed(lambda: county.sign_off(handed.name, reviewer))
    SubmissionService(county.root, county.home).workspace.recover()

    assert listing(lists) == table.content
    assert county.is_clean()


def test_one_pc_keeps_what_somebody_has_edited_since_the_kill(tmp_path: Path):
    county = new_county(tmp_path)
    micro, reviewer = county.table(MICRO), county.enrol()
    handed = county.hand_in(county.table(), micro)
    kill_at_move(county.repo, "committed")
    killed(lambda: county.sign_off(handed.name, reviewer))
    county.repo.write(FINANCE, "手改的\n")

    SubmissionService(county.root, county.home).workspace.recover()

    assert (county.read(FINANCE), county.read(MICRO)) == ("手改的\n".encode(), micro.content)


@pytest.mark.parametrize("is_cut_by_hand", [True, False])
def test_recovery_tells_rows_removed_by_hand_from_a_half_written_file(tmp_path: Path, is_cut_by_hand: bool):
    county = new_county(tmp_path)
    table = county.table()
    reviewer = county.enrol()
    handed = county.hand_in(table)
    kill_at_move(county.repo, "committed")
    killed(lambda: county.sign_off(handed.name, reviewer))
    first_rows = b"".join(table.content.splitlines(keepends=True)[:2])
    (county.root / FINANCE).write_bytes(first_rows if is_cut_by_hand else first_rows[:-5])

    SubmissionService(county.root, county.home).workspace.recover()

    assert county.read(FINANCE) == (first_rows if is_cut_by_hand else table.content)
