"""The access keys of buckets: from the environment, or stored for unattended runs.

Stored keys are in the git folder of the publishing clone, which is never served, committed or backed up.
"""

from __future__ import annotations

import json
import os
from collections.abc import Mapping
from dataclasses import asdict, dataclass, field
from pathlib import Path

from generator.core.git.run_git import git_output
from generator.core.language import _
from generator.core.system.atomic_write import write_atomic
from generator.core.values.finding import SetupError
from generator.publish.mirrors.known_mirrors import KnownMirror

_FILE = "cunwu-buckets/keys.json"


@dataclass(frozen=True, slots=True)
class BucketKeys:
    """What signs a request to a bucket; only temporary keys have a ``token``."""

    key_id: str = field(repr=False)
    secret: str = field(repr=False)
    token: str = field(default="", repr=False)
    region: str = ""


def environment_keys() -> BucketKeys | None:
    """Return the keys in the usual variables, without the white space that pasting adds."""
    names = ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN", "AWS_DEFAULT_REGION")
    keys = BucketKeys(*(os.environ.get(name, "").strip() for name in names))
    return keys if keys.key_id and keys.secret else None


def stored_keys(root: Path, mirror: KnownMirror) -> BucketKeys | None:
    """Return the keys that the clone at ``root`` has stored for a bucket."""
    return _read(root).get(_entry_name(mirror))


def store_keys(root: Path, mirror: KnownMirror, keys: BucketKeys) -> None:
    """Store the keys of a bucket where only this user can read them."""
    _write(root, _read(root) | {_entry_name(mirror): keys})


def delete_keys(root: Path, mirror: KnownMirror) -> None:
    """Delete the stored keys of a bucket, if there are any."""
    entries = _read(root)
    if entries.pop(_entry_name(mirror), None):
        _write(root, entries)


def _entry_name(mirror: KnownMirror) -> str:
    return f"{mirror.bucket} {mirror.endpoint}"


def _keys_file(root: Path) -> Path | None:
    folder = git_output(root, "rev-parse", "--absolute-git-dir")
    return Path(folder, _FILE) if folder else None


def _read(root: Path) -> dict[str, BucketKeys]:
    path = _keys_file(root)
    if path is None or not path.is_file():
        return {}
    try:
        return {name: BucketKeys(**fields) for name, fields in json.loads(path.read_bytes()).items()}
    except (ValueError, TypeError, AttributeError):
        raise SetupError(
            _("The stored keys cannot be read. Delete this file and store them again"), file=str(path)
        ) from None


def _write(root: Path, entries: Mapping[str, BucketKeys]) -> None:
    path = _keys_file(root)
    if path is None:
        raise SetupError(_("Keys are stored in the clone that you publish from; specify it with --root"))
    path.parent.mkdir(mode=0o700, exist_ok=True)
    content = json.dumps({name: asdict(keys) for name, keys in entries.items()})
    write_atomic(path, content.encode(), mode=0o600)
