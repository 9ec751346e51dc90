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
from tests.support.publish.buckets import Store
from tests.support.publish.erasure import LEDGER, NAME, NAMED, PLAIN, Server, holders, open_server
from tests.support.publish.machines import ssh_server

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def erased(tmp_path_factory: pytest.TempPathFactory) -> Server:
    server = open_server(tmp_path_factory.mktemp("erased"))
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


@pytest.mark.soak
def test_an_erasure_ends_a_rollback_and_reaches_every_mirror(tmp_path: Path, store: Store):
    server = open_server(tmp_path)
    server.push()
    changed(server.clone.root, LEDGER, (NAMED, PLAIN))
    server.clone.commit("删去姓名")
    server.push()
    with ssh_server(tmp_path / "ssh") as (who, ssh):
        mirrors = ("--bucket", f"s3://{store.name}", "--endpoint", store.service)
        mirrors += ("--rsync", f"{who}:{tmp_path}/srv/far", "--ssh", ssh)
        branch = ("--branch", "pages", "--remote", "origin", "--forget")
        for words in (("publish", *mirrors, *branch, "--push"), ("rollback", "--push")):
            done = cunwu(words[0], server.www, "--root", server.work, *words[1:])
            assert done.returncode == 0, done.stderr
        assert holders(tmp_path / "srv/far")
        done = server.erase()

        assert done.returncode == 0, done.stdout + done.stderr
        assert holders(tmp_path / "srv") == []
        assert [key for key, content in store.contents().items() if NAME.encode() in content] == []
        assert server.night().returncode == 0


@pytest.mark.soak
def test_a_mirror_out_of_reach_is_named_until_it_is_renewed(tmp_path: Path):
    server = open_server(tmp_path)
    server.push()
    with ssh_server(tmp_path / "ssh") as (who, ssh):
        options = ("--rsync", f"{who}:{tmp_path}/far", "--ssh", ssh, "--push")
        assert cunwu("publish", server.www, "--root", server.work, *options).returncode == 0

    done, night = server.erase(), server.night()

    assert done.returncode == 1
    assert f"{tmp_path}/far 上还是清除以前的网站" in done.stdout
    assert night.returncode == 1
    assert "purge-left" in night.stdout
    assert holders(tmp_path / "srv") == []


@pytest.mark.soak
def test_another_leak_in_the_history_does_not_keep_the_erasure_out(tmp_path: Path):
    server = open_server(tmp_path)
    written(server.clone.root, "notes.txt", "电话 13912345670\n")
    server.clone.commit()
    (server.clone.root / "notes.txt").unlink()
    server.clone.commit()
    # The history is older than the server's guard.
    server.clone.git("-C", tmp_path / "srv/county.git", "fetch", server.clone.root, "main:main")
    assert server.night().returncode == 0

    done = server.erase()

    assert done.returncode == 0, done.stdout + done.stderr
    assert holders(tmp_path / "srv") == []


@pytest.mark.soak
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


@pytest.mark.soak
def test_the_server_follows_an_erasure_in_the_repository_of_the_lists(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    server, lists, hub = (
        open_server(tmp_path),
        Repo(tmp_path / "lists"),
        Repo(tmp_path / "hub.git", bare=True),
    )
    changed(server.clone.root, LEDGER, (NAMED, PLAIN))
    changed(server.clone.root, "site_config/county.yaml", ("content_private", "../lists/content"))
    server.clone.git("commit", "--all", "--amend", "--message", "起点")
    shutil.copytree(server.clone.root / "content_private", lists.root / "content")
    shutil.copytree(server.clone.root / "site_config", lists.root / "site_config", ignore=_but_signers)
    lists.commit(old=f"户主\n{NAME}\n")
    lists.git("remote", "add", "origin", hub.root)
    lists.git("push", "--set-upstream", "origin", "main")
    monkeypatch.setenv("CUNWU_PRIVATE", str(hub.root))
    lists.git("clone", "--quiet", hub.root, tmp_path / "srv/county-work/lists")
    assert "已发布" in server.push()
    assert holders(tmp_path / "srv")

    done, night = server.erase("--file", "old.csv", root=lists.root), server.night()

    # The hub has no hook, so the purge ends before the site is published anew and must not report success.
    assert (done.returncode, night.returncode) == (1, 0), done.stdout + done.stderr + night.stdout
    assert "还没有看到重新发布" in done.stderr
    assert holders(tmp_path / "srv") == []


@pytest.mark.soak
def test_an_erasure_that_is_not_published_says_so_and_the_next_night_finishes_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    server = open_server(tmp_path)
    server.push()
    with monkeypatch.context() as patch:
        patch.setenv("CUNWU_KEY", str(tmp_path / "no-such-key"))
        done = server.erase()

    assert done.returncode == 1
    assert "正在公开的还是清除以前的网站" in done.stdout
    assert holders(tmp_path / "srv/county-work") == []
    assert server.night().returncode == 0
    assert holders(tmp_path / "srv") == []


def _but_signers(_folder: str, names: list[str]) -> list[str]:
    return [name for name in names if name != "allowed_signers"]


def test_the_same_command_once_more_asks_whether_the_server_has_published(erased: Server):
    done = erased.erase()

    assert done.returncode == 0
    assert "公开日志记下了这次清除" in done.stdout
