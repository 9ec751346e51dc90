"""Lets an English table be read as a Chinese one, while its records keep the writer's own words."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from generator.core.values.english_names import choice_in_english, english_name
from generator.core.values.item import RowRules
from generator.read.formats.cells.grid import Cell, Grid, text_cell
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.normalise_label import folded, listed_word
from generator.read.grids.heading.split_tables import SheetTable
from generator.read.grids.row_data.row_records import Record
from generator.read.grids.table_reading import TableReading


def with_chinese_heading(table: SheetTable, vocabulary: Vocabulary) -> SheetTable:
    """Return ``table`` with its English headings and units translated into Chinese."""
    labels = []
    for label in table.heading.labels:
        word = chinese_heading(label.lower, vocabulary)
        labels.append(label if word == label.lower else label._replace(lower=word, original=label.lower))
    return replace(table, heading=table.heading._replace(labels=tuple(labels)))


def chinese_heading(heading: str, vocabulary: Vocabulary) -> str:
    """Translate a heading by the glossary, or else to the name of the column whose English name it is."""
    word = vocabulary.in_chinese(heading)
    if word != heading or vocabulary.answer(heading) is not None:
        return word
    field = vocabulary.field_called(heading)
    if field is None or folded(english_name(field.name)) != folded(heading):
        return heading
    return field.name


def chinese_labels(grid: Grid, table: SheetTable, vocabulary: Vocabulary) -> dict[tuple[int, int], Cell]:
    """Return the Chinese translation of each cell that is a known label, by row and column."""
    if not vocabulary.schema.glossary and not vocabulary.schema.rows.kept_totals:
        return {}
    rows = (*table.title_rows, *table.rows)
    texts = {cell.text for row in rows for cell in grid.rows[row]}
    words = {text: word for text in texts if (word := _chinese_label(text, vocabulary)) != text}
    return {
        (row, column): text_cell(words[cell.text])
        for row in rows
        for column, cell in enumerate(grid.rows[row])
        if cell.text in words
    }


def _chinese_label(text: str, vocabulary: Vocabulary) -> str:
    word = vocabulary.glossary.label(text)
    if word != text:
        return word
    rules = vocabulary.schema.rows
    return choice_in_english(text, (*rules.openings, *rules.kept_totals)) or text


def restore_own_words(reading: TableReading, written: Grid, labels: Mapping[tuple[int, int], Cell]) -> None:
    """Restore the original English text wherever a translated cell ended up as free text in a record.

    A total row keeps the schema's label. If its group already has a row with that label, the English row is
    an entry, because it may have been published as one.
    """
    if not labels:
        return
    rules = reading.schema.rows
    translated_rows = {row for row, _column in labels}
    totalled_groups = {
        _group_of(record, rules)
        for record in reading.records
        if record.row not in translated_rows and record.cells.get(rules.total_column) in rules.kept_totals
    }
    for record in (record for record in reading.records if record.row in translated_rows):
        for column in reading.plan.blocks[record.block].columns:
            label = labels.get((record.row, column.index))
            field = column.field
            # The record still holds the translation, and that is not one of the field's standard values.
            if label and record.cells[field.name] == label.text not in field.constraints.get("enum", ()):
                is_total = field.name == rules.total_column and label.text in rules.kept_totals
                if not is_total or _group_of(record, rules) in totalled_groups:
                    own_text = written.rows[record.row][column.index].text.strip()
                    choice = "" if field.takes_any_word else listed_word(own_text, field)
                    record.cells[field.name] = choice or own_text


def _group_of(record: Record, rules: RowRules) -> tuple[str | None, ...]:
    return tuple(map(record.cells.get, rules.total_groups))
