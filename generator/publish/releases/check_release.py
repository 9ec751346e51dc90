"""Checks the new files of a staged release against their manifests, and scans them.

A "tree" is the folder of one village's files, and ``metadata.part`` the path of its manifest. A manifest's
"root" is the hash over its entries. A "leak" is personal data that the scan found.
"""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Container, Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from types import MappingProxyType

from generator.core.system.parallel_map import parallel_map
from generator.core.values.finding import Finding, Place
from generator.core.values.manifest import NAME as MANIFEST
from generator.privacy.leaks import Leak
from generator.publish.releases.stage_release import StagedRelease, names_in, part_at
from generator.publish.site_size import HostUsage
from generator.publish.storage.precompress import ASSETS, compress
from generator.publish.storage.release_folders import read_rules, walk_files
from generator.publish.storage.village_trees import VillageTree, trees_of

# A function that scans the given files of a folder for personal data. It runs in worker processes if many
# villages are new. If the files are passed as a mapping, its values are contents that are already in memory.
Scan = Callable[[Path, Container[str]], list[Leak]]
# A village's new files, the root hash that their manifest must have, and its already checked old files.
TreeTask = tuple[VillageTree, str, VillageTree | None]
_NO_FILES: Mapping[str, str] = MappingProxyType({})
_NO_CONTENTS: Mapping[str, bytes] = MappingProxyType({})


@dataclass(frozen=True, slots=True)
class ReleaseProblems:
    """Why a release is refused: its findings and leaks. False when there are none.

    ``usage`` is given if the release is refused for its size.
    """

    findings: tuple[Finding, ...] = ()
    leaks: tuple[Leak, ...] = ()
    usage: HostUsage | None = None

    def __bool__(self) -> bool:
        return bool(self.findings or self.leaks)

    def __add__(self, other: ReleaseProblems) -> ReleaseProblems:
        return ReleaseProblems(self.findings + other.findings, self.leaks + other.leaks)


def tree_tasks(staged: StagedRelease) -> list[TreeTask]:
    """Return the arguments for checking each village whose files are new in a release."""
    roots, before = staged.manifest.parts, staged.before
    return [(tree, roots[tree.metadata.part], before.get(tree.metadata.part)) for tree in staged.fresh]


def portal_problems(
    staged: StagedRelease, scan: Scan, rules_digest: str, *, passed: Mapping[str, str]
) -> ReleaseProblems:
    """Return the problems of the portal and of the reused villages."""
    portal_files = staged.manifest.files
    findings = _mismatches(
        staged.folder, {path: portal_files[path] for path in portal_files if path not in staged.linked}
    )
    leaks = leaks_of_reused(staged, scan, rules_digest, passed=passed)
    return ReleaseProblems(tuple(findings), tuple(leaks))


def leaks_of_reused(
    staged: StagedRelease, scan: Scan, rules_digest: str, *, passed: Mapping[str, str] = _NO_FILES
) -> Iterator[Leak]:
    """Yield the personal data found in a release's reused villages and in the portal's files.

    ``rules_digest`` identifies the privacy rules. Files that already passed those rules are skipped, and a
    village that passes now gets the digest in its metadata. ``passed`` has the hashes of the portal's files
    that passed in an earlier run of a pipeline. Only errors are yielded, not warnings.
    """
    unscanned = [
        tree for tree in staged.known if not rules_digest or tree.metadata.rules_digest != rules_digest
    ]
    for tree, leaks in zip(unscanned, parallel_map(partial(_leaks_of_tree, scan), unscanned), strict=True):
        yield from leaks
        if not leaks:
            tree.update_metadata(
                rules_digest=rules_digest, lists=tree.metadata.lists, register=tree.metadata.register
            )
    has_same_rules = (
        bool(rules_digest) and staged.former is not None and read_rules(staged.former) == rules_digest
    )
    portal_files = staged.copied if has_same_rules else staged.copied | staged.linked
    portal_files -= {path for path, digest in staged.manifest.files.items() if passed.get(path) == digest}
    if portal_files:
        yield from _errors(scan(staged.folder, portal_files))


def leaking_parts(release: Path, scan: Scan, rules_digest: str) -> set[str]:
    """Return the manifests' paths of the villages, and the portal, in which today's rules find a leak."""
    if rules_digest and read_rules(release) == rules_digest:
        return set()
    trees = list(trees_of(release).values())
    leaks = parallel_map(partial(_leaks_of_tree, scan), trees)
    parts = {tree.metadata.part for tree, found in zip(trees, leaks, strict=True) if found}
    if _errors(scan(release, set(names_in(release / MANIFEST)))):
        parts.add(MANIFEST)
    return parts


def precompress_portal(staged: StagedRelease) -> int:
    """Write the missing compressed copies of the assets; return how many."""
    assets = sorted(path for path in staged.copied | staged.linked if path.startswith(ASSETS))
    return compress(staged.folder, assets, staged.former)


def check_tree(
    scan: Scan, rules_digest: str, task: TreeTask, contents: Mapping[str, bytes] = _NO_CONTENTS
) -> ReleaseProblems:
    """Check a village's new files against its manifest, and scan them for personal data.

    ``contents`` has files that are still in memory and need not be read again.
    """
    tree, root, former = task
    manifest_path = tree.metadata.part
    manifest = part_at(tree.files / manifest_path)
    if manifest is None or manifest.root != root:
        return ReleaseProblems((Finding.of("site-file-changed", Place(manifest_path)),))
    # If the village's previous files passed the same privacy rules, scan only the files that differ.
    scanned = _NO_FILES
    if rules_digest and former and former.metadata.rules_digest == rules_digest:
        scanned = names_in(former.files / manifest_path)
    new = {path for path, digest in manifest.files.items() if scanned.get(path) != digest}
    leaks = _errors(scan(tree.files, {path: contents.get(path) for path in (manifest_path, *new)}))
    return ReleaseProblems(tuple(_mismatches(tree.files, manifest.files, contents)), tuple(leaks))


def unlisted_files(tree: VillageTree) -> ReleaseProblems:
    """Return a finding for each file of a moved village that is not in its manifest: no scan reads it."""
    unlisted = sorted(set(walk_files(tree.files)) - _paths_of(tree))
    return ReleaseProblems(tuple(Finding.of("site-file-extra", Place(path)) for path in unlisted))


def _leaks_of_tree(scan: Scan, tree: VillageTree) -> list[Leak]:
    return _errors(scan(tree.files, _paths_of(tree)))


def _errors(leaks: Iterable[Leak]) -> list[Leak]:
    return [leak for leak in leaks if leak.is_error]


def _mismatches(
    folder: Path, expected: Mapping[str, str], contents: Mapping[str, bytes] = _NO_CONTENTS
) -> Iterator[Finding]:
    for path, digest in sorted(expected.items()):
        try:
            if (content := contents.get(path)) is None:
                with open(f"{folder}/{path}", "rb", buffering=0) as file:  # noqa: PTH123 (a million files)
                    content = file.read()
        except FileNotFoundError:
            yield Finding.of("site-file-missing", Place(path))
        else:
            if hashlib.sha256(content).hexdigest() != digest:
                yield Finding.of("site-file-changed", Place(path))


def _paths_of(tree: VillageTree) -> set[str]:
    """Return the paths of a village's files, without their compressed copies."""
    return {tree.metadata.part, *names_in(tree.files / tree.metadata.part)}
