"""Accounts, locked keys and waiting lists are backed up, and come back on a new server."""

from __future__ import annotations

import shutil
import stat
import subprocess
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

import pytest

from generator.admin.server.desk_service import DeskPaths
from generator.desk.accounts.account import AccountError, AccountRole, AccountState
from generator.desk.hosting.accounts_copy import copy_of, exchange_accounts
from generator.desk.web.county_desk import CountyDesk
from tests.support.cli import cunwu
from tests.support.desk.accounts import ADDRESS, PASSWORD, QINGSHI
from tests.support.desk.cheap_keys import cheap_keys
from tests.support.publish.backed_up import server_with_lists

pytestmark = pytest.mark.slow

NOW = datetime(2026, 12, 1, tzinfo=UTC)
BRANCH = "desk/0123456789abcdef"


def with_clerk(home: Path) -> CountyDesk:
    desk = CountyDesk.open(ADDRESS, home)
    with cheap_keys():
        desk.accounts.accept(desk.accounts.invite("报账", AccountRole.CLERK, [QINGSHI], NOW), PASSWORD, NOW)
    return desk


def test_the_copy_holds_no_trace_of_an_open_invitation(tmp_path: Path):
    invitation = with_clerk(tmp_path).accounts.invite("管理", AccountRole.ADMINISTRATOR, ["."], NOW)

    assert invitation.code_secret.encode() not in copy_of(tmp_path)


def test_a_desk_in_use_keeps_its_accounts_and_mends_an_older_or_damaged_copy(tmp_path: Path):
    assert cunwu("install-server", tmp_path / "county.git", tmp_path / "www", "--no-night").returncode == 0
    paths = DeskPaths(tmp_path / "county.git")
    desk = with_clerk(paths.home)
    exchange_accounts(paths.gate_command(), paths.home)
    older = paths.accounts_copy.read_bytes()
    desk.accounts.invite("审计", AccountRole.AUDITOR, ["."], NOW)

    for stored in (older, b"damaged" * 100):
        paths.accounts_copy.write_bytes(stored)

        assert not exchange_accounts(paths.gate_command(), paths.home)
        assert desk.accounts.named("审计") is not None
        assert "审计".encode() in paths.accounts_copy.read_bytes()


def test_a_restore_brings_back_only_the_lasting_data_of_the_desk(tmp_path_factory):
    server, lists = server_with_lists(tmp_path_factory)
    paths = DeskPaths(server.store)
    desk = with_clerk(paths.home)
    clerk = desk.accounts.named("报账")
    assert clerk is not None
    session = desk.sessions.begin(clerk, NOW)
    invitation = desk.accounts.invite("审计", AccountRole.AUDITOR, ["."], NOW)
    leaver = desk.accounts.invite("离任", AccountRole.CLERK, [QINGSHI], NOW).account
    for name in ("keys/qingshi-0a1b", "works/draft"):
        (paths.home / name).parent.mkdir()
        (paths.home / name).write_text(name, "utf-8")
    exchange_accounts(paths.gate_command(), paths.home)
    (file,) = lists.root.rglob("subsidy/*--elderly.csv")
    waiting = file.read_text("utf-8").replace("冉某戊", "田某丙")
    file.write_text(waiting, "utf-8")
    lists.commit("等待审核")
    lists.git("push", "--quiet", "origin", f"HEAD:refs/heads/{BRANCH}")
    server.git("push", "--quiet", "--no-verify", "origin", f"HEAD:refs/heads/{BRANCH}")
    saved = cunwu("backup", server.store).stdout
    # Closing an account makes a newer backup, whose accounts count even when the older one is restored.
    desk.accounts.close(leaver, NOW, clerk)
    exchange_accounts(paths.gate_command(), paths.home)
    shutil.copy(server.folder / "srv/county-keys/backup", server.secret)
    server.destroy()
    server.install("--desk", "tianbao.test")

    *_earlier, before_closing, _newest = server.snapshots()
    done = server.restore("--log", server.kept, "--snapshot", before_closing.name)

    assert "填报台的账号" in saved
    assert "另有 1 份等待审核的名单" in saved
    assert done.returncode == 0
    assert "备份以后停用的账号又能登录了" in done.stdout
    assert exchange_accounts(paths.gate_command(), paths.home)
    assert not exchange_accounts(paths.gate_command(), paths.home)
    desk = CountyDesk.open(ADDRESS, paths.home)
    assert desk.accounts.authenticate("报账", PASSWORD, "", NOW) == clerk
    assert desk.accounts.named("离任") == replace(leaver, state=AccountState.CLOSED)
    assert desk.sessions.account_of(session, NOW) is None
    assert desk.accounts.named("admin") is None
    with pytest.raises(AccountError, match="没有这份邀请"):
        desk.accounts.invitation(invitation.token, NOW)
    assert (paths.home / "keys/qingshi-0a1b").read_text("utf-8") == "keys/qingshi-0a1b"
    assert not (paths.home / "works").exists()
    for name in ("county-private.git", "county-work/county-private", "county-keys"):
        assert stat.S_IMODE((server.folder / "srv" / name).stat().st_mode) == 0o700, name
    git = ("--git-dir", server.folder / "srv/county-private.git")
    assert lists.git(*git, "show", f"{BRANCH}:{file.relative_to(lists.root)}").strip() == waiting.strip()
    assert lists.git(*git, "log", "--format=%s", BRANCH).split() == ["等待审核", "从备份恢复名单"]


def test_an_account_can_be_reset_on_a_server_without_backups(tmp_path: Path):
    assert cunwu("install-server", tmp_path / "county.git", tmp_path / "www", "--no-night").returncode == 0
    paths = DeskPaths(tmp_path / "county.git")
    subprocess.run(["git", "--git-dir", paths.repository, "config", "--unset", "cunwu.backup"], check=False)
    accounts = with_clerk(paths.home).accounts
    accounts.reset(accounts.all()[0], NOW)

    exchange_accounts(paths.gate_command(), paths.home)

    assert paths.accounts_copy.read_bytes() == copy_of(paths.home)
