"""Lists who joined, left or changed between two lists of persons, with or without their names."""

from __future__ import annotations

from generator.compare.changes.rows.file_diff import FileChanges, TableChange
from generator.compare.changes.rows.household_pairs import HouseholdRow, compared_fields, pair_households
from generator.compare.changes.rows.manual_changes import find_manual_changes
from generator.compare.changes.rows.match_columns import ColumnMatch
from generator.compare.changes.rows.redaction import HIDDEN, redact_text
from generator.compare.changes.rows.table_diff import CellChange, RowAt, RowChange, TableDiff
from generator.compare.changes.rows.text_table import EMPTY, TextTable, is_number
from generator.core.language import translate_message
from generator.core.values.item import Field, TableSchema


class ListComparer:
    """Finds who joined, left or changed. Unless it ``shows_names``, the result has no personal text."""

    def __init__(self, schema: TableSchema, *, shows_names: bool) -> None:
        self._schema = schema
        self._shows_names = shows_names
        self._fields = compared_fields(schema)

    def compare(self, before: TextTable, after: TextTable) -> FileChanges:
        """Return the changes between two lists that have the schema's headings."""
        pairs = pair_households(before, after, self._schema)
        changed = tuple(self._change(old, new) for old, new in pairs.changed)
        names = tuple(field.name for field in self._fields)
        difference = TableDiff(
            ColumnMatch(names, names, names, names),
            added=tuple(map(self._row, pairs.joined)),
            removed=tuple(map(self._row, pairs.left)),
            changed=changed,
            unchanged=len(pairs.stayed) - len(changed),
        )
        if not difference:
            return FileChanges()
        manual = find_manual_changes(difference, EMPTY, EMPTY, self._schema, None)
        return FileChanges((TableChange("", self._schema, difference, manual),))

    def _change(self, old: HouseholdRow, new: HouseholdRow) -> RowChange:
        before = self._row(old)
        after = self._row(new)
        hidden = translate_message(HIDDEN)
        cells = []
        for index, field in enumerate(self._fields):
            if old.values[index] != new.values[index]:
                # An empty cell stays empty. A filled cell that may not be printed becomes a placeholder.
                was = old.cells[index] and (before.cells[index] or hidden)
                now = new.cells[index] and (after.cells[index] or hidden)
                cells.append(CellChange(field.name, was, now))
        return RowChange(before, after, tuple(cells))

    def _row(self, entry: HouseholdRow) -> RowAt:
        return RowAt(entry.line, tuple(map(self._printed, self._fields, entry.cells)))

    def _printed(self, field: Field, text: str) -> str:
        # The text is examined too: in an unchecked version, a name may be in any column.
        is_figure = is_number(text) if field.is_numeric else field.is_standard(text)
        if self._shows_names or (is_figure and not field.privacy):
            return redact_text(text)
        return ""
