"""A table that has been read, with what the importer knows of its item."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from generator._internal.model.item import DisclosureItem
from generator._internal.tables.table_reading import TableReading


@dataclass(kw_only=True)
class ItemReading(TableReading):
    """The reading of a table of ``item``; ``earlier`` are the item's rows on record."""

    item: DisclosureItem
    slug: str
    earlier: Sequence[Mapping[str, str]] = ()
