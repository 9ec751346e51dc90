"""Keeps each village's flags until one of its files, its history or the day changes.

A "flag" is one result of an audit rule. Flags that compare villages are computed ``together``, from what was
found in each village. ``gate`` is the command through which the desk asks the server.
"""

from __future__ import annotations

import sys
import threading
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import date

from generator.audit.flags.corrections.corrected_books import CorrectedBooks
from generator.audit.flags.examined_village import ExaminedVillage, examine
from generator.audit.flags.find_flags import VillageFlags, county_flags
from generator.audit.flags.read_flags import corrected_books, read_books
from generator.audit.flags.record_index import IndexedRecord, index_records
from generator.audit.pages.worklist import Worklist, gather_worklist
from generator.check.check_village import CheckedVillage
from generator.compare.corrections.published_corrections import read_corrections
from generator.compare.versions.history_cache import PackedHistory
from generator.compare.versions.kept_histories import packed_histories
from generator.core.config.county_config import CountyConfig
from generator.core.git.queries import read_head_state
from generator.core.system.cache_database import memory_database
from generator.core.system.file_stats import StatUnreliableError, digest, tree_stats
from generator.core.values.village import Village
from generator.desk.stores.county_cache import CountySnapshot
from generator.desk.stores.server_flags import FlagsAndIndex, ServerFlags, VillageInputs
from generator.read.package_reader import PackageReader
from generator.read.record_path import RecordPath, parse_record_path

ListedRecord = tuple[RecordPath, IndexedRecord]


@dataclass(frozen=True, slots=True)
class _Standing:
    """The county at one commit and date; ``examined`` are the villages whose flags are known for it."""

    key: object
    config: CountyConfig
    reader: PackageReader
    day: date
    histories: Mapping[str, PackedHistory]
    examined: dict[str, ExaminedVillage] = field(default_factory=dict)

    def inputs_of(self, village: Village) -> VillageInputs:
        # The head is left out, because it moves with every commit to any village.
        history = self.histories[village.slug]._replace(head="")
        return VillageInputs(self.config, village, self.day, history, _stats(village, self.config))


@dataclass(frozen=True, slots=True)
class _CachedFlags:
    inputs: VillageInputs
    examined: ExaminedVillage
    records: Sequence[ListedRecord]


class DeskFlags:
    """The flags and records of all villages, for every account.

    A village is read only if the server behind ``gate`` has not built it from the same inputs.
    """

    def __init__(self, gate: Sequence[str] = ()) -> None:
        self._lock = threading.Lock()
        self._reading = threading.Lock()
        self._server = ServerFlags(gate)
        self._git_answers = memory_database()
        self._standing: _Standing | None = None
        self._villages: dict[str, _CachedFlags] = {}
        self._together: tuple[object, VillageFlags] | None = None

    def worklist(
        self,
        snapshot: CountySnapshot,
        day: date,
        is_shown: Callable[[Village], bool],
        *,
        only: Village | None = None,
        is_alone: bool = False,
    ) -> Worklist:
        """Return the worklist of the villages that are shown, without a seed; raises SetupError.

        The files of those villages, or of ``only`` one, are checked for changes. Other villages count as they
        were at the last commit. With ``is_alone``, no other village is read, and villages are not compared.
        """
        standing = self._now(snapshot, day)
        wanted = {
            village.slug
            for village in snapshot.county.villages
            if is_shown(village) and only in (None, village)
        }
        villages = [village for village in snapshot.county.villages if village.slug in wanted or not is_alone]
        self._refresh(
            [
                village
                for village in villages
                if village.slug in wanted or village.slug not in standing.examined
            ],
            standing,
        )
        examined = {village.slug: standing.examined[village.slug] for village in villages}
        together = VillageFlags()
        if not is_alone:
            facts = (standing.config, [village.found.facts for village in examined.values()])
            kept = self._together
            if kept is None or kept[0] != facts:
                kept = facts, county_flags((village.found for village in examined.values()), standing.config)
            self._together = (facts, kept[1])
            together = kept[1]
        config, county = snapshot.config, snapshot.county
        return gather_worklist(config, county, examined, day, "", is_shown=is_shown, together=together)

    def books(self, checked: CheckedVillage, snapshot: CountySnapshot) -> CorrectedBooks:
        """Return the records of a village that has been read, with their corrections."""
        history = self._now(snapshot, checked.as_of).histories[checked.package.village.slug]
        _commits, timeline = history.part()
        of_files = read_corrections(checked, timeline, snapshot.config)
        return corrected_books(checked, of_files, timeline, snapshot.config)

    def records(self, villages: Sequence[Village], snapshot: CountySnapshot, day: date) -> list[ListedRecord]:
        """Return the villages' published records."""
        current = self._refresh(villages, self._now(snapshot, day))
        return [record for village in current for record in village.records]

    def _now(self, snapshot: CountySnapshot, day: date) -> _Standing:
        config = _as_on_server(snapshot.config)
        county = snapshot.county
        state = read_head_state(config.settings.content)
        key = (state and state.head, snapshot.generation, day)
        with self._lock:
            former = self._standing
            if former is not None and former.key == key:
                return former
            # Enrolling a reviewer reloads an equal configuration. Keep the old object, so that the caches
            # stay valid.
            config = former.config if former and former.config == config else config
            if former and former.config is not config:
                self._git_answers = memory_database()
            history_of = packed_histories(
                config, [village.folder for village in county.villages], self._git_answers, ""
            )
            histories = {village.slug: history_of(village.folder) for village in county.villages}
            reader = former.reader if former and former.config is config else PackageReader(config)
            self._standing = _Standing(key, config, reader, day, histories)
            return self._standing

    def _refresh(self, villages: Sequence[Village], standing: _Standing) -> list[_CachedFlags]:
        """Return ``villages`` up to date: from the cache, else from the server, else by reading them."""
        wanted = [standing.inputs_of(village) for village in villages]
        built = self._server.matching([inputs for inputs in wanted if not self._cached(inputs)])
        current = []
        for inputs in wanted:
            slug = inputs.village.slug
            cached = self._cached(inputs) or self._store(inputs, built.get(slug), standing)
            standing.examined[slug] = cached.examined
            current.append(cached)
        return current

    def _cached(self, inputs: VillageInputs) -> _CachedFlags | None:
        cached = self._villages.get(inputs.village.slug)
        return cached if cached is not None and cached.inputs == inputs else None

    def _store(self, inputs: VillageInputs, built: FlagsAndIndex | None, standing: _Standing) -> _CachedFlags:
        with self._reading:
            # Another request may have read the village while this one waited for the lock.
            if cached := self._cached(inputs):
                return cached
            examined, index = built or _read(inputs.village, standing)
            records = [(_record_path(record, inputs), record) for record in index]
            cached = _CachedFlags(inputs, examined, records)
            self._villages[inputs.village.slug] = cached
            return cached


def _read(village: Village, standing: _Standing) -> FlagsAndIndex:
    _commits, timeline = standing.histories[village.slug].part()
    books = read_books(standing.reader, village, standing.config, standing.day, timeline)
    index = index_records(books)
    return examine(books), index


def _record_path(record: IndexedRecord, inputs: VillageInputs) -> RecordPath:
    content = inputs.config.display_path(inputs.config.settings.content)
    return parse_record_path(f"{content}/{inputs.village.folder}/{record.path}", inputs.config)


def _as_on_server(config: CountyConfig) -> CountyConfig:
    """Spell the folder of lists as the settings do, so that flags name its files as the server's flags do."""
    settings = config.settings
    if settings.private_content is None:
        return config
    return replace(config, settings=replace(settings, private_content=settings.lists.folder))


def _stats(village: Village, config: CountyConfig) -> object:
    """Return a value that changes with any file of a village, in either content folder."""
    roots = filter(None, (config.settings.content, config.settings.private_content))
    folders = [folder for root in roots if (folder := root / village.folder).is_dir()]
    with suppress(StatUnreliableError):
        return digest([tree_stats(str(folder), sys.maxsize, depth=1) for folder in folders])
    return object()
