"""The county's configuration and its list of villages, cached while none of their files changes."""

from __future__ import annotations

import io
import os
import pickle
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, fields, is_dataclass, replace
from datetime import date
from decimal import Decimal
from enum import Enum
from functools import lru_cache
from pathlib import Path
from typing import Any, TypeVar

from generator import PACKAGE_FOLDER
from generator.core.config.county_config import CountyConfig, load_config
from generator.core.config.engine_version import engine_version
from generator.core.config.rule_files import built_in_folders
from generator.core.language import _, join_list
from generator.core.language.translate import LazyText, lazy_messages
from generator.core.system.cache_database import (
    CacheDatabase,
    DamagedCacheError,
    memory_database,
    open_database,
)
from generator.core.system.file_stats import (
    StatUnreliableError,
    digest,
    file_stat_digest,
    racy_threshold,
    tree_stats,
)
from generator.core.system.loaded_program import ProgramState, engine_state
from generator.core.system.shown_names import mask_digits, printable
from generator.core.values.publication_log import SET_UP_PATHS
from generator.publish.builder.build_paths import BuildPaths
from generator.publish.builder.digests import config_digest
from generator.read.folders.find_files import County, sorted_entries, walk_county

_CONFIG = "config"
_CONFIG_KEY = "key of config"
_VILLAGES = "villages"
# How many levels of folders in the configuration are examined for changes.
_DEEPEST = 12
# The kinds of cache entries that HistoryCache and LogCache write.
_HISTORIES = ("history", "history of folder", "log", "log of folder")
_VALUE_TYPES = (date, Decimal, frozenset, type(Path()))
_VALUE_MODULES = ("generator", "datetime", "decimal", "builtins", "pathlib")
_Value = TypeVar("_Value")


@dataclass(frozen=True, slots=True)
class LoadedConfig:
    """The county's configuration, a digest of its files and of cunwu itself, and cunwu's version."""

    config: CountyConfig
    digest: str
    engine: str
    warnings: tuple[str, ...] = ()


def read_config(root: Path, program_digest: str = "") -> LoadedConfig:
    """Return the configuration below ``root``, read from its files; raises SetupError."""
    from generator.check.registry import require_valid_checks
    from generator.core.config.own_site.mkdocs_file import MkDocsFile

    config = load_config(root)
    require_valid_checks(config.catalogue)
    # The commands that take this configuration from the cache need not validate its checks again.
    config = replace(config, catalogue=config.catalogue._replace(has_valid_checks=True))
    mkdocs_file = MkDocsFile(root)
    warnings = tuple(mkdocs_file.warnings)
    # Unused draft pages are reported here rather than among ``mkdocs_file.warnings``, so that they do not
    # fail ``mkdocs build --strict``.
    if mkdocs_file.left_out:
        notice = _(
            "These files were not published, because neither mkdocs.yml nor its pages use them: {files}"
        )
        warnings += (notice.format(files=mask_digits(printable(join_list(mkdocs_file.left_out)))),)
    return LoadedConfig(config, config_digest(root, program_digest), engine_version(), warnings)


def cached_config(
    root: Path, cache: CacheDatabase, before: int, program: ProgramState | None = None
) -> LoadedConfig:
    """Return ``read_config(root)``, from the cache if no file has changed; raises SetupError.

    The cache is bypassed if a file was modified after ``before`` (in nanoseconds), because such a recent
    timestamp could hide a further change. ``program`` is the program's state, if the caller has read it.
    """
    program = program or engine_state()
    key = config_key(root, before, program)
    loaded = _config_in(cache, key)
    if loaded is None:
        with lazy_messages():  # cached warnings may later be printed in another language
            loaded = read_config(root, program.content_digest())
        # Do not cache the result if the private content folder is missing (it may be back next time), or if a
        # file changed while it was being read.
        if key and not loaded.config.settings.lists.is_missing and key == config_key(root, before, program):
            _store(cache, _CONFIG, key, loaded)
            cache.replace_json(_CONFIG_KEY, _content_key(root, loaded.digest), key)
    return loaded


def adopt_config(root: Path, cache: CacheDatabase, before: int) -> bool:
    """Keep the configuration that another clone cached, if the files' contents are equal; return if so.

    Unlike file stats, contents can be predicted by a forger, so ``cache`` must be authentic.
    """
    key = config_key(root, before, engine_state())
    content_key = _content_key(root, config_digest(root, cache.program))
    former_key = cache.get_json(_CONFIG_KEY, content_key)
    if not key or not former_key:
        return False
    cache.replace_all(_CONFIG, key, cache.require(_CONFIG, former_key))
    cache.replace_json(_CONFIG_KEY, content_key, key)
    return True


def _content_key(root: Path, setup_digest: str) -> str:
    # A configuration holds absolute paths.
    return digest((root, PACKAGE_FOLDER, setup_digest))


def cached_villages(loaded: LoadedConfig, cache: CacheDatabase, key: str) -> County:
    """Return the county's villages, from the cache if its ``layout_digest`` is still ``key``."""
    county = _load(cache, _VILLAGES, key, County)
    if county is None:
        with lazy_messages():
            county = walk_county(loaded.config)
        # Do not cache a county that has ``stand_ins``: they are read from the git history, which the key does
        # not cover.
        if key and not county.stand_ins:
            _store(cache, _VILLAGES, key, county)
    return county


def current_config(root: Path, *, needs_private: bool = False) -> CountyConfig:
    """Return the configuration, from the last build's cache if that is valid; raises SetupError."""
    loaded, _county = _last_built(root, with_villages=False)
    return loaded.config if loaded else load_config(root, needs_private=needs_private)


def load_county(root: Path, *, needs_private: bool = False) -> tuple[CountyConfig, County]:
    """Return configuration and villages, from the last build's cache where it is valid; raises SetupError."""
    loaded, county = _last_built(root, with_villages=True)
    config = loaded.config if loaded else load_config(root, needs_private=needs_private)
    return config, county or walk_county(config)


def _last_built(root: Path, *, with_villages: bool) -> tuple[LoadedConfig | None, County | None]:
    """Return the configuration and the villages of the last build; either is None if it is out of date."""
    path = BuildPaths.below(root).cache
    if not path.is_file():
        return None, None
    before = racy_threshold()
    program = engine_state()
    loaded = None
    county = None
    with suppress(DamagedCacheError), open_database(path, program, read_only=True) as cache:
        loaded = _config_in(cache, config_key(root, before, program))
        if loaded and with_villages:
            county = _load(cache, _VILLAGES, layout_digest(loaded, before), County)
    return loaded, county


def copied_histories(root: Path) -> tuple[CacheDatabase, str] | None:
    """Copy the git and log histories from the build cache into an in-memory database.

    Returns the copy and the configuration's digest, or None if there is no usable cache.
    """
    path = BuildPaths.below(root).cache
    if path.is_file():
        with suppress(DamagedCacheError), open_database(path, read_only=True) as cache:
            copy = memory_database()
            for kind in _HISTORIES:
                for name, value in cache.items(kind):
                    copy.put(kind, name, value)
            # The cache knows the program's digest, which would otherwise take reading all of its files.
            return copy, config_digest(root, cache.program)
    return None


def layout_digest(loaded: LoadedConfig, before: int) -> str:
    """Return a digest of the content folders' structure, down to each village.yaml.

    Returns "" if the file stats are unreliable.
    """
    public, private = loaded.config.settings.content, loaded.config.settings.private_content
    try:
        layout = [*_layout(str(public), before, "village.yaml")]
        layout += _layout(str(private), before, "") if private is not None else ()
    except (OSError, StatUnreliableError):
        return ""
    return digest((loaded.digest, layout))


def _layout(root: str, before: int, village_file: str) -> Iterator[object]:
    """Yield the names in ``root`` and in each township's folder, and the stats of the files among them.

    Inside a village's folder, only the file ``village_file`` is examined.
    """
    for top_folder in sorted_entries(root):
        if top_folder.name == ".git":
            continue
        yield top_folder.path
        entries = (
            sorted_entries(top_folder.path) if top_folder.is_dir(follow_symlinks=False) else [top_folder]
        )
        for entry in entries:
            yield entry.name
            if not entry.is_dir(follow_symlinks=False):
                yield file_stat_digest(entry.path, before)
            elif village_file and os.access(path := f"{entry.path}/{village_file}", os.F_OK):
                yield file_stat_digest(path, before)


def _config_in(cache: CacheDatabase, key: str) -> LoadedConfig | None:
    loaded = _load(cache, _CONFIG, key, LoadedConfig)
    if loaded is None:
        return None
    roots = (loaded.config.settings.content, loaded.config.settings.private_content)
    if any(root is not None and not root.is_dir() for root in roots):
        return None
    return loaded


def config_key(root: Path, before: int, program: ProgramState) -> str:
    """Return a digest of the stats of the configuration and of the program; "" if they are unreliable."""
    if not program.stats:
        return ""
    stats: list[object] = [str(root), program.stats]
    of_county = [root / name for name in SET_UP_PATHS]
    try:
        for path in (*of_county, *built_in_folders(root)):
            stats.append(path_stats(path, before))
    except StatUnreliableError:
        return ""
    return digest(stats)


def path_stats(path: Path, before: int) -> object:
    """Return the stats of a file or of a folder's files, or None; raises StatUnreliableError."""
    if path.is_dir():
        return tree_stats(str(path), before, depth=_DEEPEST, leave_out="__pycache__".__eq__)
    return file_stat_digest(str(path), before) if path.exists() else None


@lru_cache
def _constructor_fields(kind: type) -> list[str] | None:
    """Return the fields of a dataclass whose constructor takes them all and only stores them, or None."""
    if not is_dataclass(kind) or hasattr(kind, "__post_init__") or "__reduce__" in vars(kind):
        return None
    if not all(field.init and not field.kw_only for field in fields(kind)):
        return None
    return [field.name for field in fields(kind)]


class _ValuesPickler(pickle.Pickler):
    """Pickles dataclasses as calls of their constructor, which load several times faster than their state."""

    def reducer_override(self, value: object) -> Any:
        """Return the class of ``value`` with the arguments that restore it, or NotImplemented."""
        kind: type = type(value)
        # Early Python 3.11 would pickle an enum member as a call of ``getattr``, which our unpickler refuses.
        if isinstance(value, Enum):
            return kind, (value.value,)
        names = _constructor_fields(kind)
        if names is None:
            return NotImplemented
        return kind, tuple(getattr(value, name) for name in names)


class _ValuesUnpickler(pickle.Unpickler):
    """Loads plain values only, so that a forged cache cannot run code."""

    def find_class(self, module: str, name: str) -> Any:
        """Return a class of plain values, or raise UnpicklingError."""
        kind = super().find_class(module, name) if module.partition(".")[0] in _VALUE_MODULES else None
        if isinstance(kind, type):
            if kind in _VALUE_TYPES:
                return kind
            is_ours = module.startswith("generator.")
            if is_ours and (is_dataclass(kind) or issubclass(kind, Enum | tuple | LazyText)):
                return kind
        raise pickle.UnpicklingError(f"{module}.{name}")


def pickled_values(value: object) -> bytes:
    """Return plain values, and dataclasses of them, as bytes."""
    pickled = io.BytesIO()
    _ValuesPickler(pickled, protocol=5).dump(value)
    return pickled.getvalue()


def unpickled_values(pickled: bytes) -> object:
    """Reverse ``pickled_values``; return None if the pickle refers to a class that is not allowed."""
    try:
        return _ValuesUnpickler(io.BytesIO(pickled)).load()
    except pickle.UnpicklingError:
        return None


def _store(cache: CacheDatabase, kind: str, key: str, value: object) -> None:
    cache.replace_all(kind, key, pickled_values(value))


def _load(cache: CacheDatabase, kind: str, key: str, expected: type[_Value]) -> _Value | None:
    pickled = cache.get(kind, key) if key else None
    value = unpickled_values(pickled) if pickled else None
    return value if isinstance(value, expected) else None
