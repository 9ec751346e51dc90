"""Updates the totals and balances that a sheet states outside its entries, after those entries have changed.

Each such number is matched with a sum or balance of the stored entries, and replaced by the same figure of
the edited ones. The reader does not say where it found every figure that was right, such as a count in a
title. Such a figure is updated afterwards, when the reader reports that it no longer agrees with the rows.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from itertools import product

from generator.core.values.finding import Finding
from generator.core.values.item import TableSchema
from generator.core.values.table import ZERO
from generator.editing.layout import PlacedEntry, SheetLayout
from generator.editing.ledger_figures import Book, LedgerFigures
from generator.editing.own_notation import Notation, number_in
from generator.editing.sheet import EditedRow
from generator.editing.sums_in_capitals import with_sum_in_capitals
from generator.read.formats.cells.row_words import Role
from generator.read.grids.row_data.claim import Claim
from generator.read.grids.schema_roles import ledger_sides

# The entries between two rows of the sheet. None stands for the top or the bottom of the sheet.
_Span = tuple[EditedRow | None, EditedRow | None]
_WHOLE: _Span = (None, None)


@dataclass
class SheetVersion:
    """The rows and entries of a sheet, before or after an edit."""

    rows: Sequence[EditedRow]
    entries: Sequence[PlacedEntry]
    ledger: LedgerFigures

    def __post_init__(self) -> None:
        self.positions = {row: position for position, row in enumerate(self.rows)}
        self._in_sheet_order = sorted(range(len(self.entries)), key=self._position_of)

    def _position_of(self, index: int) -> int:
        return self.positions[self.entries[index].row]

    def within(self, span: _Span, book: Book | None = None) -> list[int]:
        """Return the indexes of the entries in ``span``, of one book or of all."""
        first = -1 if span[0] is None else self.positions[span[0]]
        last = len(self.rows) if span[1] is None else self.positions[span[1]]
        start = bisect_right(self._in_sheet_order, first, key=self._position_of)
        end = bisect_left(self._in_sheet_order, last, key=self._position_of)
        indexes = self._in_sheet_order[start:end]
        return indexes if book is None else [index for index in indexes if self.ledger.books[index] == book]

    def total(self, span: _Span, signs: Mapping[str, int], book: Book | None = None) -> Decimal:
        """Return the sum of some fields in ``span``, each with its sign."""
        entries = [self.entries[index] for index in self.within(span, book)]
        amounts = (
            sign * (number_in(entry.cell(name)) or ZERO) for name, sign in signs.items() for entry in entries
        )
        return sum(amounts, ZERO)

    def opening(self, book: Book | None) -> Decimal:
        """Return the opening balance of one book or of all."""
        return sum(
            (amount for opening_book, amount in self.ledger.openings.items() if book in (None, opening_book)),
            ZERO,
        )


# A way to compute a sum or a balance, which is applied to the old version and then to the new one.
_Figure = Callable[[SheetVersion], Decimal]


class StatedTotals:
    """Computes the new value of each figure that the sheet of ``layout`` states outside its entries."""

    def __init__(
        self,
        schema: TableSchema,
        layout: SheetLayout,
        old: SheetVersion,
        new: SheetVersion,
        notation: Notation,
    ) -> None:
        self._schema = schema
        self._layout = layout
        self._old = old
        self._new = new
        self._notation = notation
        self._sides = ledger_sides(schema)
        self._net = dict(zip(self._sides or (), (1, -1), strict=False))
        books = list(dict.fromkeys(old.ledger.books))
        self._books: list[Book | None] = [None, *books] if len(books) > 1 else [None]
        lists = (entry.entry_list for entry in old.entries)
        self._listed_books = set(zip(lists, old.ledger.books, strict=True))
        self._dividers = sorted(layout.totals, key=old.positions.__getitem__)

    def changed_closing(self) -> tuple[Decimal, Decimal] | None:
        """Return the amount and the new value of a stated closing balance that no longer holds."""
        for row, claim in self._closings():
            value = self._followed(claim.amount, self._claimed(row, claim))
            if value != claim.amount:
                return claim.amount, value
        return None

    @property
    def has_closing(self) -> bool:
        """Return whether the sheet states a closing balance outside its entries and totals."""
        return any(self._closings())

    def _closings(self) -> Iterator[tuple[EditedRow, Claim]]:
        # The balance in a row of totals is one of those totals.
        totals = self._layout.totals | self._layout.running_totals
        for row, _column, claim in self._layout.claims:
            if claim.role in (Role.CLOSING, Role.BALANCE) and not claim.is_aside and row not in totals:
                yield row, claim

    def follow(self) -> None:
        """Write the new figures into the sheet."""
        layout = self._layout
        claimed = {(row, column) for row, column, _claim in layout.claims}
        for row in (*self._dividers, *layout.running_totals):
            self._follow_sums(row, {column for claimed_row, column in claimed if claimed_row is row})
        # Two accounts that share a heading each report the same claim.
        claims = {(row, column, claim.amount, claim.role): claim for row, column, claim in layout.claims}
        for (row, column, amount, _role), claim in claims.items():
            value = self._followed(amount, self._claimed(row, claim))
            if value != amount:
                self._write_claim(row, column, amount, value)

    def follow_reported(self, findings: Sequence[Finding], *, corrects: bool) -> bool:
        """Update the figures that the reader reports as wrong, and return whether there were any.

        A figure that was wrong before the edit changes only if the edit ``corrects`` the file.
        """
        wrong_before = {row for row, *_figure in _wrong_figures(self._layout.findings, self._old)}
        entries = {entry.row for entry in self._new.entries}
        has_changed = False
        for row, name, stated, computed in _wrong_figures(findings, self._new):
            if row not in entries and (corrects or row not in wrong_before):
                column = self._layout.lists[0].columns.get(name)
                has_changed |= self._write_claim(row, column, stated, computed)
        return has_changed

    def _followed(self, stated: Decimal, figures: Iterator[_Figure]) -> Decimal:
        """Return the new value of the first of ``figures`` that equalled ``stated``."""
        return next((figure(self._new) for figure in figures if figure(self._old) == stated), stated)

    def _write_claim(self, row: EditedRow, column: int | None, old: Decimal, new: Decimal) -> bool:
        """Replace a figure in ``row``, preferably in ``column``, and return whether it was found."""
        before = dict(row.cells)
        for place, text in before.items():
            row.cells[place] = with_sum_in_capitals(text, old, new)
        factors = {factor for entry_list in self._layout.lists for factor in entry_list.factors.values()}
        # The reader cites a title or a note by its first cell, and the figure may be in a later one.
        places = [column] if column is not None and column in before else []
        # A count or a balance may equal one of the sums beside it.
        places += sorted(before, key=lambda place: bool(self._fields_in(place)))
        for place, factor in product(places, (Decimal(1), *sorted(factors))):
            if replaced := self._notation.replaced(row.cells[place], old / factor, new / factor):
                row.cells[place] = replaced
                break
        return row.cells != before

    def _claimed(self, row: EditedRow, claim: Claim) -> Iterator[_Figure]:
        """Yield the figures that a title, a note or a balance row may state, likeliest first."""
        if self._sides is None:
            yield from map(_count, self._spans(row))
            return
        if claim.role is not Role.OPENING and not claim.field:
            spans = [(None, row), _WHOLE] if self._old.within((None, row)) else [_WHOLE]
            for span in spans:
                yield from (_from_opening(span, self._net, book) for book in self._books)
        if not claim.field:
            yield from map(_opening, self._books)
        income, expense = self._sides
        sums = [{claim.field: 1}] if claim.field in self._sides else []
        for signs in (*sums, self._net, {income: 1}, {expense: 1}, {income: 1, expense: 1}):
            for span in (_WHOLE, *self._spans(row)):
                yield from (_sum(span, signs, book) for book in self._books)
        yield lambda version: sum(filter(None, version.ledger.balances), ZERO)

    def _spans(self, row: EditedRow) -> list[_Span]:
        """Return the runs of entries that a total in ``row`` may add up, likeliest first."""
        positions = self._old.positions
        above = [other for other in reversed(self._dividers) if positions[other] < positions[row]]
        below = [other for other in self._dividers if positions[other] > positions[row]]
        spans: list[_Span] = [(above[0], row)] if above else []
        spans += [(None, row), *((other, row) for other in above[1:])]
        spans += [*((row, other) for other in below[:1]), _WHOLE]
        return [span for span in spans if self._old.within(span)] or [_WHOLE]

    def _follow_sums(self, row: EditedRow, claimed: set[int]) -> None:
        """Update the sums in a row of totals. They all add up the same run of entries."""
        cells = [
            (column, number.size)
            for column in row.cells
            if column not in claimed and self._fields_in(column)
            for number in self._notation.numbers(row.cells[column])
        ]

        def matches(span: _Span) -> dict[int, _Figure]:
            matching: dict[int, _Figure] = {}
            for column, size in cells:
                for figure in self._column_sums(column, span):
                    if abs(figure(self._old)) == size:
                        matching.setdefault(column, figure)
                        break
            return matching

        if row in self._layout.running_totals:
            for column, size in cells:
                figure = next(self._column_sums(column, (None, row)))
                self._write_sum(row, column, size, size + figure(self._new) - figure(self._old))
            return
        best: dict[int, _Figure] = {}
        for span in self._spans(row):
            best = max(best, matches(span), key=len)
            if len(best) == len(cells):
                break
        for column, figure in best.items():
            self._write_sum(row, column, figure(self._old), figure(self._new))

    def _write_sum(self, row: EditedRow, column: int, old: Decimal, new: Decimal) -> None:
        if old != new:
            row.cells[column] = self._notation.replaced(row.cells[column], old, new) or row.cells[column]

    def _fields_in(self, column: int) -> dict[str, Decimal]:
        """Return the numeric fields that are read from a column, each with its factor."""
        return {
            name: entry_list.factor(name)
            for entry_list in self._layout.lists
            for name, column_index in entry_list.columns.items()
            if column_index == column and self._schema.field_named(name).is_numeric
        }

    def _column_sums(self, column: int, span: _Span) -> Iterator[_Figure]:
        """Yield what a total under ``column`` may add up, in the unit of that column."""
        fields = self._fields_in(column)
        factor = next(iter(fields.values()))
        choices = [{name: 1} for name in fields]
        if len(fields) > 1:
            choices += [self._net, dict.fromkeys(fields, 1)]
        # Cash and bank may have columns of their own.
        column_books = {
            book for entry_list, book in self._listed_books if column in entry_list.columns.values()
        }
        books = self._books if len(column_books) != 1 or len(self._books) == 1 else list(column_books)
        for book in books:
            for signs in choices:
                yield _in_unit(_sum(span, signs, book), factor)
            if self._sides and self._sides[0] in fields:
                # The opening balance may be written, and added up, as income.
                yield _in_unit(_from_opening(span, {self._sides[0]: 1}, book), factor)


def _wrong_figures(
    findings: Sequence[Finding], version: SheetVersion
) -> Iterator[tuple[EditedRow, str, Decimal, Decimal]]:
    """Yield the row, the field and both figures of each finding that compares a figure with the rows."""
    for finding in findings:
        facts = finding.facts
        figures = (facts.get("stated"), facts.get("computed", facts.get("counted")))
        stated, computed = (number_in(str(figure).replace(",", "")) for figure in figures)
        if finding.place.line and stated is not None and computed is not None:
            yield version.rows[finding.place.line - 1], finding.place.column or "", stated, computed


def _count(span: _Span) -> _Figure:
    return lambda version: Decimal(len(version.within(span)))


def _opening(book: Book | None) -> _Figure:
    return lambda version: version.opening(book)


def _sum(span: _Span, signs: Mapping[str, int], book: Book | None) -> _Figure:
    return lambda version: version.total(span, signs, book)


def _from_opening(span: _Span, signs: Mapping[str, int], book: Book | None) -> _Figure:
    return lambda version: version.opening(book) + version.total(span, signs, book)


def _in_unit(figure: _Figure, factor: Decimal) -> _Figure:
    return lambda version: figure(version) / factor
