"""Commits a published folder to a branch of its own, using git's plumbing."""

from __future__ import annotations

import re
from collections.abc import Callable, Container, Iterable, Mapping
from dataclasses import dataclass
from itertools import groupby
from pathlib import Path

from generator.core.git.init_repository import author_options
from generator.core.git.remote.branch_ownership import NO_JEKYLL, require_usable_branch, with_other_files
from generator.core.git.remote.watched_transfer import http_timeout_options, run_transfer
from generator.core.git.run_git import git_lines, git_output, git_text, require_readable, try_git
from generator.core.language import _
from generator.core.system.run_program import run_program
from generator.core.values.finding import SetupError
from generator.core.values.publication_log import ERASURES
from generator.core.values.publication_log import NAME as LOG

_BRANCH = re.compile(r"[A-Za-z0-9][A-Za-z0-9._/-]{0,99}")
# The next publication waits for this one, so a remote that hangs is given up.
_PROBE_SECONDS = 30
_SILENT_SECONDS = 120


@dataclass(frozen=True, slots=True)
class BranchCopy:
    """The new commit on the branch, and the number of files that it changes.

    ``folders`` holds the tree id of each folder, by path.
    """

    commit: str
    changed: int
    folders: Mapping[str, str]


def copy_to_branch(
    root: Path,
    folder: Path,
    files: Callable[[Container[str]], Iterable[str]],
    branch: str,
    remote: str,
    message: str,
    *,
    known: Mapping[str, str] | None = None,
    forgets: bool,
) -> BranchCopy:
    """Put the files of ``folder`` on ``branch`` of ``remote`` ("" for this repository) in one commit.

    ``known`` holds the tree ids of unchanged folders, by path. If the branch has the same tree
    there, and it is complete, the folder is not read; ``files`` lists the files outside such
    folders. Each publication adds a commit. With ``forgets`` the new commit replaces the branch's
    history, provided that the remote has not moved meanwhile; so does the first commit after a purge.
    Files that others added to the branch stay. The working tree and the index are not touched.
    Raises SetupError if git or the remote refuses.
    """
    ref = f"refs/heads/{branch}"
    if not _BRANCH.fullmatch(branch) or git_output(root, "check-ref-format", ref) is None:
        raise SetupError(_("The branch name “{branch}” cannot be used").format(branch=branch))
    if git_output(root, "symbolic-ref", "--quiet", "HEAD") == ref:
        raise SetupError(
            _("“{branch}” is the records branch; use a different branch for the site").format(branch=branch)
        )
    before = branch_head(root, branch, remote)
    if before and git_output(root, "cat-file", "-e", f"{before}:site_config/county.yaml") is not None:
        raise SetupError(_("“{branch}” contains the records, not a site").format(branch=branch))
    if before:
        require_usable_branch(root, branch, before)
        forgets = forgets or _is_purged_since(root, before, folder)
    same = complete_trees(root, before, known) if before and known else {}
    blobs = hash_files(root, folder, files(same))
    blobs[NO_JEKYLL] = git_text(root, "hash-object", "-w", "--stdin")
    folders = write_trees(root, blobs, same)
    tree = with_other_files(root, folders[""], before) if before else folders[""]
    if before and git_output(root, "log", "-1", "--format=%T %s", before) == f"{tree} {message}":
        # The branch has this publication already.
        has_history = bool(git_output(root, "rev-parse", f"{before}^@"))
        if not (forgets and has_history):
            return BranchCopy(before, 0, folders)
    output = git_output(root, "diff-tree", "-r", "--name-only", before, tree) if before else None
    changed = len(output.split("\n")) if output else 0
    if not before:
        changed = len((git_output(root, "ls-tree", "-r", "--name-only", tree) or "").split("\n"))
    parents = ("-p", before) if before and not forgets else ()
    author = author_options(root, _("Publishing"))
    commit_tree = ("commit-tree", tree, *parents, "-F", "-")
    commit = git_text(root, *author, *commit_tree, content=message.encode())
    if remote:
        lease = (f"--force-with-lease={ref}:{before}",) if forgets else ()
        _transfer(root, "push", *lease, "--", remote, f"{commit}:{ref}")
    else:
        # An empty old value means that the branch must not exist yet.
        git_text(root, "update-ref", ref, commit, before)
    return BranchCopy(commit, changed, folders)


def _is_purged_since(root: Path, commit: str, folder: Path) -> bool:
    """Return whether the log of the site in ``folder`` names an erasure that the log of ``commit`` lacks."""
    count = _count_erasures((folder / LOG).read_bytes()) if (folder / LOG).is_file() else 0
    return count > 0 and count > _count_erasures(try_git(root, "cat-file", "blob", f"{commit}:{LOG}").stdout)


def _count_erasures(log: bytes) -> int:
    return sum(log.count(f'"kind":"{kind}"'.encode()) for kind in ERASURES)


def has_held(root: Path, tip: str, text: str, patterns: Iterable[str]) -> bool:
    """Return whether a file that matches ``patterns`` has ``text`` in a branch's first or last commit."""
    first = git_lines(root, "rev-list", "--max-parents=0", tip)
    paths = (f":(top){pattern}" for pattern in patterns)
    grep = ("grep", "--quiet", "--fixed-strings", "-e", text)
    return try_git(root, *grep, tip, *first, "--", *paths).returncode == 0


def is_remote_readable(root: Path, remote: str, variables: Mapping[str, str]) -> bool:
    """Return whether ``remote`` answers in time, given these environment ``variables``."""
    command = ["git", "ls-remote", "--", remote, "HEAD"]
    try:
        return not run_program(command, folder=root, extra=variables, seconds=_PROBE_SECONDS).returncode
    except TimeoutError:
        return False


def branch_head(root: Path, branch: str, remote: str) -> str:
    """Fetch the branch and return its tip, or "" if it does not exist; raises SetupError."""
    ref = f"refs/heads/{branch}"
    if not remote:
        return git_output(root, "rev-parse", "--verify", "--quiet", ref) or ""
    options = http_timeout_options(_SILENT_SECONDS)
    try:
        listing = try_git(root, *options, "ls-remote", "--", remote, ref, seconds=_PROBE_SECONDS)
    except TimeoutError:
        raise _no_answer(_PROBE_SECONDS) from None
    if listing.returncode:
        require_readable(listing.stderr)
        raise SetupError(
            _("Cannot connect to the remote “{remote}”, or access was denied").format(remote=remote)
        )
    tip = listing.stdout.partition(b"\t")[0].decode()
    if tip:
        _transfer(root, "fetch", "--no-write-fetch-head", "--", remote, tip)
    return tip


def _transfer(root: Path, verb: str, *arguments: str) -> None:
    try:
        run_transfer(root, verb, *arguments, silent_seconds=_SILENT_SECONDS)
    except TimeoutError:
        raise _no_answer(_SILENT_SECONDS) from None


def _no_answer(seconds: int) -> SetupError:
    return SetupError(_("The remote did not respond within {seconds} seconds").format(seconds=seconds))


def hash_files(root: Path, folder: Path, paths: Iterable[str]) -> dict[str, str]:
    """Store files of ``folder`` in the repository at ``root``, and return their blob ids by path.

    Files are stored byte for byte, ignoring the repository's attributes. Raises SetupError.
    """
    relative_paths = list(paths)
    places = "".join(f"{folder.resolve() / path}\n" for path in relative_paths).encode()
    object_ids = git_text(root, "hash-object", "-w", "--no-filters", "--stdin-paths", content=places).split()
    return dict(zip(relative_paths, object_ids, strict=True))


def write_trees(root: Path, files: Mapping[str, str], folders: Mapping[str, str]) -> dict[str, str]:
    """Write the trees above ``files`` and ``folders`` (object ids by path) into the repository.

    Returns the tree id of each folder by path, with "" for the top. Raises SetupError.
    """
    entries: dict[str, list[str]] = {"": []}
    for path in (*files, *folders):
        while path := path.rpartition("/")[0]:
            entries.setdefault(path, [])
    for path, object_id in files.items():
        entries[_parent(path)].append(_tree_entry("100644 blob", object_id, path))
    for path, object_id in folders.items():
        entries[_parent(path)].append(_tree_entry("040000 tree", object_id, path))
    tree_ids = dict(folders)
    # A tree's id depends on its entries, so the deepest trees come first.
    for _depth, level in groupby(sorted(entries, key=_depth_of, reverse=True), key=_depth_of):
        paths = list(level)
        content = "".join(f"{''.join(entries[path])}\0" for path in paths).encode()
        new_ids = git_text(root, "mktree", "-z", "--batch", content=content).split()
        for path, object_id in zip(paths, new_ids, strict=True):
            tree_ids[path] = object_id
            if path:
                entries[_parent(path)].append(_tree_entry("040000 tree", object_id, path))
    return tree_ids


def complete_trees(root: Path, commit: str, expected: Mapping[str, str]) -> dict[str, str]:
    """Return the entries of ``expected`` (tree ids by path) that ``commit`` has at the same path.

    The result is empty if the repository lacks any object below one of them.
    """
    queries = "".join(f"{commit}:{path}\n" for path in expected).encode()
    answers = try_git(root, "cat-file", "--batch-check", content=queries).stdout.decode().splitlines()
    matching = {
        path: object_id
        for (path, object_id), line in zip(expected.items(), answers, strict=False)
        if line.startswith(f"{object_id} tree ")
    }
    object_ids = "".join(f"{object_id}\n" for object_id in matching.values()).encode()
    walked = try_git(root, "rev-list", "--objects", "--quiet", "--stdin", content=object_ids)
    return matching if matching and not walked.returncode else {}


def _parent(path: str) -> str:
    return path.rpartition("/")[0]


def _depth_of(path: str) -> int:
    return path.count("/") + bool(path)


def _tree_entry(kind: str, object_id: str, path: str) -> str:
    return f"{kind} {object_id}\t{path.rpartition('/')[2]}\0"
