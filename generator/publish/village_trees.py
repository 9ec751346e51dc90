"""Village trees: the files of one village as they are published, kept once for all the releases that show
them.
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

from generator.publish.release_folders import LAST_DAYS, PART, kept_releases, remove_unfinished
from generator.system.atomic_write import write_atomic

TREES = "villages"
_FILES, _ABOUT, _GIT = "files", "about.json", "git.json"
# Of a root so much names a tree: as many bits as nobody finds twice.
_DIGITS = 32
_LINK = re.compile(rf"(\.\./)+{TREES}/(?P<tree>[^/]+)/{_FILES}/")
_NAME = re.compile(r"(?P<stem>[^.].*-[0-9a-f]{32})(\.(?P<turn>[0-9]+))?")


@dataclass(frozen=True, slots=True)
class DisplayedList:
    """A list of persons that a tree shows until the end of the day ``end``: its pages and its data files."""

    item: str
    stem: str
    end: str
    paths: tuple[str, ...]

    def is_over(self, day: date, now: date | None) -> bool:
        """Return whether nobody may see it on ``day``; ``now`` is its end as the register says today."""
        last = date.fromisoformat(self.end)
        return day > (min(last, now) if now is not None else last)


@dataclass(frozen=True, slots=True)
class TreeMetadata:
    """What is known of a tree: its manifest's path, the folders that are linked to, the lists that it shows.

    ``mark`` names the rules by which it was found to be without personal data, "" where it was not looked at;
    ``register`` is the SHA-256 of the register that says until when the lists hang.
    """

    part: str
    tops: tuple[str, ...]
    lists: tuple[DisplayedList, ...] = ()
    mark: str = ""
    register: str = ""
    file_count: int = 0


@dataclass(frozen=True, slots=True)
class VillageTree:
    """A village's files in ``folder``, beside what is known of them."""

    folder: Path
    about: TreeMetadata

    @property
    def files(self) -> Path:
        """Return the folder below which the files lie by their paths in the site."""
        return self.folder / _FILES

    @property
    def name(self) -> str:
        """Return what the tree is called once it is placed."""
        return self.folder.name.removeprefix(PART)

    def knowing(self, *, mark: str, lists: tuple[DisplayedList, ...], register: str) -> VillageTree:
        """Return the tree with what is known of it put right, and written down."""
        tree = replace(self, about=replace(self.about, mark=mark, lists=lists, register=register))
        content = json.dumps(asdict(tree.about), ensure_ascii=False).encode()
        write_atomic(self.folder / _ABOUT, content)
        return tree

    def git_names(self) -> dict[str, str]:
        """Return what git called each of the tree's folders when they were last put on a branch, by path."""
        try:
            kept = json.loads((self.folder / _GIT).read_bytes())
            return {top: str(kept[top]) for top in self.about.tops}
        except (OSError, ValueError, KeyError, TypeError):
            return {}

    def keep_git_names(self, names: Mapping[str, str]) -> None:
        """Write down what git calls each of the tree's folders: once placed, no file of it changes."""
        kept = {top: names[top] for top in self.about.tops if top in names}
        if kept != self.git_names():
            write_atomic(self.folder / _GIT, json.dumps(kept, ensure_ascii=False).encode())


def begin_tree(target: Path, part: str, root: str, paths: Iterable[str], turn: int = 0) -> VillageTree:
    """Return an empty tree for the village whose manifest is ``part`` with ``root``; ``paths`` are its files.

    ``turn`` tells it from those that are there already.
    """
    name = f"{_stem(part, root)}.{turn}" if turn else _stem(part, root)
    folder = target / TREES / f"{PART}{name}"
    (folder / _FILES).mkdir(parents=True)
    slug = part.rpartition("/")[0]
    files = list(paths)
    tops = sorted({top for path in (part, *files) if (top := _top(path, slug)) is not None})
    return VillageTree(folder, TreeMetadata(part, tuple(tops), file_count=len(files)))


def place_tree(tree: VillageTree) -> VillageTree:
    """Let a tree that is whole stand beside the others."""
    placed = tree.folder.with_name(tree.name)
    tree.folder.rename(placed)
    return replace(tree, folder=placed)


@dataclass(frozen=True, slots=True)
class VillageTrees:
    """The trees below a target: the folder of the last one made of each name, and how often it was made."""

    known: Mapping[str, tuple[int, Path]]

    def find(self, part: str, root: str) -> VillageTree | None:
        """Return the tree of the village whose manifest is ``part`` with ``root``, or None."""
        found = self.known.get(_stem(part, root))
        return read_tree(found[1]) if found is not None else None

    def next_turn(self, part: str, root: str) -> int:
        """Return the turn of the next tree of that name."""
        found = self.known.get(_stem(part, root))
        return found[0] + 1 if found is not None else 0


def list_trees(target: Path) -> VillageTrees:
    """Return the trees below ``target``."""
    known: dict[str, tuple[int, Path]] = {}
    folder = target / TREES
    for path in folder.iterdir() if folder.is_dir() else ():
        found = _NAME.fullmatch(path.name)
        if found is not None:
            turn = int(found["turn"] or 0)
            known[found["stem"]] = max((turn, path), known.get(found["stem"], (turn, path)))
    return VillageTrees(known)


def read_tree(folder: Path) -> VillageTree | None:
    """Return the tree in ``folder``, or None where it is none, or is damaged."""
    try:
        with open(f"{folder}/{_ABOUT}", "rb", buffering=0) as file:  # noqa: PTH123 (thousands of villages)
            kept = json.loads(file.read())
        lists = tuple(
            DisplayedList(one["item"], one["stem"], one["end"], tuple(one["paths"])) for one in kept["lists"]
        )
        about = TreeMetadata(
            kept["part"],
            tuple(kept["tops"]),
            lists,
            kept["mark"],
            kept["register"],
            int(kept.get("file_count", 0)),
        )
    except (OSError, ValueError, KeyError, TypeError):
        return None
    has_manifest = os.path.isfile(f"{folder}/{_FILES}/{about.part}")  # noqa: PTH113 (as above)
    return VillageTree(folder, about) if has_manifest else None


def tree_reader(trees: Iterable[VillageTree] = ()) -> Callable[[Path], VillageTree | None]:
    """Return a ``read_tree`` that reads each tree once, and none of the placed ``trees`` again."""
    by_name = {tree.name: tree for tree in trees}

    def read(folder: Path) -> VillageTree | None:
        if folder.name not in by_name and (tree := read_tree(folder)) is not None:
            by_name[folder.name] = tree
        return by_name.get(folder.name)

    return read


def link_tree(release: Path, tree: VillageTree) -> None:
    """Let ``release`` show ``tree``, in the place of the one that it showed of that village before."""
    for top in tree.about.tops:
        destination = f"{'../' * (top.count('/') + 2)}{TREES}/{tree.name}/{_FILES}/{top}"
        try:
            os.symlink(destination, f"{release}/{top}", target_is_directory=True)  # noqa: PTH211 (as above)
        except (FileExistsError, FileNotFoundError):
            link = release / top
            link.parent.mkdir(parents=True, exist_ok=True)
            draft = link.with_name(f"{PART}{link.name}")
            draft.unlink(missing_ok=True)
            draft.symlink_to(destination, target_is_directory=True)
            draft.replace(link)


def tree_in(release: Path, part: str) -> VillageTree | None:
    """Return the tree that ``release`` links to for the village whose manifest is ``part``, or None."""
    link = (release / part).parent
    match = _LINK.match(link.readlink().as_posix()) if link.is_symlink() else None
    return read_tree(release.parents[1] / TREES / match["tree"]) if match else None


def trees_of(release: Path, read: Callable[[Path], VillageTree | None] = read_tree) -> dict[str, VillageTree]:
    """Return the trees that ``release`` shows, by the paths of their manifests; ``read`` reads one."""
    found: dict[str, VillageTree] = {}
    trees = release.parents[1] / TREES
    for name in sorted(_linked(release)):
        tree = read(trees / name)
        if tree is not None:
            found[tree.about.part] = tree
    return found


def garbage_collect(target: Path) -> None:
    """Remove the trees that no release shows, and what was left of some that were never placed."""
    shown = {name for release in kept_releases(target) for name in _linked(release)}
    trees = target / TREES
    if trees.is_dir():
        remove_unfinished(trees)
        for folder in trees.iterdir():
            if folder.name not in shown:
                shutil.rmtree(folder)


def _linked(release: Path) -> set[str]:
    """Return the names of the trees that ``release`` shows."""
    found: set[str] = set()
    folders = [str(release)]
    while folders:
        with os.scandir(folders.pop()) as entries:
            for entry in entries:
                # The last days hold a folder for each page that shows persons, and no tree.
                if entry.is_symlink():
                    link = _LINK.match(os.readlink(entry.path))  # noqa: PTH115 (hundreds of villages)
                    if link is not None:
                        found.add(link["tree"])
                elif entry.is_dir() and entry.name != LAST_DAYS:
                    folders.append(entry.path)
    return found


def _stem(part: str, root: str) -> str:
    return f"{part.rpartition('/')[0].replace('/', '_')}-{root[:_DIGITS]}"


def _top(path: str, slug: str) -> str | None:
    """Return the folder of ``path`` that is the village's alone, in whichever language's folder it stands."""
    names = path.split("/")[:-1]
    return "/".join(names[: names.index(slug) + 1]) if slug in names else None
