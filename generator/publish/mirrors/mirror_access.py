"""Opens a mirror's bucket with the right keys, and finds out whether unattended runs can reach a mirror."""

from __future__ import annotations

import shlex
from pathlib import Path

from generator.core.git.remote.copy_to_branch import is_remote_readable
from generator.core.language import _
from generator.publish.mirrors.bucket_client import Bucket, has_profile_keys
from generator.publish.mirrors.bucket_keys import BucketKeys, stored_keys
from generator.publish.mirrors.bucket_ownership import require_usable
from generator.publish.mirrors.known_mirrors import KnownMirror
from generator.publish.mirrors.rsync import can_log_in

# The first requests time out early, because the next publication is waiting for this one.
_PROBE_ATTEMPTS = 2
_PROBE_SECONDS = 10
# A hook or a nightly job has no SSH agent, and nobody to ask for a passphrase.
_UNATTENDED = {"SSH_AUTH_SOCK": "", "SSH_ASKPASS": "false", "SSH_ASKPASS_REQUIRE": "force"}


def open_bucket(mirror: KnownMirror, keys: BucketKeys | None) -> Bucket:
    """Return the bucket of ``mirror``; raises SetupError unless it exists, is suitable and takes the keys."""
    probe = Bucket(
        mirror.bucket, mirror.endpoint, keys=keys, attempts=_PROBE_ATTEMPTS, patience=_PROBE_SECONDS
    )
    require_usable(probe)
    return Bucket(mirror.bucket, mirror.endpoint, keys=keys)


def missing_keys(root: Path, target: Path, mirror: KnownMirror) -> str:
    """Return what to do if an unattended run has no keys for ``mirror``, else ""; raises SetupError."""
    if mirror.bucket:
        if stored_keys(root, mirror) or has_profile_keys():
            return ""
        return _(
            "The copy {name} has no stored keys, which pushes and nightly runs need. Run {command}"
        ).format(name=mirror.name, command=copies_command(root, target, "--store-keys", mirror))
    if mirror.machine:
        is_reached = can_log_in(root, mirror.machine, mirror.ssh, _UNATTENDED)
    else:
        is_reached = not mirror.remote or is_remote_readable(root, mirror.remote, _UNATTENDED)
    if is_reached:
        return ""
    return _(
        "An unattended run cannot reach the copy {name}. "
        "Check that it still exists, and that this user has a key or token that needs no passphrase"
    ).format(name=mirror.name)


def copies_command(root: Path, target: Path, option: str, mirror: KnownMirror) -> str:
    """Return the ``cunwu copies`` command with ``option`` for ``mirror``, which works in any folder."""
    return shlex.join(["cunwu", "copies", str(target.resolve()), option, mirror.name, "--root", str(root)])
