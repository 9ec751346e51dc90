"""Reads the red flags that the last build made, for the villages whose inputs are still the same."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from datetime import date

from generator.audit.flags.examined_village import ExaminedVillage
from generator.audit.flags.find_flags import VillageFlags
from generator.compare.versions.history_cache import PackedHistory
from generator.core.config.county_config import CountyConfig
from generator.core.system.cache_database import DamagedCacheError, open_database
from generator.core.values.finding import SetupError
from generator.core.values.village import Village
from generator.publish.builder.build_paths import BuildPaths
from generator.publish.builder.flag_cache import FlagCache
from generator.publish.builder.flag_inputs import hash_files
from generator.publish.builder.write_output import require_own_output
from generator.read.stems.village_files import list_files


def built_flags(
    config: CountyConfig,
    day: date,
    histories: Mapping[Village, PackedHistory],
    *,
    setup: str,
    in_full: Collection[str],
) -> Iterator[tuple[str, VillageFlags]]:
    """Yield the slug and flags of each village that need not be read; ``setup`` is the ``config_digest``.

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
