"""Fetches, pushes, and creates and verifies bundles."""

from __future__ import annotations

import os
import re
import sys
import tempfile
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import NamedTuple

from generator.core.git.init_repository import hash_option
from generator.core.git.run_git import git_lines, git_output, try_git

# Signals to the pre-push hook that lists and receipts have been sent.
CARRIED = {"CUNWU_CARRIED": "1"}
MAIN = "refs/heads/main"
_TIMEOUT_SECONDS = 120.0
_HEADER_LIMIT = 4_000_000
_SIGNATURES = (b"# v2 git bundle\n", b"# v3 git bundle\n")


class PushResult(NamedTuple):
    """The result of a push."""

    has_arrived: bool
    is_behind: bool = False  # whether the remote has commits that this clone lacks
    refused: tuple[str, ...] = ()  # the refs that the remote refused
    output_lines: tuple[str, ...] = ()  # what the remote printed
    is_declined: bool = False  # whether a hook on the remote rejected the push

    @property
    def is_taken(self) -> bool:
        """Return whether the remote has taken every ref."""
        return self.has_arrived and not self.refused


class Bundle(NamedTuple):
    """A bundle's header: its refs, and the commits that it requires."""

    heads: dict[str, str]
    needs: tuple[str, ...]


def remote_of(repo_root: Path, branch: str) -> str | None:
    """Return the remote to which ``branch`` (its full name) belongs, or the only one there is, or None."""
    name = branch.removeprefix("refs/heads/")
    chosen = git_output(repo_root, "config", "--get", f"branch.{name}.remote")
    remotes = git_lines(repo_root, "remote")
    if chosen in remotes:
        return chosen
    return remotes[0] if len(remotes) == 1 else None


def push_address(top: Path) -> str:
    """Return the address to which the checked-out branch is pushed, "" where there is none."""
    remote = remote_of(top, git_output(top, "symbolic-ref", "HEAD") or "")
    if not remote:
        return ""
    return git_output(top, "remote", "get-url", "--push", "--", remote) or ""


def upstream_branch(repo_root: Path, branch: str) -> str:
    """Return the full name that ``branch`` has on its remote."""
    name = branch.removeprefix("refs/heads/")
    return git_output(repo_root, "config", "--get", f"branch.{name}.merge") or branch


def main_branch(listing: bytes) -> str:
    """Return the full name of the branch that a remote publishes, from its ``ls-remote --symref``."""
    named = re.search(r"^ref: (\S+)\tHEAD$", listing.decode("utf-8", "replace"), re.MULTILINE)
    return named[1] if named else MAIN


def fetch(repo_root: Path, source: str, refspecs: Sequence[str], *, is_trusted: bool) -> bool:
    """Return whether the refs could be fetched; from a source that is not trusted every object is checked."""
    strict = () if is_trusted else ("-c", "fetch.fsckObjects=true", "-c", "transfer.fsckObjects=true")
    prune = ("--prune",) if is_trusted else ()
    options = ("--quiet", "--no-tags", "--no-write-fetch-head", "--no-recurse-submodules", *prune)
    try:
        result = try_git(
            repo_root,
            *(*strict, "-c", "gc.auto=0", "fetch", *options, "--", source, *refspecs),
            extra=no_prompts(),
            seconds=_TIMEOUT_SECONDS,
        )
    except TimeoutError:
        return False
    return result.returncode == 0


def list_heads(repo_root: Path, remote: str) -> dict[str, str] | None:
    """Return the commit of each branch of ``remote``, by full ref name; None if it does not answer."""
    try:
        words = ("ls-remote", "--heads", "--", remote)
        result = try_git(repo_root, *words, extra=no_prompts(), seconds=_TIMEOUT_SECONDS)
    except TimeoutError:
        return None
    pairs = (line.split("\t") for line in result.stdout.decode("utf-8", "surrogateescape").splitlines())
    return None if result.returncode else {ref: commit for commit, ref in pairs}


def push(
    repo_root: Path,
    remote: str,
    refspecs: Sequence[str],
    *,
    seconds: float = _TIMEOUT_SECONDS,
    options: Sequence[str] = (),
) -> PushResult:
    """Push the refs and return the result."""
    try:
        result = try_git(
            repo_root,
            *("push", "--porcelain", "--no-follow-tags", *options, "--", remote, *refspecs),
            extra=no_prompts() | CARRIED,
            seconds=seconds,
        )
    except TimeoutError:
        return PushResult(has_arrived=False)
    lines = result.stdout.decode("utf-8", "replace").split("\n")
    statuses = [line.split("\t") for line in lines if "\t" in line]
    # Each line is a flag, the refspec and a summary. The flag "!" means that the ref was not taken.
    rejected = [fields for fields in statuses if fields[0].startswith("!")]
    refused = tuple(fields[1].rpartition(":")[2] for fields in rejected)
    is_behind = any("[rejected]" in field for fields in rejected for field in fields[2:])
    errors = result.stderr.decode("utf-8", "replace").split("\n")
    remote_lines = [line.removeprefix("remote:").strip() for line in errors if line.startswith("remote:")]
    messages = tuple(line for line in remote_lines if line)
    is_declined = any("hook declined" in field for fields in rejected for field in fields[2:])
    return PushResult(
        has_arrived=result.returncode == 0 or bool(statuses),
        is_behind=is_behind,
        refused=refused,
        output_lines=messages,
        is_declined=is_declined,
    )


def refs_below(repo_root: Path, *prefixes: str) -> dict[str, str]:
    """Return the commit of each ref below ``prefixes``, by full ref name."""
    output = git_lines(repo_root, "for-each-ref", "--format=%(objectname) %(refname)", "--", *prefixes)
    return {ref: commit for commit, _space, ref in (line.partition(" ") for line in output)}


def refs_holding(repo_root: Path, commit: str, prefix: str) -> set[str]:
    """Return the refs below ``prefix`` that are merged into ``commit``."""
    output = git_lines(repo_root, "for-each-ref", f"--merged={commit}", "--format=%(refname)", prefix)
    return set(output)


def merge_base(repo_root: Path, first: str, second: str) -> str | None:
    """Return the last commit that both histories hold, or None where they have nothing in common."""
    return git_output(repo_root, "merge-base", first, second)


def create_bundle(repo_root: Path, path: Path, refs: Iterable[str], known: Iterable[str]) -> bool:
    """Bundle ``refs`` without the history of the commits ``known``; return False if nothing is left."""
    lines = [*refs, *(f"^{commit}" for commit in known)]
    content = "".join(f"{line}\n" for line in lines).encode()
    result = try_git(repo_root, "bundle", "create", "--quiet", str(path), "--stdin", content=content)
    return result.returncode == 0


def read_bundle(path: Path) -> Bundle | None:
    """Return a bundle's header, or None if the file is not a bundle."""
    with path.open("rb") as file:
        if file.readline(64) not in _SIGNATURES:
            return None
        heads: dict[str, str] = {}
        needs: list[str] = []
        size = 0
        while (line := file.readline(4096)) not in (b"\n", b""):
            size += len(line)
            text = line.decode("utf-8", "replace").rstrip("\n")
            oid, _space, name = text.lstrip("-@").partition(" ")
            if size > _HEADER_LIMIT:
                return None
            # "-" begins a commit that the bundle requires, and "@" begins a capability.
            if text.startswith("-"):
                needs.append(oid)
            elif not text.startswith("@"):
                heads[name] = oid
    return Bundle(heads, tuple(needs))


def holds_bundle(repo_root: Path, path: Path, bundle: Bundle, *, quarantine: Path) -> bool:
    """Return whether the repository at ``repo_root`` has the commits that a bundle builds on.

    A bundle without prerequisites is unpacked in ``quarantine`` first, to keep foreign objects out.
    """
    if bundle.needs:
        return try_git(repo_root, "bundle", "verify", "--quiet", str(path)).returncode == 0
    with tempfile.TemporaryDirectory(dir=quarantine) as folder:
        if try_git(Path(folder), "init", "--quiet", "--bare", hash_option(repo_root)).returncode:
            return False
        if not fetch(Path(folder), str(path), ("+refs/*:refs/carried/*",), is_trusted=False):
            return False
        first = git_lines(Path(folder), "rev-list", "--max-parents=0", "--all")
    return any(
        git_output(repo_root, "cat-file", "-e", f"{commit}^{{commit}}") is not None for commit in first
    )


def is_attended() -> bool:
    """Return whether a person at a terminal can answer git; some pipelines have a terminal too."""
    # A hook's input comes from git, so only its error output shows the terminal.
    has_terminal = any(stream is not None and stream.isatty() for stream in (sys.stdin, sys.stderr))
    return has_terminal and not os.environ.get("CI")


def with_prompts() -> dict[str, str]:
    """Return the variables that let git ask for a password, if a person is there and allows it."""
    if not is_attended():
        return {"GIT_TERMINAL_PROMPT": "0"}
    return {"GIT_TERMINAL_PROMPT": os.environ.get("GIT_TERMINAL_PROMPT", "1")}


def no_prompts() -> dict[str, str]:
    """Return the variables that stop git and ssh from prompting."""
    variables = {"SSH_ASKPASS_REQUIRE": "never"}
    if "GIT_SSH_COMMAND" not in os.environ:
        variables["GIT_SSH_COMMAND"] = "ssh -o BatchMode=yes -o ConnectTimeout=15"
    return variables
