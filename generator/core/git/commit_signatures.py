"""Signs commits with an SSH key as git does, and finds who signed one; ed25519 needs no ssh-keygen."""

from __future__ import annotations

import re
import tempfile
from pathlib import Path

from generator.core.git.locked_keys import UnlockedKey
from generator.core.git.run_git import git_output, git_text, run_git, try_git
from generator.core.git.sshsig import sign, signing_key

_NAMESPACE = "git"
# A commit's signature header: its name, and its value with the indented lines that continue it.
_SIGNATURE = re.compile(rb"^(gpgsig\S*) ?(.*\n(?: .*\n)*)", re.MULTILINE)
# A line of allowed_signers without patterns, dates or a certificate authority.
_PLAIN_LINE = re.compile(
    r'([\w.@-]+) +(?:namespaces="([\w,-]+)" +)?ssh-ed25519 +(\S+)(?: .*)?\r?', flags=re.ASCII
)
_GOOD_SIGNATURE = 'Good "git" signature for '
_SHA1_TREE_LINE = len("tree ") + 40


def signed_commit(repo_root: Path, commit: str, key: UnlockedKey) -> str:
    """Return a copy of the unsigned ``commit`` that ``key`` signs.

    Raises WrongPassphraseError and DamagedKeyError.
    """
    content = run_git(repo_root, "cat-file", "commit", commit)
    head, _blank, message = content.partition(b"\n\n")
    signature = sign(key, content, _NAMESPACE).removesuffix(b"\n").replace(b"\n", b"\n ")
    signed = b"%s\n%s %s\n\n%s" % (head, _header_of(content), signature, message)
    return git_text(repo_root, "hash-object", "-t", "commit", "-w", "--stdin", content=signed)


def signer_of(repo_root: Path, commit: str, allowed: bytes) -> str:
    """Return the name in ``allowed`` (an allowed_signers file) that signed ``commit``, or "".

    One ed25519 signature whose key has one plain line is verified here. Git and ssh-keygen verify the rest.
    """
    content = try_git(repo_root, "cat-file", "commit", commit).stdout
    head, blank, message = content.partition(b"\n\n")
    signatures = _SIGNATURE.findall(head + b"\n")
    if not signatures:
        return ""
    key = None
    if blank and [header for header, _text in signatures] == [_header_of(content)]:
        payload = _SIGNATURE.sub(b"", head + b"\n") + b"\n" + message
        key = signing_key(signatures[0][1].replace(b"\n ", b"\n"), payload, _NAMESPACE)
    if key is None:
        return _signer_by_git(repo_root, commit, allowed)
    lines = [line for line in allowed.decode("utf-8", "replace").split("\n") if key and key in line]
    if not lines:
        return ""
    plain = _PLAIN_LINE.fullmatch(lines[0]) if len(lines) == 1 else None
    if plain is None or plain[3] != key or git_output(repo_root, "config", "gpg.ssh.revocationFile"):
        return _signer_by_git(repo_root, commit, allowed)
    return plain[1] if _NAMESPACE in (plain[2] or _NAMESPACE).split(",") else ""


def _header_of(content: bytes) -> bytes:
    """Return the name of the signature's header, which depends on the repository's hash function."""
    return b"gpgsig" if content.find(b"\n") == _SHA1_TREE_LINE else b"gpgsig-sha256"


def _signer_by_git(repo_root: Path, commit: str, allowed: bytes) -> str:
    with tempfile.TemporaryDirectory(prefix="cunwu-") as folder:
        path = Path(folder) / "allowed_signers"
        path.write_bytes(allowed)
        options = ("-c", f"gpg.ssh.allowedSignersFile={path}", "-c", "gpg.ssh.program=ssh-keygen")
        result = try_git(repo_root, *options, "verify-commit", "--raw", commit)
    output = (result.stderr + result.stdout).decode("utf-8", "replace")
    verdict = next((line for line in output.split("\n") if line.startswith(_GOOD_SIGNATURE)), "")
    if result.returncode or not verdict:
        return ""
    return verdict.removeprefix(_GOOD_SIGNATURE).rpartition(" with ")[0]
