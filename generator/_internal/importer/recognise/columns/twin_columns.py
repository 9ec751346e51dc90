"""Distinguishes two columns that state one figure twice from two sums that happen to be equal."""

from __future__ import annotations

from collections.abc import Sequence

from generator._internal.importer.recognise.columns.column_plan import BlockDraft
from generator._internal.importer.recognise.columns.column_sums import are_equal
from generator._internal.importer.recognise.columns.header_rows import HeadingLabel
from generator._internal.importer.recognise.columns.heading_hints import (
    ADDED,
    DUE,
    PAID,
    TOTAL,
    counts_things,
)
from generator._internal.system.lazy_regex import lazy_regex

_INSTALMENT = lazy_regex("[0-9一二三四五六七八九十]+(?:月|季|批|次|期)|[上下]半年|[早中晚]稻|[春夏秋冬]")


def are_twins(draft: BlockDraft, labels: Sequence[HeadingLabel]) -> bool:
    """Return whether columns duplicate one value: 应发 and 实发 (due, paid) may, two rice crops do not."""
    first, cells = labels[0], draft.cells
    if not all(are_equal(cells.figures(first), cells.figures(label)) for label in labels[1:]):
        return False
    if len(labels) == 1 or not any(cells.figures(first).values()):
        return True
    if any(_INSTALMENT.search(label.text) or ADDED.search(label.text) for label in labels):
        return False
    # Every column but one must say that it is the same money at another step, or its sum.
    unqualified = [
        label for label in labels if not any(words.search(label.text) for words in (DUE, PAID, TOTAL))
    ]
    is_one_area = all(map(counts_things, labels)) and len({label.upper for label in labels}) == 1
    only_upper_differs = (
        len({label.upper for label in labels}) > 1 and len({label.lower for label in labels}) == 1
    )
    paid_flags = {bool(PAID.search(label.text)) for label in labels}
    if only_upper_differs and len(paid_flags) == 1:
        return False
    return len({label.text for label in labels}) == len(labels) and (len(unqualified) < 2 or is_one_area)
