"""A village tree holds one village's published files, stored once for all releases that link to it.

It is named after the village and the "root" of its manifest, the hash over all entries. A "turn" is a serial
number for trees that would otherwise have the same name. A tree is "placed" once it is complete and has its
final name. The "register" is the village's publications.csv.
"""

from __future__ import annotations

import json
import os
import re
import shutil
from collections.abc import Callable, Iterable, Mapping
from dataclasses import asdict, dataclass, replace
from datetime import date
from pathlib import Path

from generator.core.system.atomic_write import write_unflushed
from generator.publish.storage.release_folders import (
    LAST_DAYS,
    UNFINISHED,
    kept_releases,
    remove_unfinished,
)

TREES = "villages"
_FILES = "files"
_METADATA = "about.json"
_GIT = "git.json"
# A tree's name holds this many hex digits of its manifest's root: enough to rule out collisions.
_DIGITS = 32
# The start of a release's link to a tree, such as ../../villages/<tree>/files/.
_LINK = re.compile(rf"(\.\./)+{TREES}/(?P<tree>[^/]+)/{_FILES}/")
# A tree's folder: <village>-<root>, followed by a turn such as ".1" unless that is 0.
_NAME = re.compile(r"(?P<stem>[^.].*-[0-9a-f]{32})(\.(?P<turn>[0-9]+))?")
# The fields of ``TreeMetadata`` that are stored under a different key in about.json.
_STORED_KEYS = {"rules_digest": "mark"}


@dataclass(frozen=True, slots=True)
class DisplayedList:
    """A published list of persons: its last date of display (``end``), and its pages and data files."""

    item: str
    stem: str
    end: str
    paths: tuple[str, ...]

    def is_over(self, day: date, now: date | None) -> bool:
        """Return whether ``day`` is after the list's last date of display.

        ``now`` is the end date that publications.csv gives today. It can shorten the display, but not extend
        it.
        """
        last = date.fromisoformat(self.end)
        return day > (min(last, now) if now is not None else last)


@dataclass(frozen=True, slots=True)
class TreeMetadata:
    """What about.json records about a tree."""

    part: str  # the path of its manifest
    tops: tuple[str, ...]  # the folders that releases link to
    lists: tuple[DisplayedList, ...] = ()
    rules_digest: str = ""  # of the privacy rules that the tree passed; "" if it was not scanned
    register: str = ""  # the SHA-256 of the register that gave the lists' last days
    file_count: int = 0  # the number of files in the manifest; 0 if unknown


@dataclass(frozen=True, slots=True)
class VillageTree:
    """A village's files in ``folder``, with their metadata."""

    folder: Path
    metadata: TreeMetadata

    @property
    def files(self) -> Path:
        """Return the folder that holds the village's files, under the paths that they have in the site."""
        return self.folder / _FILES

    @property
    def name(self) -> str:
        """Return the tree's final folder name, without the prefix that marks it as unfinished."""
        return self.folder.name.removeprefix(UNFINISHED)

    def update_metadata(
        self, *, rules_digest: str, lists: tuple[DisplayedList, ...], register: str
    ) -> VillageTree:
        """Update the metadata on disk and return the updated tree."""
        tree = replace(
            self, metadata=replace(self.metadata, rules_digest=rules_digest, lists=lists, register=register)
        )
        stored = {_STORED_KEYS.get(key, key): value for key, value in asdict(tree.metadata).items()}
        content = json.dumps(stored, ensure_ascii=False).encode()
        write_unflushed(self.folder / _METADATA, content)
        return tree

    def git_tree_ids(self) -> dict[str, str]:
        """Return the git tree id of each top folder, as saved by the last copy to a branch."""
        try:
            tree_ids = json.loads((self.folder / _GIT).read_bytes())
            return {top_folder: str(tree_ids[top_folder]) for top_folder in self.metadata.tops}
        except (OSError, ValueError, KeyError, TypeError):
            return {}

    def save_git_tree_ids(self, names: Mapping[str, str]) -> None:
        """Save the git tree id of each top folder; the files of a placed tree never change."""
        tree_ids = {top_folder: names[top_folder] for top_folder in self.metadata.tops if top_folder in names}
        if tree_ids != self.git_tree_ids():
            write_unflushed(self.folder / _GIT, json.dumps(tree_ids, ensure_ascii=False).encode())


def begin_tree(
    target: Path, manifest_name: str, root_hash: str, paths: Iterable[str], turn: int = 0
) -> VillageTree:
    """Return an empty tree for the village manifest ``manifest_name``, its ``root_hash`` and ``paths``.

    ``turn`` numbers the trees that have the same village and root.
    """
    name = f"{_stem(manifest_name, root_hash)}.{turn}" if turn else _stem(manifest_name, root_hash)
    folder = target / TREES / f"{UNFINISHED}{name}"
    (folder / _FILES).mkdir(parents=True)
    slug = manifest_name.rpartition("/")[0]
    files = list(paths)
    folders = {_village_folder(path, slug) for path in (manifest_name, *files)}
    tops = sorted(top_folder for top_folder in folders if top_folder is not None)
    return VillageTree(folder, TreeMetadata(manifest_name, tuple(tops), file_count=len(files)))


def place_tree(tree: VillageTree) -> VillageTree:
    """Rename a finished tree from its temporary name to its final name."""
    placed = tree.folder.with_name(tree.name)
    tree.folder.rename(placed)
    return replace(tree, folder=placed)


@dataclass(frozen=True, slots=True)
class VillageTrees:
    """An index of stored village trees: the highest serial number and its folder, by village and hash."""

    known: Mapping[str, tuple[int, Path]]

    def find(self, manifest_name: str, root_hash: str) -> VillageTree | None:
        """Return the tree of the village whose manifest is ``manifest_name`` with ``root_hash``, or None."""
        newest = self.known.get(_stem(manifest_name, root_hash))
        return read_tree(newest[1]) if newest is not None else None

    def next_turn(self, manifest_name: str, root_hash: str) -> int:
        """Return the serial number for the next tree with the same village and root hash."""
        newest = self.known.get(_stem(manifest_name, root_hash))
        return newest[0] + 1 if newest is not None else 0


def list_trees(target: Path) -> VillageTrees:
    """Return the trees below ``target``."""
    newest: dict[str, tuple[int, Path]] = {}
    folder = target / TREES
    if folder.is_dir():
        for path in folder.iterdir():
            match = _NAME.fullmatch(path.name)
            if match is not None:
                turn = int(match["turn"] or 0)
                newest[match["stem"]] = max((turn, path), newest.get(match["stem"], (turn, path)))
    return VillageTrees(newest)


def read_tree(folder: Path) -> VillageTree | None:
    """Return the village tree in ``folder``; None if the folder is not a tree or is damaged."""
    try:
        with open(f"{folder}/{_METADATA}", "rb", buffering=0) as file:  # noqa: PTH123 (thousands of villages)
            stored = json.loads(file.read())
        lists = tuple(
            DisplayedList(entry["item"], entry["stem"], entry["end"], tuple(entry["paths"]))
            for entry in stored["lists"]
        )
        metadata = TreeMetadata(
            part=stored["part"],
            tops=tuple(stored["tops"]),
            lists=lists,
            rules_digest=stored["mark"],
            register=stored["register"],
            file_count=int(stored.get("file_count", 0)),
        )
    except (OSError, ValueError, KeyError, TypeError):
        return None
    has_manifest = os.path.isfile(f"{folder}/{_FILES}/{metadata.part}")  # noqa: PTH113 (as above)
    return VillageTree(folder, metadata) if has_manifest else None


def tree_reader(trees: Iterable[VillageTree] = ()) -> Callable[[Path], VillageTree | None]:
    """Return a caching ``read_tree`` whose cache starts with ``trees``."""
    by_name = {tree.name: tree for tree in trees}

    def read(folder: Path) -> VillageTree | None:
        if folder.name not in by_name and (tree := read_tree(folder)) is not None:
            by_name[folder.name] = tree
        return by_name.get(folder.name)

    return read


def link_tree(release: Path, tree: VillageTree) -> None:
    """Link ``release`` to ``tree``, replacing its link to another tree of the village."""
    for top_folder in tree.metadata.tops:
        destination = f"{'../' * (top_folder.count('/') + 2)}{TREES}/{tree.name}/{_FILES}/{top_folder}"
        try:
            os.symlink(destination, f"{release}/{top_folder}", target_is_directory=True)  # noqa: PTH211 (as above)
        except (FileExistsError, FileNotFoundError):
            link = release / top_folder
            link.parent.mkdir(parents=True, exist_ok=True)
            temporary = link.with_name(f"{UNFINISHED}{link.name}")
            temporary.unlink(missing_ok=True)
            temporary.symlink_to(destination, target_is_directory=True)
            temporary.replace(link)


def tree_in(release: Path, manifest_name: str) -> VillageTree | None:
    """Return the tree that ``release`` links to for the village manifest ``manifest_name``, or None."""
    link = (release / manifest_name).parent
    match = _LINK.match(link.readlink().as_posix()) if link.is_symlink() else None
    return read_tree(release.parents[1] / TREES / match["tree"]) if match else None


def trees_of(release: Path, read: Callable[[Path], VillageTree | None] = read_tree) -> dict[str, VillageTree]:
    """Return the village trees that ``release`` links to, by manifest path; ``read`` loads one tree."""
    by_manifest: dict[str, VillageTree] = {}
    trees = release.parents[1] / TREES
    for name in sorted(_linked_tree_names(release)):
        tree = read(trees / name)
        if tree is not None:
            by_manifest[tree.metadata.part] = tree
    return by_manifest


def garbage_collect(target: Path) -> None:
    """Remove unfinished trees, and trees that no release links to."""
    in_use = {name for release in kept_releases(target) for name in _linked_tree_names(release)}
    trees = target / TREES
    if trees.is_dir():
        remove_unfinished(trees)
        for folder in trees.iterdir():
            is_ours = _NAME.fullmatch(folder.name) or folder.name.startswith(f"{LAST_DAYS}-")
            if is_ours and folder.name not in in_use:
                shutil.rmtree(folder)


def _linked_tree_names(release: Path) -> set[str]:
    """Return the names of the trees that ``release`` links to."""
    names: set[str] = set()
    folders = [str(release)]
    while folders:
        with os.scandir(folders.pop()) as entries:
            for entry in entries:
                # Skip the expiry markers (LAST_DAYS): they have a folder for every list's page, and no link
                # to a tree.
                if entry.is_symlink():
                    link = _LINK.match(os.readlink(entry.path))  # noqa: PTH115 (hundreds of villages)
                    if link is not None:
                        names.add(link["tree"])
                elif entry.is_dir() and entry.name != LAST_DAYS:
                    folders.append(entry.path)
    return names


def _stem(manifest_name: str, root_hash: str) -> str:
    return f"{manifest_name.rpartition('/')[0].replace('/', '_')}-{root_hash[:_DIGITS]}"


def _village_folder(path: str, slug: str) -> str | None:
    """Return the village's folder in ``path``, with the language folder above it if there is one."""
    names = path.split("/")[:-1]
    return "/".join(names[: names.index(slug) + 1]) if slug in names else None
