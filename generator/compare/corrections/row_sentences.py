"""Describes each row of a correction in one sentence, such as "Waste collection: ¥850 → ¥580".

``offices`` are the village's public phone numbers, which are not hidden as personal data. A "plan" is a
budget whose actual figures, its "progress", are filled in over the year.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal

from generator.check.arithmetic.number_rules import Budget
from generator.compare.changes.rows.file_diff import (
    LIST_COUNT,
    LIST_DIGEST,
    LIST_TOTAL,
    TableChange,
    list_total_title,
)
from generator.compare.changes.rows.redaction import redact_text
from generator.compare.changes.rows.row_updates import has_grown, progress_columns
from generator.compare.changes.rows.table_diff import CellChange, RowAt
from generator.compare.changes.rows.text_table import cell_number, is_number
from generator.compare.corrections.cell_values import ComparedValue, heading_text, values_text
from generator.compare.corrections.correction_kinds import Correction
from generator.compare.corrections.row_names import ArticleNames, RowNames, has_public_numbers
from generator.compare.diff.diff_phrases import UnitFormat, unit_after
from generator.compare.diff.diff_text import edits_text
from generator.core.language import _, join_clauses, translate_message, translate_term, with_label
from generator.core.language.translate import current_language
from generator.core.values.item import Field


def row_sentences(
    correction: Correction, offices: frozenset[str], in_unit: UnitFormat = unit_after
) -> Iterator[str]:
    """Yield a sentence for each edited row, in file order.

    A table that was replaced by a different one gets a summary, and then sentences for its old rows only.
    """
    wordings = {"added": _("Added {row}"), "removed": _("Deleted {row}"), "changed": "{row}"}
    for table in correction.changes.tables:
        rows = _RowWording(table, correction, offices)
        if table.is_replaced:
            yield edits_text(table, in_unit)
        for kind, row, cells in table.entered.by_line():
            if kind == "removed" or not table.is_replaced:
                yield wordings[kind].format(row=rows.sentence(row, cells))


def compared_rows(
    correction: Correction, offices: frozenset[str]
) -> Iterator[tuple[str, list[ComparedValue]]]:
    """Yield the sentence of each changed row with its old and new values, but no added or deleted row."""
    for table in correction.changes.tables:
        rows = _RowWording(table, correction, offices)
        for kind, row, cells in table.entered.by_line():
            if kind == "changed" and not table.is_replaced:
                yield rows.sentence(row, cells), rows.compared(row, cells)


def plan_headline(correction: Correction, offices: frozenset[str]) -> str:
    """Return the sentence on a plan's most changed figure: a planned amount, or progress that was lowered.

    Return "" for other items, if no such figure changed, or if rows were added or deleted.
    """
    item = correction.subject.item
    tables = correction.changes.tables
    progress = progress_columns(item)
    if item is None or not progress:
        return ""
    if any(change.entered.added or change.entered.removed for change in tables):
        return ""
    planned = [rule.plan for rule in item.rules(Budget)]
    figures = []
    for table in tables:
        for row in table.entered.changed:
            for cell in row.cells:
                is_lowered = cell.column in progress and cell.before and not has_grown(cell)
                if is_lowered or cell.column in planned:
                    figures.append((table, row, cell))
    if not figures:
        return ""
    table, row, cell = max(figures, key=lambda figure: _size(figure[2]))
    return _RowWording(table, correction, offices).sentence(row.after, [cell])


def _size(cell: CellChange) -> Decimal:
    return abs(cell_number(cell.after) - cell_number(cell.before))


def sentence_count(correction: Correction) -> int:
    """Return how many sentences ``row_sentences`` would yield, without the cost of formatting them."""
    tables = correction.changes.tables
    return sum(
        1 + len(table.entered.removed) if table.is_replaced else len(table.entered.by_line())
        for table in tables
    )


def changed_amount(correction: Correction, offices: frozenset[str]) -> tuple[str, ...]:
    """Return a row's description, old amount, new amount and unit; () if anything else changed too."""
    if len(correction.changes.tables) != 1 or sentence_count(correction) != 1:
        return ()
    (table,) = correction.changes.tables
    if table.is_replaced or table.is_of_fields:
        return ()
    ((_kind, row, cells),) = table.entered.by_line()
    return _RowWording(table, correction, offices).amount(row, cells)


class _RowWording:
    def __init__(self, table: TableChange, correction: Correction, offices: frozenset[str]) -> None:
        self._table = table
        self._offices = offices
        self._fields = {field.name: field for field in table.schema.fields}
        self._progress = progress_columns(correction.subject.item)
        self._totals: dict[str, Field] = {}
        if table.is_of_fields and (item := correction.subject.item) is not None:
            # A list may have been compared in another language than that of the page.
            self._totals = {
                title: field
                for field in item.schema.fields
                for title in (LIST_TOTAL.format(name=field.name), list_total_title(field.name))
            }
            self._fields = {field.name: field for field in item.schema.fields} | self._totals
        self._article_text = table.schema.name_of("text") if table.schema.is_rule_book else None
        self._names = ArticleNames(table, offices) if table.schema.is_rule_book else RowNames(table, offices)

    def sentence(self, row: RowAt, changed: Sequence[CellChange]) -> str:
        table = self._table
        if table.is_of_fields:
            name = row.cells[0]
            if name in (LIST_DIGEST, translate_message(LIST_DIGEST)):
                return _("Entries on the list changed; the people affected are not named here")
            values = self._values(name, *(cell.before for cell in changed), row.cells[-1])
            return with_label(self._heading(name), values)
        filled = self._filled(row)
        changed = self._public(changed)
        # An article's text, or a row's only amount, needs no heading before it.
        if [cell.column for cell in changed or filled] == [self._article_text]:
            (text,) = changed or filled
            parts = [self._values(text.column, *(cell.before for cell in changed), text.after)]
        elif not changed:
            parts = [self._labelled(cell.column, cell.after) for cell in filled]
        elif len(changed) == 1 and [changed[0].column] == self._amounts(filled):
            (amount,) = changed
            parts = [self._values(amount.column, amount.before, amount.after)]
        else:
            parts = list(map(self._change, changed))
        return with_label(self._names.of(row), join_clauses(parts))

    def compared(self, row: RowAt, changed: Sequence[CellChange]) -> list[ComparedValue]:
        """Return the old and new values that ``sentence`` quotes for a changed row."""
        if self._table.is_of_fields:
            name = row.cells[0]
            if name in (LIST_DIGEST, translate_message(LIST_DIGEST)):
                return []
            return [self._compared(self._heading(name), "", name, cell) for cell in changed]
        changed = self._public(changed)
        columns = [cell.column for cell in changed]
        is_obvious = len(columns) == 1 and columns in ([self._article_text], self._amounts(self._filled(row)))
        name = self._names.of(row)
        return [
            self._compared(name, "" if is_obvious else self._heading(cell.column), cell.column, cell)
            for cell in changed
        ]

    def _compared(self, name: str, heading: str, column: str, cell: CellChange) -> ComparedValue:
        return ComparedValue(
            name, heading, self._values(column, cell.before), self._values(column, cell.after)
        )

    def _filled(self, row: RowAt) -> list[CellChange]:
        return [
            cell for cell in self._table.difference.cells_of(row) if cell.column not in self._names.columns
        ]

    def _public(self, changed: Sequence[CellChange]) -> Sequence[CellChange]:
        """Return the ``changed`` cells without running numbers that the record's page does not show."""
        if has_public_numbers(self._table):
            return changed
        return [cell for cell in changed if cell.column not in self._table.difference.key]

    def amount(self, row: RowAt, changed: Sequence[CellChange]) -> tuple[str, ...]:
        """Return the parts of ``changed_amount``, if the row has one amount and a description of its own."""
        table = self._table
        amounts = self._amounts(table.difference.cells_of(row))
        name = table.name_of(row)
        if len(changed) != 1 or [changed[0].column] != amounts or self._names.of(row) != name:
            return ()
        (cell,) = changed
        values = [redact_text(text, cell.column, self._offices) for text in (cell.before, cell.after)]
        return (name, *values, self._fields[cell.column].unit) if all(map(is_number, values)) else ()

    def _change(self, cell: CellChange) -> str:
        """Return a cell as old → new. A plan is filled in over the year, so its empty cells are omitted."""
        is_filled_in = self._progress and not cell.before
        texts = (cell.after,) if is_filled_in else (cell.before, cell.after)
        return self._labelled(cell.column, *texts)

    def _labelled(self, column: str, *texts: str) -> str:
        """Return values after their heading, without a unit that the translated heading already names."""
        heading = self._heading(column)
        fields = self._fields
        unit = fields[column].unit if column in fields else None
        if unit and current_language() and translate_term(unit) in heading.lower().split():
            fields = {}
        values = values_text(texts, column, fields, self._offices)
        return _("{column}: {values}").format(column=heading, values=values)

    def _amounts(self, cells: Sequence[CellChange]) -> list[str]:
        """Return the columns of ``cells`` that have a unit; a balance counts only if there is no other."""
        known = (self._fields[cell.column] for cell in cells if cell.column in self._fields)
        fields = [field for field in known if field.unit]
        return [field.name for field in fields if field.role != "balance" or len(fields) == 1]

    def _heading(self, column: str) -> str:
        if column in self._totals:
            return list_total_title(self._totals[column].name)
        if column == LIST_COUNT:
            return translate_message(LIST_COUNT)
        return heading_text(column, self._offices)

    def _values(self, column: str, *texts: str) -> str:
        return values_text(texts, column, self._fields, self._offices)
