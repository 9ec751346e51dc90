"""Caches the villages' histories in a long-running process, reading only new commits and log entries."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from generator.compare.versions.history_cache import HistoryCache, PackedHistory
from generator.compare.versions.log_cache import LogCache
from generator.compare.versions.timeline import VillageHistory
from generator.core.config.county_config import CountyConfig
from generator.core.git.queries import list_uncommitted, read_head_state
from generator.core.system.cache_database import CacheDatabase, memory_database


def packed_histories(
    config: CountyConfig, folders: Iterable[str], cache: CacheDatabase, setup: str
) -> Callable[[str], PackedHistory]:
    """Update ``cache`` from git and the log, and return a function that looks up one folder's history."""
    content = config.settings.content
    state = read_head_state(content)
    commits = HistoryCache(
        content, config.display_path(content), state, cache, setup, config.settings.last_day
    )
    log = LogCache(config, folders, cache, setup)
    head, is_shallow = (state.head, state.is_shallow) if state else ("", False)
    return lambda folder: PackedHistory(
        head, commits.packed(folder), frozenset(), log.packed(folder), is_shallow
    )


class KeptHistories:
    """The build's caches of git and of the publication log, in memory; for one thread at a time."""

    def __init__(self, cache: CacheDatabase | None = None, setup: str = "") -> None:
        self._cache = cache or memory_database()
        self._setup = setup

    def of(self, folder: str, folders: Iterable[str], config: CountyConfig) -> VillageHistory:
        """Return the history of one of the county's ``folders``; raises SetupError."""
        content = config.settings.content
        try:
            packed = packed_histories(config, folders, self._cache, self._setup or str(content))(folder)
        except BaseException:
            # Discard the cache: a half-finished update would be applied again by the next call.
            self._cache = memory_database()
            raise
        if (state := read_head_state(content)) is not None:
            changed = list_uncommitted(content, config.display_path(content), state.prefix, [folder])
            packed = packed._replace(changed=changed)
        return packed.part()
