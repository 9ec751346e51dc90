"""Decides whether a purge record is accepted without a signature."""

from __future__ import annotations

from pathlib import Path

from generator.core.git.cat_file import BlobReader
from generator.core.git.git_log import has_commits, is_shallow
from generator.core.git.run_git import git_lines
from generator.core.values.publication_log import PURGES
from generator.privacy.purge.purge_record import ALLOWED, read_purge_record


def is_accepted_unsigned(root: Path, path: Path) -> bool:
    """Return whether the record at ``path`` is unsigned, and the county at ``root`` had no signers then.

    Every commit that wrote the list of signers must already contain the record. The record's own commit
    proves nothing, because anyone can add a record to a branch that starts before the list.
    """
    if read_purge_record(path).signer:
        return False
    if not (root / ALLOWED).is_file():
        return True
    if not has_commits(root) or is_shallow(root):
        return False
    content = path.read_bytes()
    commits = ("HEAD", *git_lines(root, "rev-list", "--full-history", "HEAD", "--", ALLOWED))
    with BlobReader(root, most=None) as reader:
        return all(reader.read(f"{commit}:./{PURGES}/{path.name}") == content for commit in commits)
