"""Asks about the texts beside a row's figures that ``check.remark_doubts`` cannot judge.

``draft`` is the column mapping in progress.
"""

from __future__ import annotations

from generator.check.remark_doubts import contradicts_row
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.heading.header_rows import HeadingLabel


def report_remarks(draft: BlockDraft, label: HeadingLabel) -> None:
    """Report each text that contradicts its row, in a column that is not stored as the remarks."""
    numeric = [field.name for field in draft.vocabulary.schema.fields if field.is_numeric]
    columns = {name: draft.cells.figures(heading) for name in numeric for heading in draft.labels_of(name)}
    for row, text in draft.cells.texts(label).items():
        figures = {name: column.get(row) for name, column in columns.items()}
        if contradicts_row(text, figures, draft.vocabulary.schema, draft.span):
            draft.report("remark-differs", row, label.column)
