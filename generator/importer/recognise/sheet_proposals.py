"""Offers the proposed mappings of one imported sheet, and finds the one that the clerk accepted."""

from __future__ import annotations

import hashlib
from collections.abc import Sequence
from dataclasses import dataclass

from generator.core.language import _
from generator.core.values.column_mapping import ColumnMapping
from generator.importer.recognise.import_context import SheetContext
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.quoting import typed
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.columns.mapped_direction import direction_of
from generator.read.grids.proposals.proposal import Proposal, numbered
from generator.read.grids.proposals.propose_mappings import PROPOSED


@dataclass(frozen=True, slots=True)
class SheetProposals:
    """The choice among a sheet's proposals: by number on the command line, and by key at the desk."""

    grid: Grid
    sheet: SheetContext

    @property
    def number(self) -> int | None:
        """Return the number that was given for this sheet, or else for all sheets."""
        numbers = (choice for choice in self.sheet.context.accepted if isinstance(choice, int))
        return self._own_number or next(numbers, None)

    def accepted(self, proposals: Sequence[Proposal]) -> ColumnMapping | None:
        """Return the mapping of the accepted proposal, if there is one."""
        for number, proposal in enumerate(proposals, 1):
            is_chosen = number == (self._own_number if self._needs_own_answer(proposal) else self.number)
            if is_chosen or self._key(proposal) in self.sheet.context.accepted:
                return proposal.mapping
        return None

    def question(self, proposals: Sequence[Proposal], *, is_currency_open: bool) -> CellFinding:
        """Return the finding that lists the proposals."""
        first = typed(f"{self._name}:1") if self.sheet.context.has_several_sheets else "1"
        command = _("the same command with --accept {number}").format(number=first)
        listed = numbered(proposals, asks_currency=is_currency_open)
        header_row = proposals[0].header_line - 1
        finding = self.sheet.reporter.finding(PROPOSED, header_row, proposals=listed, command=command)
        return finding._replace(choices=tuple((self._key(proposal), proposal.text) for proposal in proposals))

    @property
    def _name(self) -> str:
        return self.sheet.file if self.grid.is_text_file else f"{self.sheet.file}:{self.grid.name}"

    @property
    def _own_number(self) -> int | None:
        for answer in self.sheet.context.accepted:
            name, _colon, number = str(answer).rpartition(":")
            if name and name in (self._name, self.grid.name) and number.isdecimal():
                return int(number)
        return None

    def _needs_own_answer(self, proposal: Proposal) -> bool:
        """Return whether another sheet of the import could have the same headings and the other direction."""
        return self.sheet.context.has_several_sheets and bool(direction_of(proposal.mapping, proposal.schema))

    def _key(self, proposal: Proposal) -> str:
        digest = proposal.mapping.digest
        if not self._needs_own_answer(proposal):
            return digest
        return hashlib.sha256(f"{self._name}:{digest}".encode()).hexdigest()[: len(digest)]
