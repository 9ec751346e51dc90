"""Looks up in the publication log which versions of a record have been published.

The *edition of the readers* identifies the version of the reading rules that published a file; see
``core.legacy.reading_options``. A record's *aspects* are the "key=value" text in which the log says how it
was shown.
"""

from __future__ import annotations

from dataclasses import dataclass
from functools import lru_cache
from math import inf
from pathlib import Path, PurePosixPath
from typing import NamedTuple

from generator.core.config.folder_names import in_own_folder
from generator.core.values.item import FORMATS
from generator.core.values.publication_log import read_log
from generator.core.values.resource import Resource
from generator.core.values.shown_records import (
    MAPPING,
    READER,
    SCHEMAS,
    UNREACHED,
    UNSEALED,
    VILLAGE,
    ShownState,
    read_aspects,
)
from generator.read.folders.stored_files import (
    NAMED_FREELY,
    canonical_path,
    is_named_freely,
    item_of_path,
    record_key,
    record_stem,
)


class _Shown(NamedTuple):
    """An index of the published versions in the publication log."""

    # By the (name, SHA-256) of every published version, the edition of the readers that first published it.
    ever: dict[tuple[str, str], str]
    # The (name, SHA-256) of each record's last published version, unless the record is now held back.
    newest: set[tuple[str, str]]
    # By path, the hash of a record's last published version.
    last: dict[str, str]
    # By the path of a record that is now off the site, the hash of its file, or None if the file was deleted.
    offline: dict[str, str | None]
    # The lists that were last shown without a commitment, even if an outage has taken them offline since.
    unsealed: set[str]
    # For each table that was ever read with a mapping: that mapping's digest, by log entry.
    mappings: dict[str, dict[int, str]]
    # By a record's name, the hash of each published version with its edition in ``ever``, oldest first.
    versions: dict[str, dict[str, str]]
    # By village folder, the digest of the county's schemas with which it was last published.
    schemas: dict[str, str]
    # The (name, SHA-256) of the files in the log's first entries, if those do not say what was shown.
    stateless: set[tuple[str, str]]
    # The stem of each logged hash of the items that are named freely, by ``_folder_name`` and by folder.
    stems: dict[str, dict[str, dict[str, str]]]


@dataclass(frozen=True, slots=True)
class ShownFiles:
    """The published versions of records, according to the publication ``log``.

    The log is read lazily, because records without errors never need it.
    """

    log: Path

    def __contains__(self, resource: object) -> bool:
        if not isinstance(resource, Resource):
            return False
        return self.has(resource.unique_path, resource.sha256) and not self.is_remapped(resource)

    def is_remapped(self, resource: Resource) -> bool:
        """Return whether a record is now read with another mapping than when it was last published."""
        path = resource.unique_path
        return self.mapping(path) != resource.mapping_digest and self.was_published(path)

    def mapping(self, path: str, line: float = inf) -> str:
        """Return the digest of the mapping with which a record was shown as of log entry ``line``, or ""."""
        mapped = self._read().mappings
        by_line = mapped.get(canonical_path(path), {}) if mapped else {}
        return next((by_line[number] for number in reversed(by_line) if number <= line), "")

    def was_mapped(self, path: str) -> bool:
        """Return whether a record was ever shown with a mapping."""
        return canonical_path(path) in self._read().mappings

    def has(self, path: str, sha256: str) -> bool:
        """Return whether the record at ``path`` was ever published with this hash."""
        return (_name(path), sha256) in self._read().ever

    def was_logged_without_state(self, resource: Resource) -> bool:
        """Return whether this version is in a log entry that does not say which records were held back."""
        return (_name(resource.unique_path), resource.sha256) in self._read().stateless

    def first_reader(self, path: str, sha256: str) -> str | None:
        """Return the edition of the readers that first published this version; None if none did."""
        if is_named_freely(path):
            file = PurePosixPath(in_own_folder(path))
            stem = self.stems_in(file.parent.as_posix()).get(sha256, file.stem)
            path = file.with_stem(stem).as_posix()
        return self._read().ever.get((_name(path), sha256))

    def readers(self, path: str) -> set[str]:
        """Return the editions of the readers that were the first to publish some version of a record."""
        return set(self.versions(path).values())

    def versions(self, path: str) -> dict[str, str]:
        """Return the hash of each published version of a record with its ``first_reader``, oldest first."""
        return self._read().versions.get(_name(path), {})

    def last(self, resource: Resource) -> str:
        """Return the SHA-256 of the record's last published version.

        Returns "" if there is none, or if the log says that the record's current content was held back.
        """
        shown = self._read()
        path = canonical_path(resource.unique_path)
        if path not in shown.last:
            # The path is not in the log, but the village may have moved to another folder.
            return resource.sha256 if (_name(path), resource.sha256) in shown.newest else ""
        return "" if shown.offline.get(path) == resource.sha256 else shown.last[path]

    def online(self, path: str) -> str:
        """Return the SHA-256 of the version of the record that is online now; "" if there is none."""
        shown = self._read()
        path = canonical_path(path)
        return "" if path in shown.offline else shown.last.get(path, "")

    def online_in(self, folder: str) -> dict[str, str]:
        """Return the SHA-256 of each record of ``folder`` that is online now, by its logged path."""
        shown = self._read()
        folder_paths = (path for path in shown.last if path.startswith(f"{folder}/"))
        return {path: shown.last[path] for path in folder_paths if path not in shown.offline}

    def stems_in(self, folder: str) -> dict[str, str]:
        """Return the stem of each published version in a folder of freely named files, by its SHA-256."""
        namesakes = self._read().stems.get(_folder_name(folder), {})
        # A village that has moved to another township is in the log under its former path.
        return namesakes.get(folder) or next(reversed(namesakes.values()), {})

    def supporting(self, path: str) -> str:
        """Return the last logged SHA-256 of a file without a page, such as words.csv; "" if there is none."""
        return self._read().offline.get(path) or ""

    def schemas(self, folder: str) -> str:
        """Return the digest of the schemas with which a village was last published; "" if it is unknown."""
        return self._read().schemas.get(folder, "")

    def was_published(self, path: str) -> bool:
        """Return whether any version of the file at ``path`` was ever published."""
        return canonical_path(path) in self._read().last

    def was_shown_unsealed(self, path: str) -> bool:
        """Return whether a list was last shown without its commitment, which belongs at ``path``."""
        return path in self._read().unsealed

    def online_path(self, path: str) -> str:
        """Return ``path``, with its suffix changed if the record is online in another file format."""
        others = (f"{record_key(path)}.{suffix}" for suffix in (*FORMATS, "yml", "CSV"))
        return next(filter(self.online, (path, *others)), path)

    def _read(self) -> _Shown:
        if not self.log.is_file():
            return _Shown(
                ever={},
                newest=set(),
                last={},
                offline={},
                unsealed=set(),
                mappings={},
                versions={},
                schemas={},
                stateless=set(),
                stems={},
            )
        stat = self.log.stat()
        return _shown(self.log, stat.st_size, stat.st_mtime_ns)


def _name(path: str) -> str:
    """Return "village/file name", which stays the same when a village or a table moves to another folder."""
    # The path ends in village/item/file, of which the item is left out.
    return "/".join(canonical_path(path).split("/")[-3::2])


def _folder_name(folder: str) -> str:
    """Return "village/item", which stays the same when a village moves."""
    return "/".join(folder.split("/")[-2:])


def _is_unreached(path: str, aspects: dict[str, str | None]) -> bool:
    """Return whether the village of the record at ``path`` was published without the private repository."""
    folder = path.rsplit("/", 2)[0]
    return UNREACHED in read_aspects(aspects.get(f"{folder}/{VILLAGE}") or "")


@lru_cache(maxsize=1)
def _shown(log: Path, *_version: int) -> _Shown:
    digests: dict[str, str | None] = {}
    aspects: dict[str, str | None] = {}
    last: dict[str, str] = {}
    offline: dict[str, str | None] = {}
    ever: dict[tuple[str, str], str] = {}
    editions: dict[str, str] = {}
    schemas: dict[str, str] = {}
    unsealed: set[str] = set()
    mappings: dict[str, dict[int, str]] = {}
    stateless: set[tuple[str, str]] = set()
    stems: dict[str, dict[str, dict[str, str]]] = {}
    for entry in read_log(log.read_bytes())[0]:
        changed: dict[str, str | None] = {}
        for folder, records in entry.shown.items():
            changed |= {f"{folder}/{name}": text for name, text in records.items()}
            if village := records.get(VILLAGE):
                of_village = read_aspects(village)
                editions[folder] = of_village.get(READER, "")
                schemas[folder] = of_village.get(SCHEMAS, "")
        digests |= entry.changes
        aspects |= changed
        if not aspects:
            stateless.update((_name(path), digest) for path, digest in entry.changes.items() if digest)
        for path in {*entry.changes, *changed}:
            digest = digests.get(path)
            text = aspects.get(path)
            if digest and item_of_path(path) in NAMED_FREELY and (stem := record_stem(path)):
                folder = path.rpartition("/")[0]
                stems.setdefault(_folder_name(folder), {}).setdefault(folder, {})[digest] = stem
            if text and f"{UNSEALED}=" in text:
                unsealed.add(path)
            elif digest or (path in unsealed and not text and not _is_unreached(path, aspects)):
                unsealed.discard(path)
            if digest and text and read_aspects(text).get("state") != ShownState.HELD:
                ever.setdefault((_name(path), digest), editions.get(path.rsplit("/", 2)[0], ""))
                last[path] = digest
                if path in mappings or f"{MAPPING}=" in text:
                    mappings.setdefault(path, {})[entry.number] = read_aspects(text).get(MAPPING, "")
                offline.pop(path, None)
            else:
                offline[path] = digest
    newest = {(_name(path), last[path]) for path in last if not offline.get(path)}
    versions: dict[str, dict[str, str]] = {}
    for (name, digest), edition in ever.items():
        versions.setdefault(name, {})[digest] = edition
    return _Shown(
        ever=ever,
        newest=newest,
        last=last,
        offline=offline,
        unsealed=unsealed,
        mappings=mappings,
        versions=versions,
        schemas=schemas,
        stateless=stateless,
        stems=stems,
    )
