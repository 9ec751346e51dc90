"""Joins the history of a table that moved between two folders in which it may be stored.

A summary table may be in its own item's folder, or in that of the item whose schema ``also_holds`` it.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import compress

from generator.compare.corrections.erasures import erased_versions, read_erasures
from generator.compare.versions.logged_lines import served_versions
from generator.compare.versions.public_versions import PublicContents, PublicVersion, in_order, record_of
from generator.compare.versions.timeline import Timeline
from generator.core.config.county_config import CountyConfig
from generator.core.git.cat_file import BlobReader
from generator.core.values.resource import Package
from generator.read.record_path import RecordPath, in_other_folder, parse_record_path


def with_moved_tables(
    timeline: Timeline, package: Package, config: CountyConfig
) -> tuple[Timeline, dict[str, tuple[PublicVersion, ...]]]:
    """Return the committed and the published versions, listing a moved table under its current name.

    Each version is assigned by its columns, because a ledger may have reused the table's old file name.
    """
    public = dict(served_versions(timeline.logged))
    # A "chain" is the committed versions of one file, oldest first.
    chains = dict(timeline.by_path)
    present = {record_of(resource.unique_path): resource for resource in package.resources}
    folder = f"{config.display_path(config.settings.content)}/{package.village.folder}"
    for old in sorted(public):
        if old in present and {version.digest for version in public[old]} == {present[old].sha256}:
            continue
        if (new := in_other_folder(old, config)) not in present and new not in public:
            continue
        path = present[new].path if new in present else f"{folder}/{new}"
        item = present[new].item.name if new in present else new.split("/")[-2]
        if config.catalogue.guest_of(item) or (old in present and present[old].item.name == item):
            continue
        subject = parse_record_path(f"{folder}/{old}", config)
        former = timeline.of(subject.path)
        file_versions = timeline.of(path)
        with BlobReader(config.settings.content) as reader:
            erased = erased_versions(read_erasures(config.root))
            content = present[new].committed if new in present else None
            contents = PublicContents((*former, *file_versions), content, reader.read, erased)
            shown = (contents.of(version.digest) for version in public[old])
            served = list(compress(public[old], _are_of(item, subject, shown)))
            stored = (reader.read(version.blob) if version.blob else None for version in former)
            committed = list(compress(former, _are_of(item, subject, stored)))
        public[new] = in_order((*served, *public.get(new, ())))
        public[old] = tuple(version for version in public[old] if version not in served)
        left = tuple(version for version in former if version not in committed)
        chains = {name: left if chain is former else chain for name, chain in chains.items()}
        chains[path] = (
            *(version for version in committed if version.blob and version not in file_versions),
            *file_versions,
        )
    timeline = timeline._replace(by_path={path: chain for path, chain in chains.items() if chain})
    return timeline, {record: versions for record, versions in public.items() if versions}


def _are_of(item: str, subject: RecordPath, contents: Iterable[bytes | None]) -> Iterator[bool]:
    """Yield whether each version is a table of ``item``; a deletion counts like the version before it."""
    last = None
    for content in contents:
        last = content or last
        yield subject.holding(last).name == item
