"""A server that is destroyed comes back from its backup, with its log and without what was erased."""

from __future__ import annotations

import os
import shutil
from datetime import UTC, datetime, timedelta

import pytest

from generator.admin.backups.make_backup import make_backup
from generator.admin.server.server_state import read_state
from generator.core.values.publication_log import LogKind, read_log
from tests.support.cli import cunwu
from tests.support.git.repositories import Repo
from tests.support.publish.backed_up import BackedUp, running_server
from tests.support.publish.hooked_server import COUNTY, LISTED
from tests.support.publish.log_entries import next_entry
from tests.support.publish.shown_county import AUGUST, LIST

pytestmark = pytest.mark.slow

LIST_PAGE = "qingshi/subsidy/2026Q2--elderly/index.html"
NAME = "欧阳某癸"


@pytest.fixture
def server(standby: None, tmp_path_factory: pytest.TempPathFactory) -> BackedUp:
    return running_server(tmp_path_factory)


def test_a_destroyed_server_comes_back_and_continues_the_auditor_s_log(server):
    links = "序号,日期,金额,关联,决议,填写人,填写日\n2,2026-08-04,2940.00,,2026-06-26,报账员,2026-09-20\n"
    (server.work / "content_private/qingxi/qingshi/links.csv").write_text(links, "utf-8")
    make_backup(read_state(server.store), None, datetime.now(UTC))
    server.correct()
    server.destroy()

    unasked = server.restore()
    assert unasked.returncode == 3
    assert "到第 1 条" in unasked.stderr
    assert "--log" in unasked.stderr
    lacking = cunwu("restore", server.store, "--log", server.kept)
    assert lacking.returncode == 3
    assert "finance/2026-08.csv" in lacking.stderr
    assert "恢复还没有做完" in server.attempt("origin", "main").stderr
    assert not (server.www / "current").exists()
    done = cunwu("restore", server.store, "--log", server.kept)

    assert done.returncode == 0, done.stdout + done.stderr
    assert server.is_continued()
    assert LISTED[0] in server.page(LIST_PAGE)
    assert len(list(server.work.glob("receipts/*/*.jpg"))) == 1
    assert [path.read_text("utf-8") for path in server.work.rglob("links.csv")] == [links]


def test_an_old_clone_on_a_new_server_is_not_published_without_the_newest_log(server: BackedUp):
    server.destroy()

    assert "cunwu restore" in server.attempt("origin", "main").stderr
    assert not (server.www / "current").exists()


def test_an_erased_receipt_takes_the_earlier_backups_with_it_and_no_copy_brings_it_back(server: BackedUp):
    (earlier,) = server.snapshots()
    copy = shutil.copytree(server.disk, server.folder / "copy")
    (receipt,) = server.root.glob("receipts/*/*.jpg")
    server.run("attach", "--erase", receipt.stem, "--reason", "图上有人脸")
    server.deliver()

    make_backup(read_state(server.store), None, datetime.now(UTC))

    assert earlier not in server.snapshots()
    # The disk keeps the earlier backup, as if it could not be deleted.
    shutil.copytree(copy, server.disk, dirs_exist_ok=True)
    server.destroy()
    assert server.restore("--snapshot", earlier.name, "--no-newer-log").returncode == 3
    assert server.restore("--snapshot", earlier.name, "--log", server.kept).returncode == 0
    assert not list((server.folder / "srv").rglob(f"{receipt.stem}*"))


def test_a_purge_takes_the_earlier_backups_with_it(server: BackedUp):
    server.edit(AUGUST, "维修水渠", f"付{NAME}修渠")
    assert server.deliver().returncode == 0
    assert server.night().returncode == 0
    (server.folder / "name").write_text(NAME, "utf-8")
    purge_options = ("--kind", "name", "--role", "县管理员", "--reason", "误写姓名", "--key", server.key)

    server.run("privacy", "purge", "--value-from", server.folder / "name", *purge_options, "--yes", "--push")

    (only,) = server.stored()
    server.git("clone", "--quiet", str(only / "county.bundle"), str(only / "clone"))
    assert NAME not in Repo(only / "clone").git("log", "--all", "--patch")


def test_nothing_is_restored_while_the_history_lacks_a_purge_that_the_log_names(server: BackedUp):
    server.destroy()
    log = server.kept.read_bytes()
    (last,) = read_log(log)[0]
    facts = {"moment": last.moment, "as_of": last.as_of, "engine": last.engine, "site": last.site}
    purge = next_entry(log, {}, kind=LogKind.PURGE, record="ab" * 32, **facts)
    server.kept.write_bytes(log + purge.line() + b"\n")

    refused = server.restore("--log", server.kept)

    assert refused.returncode == 3
    assert "git push --force" in refused.stderr
    assert server.git(f"--git-dir={server.store}", "for-each-ref") == ""


def test_a_list_taken_off_after_the_backup_stops_the_restore(server: BackedUp):
    (server.root / LIST).unlink()
    server.send_lists()
    server.deliver()
    server.destroy()

    done = server.restore("--log", server.kept)

    assert done.returncode == 3
    assert "2026Q2--elderly" in done.stderr
    assert not (server.www / "current").exists()


def test_an_expired_list_is_left_out_and_the_backups_that_hold_it_age_out(server):
    server.edit(COUNTY, "2026-09-25", "2026-10-06")
    server.deliver()

    done = make_backup(read_state(server.store), None, datetime.now(UTC) + timedelta(days=15))

    (only,) = server.stored()
    assert (done.expired, done.removed) == (1, 1)
    assert [*only.rglob("*.csv"), *only.rglob("*.salt")] == []


def test_a_target_that_takes_no_more_keeps_the_earlier_backup(server, monkeypatch):
    # Only restic meets the limit, as if only its disk were full.
    limited = server.folder / "bin/restic"
    limited.parent.mkdir()
    limited.write_text(f'#!/bin/sh\nulimit -f 1\nexec {shutil.which("restic")} "$@"\n', "utf-8")
    limited.chmod(0o755)
    with monkeypatch.context() as patch:
        patch.setenv("PATH", f"{limited.parent}:{os.environ['PATH']}")
        done = cunwu("backup", server.store)

    assert done.returncode == 3, done.stderr
    assert "磁盘满了" in done.stderr, done.stderr
    assert len(server.stored()) == 1


def test_a_list_corrected_after_the_backup_is_named_and_not_shown_as_it_was(server: BackedUp):
    server.edit(LIST, LISTED[0], "孙某丁")
    server.run("privacy", "seal")
    server.send_lists()
    server.deliver()
    server.destroy()
    server.git("push", "--quiet", "--no-verify", "origin", "main")

    done = server.restore("--log", server.kept)

    assert done.returncode == 1
    assert "2026Q2--elderly" in done.stdout + done.stderr
    assert not any(LISTED[0] in page.read_text("utf-8") for page in server.www.glob(f"current/{LIST_PAGE}"))


def test_a_restore_stops_at_a_setting_that_was_published_after_the_backup(server: BackedUp):
    server.edit(COUNTY, "村务公开", "三务公开")
    server.deliver()
    server.destroy()

    stopped = server.restore("--log", server.kept)

    assert stopped.returncode == 3
    assert "county.yaml" in stopped.stderr
    assert not (server.www / "current").exists()
