"""Writes a .gz copy beside each text of a release, for a code host that compresses nothing itself."""

from __future__ import annotations

from collections.abc import Container
from pathlib import Path

from generator.core.system.parallel_map import parallel_map
from generator.publish.storage.precompress import GZIP, compress
from generator.publish.storage.release_folders import own_files_below
from generator.publish.storage.village_trees import trees_of


def compress_pages(release: Path, finished: Container[str]) -> None:
    """Write the copies that ``release`` lacks, each village's in one process; raises OSError.

    ``finished`` are the manifests of the villages that have all their copies.
    """
    villages = (tree.files for name, tree in trees_of(release).items() if name not in finished)
    list(parallel_map(_compress_folder, [release, *villages]))


def _compress_folder(folder: Path) -> int:
    paths = set(own_files_below(folder))
    lacking = (path for path in paths if f"{path}{GZIP}" not in paths)
    return compress(folder, lacking, None, allows_brotli=False)
