"""Backs up and restores the lists of persons that wait for review, without the history below them.

Each is a branch of one commit in the lists' repository.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path

from generator.core.git.remote.remote_sync import refs_below, refs_holding
from generator.core.git.run_git import git_output, git_text, run_git
from generator.core.system.atomic_write import write_unflushed

_BRANCHES = "refs/heads/desk/"
_INDEX = "branches.json"
_KEPT_HEADERS = ("author ", "committer ")


def save_waiting(lists: Path, tip: str, folder: Path) -> int:
    """Put what waits in the repository ``lists`` into ``folder``, and return the number of submissions."""
    merged = refs_holding(lists, tip, _BRANCHES)
    branches = {}
    for ref, commit in refs_below(lists, _BRANCHES).items():
        if ref in merged:
            continue
        options = ("-r", "-z", "--no-commit-id", "--no-renames")
        fields = git_text(lists, "diff-tree", *options, commit).split("\0")
        # Git prints ":mode mode old-id new-id status", and then the path. An id of zeros means that there is
        # no such file.
        files = {path: change.split()[2:4] for change, path in zip(fields[::2], fields[1::2], strict=False)}
        for _before, blob in files.values():
            if blob.strip("0"):
                write_unflushed(folder / blob, run_git(lists, "cat-file", "blob", blob))
        head, _blank, message = (
            run_git(lists, "cat-file", "commit", commit).decode("latin-1").partition("\n\n")
        )
        people = "".join(f"{line}\n" for line in head.split("\n") if line.startswith(_KEPT_HEADERS))
        branches[ref] = {"files": files, "text": f"{people}\n{message}"}
    if branches:
        write_unflushed(folder / _INDEX, json.dumps(branches).encode())
    return len(branches)


def restore_waiting(lists: Path, repository: Path, folder: Path) -> Iterator[str]:
    """Put back the lists whose submission still waits in ``repository``.


    Yields the paths of the lists that are left out, because the list that they would replace has changed.
    """
    branches = json.loads((folder / _INDEX).read_bytes()) if (folder / _INDEX).is_file() else {}
    for ref in sorted((branches.keys() & refs_below(repository).keys()) - refs_below(lists).keys()):
        files = branches[ref]["files"]
        if not all(_is_unchanged(lists, path, before) for path, (before, _blob) in files.items()):
            yield from files
            continue
        index = {"GIT_INDEX_FILE": str(folder / "index")}
        run_git(lists, "read-tree", "HEAD", extra=index)
        for path, (_before, blob) in files.items():
            if blob.strip("0"):
                run_git(lists, "hash-object", "-w", "--no-filters", str(folder / blob))
            entry = f"{'100644' if blob.strip('0') else '0'} {blob}\t{path}\0"
            run_git(lists, "update-index", "-z", "--index-info", content=entry.encode(), extra=index)
        tree = git_text(lists, "write-tree", extra=index)
        parent = git_text(lists, "rev-parse", "HEAD")
        text = f"tree {tree}\nparent {parent}\n{branches[ref]['text']}".encode("latin-1")
        commit = git_text(lists, "hash-object", "-w", "-t", "commit", "--stdin", content=text)
        run_git(lists, "update-ref", ref, commit)


def _is_unchanged(lists: Path, path: str, before: str) -> bool:
    present = git_output(lists, "rev-parse", "--verify", "--quiet", f"HEAD:{path}")
    return (present or "0" * len(before)) == before
