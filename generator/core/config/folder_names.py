"""The names that the folder of a built-in item may have, such as finances/ or 财务/ for ``finance``.

The names are the item's own name, its ``title`` and its ``folders``, in any case. They come from the
program's schemas and not from a county's, so that a path has one meaning in every commit, hook and checkout.
The name of a county's custom item is never another item's alias.
"""

from __future__ import annotations

import os
import re
from collections.abc import Container
from functools import cache, lru_cache
from pathlib import Path, PurePosixPath

from generator import SHIPPED_FOLDER

_SCHEMAS = SHIPPED_FOLDER / "schemas"
# Every commit waits for these names, and searching the schemas is much faster than parsing them.
_NAMES = r"(?m)^title: (\S+)|^  folders: \[([^]]*)\]"
# The custom items of the current county. Each command, call of the API and configuration selects them,
# because most code that interprets a path has no county at hand.
_selected: frozenset[str] = frozenset()


@lru_cache(maxsize=1024)
def item_name(path: str) -> str:
    """Return the item that a schema file describes: "water" for water--2028.yaml or water.schema.json."""
    return PurePosixPath(path).stem.removesuffix(".schema").partition("--")[0]


def custom_items_in(root: Path | None) -> frozenset[str]:
    """Return the names of the items that only the county at ``root`` defines."""
    schemas = (root / "schemas").glob("*.*") if root else ()
    return frozenset(item_name(path.name) for path in schemas) - _built_in_items()


def select_custom_items(names: frozenset[str]) -> None:
    """Interpret folders for a county with these custom items, in place of those of the previous county."""
    global _selected  # noqa: PLW0603 (threads of the desk and of a build must see the same names)
    _selected = names


def item_of_folder(name: str, custom: Container[str] | None = None) -> str:
    """Return the name of the item that a folder is named after; any other ``name`` is returned unchanged.

    The ``custom`` items are those of the selected county by default.
    """
    if name in _built_in_items() or name.lower() in (_selected if custom is None else custom):
        return name
    spelling = name.lower().replace("-", "_").replace(" ", "_")
    return _items_by_name().get(spelling, name)


def in_own_folder(path: str) -> str:
    """Return the ``path`` of a file in an item's folder, with the item's own name for that folder."""
    folder, slash, name = path.rpartition("/")
    village, separator, item = folder.rpartition("/")
    return f"{village}{separator}{item_of_folder(item)}{slash}{name}"


def item_folders(folder: Path) -> list[Path]:
    """Return the existing folders of the same village and item as ``folder``, which need not exist itself.

    The folder with the item's own name comes first.
    """
    item = item_of_folder(folder.name)
    try:
        names = os.listdir(folder.parent)  # noqa: PTH208 (strings are faster)
    except OSError:
        return []
    names = [name for name in names if item_of_folder(name) == item]
    names.sort(key=lambda name: (name != item, name))
    return [folder.parent / name for name in names]


def item_file(path: Path) -> Path:
    """Return the file with the name of ``path`` in any folder of its item, or else the path for a new one."""
    candidates = [folder / path.name for folder in item_folders(path.parent)] or [path]
    return next(filter(Path.is_file, candidates), candidates[0])


@cache
def _built_in_items() -> frozenset[str]:
    return frozenset(path.stem for path in _SCHEMAS.glob("*.yaml"))


@cache
def _items_by_name() -> dict[str, str]:
    items = {}
    for item in _built_in_items():
        items[item] = item
        text = (_SCHEMAS / f"{item}.yaml").read_text(encoding="utf-8")
        for title, folders in re.findall(_NAMES, text):
            items |= dict.fromkeys((title or folders).replace(",", " ").split(), item)
    return items
