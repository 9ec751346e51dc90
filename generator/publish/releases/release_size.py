"""Measures staged releases and finished sites by the files that their manifests name."""

from __future__ import annotations

from pathlib import Path

from generator.core.values.manifest import NAME as MANIFEST
from generator.publish.log.log_file import LogFile, log_files_in
from generator.publish.releases.stage_release import StagedRelease, manifest_in, names_in
from generator.publish.site_size import SiteSize, size_of


def staged_size(staged: StagedRelease, log: LogFile) -> SiteSize:
    """Return the size that ``staged`` will have when it is served with ``log``."""
    villages = (_listed_size(tree.files, tree.metadata.part) for tree in (*staged.fresh, *staged.known))
    return sum(villages, _listed_size(staged.folder, MANIFEST) + _log_size(log))


def site_size(site: Path) -> SiteSize:
    """Return the size of the built or served site in the folder ``site``."""
    parts = (_listed_size(site, name) for name in (MANIFEST, *manifest_in(site).parts))
    return sum(parts, _log_size(log_files_in(site)))


def _listed_size(folder: Path, manifest_name: str) -> SiteSize:
    return size_of(folder, (manifest_name, *names_in(folder / manifest_name)))


def _log_size(log: LogFile) -> SiteSize:
    timestamps = sum(len(token) for _path, token in log.timestamps)
    return SiteSize(len(log.log) + len(log.signatures) + timestamps)
