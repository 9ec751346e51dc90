"""The county's data that the importer consults while it recognises the tables of a sheet."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from pathlib import PurePath

from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period
from generator.core.values.resource import Resource, WordLine
from generator.core.values.village import Village
from generator.importer.recognise.answers.saved_answers import ItemAnswers
from generator.importer.recognise.published_rows import Cells
from generator.importer.recognise.table_identity import (
    CountyIndex,
    GivenIdentity,
    TableFileName,
    read_file_name,
)
from generator.read.formats.cells.row_words import Role
from generator.read.grids.cell_findings import FindingFactory
from generator.read.grids.proposals.proposal import Proposal


@dataclass(frozen=True, slots=True)
class ImportContext:
    """The county's data and lookups for one import."""

    directory: CountyIndex  # the villages and items
    # The saved column mapping of a village's item.
    confirmed: Callable[[Village | None, str], ColumnMapping] = lambda _village, _item: ColumnMapping()
    renamed: Mapping[str, str] = field(default_factory=dict)  # current account names, by their former ones
    hides: Callable[[str], bool] = lambda _text: False  # whether a text has personal data
    # The previous period's closing balances.
    closings: Callable[[Village, DisclosureItem, Period], Mapping[tuple[str, ...], Decimal]] = (
        lambda _village, _item, _period: {}
    )
    # An item's existing rows up to a period.
    earlier: Callable[[Village, DisclosureItem, Period], Sequence[Mapping[str, str]]] = (
        lambda _village, _item, _period: ()
    )
    # The clerk's answers about labels, and the saved defaults for missing columns.
    answers: Callable[[Village | None, str], ItemAnswers] = lambda _village, _item: ItemAnswers()
    usual: Callable[[Village | None, str], Mapping[str, str]] = lambda _village, _item: {}
    # The roles that the clerk gives to rows in this import, by file and sheet, then by cell.
    rows: Mapping[tuple[str, str], Mapping[str, Role]] = field(default_factory=dict)
    # The row numbers of a table, named by its stem, that other records refer to.
    referred: Callable[[Village, DisclosureItem, str], Collection[str]] = lambda _village, _item, _stem: ()
    # The stored files of a period, by their slugs.
    stored: Callable[[Village, DisclosureItem, Period], Mapping[str, Resource]] = (
        lambda _village, _item, _period: {}
    )
    # The slugs of an item's stored files of all periods, newest first.
    stored_slugs: Callable[[Village, DisclosureItem], Sequence[str]] = lambda _village, _item: ()
    today: date = date.max
    # Whether a village's ledgers name both entity and account.
    names_books: Callable[[Village, DisclosureItem], bool] = lambda _village, _item: True
    # Whether a period is stored without categories.
    is_unclassified: Callable[[Village, DisclosureItem, Period], bool] = lambda _village, _item, _period: (
        False
    )
    # The stored rows of an item, by date.
    published: Callable[[Village, str], Mapping[str, Sequence[Cells]]] = lambda _village, _item: {}
    words: Callable[[Village], Sequence[WordLine]] = lambda _village: ()
    paid_totals: Collection[Decimal] = ()  # the clerk's control figures that name no table
    # The mappings that a village saved for particular headings, and the proposals that the clerk accepted.
    headed: Callable[[Village, str], Sequence[ColumnMapping]] = lambda _village, _item: ()
    accepted: Sequence[int | str] = ()
    has_several_sheets: bool = False
    # Returns the proposals of a file that is already in its village's folder, and None for any other.
    stored_proposals: Callable[[], list[Proposal] | None] = lambda: None
    # Whether the village's ledgers show what the signs mean below these headings.
    knows_signs: Callable[[Village, str, Sequence[str]], bool] = lambda _village, _item, _headings: False
    # Whether a village's ledger can still be given a currency, and its descriptions so far by side.
    is_currency_open: Callable[[Village, str], bool] = lambda _village, _item: False
    descriptions: Callable[[Village, str], Mapping[str, Collection[str]]] = lambda _village, _item: {}


@dataclass(frozen=True, slots=True)
class SheetContext:
    """The values shared by all tables of one sheet; ``asked`` is the identity that the caller specified."""

    file: str
    asked: GivenIdentity
    context: ImportContext
    reporter: FindingFactory
    # The saved or proposed mapping for the sheet's headings.
    mapping: ColumnMapping = field(default_factory=ColumnMapping)

    @property
    def stem(self) -> str:
        """Return the file's name without its suffix."""
        return PurePath(self.file).stem

    @property
    def name(self) -> TableFileName:
        """Return the item, period and slug in the file's name, if cunwu named the file."""
        return read_file_name(self.stem, self.context.directory)
