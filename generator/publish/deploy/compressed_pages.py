"""Writes a .gz copy beside each text of a release, for a code host that compresses nothing itself."""

from __future__ import annotations

from pathlib import Path

from generator.core.system.parallel_map import parallel_map
from generator.publish.storage.precompress import GZIP, compress
from generator.publish.storage.release_folders import own_files_below
from generator.publish.storage.village_trees import trees_of


def compress_pages(release: Path) -> None:
    """Write the copies that ``release`` lacks, each village's in one process; raises OSError."""
    folders = [release, *(tree.files for tree in trees_of(release).values())]
    list(parallel_map(_compress_folder, folders))


def _compress_folder(folder: Path) -> int:
    paths = set(own_files_below(folder))
    lacking = (path for path in paths if f"{path}{GZIP}" not in paths)
    return compress(folder, lacking, None, allows_brotli=False)
