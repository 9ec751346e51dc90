"""Finds who pushed or signed each commit, since a commit's author name can be forged."""

from __future__ import annotations

import json
import re
import tempfile
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from generator.core.git.run_git import git_lines, git_output, try_git
from generator.core.system.shown_names import mask_digits

# In the server's repository: "old new account" for each push, written by its hook.
PUSHES = "cunwu-pushes"
UNKNOWN = "?"
KEY = "key:"
_ALLOWED = "site_config/allowed_signers"
_COMMIT = re.compile("[0-9a-f]{40,64}")
_LONGEST_NAME = 40
_LAST_BYTES = 1 << 20


class Push(NamedTuple):
    """One push of ``account``, which moved a branch from the commit ``old`` to ``new``."""

    old: str
    new: str
    account: str


def known_pushes(root: Path, environment: Mapping[str, str]) -> list[Push]:
    """Return the pushes that the county's server recorded, or else the push that started this pipeline."""
    origin = git_output(root, "config", "remote.origin.url")
    with suppress(OSError), (root / (origin or ".git") / PUSHES).open("rb") as notes:
        notes.seek(max(0, notes.seek(0, 2) - _LAST_BYTES))
        lines = (line.split(" ", 2) for line in notes.read().decode("utf-8", "replace").split("\n"))
        return [Push(*words) for words in lines if len(words) == 3]
    return list(_push_at_host(environment))


def _push_at_host(environment: Mapping[str, str]) -> Iterator[Push]:
    """Yield the push that started a pipeline. A scheduled or manual pipeline has none."""
    if environment.get("CI_PIPELINE_SOURCE") == "push":
        names = ("CI_COMMIT_BEFORE_SHA", "CI_COMMIT_SHA", "GITLAB_USER_LOGIN")
        yield Push(*(environment.get(name, "") for name in names))
    elif environment.get("GITHUB_EVENT_NAME") == "push":
        # Gitea and Forgejo set the same variables.
        with suppress(OSError, ValueError, KeyError, TypeError):
            event = json.loads(Path(environment["GITHUB_EVENT_PATH"]).read_bytes())
            yield Push(str(event["before"]), str(event["after"]), environment["GITHUB_ACTOR"])


def authors_by_path(root: Path, old: str, new: str, pushes: Sequence[Push]) -> dict[str, set[str]]:
    """Return who changed each file below ``root`` after the commit ``old`` and up to ``new``.

    An author is "account:name", "key:name" or UNKNOWN. Keys count as they were allowed at ``old``, so that
    nobody can add a key and use it at once, and only if they signed every commit that changed the file.
    """
    if old == new or not (_COMMIT.fullmatch(old) and _COMMIT.fullmatch(new)):
        return {}
    commits = list(_commits(root, old, new))
    accounts: dict[str, str] = {}
    in_range = {commit for commit, _signer, _paths in commits}
    for push in pushes:
        is_named = push.new in in_range and push.account and _COMMIT.fullmatch(push.old)
        span = f"{push.old}...{push.new}"
        sides = git_lines(root, "rev-list", "--left-right", span, "--") if is_named else ()
        # A push that replaces commits is a purge, and its pusher did not write the rewritten commits.
        # Git marks a commit that the push added with ">", and one that it dropped with "<".
        if all(line.startswith(">") for line in sides):
            accounts = {line[1:]: push.account for line in sides} | accounts
    authors: dict[str, list[set[str]]] = {}
    for commit, signer, paths in commits:
        proofs = {"key": signer, "account": accounts.get(commit, "")}
        known = {f"{kind}:{logged_name(name)}" for kind, name in proofs.items() if name}
        for path in paths:
            authors.setdefault(path, []).append(known)
    return {path: joint_authors(path_authors) for path, path_authors in authors.items()}


def joint_authors(parts: Iterable[Collection[str]]) -> set[str]:
    """Return the authors of a change, given those of each step; a key counts only if it signed all."""
    author_sets = list(parts)
    keys = {name for authors in author_sets for name in authors if name.startswith(KEY)}
    partial = {key for key in keys if not all(key in authors for authors in author_sets)}
    names: set[str] = set()
    for authors in author_sets:
        proved = set(authors) - partial
        names |= proved or {UNKNOWN}
    return names


def _commits(root: Path, old: str, new: str) -> Iterator[tuple[str, str, list[str]]]:
    """Yield each commit's id, its allowed signer or "", and its files. A merge has those that it edited."""
    signers = git_output(root, "cat-file", "blob", f"{old}:./{_ALLOWED}")
    with tempfile.TemporaryDirectory() as folder:
        allowed = Path(folder, "allowed")
        allowed.write_text(f"{signers or ''}\n", "utf-8")
        form = "--format=%x01%H %P%x02%G? %GS" if signers else "--format=%x01%H %P%x02N "
        options = ("-z", "--name-only", "--no-renames", "--relative", "--diff-merges=combined", form)
        setting = ("-c", f"gpg.ssh.allowedSignersFile={allowed}")
        log = try_git(root, *setting, "log", *options, f"{old}..{new}", "--").stdout
    for block in log.decode("utf-8", "surrogateescape").split("\1")[1:]:
        head, *paths = block.split("\0")
        ids, _separator, signature = head.partition("\2")
        if _COMMIT.match(ids) and signature:
            commit, *parents = ids.split()
            verdict, _space, signer = signature.partition(" ")
            names = {path.removeprefix("\n") for path in paths} | _overruled(root, commit, parents)
            # "G" is git's verdict for a good signature by an allowed key.
            yield commit, signer if verdict == "G" else "", sorted(names - {""})


def _overruled(root: Path, commit: str, parents: Sequence[str]) -> set[str]:
    """Return the files in which a merge does not keep what one of its sides had changed."""
    if len(parents) < 2:
        return set()
    base = git_output(root, "merge-base", "--octopus", *parents)
    files: set[str] = set()
    for parent in parents:
        changed = _differing(root, parent, commit)
        files |= changed & _differing(root, base, parent) if base else changed
    return files


def _differing(root: Path, old: str, new: str) -> set[str]:
    options = ("-z", "--name-only", "--no-renames", "--relative")
    listed = try_git(root, "diff", *options, old, new, "--").stdout
    return set(listed.decode("utf-8", "surrogateescape").split("\0"))


def logged_name(name: str) -> str:
    """Return a name as one word, without a host or a long number: the log is public and permanent."""
    return re.sub(r"[^\w.*-]+", "_", mask_digits(name.partition("@")[0] or name))[:_LONGEST_NAME]
