"""Applies the commit hook's rules on lists and columns of people to files that are not staged yet."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import partial

from generator._internal.config.county_config import CountyConfig
from generator._internal.config.engine_version import LOCK
from generator._internal.privacy.county_context import SETTINGS
from generator._internal.privacy.leaks import Leak
from generator._internal.privacy.scan.misplaced_lists import PublicFolders, is_setup
from generator._internal.records.source_file import read_bytes


def public_folders(config: CountyConfig) -> PublicFolders:
    """Return the hook's rules, as the county's working tree states them."""
    root = config.root
    paths = (root / SETTINGS, root / LOCK, *root.glob("schemas/*.*"), *root.glob("schemas/vocabulary/*"))
    files = {config.display_path(path): path for path in paths if path.is_file()}
    return PublicFolders((name, path.read_bytes()) for name, path in files.items() if is_setup(name))


def refused_files(paths: Iterable[str], config: CountyConfig) -> Iterator[Leak]:
    """Yield an error for each of the files ``paths`` that the hook would refuse by its folder or columns."""
    folders = public_folders(config)
    for path in paths:
        read = read_bytes(str(config.root / path), path)
        content = read if isinstance(read, bytes) else b""
        if leak := folders.leak_in(path, partial(bytes, content)):
            yield leak
