"""Keeps rolled-back villages at their old version until their data changes again."""

from __future__ import annotations

import json
import os
from collections.abc import Collection
from pathlib import Path
from typing import NamedTuple

from generator.core.config.county_config import CountyConfig
from generator.core.config.engine_version import LOCK
from generator.core.config.site_address import SERVED_AT
from generator.core.git.run_git import git_output, try_git
from generator.core.system.atomic_write import write_atomic
from generator.core.values.manifest import HELD, Manifest
from generator.core.values.publication_log import SET_UP_PATHS
from generator.publish.storage.release_folders import RELEASES
from generator.read.folders.find_files import COUNTY, TOWNSHIP

_STATE_FILE = f"{RELEASES}/.held-villages"
_CONFIG_PATHS = (*SET_UP_PATHS, f":(exclude){LOCK}", f":(exclude){SERVED_AT}")


class _Difference(NamedTuple):
    """The villages' folders that differ between two commits, and whether the configuration does."""

    folders: frozenset[str]
    has_config: bool


def note_rollback(config: CountyConfig, target: Path, restored: Manifest) -> None:
    """Save below ``target`` which villages the rollback undoes: those changed since ``restored``."""
    head = git_output(config.settings.content, "rev-parse", "--verify", "--quiet", "HEAD") or ""
    since = _changed_since(config, restored.facts.get("commit", "")) or _Difference(frozenset(), False)
    note = [head, sorted({*since.folders, *restored.named(HELD)}), since.has_config]
    write_atomic(target / _STATE_FILE, json.dumps(note).encode())


def still_held(config: CountyConfig, target: Path, folders: Collection[str]) -> set[str]:
    """Return those village ``folders`` that the last rollback reverted and that have not changed since.

    A rollback that reverted the configuration applies to every village, until the configuration changes
    again. The result is empty if the rollback's saved state or its commit cannot be read.
    """
    try:
        head, rolled_back, is_for_config = json.loads((target / _STATE_FILE).read_bytes())
    except (OSError, ValueError, TypeError):
        return set()
    since = _changed_since(config, head)
    if since is None:
        return set()
    holds_all = is_for_config and not since.has_config
    held = set(folders) if holds_all else set(folders) & set(rolled_back)
    return held - since.folders


def has_other_config(config: CountyConfig, commit: str) -> bool:
    """Return whether the committed configuration is known to differ from that of ``commit``."""
    compare = ("diff", "--quiet", "--end-of-options", commit, "HEAD", "--", *_CONFIG_PATHS)
    return try_git(config.root, *compare).returncode == 1


def _changed_since(config: CountyConfig, commit: str) -> _Difference | None:
    """Return what differs between ``commit`` and HEAD; None where the repository lacks that commit."""
    if not commit:
        return None
    command = ("diff", "--name-only", "-z", "--no-renames", "--relative", "--end-of-options")
    diff = try_git(config.settings.content, *command, commit, "HEAD", "--", ".")
    if diff.returncode:
        return None
    paths = os.fsdecode(diff.stdout).split("\0")[:-1]
    return _Difference(frozenset(map(folder_of, paths)), has_other_config(config, commit))


def folder_of(path: str) -> str:
    """Return the folder of the village or office that owns ``path``, which is below the content root."""
    top_folder, _slash, rest = path.partition("/")
    if top_folder == COUNTY:
        return top_folder
    # A file directly in a township's folder belongs to the township's own office.
    return f"{top_folder}/{rest.partition('/')[0] if '/' in rest else TOWNSHIP}"
