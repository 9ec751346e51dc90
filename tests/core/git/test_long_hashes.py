"""A repository whose hashes are SHA-256, as git 3.0 makes them: all that writes works there too."""

from __future__ import annotations

from datetime import UTC, date, datetime
from functools import partial
from pathlib import Path
from random import Random

import pytest

from generator.core.git.file_hashes import contents_by_path
from generator.core.git.hooks.install_hooks import install_hooks
from generator.core.git.remote.copy_to_branch import copy_to_branch
from generator.core.git.remote.remote_sync import create_bundle, holds_bundle, read_bundle
from generator.core.git.repository import CommitAuthor, Repository
from generator.core.values.manifest import manifest_of
from generator.core.values.site import File
from generator.privacy.purge.find_value import find_values
from generator.privacy.purge.purge_history import PurgeRequest, purge_history, require_rewritable
from generator.privacy.purge.value_patterns import REMOVED, ValuePatterns
from generator.privacy.scan.embedded_texts import embedded_texts
from generator.publish.storage.release_folders import files_below
from tests.support.git.repositories import Repo
from tests.support.privacy.generators import mobile

pytestmark = pytest.mark.slow

PHONE = str(mobile(Random(7)))


@pytest.fixture
def repo(tmp_path: Path) -> Repo:
    repository = Repo(tmp_path / "county", hashes="sha256")
    repository.commit("起点", a="1\n", b="2\n")
    return repository


def test_a_record_is_taken_away(repo: Repo):
    repository = Repository(repo.root)
    head = repository.tip("HEAD")

    commit = repository.commit(
        head,
        {"a.csv": None},
        "撤下",
        CommitAuthor("报账员", datetime(2026, 1, 1, tzinfo=UTC)),
        parents=(head,),
    )

    assert repository.changes(head, commit) == {"a.csv": None}
    assert repository.move([("refs/heads/main", commit, head), ("refs/heads/new", commit, "")], "x")


def test_a_site_begins_a_branch_and_goes_on_there(repo: Repo, tmp_path: Path):
    site = tmp_path / "www"
    site.mkdir()
    for text in ("1", "2"):
        (site / "index.html").write_text(text, encoding="utf-8")
        (site / "manifest.json").write_bytes(manifest_of([File("index.html", text.encode())]).content())
        copy_to_branch(repo.root, site, partial(files_below, site), "pages", "", text, forgets=False)

    assert repo.git("log", "--format=%s", "pages").split() == ["2", "1"]


def test_a_server_looks_at_what_is_pushed_and_takes_deletions(repo: Repo, tmp_path: Path):
    server = Repo(tmp_path / "server.git", bare=True, hashes="sha256")
    install_hooks(server.root, is_server=True, force=False)
    repo.git("push", "--quiet", server.root, "main", "main:draft")
    repo.git("push", "--quiet", server.root, ":draft")
    repo.commit("误传", c=f"电话\n{PHONE}\n")

    refused = repo.attempt("push", server.root, "main")

    assert refused.returncode != 0
    assert "c.csv" in refused.stderr
    assert server.git("for-each-ref", "--format=%(refname)") == "refs/heads/main"


def test_a_leak_is_purged(repo: Repo):
    repo.commit("误传", c=f"电话\n{PHONE}\n")
    patterns = ValuePatterns.of([PHONE])
    require_rewritable(repo.root, patterns)
    matches = find_values(repo.root, patterns, (), embedded_texts)

    done = purge_history(
        repo.root,
        PurgeRequest(patterns, (), "mobile", "县管理员", "误传", date(2026, 1, 2)),
        matches,
        embedded_texts,
        None,
    )

    assert done.is_clean
    assert repo.git("show", "HEAD:c.csv") == f"电话\n{REMOVED}"
    assert PHONE.encode() not in repo.stored()


def test_a_carried_bundle_is_known_again(repo: Repo, tmp_path: Path):
    bundle = tmp_path / "county.bundle"
    assert create_bundle(repo.root, bundle, ["refs/heads/main"], [])
    head = read_bundle(bundle)
    assert head is not None

    assert holds_bundle(repo.root, bundle, head, quarantine=tmp_path)
    other = Repo(tmp_path / "other", hashes="sha256")
    other.commit("别县", x="1")
    assert not holds_bundle(other.root, bundle, head, quarantine=tmp_path)


def test_every_version_is_read(repo: Repo):
    repo.commit("更正", a="3\n")

    assert [len(versions) for versions in contents_by_path(repo.root, "").values()] == [2, 1]
