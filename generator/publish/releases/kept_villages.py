"""Decides which villages keep their live pages, because the new build would lose content.

A "record" here is one data file. ``Manifest.parts`` maps the path of each village's manifest to its root
hash. ``County.stand_ins`` are unreadable files whose earlier version is used.
"""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from enum import Enum
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

from generator.compare.versions.public_versions import is_record
from generator.core.config.county_config import CountyConfig
from generator.core.config.permissions import BANK_MARKS
from generator.core.git.file_versions import committed_file
from generator.core.values.item import FORMATS
from generator.core.values.manifest import NAME as MANIFEST
from generator.core.values.manifest import UNBUILT, Manifest
from generator.core.values.publication_log import record_changes
from generator.core.values.resource import MAPPING_FILE, WORDS
from generator.core.values.shown_records import NAME as SHOWN
from generator.core.values.shown_records import (
    REARRANGED,
    REPLACED_VERSIONS,
    UNREACHED,
    VILLAGE,
    WAITS,
    ShownState,
    ShownVillage,
    read_aspects,
    read_shown,
)
from generator.core.values.village import Village
from generator.publish.releases.rollback_hold import folder_of
from generator.publish.releases.stage_release import manifest_in, names_in
from generator.read.folders.find_files import COUNTY, TOWNSHIP, County
from generator.read.folders.stored_files import COMMITMENT_SUFFIX, record_key
from generator.read.folders.village_file import read_village
from generator.read.record_path import in_other_folder, stored_subject
from generator.read.stems.standing_files import path_on_disk

_VILLAGE_FILES = ("village.yaml", "township.yaml", "publications.csv", BANK_MARKS, WORDS, MAPPING_FILE)


class KeepReason(Enum):
    """Why the built site cannot replace a village's pages."""

    GONE = "gone"  # the repository no longer has a village with this slug
    TAKEN = "taken"  # another village claims the slug
    RECORDS = "records"  # a published record no longer gets a page
    UNBUILT = "unbuilt"  # the village was not built
    ROLLBACK = "rollback"  # a rollback is still in force
    UNREACHED = "unreached"  # the private repository could not be reached


class KeptVillage(NamedTuple):
    """A village that keeps its live pages instead of getting the newly built ones.

    ``records`` are those whose pages would have disappeared. Changes in ``folder`` are not logged.
    """

    slug: str
    folder: str
    reason: KeepReason
    records: tuple[str, ...] = ()

    @property
    def part(self) -> str:
        """Return the path of the village's manifest."""
        return f"{self.slug}/{MANIFEST}"


@dataclass(frozen=True)
class SiteChange:
    """Compares the newly built site in the folder ``site`` with the live release ``served``.

    ``logged`` are the records that the log states as public, ``records`` those on disk, each with its digest.
    """

    config: CountyConfig
    county: County
    site: Path
    built: Manifest
    served: Path | None
    logged: Mapping[str, str]
    records: Mapping[str, str]
    _pages: dict[Path, frozenset[str]] = field(default_factory=dict)

    @cached_property
    def former(self) -> Manifest:
        """Return the manifest of the live release; an empty one if there is none."""
        return manifest_in(self.served)

    @cached_property
    def slugs(self) -> dict[str, str]:
        """Return the slug of each of today's villages, by its folder."""
        return {village.folder: village.slug for village in self.county.villages}

    @cached_property
    def changes(self) -> dict[str, list[str]]:
        """Return the files that differ from the log, by their village's folder."""
        by_folder: dict[str, list[str]] = {}
        for path in record_changes(self.logged, self.records):
            by_folder.setdefault(self.folder_of(path), []).append(path)
        return by_folder

    @cached_property
    def waiting(self) -> frozenset[str]:
        """Return the changed records that have an error, so that the site keeps their published version."""
        corrected = (folder for folder, paths in self.changes.items() if any(map(self.logged.get, paths)))
        villages = (
            _read_page_states(self.site, self.slugs[folder]) for folder in corrected if folder in self.slugs
        )
        return frozenset(
            f"{village.folder}/{record}"
            for village in filter(None, villages)
            for record, aspects in village.records.items()
            if WAITS in read_aspects(aspects)
        )

    def folder_of(self, path: str) -> str:
        """Return the folder of the village that owns the file which the log calls ``path``."""
        return folder_of(path.removeprefix(self._base))

    def losses(self) -> Iterator[KeptVillage]:
        """Yield each village that was not built, or that would lose its address or a record's page.

        The page of a record that was deleted on purpose does not count as lost.
        """
        folders = self._folders
        unbuilt = self.built.named(UNBUILT)
        yield from (KeptVillage(slug, folders.get(slug, ""), KeepReason.UNBUILT) for slug in unbuilt)
        for manifest_name, root_hash in self.former.parts.items():
            slug = manifest_name.rpartition("/")[0]
            if self.served is None or self.built.parts.get(manifest_name) == root_hash or slug in unbuilt:
                continue
            folder = self._served_folder(slug, folders.get(slug, ""))
            yield from self._loss(slug, folder, self._pages_of(self.served, slug))

    def logged_losses(self, shown: Mapping[str, Collection[str]]) -> Iterator[KeptVillage]:
        """Yield the ``losses`` on a machine that lacks the live release.

        ``shown`` has the records that the log states for each village. A village without any loses nothing.
        """
        for village_path, names in shown.items():
            paths = (f"{village_path}/{name}" for name in names)
            records = [path for path in paths if path in self.logged and is_record(path)]
            if not records:
                continue
            folder = village_path.removeprefix(self._base)
            slug = self._logged_slug(folder)
            if slug in self.built.named(UNBUILT):
                yield KeptVillage(slug, folder, KeepReason.UNBUILT)
                continue
            if f"{slug}/{MANIFEST}" in self.built.parts:
                built = _read_page_states(self.site, slug) or ShownVillage("")
                records = [
                    path for path in records if path.removeprefix(f"{village_path}/") not in built.records
                ]
            yield from self._loss(slug, folder, frozenset(map(self._address, records)))

    def unreached(self) -> Iterator[KeptVillage]:
        """Yield each village that lacks lists or receipts because their repository was unreachable."""
        if not self.config.are_lists_unreached:
            return
        for folder, slug in self.slugs.items():
            village = _read_page_states(self.site, slug)
            if village is not None and UNREACHED in read_aspects(village.records[VILLAGE]):
                yield KeptVillage(slug, folder, KeepReason.UNREACHED)

    def newly_held(self, parts: Iterable[str]) -> Iterator[str]:
        """Yield the live records that an error holds back in the new build; ``parts`` are manifest paths."""
        for manifest_name in parts:
            slug = manifest_name.rpartition("/")[0]
            if self.former.parts.get(manifest_name) in (None, self.built.parts[manifest_name]):
                continue
            now = _read_page_states(self.site, slug) or ShownVillage("")
            held = [record for record, aspects in now.records.items() if _is_held(aspects)]
            before = (_read_page_states(self.served, slug) if held else None) or ShownVillage("")
            yield from (
                path_on_disk(self.config.root, f"{now.folder}/{name}")
                for name in held
                if name in before.records and not _is_held(before.records[name])
            )

    def served_records(self, kept: Collection[KeptVillage]) -> dict[str, str]:
        """Return the record hashes to log; a change that does not reach the site keeps its logged hash."""
        records = dict(self.records)
        kept_folders = {village.folder for village in kept}
        addresses = {village.slug for village in kept}
        for folder, paths in self.changes.items():
            for path in paths:
                exists = path in records or path in self.county.stand_ins
                if (
                    folder in kept_folders
                    or self.slugs.get(folder) in addresses
                    or path in self.waiting
                    or (exists and not self._is_in_built_site(path))
                ):
                    records.pop(path, None)
                    if path in self.logged:
                        records[path] = self.logged[path]
        return records

    def is_rearranged(self, path: str) -> bool:
        """Return whether the built site has the rows of a deleted record in other files."""
        slug = self.slugs.get(self.folder_of(path))
        file = self.site / f"{slug}/{REPLACED_VERSIONS}"
        if slug is None or not file.is_file():
            return False
        return [path, self.logged[path]] in json.loads(file.read_bytes()).get(REARRANGED, ())

    def had_page(self, path: str) -> bool:
        """Return whether the served release has a page at the address of the file ``path``."""
        slug = self.slugs.get(self.folder_of(path), "")
        served = self.served if f"{slug}/{MANIFEST}" in self.former.parts else None
        return served is not None and self._address(path) in self._pages_of(served, slug)

    def built_pages(self, slug: str) -> frozenset[str]:
        """Return the addresses of a built village's pages below its home, such as "finance/2026-03"."""
        return self._pages_of(self.site, slug) if f"{slug}/{MANIFEST}" in self.built.parts else frozenset()

    def _loss(self, slug: str, folder: str, pages: frozenset[str]) -> Iterator[KeptVillage]:
        """Yield the village in ``folder`` if it would lose ``slug``, or a record among its live ``pages``."""
        current_folder = self._folders.get(slug, folder)
        if current_folder != folder and not self._has_moved(folder, current_folder):
            yield KeptVillage(slug, folder, KeepReason.TAKEN)
            return
        lost = pages and pages - self.built_pages(slug)
        if not lost:
            return
        records = (path for path in self._logged_by_folder.get(folder, ()) if self._address(path) in lost)
        if f"{slug}/{MANIFEST}" not in self.built.parts:
            yield KeptVillage(slug, folder, KeepReason.GONE)
        elif unintended := tuple(path for path in records if not self._is_withdrawn(path)):
            yield KeptVillage(slug, folder, KeepReason.RECORDS, unintended)

    def _logged_slug(self, folder: str) -> str:
        """Return the slug with which the village or office in ``folder`` was last published."""
        file = f"{folder}/village.yaml"
        digest = self.logged.get(f"{self._base}{file}")
        if folder in self.slugs and digest == self.records.get(f"{self._base}{file}"):
            return self.slugs[folder]
        content = self.config.settings.content
        version = committed_file(content, file, digest, None) if digest else None
        township, _slash, name = folder.partition("/")
        village = read_village(content / folder, self.config, township, version.content) if version else None
        if isinstance(village, Village):
            return village.slug
        if folder == COUNTY:
            return "county"
        return self.slugs.get(folder, township if name == TOWNSHIP else name)

    @cached_property
    def _folders(self) -> dict[str, str]:
        return {slug: folder for folder, slug in self.slugs.items()}

    @cached_property
    def _base(self) -> str:
        return f"{self.config.display_path(self.config.settings.content)}/"

    @cached_property
    def _logged_by_folder(self) -> dict[str, list[str]]:
        by_folder: dict[str, list[str]] = {}
        for path in sorted(self.logged):
            by_folder.setdefault(self.folder_of(path), []).append(path)
        return by_folder

    def _pages_of(self, site: Path, slug: str) -> frozenset[str]:
        manifest = site / slug / MANIFEST
        if manifest not in self._pages:
            # Cache at most two manifests: only one village's old and new site are compared at a time.
            if len(self._pages) > 1:
                del self._pages[next(iter(self._pages))]
            home = f"{slug}/"
            page = "/index.html"
            paths = (path for path in names_in(manifest) if path.startswith(home) and path.endswith(page))
            self._pages[manifest] = frozenset(path[len(home) : -len(page)] for path in paths)
        return self._pages[manifest]

    def _is_in_built_site(self, path: str) -> bool:
        """Return whether the built site shows the file ``path`` as it is on disk."""
        if path in self.county.stand_ins:
            return False
        slug = self.slugs.get(self.folder_of(path))
        if slug is None:
            return False
        # The other paths that this record could have: in another format, or in another item's folder.
        twins = {f"{record_key(path)}.{suffix}" for suffix in FORMATS} - {path}
        twins.add(in_other_folder(path, self.config))
        if any(twin in self.records or twin in self.logged for twin in twins):
            # Several files may have this address, so ask the built site which one it shows.
            village = _read_page_states(self.site, slug)
            if village:
                return path.removeprefix(f"{village.folder}/") in village.records
        return path.rpartition("/")[2] in _VILLAGE_FILES or self._address(path) in self.built_pages(slug)

    def _address(self, path: str) -> str:
        """Return the address of a record's page, even if the file is stored in another item's folder."""
        subject = stored_subject(path, self.config)
        return f"{subject.name}/{subject.stem}" if subject.item else _page_of(path)

    def _served_folder(self, slug: str, today: str) -> str:
        """Return the folder whose records the pages at ``slug`` show; the village may have moved since."""
        if (village := _read_page_states(self.served, slug)) is not None:
            return village.folder.removeprefix(self._base)
        # Sites built by older program versions do not record the folder, so infer it from the log.
        named = (folder for folder in self._logged_by_folder if folder.endswith(f"/{slug}"))
        return today if today in self._logged_by_folder else next(named, today)

    def _has_moved(self, folder: str, current_folder: str) -> bool:
        """Return whether the village in ``folder`` moved to ``current_folder``, which is new to the log."""
        return (
            f"{self._base}{folder}/village.yaml" not in self.records
            and current_folder not in self._logged_by_folder
        )

    def _is_withdrawn(self, path: str) -> bool:
        """Return whether a record was deleted on purpose, and not replaced by a new file that got no page."""
        if path in self.records:
            return False
        item, name = path.split("/")[-2:]
        village_name = self.folder_of(path).rpartition("/")[2]
        added = (other for paths in self.changes.values() for other in paths if other not in self.logged)
        for other in added:
            if self.folder_of(other).rpartition("/")[2] != village_name or self._is_in_built_site(other):
                continue
            if other.endswith(f"/{name}") or f"/{item}/" in other:
                return False
        return True


def _read_page_states(site: Path | None, slug: str) -> ShownVillage | None:
    try:
        return read_shown((site / slug / SHOWN).read_bytes()) if site is not None else None
    except OSError:
        return None


def _is_held(aspects: str) -> bool:
    return read_aspects(aspects).get("state") == ShownState.HELD


def _page_of(path: str) -> str:
    """Return the address of a record's page below its village's home."""
    item, name = f"/{path}".split("/")[-2:]
    file_stem = (
        name.removesuffix(COMMITMENT_SUFFIX) if name.endswith(COMMITMENT_SUFFIX) else name.rpartition(".")[0]
    )
    return f"{item}/{file_stem}"
