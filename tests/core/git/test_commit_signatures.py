"""Signatures made without ssh-keygen are the ones that stock git and OpenSSH make and accept."""

from __future__ import annotations

import shutil
import subprocess
from datetime import UTC, datetime
from pathlib import Path

import pytest

from generator.core.git.locked_keys import (
    DamagedKeyError,
    WrongPassphraseError,
    make_locked_key,
    unlock,
)
from generator.core.git.repository import CommitAuthor, Repository
from tests.support.desk.cheap_keys import cheap_keys
from tests.support.desk.clerks import git

pytestmark = pytest.mark.slow

AUTHOR = CommitAuthor("村务监督委员会", datetime(2026, 10, 20, 1, 0, tzinfo=UTC))
PASSPHRASE = "密码 很长 \"$'" * 20


def repository_in(folder: Path, hash_function: str = "sha1") -> Repository:
    git(folder, "init", "--quiet", f"--object-format={hash_function}", "county")
    git(folder / "county", "commit", "--quiet", "--allow-empty", "--message=开始")
    return Repository(folder / "county")


def new_key(path: Path) -> str:
    with cheap_keys():
        return make_locked_key(path, "a", PASSPHRASE)


def signed(repository: Repository, key: Path) -> str:
    head = repository.tip("HEAD")
    message = "题目\n\ngpgsig 不是签名\n"
    return repository.commit(head, {}, message, AUTHOR, parents=(head,), key=unlock(key, PASSPHRASE))


def keygen(*arguments: str | Path) -> str:
    return subprocess.run(["ssh-keygen", *arguments], check=True, capture_output=True, text=True).stdout


def leave_only_git(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (folder / "bin").mkdir()
    (folder / "bin" / "git").symlink_to(str(shutil.which("git")))
    monkeypatch.setenv("PATH", str(folder / "bin"))


@pytest.mark.parametrize("hash_function", ["sha1", "sha256"])
def test_stock_git_verifies_a_commit_signed_where_there_is_no_ssh_keygen(
    tmp_path, monkeypatch, hash_function
):
    repository, allowed = repository_in(tmp_path, hash_function), tmp_path / "allowed"
    with monkeypatch.context() as without:
        leave_only_git(tmp_path, without)
        allowed.write_text(f'a-1 namespaces="git" {new_key(tmp_path / "a")}\n')
        commit = signed(repository, tmp_path / "a")
        assert repository.signer_of(commit, allowed.read_bytes()) == "a-1"

    setting = ("-c", f"gpg.ssh.allowedSignersFile={allowed}")
    git(repository.repo_root, *setting, "verify-commit", commit)
    assert git(repository.repo_root, *setting, "log", "-1", "--format=%G? %GS", commit) == "G a-1\n"
    git(repository.repo_root, "fsck", "--strict")


def test_a_key_that_ssh_keygen_locked_signs_and_ssh_keygen_opens_ours(tmp_path):
    repository = repository_in(tmp_path)
    keygen("-q", "-a", "1", "-t", "ed25519", "-N", PASSPHRASE, "-f", tmp_path / "old")
    allowed = b"old " + (tmp_path / "old.pub").read_bytes()
    public = new_key(tmp_path / "new")

    assert repository.signer_of(signed(repository, tmp_path / "old"), allowed) == "old"
    assert keygen("-y", "-P", PASSPHRASE, "-f", tmp_path / "new").strip() == public


@pytest.mark.parametrize("kind", ["ed25519", "ecdsa"])
def test_a_commit_that_git_signed_tells_its_signer(tmp_path, monkeypatch, kind):
    repository = repository_in(tmp_path)
    keygen("-q", "-t", kind, "-N", "", "-f", tmp_path / "own")
    settings = ("-c", "gpg.format=ssh", "-c", f"user.signingkey={tmp_path / 'own'}")
    git(repository.repo_root, *settings, "commit", "--quiet", "--allow-empty", "-S", "--message=签")
    if kind == "ed25519":
        leave_only_git(tmp_path, monkeypatch)

    assert repository.signer_of("HEAD", b"own " + (tmp_path / "own.pub").read_bytes()) == "own"


def test_the_list_alone_says_who_signed(tmp_path):
    repository, key, other = repository_in(tmp_path), new_key(tmp_path / "a"), new_key(tmp_path / "b")
    commit = signed(repository, tmp_path / "a")
    expected = {
        "": "",
        f"b {other}\r\na {key} a comment\r\n": "a",
        f'a namespaces="cunwu-log,git" {key}': "a",
        f'a namespaces="file" {key}': "",
        f'a namespaces="g*" {key}': "a",
        f"# a {key}": "",
        f"b {other} {key}": "",
        f"a cert-authority {key}": "",
        f'a valid-before="20261101" {key}': "a",
        f'a valid-before="20261001" {key}': "",
        f'a valid-after="20261101" {key}': "",
    }

    assert {text: repository.signer_of(commit, text.encode()) for text in expected} == expected
    assert repository.signer_of("HEAD", f"a {key}".encode()) == ""


def test_a_commit_changed_after_signing_has_no_signer(tmp_path):
    repository, key = repository_in(tmp_path), new_key(tmp_path / "a")
    content = git(repository.repo_root, "cat-file", "commit", signed(repository, tmp_path / "a"))

    for old, new in (("题目", "别的"), ("村务监督委员会", "报账员"), ("U1NIU0lH", "U1NIU0lI")):
        (tmp_path / "changed").write_text(content.replace(old, new), encoding="utf-8")
        changed = git(repository.repo_root, "hash-object", "-t", "commit", "-w", str(tmp_path / "changed"))
        assert repository.signer_of(changed.strip(), f"a {key}".encode()) == ""


def test_a_wrong_passphrase_is_told_from_a_damaged_or_unlocked_key(tmp_path):
    new_key(tmp_path / "a")
    keygen("-q", "-t", "ed25519", "-N", "", "-f", tmp_path / "open")
    (tmp_path / "cut").write_bytes((tmp_path / "a").read_bytes()[:200])

    for wrong in ("", PASSPHRASE[:-1]):
        with pytest.raises(WrongPassphraseError):
            unlock(tmp_path / "a", wrong)
    for name in ("open", "cut", "missing"):
        with pytest.raises(DamagedKeyError):
            unlock(tmp_path / name, PASSPHRASE)
