"""Reuses the results of the full table reader.

The preview rebuilds a whole village after each save, although only one of its files is new. A build needs a
corrected ledger twice: for its page, and to compare it with the published version.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import lru_cache
from typing import TYPE_CHECKING, NamedTuple

from generator.core.language.translate import current_wording
from generator.core.values.size_limits import ReadLimits
from generator.core.values.village import Village
from generator.read.tables.table_reader import TableReader

if TYPE_CHECKING:
    from generator.read.tables.saved_table import SavedTable

# This is enough for the records of one village, with their corrected versions.
_MOST_TABLES = 512
_is_remembering = ContextVar("is_remembering", default=False)


class TableRequest(NamedTuple):
    """The arguments of the full table reader. Equal requests give equal tables."""

    text: str
    file: str
    reader: TableReader
    village: Village | None
    # The lines that are read as ordinary entries.
    entries: tuple[int, ...]
    limits: ReadLimits


@contextmanager
def remembering_tables() -> Iterator[None]:
    """Within the block, reuse the tables of earlier such blocks. Callers must not change those tables."""
    token = _is_remembering.set(True)
    try:
        yield
    finally:
        _is_remembering.reset(token)


@contextmanager
def sharing_tables() -> Iterator[None]:
    """Do what ``remembering_tables`` does, but free the tables afterwards unless that block is open."""
    try:
        with remembering_tables():
            yield
    finally:
        if not _is_remembering.get():
            _remembered.cache_clear()


def read_once(read: Callable[[TableRequest], SavedTable], request: TableRequest) -> SavedTable:
    """Return ``read(request)``, or an earlier result within ``remembering_tables``."""
    # A table's findings are worded as it is read. A build reads its records before it chooses a language.
    translator, language = current_wording()
    if not _is_remembering.get() or language is not None:
        return read(request)
    by_village = _remembered(request._replace(village=None), translator)
    saved = by_village.get(request.village)
    if saved is None:
        saved = read(request)
        by_village[request.village] = saved
        if not saved.depends_on_village:
            by_village[None] = saved
    return saved


@lru_cache(maxsize=_MOST_TABLES)
def _remembered(_request: TableRequest, _translator: object) -> dict[Village | None, SavedTable]:
    """Return the store for one file's tables, by the village for which each was read."""
    return {}
