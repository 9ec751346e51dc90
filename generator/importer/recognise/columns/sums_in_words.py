"""Holds a column of sums in words, 金额大写, against the figures of each row."""

from __future__ import annotations

from generator.importer.recognise.columns.column_plan import BlockDraft
from generator.readers.numerals import read_sum

_TEN_THOUSAND = 10_000


def compare_sums_in_words(draft: BlockDraft) -> None:
    """Report each entry whose sum in words is none of its figures."""
    money = [own for role in ("amount", "income", "expense") if (own := draft.in_role(role))]
    taken = {column.index for column in draft.columns}
    factors = (1, _TEN_THOUSAND) if any("万元" in text for text in draft.above) else (1,)
    for label in draft.labels if money else ():
        if label.column in taken:
            continue
        texts = draft.cells.texts(label)
        sums = {row: read for row, text in texts.items() if (read := read_sum(text)) is not None}
        if "大写" not in label.text and not (len(sums) == len(texts) and "金额" in label.text):
            continue
        # A merged cell holds the sum of several rows.
        merges = [merge for merge in draft.grid.merges if merge.left == label.column]
        shared = {row for m in merges if m.bottom > m.top for row in range(m.top, m.bottom + 1)}
        for row, read in sums.items():
            own = next((own for own in money if draft.cells.figures(own).get(row)), None)
            if own is None or row in shared or row in draft.plan.passed:
                continue
            # The words may be those of the balance, or of the sum before deductions.
            figures = filter(None, (draft.cells.figures(other).get(row) for other in draft.labels))
            if all(abs(figure) * factor != abs(read) for figure in figures for factor in factors):
                stated = draft.cells.figures(own)[row]
                facts = {"read": f"{read:,.2f}", "target": draft.heading(own), "stated": f"{stated:,.2f}"}
                draft.plan.remarks.append(
                    draft.reporter.remark("sum-in-words", row, label.column, under=None, **facts)
                )
