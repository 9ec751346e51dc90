"""Putting out: any folder as a release, as publishing does it, for tests of what is served."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

from generator.core.values.manifest import NAME as MANIFEST
from generator.core.values.manifest import Manifest, manifest_of
from generator.core.values.site import File
from generator.publish.releases.check_release import precompress_portal
from generator.publish.releases.stage_release import (
    StagedRelease,
    fill_tree,
    names_in,
    place_staged,
    stage,
)
from generator.publish.storage.precompress import compress
from generator.publish.storage.release_folders import (
    activate,
    files_below,
    name_of,
    open_target,
    prepare_symlink,
)


def stage_filled(site: Path, manifest: Manifest, target: Path, name: str) -> StagedRelease:
    """Return a staged release whose new trees are filled, but not checked."""
    staged = stage(site, manifest, target, name, is_whole=False)
    for tree in staged.fresh:
        fill_tree(site, tree, staged.before.get(tree.metadata.part))
    return staged


def precompress_release(staged: StagedRelease) -> int:
    """Write compressed copies of the villages' files too, as older releases have them; return how many."""
    count = compress(staged.folder, sorted(staged.copied | staged.linked), staged.former)
    for tree in staged.fresh:
        part = tree.metadata.part
        former = staged.before.get(part)
        count += compress(tree.files, [part, *names_in(tree.files / part)], former.files if former else None)
    return count


def staged_of(site: Path, target: Path, number: int) -> StagedRelease:
    """Return ``site`` as a release below ``target`` that is not served yet; its manifest is written anew."""
    (site / MANIFEST).unlink(missing_ok=True)
    manifest = manifest_of(File(path, (site / path).read_bytes()) for path in files_below(site))
    (site / MANIFEST).write_bytes(manifest.content())
    open_target(target)
    return stage_filled(site, manifest, target, name_of(number, manifest.root))


def put_out(
    site: Path, target: Path, number: int, pack: Callable[[StagedRelease], int] = precompress_portal
) -> int:
    """Serve ``site`` below ``target``; return how many compressed copies had to be made."""
    staged = staged_of(site, target, number)
    packed = pack(staged)
    activate(target, prepare_symlink(target, place_staged(staged, "")))
    return packed
