"""Finds the files of a site that are built from lists of persons, which the public repository lacks."""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import suppress
from functools import lru_cache
from pathlib import Path

from generator.core.values.site import ANSWERS, ENGLISH_COPY, file_name
from generator.publish.serving_rules import LIST_ROBOTS, temporary_pages_pattern
from generator.publish.storage.precompress import original_of
from generator.publish.storage.release_folders import files_below

Read = Callable[[str], bytes]
_PACKAGES = ("data/datapackage.json", f"data/datapackage{ENGLISH_COPY}.json")
_HOME = "index.html"


def is_list_file(path: str, lists: Collection[str]) -> bool:
    """Return whether a file of a site belongs to a list of persons; ``lists`` are the names of such items."""
    *folders, name = path.split("/")
    if not set(folders).isdisjoint(lists):
        return True
    # A download is at <village>/data/<name>.
    return folders[1:] == ["data"] and _list_name_pattern(frozenset(lists)).match(name) is not None


@lru_cache(maxsize=4)
def _list_name_pattern(lists: frozenset[str]) -> re.Pattern[str]:
    """Return a pattern for the download names of lists: the item's name, a hyphen and the period's year."""
    # With an empty stem, the name ends in the hyphen, which is cut off.
    items = "|".join(re.escape(file_name(item, "")[:-1]) for item in sorted(lists))
    return re.compile(rf"(?:{items})-[0-9]")


def files_with_persons(site: Path, lists: Sequence[str]) -> Iterator[Path]:
    """Yield the files of a site that list persons for a limited time: pages, data and compressed copies.

    ``lists`` are the names of the items that are lists of persons.
    """
    # Any folder may be that of a language.
    pattern = re.compile(temporary_pages_pattern(lists, [r"[^/]+"]))
    paths = [path for path in files_below(site) if pattern.search(f"/{path}")]
    all_paths = frozenset(paths)
    on_display = set[str]()
    for path in paths:
        folders = path.split("/")
        # A list's page is at <village>/<item>/<stem>/index.html, and its downloads are in <village>/data/.
        is_page = folders[-1] == _HOME and folders[-3] in lists
        if is_page and LIST_ROBOTS.encode() in (site / path).read_bytes():
            on_display |= {path, f"{folders[-4]}/data/{file_name(folders[-3], folders[-2])}"}
    for path in paths:
        original = original_of(path, all_paths) or path
        file_stem = original.rpartition(".")[0].removesuffix(ENGLISH_COPY)
        # The downloads of a document's tables end in a serial number, such as "-2".
        unnumbered = re.sub("-[0-9]+$", "", file_stem)
        if {original, file_stem, unnumbered} & on_display:
            yield site / path


def differs_by_lists(path: str, lists: Collection[str], published: Read, anew: Read) -> bool:
    """Return whether a published and a rebuilt file differ only in content from lists of persons.

    A village's Data Package names the lists' files, its home page shows the package's digest, and search has
    the totals of lists on display. Everything else must be equal.
    """
    if path.partition("/")[2] in _PACKAGES:
        return bool(_without_lists(published(path), lists) == _without_lists(anew(path), lists))
    if path.endswith(f"/search/{ANSWERS}"):
        return _lacks_only_lists(published(path), anew(path), lists)
    if not path.endswith(f"/{_HOME}"):
        return False
    slug = path.split("/")[-2]
    home = published(path)
    for package in _PACKAGES:
        # Only a village has a Data Package, and only a site with English pages has the English one.
        with suppress(OSError):
            old, new = (hashlib.sha256(read(f"{slug}/{package}")).hexdigest() for read in (published, anew))
            home = with_digest(home, old, new)
    return home == anew(path)


def with_digest(home: bytes, old: str, new: str) -> bytes:
    """Return a home page with the hash of its datapackage.json replaced, in both full and short form."""
    return home.replace(old.encode(), new.encode()).replace(f'"{old[:8]}"'.encode(), f'"{new[:8]}"'.encode())


def _lacks_only_lists(published: bytes, anew: bytes, lists: Collection[str]) -> bool:
    """Return whether two files of search answers are equal, except for lists that the rebuild lacked."""
    try:
        rebuilt = json.loads(anew)
        # The answers that the rebuild has. An answer with "until" expires with a list's display period.
        held = {(page["url"], page.get("source")) for page in rebuilt}
        comparable = [
            page
            for page in json.loads(published)
            if "until" not in page
            or page["url"].partition("/")[0] not in lists
            or (page["url"], page["source"]) in held
        ]
        return bool(rebuilt == comparable)
    except (ValueError, LookupError, TypeError, AttributeError):
        return False


def _without_lists(package: bytes, lists: Collection[str]) -> object:
    descriptor = json.loads(package)
    names = _list_name_pattern(frozenset(lists))
    descriptor["resources"] = [
        entry for entry in descriptor["resources"] if names.match(entry["name"]) is None
    ]
    return descriptor
