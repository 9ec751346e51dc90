"""The state of the search for a table's structure: the role assigned to each row so far.

A *line* is a sheet row with figures, an *entry* a line of data, and a *block* one of several tables side by
side. A line is *bare* if it lacks the date or number that entries have. ``facts`` holds what is known of the
whole table; its ``sides`` are a ledger's income and expense columns.
"""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from itertools import islice

from generator.read.formats.cells.row_words import Role, side_by_verb
from generator.read.grids.row_data.figure_line import FigureLine, Likeness, TableFacts
from generator.read.grids.sums.balance_chain import BalanceChain
from generator.read.grids.sums.check_totals import in_blocks
from generator.read.grids.sums.closing_balances import possible_closings
from generator.read.grids.sums.worded_roles import roles_by_words

_ZERO = Decimal(0)
# A table is assumed to have at most _KINDS different labels on its summary rows, and at most _EDGE summary
# rows at either end.
_KINDS = 8
_EDGE = 4


class LineSearch:
    """One attempt to classify a table's rows. With ``is_bold``, arithmetic alone can assign a role.

    ``unsettled`` rows may still get any role. The ``suspects`` among them show signs of not being data rows.
    ``edges`` are the first and last data rows of each block, and the suspects next to them. ``assumed`` rows
    have their role only because the search ``is_bold``.
    """

    def __init__(
        self, lines: Sequence[FigureLine], facts: TableFacts, chain: BalanceChain, *, is_bold: bool
    ) -> None:
        self.lines = lines
        self.facts = facts
        self.chain = chain
        self._is_bold = is_bold
        self.blocks = in_blocks(lines)
        self.has_one_column = len({line.column for line in lines if line.figure}) == 1
        self.worded, self.doubts = roles_by_words(lines, facts, chain)
        self.roles = dict(self.worded)
        self.assumed: set[FigureLine] = set()
        if is_bold:
            self.assumed.update(self.doubts)
            self.roles |= self.doubts
        entries = [line for line in lines if line not in self.roles]
        self.unsettled = {
            line for line in entries if not (line.worded or line.is_settled or line in chain.moving)
        }
        self.suspects = set(filter(self._is_suspect, self.unsettled))
        self.edges: set[FigureLine] = set()
        self.widen_edges()
        bare = {line for line in entries if line.is_bare and not line.hint}
        if facts.sides and len({line.label for line in bare}) > _KINDS:
            self._bare_entries = bare
        else:
            self._bare_entries = {line for line in bare if line.likeness or line in chain.moving}

    def _is_suspect(self, line: FigureLine) -> bool:
        if self.is_marked(line):
            return True
        if line.hint:
            return line.likeness < Likeness.CELLS
        is_lacking = line.is_bare or (line.lacks_mark and not self.facts.sides)
        return is_lacking and not line.likeness

    def is_marked(self, line: FigureLine) -> bool:
        """Return whether a row's cells suggest a summary, such as a sum formula or an unchanged balance.

        A missing label, a place name as the label, and having both income and expense count too.
        """
        return line.is_summary or line in self.chain.still or self.has_both_sides(line)

    def has_both_sides(self, line: FigureLine) -> bool:
        """Return whether a row has both an income and an expense."""
        return self.facts.sides is not None and all(map(line.amounts.get, self.facts.sides))

    def is_odd(self, line: FigureLine) -> bool:
        """Return whether a row lacks a date or row number that all clear data rows have."""
        # No row other than this one is a bare data row.
        return line.is_bare and len(self._bare_entries) <= (line in self._bare_entries)

    def has_later_entry(self, line: FigureLine) -> bool:
        """Return whether the ledger goes on after a row's date, so that the row cannot close it."""
        entries = (other for other in self.lines if other not in self.roles and other not in self.suspects)
        return bool(line.day) and any(other.day > line.day for other in entries)

    def unassigned_lines(self) -> list[FigureLine]:
        """Return, in order, the rows that have no role yet and may still prove to be a total or a balance.

        Rows that are certainly data, such as those that change the running balance, are left out.
        """
        return [line for line in self.lines if line in self.unsettled and line not in self.roles]

    def widen_edges(self) -> None:
        """Add to ``edges`` the rows that are now first or last, once classified rows are left out."""
        for block in self.blocks:
            for order in (block, block[::-1]):
                for line in islice((line for line in order if line not in self.roles), _EDGE):
                    self.edges.add(line)
                    if line not in self.suspects:
                        break

    def propose(self, line: FigureLine, role: Role, *, is_sure: bool) -> None:
        """Give a row its ``role`` if ``is_sure``, or if this search ``is_bold``; else flag it as doubtful."""
        if is_sure:
            self.roles[line] = role
        elif self._is_bold:
            self.roles[line] = role
            self.assumed.add(line)
        else:
            self.doubt(line, role)

    def doubt(self, line: FigureLine, role: Role) -> None:
        """Flag a row as possibly having ``role``. It still counts as data, even with ``is_bold``."""
        self.doubts.setdefault(line, role)

    def net(self) -> Decimal:
        """Return income minus expense over all rows that currently count as data."""
        return sum((line.flow for line in self.lines if line not in self.roles), _ZERO)

    def is_plain_entry(self, line: FigureLine) -> bool:
        """Return whether a row is clearly a transaction, by a voucher or a verb ("paid" for an expense)."""
        side = "income" if line.flow > 0 else "expense"
        return line.likeness is Likeness.CELLS or side_by_verb(line.label) == side

    def closings(self, flow: Decimal) -> list[Decimal]:
        """Return the possible closing balances: each possible opening balance plus the net ``flow``."""
        return possible_closings(self.roles, self.facts, flow)
