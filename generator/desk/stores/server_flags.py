"""Fetches the red flags that the server's build has made, where they match the desk's own clone."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import date

from generator.admin.server.desk_gate import FLAGS
from generator.audit.flags.examined_village import ExaminedVillage
from generator.audit.flags.flag_log import read_flag_log
from generator.audit.flags.record_index import IndexedRecord
from generator.compare.versions.history_cache import PackedHistory
from generator.core.config.county_config import CountyConfig
from generator.core.system.cache_database import DamagedCacheError, open_copy
from generator.core.system.loaded_program import engine_state
from generator.core.system.run_program import run_program
from generator.core.values.village import Village
from generator.desk.stores.keyed_cache import KeyedCache
from generator.publish.builder.digests import config_digest
from generator.publish.builder.flag_cache import FlagCache
from generator.publish.builder.flag_inputs import HashedFiles, hash_files
from generator.read.stems.village_files import list_files

# This many slugs fit into one request to the gate.
_BATCH = 50
FlagsAndIndex = tuple[ExaminedVillage, Sequence[IndexedRecord]]


@dataclass(frozen=True, slots=True)
class VillageInputs:
    """What a village's flags depend on in the desk's clone. ``stats`` changes with any of its files."""

    config: CountyConfig
    village: Village
    day: date
    history: PackedHistory
    stats: object


class ServerFlags:
    """Asks the server through the command ``gate``, which is empty on a desk without a server."""

    def __init__(self, gate: Sequence[str]) -> None:
        self._gate = gate
        # Taken at the start: after an upgrade, the files on disk are not the code that this process runs.
        self._program = engine_state().content_digest() if gate else ""
        self._files: KeyedCache[HashedFiles] = KeyedCache(1, lambda _files: 0)

    def matching(self, villages: Sequence[VillageInputs]) -> Mapping[str, FlagsAndIndex]:
        """Return, by slug, the flags of those villages that the server has built from the same inputs."""
        by_village: dict[str, FlagsAndIndex] = {}
        if not self._gate or not villages:
            return by_village
        setup = config_digest(villages[0].config.root)
        for start in range(0, len(villages), _BATCH):
            batch = {village.village.slug: village for village in villages[start : start + _BATCH]}
            answer = run_program([*self._gate, FLAGS, *batch])
            if answer.returncode:
                break
            with suppress(DamagedCacheError), open_copy(answer.stdout, self._program) as database:
                asked = (inputs.village for inputs in batch.values())
                cache = FlagCache(database, villages[0].day, villages[0].config, asked)
                by_village |= {
                    slug: loaded
                    for slug, inputs in batch.items()
                    if (loaded := self._load(cache, inputs, setup))
                }
        return by_village

    def _load(self, cache: FlagCache, inputs: VillageInputs, setup: str) -> FlagsAndIndex | None:
        village, config = inputs.village, inputs.config
        files = self._files.get(
            village.slug,
            (config, village, inputs.stats),
            lambda: hash_files(village, list_files(village, config), config),
        )
        if not cache.is_made_from(village.slug, files, inputs.history, setup):
            return None
        examined = cache.load(village.slug)
        index = cache.load_index(village.slug)
        if not isinstance(examined, ExaminedVillage) or not isinstance(index, tuple):
            return None
        # The server's copy of the questions and answers refers to folders of the server's clone.
        return examined._replace(log=read_flag_log(village, config, inputs.day)), index
