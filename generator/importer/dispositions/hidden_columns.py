"""Asks before publishing a column that the clerk has hidden."""

from __future__ import annotations

from generator.read.formats.cells.header_names import is_serial
from generator.read.grids.columns.column_plan import BlockDraft

_TOPIC = "隐藏的列"


def ask_about_hidden_columns(draft: BlockDraft) -> None:
    """Ask about each hidden column that would be published, and save the answer.

    A saved mapping is not an answer, because the column may have been visible when it was mapped.
    """
    memory = draft.answers.rows.remembered
    fields = {column.index: column.field for column in draft.columns if not is_serial(column.field)}
    for label in draft.labels:
        field = fields.get(label.column)
        if field is None or label.column not in draft.grid.hidden_columns or not draft.cells.texts(label):
            continue
        if draft.is_just_mapped(label):
            if memory is not None:
                memory.learn(_TOPIC, label.text, field.name)
        elif memory is None or memory.answer(_TOPIC, label.text) != field.name:
            draft.say("sheet-hidden-columns", label, field.name, column=field.name)
