"""cunwu copies: list the known mirrors of a site, store a bucket's keys, or forget a mirror.

A mirror, or "copy", is a bucket, a machine or a branch that receives the site after each publication.
"""

from __future__ import annotations

from pathlib import Path

import click

from generator.admin.health.mirror_health import mirror_readings
from generator.commands.common_options import root_option
from generator.commands.terminal import say
from generator.core.language import N_, _, join_list, join_texts
from generator.core.system.server_user import require_owner
from generator.publish.mirrors.bucket_keys import delete_keys, environment_keys, store_keys
from generator.publish.mirrors.known_mirrors import (
    KnownMirror,
    forget_mirror,
    known_mirrors,
    known_targets,
    mirrors_lock,
)
from generator.publish.mirrors.mirror_access import open_bucket


@click.command()
@click.argument("target", type=click.Path(exists=True, file_okay=False, resolve_path=True, path_type=Path))
@root_option
@click.option(
    "--store-keys",
    "bucket",
    default="",
    metavar="s3://NAME",
    help=N_(
        "Save this bucket's access keys and region from the environment variables, "
        "for use when publishing after a push or at night"
    ),
)
@click.option(
    "--forget",
    "forgotten",
    default="",
    metavar="NAME",
    help=N_("Stop updating this copy; you must delete its files yourself"),
)
@click.option(
    "--endpoint",
    default=None,
    metavar="URL",
    help=N_("The storage service, if several buckets have the same name"),
)
def copies(target: Path, root: Path, bucket: str, forgotten: str, endpoint: str | None) -> None:
    """List or change the mirrors that every publication below TARGET updates."""
    require_owner(target)
    if known_mirrors(target) and target not in known_targets(root):
        message = _(
            "{root} has no record of publishing here. Keys and remotes apply to this clone only; "
            "use --root to specify the clone that you publish from"
        )
        say(message.format(root=root))
    if bucket:
        _store_keys(root, _mirror_named(target, bucket, endpoint))
    if forgotten:
        _forget(root, target, _mirror_named(target, forgotten, endpoint))
    if not bucket and not forgotten:
        _print_mirrors(root, target)


def _mirror_named(target: Path, name: str, endpoint: str | None) -> KnownMirror:
    named = [mirror for mirror in known_mirrors(target) if mirror.name == name]
    matches = [mirror for mirror in named if endpoint in (None, mirror.endpoint)]
    if not matches:
        raise click.UsageError(
            _("No such copy is registered. To list the copies: cunwu copies {target}").format(target=target)
        )
    if len(matches) > 1:
        endpoints = join_list(repr(mirror.endpoint) for mirror in matches)
        raise click.UsageError(
            _("Several buckets have this name. Add --endpoint: {endpoints}").format(endpoints=endpoints)
        )
    return matches[0]


def _store_keys(root: Path, mirror: KnownMirror) -> None:
    if not mirror.bucket:
        raise click.UsageError(
            _(
                "Only a bucket's keys are stored here. "
                "Branches and other machines use the credentials of git and ssh"
            )
        )
    keys = environment_keys()
    if keys is None:
        raise click.UsageError(_("No keys were found. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY"))
    # Try the keys first, so that a typo does not replace keys that work.
    open_bucket(mirror, keys)
    store_keys(root, mirror, keys)
    say(_("Stored the keys of {name} for publications from {root}").format(name=mirror.name, root=root))


def _forget(root: Path, target: Path, mirror: KnownMirror) -> None:
    with mirrors_lock(target):
        delete_keys(root, mirror)
        forget_mirror(target, mirror)
    say(
        _(
            "{name} will no longer be updated. "
            "If the site is still there, delete it, or expired lists will stay online"
        ).format(name=mirror.name)
    )


def _print_mirrors(root: Path, target: Path) -> None:
    if not known_mirrors(target):
        say(_("No copies are registered"))
    for reading in mirror_readings(root, target):
        say(join_texts(N_(". "), filter(None, (reading.message, reading.advice))))
