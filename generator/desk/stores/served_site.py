"""Reads what villagers can see now from the folder that the web server serves.

A "release" is one published copy of the site. For each record it stores "aspects": named values, such as the
record's state and the digest of its lines in the register.
"""

from __future__ import annotations

import threading
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path

from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import read_line, state_after
from generator.core.values.shown_records import NAME as SHOWN
from generator.core.values.shown_records import (
    VILLAGE,
    ShownState,
    ShownVillage,
    read_aspects,
    read_shown,
    village_aspect,
)
from generator.core.values.village import Village
from generator.desk.stores.record_status import RecordKey, RecordStatus
from generator.publish.storage.release_folders import current_release


@dataclass(frozen=True, slots=True)
class ServedRelease:
    """The release in ``folder`` (None if there is none), and the SHA-256 that it logs for each record."""

    folder: Path | None = None
    digests: Mapping[str, str] = field(default_factory=dict)
    _villages: dict[str, ShownVillage | None] = field(default_factory=dict)

    def shows(self, village: Village, record: RecordStatus) -> bool:
        """Return whether the village's pages show this very content, by these very lines of the register.

        A list that is on display today counts only if it is displayed there.
        """
        shown = self._village(village)
        if shown is None or record.name not in shown.records:
            return False
        served = read_aspects(shown.records[record.name])
        expected = read_aspects(record.aspects)
        hidden = (ShownState.CLOSED, ShownState.ENDED) if record.is_on_display else ()
        if served.get("state") in (ShownState.HELD, ShownState.MISSING, *hidden):
            return False
        if any(served.get(name) != expected.get(name) for name in ("register", "declared")):
            return False
        return record.is_nil or self.digests.get(f"{shown.folder}/{record.name}") == record.digest

    def has_any(self, village: Village, key: RecordKey) -> bool:
        """Return whether the village's pages show anything for an item and a stem, even if only 本期无."""
        shown = self._village(village)
        start = "{}/{}.".format(*key)
        if shown is None:
            return False
        return any(
            name.startswith(start) and read_aspects(aspects).get("state") != ShownState.HELD
            for name, aspects in shown.records.items()
        )

    def shows_contacts(self, village: Village) -> bool:
        """Return whether the village's pages were built with its current offices, and show their numbers."""
        shown = self._village(village)
        if self.folder is None or shown is None:
            return False
        if read_aspects(shown.records.get(VILLAGE, "")).get("village") != village_aspect(village):
            return False
        try:
            page = (self.folder / village.slug / "index.html").read_bytes()
        except OSError:
            return False
        return all(office.phone.encode() in page for office in village.contacts)

    def _village(self, village: Village) -> ShownVillage | None:
        if self.folder is not None and village.slug not in self._villages:
            try:
                content = (self.folder / village.slug / SHOWN).read_bytes()
            except OSError:
                return None
            self._villages[village.slug] = read_shown(content)
        return self._villages.get(village.slug)


class ServedSite:
    """Follows a folder of releases; of each new release's log only the new lines are read."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._release = ServedRelease()
        self._last_line = b""
        self._offset = 0

    def release(self, site: Path | None) -> ServedRelease | None:
        """Return what is served from ``site``; None if nothing can be known of it."""
        if site is None:
            return None
        with self._lock:
            try:
                folder = current_release(site)
                if folder is None:
                    return ServedRelease() if site.is_dir() else None
                if folder != self._release.folder:
                    self._read(folder)
            except (OSError, ValueError):
                return None
            return self._release

    def _read(self, folder: Path) -> None:
        with (folder / LOG).open("rb") as log:
            log.seek(self._offset)
            # Each line holds the hash of the one before, so an equal line vouches for all earlier ones.
            is_continued = bool(self._last_line) and log.readline() == self._last_line
            if not is_continued:
                log.seek(0)
            lines = log.readlines()
            end = log.tell()
        digests = dict(self._release.digests) if is_continued else {}
        for line in lines:
            entry = read_line(line, 0, len(line) - 1)
            if entry is None:
                raise ValueError(folder)
            for path in entry.changes:
                digests.pop(path, None)
            digests |= state_after([entry])
        if lines or not is_continued:
            self._last_line = lines[-1] if lines else b""
            self._offset = end - len(self._last_line)
        self._release = ServedRelease(folder, digests)
