"""Reduces a diff to figures, dates and standard words, which cannot name a person."""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence
from dataclasses import replace

from generator.check.phrases.written_sums import in_figures
from generator.compare.changes.rows.file_diff import FileChanges, TableChange
from generator.compare.changes.rows.manual_changes import ManualChanges
from generator.compare.changes.rows.table_diff import CellChange, RowAt, RowChange
from generator.compare.changes.rows.text_table import EMPTY, is_number
from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import DisclosureItem, Field
from generator.read.formats.cells.header_names import SERIAL

# A date in digits, such as 2026-03-05 or 2026年3月5日.
_DATE = lazy_regex(r"[\d\-/.:年月日 ]+")
# An article's label without any other words, such as "Article 3", "(2)" or 第十二条.
_ARTICLE_NUMBER = lazy_regex(r"(?i:article|[\d\W第条條之附件〇零一二三四五六七八九十百])+")
# An amount or a range in yuan, such as "50 yuan" or 50至100元.
_AMOUNT = lazy_regex(r"(?:\d[\d.,]*[-~—至到])?\d[\d.,]* ?(?:元|(?i:yuan))")


def is_standard_word(field: Field, text: str) -> bool:
    """Return whether the schema itself supplies the word ``text`` for a column."""
    return text == field.default or text in field.constraints.get("enum", ())


def is_plain(field: Field, text: str) -> bool:
    """Return whether a cell is a figure, a date or a standard word, as opposed to free text."""
    if field.is_numeric or field.name in SERIAL:
        return is_number(text)
    if field.type in ("date", "year", "yearmonth"):
        return _DATE.fullmatch(text) is not None
    return is_standard_word(field, text)


def amounts_in(text: str) -> list[str]:
    """Return the sums of money in an article of rules, in figures."""
    return _AMOUNT.findall(in_figures(text))


class CellFields:
    """Finds the schema's field for each cell of one table of a record.

    A document's top-level fields (its head) are compared as a table of names and values.
    """

    def __init__(self, item: DisclosureItem, part: str, columns: Sequence[str]) -> None:
        schema = item.parts.get(part) if part else item.schema
        self.is_head = item.is_document and not part
        self._fields = {field.name: field for field in schema.fields} if schema else {}
        self._columns = columns

    def of(self, cells: Sequence[str]) -> Iterator[tuple[int, Field]]:
        """Yield the index and the field of each filled cell that the schema knows."""
        # A row of the head is (field name, value), so its first cell names the field of its second.
        names = ("", cells[0]) if self.is_head else self._columns
        for index, name in enumerate(names):
            if cells[index] and name in self._fields:
                yield index, self._fields[name]


def without_free_text(
    changes: FileChanges, item: DisclosureItem, allowed: Container[tuple[str, str]]
) -> FileChanges:
    """Return the edited rows with their free text emptied, except for the ``allowed`` (column, text) pairs.

    An article of rules keeps its number and the amounts in it. Balances by account and unchanged rows are
    dropped, because they contain text too.
    """
    tables = (_PlainTable(table, item, allowed).reduced() for table in changes.tables)
    return replace(changes, tables=tuple(tables))


class _PlainTable:
    def __init__(self, table: TableChange, item: DisclosureItem, allowed: Container[tuple[str, str]]) -> None:
        self._table = table
        self._allowed = allowed
        self._fields = CellFields(item, table.part, table.difference.columns.names)
        self._has_articles = any(part.is_rule_book for part in item.parts.values())

    def reduced(self) -> TableChange:
        table = self._table
        added = tuple(map(self._row, table.entered.added))
        removed = tuple(map(self._row, table.entered.removed))
        changed = tuple(map(self._change, table.entered.changed))
        return replace(
            table,
            difference=replace(table.difference, added=added, removed=removed, changed=changed),
            entered=ManualChanges(added, removed, changed, table.entered.moves),
            after=EMPTY,
        )

    def _row(self, row: RowAt) -> RowAt:
        cells = [""] * len(row.cells)
        for index, field in self._fields.of(row.cells):
            cells[index] = self._cell(field, row.cells[index])
            if self._fields.is_head:
                cells[0] = field.name
        hidden = frozenset(index for index, text in enumerate(cells) if text != row.cells[index])
        return replace(row, cells=tuple(cells), hidden=hidden)

    def _change(self, change: RowChange) -> RowChange:
        before = self._row(change.before)
        after = self._row(change.after)
        if self._fields.is_head:
            after = replace(after, cells=(after.cells[0], _cell_or_note(after, 1)))
        cells = []
        for cell in change.cells:
            index = self._table.difference.columns.names.index(cell.column)
            is_hidden = index in before.hidden or index in after.hidden
            old = _cell_or_note(before, index)
            new = _cell_or_note(after, index)
            if is_hidden and old == new:
                # The amounts that remain of an article are not what changed.
                old = new = _("(text no longer shown)")
            cells.append(CellChange(cell.column, old, new, is_hidden))
        return RowChange(before, after, tuple(cells))

    def _cell(self, field: Field, text: str) -> str:
        if is_plain(field, text) or (field.name, text) in self._allowed:
            return text
        if not self._has_articles:
            return ""
        if field.role == "label" and _ARTICLE_NUMBER.fullmatch(text):
            return text
        amounts = amounts_in(text) if field.role == "text" else []
        return "…".join(("", *amounts, "")) if amounts else ""


def _cell_or_note(row: RowAt, index: int) -> str:
    """Return a cell, or a note if its text was emptied, so that it does not read as having been empty."""
    if index in row.hidden and not row.cells[index]:
        return _("(text no longer shown)")
    return row.cells[index]
