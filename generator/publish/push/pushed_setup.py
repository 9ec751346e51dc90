"""Refuses a push after which the county could not be built.

The "set-up" is the county's configuration: its settings, schemas, theme and custom pages. A "place file" is a
village.yaml or a township.yaml.
"""

from __future__ import annotations

import tempfile
from collections.abc import Callable, Iterable
from pathlib import Path

from generator.core.config.config_reader import load_section
from generator.core.config.county_config import load_config
from generator.core.git.repository import Repository
from generator.core.git.run_git import run_git
from generator.core.values.finding import SetupError
from generator.core.values.publication_log import SET_UP_PATHS
from generator.read.folders.find_files import walk_county
from generator.read.folders.own_addresses import own_folders, require_free_addresses

_PLACE_FILES = ("/village.yaml", "/township.yaml")


def require_sound_setup(repo_root: Path, old: str, new: str, *, prefix: str = "") -> None:
    """Raise SetupError if ``old``..``new`` leaves the set-up broken, or gives two pages one address.

    A set-up that was already broken blocks no push that leaves it alone. ``prefix`` is the county's folder in
    the repository, with a trailing slash.
    """
    repository = Repository(repo_root)
    # Git passes an id of zeros for a branch that did not exist.
    before = repository.find(old) if old.strip("0") else None
    tip = repository.find(new)
    if tip is None:
        return
    changed = repository.changes(before, tip) if before else {}
    tops = {path.removeprefix(prefix).partition("/")[0] for path in changed if path.startswith(prefix)}
    if before is None or not tops.isdisjoint(SET_UP_PATHS):
        error = _setup_error(repository, tip, prefix)
    elif any(map(_is_place_file, changed)):
        error = _setup_error(repository, tip, prefix)
        if error and _setup_error(repository, before, prefix):
            return
    else:
        return
    if error:
        raise error


def _is_place_file(path: str) -> bool:
    return path.endswith(_PLACE_FILES)


def _setup_error(repository: Repository, commit: str, prefix: str) -> SetupError | None:
    """Return what is wrong with the set-up of ``commit``, or None."""
    with tempfile.TemporaryDirectory(prefix="cunwu-") as folder:
        root = Path(folder).resolve()

        def extract(names: Iterable[str], is_wanted: Callable[[str], bool] = bool) -> bool:
            blobs = _blobs(repository, commit, [f"{prefix}{name}" for name in names])
            paths = list(filter(is_wanted, blobs))
            for path, content in zip(paths, repository.read([blobs[path] for path in paths]), strict=True):
                destination = root / path.removeprefix(prefix)
                destination.parent.mkdir(parents=True, exist_ok=True)
                destination.write_bytes(content or b"")
            return bool(paths)

        if not extract(SET_UP_PATHS):
            return None
        try:
            content = load_section(root / "site_config/county.yaml", root).text("content", "content")
            if (records := (root / content).resolve()).is_relative_to(root):
                # Records are checked table by table and never block a push.
                records.mkdir(parents=True, exist_ok=True)
                config = load_config(root)
                if own_folders(root):
                    extract([records.relative_to(root).as_posix()], _is_place_file)
                    require_free_addresses(config, walk_county(config))
        except SetupError as error:
            return error
    return None


def _blobs(repository: Repository, commit: str, names: list[str]) -> dict[str, str]:
    """Return the blob id of every plain file below ``names`` at ``commit``, by path."""
    command = ("ls-tree", "-r", "-z", commit)
    listed = run_git(repository.repo_root, *command, "--", *names)
    entries = (line.partition("\t") for line in listed.decode("utf-8", "surrogateescape").split("\0"))
    # The metadata are the mode, the type and the id. A regular file's mode starts with 100.
    return {path: metadata.split()[2] for metadata, _tab, path in entries if metadata.startswith("100")}
