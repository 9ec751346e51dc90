"""Detects relations between columns that hold in every row: equality, sums, products, ratios."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import combinations, product

from generator.check.arithmetic.row_arithmetic import Sums
from generator.check.arithmetic.totals import Product
from generator.core.system.lazy_regex import lazy_regex
from generator.read.grids.columns.column_contents import ColumnCells, Figures
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.columns.heading_hints import (
    ADDED,
    DUE,
    PAID,
    TOTAL,
    counts_things,
)
from generator.read.grids.heading.header_rows import HeadingLabel

_ZERO = Decimal(0)
_CENT = Decimal("0.01")
_ROUNDING_STEPS = (Decimal(1), Decimal("0.1"))
# Every choice of terms and signs is tried, so only the nearest columns take part.
_MAX_TERMS = 8
# Words for one part of the year's payments, such as 3月 (March) or 早稻 (early rice).
_INSTALMENT = lazy_regex("[0-9一二三四五六七八九十]+(?:月|季|批|次|期)|[上下]半年|[早中晚]稻|[春夏秋冬]")


def are_equal(first: Figures, other: Figures) -> bool:
    """Return whether two columns hold figures, and the same in every row."""
    if not first or not other:
        return False
    return all(first.get(row, 0) == other.get(row, 0) for row in {*first, *other})


def sums_to(
    target: HeadingLabel, others: Sequence[HeadingLabel], cells: ColumnCells
) -> Iterator[dict[HeadingLabel, int]]:
    """Yield each signed subset of ``others`` that sums to ``target`` in every row, smallest first."""
    target_figures = cells.figures(target)
    terms = [label for label in others if label != target and any(cells.figures(label).values())]
    terms = sorted(terms, key=lambda label: abs(label.column - target.column))[:_MAX_TERMS]
    if not any(target_figures.values()):
        return
    figures = {label: cells.figures(label) for label in terms}
    for count in range(1, len(terms) + 1):
        for chosen in combinations(terms, count):
            columns = [figures[label] for label in chosen]
            for signs in product((1, -1), repeat=count):
                signed = list(zip(signs, columns, strict=True))
                if all(
                    sum(sign * column.get(row, _ZERO) for sign, column in signed)
                    == target_figures.get(row, _ZERO)
                    for row in cells.entries
                ):
                    yield dict(zip(chosen, signs, strict=True))


def is_in_ratio(amounts: Figures, quantities: Figures) -> bool:
    """Return whether the amounts are proportional to the quantities; one row, or equal rows, always are."""
    rows = [row for row, amount in amounts.items() if amount and row in quantities]
    if 2 * len(rows) <= sum(map(bool, amounts.values())) or not all(quantities[row] for row in rows):
        return False
    largest = max(rows, key=lambda row: quantities[row])
    rate = amounts[largest] / quantities[largest]
    # The amounts may be rounded to 1, 0.1 or 0.01 yuan.
    step = next((step for step in _ROUNDING_STEPS if not any(amounts[row] % step for row in rows)), _CENT)
    return all(abs(rate * quantities[row] - amounts[row]) <= step for row in rows)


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
    upper_count = len({label.upper for label in labels})
    lower_count = len({label.lower for label in labels})
    is_one_area = all(map(counts_things, labels)) and upper_count == 1
    only_upper_differs = upper_count > 1 and lower_count == 1
    paid_flags = {bool(PAID.search(label.text)) for label in labels}
    if only_upper_differs and len(paid_flags) == 1:
        return False
    have_distinct_headings = len({label.text for label in labels}) == len(labels)
    return have_distinct_headings and (len(unqualified) < 2 or is_one_area)


def sums_of(draft: BlockDraft) -> tuple[Sums, ...]:
    """Return the sums that the item states of its columns."""
    return draft.answers.item.rules(Sums) if draft.answers.item else ()


def product_of(draft: BlockDraft) -> Product | None:
    """Return the product that the item states of its columns."""
    return draft.answers.item.check(Product) if draft.answers.item else None
