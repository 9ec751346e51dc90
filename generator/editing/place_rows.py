"""Removes, moves and adds the rows of a sheet, so that it has one for each row of the next version.

An *anchor* is an entry whose row stays where it is. New and moved rows are inserted next to an anchor.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence

from generator.core.values.item import TableSchema
from generator.editing.layout import EntryList, PlacedEntry, SheetLayout
from generator.editing.ledger_figures import LedgerFigures
from generator.editing.pairing import Cells, meaning, paired_rows, rows_in_order
from generator.editing.sheet import EditedRow, Sheet


class RowPlacer:
    """Arranges the ``sheet`` of ``layout`` for the ``wanted`` rows. It writes none of their cells."""

    def __init__(
        self, sheet: Sheet, layout: SheetLayout, schema: TableSchema, wanted: Sequence[Cells]
    ) -> None:
        self._sheet = sheet
        self._layout = layout
        self._schema = schema
        self._wanted = wanted
        self._ledger = LedgerFigures(schema, ())
        self._entries_in_row = Counter(entry.row for entry in layout.entries)
        rows = [entry.row.origin or 0 for entry in layout.entries]
        self._is_newest_first = len(rows) > 1 and rows == sorted(set(rows), reverse=True)

    def place(self) -> list[tuple[PlacedEntry, PlacedEntry | None]]:
        """Return the entry of each wanted row, with the stored entry that it continues."""
        stored = self._layout.entries
        pairs = paired_rows(self._schema, [entry.cells for entry in stored], self._wanted)
        pairs = {
            new_index: old_index
            for new_index, old_index in pairs.items()
            if self._can_stay(stored[old_index], self._wanted[new_index])
        }
        staying = rows_in_order(pairs) if self._layout.is_one_list else set(pairs)
        entries = {
            new_index: PlacedEntry(
                self._wanted[new_index], stored[old_index].row, stored[old_index].entry_list
            )
            for new_index, old_index in pairs.items()
        }
        anchors = {new_index: entries[new_index] for new_index in staying}
        above: dict[EditedRow, list[EditedRow]] = {}
        below: dict[EditedRow, list[EditedRow]] = {}
        for new_index, cells in enumerate(self._wanted):
            if new_index in staying:
                continue
            anchor, is_later = self._anchor(new_index, anchors)
            entry_list = anchor.entry_list if anchor else self._layout.lists[0]
            blank_row = EditedRow(dict.fromkeys(entry_list.heading.cells, ""))
            entries.setdefault(new_index, PlacedEntry(cells, blank_row, entry_list))
            if anchor is None:
                below.setdefault(self._layout.lists[0].heading, []).append(entries[new_index].row)
            elif self._is_newest_first:
                neighbours = above if is_later else below
                neighbours.setdefault(anchor.row, []).insert(0, entries[new_index].row)
            else:
                neighbours = below if is_later else above
                neighbours.setdefault(anchor.row, []).append(entries[new_index].row)
        gone = self._vacate(
            [stored[old_index] for old_index in set(range(len(stored))) - set(pairs.values())], entries
        )
        gone |= {entries[new_index].row for new_index in pairs.keys() - staying}
        rows: list[EditedRow] = []
        for row in self._sheet.rows:
            rows += above.get(row, ())
            if row not in gone:
                rows.append(row)
            rows += below.get(row, ())
        self._sheet.rows = rows
        return [
            (entries[new_index], stored[pairs[new_index]] if new_index in pairs else None)
            for new_index in range(len(self._wanted))
        ]

    def _can_stay(self, entry: PlacedEntry, cells: Cells) -> bool:
        """Return whether a stored entry's row can take ``cells``."""
        if not self._layout.is_one_list and self._kind(entry.cells) != self._kind(cells):
            return False
        if self._entries_in_row[entry.row] == 1 or self._is_side_by_side(entry.entry_list):
            return True
        # A row with both an income and an expense is two entries, which share their words.
        words = [field for field in self._schema.fields if not field.is_numeric]
        words = [field for field in words if field.name != self._schema.rows.counter]
        return all(
            meaning(field, entry.cell(field.name)) == meaning(field, cells.get(field.name, ""))
            for field in words
        )

    def _is_side_by_side(self, entry_list: EntryList) -> bool:
        return any(other.span != entry_list.span for other in self._layout.lists)

    def _kind(self, cells: Cells) -> tuple[object, ...]:
        """Return what decides the list, or the part of a list, to which a row belongs."""
        names = [*self._schema.ledger_columns.book, self._schema.name_of("group") or ""]
        lists = self._layout.lists
        implied = [name for name in names if name not in lists[0].columns or not self._ledger.column]
        has_sides = any(
            entry_list.has_captions or not self._has_both_sides(entry_list) for entry_list in lists
        )
        sides = self._ledger.sides_of(cells) if has_sides else ()
        fields = [field for field in self._schema.fields if field.name in implied]
        return (sides, *(meaning(field, cells.get(field.name, "")) for field in fields))

    def _has_both_sides(self, entry_list: EntryList) -> bool:
        columns = self._schema.ledger_columns
        return columns.income in entry_list.columns and columns.expense in entry_list.columns

    def _anchor(self, new_index: int, anchors: Mapping[int, PlacedEntry]) -> tuple[PlacedEntry | None, bool]:
        """Return the entry next to which a row goes, and whether the row comes later than that entry."""
        kind = self._kind(self._wanted[new_index])
        earlier = (anchors[index] for index in range(new_index - 1, -1, -1) if index in anchors)
        later = (anchors[index] for index in range(new_index + 1, len(self._wanted)) if index in anchors)
        neighbours = [(next(earlier, None), True), (next(later, None), False)]
        candidates = list(neighbours)
        if not self._layout.is_one_list:
            candidates += [(entry, True) for entry in earlier]
            candidates += [(entry, False) for entry in later]
        if not anchors or not self._layout.is_one_list:
            candidates += [(entry, True) for entry in self._layout.entries]
        for entry, is_later in candidates:
            if entry is not None and self._kind(entry.cells) == kind:
                return entry, is_later
        return next(((entry, is_later) for entry, is_later in candidates if entry), (None, True))

    def _vacate(self, removed: Sequence[PlacedEntry], entries: Mapping[int, PlacedEntry]) -> set[EditedRow]:
        """Empty the cells of ``removed`` entries in rows that others still use; return the remaining rows."""
        used = {entry.row for entry in entries.values()}
        for entry in removed:
            if entry.row not in used:
                continue
            entry_list = entry.entry_list
            columns = [entry_list.columns[name] for name in self._ledger.sides_of(entry.cells)]
            for column in entry_list.span if self._is_side_by_side(entry_list) else columns:
                entry.row.cells[column] = ""
        return {entry.row for entry in removed} - used
