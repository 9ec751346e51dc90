"""Copies the files of a commit into another folder."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path

from generator.core.git.cat_file import BlobReader
from generator.core.git.run_git import git_output


def copy_committed(root: Path, commit: str, names: Iterable[str], target: Path) -> None:
    """Write the plain files that ``commit`` has below ``names``, which are relative to ``root``.

    Links are left out, and so is a path that would lead out of the resolved folder ``target``.
    """
    options = ("-r", "-z")
    listing = git_output(root, "ls-tree", *options, commit, "--", *names) or ""
    with BlobReader(root) as reader:
        for entry in filter(None, listing.split("\0")):
            metadata, _tab, path = entry.partition("\t")
            destination = (target / path).resolve()
            # The modes 100644 and 100755 are those of regular files.
            if metadata.startswith("100") and destination.is_relative_to(target):
                destination.parent.mkdir(parents=True, exist_ok=True)
                destination.write_bytes(reader.read(metadata.split()[2]) or b"")
