"""Removes expired lists of persons from a release that was built while they were on display.

A "tree" is the folder of one village's published files; it is never edited, but copied. To "close" a list is
to replace its page by one without names. The "register" (publications.csv) gives the days of display.
``Manifest.parts`` maps the path of each village's manifest to its root hash.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING

from generator._internal.config.county_config import CountyConfig
from generator._internal.messages.languages import Language
from generator._internal.model.frozen import frozen
from generator._internal.model.manifest import NAME as MANIFEST
from generator._internal.model.manifest import Manifest, read_manifest
from generator._internal.model.shown_records import NAME as SHOWN
from generator._internal.model.shown_records import ShownState, aspects_text, read_aspects, read_shown
from generator._internal.publish.display_periods import PublicationRegisters
from generator._internal.publish.releases.precompress import BROTLI, GZIP
from generator._internal.publish.releases.stage_release import link_or_copy, manifest_in
from generator._internal.publish.releases.village_trees import (
    DisplayedList,
    TreeMetadata,
    VillageTree,
    VillageTrees,
    begin_tree,
    link_tree,
    list_trees,
    place_tree,
    read_tree,
    trees_of,
)
from generator._internal.records.stored_files import COMMITMENT_SUFFIX

# Mostly no list has expired, so the code that renders pages is imported where it is used.
if TYPE_CHECKING:
    from generator._internal.publish.expired_pages import ExpiredList

_PACKAGE, _HOME = "data/datapackage.json", "index.html"


@frozen
class RemovedLists:
    """How many lists were removed from a release, in which villages, and the release's new manifest."""

    lists: int
    villages: tuple[str, ...]
    manifest: Manifest


def remove_expired_lists(
    target: Path,
    release: Path,
    day: date,
    registers: PublicationRegisters,
    read: Callable[[Path], VillageTree | None] = read_tree,
) -> RemovedLists:
    """Remove from ``release`` the lists that have expired on ``day``.

    Their pages and downloads are rewritten, and the manifests record which pages changed on which day.
    Everything else stays. ``read`` reads a village tree.
    """
    manifest, trees_below = manifest_in(release), cache(list_trees)
    count, villages, parts = 0, [], dict(manifest.parts)
    for manifest_path, tree in trees_of(release, read).items():
        if expired := expired_lists(tree, day, registers):
            from generator._internal.publish.expired_pages import close_list

            slug = manifest_path.rpartition("/")[0]
            spans = registers.spans(_present_slug(tree, registers), day)
            closed = {
                displayed: close_list(displayed, tree.files, slug, _span(displayed, spans), day, registers)
                for displayed in expired
            }
            new_tree, root_hash = _tree_without(target, trees_below(target), tree, closed, registers.config)
            link_tree(release, new_tree)
            parts[manifest_path] = root_hash
            count += len(expired)
            villages.append(slug)
    if not count:
        return RemovedLists(0, (), manifest)
    return RemovedLists(count, tuple(villages), with_parts(release, manifest, parts))


def with_parts(release: Path, manifest: Manifest, parts: Mapping[str, str]) -> Manifest:
    """Write and return the manifest of ``release`` with new roots for the villages ``parts``."""
    manifest = Manifest(manifest.files, {**manifest.parts, **parts}, manifest.facts)
    for path in (MANIFEST, f"{MANIFEST}{GZIP}", f"{MANIFEST}{BROTLI}"):
        # Unlink first: other releases may hold hard links to the file.
        (release / path).unlink(missing_ok=True)
    (release / MANIFEST).write_bytes(manifest.content())
    return manifest


def expired_lists(tree: VillageTree, day: date, registers: PublicationRegisters) -> list[DisplayedList]:
    """Return the lists in ``tree`` that have expired on ``day``, also by a register corrected since."""
    if not tree.metadata.lists:
        return []
    slug = tree.metadata.part.rpartition("/")[0]
    if registers.digest(slug) != tree.metadata.register:
        slug = _present_slug(tree, registers)
    if registers.digest(slug) == tree.metadata.register or registers.village(slug) is None:
        return [displayed for displayed in tree.metadata.lists if displayed.is_over(day, None)]
    spans = registers.spans(slug, day)
    ends = {displayed: _span(displayed, spans)[1] for displayed in tree.metadata.lists}
    return [displayed for displayed, end in ends.items() if end is None or displayed.is_over(day, end)]


def _present_slug(tree: VillageTree, registers: PublicationRegisters) -> str:
    """Return today's slug of the village that ``tree`` was built from; another may have taken its address."""
    slug = tree.metadata.part.rpartition("/")[0]
    path = tree.files / slug / SHOWN
    page_states = read_shown(path.read_bytes()) if path.is_file() else None
    return (page_states is not None and registers.slug_at(page_states.folder)) or slug


def _span(
    displayed: DisplayedList, spans: Mapping[tuple[str, str], tuple[date, date]]
) -> tuple[date | None, date | None]:
    """Return the first and the last day of a list's display in today's register; None where it has none."""
    return spans.get((displayed.item, displayed.stem), (None, None))


def _tree_without(
    target: Path,
    trees: VillageTrees,
    tree: VillageTree,
    expired: Mapping[DisplayedList, ExpiredList],
    config: CountyConfig,
) -> tuple[VillageTree, str]:
    """Return a copy of ``tree`` with the lists ``expired`` closed, and the root of its manifest."""
    manifest_path = tree.metadata.part
    before = read_manifest((tree.files / manifest_path).read_bytes())
    changed = dict(_rewritten_files(tree.files, manifest_path, before.files, expired, config))
    gone = {path for displayed in expired for path in displayed.paths} - changed.keys()
    slug = manifest_path.rpartition("/")[0]
    days = {
        f"{slug}/{displayed.item}/{displayed.stem}/": closed.day.isoformat()
        for displayed, closed in expired.items()
    }
    remaining = tuple(displayed for displayed in tree.metadata.lists if displayed not in expired)
    # The rewritten pages have not been scanned for personal data yet.
    metadata = replace(tree.metadata, rules_digest="", lists=remaining)
    left = {path: digest for path, digest in before.files.items() if path not in gone}
    return edited_tree(target, trees, tree, changed, metadata, Manifest(left, facts={**before.facts, **days}))


def edited_tree(
    target: Path,
    trees: VillageTrees,
    tree: VillageTree,
    changed: Mapping[str, bytes],
    metadata: TreeMetadata,
    kept: Manifest | None = None,
) -> tuple[VillageTree, str]:
    """Return a copy of ``tree`` with the files ``changed``, and the root of its manifest.

    ``kept`` has the other files and the metadata, where they differ from the tree's.
    """
    manifest_path = tree.metadata.part
    kept = kept or read_manifest((tree.files / manifest_path).read_bytes())
    files = {**kept.files, **{path: hashlib.sha256(content).hexdigest() for path, content in changed.items()}}
    manifest = Manifest(files, facts=kept.facts)
    new_tree = trees.find(manifest_path, manifest.root)
    if new_tree is not None:
        return new_tree, manifest.root
    new_tree = begin_tree(
        target, manifest_path, manifest.root, files, trees.next_turn(manifest_path, manifest.root)
    )
    for path in files:
        destination = new_tree.files / path
        if path in changed:
            destination.parent.mkdir(parents=True, exist_ok=True)
            destination.write_bytes(changed[path])
        else:
            link_or_copy(tree.files / path, destination)
    (new_tree.files / manifest_path).write_bytes(manifest.content())
    new_tree = new_tree.update_metadata(
        rules_digest=metadata.rules_digest, lists=metadata.lists, register=metadata.register
    )
    return place_tree(new_tree), manifest.root


def _rewritten_files(
    files: Path,
    manifest_path: str,
    before: Mapping[str, str],
    expired: Mapping[DisplayedList, ExpiredList],
    config: CountyConfig,
) -> Iterator[tuple[str, bytes]]:
    """Yield path and new content of each file that changes when the lists ``expired`` are closed."""
    from generator._internal.publish.expired_pages import closed_page

    for displayed, closed in expired.items():
        for path in displayed.paths:
            if path.endswith(".html"):
                language = language_of(path, config)
                yield path, closed_page((files / path).read_text("utf-8"), closed, language)
        if closed.file is not None:
            yield closed.file.path, closed.file.content
    slug = manifest_path.rpartition("/")[0]
    ended = [displayed for displayed, closed in expired.items() if closed.is_early]
    if ended and f"{slug}/{SHOWN}" in before:
        yield f"{slug}/{SHOWN}", _with_ended((files / slug / SHOWN).read_bytes(), ended)
    package = f"{slug}/{_PACKAGE}"
    if package not in before:
        return
    content = _updated_package((files / package).read_bytes(), expired)
    yield package, content
    old_digest, new_digest = before[package], hashlib.sha256(content).hexdigest()
    for top_folder in (slug, *(f"{language.code}/{slug}" for language in config.languages[1:])):
        home = f"{top_folder}/{_HOME}"
        if home in before:
            text = (files / home).read_bytes().replace(old_digest.encode(), new_digest.encode())
            yield home, text.replace(f'"{old_digest[:8]}"'.encode(), f'"{new_digest[:8]}"'.encode())


def _with_ended(content: bytes, ended: Sequence[DisplayedList]) -> bytes:
    """Return what a village shows once the lists ``ended`` are gone, so that the log reports them."""
    page_states = read_shown(content)
    if page_states is None:
        return content
    names = {f"{displayed.item}/{displayed.stem}{COMMITMENT_SUFFIX}" for displayed in ended}
    changed = {
        name: aspects_text(**{**read_aspects(page_states.records[name]), "state": ShownState.ENDED})
        for name in names & page_states.records.keys()
    }
    return replace(page_states, records={**page_states.records, **changed}).content()


def _updated_package(before: bytes, expired: Mapping[DisplayedList, ExpiredList]) -> bytes:
    """Return a village's Data Package, updated for the closed lists ``expired``."""
    from generator._internal.site.downloads.data_package import entry_line, package_text, schema_text

    package = json.loads(before)
    names = {path.rpartition("/")[2].rpartition(".")[0] for displayed in expired for path in displayed.paths}
    files = {closed.file.path.rpartition("/")[2]: closed.file for closed in expired.values() if closed.file}
    lines = []
    for entry in package.pop("resources"):
        file = files.get(entry["path"])
        if file is not None:
            entry |= {"bytes": len(file.content), "hash": f"sha256:{file.sha256}"}
        if file is not None or entry["name"] not in names:
            schema = entry.pop("schema")
            lines.append(entry_line(entry, schema_text(schema)))
    return package_text(package, lines).encode()


def language_of(path: str, config: CountyConfig) -> Language | None:
    """Return the language of a page by the folder that it appears in."""
    from generator._internal.site.localised_sites import language_argument

    prefix = path.partition("/")[0]
    main = config.languages[0] if config.languages else None
    language = next((other for other in config.languages[1:] if other.code == prefix), main)
    return language_argument(language) if language is not None else None
