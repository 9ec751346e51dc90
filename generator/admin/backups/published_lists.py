"""Backs up the published version of each list whose correction waits on a public branch.

That version exists only in the private repository's history, which a backup leaves out.
"""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

from generator.check.merged_lists import merged_version
from generator.core.config.county_config import CountyConfig
from generator.core.system.atomic_write import write_unflushed
from generator.read.folders.find_files import walk_county
from generator.read.folders.stored_files import SALT_SUFFIX, record_stem
from generator.read.list_versions import ListVersions
from generator.read.package_reader import PackageReader


def save_published(config: CountyConfig, top: Path, folder: Path) -> None:
    """Write the published versions and their salts to ``folder``, at their paths below ``top``."""
    reader = PackageReader(config)
    versions = ListVersions(config, reader)
    for village in walk_county(config).villages:
        register = reader.read_publications(village)
        for stored in reader.read_lists(village):
            merged = merged_version(stored, register, versions, config)
            if merged is None or merged is stored or merged.private_list.is_forgotten:
                continue
            path = folder / versions.folder_of(stored).resolve().relative_to(top) / Path(stored.path).name
            write_unflushed(path, versions.content_of(merged))
            if merged.private_list.salt:
                write_unflushed(_salt_beside(path), f"{merged.private_list.salt}\n".encode())


@contextmanager
def as_published(newest: Path, published: Path) -> Iterator[Path]:
    """Yield a folder with the files of ``newest``, but the ``published`` versions of lists in their place."""
    files = [path for path in published.rglob("*") if path.is_file()]
    if not files:
        yield newest
        return
    with TemporaryDirectory(dir=newest.parent) as copy:
        shutil.copytree(newest, copy, dirs_exist_ok=True)
        for path in files:
            _salt_beside(copy / path.relative_to(published)).unlink(missing_ok=True)
        shutil.copytree(published, copy, dirs_exist_ok=True)
        yield Path(copy)


def _salt_beside(path: Path) -> Path:
    return path.with_name(record_stem(path.name) + SALT_SUFFIX)
