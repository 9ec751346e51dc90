"""Reads a county from disk, village by village, and collects its flags with their statuses."""

from __future__ import annotations

import pickle
import zlib
from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import date
from functools import partial
from operator import itemgetter
from typing import Any, NamedTuple

from generator.audit.flags.corrections.corrected_books import CorrectedBooks
from generator.audit.flags.examined_village import ExaminedVillage
from generator.audit.flags.find_flags import (
    VillageFlags,
    by_money,
    by_village,
    county_flags,
    has_facts,
    missing_log,
    village_flags,
)
from generator.audit.flags.flag_log import FlagStatus, GoneFlag, read_flag_log
from generator.audit.flags.former_thresholds import with_causes
from generator.check.check_village import CheckedVillage
from generator.check.kept_versions import tables_as_shown
from generator.compare.corrections.correction_kinds import CorrectionHistory
from generator.compare.corrections.published_corrections import read_corrections
from generator.compare.corrections.register_corrections import corrected_lines, with_register
from generator.compare.corrections.shown_corrections import with_shown
from generator.compare.versions.history_cache import PackedHistory
from generator.compare.versions.kept_histories import packed_histories
from generator.compare.versions.timeline import NO_TIMELINE, Timeline
from generator.core.config.county_config import CountyConfig
from generator.core.system.cache_database import DamagedCacheError, memory_database, open_database
from generator.core.system.gc_pause import gc_paused
from generator.core.system.parallel_map import parallel_map
from generator.core.values.finding import SetupError
from generator.core.values.flag import Flag
from generator.core.values.per_village import forget_village
from generator.core.values.village import Village
from generator.publish.builder.build_paths import BuildPaths
from generator.publish.builder.config_cache import copied_histories
from generator.publish.builder.flag_cache import FlagCache
from generator.publish.builder.flag_inputs import hash_files
from generator.publish.builder.write_output import require_own_output
from generator.read.folders.find_files import County
from generator.read.package_reader import PackageReader
from generator.read.stems.village_files import list_files
from generator.read.village_receipts import read_with_receipts


def read_books(
    reader: PackageReader, village: Village, config: CountyConfig, as_of: date, timeline: Timeline
) -> CorrectedBooks:
    """Return a village's checked records with their corrections."""
    package, _stored = read_with_receipts(reader, village, config)
    # No red flag reads the reminders, the calendar or its findings.
    checked = CheckedVillage(tables_as_shown(package, config, as_of), (), as_of, None)
    forget_village()
    return corrected_books(checked, read_corrections(checked, timeline, config), timeline, config)


def corrected_books(
    checked: CheckedVillage, of_files: CorrectionHistory, timeline: Timeline, config: CountyConfig
) -> CorrectedBooks:
    """Return the books of a village that is read already; ``of_files`` are the corrections of its files."""
    corrections = with_shown(of_files, timeline.logged, checked, config)
    corrections = with_register(corrections, corrected_lines(checked.package, config))
    return CorrectedBooks(checked, config, corrections, timeline)


@dataclass(slots=True)
class CountyFlags:
    """The flags of the chosen ``villages`` (by slug), kept compressed: a city has tens of thousands.

    ``gone`` are the flags with steps that are no longer raised, by slug; ``problems`` are those of the
    files of steps.
    """

    config: CountyConfig
    county: County
    as_of: date
    villages: dict[str, Village]
    gone: list[tuple[str, GoneFlag]] = field(default_factory=list)
    problems: list[str] = field(default_factory=list)
    failures: list[str] = field(default_factory=list)
    # Each flag's sort key, and the flag with its status, compressed.
    _flags: list[tuple[tuple[object, ...], bytes]] = field(default_factory=list)
    _rest: dict[str, bytes] = field(default_factory=dict)

    def flags(self) -> Iterator[tuple[Flag, FlagStatus]]:
        """Yield the flags, most money first."""
        return (_unpacked(packed) for _key, packed in sorted(self._flags, key=itemgetter(0)))

    def unseen(self, slug: str) -> VillageFlags:
        """Return what was not compared in a village, and what was left out."""
        rest: VillageFlags = _unpacked(self._rest[slug])
        return rest

    def add(self, slug: str, village_result: VillageFlags, others: VillageFlags) -> None:
        """Keep what a village raised alone, and its part of what the county raised."""
        log = read_flag_log(self.villages[slug], self.config, self.as_of)
        flags, gaps = log.sort_out(
            (*village_result.flags, *village_result.gaps, *others.flags), village_result.former
        )
        self._flags += ((by_money(flag), _packed((flag, log.status(flag)))) for flag in flags)
        notes = (
            *village_result.not_compared,
            *others.not_compared,
            *missing_log(slug, village_result, self.config),
        )
        rest = VillageFlags(
            (),
            notes,
            {},
            village_result.left_out,
            spot_check=village_result.spot_check,
            unfit=village_result.unfit,
            gaps=tuple(gaps),
        )
        self._rest[slug] = _packed(rest)
        gone = log.gone(
            flags,
            is_unsure=bool(village_result.left_out),
            standing=village_result.standing,
            causes=village_result.causes,
            unfit=village_result.unfit,
        )
        self.gone += ((slug, gone_flag) for gone_flag in gone)
        self.problems += log.problems


def read_flags(
    config: CountyConfig,
    county: County,
    as_of: date,
    *,
    slugs: Collection[str] | None = None,
    workers: int = 1,
) -> CountyFlags:
    """Return the flags of the villages ``slugs``, or of all; raises SetupError.

    A village is read only if the last build's flags are out of date. One that was not asked for is read only
    if a red flag compares it with one that was.
    """
    chosen = {village.slug: village for village in county.villages if slugs is None or village.slug in slugs}
    cache, setup = copied_histories(config.root) or (memory_database(), "")
    history_of = packed_histories(config, [village.folder for village in county.villages], cache, setup)
    make_reader = partial(_VillageReader, config, as_of, len(chosen) == 1)

    def examined(villages: Iterable[Village]) -> dict[str, _PartedFlags]:
        histories = {village: history_of(village.folder) for village in villages}
        built = _built_flags(config, as_of, histories, setup=setup, in_full=chosen)
        by_slug = {slug: _parted(flags) for slug, flags in built}
        unread = [village for village in histories if village.slug not in by_slug]
        tasks = [(village, histories[village] if village.slug in chosen else None) for village in unread]
        read = parallel_map(_VillageReader.read, tasks, workers=workers, make_state=make_reader)
        for village, flags in zip(unread, read, strict=True):
            by_slug[village.slug] = flags
        return by_slug

    parted = examined(chosen.values())
    if any(has_facts(flags.shared) for flags in parted.values()):
        parted |= examined(village for village in county.villages if village.slug not in chosen)
    facts = [parted[village.slug].shared for village in county.villages if village.slug in parted]
    together = county_flags(facts, config)

    result = CountyFlags(config, county, as_of, chosen)
    for flags in (*facts, together):
        result.failures += flags.failures
    county_wide, notes = by_village(together)
    for slug in chosen:
        of_county = VillageFlags(tuple(county_wide.pop(slug, ())), tuple(notes.pop(slug, ())))
        result.add(slug, _unpacked(parted.pop(slug).packed), of_county)
    return result


class _PartedFlags(NamedTuple):
    """A village's ``packed`` flags, and the facts and failures that it has ``shared`` with the county."""

    packed: bytes
    shared: VillageFlags


def _parted(raised: VillageFlags) -> _PartedFlags:
    shared = VillageFlags(facts=raised.facts, failures=raised.failures)
    return _PartedFlags(_packed(replace(raised, facts={})), shared)


class _VillageReader:
    """Reads villages in one process. Only the report on a single village prints its spot check."""

    def __init__(self, config: CountyConfig, as_of: date, is_single: bool) -> None:
        self._is_single = is_single
        self._config = config
        self._as_of = as_of
        self._reader = PackageReader(config)

    def read(self, task: tuple[Village, PackedHistory | None]) -> _PartedFlags:
        """Return a village's flags and facts; without a history, only the facts."""
        village, history = task
        with gc_paused():
            timeline = history.part()[1] if history else NO_TIMELINE
            books = read_books(self._reader, village, self._config, self._as_of, timeline)
            raised = village_flags(books, only_facts=history is None, with_spot_check=self._is_single)
            if history:
                raised = with_causes(raised, books, read_flag_log(village, self._config, self._as_of))
            del books  # or the garbage collector would visit every cell
        return _parted(raised)


def _packed(value: object) -> bytes:
    return zlib.compress(pickle.dumps(value), 1)


def _unpacked(packed: bytes) -> Any:
    return pickle.loads(zlib.decompress(packed))  # noqa: S301 (packed by this run, and never stored)


def _built_flags(
    config: CountyConfig,
    day: date,
    histories: Mapping[Village, PackedHistory],
    *,
    setup: str,
    in_full: Collection[str],
) -> Iterator[tuple[str, VillageFlags]]:
    """Yield the slug and flags of each village that need not be read; ``setup`` is the ``config_digest``.

    The flags are those of the last build, for villages whose inputs are still the same.

    Only the villages ``in_full`` include their notes. For the others, a summary is enough for comparisons.
    """
    paths = BuildPaths.below(config.root)
    if not setup or not paths.flags.is_file():
        return
    with suppress(DamagedCacheError, SetupError), open_database(paths.flags, read_only=True) as database:
        # Refuse a cache that was committed to the repository, because it could hide flags from an auditor.
        require_own_output(config.root, [paths.flags.parent])
        cache = FlagCache(database, day, config, histories)
        for village, history in histories.items():
            slug = village.slug
            files = hash_files(village, list_files(village, config), config)
            if not cache.is_made_from(slug, files, history, setup):
                continue
            examined = cache.load(slug) if slug in in_full else cache.load_summary(slug)
            if isinstance(examined, ExaminedVillage):
                yield slug, examined.found
