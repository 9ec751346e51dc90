"""Writes a canonical cell into a sheet, in that sheet's own columns, language and notation.

A *canonical* cell has the program's own spelling, such as 2026-03-05 or 1200.00. A *model* is a stored entry
whose spelling a new cell imitates, so that a sheet that writes 1,200.00 gets 3,400.00.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from datetime import date
from decimal import Decimal

from generator.core.values.item import Field, TableSchema
from generator.core.values.names import names_in
from generator.editing.layout import EntryList, PlacedEntry, SheetLayout
from generator.editing.own_notation import Notation, date_like, number_in
from generator.editing.sheet import EditedRow, Sheet
from generator.read.grids.schema_roles import ledger_sides

_SAMPLES = 200
_CANONICAL = Notation(".")


class CellWriter:
    """Writes into the ``sheet`` whose stored version has ``layout``."""

    def __init__(self, sheet: Sheet, layout: SheetLayout, schema: TableSchema) -> None:
        self._sheet = sheet
        self._layout = layout
        self._schema = schema
        self._sides = ledger_sides(schema) or ()
        # New cells imitate the stored ones, so those are copied before any of them changes.
        self._stored = {entry: EditedRow(dict(entry.row.cells)) for entry in layout.entries}
        self._names = names_in(layout.language, schema)
        # The columns whose choices the file has in the schema's words, and in their other names.
        self._unnamed: set[str] = set()
        self._named: set[str] = set()
        self.notation = Notation.of(self._written_numbers())
        self._models: dict[tuple[int | None, str], PlacedEntry] = {}
        self._spellings: dict[tuple[int, str, str], str] = {}
        for entry in layout.entries:
            self._learn_from(entry)

    def column_of(self, entry: PlacedEntry, name: str) -> int | None:
        """Return the column in which a stored entry has the field ``name``; None if it has no such cell."""
        columns = entry.entry_list.columns
        if self._stored[entry].cell(columns.get(name)) and (entry.cell(name) or name not in self._sides):
            return columns[name]
        balance = number_in(entry.cell(name)) if name == self._schema.ledger_columns.balance else None
        if balance is None or any(number_in(entry.cell(side)) for side in self._sides):
            return None
        # An opening balance is often written under income.
        for side in self._sides:
            text = self._stored[entry].cell(columns.get(side))
            if self.notation.holds(text, balance / entry.entry_list.factor(side)):
                return columns[side]
        return None

    def has_column(self, entry_list: EntryList, name: str) -> bool:
        """Return whether a list has a place for the field ``name``."""
        is_split_date = entry_list.month_and_day is not None and name == self._schema.name_of("date")
        return is_split_date or name in entry_list.columns

    def write(self, entry: PlacedEntry, name: str, cell: str, stored: PlacedEntry | None = None) -> None:
        """Write ``cell`` like the cell of the ``stored`` entry that it replaces, or else like its column."""
        field = self._schema.field_named(name)
        model = stored if stored and self.column_of(stored, name) is not None else None
        column = self.column_of(model, name) if model else None
        # New rows of a canonical table are canonical too.
        is_styled = model is not None or not self._layout.is_canonical
        model = model or self._models.get((entry.entry_list.number, name)) or self._models.get((None, name))
        self.write_plainly(entry, name, cell, column)
        column = entry.entry_list.columns.get(name) if column is None else column
        if cell and column is not None and is_styled:
            spelt = self._spellings.get((column, name, cell))
            if spelt is None and model is not None:
                spelt = self._like(model, field, cell, entry.entry_list)
            entry.row.cells[column] = spelt or entry.row.cells[column]

    def write_plainly(self, entry: PlacedEntry, name: str, cell: str, column: int | None = None) -> None:
        """Write ``cell`` in its plainest spelling, and add its column if the sheet lacks one."""
        entry_list = entry.entry_list
        if entry_list.month_and_day and name == self._schema.name_of("date"):
            with suppress(ValueError):
                day = date.fromisoformat(cell)
                entry.row.cells |= zip(entry_list.month_and_day, (str(day.month), str(day.day)), strict=True)
            return
        if column is None and name not in entry_list.columns:
            if not cell:
                return
            self._add_column(entry_list, name)
        column = entry_list.columns[name] if column is None else column
        entry.row.cells[column] = self._plain(self._schema.field_named(name), cell, entry_list)
        if cell and name in self._sides and entry_list.side_column is not None:
            model = self._models.get((entry_list.number, name))
            word = self._stored[model].cell(entry_list.side_column) if model else ""
            entry.row.cells[entry_list.side_column] = word or self._names.column(name)

    def _plain(self, field: Field, cell: str, entry_list: EntryList) -> str:
        number = number_in(cell) if field.is_numeric else None
        if number is not None and not self._layout.is_canonical:
            is_negated = entry_list.is_signed and field.role == "expense"
            signed = -number if is_negated else number
            return self.notation.written(
                signed / entry_list.factor(field.name), next(_CANONICAL.numbers(cell))
            )
        if field.name in self._unnamed - self._named:
            return cell
        return self._names.stored_cell(field, cell)

    def _like(self, model: PlacedEntry, field: Field, cell: str, entry_list: EntryList) -> str | None:
        """Return ``cell`` in the notation of the same field of ``model``; None if that has none."""
        text = self._stored[model].cell(self.column_of(model, field.name))
        if field.type == "date":
            return date_like(text, model.cell(field.name), cell)
        if field.name == self._schema.rows.counter and text.isdecimal() and cell.isdecimal():
            return cell.lstrip("0").zfill(len(text) if text.startswith("0") else 1)
        old = number_in(model.cell(field.name))
        new = number_in(cell)
        if not field.is_numeric or old is None or new is None:
            return None
        old /= model.entry_list.factor(field.name)
        return self.notation.replaced(text, old, new / entry_list.factor(field.name))

    def _add_column(self, entry_list: EntryList, name: str) -> None:
        """Add a column to ``entry_list``, and to the lists that are under the same columns."""
        sheet = self._sheet
        used = [column for column in entry_list.span if any(row.cell(column) for row in sheet.rows)]
        position = sheet.columns.index(used[-1]) + 1
        names = [field.name for field in self._schema.fields]
        if self._layout.is_canonical:
            position = sum(earlier_name in entry_list.columns for earlier_name in names[: names.index(name)])
        sharing = [other for other in self._layout.lists if other.span == entry_list.span]
        # A long sheet repeats its heading on each page.
        headings = [row for row in sheet.rows if any(row.cells == other.heading.cells for other in sharing)]
        column = sheet.add_column(self._names.column(name), headings, position)
        for other in sharing:
            other.columns[name] = column
            other.span.append(column)

    def _learn_from(self, entry: PlacedEntry) -> None:
        """Remember how an entry spells its dates, numbers and choices."""
        for name, column in entry.entry_list.columns.items():
            text = self._stored[entry].cell(column)
            cell = entry.cell(name)
            if not cell or not any(map(str.isalnum, text)):
                continue
            self._models[entry.entry_list.number, name] = entry
            self._models[None, name] = entry
            field = self._schema.field_named(name)
            if self._names.stored_cell(field, text) != text:
                self._unnamed.add(name)
            elif text.isascii():
                self._named.add(name)
            # An account's code and sub-account say more than its category does.
            if field.type == "date" or ("enum" in field.constraints and not entry.account):
                self._spellings.setdefault((column, name, cell), text)

    def _written_numbers(self) -> Iterator[tuple[str, Decimal]]:
        for entry in self._layout.entries[:_SAMPLES]:
            for name, column in entry.entry_list.columns.items():
                if number := number_in(entry.cell(name)):
                    yield entry.row.cell(column), number / entry.entry_list.factor(name)
