"""A table that has been read, with what the importer knows of its item."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property

from generator.core.values.item import DisclosureItem
from generator.importer.recognise.row_batches import RowBatches
from generator.read.grids.table_reading import TableReading
from generator.read.grids.titles.scheme_labels import heads_schemes


@dataclass(kw_only=True)
class ItemReading(TableReading):
    """The reading of a table of ``item``; ``earlier`` are the item's rows on record."""

    item: DisclosureItem
    slug: str
    earlier: Sequence[Mapping[str, str]] = ()
    batches: RowBatches | None = None

    @cached_property
    def scheme_columns(self) -> list[int]:
        """Return the columns whose headings say that they name what is paid."""
        return [label.column for label in self.table.heading.labels if heads_schemes(label.text, self.item)]
