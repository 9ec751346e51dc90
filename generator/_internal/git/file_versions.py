"""Finds an earlier version of one file by its SHA-256."""

from __future__ import annotations

import hashlib
from collections.abc import Callable
from pathlib import Path

from generator._internal.git.cat_file import BlobReader
from generator._internal.git.run_git import git_output


def committed_names(folder: Path, path: str, name_of: Callable[[str], str]) -> list[str]:
    """Return ``path``, and the files ever committed beside it to which ``name_of`` gives the same name."""
    parent, slash, _name = path.rpartition("/")
    options = ("--full-history", "-m", "--format=", "--name-only", "--no-renames", "-z")
    listed = git_output(folder, "log", *options, "HEAD", "--", f":(literal){parent or '.'}") or ""
    beside = {f"{parent}{slash}{name.rpartition('/')[2]}" for name in listed.split("\0")} - {path}
    return [path, *sorted(other for other in beside if name_of(other) == name_of(path))]


def committed_version(
    folder: Path, path: str, sha256: str, name_of: Callable[[str], str] | None = None
) -> bytes | None:
    """Return the bytes with this digest that ``path`` below ``folder`` had in a commit that HEAD reaches.

    With ``name_of`` all its ``committed_names`` are searched.
    """
    with BlobReader(folder) as reader:
        for name in committed_names(folder, path, name_of) if name_of else [path]:
            commits = git_output(folder, "rev-list", "--full-history", "HEAD", "--", f":(literal){name}")
            for commit in (commits or "").split():
                content = reader.read(f"{commit}:./{name}")
                if content is not None and hashlib.sha256(content).hexdigest() == sha256:
                    return content
    return None
