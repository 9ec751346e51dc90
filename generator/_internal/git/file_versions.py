"""Finds an earlier version of one file by its SHA-256."""

from __future__ import annotations

import hashlib
from pathlib import Path

from generator._internal.git.cat_file import BlobReader
from generator._internal.git.run_git import git_output


def committed_version(folder: Path, path: str, sha256: str) -> bytes | None:
    """Return the bytes with this digest that ``path`` below ``folder`` had in a commit that HEAD reaches."""
    commits = git_output(folder, "rev-list", "--full-history", "HEAD", "--", f":(literal){path}") or ""
    with BlobReader(folder) as reader:
        for commit in commits.split():
            content = reader.read(f"{commit}:./{path}")
            if content is not None and hashlib.sha256(content).hexdigest() == sha256:
                return content
    return None
