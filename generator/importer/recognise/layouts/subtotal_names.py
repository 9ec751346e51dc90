"""Copies the value in a subtotal's label (现金小计, 二组小计) to the rows that it sums.

For example, the rows that 二组小计 (subtotal of Group 2) adds up are given the group 二组.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from generator.check.arithmetic.balances import RunningBalance
from generator.core.language import _
from generator.importer.recognise.item_reading import ItemReading
from generator.importer.recognise.meanings.debt_sides import side_of_debt
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.row_words import without_sum_words
from generator.read.grids.cell_findings import CellFinding, answer_address
from generator.read.grids.columns.debt_columns import DEBT_CATEGORIES
from generator.read.grids.columns.section_values import VILLAGE, named_by
from generator.read.grids.heading.split_tables import whole_row_text
from generator.read.grids.row_data.row_records import Subtotal
from generator.read.grids.rows.group_names import is_place_name
from generator.read.grids.rows.open_meanings import says_unpaid


def name_rows_by_totals(reading: ItemReading) -> None:
    """Copy the value in each subtotal's label to its rows; ask the clerk if a heading contradicts it."""
    _SubtotalLabels(reading).apply()


class _SubtotalLabels:
    """The records of a table, and the values that they had before any total named them."""

    def __init__(self, reading: ItemReading) -> None:
        self._reading = reading
        self._item = reading.item
        self._answers = reading.answers
        self._records = reading.records
        self._index_by_position = {
            (record.row, record.block): index for index, record in enumerate(self._records)
        }
        self._originals: dict[str, list[str]] = {}
        self._assigned: set[tuple[int, str]] = set()

    def apply(self) -> None:
        """Take the smallest totals first: 应收款小计 says more than the 债权合计 around it."""
        ends = []
        for total in sorted(self._reading.rows.subtotals, key=lambda total: len(total.rows)):
            indexes = self._indexes_of(total)
            words = total.name
            if not indexes:
                continue
            name, value = self._field_and_value(words)
            if name is None:
                self._reading.rows.findings += self._report_unread(total, indexes, words)
            elif (
                not any(self._has_explicit_value(index, name) for index in indexes)
                or value in DEBT_CATEGORIES.values()
            ):
                self._assign(total, indexes, name, value)
                ends.append((total, indexes[-1], name))
        for total, last, name in ends:
            if self._continues_past_total(total, last, name):
                self._ask(total, _("ends a section, and the rows below it have no heading of their own"))

    def _indexes_of(self, total: Subtotal) -> list[int]:
        """Return the positions of a total's records, with the opening that stands just above them."""
        indexes = sorted(
            self._index_by_position[key]
            for row in total.rows
            if (key := (row, total.block)) in self._index_by_position
        )
        has_opening = bool(indexes) and indexes[0] > 0 and self._records[indexes[0] - 1].is_opening
        return [indexes[0] - 1, *indexes] if has_opening else indexes

    def _field_and_value(self, words: str) -> tuple[str | None, str]:
        schema = self._item.schema
        is_ledger = self._item.has_check(RunningBalance)
        for text in (words, without_sum_words(words)):
            name, value = named_by(text, schema, self._answers, is_ledger=is_ledger)
            # In a register, another village may be the other party.
            if name is not None and (name != VILLAGE or schema.name_of("person")):
                return name, value
        group = schema.name_of("group") if schema.name_of("person") else None
        return (group, words) if group and is_place_name(words) else (None, "")

    def _has_explicit_value(self, index: int, name: str) -> bool:
        """Return whether a row has the value in a cell of its own, which outranks any label."""
        record = self._records[index]
        block = self._reading.plan.blocks[record.block]
        if name == VILLAGE:
            return block.village_column is not None
        column = block.column_of(name)
        is_on_sheet = column is not None and column.index <= block.last
        return bool(column and is_on_sheet and not self._reading.grid.rows[record.row][column.index].is_blank)

    def _original_values(self, name: str) -> list[str]:
        """Return each record's value by the titles, headings and rows above it."""
        if name not in self._originals:
            village_name = self._answers.village.name if self._answers.village else ""
            villages = self._reading.plan.villages
            self._originals[name] = [
                villages.get(record.row, village_name) if name == VILLAGE else record.cells[name]
                for record in self._records
            ]
        return self._originals[name]

    def _assign(self, total: Subtotal, indexes: Sequence[int], name: str, value: str) -> None:
        before = self._original_values(name)
        first = indexes[0]
        is_headed = bool(before[first]) and (first == 0 or before[first - 1] != before[first])
        if (
            is_headed
            and not self._has_explicit_value(first, name)
            and not self._agree(name, before[first], value)
        ):
            self._ask(total, _("differs from the heading above"))
            return
        for index in indexes:
            record = self._records[index]
            is_kept = (index, name) in self._assigned or self._has_explicit_value(index, name)
            self._assigned.add((index, name))
            if name == VILLAGE:
                if not is_kept and not self._agree(name, before[index], value):
                    self._reading.plan.villages[record.row] = value
                    self._records[index] = replace(record, village=value)
                continue
            # Whether a kind is on the side that its total names is checked against the headings' sides.
            label_values = self._reading.plan.label_values.setdefault(
                (record.row, self._reading.plan.blocks[record.block].first), {}
            )
            label_values[name] = value
            if not is_kept and not self._agree(name, record.cells[name], value):
                record.cells[name] = value

    def _agree(self, name: str, first: str, other: str) -> bool:
        if name == VILLAGE and first and (directory := self._answers.directory):
            return first == other or any(
                village.name == first for village in directory.villages_called(other)
            )
        if {first, other} & set(DEBT_CATEGORIES.values()):
            return side_of_debt(first) == side_of_debt(other)
        return first.removeprefix("第") == other.removeprefix("第")

    def _continues_past_total(self, total: Subtotal, last: int, name: str) -> bool:
        """Return whether a heading above reaches past the total that ends its section."""
        before = self._original_values(name)
        below = last + 1
        if below == len(before) or total.row < self._records[last].row or name == VILLAGE:
            return False
        record = self._records[below]
        if (
            record.block != total.block
            or (below, name) in self._assigned
            or self._has_explicit_value(below, name)
        ):
            return False
        has_heading = any(whole_row_text(self._reading.grid, row) for row in range(total.row + 1, record.row))
        return bool(before[below]) and before[below] == before[last] and not has_heading

    def _report_unread(self, total: Subtotal, indexes: Sequence[int], words: str) -> Iterator[CellFinding]:
        """Yield a finding where words that are not understood set some rows apart from the others."""
        rest = without_sum_words(words)
        grid = self._reading.grid
        first = self._records[indexes[0]].row
        if says_unpaid(self._item.schema, words):
            self._ask(total, _("seems to refer to money that was not paid"))
        elif len(indexes) < len(self._records) and total.row not in self._reading.answered:
            texts = (normalise_label(whole_row_text(grid, row)) for row in (first - 1, first))
            if not any(rest in text for text in texts):
                yield self._reading.reporter.finding("sheet-total-words", total.row, total.column)

    def _ask(self, total: Subtotal, doubt: str) -> None:
        if total.row not in self._reading.answered:
            reporter = self._reading.reporter
            cell = answer_address(reporter.sheet, total.row, total.column)
            self._reading.rows.findings.append(
                reporter.finding("sheet-total-name", total.row, total.column, doubt=doubt, cell=cell)
            )
