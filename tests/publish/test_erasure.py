"""One command takes a name off a real server, through its hooks; the server goes on and keeps it out."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import read_log
from tests.support.cli import cunwu
from tests.support.counties import changed, written
from tests.support.git.repositories import Repo
from tests.support.publish.erasure import LEDGER, NAME, NAMED, PLAIN, Server, holders, open_server

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def erased(standby: None, tmp_path_factory: pytest.TempPathFactory) -> Server:
    server = open_server(tmp_path_factory.mktemp("erased"))
    # Neither a file that has the name in its own name nor another leak in the history may stop the erasure.
    notes = f"notes/{NAME}.txt"
    server.clone.write(notes, "电话 13912345670\n")
    server.clone.commit()
    server.clone.git("rm", "--quiet", notes)
    server.clone.commit()
    server.deliver("--set-upstream")
    server.clone.git("pull", "--quiet")
    changed(server.clone.root, LEDGER, (NAMED, PLAIN))
    server.clone.commit("删去姓名")
    server.clone.git("tag", "--annotate", "--message", "二月", "february", "HEAD~1")
    server.deliver("february", "HEAD~1:refs/heads/draft")
    # The keeper's clone lacks the server's last commit of the log.
    shutil.copytree(server.clone.root, server.folder / "stale")
    shutil.copytree(server.www / "current", server.folder / "copy")
    assert holders(server.www)
    done = server.erase()
    assert done.returncode == 0, done.stdout + done.stderr
    assert NAME not in done.stdout + done.stderr
    return server


def test_the_name_is_nowhere_on_the_server_nor_in_the_keeper_s_clone(erased: Server):
    assert holders(erased.folder / "srv") == []
    assert holders(erased.clone.root) == []


def test_other_branches_and_tags_stay_on_the_server(erased: Server):
    listed = erased.clone.git("ls-remote", "origin")

    assert "refs/heads/draft" in listed
    assert "refs/tags/february" in listed


def test_the_log_has_a_line_for_the_erasure_and_verifies(erased: Server):
    entries = read_log((erased.www / "current" / LOG).read_bytes())[0]
    verified = cunwu("verify", erased.www / "current", "--root", erased.work)

    assert [entry.kind for entry in entries] == ["publication", "publication", "purge", "publication"]
    assert (list(entries[2].by.values()), entries[2].reason) == (["key:admin"], "县管理员：误写姓名")
    assert verified.returncode == 0, verified.stdout
    assert "清除了个人信息（admin）" in verified.stdout, verified.stdout


def test_the_corrections_tell_of_the_erasure_and_keep_what_else_was_corrected(erased: Server):
    page = (erased.www / "current/xi/corrections/index.html").read_text("utf-8")
    report = cunwu("diff", "--corrections", "2026-01-01", "2099-12-31", "--root", erased.work).stdout

    for text in (page, report):
        assert all(words in text for words in ("清除了个人信息", "误写姓名", "付【已清除】修路灯", PLAIN)), (
            text
        )
        assert "找不到" not in text
    assert "金额不明" in next(line for line in report.splitlines() if "（清除了个人信息）" in line)


def test_a_site_from_before_an_erasure_does_not_verify(erased: Server):
    done = cunwu("verify", erased.folder / "copy", "--root", erased.work)

    assert done.returncode == 1
    assert "[purge-unpublished]" in done.stdout


def test_an_unsigned_record_is_refused_before_it_can_stop_the_server(erased: Server, tmp_path: Path):
    erased.clone.git("clone", "--quiet", erased.folder / "srv/county.git", tmp_path / "new")
    new = Repo(tmp_path / "new")
    (record,) = (new.root / "purges").glob("*.json")
    shutil.copy(record, record.with_name("2026-01-01-1.json"))
    new.commit()

    assert "push-unproved" in new.attempt("push", "origin", "main").stderr


def test_no_rollback_leads_to_before_the_erasure(erased: Server):
    assert cunwu("rollback", erased.www, "--root", erased.work).returncode != 0


def test_a_stale_clone_cannot_merge_the_name_back(erased: Server):
    stale = Repo(erased.folder / "stale")
    stale.git("fetch", "--quiet", "origin")
    stale.git("merge", "--allow-unrelated-histories", "--strategy-option", "theirs", "origin/main")

    for refspec in ("main", "main:refs/heads/other"):
        done = stale.attempt("push", "origin", refspec)
        assert done.returncode != 0, done.stderr
        assert "push-erased" in done.stderr, done.stderr
    assert holders(erased.folder / "srv") == []


def test_an_old_line_cannot_be_copied_into_a_new_clone(erased: Server, tmp_path: Path):
    erased.clone.git("clone", "--quiet", erased.folder / "srv/county.git", tmp_path / "new")
    new = Repo(tmp_path / "new")
    changed(new.root, LEDGER, (PLAIN, NAMED), ("\n", "\r\n"))
    new.commit()

    done = new.attempt("push", "origin", "main")

    assert done.returncode != 0
    assert "push-erased" in done.stderr
    assert NAME not in done.stderr


@pytest.mark.usefixtures("standby")
def test_a_file_name_can_be_erased_where_signatures_are_required(tmp_path: Path):
    server = open_server(tmp_path)
    written(server.clone.root, f"notes/{NAME}.txt", "备忘\n")
    changed(
        server.clone.root, "site_config/county.yaml", ("profile:", "commit_signatures: required\nprofile:")
    )
    server.clone.commit()
    server.push()

    done = server.erase()

    assert done.returncode == 0, done.stdout + done.stderr
    assert holders(tmp_path / "srv") == []
