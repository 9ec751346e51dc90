"""The table reader's inputs other than the cells: the period, the village and the clerk's answers."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from functools import cached_property
from typing import NamedTuple, Protocol

from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period
from generator.core.values.village import Village
from generator.read.grids.row_data.row_answers import RowAnswers
from generator.read.grids.row_data.row_records import Record

Series = tuple[str, ...]
# A function that returns the previous period's closing balance of each account. It takes the records read so
# far, because their dates determine the period.
LastClosings = Callable[[Sequence[Record]], Mapping[Series, Decimal]]


class TableTime(NamedTuple):
    """The dates that a table covers: one ``period``, or a longer ``span`` that is later split by date.

    ``other`` is the period that the titles name where the item has periods of another kind.
    """

    period: Period | None
    span: tuple[date, date] | None
    year: int | None
    other: Period | None = None


class VillageNames(Protocol):
    """Looks up villages by the names that appear in cells."""

    def villages_called(self, text: str) -> list[Village]:
        """Return the villages that ``text`` may refer to."""

    def is_like_village(self, text: str) -> bool:
        """Return whether a text looks like the name of a village."""


@dataclass(frozen=True)
class Answers:
    """Context for reading a table, from the clerk's answers and the county's existing records.

    - ``is_record`` is set for a committed file, which has no answers. Nobody reviews how such a file was
      read, so the reader guesses nothing and leaves valid cells unchanged.
    - ``titles`` are the titles that apply to the table. ``names`` are the sheet, file and folder names.
    - ``book_titles`` are the titles that may name the account of the rows, and ``owner_titles`` those that
      may name their owner. ``village_name`` is not a part of such a name.
    - ``layout_account`` is the account of a table that was split from a sheet of several accounts. It is ""
      if the accounts were added up, and None if the layout says nothing.
    - ``confirmed`` is the clerk's mapping of headings and values. ``just_mapped`` are the headings that
      were mapped in this import.
    - ``openings`` returns the balances that the table may start from.
    - ``paid_totals`` are sums that the clerk took from outside the sheet, such as a payment order.
    - ``has_earlier_units`` is set for a published file that keeps the unit in which it was first read.
    """

    is_record: bool = True
    item: DisclosureItem | None = None
    village: Village | None = None
    directory: VillageNames | None = None
    titles: Sequence[str] = ()
    names: Sequence[str] = ()
    book_titles: Sequence[str] = ()
    owner_titles: Sequence[str] = ()
    village_name: str = ""
    layout_account: str | None = None
    confirmed: ColumnMapping = field(default_factory=ColumnMapping)
    just_mapped: Collection[str] = ()
    spellings: Mapping[tuple[str, str], str] = field(default_factory=dict)
    suggested: Mapping[str, str] = field(default_factory=dict)
    rows: RowAnswers = field(default_factory=RowAnswers)
    openings: Callable[[], Collection[Decimal]] = tuple
    closings: LastClosings = lambda _records: {}
    paid_totals: Collection[Decimal] = ()
    has_earlier_units: bool = False

    @cached_property
    def answered(self) -> Collection[int]:
        """Return the rows that the clerk has classified."""
        return self.rows.rows
