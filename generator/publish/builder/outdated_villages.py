"""Finds the villages whose built pages are out of date with the data files on disk."""

from __future__ import annotations

import hashlib
from collections import Counter
from collections.abc import Container, Iterator, Mapping, Sequence
from contextlib import suppress

from generator.core.system.cache_database import DamagedCacheError, open_database
from generator.core.values.manifest import NAME as MANIFEST
from generator.core.values.manifest import UNBUILT
from generator.publish.builder.build_paths import BuildPaths
from generator.publish.builder.built_sites import PORTAL, built_site
from generator.publish.builder.digests import config_digest, county_digest, records_digest
from generator.publish.builder.forget_purged import predates_erasure
from generator.publish.releases.kept_villages import SiteChange
from generator.read.folders.source_file import SourceFile
from generator.read.folders.stored_files import canonical_path, is_named_freely, record_key
from generator.read.stems.village_files import list_files


def outdated_folders(
    paths: BuildPaths, change: SiteChange, *, uploaded: Container[str] = ()
) -> list[str] | None:
    """Return the folders of the outdated villages, or None if the build cache does not describe this site.

    A village is skipped if it failed to build, or if its records match the publication log and its pages
    match those online: in the served release, or among the root hashes ``uploaded`` to a bucket. If personal
    data was purged since the build, or the settings changed, every village is outdated.
    """
    with suppress(DamagedCacheError):
        if paths.cache.is_file():
            if predates_erasure(change.config.root, paths, change.config.settings.lists.folder):
                return [village.folder for village in change.county.villages]
            return _outdated(paths, change, uploaded)
    return None


def _outdated(paths: BuildPaths, change: SiteChange, uploaded: Container[str]) -> list[str] | None:
    unbuilt = change.built.named(UNBUILT)
    outdated = []
    with open_database(paths.cache, read_only=True) as cache:
        for village in change.county.villages:
            manifest_name = f"{village.slug}/{MANIFEST}"
            root_hash = change.built.parts.get(manifest_name)
            served_hash = change.former.parts.get(manifest_name)
            is_served = root_hash is not None and (root_hash == served_hash or root_hash in uploaded)
            if village.slug in unbuilt or (is_served and village.folder not in change.changes):
                continue
            site = built_site(cache, village.slug)
            if root_hash is not None and (site.root != root_hash or not site.records):
                return None
            files = [file for file in list_files(village, change.config).all_files if not file.is_private]
            if root_hash is None or site.records != records_digest(_digests(files, change.records)):
                outdated.append(village.folder)
        built_from = built_site(cache, PORTAL).inputs
        present = county_digest(config_digest(change.config.root, cache.program), change.county)
    if built_from and built_from != present:
        return [village.folder for village in change.county.villages]
    return outdated


def _digests(files: Sequence[SourceFile], records: Mapping[str, str]) -> Iterator[tuple[str, str]]:
    """Yield the path and SHA-256 of each file, taking the hash from ``records`` where possible.

    Files that share a period, in whichever format, may be logged under other paths, so they are read.
    """
    counts = Counter(record_key(file.display_path) for file in files)
    for file in files:
        logged = canonical_path(file.display_path)
        is_renamed = counts[record_key(file.display_path)] > 1 or is_named_freely(file.display_path)
        if is_renamed and isinstance(content := file.read(), bytes):
            yield file.display_path, hashlib.sha256(content).hexdigest()
        else:
            yield file.display_path, records.get(logged, "")
