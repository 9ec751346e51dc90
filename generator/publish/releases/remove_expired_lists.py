"""Removes expired lists of persons from a release that was built while they were on display.

A "tree" is the folder of one village's published files; it is never edited, but copied. To "close" a list is
to replace its page with the version that the build prepared for the time after expiry. The "register"
(publications.csv) gives the display period. ``Manifest.parts`` maps the path of each village's manifest to
its root hash.
"""

from __future__ import annotations

import hashlib
import html
import json
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from functools import cache
from pathlib import Path
from typing import NamedTuple

from generator.core.config.county_config import CountyConfig
from generator.core.language import _, use_language
from generator.core.language.languages import Language
from generator.core.values.manifest import NAME as MANIFEST
from generator.core.values.manifest import Manifest, read_manifest
from generator.core.values.shown_records import NAME as SHOWN
from generator.core.values.shown_records import ShownState, aspects_text, read_aspects, read_shown
from generator.core.values.site import AFTER, file_name
from generator.publish.display_periods import PublicationRegisters
from generator.publish.private_pages import with_digest
from generator.publish.releases.stage_release import link_or_copy, manifest_in
from generator.publish.serving_rules import LIST_ROBOTS
from generator.publish.storage.precompress import BROTLI, GZIP
from generator.publish.storage.village_trees import (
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
from generator.read.folders.stored_files import COMMITMENT_SUFFIX

_PACKAGE = "data/datapackage.json"
_HOME = "index.html"
_NOTICE = """<!doctype html><html><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<title>{why}</title><body dir="auto"><h2>{why}</h2><p>{when}</p><p><a href="../../">{home}</a></p></html>
"""


class RemovedLists(NamedTuple):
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

    Their pages and downloads are replaced, and the manifests record which pages changed on which day.
    Everything else stays. ``read`` reads a village tree.
    """
    manifest = manifest_in(release)
    trees_below = cache(list_trees)
    count = 0
    villages = []
    parts = dict(manifest.parts)
    for manifest_path, tree in trees_of(release, read).items():
        if expired := expired_lists(tree, day, registers):
            new_tree, root_hash = _tree_without(target, trees_below(target), tree, expired, day, registers)
            link_tree(release, new_tree)
            parts[manifest_path] = root_hash
            count += len(expired)
            villages.append(manifest_path.rpartition("/")[0])
    if not count:
        return RemovedLists(0, (), manifest)
    return RemovedLists(count, tuple(villages), with_parts(release, manifest, parts))


def with_parts(release: Path, manifest: Manifest, parts: Mapping[str, str]) -> Manifest:
    """Write and return the manifest of ``release`` with the villages' new root hashes from ``parts``."""
    manifest = Manifest(manifest.files, {**manifest.parts, **parts}, manifest.facts)
    for path in (MANIFEST, f"{MANIFEST}{GZIP}", f"{MANIFEST}{BROTLI}"):
        # Unlink first: other releases may hold hard links to the file.
        (release / path).unlink(missing_ok=True)
    (release / MANIFEST).write_bytes(manifest.content())
    return manifest


def expired_lists(tree: VillageTree, day: date, registers: PublicationRegisters) -> list[DisplayedList]:
    """Return the lists in ``tree`` that have expired on ``day``.

    If publications.csv was edited after the build to end a display earlier, the earlier date applies. A list
    whose display period was removed from that file counts as expired, and so does one whose scheme is not
    confirmed any more.
    """
    if not tree.metadata.lists:
        return []
    slug = tree.metadata.part.rpartition("/")[0]
    if registers.digest(slug) != tree.metadata.register:
        slug = _present_slug(tree, registers)
    if registers.digest(slug) == tree.metadata.register or registers.village(slug) is None:
        ended = [displayed for displayed in tree.metadata.lists if displayed.is_over(day, None)]
    else:
        ends = _last_days(tree, day, registers)
        ended = [displayed for displayed, end in ends.items() if end is None or displayed.is_over(day, end)]
    return [
        displayed
        for displayed in tree.metadata.lists
        if displayed in ended or registers.withholds(displayed.item, displayed.stem)
    ]


def _present_slug(tree: VillageTree, registers: PublicationRegisters) -> str:
    """Return today's slug of the village that ``tree`` was built from; another may have taken its address."""
    slug = tree.metadata.part.rpartition("/")[0]
    path = tree.files / slug / SHOWN
    page_states = read_shown(path.read_bytes()) if path.is_file() else None
    if page_states is None:
        return slug
    return registers.slug_at(page_states.folder) or slug


def _last_days(
    tree: VillageTree, day: date, registers: PublicationRegisters
) -> dict[DisplayedList, date | None]:
    """Return the end date of each list of ``tree`` in the current publications.csv; None if it has none."""
    ends = {key: last for key, (_first, last) in registers.spans(_present_slug(tree, registers), day).items()}
    return {displayed: ends.get((displayed.item, displayed.stem)) for displayed in tree.metadata.lists}


def _tree_without(
    target: Path,
    trees: VillageTrees,
    tree: VillageTree,
    expired: Sequence[DisplayedList],
    day: date,
    registers: PublicationRegisters,
) -> tuple[VillageTree, str]:
    """Return a copy of ``tree`` with the pages of the ``expired`` lists replaced, and its new root hash."""
    slug = tree.metadata.part.rpartition("/")[0]
    config = registers.config
    before = read_manifest((tree.files / tree.metadata.part).read_bytes())
    left = dict(before.files)
    ends = _last_days(tree, day, registers)
    changed: dict[str, bytes] = {}
    ended = []
    for displayed in expired:
        end = date.fromisoformat(displayed.end)
        # If the display was ended early, the prepared replacement page would state the wrong end date. A
        # plain notice is used instead.
        is_early = day <= end or (ends[displayed] or end) < end
        if is_early:
            ended.append(displayed)
        may_mask = not registers.hides_more(displayed.item, displayed.stem, is_displayed=False)
        commitment = f"{slug}/data/{file_name(displayed.item, displayed.stem)}{COMMITMENT_SUFFIX}"
        # Whether the replacement files that the build prepared for the list's end can be used.
        fits = not is_early
        for path in (*displayed.paths, commitment):
            left.pop(path, None)
            content = _as_built(tree.files / f"{path}{AFTER}", left.pop(f"{path}{AFTER}", None))
            fits = fits and bool(content) and (may_mask or LIST_ROBOTS.encode() not in content)
            if fits:
                changed[path] = content
            elif path.endswith(".html"):
                changed[path] = plain_notice(end, day, language_of(path, config), is_early=is_early)
    if ended and f"{slug}/{SHOWN}" in left:
        changed[f"{slug}/{SHOWN}"] = _with_ended((tree.files / slug / SHOWN).read_bytes(), ended)
    # Older releases offered a list's rows as downloads. Remove those from datapackage.json too.
    if rows := {path for displayed in expired for path in displayed.paths} - changed.keys():
        changed.update(_package_without(tree, rows, left))
    days = {f"{slug}/{displayed.item}/{displayed.stem}/": day.isoformat() for displayed in expired}
    remaining = tuple(displayed for displayed in tree.metadata.lists if displayed not in expired)
    # Clear the digest of the privacy rules, because a new notice has not been scanned for personal data yet.
    metadata = replace(tree.metadata, rules_digest="", lists=remaining)
    return edited_tree(target, trees, tree, changed, metadata, Manifest(left, facts={**before.facts, **days}))


def _as_built(file: Path, digest: str | None) -> bytes:
    """Return a file's bytes if they match ``digest``, else b"", to keep damage out of the new manifest."""
    content = file.read_bytes() if file.is_file() else b""
    return content if hashlib.sha256(content).hexdigest() == digest else b""


def plain_notice(end: date, day: date, language: Language | None, *, is_early: bool) -> bytes:
    """Return a simple page that replaces an expired list on ``day`` if the build prepared no suitable one."""
    from generator.render.parts.number_text import day as in_words

    with use_language(language):
        if is_early:
            why = _(
                "This page was to be displayed until {end}; according to the current register, "
                "its display period has ended, so the list is no longer shown."
            )
        else:
            why = _("The display ended on {end}; the list is no longer shown.")
        why = why.format(end=in_words(end))
        when = _(
            "This page was built earlier, "
            "and was updated on {day} because the list is outside its display period."
        ).format(day=in_words(day))
        return _NOTICE.format(
            why=html.escape(why), when=html.escape(when), home=html.escape(_("Home"))
        ).encode()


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


def _with_ended(content: bytes, ended: Sequence[DisplayedList]) -> bytes:
    """Return a village's shown.json with the lists ``ended`` marked as ended early, for the log to record."""
    page_states = read_shown(content)
    if page_states is None:
        return content
    names = {f"{displayed.item}/{displayed.stem}{COMMITMENT_SUFFIX}" for displayed in ended}
    changed = {
        name: aspects_text(**{**read_aspects(page_states.records[name]), "state": ShownState.ENDED})
        for name in names & page_states.records.keys()
    }
    return replace(page_states, records={**page_states.records, **changed}).content()


def _package_without(
    tree: VillageTree, gone: Collection[str], digests: Mapping[str, str]
) -> Iterator[tuple[str, bytes]]:
    """Yield a village's Data Package without the files ``gone``, and the home pages that quote its digest."""
    slug = tree.metadata.part.rpartition("/")[0]
    path = f"{slug}/{_PACKAGE}"
    if path not in digests:
        return
    package = json.loads((tree.files / path).read_bytes())
    package["resources"] = [
        resource for resource in package["resources"] if f"{slug}/data/{resource['path']}" not in gone
    ]
    content = json.dumps(package, ensure_ascii=False).encode()
    yield path, content
    for home in digests.keys() & {f"{top_folder}/{_HOME}" for top_folder in tree.metadata.tops}:
        page = (tree.files / home).read_bytes()
        yield home, with_digest(page, digests[path], hashlib.sha256(content).hexdigest())


def language_of(path: str, config: CountyConfig) -> Language | None:
    """Return a page's language from its top folder, defaulting to the county's first language.

    None stands for Chinese, as in ``use_language``.
    """
    from generator.render.localised_sites import language_argument

    prefix = path.partition("/")[0]
    main = config.languages[0] if config.languages else None
    language = next((other for other in config.languages[1:] if other.code == prefix), main)
    return language_argument(language) if language is not None else None
