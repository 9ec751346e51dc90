"""Remove expired lists: lists of persons whose display is over are taken out of a release made while they
hung.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from datetime import date
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING

from generator.config.county_config import CountyConfig
from generator.messages.languages import Language
from generator.model.manifest import NAME as MANIFEST
from generator.model.manifest import Manifest, read_manifest
from generator.publish.display_periods import PublicationRegisters
from generator.publish.precompress import BROTLI, GZIP, compress
from generator.publish.stage_release import link_or_copy, manifest_in
from generator.publish.village_trees import (
    DisplayedList,
    VillageTree,
    VillageTrees,
    begin_tree,
    link_tree,
    list_trees,
    place_tree,
    read_tree,
    trees_of,
)

# Mostly no list has expired, so the code that renders pages is imported where it is used.
if TYPE_CHECKING:
    from generator.publish.expired_pages import ExpiredList

_PACKAGE, _HOME = "data/datapackage.json", "index.html"


@dataclass(frozen=True, slots=True)
class RemovedLists:
    """What was taken out of a release: how many lists, of which villages; and its manifest from then on."""

    lists: int
    villages: tuple[str, ...]
    manifest: Manifest


def withdraw(
    target: Path,
    release: Path,
    day: date,
    registers: PublicationRegisters,
    read: Callable[[Path], VillageTree | None] = read_tree,
) -> RemovedLists:
    """Take out of ``release`` the lists that nobody may see on ``day`` any more.

    Their pages say what they may say afterwards, and their data holds no more; everything else stays, and
    the manifests say what is there and which pages were changed on which day.
    ``read`` reads a village's tree.
    """
    manifest, trees_below = manifest_in(release), cache(list_trees)
    count, villages, parts = 0, [], dict(manifest.parts)
    for part, tree in trees_of(release, read).items():
        if over := expired_lists(tree, day, registers):
            from generator.publish.expired_pages import close_list

            slug = part.rpartition("/")[0]
            spans = registers.spans(slug, day)
            closed = {
                one: close_list(one, tree.files, slug, _span(one, spans), day, registers) for one in over
            }
            less, root = _without(target, trees_below(target), tree, closed, registers.config)
            link_tree(release, less)
            parts[part] = root
            count += len(over)
            villages.append(slug)
    if not count:
        return RemovedLists(0, (), manifest)
    manifest = Manifest(manifest.files, parts, manifest.facts)
    for path in (MANIFEST, f"{MANIFEST}{GZIP}", f"{MANIFEST}{BROTLI}"):
        # Other releases may hold the same file under their name.
        (release / path).unlink(missing_ok=True)
    (release / MANIFEST).write_bytes(manifest.content())
    compress(release, [MANIFEST], None)
    return RemovedLists(count, tuple(villages), manifest)


def expired_lists(tree: VillageTree, day: date, registers: PublicationRegisters) -> list[DisplayedList]:
    """Return the lists in ``tree`` that have expired on ``day``, also by a register corrected since."""
    if not tree.about.lists:
        return []
    slug = tree.about.part.rpartition("/")[0]
    spans = {} if registers.digest(slug) == tree.about.register else registers.spans(slug, day)
    return [one for one in tree.about.lists if one.is_over(day, _last(one, spans))]


def _last(one: DisplayedList, spans: Mapping[tuple[str, str], tuple[date, date]]) -> date | None:
    span = spans.get((one.item, one.stem))
    return span[1] if span is not None else None


def _span(one: DisplayedList, spans: Mapping[tuple[str, str], tuple[date, date]]) -> tuple[date | None, date]:
    """Return the first day of a list's display, where it is known, and the earlier of its last days."""
    end = date.fromisoformat(one.end)
    first, last = spans.get((one.item, one.stem), (None, end))
    return first, min(last, end)


def _without(
    target: Path,
    trees: VillageTrees,
    tree: VillageTree,
    over: Mapping[DisplayedList, ExpiredList],
    config: CountyConfig,
) -> tuple[VillageTree, str]:
    """Return a tree like ``tree`` that shows of ``over`` what may stay, and the root of its manifest."""
    part = tree.about.part
    before = read_manifest((tree.files / part).read_bytes())
    changed = dict(_changed(tree.files, part, before.files, over, config))
    gone = {path for one in over for path in one.paths} - changed.keys()
    files = {path: digest for path, digest in before.files.items() if path not in gone}
    files |= {path: hashlib.sha256(content).hexdigest() for path, content in changed.items()}
    slug = part.rpartition("/")[0]
    days = {f"{slug}/{one.item}/{one.stem}/": closed.day.isoformat() for one, closed in over.items()}
    manifest = Manifest(files, facts={**before.facts, **days})
    made = trees.find(part, manifest.root)
    if made is not None:
        return made, manifest.root
    made = begin_tree(target, part, manifest.root, files, trees.next_turn(part, manifest.root))
    for path in files:
        goal = made.files / path
        if path in changed:
            goal.parent.mkdir(parents=True, exist_ok=True)
            goal.write_bytes(changed[path])
        else:
            link_or_copy(tree.files / path, goal)
    (made.files / part).write_bytes(manifest.content())
    compress(made.files, [part, *files], tree.files)
    left = tuple(one for one in tree.about.lists if one not in over)
    # Nobody looked yet at what is new in it.
    made = made.knowing(mark="", lists=left, register=tree.about.register)
    return place_tree(made), manifest.root


def _changed(
    files: Path,
    part: str,
    before: Mapping[str, str],
    over: Mapping[DisplayedList, ExpiredList],
    config: CountyConfig,
) -> Iterator[tuple[str, bytes]]:
    """Yield the files that say something else once the lists ``over`` are closed."""
    from generator.publish.expired_pages import closed_page

    for one, closed in over.items():
        for path in one.paths:
            if path.endswith(".html"):
                language = _language_of(path, config)
                yield path, closed_page((files / path).read_text("utf-8"), closed, language)
        if closed.file is not None:
            yield closed.file.path, closed.file.content
    slug = part.rpartition("/")[0]
    package = f"{slug}/{_PACKAGE}"
    if package not in before:
        return
    content = _package((files / package).read_bytes(), over)
    yield package, content
    was, now = before[package], hashlib.sha256(content).hexdigest()
    for top in (slug, *(f"{language.code}/{slug}" for language in config.languages[1:])):
        home = f"{top}/{_HOME}"
        if home in before:
            text = (files / home).read_bytes().replace(was.encode(), now.encode())
            yield home, text.replace(f'"{was[:8]}"'.encode(), f'"{now[:8]}"'.encode())


def _package(before: bytes, over: Mapping[DisplayedList, ExpiredList]) -> bytes:
    """Return a village's Data Package with what is published of the lists ``over`` now."""
    from generator.pages.downloads.data_package import entry_line, package_text, schema_text

    package = json.loads(before)
    names = {path.rpartition("/")[2].rpartition(".")[0] for one in over for path in one.paths}
    files = {closed.file.path.rpartition("/")[2]: closed.file for closed in over.values() if closed.file}
    lines = []
    for entry in package.pop("resources"):
        file = files.get(entry["path"])
        if file is not None:
            entry |= {"bytes": len(file.content), "hash": f"sha256:{file.sha256}"}
        if file is not None or entry["name"] not in names:
            schema = entry.pop("schema")
            lines.append(entry_line(entry, schema_text(schema)))
    return package_text(package, lines).encode()


def _language_of(path: str, config: CountyConfig) -> Language | None:
    """Return the language of a page by the folder that it stands in."""
    from generator.pages.localised_sites import spoken_of

    prefix = path.partition("/")[0]
    main = config.languages[0] if config.languages else None
    language = next((one for one in config.languages[1:] if one.code == prefix), main)
    return spoken_of(language) if language is not None else None
