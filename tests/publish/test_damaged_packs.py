"""Damaged packs: where git cannot read its own files every verb says so, and nothing is put out."""

from __future__ import annotations

import zlib
from collections.abc import Callable
from pathlib import Path

import pytest

from generator.core.git.queries import read_head_state
from generator.core.git.repository_health import head_commit
from generator.core.values.finding import SetupError
from generator.core.values.publication_log import NAME as LOG
from tests.support.cli import cunwu
from tests.support.copies import copy_whole
from tests.support.git.repositories import Repo

pytestmark = pytest.mark.slow

PACK, INDEX = "objects/pack/pack-*.pack", "objects/pack/pack-*.idx"
MANY = "objects/pack/multi-pack-index"


def packed(repo: Repo) -> None:
    """Put all of a repository into one pack, with all that git keeps beside one."""
    for words in (
        "gc --quiet",
        "commit-graph write --reachable",
        "multi-pack-index write",
        "pack-refs --all",
    ):
        repo.git(*words.split())


def only(repo: Repo, pattern: str) -> Path:
    (path,) = (repo.root / ".git").glob(pattern)
    path.chmod(0o644)
    return path


def cut(repo: Repo, pattern: str) -> None:
    path = only(repo, pattern)
    path.write_bytes(path.read_bytes()[: path.stat().st_size // 2])


def flipped(repo: Repo, pattern: str, place: int = 4) -> None:
    path = only(repo, pattern)
    content = bytearray(path.read_bytes())
    content[place] ^= 0xFF
    path.write_bytes(content)


def damage_object(repo: Repo, name: str) -> None:
    """Flip a byte in the middle of what the pack holds of one object."""
    digest = repo.git("rev-parse", name)
    listed = repo.git("verify-pack", "-v", str(only(repo, INDEX))).splitlines()
    _digest, _kind, _size, length, start, *_more = next(e for e in listed if e.startswith(digest)).split()
    flipped(repo, PACK, int(start) + int(length) // 2)


@pytest.mark.parametrize(
    ("damage", "pattern"), [(cut, PACK), (flipped, MANY), (flipped, "index"), (damage_object, "HEAD")]
)
def test_a_damaged_repository_stops_a_publication(
    once_published: Path, tmp_path: Path, damage: Callable[[Repo, str], None], pattern: str
):
    repo = Repo(copy_whole(once_published, tmp_path) / "county")
    served, log = (tmp_path / "www/current").resolve(), (repo.root / LOG).read_bytes()
    packed(repo)
    damage(repo, pattern)

    done = cunwu("publish", tmp_path / "www", "--root", repo.root)

    assert done.returncode == 3, done.stderr
    assert (tmp_path / "www/current").resolve() == served
    assert (repo.root / LOG).read_bytes() == log


def test_a_repository_without_commits_and_a_folder_without_one_are_no_damage(tmp_path: Path):
    (tmp_path / "plain").mkdir()
    fresh = Repo(tmp_path / "fresh")
    fresh.write("a.csv", "a\n")
    fresh.git("add", "a.csv")

    assert head_commit(tmp_path / "plain") == ""
    assert head_commit(fresh.root) == ""


def test_a_branch_without_commits_beside_a_history_is_reported(tmp_path: Path):
    repo = Repo(tmp_path / "county")
    repo.commit("起点")
    repo.git("update-ref", "-d", "refs/heads/main")

    with pytest.raises(SetupError, match="HEAD 指向的分支没有了"):
        head_commit(repo.root)


def test_a_commit_that_does_not_match_its_hash_is_refused(tmp_path: Path):
    repo = Repo(tmp_path / "county")
    repo.commit("起点")
    digest = repo.git("rev-parse", "HEAD")
    path = repo.root / ".git/objects" / digest[:2] / digest[2:]
    path.chmod(0o644)
    path.write_bytes(
        zlib.compress(zlib.decompress(path.read_bytes()).replace("起点".encode(), "终点".encode()))
    )

    with pytest.raises(SetupError, match=f"版本历史有损坏的文件（{digest}）"):
        read_head_state(repo.root)
