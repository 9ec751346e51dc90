"""The options that name the mirrors of a release, and the step that updates all mirrors.

A mirror is a bucket, a machine or a branch that receives the site after each publication.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path

import click

from generator.commands.terminal import TERMINAL, is_watched, say, warn
from generator.core.git.remote.push_outcome import Outcome
from generator.core.language import N_
from generator.publish.mirrors.known_mirrors import KnownMirror, has_mirrors

_OPTIONS = (
    click.option(
        "--bucket",
        "address",
        default="",
        metavar="s3://NAME/PREFIX",
        help=N_(
            "After publishing, also upload the site to this S3-compatible bucket (Alibaba OSS, "
            "Tencent COS, MinIO)"
        ),
    ),
    click.option(
        "--endpoint",
        default="",
        metavar="URL",
        help=N_("The storage service's endpoint URL; not needed for Amazon S3"),
    ),
    click.option(
        "--rsync",
        "machine",
        default="",
        metavar="USER@HOST:/PATH",
        help=N_(
            "After publishing, also copy the site to this machine with rsync over SSH, "
            "and switch to it once the copy is complete"
        ),
    ),
    click.option(
        "--ssh",
        default="ssh",
        envvar="RSYNC_RSH",
        metavar="COMMAND",
        help=N_("The command used to connect to that machine, such as 'ssh -p 2222 -i KEY'; defaults to ssh"),
    ),
)


def mirror_options(command: Callable[..., None]) -> Callable[..., None]:
    """Add the options that name the mirrors to a command."""
    for option in reversed(_OPTIONS):
        command = option(command)
    return command


def named_mirrors(address: str, endpoint: str, machine: str, ssh: str) -> list[KnownMirror]:
    """Return the mirrors that the options name; raises SetupError for a bad bucket address."""
    mirrors = []
    if address:
        from generator.publish.mirrors.bucket_client import Bucket

        Bucket(address, endpoint)
        mirrors.append(KnownMirror(bucket=address, endpoint=endpoint))
    if machine:
        mirrors.append(KnownMirror(machine=machine, ssh=ssh))
    return mirrors


def update_and_report(root: Path, target: Path, named: Sequence[KnownMirror]) -> None:
    """Update the ``named`` mirrors and those remembered from earlier runs; exit 3 if a named one fails."""
    if not named and not has_mirrors(target):
        return
    from generator.publish.mirrors.mirror_access import missing_keys
    from generator.publish.mirrors.update_mirrors import update_mirrors

    updates = update_mirrors(root, target, named, TERMINAL)
    failed = {mirror for mirror, update in updates.items() if not update.is_complete}
    for mirror in named:
        if mirror.bucket and mirror not in failed and (advice := missing_keys(root, target, mirror)):
            warn(advice)
    if failed and not is_watched():
        say(Outcome.UNVERIFIED.line)
    if failed.intersection(named):
        raise SystemExit(3)
