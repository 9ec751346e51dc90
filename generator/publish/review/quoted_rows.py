"""Describes changed rows by their figures, dates and standard words alone.

A purge cannot reach a comment on a code host, so a comment never repeats free text.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from dataclasses import replace

from generator.compare.changes.disclosure import STANDARD_BOOKS
from generator.compare.changes.rows.file_diff import LIST_COUNT, LIST_DIGEST, TableChange, list_total_title
from generator.compare.changes.rows.manual_changes import largest_of, with_typed_openings
from generator.compare.changes.rows.plain_cells import amounts_in, is_plain
from generator.compare.changes.rows.redaction import redact_text
from generator.compare.changes.rows.table_diff import CellChange, RowAt, RowChange
from generator.compare.changes.village_state import RecordVersion
from generator.compare.corrections.cell_values import value_text
from generator.core.language import N_, NP_, _, join_texts, translate_message, translate_term, with_label
from generator.core.system.shown_names import mask_digits
from generator.core.values.book_kinds import group_number
from generator.core.values.english_names import choice_in_english
from generator.core.values.item import STATUTORY_POSTS, DisclosureItem, Field, TableSchema
from generator.privacy.detectors.masking import NO_OFFICES
from generator.read.formats.cells.article_numbers import read_label
from generator.read.formats.cells.header_names import SERIAL

_NO_LETTERS = re.compile(r"[\W\d]+")
# The field for a column that the schema does not know. None of its cells is quoted.
_FREE_TEXT = Field("", "string", {})


def is_quotable(text: str, field: Field) -> bool:
    """Return whether a cell is a figure, a date or a standard word. It may not have passed any check."""
    if field.role == "post" and text in STATUTORY_POSTS:
        return True
    if field.names_books and is_quotable_book(text):
        return True
    return is_plain(field, text) and mask_digits(text) == text and redact_text(text, field.name) == text


def is_quotable_book(name: str) -> bool:
    """Return whether the name of an owner or an account is empty, standard, or only a group's number."""
    is_group = group_number(name) is not None and mask_digits(name) == name
    return not name or is_group or name in STANDARD_BOOKS or bool(choice_in_english(name, STANDARD_BOOKS))


def candidates_in(version: RecordVersion) -> Iterator[str]:
    """Yield the candidates that a version of an election lists."""
    item = version.subject.item
    for part, schema in item.parts.items() if item else ():
        table = version.readable_tables.get(part)
        column = _candidate_column(schema)
        if table is not None and column in table.columns:
            index = table.columns.index(column)
            yield from (row[index] for row in table.rows())


def _candidate_column(schema: TableSchema) -> str:
    """Return the column of candidates; "" for any table but a tally. A recall has that role too."""
    return (schema.name_of("votes") and schema.name_of("candidate")) or ""


class QuotedRows:
    """The changed rows of one table. The only persons whom they name are ``candidates``."""

    def __init__(
        self, table: TableChange, item: DisclosureItem | None, candidates: Collection[str] = ()
    ) -> None:
        self._table = table
        self._candidates = candidates
        self._fields = {field.name: field for field in table.schema.fields}
        # A document's head and a list's totals are compared as rows of a name and a value.
        self._is_head = item is not None and not (table.part or table.schema.fields)
        if item and self._is_head:
            self._fields = _head_fields(item)
        difference = table.difference
        openings = {effect.series for effect in table.entered.effects if effect.opening}
        self._edits = with_typed_openings(table.entered, difference, openings)
        if not (self._edits.added or self._edits.removed or self._edits.changed):
            # Only balances, totals or row numbers differ, and no edited row explains them.
            self._edits = replace(
                self._edits, added=difference.added, removed=difference.removed, changed=difference.changed
            )

    def __len__(self) -> int:
        return len(self._edits.added) + len(self._edits.removed) + len(self._edits.changed)

    def sentences(self, most: int) -> Iterator[str]:
        """Yield up to ``most`` sentences, largest amount first, so that small edits cannot crowd it out."""
        removed = set(map(id, self._edits.removed))
        for row in largest_of(self._edits, self._table.difference, self._table.schema)[:most]:
            if isinstance(row, RowChange):
                cells = [self._changed_cell(cell) for cell in self._changed_cells(row)]
                yield self._sentence(row.after, cells)
            else:
                wording = _("Deleted {row}") if id(row) in removed else _("Added {row}")
                yield wording.format(row=self._whole_row(row))

    def column_lines(self) -> Iterator[str]:
        """Yield the added and removed columns, whose cells are not among the changed rows."""
        columns = self._table.difference.columns
        if not (columns.before and columns.after):
            return
        for column in columns.added:
            yield _("Column “{column}” added").format(column=self._heading(column))
        for column in columns.removed:
            yield _("Column “{column}” removed").format(column=self._heading(column))

    def removes_text(self) -> bool:
        """Return whether some free text of the old version is gone. Figures within a text may differ."""
        difference = self._table.difference
        if difference.columns.removed:
            return True
        edited = (cell for row in difference.changed for cell in self._changed_cells(row))
        deleted = (
            CellChange(column, text, "")
            for row in difference.removed
            for column, text in self._cells(row).items()
        )
        return any(map(self._loses_text, edited)) or any(map(self._loses_text, deleted))

    def _loses_text(self, cell: CellChange) -> bool:
        if cell.column == LIST_DIGEST or is_quotable(cell.before, self._field(cell.column)):
            return False
        is_personal = redact_text(cell.before, cell.column) != cell.before
        # Ignoring digits and punctuation, the old text must still be part of the new one.
        return is_personal or _NO_LETTERS.sub("", cell.before) not in _NO_LETTERS.sub("", cell.after)

    def _cells(self, row: RowAt) -> dict[str, str]:
        if self._is_head:
            return {row.cells[0]: row.cells[-1]}
        cells = zip(self._table.difference.columns.names, row.cells, strict=True)
        return {column: text for column, text in cells if text}

    def _changed_cells(self, row: RowChange) -> Iterator[CellChange]:
        for cell in row.cells:
            yield replace(cell, column=row.after.cells[0]) if self._is_head else cell

    def _whole_row(self, row: RowAt) -> str:
        omitted = (*self._naming_columns(), *SERIAL)
        cells = []
        for column, text in self._cells(row).items():
            if column in omitted:
                continue
            if value := self._value(column, text) or self._amounts(column, text):
                cells.append(self._heading(column) + " " + value)
        if self._is_head and not cells:
            return self._heading(row.cells[0])
        return self._sentence(row, cells)

    def _changed_cell(self, cell: CellChange) -> str:
        if cell.column == LIST_DIGEST:
            return _("Entries on the list changed; the people affected are not named here")
        heading = self._heading(cell.column)
        before = self._value(cell.column, cell.before)
        after = self._value(cell.column, cell.after)
        if before or after:
            return _("{column} {before} → {after}").format(
                column=heading,
                before=before or _placeholder(cell.before),
                after=after or _placeholder(cell.after),
            )
        before = self._amounts(cell.column, cell.before)
        after = self._amounts(cell.column, cell.after)
        if before == after:
            return _("{column} changed").format(column=heading)
        return _("{column} changed; figures in it: {before} → {after}").format(
            column=heading, before=before or _("(empty)"), after=after or _("(empty)")
        )

    def _sentence(self, row: RowAt, cells: list[str]) -> str:
        name = join_texts(" ", filter(None, self._name_parts(row)))
        text = join_texts(NP_("clauses", ", "), cells)
        if name and text:
            return with_label(name, text)
        return name or text

    def _naming_columns(self) -> list[str]:
        schema = self._table.schema
        key = schema.primary_key if self._table.part else ()
        return list(dict.fromkeys((*key, schema.name_of("date") or "")))

    def _name_parts(self, row: RowAt) -> Iterator[str]:
        """Yield what lets the reviewer find a row: its line or list, and its quotable key and date."""
        if self._is_head:
            return
        table = self._table
        cells = self._cells(row)
        yield translate_term(table.part) if table.part else _("row {line}").format(line=row.line)
        written_number = cells.get(table.schema.name_of("label") or "")
        if table.schema.is_rule_book and written_number:
            label = read_label(written_number)
            yield label.written if label else ""
            return
        for column in self._naming_columns():
            yield self._value(column, cells.get(column, ""))

    def _value(self, column: str, text: str) -> str:
        """Return a cell as the comment quotes it; "" if it is empty or free text."""
        if column == _candidate_column(self._table.schema) and text in self._candidates:
            return redact_text(text, column)
        field = self._field(column)
        if not text or not is_quotable(text, field):
            return ""
        if field.is_numeric:
            return value_text(text, column, self._fields, NO_OFFICES)
        return translate_message(text) if text in STATUTORY_POSTS else translate_term(text)

    def _amounts(self, column: str, text: str) -> str:
        """Return the amounts in an article of rules; "" for any other cell."""
        schema = self._table.schema
        if not schema.is_rule_book or column != schema.name_of("text"):
            return ""
        return join_texts(N_(", "), amounts_in(redact_text(text)))

    def _field(self, column: str) -> Field:
        return self._fields.get(column, _FREE_TEXT)

    def _heading(self, column: str) -> str:
        if column in (LIST_COUNT, LIST_DIGEST):
            return translate_message(str(column))
        # The count "1" selects the singular of a heading that is also a unit.
        return translate_term(column, "1") if column in self._fields else _("Other content")


def _head_fields(item: DisclosureItem) -> dict[str, Field]:
    if not item.is_private:
        return {field.name: field for field in item.schema.fields}
    totals = {list_total_title(field.name): field for field in item.schema.fields if field.is_numeric}
    return {LIST_COUNT: Field(LIST_COUNT, "integer", {}), **totals}


def _placeholder(text: str) -> str:
    return _("(text)") if text else _("(empty)")
