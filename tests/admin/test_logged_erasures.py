"""The public log names every erasure, so that neither a restore nor a rollback brings anything back."""

from __future__ import annotations

import shutil
import subprocess
from pathlib import Path

import pytest

from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import LogEntry, read_log
from tests.support.cli import cunwu
from tests.support.git.repositories import Repo, allow, make_key
from tests.support.publish.backed_up import BackedUp, server_with_lists
from tests.support.publish.hooked_server import LISTED
from tests.support.publish.shown_county import AUGUST
from tests.support.sample import ROOT

pytestmark = pytest.mark.slow

ERASED = "site_config/erased_receipts.txt"
WHY = ("--kind", "name", "--role", "县管理员", "--reason", "误写姓名", "--yes")


def entries(folder: Path) -> list[LogEntry]:
    entries, faults = read_log((folder / LOG).read_bytes())
    assert not faults
    return entries


def holders(folder: Path, name: str) -> list[Path]:
    return [path for path in folder.rglob("*") if path.is_file() and name.encode() in path.read_bytes()]


def purge(server: BackedUp, lists: Path, *options: str | Path) -> subprocess.CompletedProcess[str]:
    (server.folder / "name").write_text(LISTED[0], "utf-8")
    for key, value in (("user.name", "管理员"), ("user.email", "a@example.invalid")):
        Repo(lists).git("config", key, value)
    return cunwu("privacy", "purge", "--value-from", server.folder / "name", *WHY, *options, cwd=lists)


@pytest.fixture
def local(tmp_path: Path) -> BackedUp:
    """A county that publishes by hand, without a server."""
    county = BackedUp(tmp_path)
    county.make()
    return county


@pytest.fixture
def server(standby: None, tmp_path_factory: pytest.TempPathFactory) -> BackedUp:
    """A server whose backups fail from now on, since their disk is away."""
    server, _lists = server_with_lists(tmp_path_factory)
    server.run("backup", server.store)
    shutil.copy(server.folder / "srv/county-keys/backup", server.secret)
    server.disk = server.disk.rename(server.folder / "away")
    return server


def test_an_erased_receipt_stays_erased_after_a_revert(local):
    local.publish()
    (receipt,) = local.root.glob("receipts/*/*.jpg")
    picture = receipt.read_bytes()
    local.run("attach", "--erase", receipt.stem, "--reason", "图上有人脸")
    # As in a clone that pulled the erasure and has not synced.
    receipt.write_bytes(picture)
    local.commit()

    assert "[purge-unpublished]" in cunwu("verify", local.www / "current", cwd=local.root).stdout
    assert cunwu("publish", local.www, cwd=local.root).returncode == 1
    local.publish()
    (local.root / ERASED).unlink()
    local.publish()

    erasure = entries(local.root)[1]
    assert (erasure.kind, erasure.record, erasure.reason) == ("receipt-erasure", receipt.stem, "图上有人脸")
    assert not list(local.www.rglob(f"{receipt.stem}*"))
    assert "销毁了一张票据图像 图上有人脸" in local.run("verify", local.www / "current")


def test_erasing_a_photograph_removes_its_thumbnails_everywhere(local):
    (receipt,) = local.root.glob("receipts/*/*.jpg")
    for schema in ("schemas/projects.yaml", "schemas/tenders.yaml"):
        shutil.copy(ROOT / schema, local.root / schema)
        local.edit(schema, "category: projects", "category: finance")
    projects = (local.root / AUGUST).parents[1] / "projects/2026.csv"
    projects.parent.mkdir(exist_ok=True)
    row = f"1,村集体,东沟桥,900,施工中,桥墩 sha256:{receipt.stem}"
    projects.write_text(f"项目号,主体,项目,预算,进度,票据\n{row}\n", "utf-8")
    local.publish()
    assert len(list(local.www.glob(f"current/*/receipts/*/{receipt.stem}-*"))) == 2

    local.run("attach", "--erase", receipt.stem, "--reason", "图上有人脸")
    local.publish()

    assert not list(local.folder.rglob(f"{receipt.stem}*"))
    assert not holders(local.www / "current", f"{receipt.stem}-w")


def test_a_reason_with_a_personal_number_erases_nothing(empty_county: Path):
    done = cunwu("attach", "--erase", "ab" * 32, "--reason", "图上有手机号 13912345678", cwd=empty_county)

    assert done.returncode == 2
    assert not (empty_county / ERASED).exists()


@pytest.mark.usefixtures("standby")
def test_an_erased_receipt_leaves_the_server_s_private_repository(tmp_path_factory: pytest.TempPathFactory):
    server, _lists = server_with_lists(tmp_path_factory)
    private = Repo(server.folder / "srv/county-private.git", bare=True)
    (receipt,) = server.root.glob("receipts/*/*.jpg")
    blob = server.git("hash-object", str(receipt))
    assert blob in private.git("cat-file", "--batch-all-objects", "--batch-check")
    stale = shutil.copytree(server.root, server.folder / "stale")
    server.run("attach", "--erase", receipt.stem)
    server.commit()

    server.run("sync")
    # A clone from before the erasure must not send the receipt again.
    cunwu("sync", cwd=stale)

    assert not list(stale.rglob(receipt.name))
    assert blob not in private.git("cat-file", "--batch-all-objects", "--batch-check")


def test_a_purged_list_comes_back_by_no_stale_clone_rollback_or_restore(server: BackedUp):
    lists = server.folder / "county-private"
    stale = Repo(shutil.copytree(lists, server.folder / "stale"))

    assert purge(server, lists, "--key", server.key, "--push").returncode == 0

    assert holders(server.folder / "srv", LISTED[0]) == []
    stale.git("pull", "--quiet", "--no-rebase", "--no-edit", "--allow-unrelated-histories", "-Xours")
    assert "清除以前的名单" in stale.attempt("push").stderr
    assert server.on_server("rollback", server.www, "--push").returncode != 0
    server.destroy()
    halted = server.restore("--log", server.kept)
    assert halted.returncode == 3
    assert "git push --force" in halted.stderr
    assert not (server.www / "current").exists()


@pytest.mark.usefixtures("standby")
def test_a_name_that_only_a_waiting_list_holds_leaves_the_server(tmp_path_factory):
    server, lists = server_with_lists(tmp_path_factory)
    store, name = server.folder / "srv/county-private.git", "钱某福"
    lists.git("switch", "--quiet", "--create", "desk/one")
    lists.write("content/waiting.csv", f"{name}\n")
    lists.commit("待审核")
    lists.git("push", "--quiet", "origin", "desk/one")
    lists.git("switch", "--quiet", "main")
    # This one arrives after the purge has fetched.
    commit = f'git -C "{store}" commit-tree -p main -F "{server.folder}/name" main^{{tree}}'
    late = f'git -C "{store}" branch desk/late $({commit})'
    lists.write(".git/hooks/pre-push", f'#!/bin/sh\nrm "$0"\nunset GIT_DIR\n{late}\n')
    (lists.root / ".git/hooks/pre-push").chmod(0o755)
    for key, value in (("user.name", "管理员"), ("user.email", "a@example.invalid")):
        for repository in (lists, Repo(store, bare=True)):
            repository.git("config", key, value)
    (server.folder / "name").write_text(name, "utf-8")

    words = ("--value-from", server.folder / "name", *WHY, "--unsigned", "--push")
    done = cunwu("privacy", "purge", *words, cwd=lists.root)

    assert (done.returncode, "会被扣下" in done.stdout) == (0, False), done.stdout + done.stderr
    assert name.encode() not in Repo(store, bare=True).output("cat-file", "--batch", "--batch-all-objects")
    assert Repo(store, bare=True).git("branch", "--list", "desk/*").split() == ["desk/one"]


def test_a_purge_of_lists_names_the_county_s_signers_and_what_their_line_lacks(tmp_path):
    county = BackedUp(tmp_path)
    lists = Repo(tmp_path / "county-private")
    lists.write("content/list.csv", f"户主\n{LISTED[0]}\n")
    lists.commit("名单")
    public = make_key(tmp_path)

    alone = purge(county, lists.root, "--key", county.key)
    place = ("--code", "999900", "--name", "示范县", "--township", "清溪镇=999901000000")
    assert cunwu("init", county.root, *place).returncode == 0
    allow(county.root / "site_config/allowed_signers", "admin", public, 'namespaces="git"')
    restricted = purge(county, lists.root, "--key", county.key)

    assert alone.returncode == 3
    assert "把县的仓库克隆到旁边" in alone.stderr
    assert "--unsigned" in alone.stderr
    assert restricted.returncode == 3
    assert str(county.root) in restricted.stderr
    assert "「admin」的密钥登记过" in restricted.stderr
    assert 'namespaces="git,cunwu-purge"' in restricted.stderr
