"""Writes the portal and the audit site in groups of pages, each rendered only when its inputs change."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any, NamedTuple, TypeAlias

from generator.core.system.packed_text import pack_text, unpack_text
from generator.core.system.program_files import file_names
from generator.core.values.manifest import NAME as MANIFEST
from generator.core.values.site import File
from generator.publish.builder.built_sites import BuiltSite, BuiltSites
from generator.publish.builder.village_output import manifest_at
from generator.publish.builder.write_output import (
    FileStat,
    WriteResult,
    file_stats,
    is_unchanged,
    partial_files,
    write_files,
)

# A file that is not rendered yet: its path, and a function that returns its content.
LazyFile: TypeAlias = tuple[str, Callable[[], bytes]]
# A size and time that no file has.
_OUTDATED = (-1, -1)


class PageGroup(NamedTuple):
    """Files rendered together; ``key`` is the digest of their inputs, ``name`` unique in the site."""

    name: str
    key: str
    make: Callable[[], Iterable[LazyFile]]


class SiteTarget(NamedTuple):
    """A site that is written group by group below ``folder``; ``name`` is the key of its cache entry."""

    name: str
    folder: Path
    # The cache entries of all sites.
    states: BuiltSites


def recorded_groups(site: BuiltSite) -> dict[str, Any]:
    """Unpack the "groups", "files" and "pages" from the cache entry of the portal or the audit site.

    "groups" has the input digest and the paths of each group of pages, "files" the SHA-256 of each file, and
    "pages" a digest of the inputs of all pages. The result is {} for a site that was never built.
    """
    return dict(json.loads(unpack_text(site.summary))) if site.summary else {}


def write_changed_groups(
    target: SiteTarget,
    page_groups: Iterable[PageGroup],
    built_site: BuiltSite,
    beside: Mapping[str, str],
    last: Callable[[Mapping[str, str]], File] | None = None,
    listing: Callable[[Sequence[str]], PageGroup] | None = None,
) -> WriteResult:
    """Write the groups that differ from what is on disk, then save ``built_site`` as the cache entry.

    ``beside`` maps other files, already on disk, to their SHA-256. ``last`` makes the manifest from the
    SHA-256 of all other files. ``listing`` makes one more group from the paths of all ``page_groups``.
    """
    former = target.states.get(target.name)
    recorded = recorded_groups(former)
    groups = {}
    unchanged = dict[str, FileStat]()
    pending = list[LazyFile]()

    def add(group: PageGroup) -> list[str]:
        key, paths = recorded.get("groups", {}).get(group.name, ("", ()))
        stats = {path: former.stats[path] for path in paths}
        if key == group.key and is_unchanged(target.folder, stats):
            unchanged.update(stats)
        else:
            files = list(group.make())
            pending.extend(files)
            paths = [path for path, _make in files]
        groups[group.name] = [group.key, paths]
        return list(paths)

    all_paths = []
    for page_group in page_groups:
        all_paths += add(page_group)
    if listing is not None:
        add(listing(all_paths))
    digests = {path: recorded["files"][path] for path in unchanged} if last else {}
    digests |= beside
    earlier = _begin(target, former, [*(path for path, _make in pending), *beside])
    written = write_files(target.folder, _render(pending, digests, last), earlier - {*beside, *unchanged})
    stats = unchanged | file_stats(target.folder, {*written.paths, *beside})
    summary = pack_text(json.dumps(recorded_groups(built_site) | {"groups": groups, "files": digests}))
    target.states.save({target.name: replace(built_site, stats=stats, summary=summary)})
    return written


def adopt_unrecorded_files(target: SiteTarget, others: Container[str]) -> None:
    """If the cache has no entry for a site without a manifest, record the files in its folder as outdated.

    Writing the site then removes those that it no longer has. ``others`` are files that another entry
    records. Hidden files, such as a web server's passwords, are not ours.
    """
    if target.states.get(target.name).stats:
        return
    outdated = {}
    for path in file_names(target.folder, ""):
        is_hidden = "/." in f"/{path}"
        if not is_hidden and path not in others:
            outdated[path] = _OUTDATED
    target.states.save({target.name: BuiltSite(stats=outdated)})


def _begin(target: SiteTarget, former: BuiltSite, paths: Iterable[str]) -> set[str]:
    """Note in the cache that ``paths`` are being written, and return the files that earlier builds left.

    If this build is killed, the next one uses the note to find its files, including half-written ones.
    """
    earlier = set(former.stats or manifest_at(target.folder / MANIFEST).files)
    target.states.save({target.name: BuiltSite(stats=dict.fromkeys({*earlier, *paths}, _OUTDATED))})
    return earlier if former.source_digest else {*earlier, *partial_files(target.folder, earlier)}


def _render(
    files: Iterable[LazyFile],
    digests: dict[str, str],
    make_manifest: Callable[[Mapping[str, str]], File] | None,
) -> Iterator[File]:
    for path, make in files:
        content = make()
        if make_manifest is not None:
            digests[path] = hashlib.sha256(content).hexdigest()
        yield File(path, content)
    if make_manifest is not None:
        yield make_manifest(digests)
