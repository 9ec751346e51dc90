"""After a purge, no reader is given the id of a replaced commit, and the host is checked for them."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
from dataclasses import replace
from pathlib import Path
from unittest.mock import patch

import pytest

from generator.admin.server.server_setup import make_repository
from generator.core.git.remote.copy_to_branch import copy_to_branch
from generator.core.git.ssh_signatures import find_signer
from generator.privacy.purge.purge_record import read_purge_record, write_record
from generator.publish.storage.release_folders import files_below
from tests.support.cli import cunwu
from tests.support.git.repositories import Repo, allow, make_key
from tests.support.publish.hooked_server import NEIGHBOUR, HookedServer

pytestmark = pytest.mark.slow

FIRST, SECOND = "赵德柱", "钱守仁"
LEDGER = f"{NEIGHBOUR}/finance/2026-08.csv"
SERVED = "仍能按编号取到"
UNCHECKED = "没能查明"


def purge(root: Path, *words: str, value: str = FIRST) -> subprocess.CompletedProcess[str]:
    """Purge the county at ``root`` with the key beside it."""
    value_file = root.parent / "value"
    value_file.write_text(value, "utf-8")
    why = ("--kind", "name", "--role", "县管理员", "--reason", "误写姓名", "--key", root.parent / "key")
    return cunwu("privacy", "purge", "--root", root, "--value-from", value_file, *why, "--yes", *words)


def object_ids(repository: Repo) -> set[str]:
    return set(repository.git("cat-file", "--batch-all-objects", "--batch-check=%(objectname)").split())


def fresh_clone(host: Repo, folder: Path) -> Repo:
    host.git("clone", "--quiet", "--no-local", "--mirror", host.root, folder)
    return Repo(folder, bare=True)


def cited(ids: set[str], content: bytes) -> set[str]:
    """Return the words of ``content`` with which one of ``ids`` begins."""
    words = {word.decode() for word in re.findall(rb"[0-9a-f]{7,}", content)}
    return {word for word in words if any(object_id.startswith(word) for object_id in ids)}


def forget(host: Repo) -> None:
    host.git("reflog", "expire", "--expire=now", "--all")
    host.git("gc", "--quiet", "--prune=now")


@pytest.fixture
def host(tmp_path: Path) -> Repo:
    return Repo(tmp_path / "host.git", bare=True)


@pytest.fixture
def county(tmp_path: Path, host: Repo) -> Repo:
    """Return a clone that has pushed two names to a host that keeps replaced commits."""
    clone = Repo(tmp_path / "county")
    allow(clone.root / "site_config/allowed_signers", "admin", make_key(tmp_path))
    clone.commit(a="公告")
    clone.commit(b=f"付{FIRST}")
    clone.commit(c=f"付{SECOND}")
    clone.git("remote", "add", "origin", "../host.git")
    clone.git("push", "--quiet", "--set-upstream", "origin", "main")
    return clone


def test_a_purge_fails_until_the_host_has_dropped_the_old_commits(county: Repo, host: Repo):
    tip, leaked = county.git("rev-list", "-2", "HEAD").split()

    done = purge(county.root, "--push")
    repeated = purge(county.root, "--push")
    forget(host)
    finished = purge(county.root, "--push")

    assert [run.returncode for run in (done, repeated, finished)] == [1, 1, 0], finished.stderr
    (id_list,) = county.root.parent.glob("cunwu-purge-*.txt")
    assert id_list.read_text("ascii").splitlines() == [f"{leaked} first-changed", tip]
    for expected in (SERVED, id_list.name, "GitHub", "GitLab", "Gitea", "git gc --prune=now"):
        assert expected in done.stderr
        assert expected in repeated.stderr
    assert leaked not in object_ids(county)


def test_a_host_that_will_not_answer_proves_nothing_but_a_county_s_server_answers(county: Repo, host: Repo):
    purge(county.root, "--push")
    forget(host)
    # As over plain SSH, the host is not told that the client speaks version 2 of the protocol.
    county.git("config", "remote.origin.uploadpack", "env -u GIT_PROTOCOL git-upload-pack")

    refused = purge(county.root, "--push")
    make_repository(host.root, {})
    answered = purge(county.root, "--push")

    assert refused.returncode == 1
    assert UNCHECKED in refused.stderr
    assert answered.returncode == 0, answered.stderr


def test_the_ids_are_not_written_into_a_repository_around_the_purged_one(tmp_path: Path):
    outer = Repo(tmp_path / "outer")
    inner = Repo(outer.root / "inner")
    allow(inner.root / "site_config/allowed_signers", "admin", make_key(outer.root))
    inner.commit(a=FIRST)

    assert purge(inner.root).returncode == 0
    assert [path.parent for path in tmp_path.rglob("cunwu-purge-*")] == [tmp_path]


def test_an_earlier_record_with_ids_is_kept_and_reported_until_the_host_drops_them(county: Repo, host: Repo):
    old_tip = county.git("rev-parse", "HEAD")
    purge(county.root)
    (path,) = county.root.glob("purges/*.json")
    record = read_purge_record(path)
    county.git("reset", "--quiet", "--hard", "HEAD^")
    new_tip = county.git("rev-parse", "HEAD")
    signer = find_signer(county.root, county.root.parent / "key", county.root / "site_config/allowed_signers")
    write_record(county.root, replace(record, commits={old_tip: new_tip}, has_digests=False), signer)
    earlier = path.read_bytes()
    county.commit(f"登记\n\nSource: {old_tip}")
    county.git("push", "--quiet", "--force")

    asked = purge(county.root, "--push")
    second = purge(county.root, "--push", value=SECOND)
    forget(host)
    finished = purge(county.root, "--push", value=SECOND)

    assert json.loads(earlier)["format"] == "cunwu-purge/1"
    assert asked.returncode == 1
    assert SERVED in asked.stderr
    assert second.returncode == 1
    assert f"：purges/{path.name}" in second.stdout
    assert finished.returncode == 0, finished.stderr
    assert path.read_bytes() == earlier
    assert f"Source: {county.git('rev-parse', 'HEAD~2')}" in county.git("log", "-1", "--format=%B", "HEAD^")


def publish_by_pipeline(county: HookedServer) -> None:
    """Publish from a new clone as a pipeline does, and put the site on a branch as well."""
    for folder in (county.work, county.www):
        shutil.rmtree(folder, ignore_errors=True)
    county.git("clone", "--quiet", "--no-local", str(county.store), str(county.work))
    county.send_lists()
    with patch.dict(os.environ, CI="1", CUNWU_STAGED="1"):
        done = county.on_server("deploy", county.www)
    assert done.returncode == 0, done.stdout + done.stderr
    site = county.www / "current"
    copy_to_branch(
        county.work, site, lambda _known: files_below(site), "gh-pages", "origin", "网站", forgets=False
    )


def test_two_purges_after_a_pipeline_leave_no_replaced_id_in_public(tmp_path: Path):
    county = HookedServer(tmp_path)
    county.make_small()
    clone = Repo(county.root)
    host = Repo(county.store, bare=True)
    county.edit(LEDGER, "修剪竹林", f"{FIRST}、{SECOND}修剪竹林")
    leaked = clone.commit()
    blob = clone.git("rev-parse", f"HEAD:{LEDGER}")
    clone.write("notes.md", f"见提交 {leaked[:12]}，文件 {blob}\n")
    clone.commit(f"补记{leaked[:7]}")
    clone.write("trial.md", "1")
    clone.git("revert", "--no-edit", clone.commit("试"))
    clone.git("tag", "--annotate", "--message", f"到 {leaked} 为止", "audited")
    clone.git("remote", "add", "origin", host.root)
    clone.git("push", "--quiet", "--tags", "--set-upstream", "origin", "main")
    publish_by_pipeline(county)

    for value in (FIRST, SECOND):
        done = purge(county.root, "--push", "--reason", f"{clone.git('rev-parse', 'HEAD')} 误写", value=value)
        assert done.returncode == 1, done.stdout + done.stderr
        assert SERVED in done.stderr, done.stdout + done.stderr
        publish_by_pipeline(county)

    reader = fresh_clone(host, tmp_path / "reader.git")
    replaced = object_ids(host) - object_ids(reader)
    site = b"\n".join(path.read_bytes() for path in (county.www / "current").rglob("*") if path.is_file())
    assert leaked in replaced
    assert reader.git("branch", "--list", "gh-pages")
    assert cited(replaced, reader.stored() + site) == set()
    sources = re.findall("^Source: (.*)", reader.git("log", "--format=%B", "main"), re.MULTILINE)
    assert len(sources) == 3
    assert set(sources) <= object_ids(reader)
    county.verify()
    forget(host)
    assert purge(county.root, "--push", value=SECOND).returncode == 0
    assert len(list(county.root.glob("purges/*.json"))) == 2
