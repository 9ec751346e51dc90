"""Copies a release from this machine to one mirror: a bucket, another machine or a branch."""

from __future__ import annotations

import time
from collections.abc import Container
from pathlib import Path

from generator.core.git.remote.copy_to_branch import BranchCopy, copy_to_branch
from generator.core.language import _, ngettext
from generator.core.system.console import Console
from generator.publish.mirrors.bucket_client import Bucket
from generator.publish.mirrors.rsync import rsync_release
from generator.publish.mirrors.sync_bucket import SyncResult, mirror
from generator.publish.storage.release_folders import files_below
from generator.publish.storage.village_trees import trees_of


def copy_to_machine(release: Path, machine: str, ssh: str, console: Console) -> None:
    """Send ``release`` to another machine and report what was sent; raises SetupError."""
    started = time.monotonic()
    sent = rsync_release(release, machine, release.name, ssh)
    message = ngettext(
        "{machine}: {count} file sent ({size:.1f} MB) and switched, in {seconds:.1f} s",
        "{machine}: {count} files sent ({size:.1f} MB) and switched, in {seconds:.1f} s",
        sent.files,
    )
    seconds = time.monotonic() - started
    console.say(message.format(machine=machine, count=sent.files, size=sent.sent / 1e6, seconds=seconds))


def copy_to_bucket(
    release: Path, bucket: Bucket, list_pattern: str, console: Console, withheld: Container[str] = ()
) -> SyncResult:
    """Upload ``release``, except the paths ``withheld``, and report what was sent; raises SetupError."""
    started = time.monotonic()
    result = mirror(release, bucket, list_pattern, withheld)
    console.say(
        _(
            "Bucket {bucket}: {put} sent ({size:.1f} MB), {gone} deleted, {same} unchanged, "
            "in {seconds:.1f} seconds"
        ).format(
            bucket=bucket.address,
            put=result.put,
            size=result.sent / 1e6,
            gone=result.gone,
            same=result.same,
            seconds=time.monotonic() - started,
        )
    )
    if result.staged:
        console.say(_("{staged} of them had already been staged by the workers").format(staged=result.staged))
    return result


def put_on_branch(
    root: Path,
    release: Path,
    branch: str,
    remote: str,
    message: str,
    *,
    forgets: bool,
    omitted: frozenset[str] = frozenset(),
) -> BranchCopy:
    """Commit the files of ``release``, except the paths ``omitted``, to ``branch``; raises SetupError.

    The git tree id of each village's folder is saved beside the village tree, so git need not hash it again.
    """

    def list_files(unchanged: Container[str]) -> list[str]:
        return [path for path in files_below(release, unchanged) if path not in omitted]

    # A saved tree id stands for a whole village, so a village with omitted files cannot use or save one.
    incomplete = {parent.as_posix() for path in omitted for parent in Path(path).parents}
    trees = [tree for tree in trees_of(release).values() if incomplete.isdisjoint(tree.metadata.tops)]
    tree_ids = {top_folder: name for tree in trees for top_folder, name in tree.git_tree_ids().items()}
    copy = copy_to_branch(root, release, list_files, branch, remote, message, known=tree_ids, forgets=forgets)
    for tree in trees:
        tree.save_git_tree_ids(copy.folders)
    return copy
