"""Caches the villages' red flags between builds.

Flags are confidential, so they are kept outside the build cache, which a CI host stores where others can read
it. They contain hashes against which a guessed name could be tested, so they are also encrypted with a key
from the private folder.
"""

from __future__ import annotations

import os
import zlib
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from pathlib import Path

from generator.compare.versions.first_line import first_line_digest
from generator.compare.versions.history_cache import PackedHistory
from generator.core.config.county_config import CountyConfig
from generator.core.config.folder_names import item_folders
from generator.core.system.cache_cipher import decrypt, encrypt, key_from
from generator.core.system.cache_database import CacheDatabase
from generator.core.system.packed_text import digest_of
from generator.core.values.village import Village
from generator.publish.builder.built_sites import BuiltSite
from generator.publish.builder.config_cache import pickled_values, unpickled_values
from generator.publish.builder.flag_inputs import HashedFiles, flag_inputs
from generator.read.folders.stored_files import SALT_SUFFIX, format_of

_FLAGS = "flags"
# The county's pages need every village at once, so they read these smaller entries.
_SUMMARY = "summary of flags"
_STATE = "state of flags"
# The county's desk takes a village's flags together with these two entries.
_INDEX = "index of records"
_MADE_FROM = "inputs of flags"


@dataclass(frozen=True, slots=True)
class PackedFlags:
    """A village's red flags and their summary from ``pack_flags``, and the pickled index of its records.

    ``inputs`` is their ``flag_inputs``, and ``logged`` the digest of the village's entries in the log.
    """

    flags: bytes
    summary: bytes
    index: bytes
    inputs: str
    logged: str


def pack_flags(examined: object) -> bytes:
    """Pickle and compress the audit's result for one village."""
    return zlib.compress(pickled_values(examined), 1)


class FlagCache:
    """The packed red flags of each village, by slug. They are valid for one date and one set of inputs."""

    def __init__(
        self, database: CacheDatabase, as_of: date, config: CountyConfig, villages: Iterable[Village]
    ) -> None:
        self.database = database
        self._config = config
        self._as_of = as_of
        items = [item.name for item in config.catalogue.latest() if item.is_private]
        private = config.settings.private_content
        self._keys = {village.slug: key_from(_secrets(private, village, items)) for village in villages}
        # For each slug, two digests: one of the flags' inputs, and one of the flags themselves.
        self._states = {slug: state.decode().split() for slug, state in database.items(_STATE)}

    def is_current(self, slug: str, site: BuiltSite) -> bool:
        """Return whether a village's cached flags were computed for this date and the inputs of ``site``."""
        return slug in self._states and self._states[slug][0] == self._inputs(slug, site)

    def _inputs(self, slug: str, site: BuiltSite) -> str:
        return digest_of(site.inputs, self._as_of.isoformat(), self._keys[slug])

    def save(self, slug: str, site: BuiltSite, packed: PackedFlags) -> None:
        """Store a village's flags. Their digest covers the receipts too, because flag pages show receipts."""
        self._states[slug] = [self._inputs(slug, site), digest_of(packed.flags, repr(site.receipts))]
        self.database.put(_FLAGS, slug, encrypt(packed.flags, self._keys[slug]))
        self.database.put(_SUMMARY, slug, encrypt(packed.summary, self._keys[slug]))
        self.database.put(_INDEX, slug, packed.index)
        made_from = (packed.inputs, packed.logged, site.first_line.certain_digest)
        self.database.put(_MADE_FROM, slug, " ".join(made_from).encode())
        self.database.put(_STATE, slug, " ".join(self._states[slug]).encode())

    def forget(self, slugs: Iterable[str]) -> None:
        """Drop the flags of villages that are gone or are about to be read again."""
        for slug in slugs:
            if self._states.pop(slug, None):
                for kind in (_FLAGS, _SUMMARY, _STATE, _INDEX, _MADE_FROM):
                    self.database.delete(kind, slug)
        self.database.commit()

    def digests(self) -> dict[str, str]:
        """Return the digest of each village's flags."""
        return {slug: state[1] for slug, state in sorted(self._states.items())}

    def load(self, slug: str) -> object:
        """Return a village's unpacked flags, or None if they need another key or a forbidden class."""
        return self._decrypted(_FLAGS, slug)

    def load_summary(self, slug: str) -> object:
        """Return the unpacked summary of a village's flags, as ``load`` returns the flags."""
        return self._decrypted(_SUMMARY, slug)

    def _decrypted(self, kind: str, slug: str) -> object:
        packed = decrypt(self.database.require(kind, slug), self._keys[slug])
        return unpickled_values(zlib.decompress(packed)) if packed else None

    def load_index(self, slug: str) -> object:
        """Return the unpacked index of a village's records, as ``load`` returns its flags."""
        return unpickled_values(self.database.require(_INDEX, slug))

    def is_made_from(self, slug: str, files: HashedFiles, history: PackedHistory, setup: str) -> bool:
        """Return whether a village's flags are valid for these files and this history, in any clone.

        ``setup`` is the ``config_digest`` of the county.
        """
        stored = self.database.get(_MADE_FROM, slug)
        if stored is None:
            return False
        _commits, timeline = history.part()
        inputs = flag_inputs(files, timeline, self._config, setup, self._as_of)
        logged = timeline.logged
        own_inputs, own_logged, first_line = stored.decode().split(" ")
        # Flags are not made again after a village's first log entry, if the build predicted that entry.
        is_predicted = bool(first_line) and first_line == first_line_digest(logged)
        return own_inputs == inputs and (own_logged == digest_of(logged) or is_predicted)


def _secrets(private: Path | None, village: Village, items: Iterable[str]) -> Iterator[bytes]:
    """Yield one salt of the village's lists, or the lists themselves if none of them has a salt.

    Every clone of the private repository gives the same result, so the desk can read the server's flags.
    """
    if private is None:
        return
    files: list[str] = []
    for item in items:
        for folder in item_folders(private / village.folder / item):
            with suppress(OSError), os.scandir(folder) as entries:
                files += (entry.path for entry in entries if entry.is_file(follow_symlinks=False))
    salts = [file for file in files if file.endswith(SALT_SUFFIX)]
    chosen = [min(salts)] if salts else sorted(file for file in files if format_of(file) == "csv")
    for file in chosen:
        with suppress(OSError):
            yield Path(file).read_bytes()
