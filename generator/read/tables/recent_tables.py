"""Lets a long-lived process read only the tables that changed since it last read them.

The preview rebuilds a whole village after each save, although only one of its files is new.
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


def read_once(read: Callable[[TableRequest], SavedTable], request: TableRequest) -> SavedTable:
    """Return ``read(request)``, or an earlier result within ``remembering_tables``."""
    # A table's findings are worded as it is read. A build reads its records before it chooses a language.
    translator, language = current_wording()
    if _is_remembering.get() and language is None:
        return _remembered(read, request, translator)
    return read(request)


@lru_cache(maxsize=_MOST_TABLES)
def _remembered(
    read: Callable[[TableRequest], SavedTable], request: TableRequest, _translator: object
) -> SavedTable:
    return read(request)
