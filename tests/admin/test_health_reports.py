"""Doctor, sync and restore call nothing well that they have not seen to be so."""

from __future__ import annotations

import json
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path

import pytest

from generator.admin.backups.backup_health import backup_reading
from generator.admin.backups.make_backup import make_backup, open_backups
from generator.admin.server.server_state import read_state
from generator.core.git.queries import stored_setting
from generator.core.values.finding import SetupError
from generator.publish.mirrors.known_mirrors import note_target
from tests.support.cli import cunwu
from tests.support.publish.backed_up import BackedUp, server_with_lists
from tests.support.publish.hooked_server import COUNTY, LISTED, POSTED_LIST
from tests.support.publish.shown_county import AUGUST, REGISTER

pytestmark = pytest.mark.slow

PAGE = "qingshi/subsidy/2026Q2--elderly/index.html"


@pytest.fixture
def server(tmp_path_factory: pytest.TempPathFactory) -> BackedUp:
    server, _lists = server_with_lists(tmp_path_factory)
    server.run("backup", server.store)
    shutil.copy(server.folder / "srv/county-keys/backup", server.secret)
    return server


def faults(server: BackedUp) -> set[str]:
    done = cunwu("doctor", server.store, "--format", "json")
    bad_readings = {
        reading["name"] for reading in json.loads(done.stdout)["readings"] if reading["state"] == "bad"
    }
    assert done.returncode == bool(bad_readings)
    return bad_readings


@contextmanager
def without(path: Path, stand_in: str | None = None) -> Iterator[None]:
    away = path.rename(path.parents[1] / f"away-{path.name}")
    if stand_in is not None:
        path.write_text(stand_in, "utf-8")
        path.chmod(0o700)
    yield
    away.replace(path)


def test_the_doctor_misses_a_page_the_key_and_the_lists_repository(server):
    assert faults(server) == set()
    keys = server.folder / "srv/county-keys"

    with (
        without((server.www / "current" / PAGE).resolve()),
        without(keys / "log"),
        without(server.folder / "srv/county-private.git/objects"),
        without(server.store / "hooks/post-receive", "#!/bin/sh\n"),
    ):
        assert faults(server) >= {"served", "key", "lists-repository", "hooks"}


@pytest.mark.soak
def test_the_doctor_names_each_part_of_a_server_that_is_lost(server):
    keys, lists = server.folder / "srv/county-keys", server.folder / "srv/county-private.git"
    server.run("backup", server.store)
    newest = max((server.disk / "snapshots").iterdir(), key=lambda path: path.stat().st_mtime_ns)
    for name, path, stand_in in (
        ("backup", keys / "backup", None),
        ("backup", keys / "backup", "another key\n"),
        ("backup", newest, None),
        ("lists-repository", lists, None),
        ("hooks", lists / "hooks/post-receive", None),
        ("hooks", server.store / "hooks/cunwu-night", None),
        ("served", (server.www / "current").resolve(), None),
        ("repository", server.work, None),
        ("repository", server.store / "objects", None),
    ):
        with without(path, stand_in):
            assert name in faults(server), path
    assert faults(server) == set()
    server.git("config", "--file", str(server.store / "config"), "cunwu.schedule", str(keys / "no-job"))
    for pack in server.disk.glob("data/*/*"):
        pack.unlink()
    assert faults(server) == {"backup", "schedule"}


@pytest.mark.soak
@pytest.mark.parametrize(("path", "old", "new"), [(AUGUST, "水渠", "东渠"), (COUNTY, "村务公开", "三务公开")])
def test_no_sync_is_done_until_the_server_has_published(server, path, old, new):
    hook = server.store / "hooks/post-receive"
    server.edit(path, old, new)
    server.commit()

    with without(hook):
        tries = [cunwu("sync", cwd=server.root) for _try in range(2)]

    assert [(done.returncode, "已同步" in done.stdout) for done in tries] == [(1, False)] * 2
    assert "已送到" in tries[1].stderr
    assert "served" in faults(server)
    hook.chmod(0o644)
    server.install()
    assert server.night().returncode == 0
    assert "已同步" in server.run("sync")
    assert faults(server) == set()


def test_a_sync_with_a_code_host_succeeds_and_says_that_nothing_is_published_yet(tmp_path):
    county = BackedUp(tmp_path)
    county.make()
    shutil.rmtree(county.root / "content_private")
    county.edit(COUNTY, "private_content: content_private\n", "")
    county.commit()
    for name in ("host.git", "host-private.git"):
        county.git("init", "--quiet", "--bare", "--initial-branch=main", str(tmp_path / name))

    output = county.run("sync", tmp_path / "host.git")

    assert "不算发布" in output
    assert "流水线" in output
    assert "已同步" not in output


@pytest.mark.soak
def test_a_restore_stops_at_a_setting_that_was_published_after_the_backup(server):
    server.edit(COUNTY, "村务公开", "三务公开")
    server.commit()
    server.run("sync")
    server.destroy()

    stopped = server.restore("--log", server.kept)

    assert stopped.returncode == 3
    assert "county.yaml 里的名称、电话、栏目等：日志第 2 条" in stopped.stderr
    assert not (server.www / "current").exists()
    older = cunwu("restore", server.store, "--log", server.kept, "--accept-older")
    assert older.returncode == 1
    assert "这些设置和旧服务器最后公开的不一样" in older.stderr


@pytest.mark.soak
def test_a_restore_stops_at_a_register_that_went_back_to_an_earlier_version(server):
    server.edit(REGISTER, "村委会公开栏", "村口")
    server.commit()
    server.run("sync")
    server.run("backup", server.store)
    server.edit(REGISTER, "村口", "村委会公开栏")
    server.write("site_config/theme/own.css", "body { color: black }\n")
    server.commit()
    server.run("sync")
    server.destroy()

    stopped = server.restore("--log", server.kept)

    assert stopped.returncode == 3
    assert f"{REGISTER}：日志第 3 条" in stopped.stderr
    assert "schemas" in stopped.stderr
    cunwu("sync", cwd=server.root)
    assert "已恢复" in server.run("restore", server.store, "--log", server.kept)


@pytest.mark.soak
def test_a_list_goes_early_with_its_last_day_and_the_push_tells_of_one_that_has_none(server):
    line = "2026Q2--elderly,1,公开,报账员,村务监督委员会,2026-09-18,2026-09-20,"
    assert LISTED[0] in server.page(PAGE)
    server.edit(REGISTER, f"{line}2026-10-05", f"{line}2026-09-24")
    server.commit()

    assert "已同步" in server.run("sync")
    assert LISTED[0] not in server.page(PAGE)
    server.edit(REGISTER, f"{line}2026-09-24", line)
    assert "display-endless" in server.push()
    assert LISTED[0] not in server.page(PAGE)


@pytest.mark.soak
def test_a_server_that_is_installed_again_keeps_its_backup_alarm_and_time_stamps(tmp_path):
    server = BackedUp(tmp_path)
    server.root.mkdir()
    given = {"backup": str(server.disk), "alarm": "true", "timestamp": "http://tsa.invalid/"}
    server.install(*(f"--{name}={value}" for name, value in given.items()))

    server.install()

    assert {name: stored_setting(server.store, name) for name in given} == given


@pytest.mark.soak
def test_lists_follow_the_records_to_a_new_address_or_the_sync_is_not_done(tmp_path, tmp_path_factory):
    server, lists = server_with_lists(tmp_path_factory)
    beside = server.folder / "srv/county-private.git"
    old = shutil.copytree(beside, tmp_path / "old-private.git", ignore=shutil.ignore_patterns("hooks"))
    lists.git("remote", "set-url", "origin", str(old))
    with without(beside):
        apart = cunwu("sync", cwd=server.root)
        lists.git("config", "cunwu.apart", str(server.store))
        assert "已同步" in server.run("sync")
    assert apart.returncode == 1
    assert "已同步" not in apart.stdout
    assert str(old) in apart.stderr
    lists.git("config", "cunwu.apart", "ssh://git@old.invalid/county.git")
    (lists.root / "late.txt").write_text("after the move", "utf-8")
    lists.commit("搬家以后")

    assert "已同步" in server.run("sync")

    assert (server.folder / "srv/county-work/county-private/late.txt").exists()
    assert "搬家以后" not in server.git(f"--git-dir={old}", "log", "--all")


def test_the_night_fails_for_a_missing_receipt_and_for_an_emptied_repository(tmp_path_factory):
    server, _lists = server_with_lists(tmp_path_factory)
    alarm, carrier = server.folder / "alarm", f"--git-dir={server.folder}/srv/county-private.git"
    server.git(f"--git-dir={server.store}", "config", "cunwu.alarm", f"cat >{alarm}")
    server.git(f"--git-dir={server.store}", "config", "--unset", "cunwu.backup")
    ref = server.git(carrier, "for-each-ref", "--format=%(refname)", "refs/receipts").strip()
    server.git(carrier, "update-ref", "-d", ref)
    min(server.work.glob("receipts/*/*.jpg")).unlink()

    assert server.night().returncode == 1
    assert "票据不在这里" in alarm.read_text("utf-8")
    server.git(f"--git-dir={server.store}", "update-ref", "-d", "refs/heads/main")
    assert server.night().returncode == 1
    assert "空了，或有损坏" in alarm.read_text("utf-8")
    assert cunwu("backup", server.store, "--to", server.disk).returncode == 3


@pytest.mark.soak
def test_sync_fills_a_new_lists_repository_and_does_not_pass_a_site_that_is_gone(tmp_path_factory):
    server, _lists = server_with_lists(tmp_path_factory)
    carrier = server.folder / "srv/county-private.git"
    shutil.rmtree(carrier)
    server.install()

    # It once waited for its own lock, so it runs in a process that can time out.
    words = ("timeout", "120", sys.executable, "-m", "generator.cli", "sync")
    assert subprocess.run(words, cwd=server.root, check=False).returncode == 0
    assert server.git(f"--git-dir={carrier}", "for-each-ref", "refs/receipts")
    with without(server.www):
        done = cunwu("sync", cwd=server.root)
    assert done.returncode == 1
    assert "里没有网站" in done.stderr


@pytest.mark.soak
def test_the_doctor_misses_a_registered_list_that_has_no_commitment_either(server):
    server.append(REGISTER, POSTED_LIST.replace("2026Q2--elderly", "2026Q2--farmland"))
    assert server.deliver().returncode == 0

    assert faults(server) == {"lists"}


def damage(pack: Path) -> None:
    content = pack.read_bytes()
    pack.chmod(0o600)
    pack.write_bytes(content[:40] + bytes([content[40] ^ 1]) + content[41:])


@pytest.mark.soak
def test_a_damaged_data_file_fails_the_backup_and_the_doctor_says_what_was_read(server):
    state, now = read_state(server.store), datetime.now(UTC)
    assert "备份时全部读回核对过；现在只查了文件齐全" in backup_reading(state, now).message
    pack = max(server.disk.glob("data/*/*"), key=lambda path: path.stat().st_size)
    damage(pack)

    done = cunwu("backup", server.store)

    assert done.returncode == 3
    assert "有损坏" in done.stderr
    assert backup_reading(state, now).state == "bad"
    with pytest.raises(SetupError, match="有损坏"):
        open_backups(server.store, str(server.disk)).read_back([pack.name])


@pytest.mark.soak
def test_a_large_backup_is_read_in_parts_and_whole_after_a_failure(server):
    state, now = read_state(server.store), datetime.now(UTC)
    assert make_backup(state, None, now, read_bytes=1).parts == 30
    assert "新写的全部和以前的 1/30" in backup_reading(state, now).message
    with without(server.disk / "config"), pytest.raises(SetupError):
        make_backup(state, None, now, read_bytes=1)

    assert make_backup(state, None, now, read_bytes=1).parts == 1


@pytest.mark.soak
def test_the_doctor_names_a_former_site_folder_until_its_erased_receipt_is_gone(server):
    former = shutil.copytree(server.www, server.folder / "former", symlinks=True)
    note_target(server.work, former)
    server.run("attach", "--erase", min(server.root.glob("receipts/*/*.jpg")).stem)
    server.commit()
    cunwu("sync", cwd=server.root)

    assert "erasures" in faults(server)
    shutil.rmtree(former)
    assert "erasures" not in faults(server)
