"""Computes the SHA-256 of every public data file, reusing the log's for unchanged files."""

from __future__ import annotations

import hashlib
import json
import os
import re
from collections.abc import Iterator
from datetime import datetime
from io import FileIO
from pathlib import Path

from generator.core.config.county_config import CountyConfig
from generator.core.git.filters import filtered_paths
from generator.core.git.run_git import git_output, run_git, try_git
from generator.core.system.atomic_write import write_unflushed
from generator.core.system.clutter import is_hidden_or_clutter
from generator.core.values.publication_log import CHINA, state_after
from generator.publish.log.log_file import LogFile
from generator.publish.storage.release_folders import RELEASES
from generator.read.folders.stored_files import CONTENT_README, canonical_path, is_named_freely
from generator.read.stems.standing_files import depends_on_folder, logged_file, logged_paths, standing_file

# A cache file in the publishing folder. It links a log entry to the git tree of the records it published.
_LOGGED_TREE = f"{RELEASES}/.records"


def record_hashes(config: CountyConfig) -> dict[str, str]:
    """Read every public record file and return its SHA-256, by its canonical path."""
    return hashes_below(config.settings.content, config.display_path(config.settings.content))


def hashes_below(content: Path, display_path: str) -> dict[str, str]:
    """Return the SHA-256 of every data file in ``content``, which the log calls ``display_path``."""
    files: dict[str, list[str]] = {}
    for path, logged in logged_paths(content, sorted(_files(str(content), ""))).items():
        # A document that states no date is not published, and neither is its name.
        if not is_named_freely(logged):
            files.setdefault(logged, []).append(path)
    hashes = {}
    for logged, twins in files.items():
        file = standing_file(content / path for path in twins) if twins[1:] else f"{content}/{twins[0]}"
        hashes[f"{display_path}/{logged}"] = _sha256(file)
    return hashes


def committed_tree(content: Path) -> str:
    """Return git's tree id of the folder ``content`` if that tree matches every record on disk, else "".

    It does not where a file is uncommitted or ignored, is a link or a submodule, passes through a filter,
    or is hidden from ``git status`` by assume-unchanged or skip-worktree.
    """
    tree = git_output(content, "rev-parse", "--verify", "--quiet", "HEAD:./")
    if not tree:
        return ""
    options = ("--porcelain", "-z", "--no-renames", "--untracked-files=all", "--ignored")
    for entry in run_git(content, "status", *options, "--", ".").split(b"\0")[:-1]:
        # Any change disqualifies the tree, except an ignored file ("!!") that is never read.
        name = os.fsdecode(entry[3:].rpartition(b"/")[2])
        if not (entry.startswith(b"!!") and is_hidden_or_clutter(name)):
            return ""
    index = b"\0" + run_git(content, "ls-files", "-z", "-v", "--stage")
    # Every entry must be a regular file (mode 100...) that git checks for changes (tag "H").
    if index.count(b"\0H 100") != index.count(b"\0") - 1:
        return ""
    paths = (os.fsdecode(entry[1]) for entry in re.finditer(rb"\t([^\0]*)", index))
    return "" if filtered_paths(content, paths) else tree


def hashes_from_log(
    config: CountyConfig, target: Path, log: LogFile, tree: str, moment: datetime
) -> dict[str, str] | None:
    """Return what ``record_hashes`` would, reading only the files that changed since the last publication.

    ``tree`` comes from ``committed_tree``. Returns None where all files must be read.
    """
    try:
        number, logged_tree, key = json.loads((target / _LOGGED_TREE).read_bytes())
        if not 0 < number <= len(log.entries) or key != _key(config, log, number, logged_tree, moment):
            return None
    except (OSError, ValueError, TypeError):
        return None
    content = config.settings.content
    command = ("diff-tree", "-r", "-z", "--name-only", "--no-renames")
    # In a subfolder git would compare only the paths below that subfolder's name: ":/" asks for all.
    diff = try_git(content, *command, logged_tree, tree, "--", ":/")
    if diff.returncode:
        return None
    display_path = config.display_path(content)
    hashes = state_after(log.entries[:number])
    changed = os.fsdecode(diff.stdout).split("\0")[:-1]
    if any(map(depends_on_folder, changed)):
        return None
    for path in map(canonical_path, changed):
        is_data = not is_hidden_or_clutter(path) and path != CONTENT_README
        if is_data and (file := logged_file(content, path)):
            hashes[f"{display_path}/{path}"] = _sha256(file)
        else:
            hashes.pop(f"{display_path}/{path}", None)
    return hashes


def save_logged_tree(config: CountyConfig, target: Path, log: LogFile, tree: str, moment: datetime) -> None:
    """Record below ``target`` that the newest entry of ``log`` published the records in the git ``tree``."""
    number = len(log.entries)
    note = [number, tree, _key(config, log, number, tree, moment)]
    write_unflushed(target / _LOGGED_TREE, json.dumps(note).encode())


def _key(config: CountyConfig, log: LogFile, number: int, tree: str, moment: datetime) -> str:
    """Return a digest that makes the cached tree id valid for one log, one working copy and one date only.

    Two checkouts of one tree can differ in their line endings, so every file is read once a day.
    """
    content = config.settings.content
    day = moment.astimezone(CHINA).date()
    inputs = (log.digest_of(number), tree, config.root, content, content.stat().st_ino, day)
    return hashlib.sha256(ascii(inputs).encode()).hexdigest()


def _sha256(path: Path | str) -> str:
    # A pipeline hashes every record in every run, and pathlib and a buffer would cost more than the hash.
    with FileIO(path) as file:
        return hashlib.sha256(file.read()).hexdigest()


def _files(repo_root: str, below: str) -> Iterator[str]:
    """Yield the files below ``repo_root`` that are neither hidden nor clutter."""
    with os.scandir(f"{repo_root}/{below}") as inside:
        for entry in inside:
            if is_hidden_or_clutter(entry.name):
                continue
            path = f"{below}{entry.name}"
            if entry.is_dir(follow_symlinks=False):
                yield from _files(repo_root, f"{path}/")
            elif entry.is_file() and path != CONTENT_README:
                yield path
