"""The options of an import. A table's *identity* is its item, village and period."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field

from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.village import Village
from generator.importer.links.link_entries import (
    LinkKey,
)
from generator.importer.receipts.receipt_changes import ReceiptChange
from generator.importer.recognise.identity.own_words import IdentityCheck
from generator.importer.recognise.table_identity import GivenIdentity
from generator.importer.staging.preview_checks import StagedTable
from generator.importer.staging.verdict import GivenFigure
from generator.read.formats.cells.row_words import Role
from generator.read.grids.proposals.proposal import Proposal


@dataclass(frozen=True, slots=True)
class ImportOptions:
    """The caller's choices for one import."""

    asked: GivenIdentity = field(default_factory=GivenIdentity)  # for every sheet that is not in ``sheets``
    confirmed: ColumnMapping = field(default_factory=ColumnMapping)
    sheets: Mapping[tuple[str, str], GivenIdentity] = field(default_factory=dict)  # by file and sheet name
    cell_edits: Mapping[tuple[str, str, str], str] = field(default_factory=dict)  # by file, sheet and cell
    receipts: Sequence[ReceiptChange] = ()  # the receipts to attach to rows
    replaces: bool = False
    writes: bool = True
    has_compared: bool = False  # a person has compared the OCR result with the pictures
    # What the clerk says a row is, by file, sheet and cell.
    rows: Mapping[tuple[str, str, str], Role] = field(default_factory=dict)
    figures: Sequence[GivenFigure] = ()  # read from the passbook or the payment order
    keeps_folders: bool = False  # keep folders in file names, to tell equal names apart
    masks_names: bool = False  # mask names mentioned with an illness, welfare or a child
    files: Mapping[str, GivenIdentity] = field(default_factory=dict)  # in place of ``asked``, by file
    check_identity: IdentityCheck | None = None
    # The answers about what entries belong to. With None, the guessed links are reported as findings.
    links: Mapping[LinkKey, bool] | None = None
    has_own_files: bool = False  # the files are stored records that the clerk edits
    has_typed_period: bool = False  # the period was not offered by a form
    renews_commitments: bool = False  # an unchanged list is a correction if no commitment matches it
    reverted: Callable[[str], bytes | None] | None = None  # by display path, a table that was taken back
    waiting: Mapping[Village, tuple[StagedTable, ...]] = field(default_factory=dict)  # unapproved months
    confirms_income: bool = False  # a guessed category of income is only written once the clerk confirms it
    keeps_packages: bool = False  # fill the report's ``packages``, which take much memory
    accepted: Sequence[int | str] = ()  # the accepted proposals, each as N, as "SHEET:N" or by its key
    # Returns the proposals of a file that is already in its village's folder, and None for any other.
    stored_proposals: Callable[[], list[Proposal] | None] = lambda: None
