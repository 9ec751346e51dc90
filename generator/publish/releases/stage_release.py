"""Stages a release beside the earlier ones, copying only the files that are new.

A "tree" is the folder of one village's files, which releases link to. Each village has its own manifest:
``Manifest.parts`` maps the paths of these to their root hashes, and ``metadata.part`` is such a path.
"""

from __future__ import annotations

import json
import os
import shutil
from collections.abc import Callable, Container, Iterable, Mapping
from dataclasses import dataclass, field
from functools import lru_cache, partial
from io import BufferedWriter, FileIO
from pathlib import Path
from typing import NamedTuple

from generator.core.language import _
from generator.core.values.finding import SetupError
from generator.core.values.manifest import NAME as MANIFEST
from generator.core.values.manifest import Manifest, sound_manifest
from generator.core.values.publication_log import is_log_file
from generator.publish.storage.precompress import write_bytes
from generator.publish.storage.release_folders import (
    LAST_DAYS,
    RELEASES,
    begin_release,
    current_release,
    place_release,
    remove_unfinished,
)
from generator.publish.storage.village_trees import (
    TREES,
    VillageTree,
    begin_tree,
    link_tree,
    list_trees,
    place_tree,
    tree_in,
)

# Cached, because several steps read the same few manifests, and validating one hashes all its entries.
_parse_manifest = lru_cache(maxsize=8)(sound_manifest)
# The most bytes of one village to keep in memory. Its pages are a few MB, but its receipts may be gigabytes.
_MOST_HELD = 16_000_000


class ReleaseDiff(NamedTuple):
    """How many files a release added, changed, removed and left the same.

    ``villages`` are the slugs of the villages whose files differ.
    """

    added: int
    changed: int
    removed: int
    same: int
    villages: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class StagedRelease:
    """A release that is being written in ``folder`` and is not served yet."""

    target: Path
    folder: Path
    manifest: Manifest
    fresh: tuple[VillageTree, ...]  # the village trees made for this release
    known: tuple[VillageTree, ...]  # the reused trees
    copied: frozenset[str]  # the portal's files that come from the built site
    linked: frozenset[str]  # the portal's files that come from the release ``former``
    former: Path | None
    # The trusted trees that the fresh ones replace, by manifest path.
    before: Mapping[str, VillageTree] = field(default_factory=dict)
    # The folder that has the indexes of each village that is left out of the release, by manifest path.
    left_out: Mapping[str, Path] = field(default_factory=dict)

    def __enter__(self) -> StagedRelease:
        return self

    def __exit__(self, *error: object) -> None:
        """Remove the temporary folders of the release and its new trees, unless they were finished."""
        shutil.rmtree(self.folder, ignore_errors=True)
        for tree in self.fresh:
            shutil.rmtree(tree.folder, ignore_errors=True)


def stage(
    site: Path,
    manifest: Manifest,
    target: Path,
    name: str,
    *,
    is_whole: bool = False,
    carried: Container[str] = (),
    uploaded: Container[str] = (),
) -> StagedRelease:
    """Write the files of ``site``, as ``manifest`` names them, into a release below ``target``.

    An unchanged village is not read: its tree was checked when it was made. With ``is_whole`` every file is
    copied again. The files and village manifests ``carried`` come from the served release. The new
    trees stay empty, for ``fill_tree``. The villages ``uploaded`` (root hashes) are in a bucket already, and
    appear only in the release's manifest. Raises SetupError, OSError.
    """
    for location in (RELEASES, TREES):
        remove_unfinished(target / location)
    former = current_release(target)
    old = manifest_in(former)
    folder = begin_release(target, name)
    trees = list_trees(target)
    before: dict[str, VillageTree] = {}
    fresh: list[VillageTree] = []
    reused: list[VillageTree] = []
    left_out: dict[str, Path] = {}
    for manifest_name, root_hash in manifest.parts.items():
        if root_hash in uploaded:
            left_out[manifest_name] = site
            continue
        tree = None if is_whole and manifest_name not in carried else trees.find(manifest_name, root_hash)
        if tree is not None:
            reused.append(tree)
        else:
            paths = (part_at(site / manifest_name) or Manifest({})).files
            tree = begin_tree(
                target, manifest_name, root_hash, paths, trees.next_turn(manifest_name, root_hash)
            )
            if former is not None and not is_whole and (replaced := tree_in(former, manifest_name)):
                before[manifest_name] = replaced
            fresh.append(tree)
        link_tree(folder, tree)
    tops = {top_folder for tree in (*fresh, *reused) for top_folder in tree.metadata.tops}
    tops.update(manifest_name.rpartition("/")[0] for manifest_name in left_out)
    copied = {MANIFEST}
    linked = set()
    (folder / MANIFEST).write_bytes(manifest.content())
    for path, digest in manifest.files.items():
        if any(above in tops for above in _parent_folders(path)):
            raise SetupError(_("The manifest is incomplete; run cunwu build again"), file=path)
        is_unchanged = not is_whole and former is not None and old.files.get(path) == digest
        if former is not None and (
            path in carried or (is_unchanged and _has_same_bytes(site / path, former / path))
        ):
            link_or_copy(former / path, folder / path)
            linked.add(path)
        elif _copy(site / path, folder / path):
            copied.add(path)
    return StagedRelease(
        target=target,
        folder=folder,
        manifest=manifest,
        fresh=tuple(fresh),
        known=tuple(reused),
        copied=frozenset(copied),
        linked=frozenset(linked),
        former=former,
        before=before,
        left_out=left_out,
    )


def place_staged(staged: StagedRelease, rules_digest: str) -> Path:
    """Rename a staged release and its new village folders from their temporary names to their final names.

    Return the folder of the release.
    """
    for tree in staged.fresh:
        place_tree(tree)
    return place_release(staged.target, staged.folder, rules_digest)


def change_between(former: Path | None, site: Path, trees: Iterable[VillageTree] = ()) -> ReleaseDiff:
    """Count the files that differ between the release in ``site`` and the release ``former``.

    ``trees`` know how many files they have, which saves reading the manifests of unchanged villages.
    """
    old = manifest_in(former)
    new = manifest_in(site)
    file_counts = {tree.metadata.part: tree.metadata.file_count for tree in trees}
    same = 0
    villages = []
    before = dict(old.files)
    after = dict(new.files)
    for manifest_name, root_hash in new.parts.items():
        if old.parts.get(manifest_name) == root_hash:
            same += file_counts.get(manifest_name) or len(names_in(site / manifest_name))
        else:
            after |= names_in(site / manifest_name)
            villages.append(manifest_name.rpartition("/")[0])
    for manifest_name, root_hash in old.parts.items():
        if former is not None and new.parts.get(manifest_name) != root_hash:
            before |= names_in(former / manifest_name)
            if manifest_name not in new.parts:
                villages.append(manifest_name.rpartition("/")[0])
    common = before.keys() & after.keys()
    equal = sum(before[path] == after[path] for path in common)
    return ReleaseDiff(
        added=len(after) - len(common),
        changed=len(common) - equal,
        removed=len(before) - len(common),
        same=same + equal,
        villages=tuple(sorted(villages)),
    )


def manifest_in(folder: Path | None) -> Manifest:
    """Return the manifest of the site in ``folder``; an empty one where it is missing or invalid."""
    return (part_at(folder / MANIFEST) if folder is not None else None) or Manifest({})


def part_at(path: Path) -> Manifest | None:
    """Return the manifest in a file, None where it is missing or invalid."""
    try:
        return _parse_manifest(path.read_bytes())
    except OSError:
        return None


def names_in(path: Path) -> dict[str, str]:
    """Return the file hashes in a published manifest, without validating it; {} if it cannot be read."""
    try:
        files: dict[str, str] = json.loads(path.read_bytes())["files"]
    except (OSError, ValueError, KeyError):
        return {}
    return files


def fill_tree(site: Path, tree: VillageTree, former: VillageTree | None) -> dict[str, bytes]:
    """Copy a village's files into its empty tree; hard-link those that the former tree has unchanged.

    Returns what was written, by path, for as many files as may be held in memory.
    """
    paths = (part_at(site / tree.metadata.part) or Manifest({})).files
    former_files: Mapping[str, str] = {}
    if former is not None:
        former_files = (part_at(former.files / tree.metadata.part) or Manifest({})).files
    # Use strings because pathlib is slow, and a city's site has a million files.
    built = str(site)
    new = str(tree.files)
    old = str(former.files) if former is not None else ""
    _copy(site / tree.metadata.part, tree.files / tree.metadata.part)
    written = {}
    room = _MOST_HELD
    for path, digest in paths.items():
        if former_files.get(path) == digest and _link(f"{old}/{path}", f"{new}/{path}"):
            continue
        # Skip a missing file here; the later check against the manifest reports it.
        if (content := _regular_bytes(f"{built}/{path}")) is not None:
            _create_with_parents(partial(write_bytes, content), f"{new}/{path}")
            if len(content) <= room:
                written[path] = content
                room -= len(content)
    return written


def move_tree(site: Path, tree: VillageTree) -> None:
    """Move a village's folders, one for each language, from ``site`` into its empty tree."""
    for top_folder in tree.metadata.tops:
        (tree.files / top_folder).parent.mkdir(exist_ok=True)
        shutil.move(site / top_folder, tree.files / top_folder)


def link_or_copy(source: Path, goal: Path) -> None:
    """Hard-link ``goal`` to ``source``, or copy the file where linking fails."""
    if not _link(source, goal):
        _copy(source, goal)


def copy_release(release: Path, folder: Path) -> None:
    """Link all of ``release`` into the empty ``folder``, except the log and the lists' expiry markers."""
    pending = [""]
    while pending:
        prefix = pending.pop()
        with os.scandir(release / prefix) as entries:
            for entry in entries:
                path = prefix + entry.name
                if path == LAST_DAYS or is_log_file(path):
                    continue
                if entry.is_symlink():
                    # Use strings because pathlib is slow, and there is a symlink for every village.
                    os.symlink(os.readlink(entry), f"{folder}/{path}")  # noqa: PTH115, PTH211
                elif entry.is_dir():
                    (folder / path).mkdir()
                    pending.append(f"{path}/")
                else:
                    link_or_copy(release / path, folder / path)


def _copy(source: Path | str, destination: Path | str) -> bool:
    """Copy a file; return False if it is missing, which the check against the manifest then reports."""
    if not os.path.isfile(source):  # noqa: PTH113 (a million files)
        return False
    return _create_with_parents(partial(_copy_bytes, source), destination)


def _copy_bytes(source: Path | str, destination: Path | str) -> None:
    """Copy a file with a third of the system calls of ``shutil.copyfile``, which dominate for small files."""
    with FileIO(source) as original, BufferedWriter(FileIO(destination, "w")) as copy:
        shutil.copyfileobj(original, copy)


def _regular_bytes(source: str) -> bytes | None:
    if not os.path.isfile(source):  # noqa: PTH113 (a million files)
        return None
    with FileIO(source) as file:
        return file.read()


def _link(source: Path | str, destination: Path | str) -> bool:
    """Hard-link ``destination`` to ``source``; return False where that fails."""
    try:
        return _create_with_parents(partial(os.link, source), destination)
    except OSError:
        # Some file systems have no hard links. A full disk raises again when the file is copied.
        return False


def _create_with_parents(put: Callable[[Path | str], object], destination: Path | str) -> bool:
    """Create the file ``destination`` with ``put``; make its folder only if the first try fails."""
    try:
        put(destination)
    except FileNotFoundError:
        Path(destination).parent.mkdir(parents=True, exist_ok=True)
        put(destination)
    return True


def _parent_folders(path: str) -> Iterable[str]:
    names = path.split("/")
    return ("/".join(names[:count]) for count in range(1, len(names)))


def _has_same_bytes(source: Path, former: Path) -> bool:
    try:
        return source.read_bytes() == former.read_bytes()
    except OSError:
        return False
