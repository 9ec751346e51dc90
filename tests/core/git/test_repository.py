"""Committing: commits made beside the working tree hold the very bytes, and refs move all at once."""

from __future__ import annotations

from datetime import UTC, datetime
from pathlib import Path

import pytest

from generator.core.git.commit_messages import list_notes, list_ref_commits
from generator.core.git.locked_keys import VARIABLE, UnlockedKey
from generator.core.git.repository import Blob, CommitAuthor, GitRefusedError, Repository
from generator.core.values.finding import SetupError
from tests.support.git.repositories import Repo

MAKER = CommitAuthor("报账员", datetime(2026, 10, 20, 1, 0, tzinfo=UTC))
CHINESE = "目录 一/表 格.csv"


@pytest.fixture
def repo(tmp_path: Path) -> Repo:
    repo = Repo(tmp_path / "县 一")
    repo.commit(a="1\n", 目录__b="2\n")
    return repo


@pytest.fixture
def repository(repo: Repo) -> Repository:
    return Repository(repo.root)


def test_a_commit_holds_what_stood_before_and_the_new_bytes_as_they_are(repo: Repo, repository: Repository):
    repo.git("config", "core.autocrlf", "true")
    head = repository.tip("HEAD")

    files = {CHINESE: b"x\r\ny\n", "a.csv": None}
    commit = repository.commit(head, files, "题目\n\n正文: 一\n", MAKER, parents=(head,))

    assert repository.read([f"{commit}:{CHINESE}", f"{commit}:a.csv", f"{commit}:目录/b.csv"]) == [
        b"x\r\ny\n",
        None,
        b"2\n",
    ]
    assert repo.git("rev-parse", "HEAD") == head
    assert repo.git("status", "--porcelain") == ""
    blob = repository.changes(head, commit)[CHINESE]
    assert isinstance(blob, Blob)
    assert blob.is_plain
    (note,) = list_notes(repo.root, "-n", "1", commit)
    assert (note.author, note.text, note.parents) == ("报账员", "题目\n\n正文: 一\n", (head,))
    assert note.moment == MAKER.moment


def test_a_commit_may_be_made_of_what_git_holds_already(repository: Repository):
    head = repository.tip("HEAD")
    (oid,) = repository.blobs([f"{head}:a.csv"])

    commit = repository.commit(head, {"c.csv": Blob(oid)}, "x", MAKER, parents=(head,))

    assert repository.read([f"{commit}:c.csv"]) == [b"1\n"]
    assert repository.blobs([f"{commit}:c.csv", f"{commit}:none"]) == [oid, ""]


def test_refs_move_together_or_not_at_all(repo: Repo, repository: Repository):
    head = repository.tip("HEAD")
    commit = repository.commit(head, {}, "x", MAKER, parents=(head,))

    assert not repository.move([("refs/heads/main", commit, head), ("refs/heads/x", commit, commit)], "x")
    assert repo.git("rev-parse", "main") == head
    assert repository.move([("refs/heads/main", commit, head), ("refs/heads/x", commit, "")], "x")
    assert not repository.move([("refs/heads/x", commit, "")], "x")
    assert repository.move([("refs/heads/x", "", commit)], "x")
    assert repo.git("rev-parse", "main") == commit


def test_the_folder_follows_for_the_given_files_alone(repo: Repo, repository: Repository):
    head = repository.tip("HEAD")
    repo.write("own.txt", "mine")
    repo.write("目录/b.csv", "mine too")
    commit = repository.commit(head, {CHINESE: b"new\n", "a.csv": None}, "x", MAKER, parents=(head,))
    repository.move([("refs/heads/main", commit, head)], "x")

    repository.follow([CHINESE, "a.csv"], head)

    assert (repo.root / CHINESE).read_bytes() == b"new\n"
    assert not (repo.root / "a.csv").exists()
    assert (repo.root / "目录/b.csv").read_text() == "mine too"
    assert repository.dirty_paths([CHINESE, "a.csv"]) == []
    assert repository.dirty_paths(["目录/b.csv", "own.txt"]) == ["own.txt", "目录/b.csv"]


def test_a_name_with_a_pattern_in_it_means_itself(repo: Repo, repository: Repository):
    repo.write("*.csv", "star")

    assert repository.dirty_paths(["*.csv"]) == ["*.csv"]
    repo.write("a.csv", "changed")
    assert repository.dirty_paths(["*.csv"]) == ["*.csv"]


def test_refs_are_listed_with_what_their_commits_say(repo: Repo, repository: Repository):
    head = repository.tip("HEAD")
    repo.git("branch", "desk/一")

    (note,) = list_ref_commits(repo.root, "refs/heads/desk/")

    assert (note.ref, note.commit, note.text.strip()) == ("refs/heads/desk/一", head, "记录")


def test_an_unknown_commit_is_a_broken_set_up(repository: Repository):
    assert repository.find("nowhere") is None
    with pytest.raises(SetupError, match="没有提交"):
        repository.tip("nowhere")


def test_a_branch_that_another_program_moves_packs_or_deletes_is_seen_at_once(tmp_path: Path):
    repo = Repo(tmp_path / "own")
    first, repository = repo.commit(), Repository(repo.root)

    def seen() -> tuple[str, str | None, str | None]:
        return repository.branch(), repository.find("HEAD"), repository.find("refs/heads/main")

    assert seen() == seen() == ("refs/heads/main", first, first)
    second = repo.commit()
    assert seen() == ("refs/heads/main", second, second)
    repo.git("checkout", "--quiet", "-b", "other", first)
    repo.git("pack-refs", "--all")
    assert seen() == ("refs/heads/other", first, second)
    repo.git("branch", "-D", "main")
    assert seen() == ("refs/heads/other", first, None)


def test_a_damaged_key_refuses_the_commit_and_says_what_to_do(repository: Repository, tmp_path: Path):
    path = tmp_path / "key"
    path.write_bytes(b"not a key\n")
    head = repository.tip("HEAD")

    with pytest.raises(GitRefusedError, match="重新登记"):
        repository.commit(head, {}, "x", MAKER, parents=(head,), key=UnlockedKey(path, {VARIABLE: "口令"}))
