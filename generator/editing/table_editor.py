"""Turns a sheet into the next version of its table, and proves the result by reading it back.

The first pass changes as few cells as it can. A sheet omits many values, such as row numbers and repeated
dates, so each further pass writes out the cells that the reader did not infer correctly.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from decimal import Decimal

from generator.core.language import _
from generator.core.values.finding import Finding
from generator.core.values.item import Field
from generator.editing.cell_writer import CellWriter
from generator.editing.follow_totals import SheetVersion, StatedTotals
from generator.editing.layout import PlacedEntry, SheetLayout, read_layout
from generator.editing.ledger_figures import Book, LedgerFigures
from generator.editing.next_version import EditError, NextVersion
from generator.editing.own_notation import number_in
from generator.editing.pairing import meaning
from generator.editing.place_rows import RowPlacer
from generator.editing.sheet import EditedRow, Sheet
from generator.read.tables.table_reader import TableReader

# The reader reports one wrong figure of a row at a time, so a row of totals may take several passes.
_PASSES = 8


class TableEditor:
    """Edits the ``sheet`` of the ``file`` that has ``layout``."""

    def __init__(
        self, sheet: Sheet, layout: SheetLayout, version: NextVersion, file: str, reader: TableReader
    ) -> None:
        self._sheet = sheet
        self._layout = layout
        self._version = version
        self._file = file
        self._reader = reader
        self._schema = reader.schema
        self._writer = CellWriter(sheet, layout, self._schema)
        self._old = LedgerFigures(self._schema, [entry.cells for entry in layout.entries])
        self._full_rows = version.full_rows(self._schema)
        self._new = LedgerFigures(self._schema, self._full_rows, self._old.openings)
        # The derived columns, such as a running balance, that the clerk fills in every row.
        self._filled = {
            field.name
            for field in self._schema.fields
            if field.is_derived and self._is_filled_throughout(field.name)
        }
        self._closed_books = self._books_closed_in_entry()
        # The entry of each row of the next version, with the stored entry that it continues, if any.
        self._placed: list[tuple[PlacedEntry, PlacedEntry | None]] = []

    def edit(self) -> SheetLayout:
        """Edit the sheet, and return how it reads afterwards. Raises EditError."""
        stored = SheetVersion(list(self._sheet.rows), self._layout.entries, self._old)
        self._placed = RowPlacer(self._sheet, self._layout, self._schema, self._version.rows).place()
        edited = SheetVersion(self._sheet.rows, [entry for entry, _stored in self._placed], self._new)
        totals = StatedTotals(self._schema, self._layout, stored, edited, self._writer.notation)
        if self._version.keeps_closing:
            closing = totals.changed_closing() or self._changed_last_balance()
            if closing:
                raise self._closing_error(*closing)
        for index in range(len(self._placed)):
            self._write_entry(index)
        totals.follow()
        self._remove_emptied_columns()
        return self._proved(totals)

    def _is_filled_throughout(self, name: str) -> bool:
        entries = self._layout.entries
        return len(entries) > 1 and all(self._writer.column_of(entry, name) is not None for entry in entries)

    def _books_closed_in_entry(self) -> list[Book]:
        """Return the books whose last entry states their closing balance."""
        books = []
        for index in sorted(self._old.last_rows):
            entry = self._layout.entries[index]
            if (
                self._old.sides_of(entry.cells)
                and self._writer.column_of(entry, self._old.column) is not None
            ):
                books.append(self._old.books[index])
        return books

    def _changed_last_balance(self) -> tuple[Decimal, Decimal] | None:
        """Return a last entry's balance that no longer holds, unless it ends a column of running balances."""
        if self._old.column in self._filled:
            return None
        for book in self._closed_books:
            stated = self._old.closings.get(book)
            computed = self._new.closings.get(book)
            if stated is not None and computed is not None and stated != computed:
                return stated, computed
        return None

    def _write_entry(self, index: int) -> None:
        entry, stored = self._placed[index]
        # Empty cells come first, because income and expense may share a column.
        for field in sorted(self._schema.fields, key=lambda field: bool(entry.cell(field.name))):
            cell = self._cell_to_write(index, field)
            if cell is not None:
                self._writer.write(entry, field.name, cell, stored)

    def _cell_to_write(self, index: int, field: Field) -> str | None:
        """Return a cell that the first pass writes; None if the cell stays, or the reader may infer it."""
        entry, stored = self._placed[index]
        name = field.name
        cell = entry.cell(name)
        has_cell = stored is not None and self._writer.column_of(stored, name) is not None
        is_new_in_filled_column = stored is None and name in self._filled
        if field.is_derived and not cell and (has_cell or is_new_in_filled_column):
            cell = self._derived_cell(index, field)
        if _says(stored, field, cell):
            return None
        has_column = self._writer.has_column(entry.entry_list, name)
        if name == self._old.column and not has_cell:
            if stored is not None and self._layout.claims:
                # A balance that the file states in a title or in a row of its own is updated with the totals.
                return None
            is_opening = not self._old.sides_of(entry.cells)
            return cell if has_column or is_opening else None
        if has_cell or has_column:
            return cell
        may_be_inferred = name == self._schema.rows.counter or cell in self._schema.rows.openings
        if may_be_inferred or any(other.cell(name) == cell for other in self._layout.entries):
            return None
        return cell

    def _derived_cell(self, index: int, field: Field) -> str:
        """Return the value of a cell that the next version leaves to be computed."""
        cell = self._full_rows[index].get(field.name, "")
        balance = self._new.balances[index] if field.name == self._new.column else None
        return cell or ("" if balance is None else f"{balance:f}")

    def _remove_emptied_columns(self) -> None:
        """Remove an optional column, such as that of receipts, whose last cell this edit has emptied."""
        if len(self._layout.lists) > 1:
            return
        entry_list = self._layout.lists[0]
        for name, column in list(entry_list.columns.items()):
            is_unwanted = self._schema.field_named(name).is_optional and name not in self._version.header
            was_filled = any(entry.cell(name) for entry in self._layout.entries)
            is_filled = any(row.cell(column) for row in self._sheet.rows if row is not entry_list.heading)
            if is_unwanted and was_filled and not is_filled:
                self._sheet.remove_column(column)
                entry_list.span.remove(column)
                del entry_list.columns[name]

    def _proved(self, totals: StatedTotals) -> SheetLayout:
        """Write out what the reader misreads, until the sheet reads as the next version."""
        corrects = self._version.must_be_valid and not (self._version.keeps_closing and totals.has_closing)
        for _pass in range(_PASSES):
            result = read_layout(self._sheet, self._file, self._reader)
            read = self._entries_as_read(result)
            misread = [] if read is None else list(self._misread_cells(read, result))
            if misread:
                self._write_out(misread)
            elif read is None or not totals.follow_reported(result.findings, corrects=corrects):
                break
        if error := self._new_error(result):
            why = _("after the change, the file would have this error: {problem}")
            raise EditError(self._file, why.format(problem=error.message))
        if read is None or misread:
            raise EditError(self._file, _("the new rows do not fit the layout of its titles and columns"))
        return result

    def _write_out(self, cells: Sequence[tuple[int, str]]) -> None:
        """Write the cells that are given by row index and field, in their plainest spelling."""
        # Numbering the new rows usually gives the others their numbers back.
        counter = self._schema.rows.counter
        new_numbers = [
            (index, name) for index, name in cells if name == counter and not self._placed[index][1]
        ]
        for index, name in new_numbers or cells:
            entry = self._placed[index][0]
            field = self._schema.field_named(name)
            self._writer.write_plainly(entry, name, entry.cell(name) or self._derived_cell(index, field))

    def _entries_as_read(self, result: SheetLayout) -> list[PlacedEntry] | None:
        """Return how each placed entry was read; None if the reader found other entries."""
        if len(result.entries) != len(self._placed):
            return None
        by_place: dict[tuple[EditedRow, int], list[PlacedEntry]] = {}
        for entry in result.entries:
            by_place.setdefault((entry.row, entry.entry_list.number), []).append(entry)
        read = []
        for entry, _stored in self._placed:
            candidates = by_place.get((entry.row, entry.entry_list.number))
            if not candidates:
                return None
            read.append(candidates.pop(0))
        return read

    def _misread_cells(self, read: Sequence[PlacedEntry], result: SheetLayout) -> Iterator[tuple[int, str]]:
        """Yield the index and field of each cell that does not read as the next version has it."""
        ledger = LedgerFigures(self._schema, [entry.cells for entry in result.entries])
        balances = dict(zip(result.entries, ledger.balances, strict=True))
        for index, ((entry, _stored), actual) in enumerate(zip(self._placed, read, strict=True)):
            for field in self._schema.fields:
                if field.name == ledger.column:
                    if not self._is_balance_right(index, actual, balances[actual], result):
                        yield index, field.name
                elif (
                    field.role in ("income", "expense") and _is_zero(actual, field) and _is_zero(entry, field)
                ):
                    # An opening balance of 0 under income is also read as an income of 0.
                    continue
                elif not _says(actual, field, entry.cell(field.name)) and not self._is_implied(index, field):
                    yield index, field.name

    def _is_implied(self, index: int, field: Field) -> bool:
        """Return whether the sheet may say something about a cell that the next version does not."""
        entry = self._placed[index][0]
        if field.name == self._schema.rows.counter:
            # The reader numbers the entries of several lists itself.
            return not self._layout.is_one_list
        if entry.cell(field.name):
            return False
        # The titles and captions stay, and so does what they say about a row.
        is_blank = not entry.row.cell(entry.entry_list.columns.get(field.name))
        return field.is_derived or (is_blank and field.type != "date" and not field.is_numeric)

    def _is_balance_right(
        self, index: int, actual: PlacedEntry, balance: Decimal | None, result: SheetLayout
    ) -> bool:
        wanted = number_in(self._placed[index][0].cell(self._new.column))
        stated = number_in(actual.cell(self._new.column))
        is_last = index in self._new.last_rows
        is_closing_lost = is_last and stated is None and not result.table.balances.states_closing
        if wanted is not None:
            return balance == wanted and not is_closing_lost
        if is_closing_lost and self._new.books[index] in self._closed_books:
            return False
        return stated is None or self._new.balances[index] in (None, stated)

    def _new_error(self, result: SheetLayout) -> Finding | None:
        """Return an error that the edit would cause, or leave in a file that it should correct."""
        known = Counter(error.code for error in self._layout.errors if not self._version.must_be_valid)
        added = Counter(error.code for error in result.errors) - known
        # Undoing a village's first submission leaves its register without rows, which was asked for.
        if not self._version.rows:
            del added["rows-missing"]
        return next((error for error in result.errors if error.code in added), None)

    def _closing_error(self, stated: Decimal, computed: Decimal) -> EditError:
        why = _("it states a closing balance of {stated}, but the new rows give {computed}")
        hint = _(
            "Check the new rows against the passbook. If they are right, "
            "add a row with the closing balance to the new sheet, and import it again"
        )
        return EditError(self._file, why.format(stated=f"{stated:,.2f}", computed=f"{computed:,.2f}"), hint)


def _is_zero(entry: PlacedEntry, field: Field) -> bool:
    return meaning(field, entry.cell(field.name)) in ("", 0)


def _says(entry: PlacedEntry | None, field: Field, cell: str) -> bool:
    """Return whether an entry already has ``cell``. A row that does not exist yet has only empty cells."""
    if entry is None:
        return not cell
    if cell and cell == entry.account and field.role == "category":
        return True
    return meaning(field, entry.cell(field.name)) == meaning(field, cell)
