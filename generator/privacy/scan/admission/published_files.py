"""Finds the files that a county's custom pages publish, in a repository that may have no work tree."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from pathlib import Path
from tempfile import TemporaryDirectory

from generator.core.config.own_site.mkdocs_file import MkDocsFile
from generator.core.values.finding import SetupError
from generator.core.values.publication_log import SET_UP_PATHS

# Only these files name others. For the rest it is enough that they exist.
_LINKING_SUFFIXES = (".md", ".css", ".yml", ".yaml")


def published_files(paths: Iterable[str], read: Callable[[str], bytes]) -> set[str]:
    """Return those of a county's ``paths`` that its site publishes; none if its mkdocs.yml is broken."""
    with TemporaryDirectory() as folder:
        root = Path(folder)
        for path in paths:
            parts = path.split("/")
            # A pushed tree may have any names, and none of them must lead out of the folder.
            if parts[0] not in SET_UP_PATHS or ".." in parts or "\\" in path:
                continue
            try:
                (root / path).parent.mkdir(parents=True, exist_ok=True)
                (root / path).write_bytes(read(path) if path.endswith(_LINKING_SUFFIXES) else b"")
            except OSError:
                # A name that this system cannot store is not published here either.
                continue
        try:
            files = MkDocsFile(root).files
        except SetupError:
            return set()
        return {file.relative_to(root).as_posix() for file in files.values()}
