"""Decides from nearby texts whether a column headed only 金额 holds income or expense."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from generator.importer.recognise.columns.header_rows import HeadingLabel
from generator.readers.header_names import Vocabulary, side_in


def amounts_of_both(
    labels: Sequence[HeadingLabel], vocabulary: Vocabulary, *, has_sides: bool
) -> dict[int, str]:
    """Return {index: "both"} for the one column that holds both income and expense.

    A column of sides tells the two apart, or the sign does where the heading is 收支金额.
    """
    if not vocabulary.sides or any(
        vocabulary.field_of(label.upper, label.lower) in vocabulary.sides.values() for label in labels
    ):
        return {}
    places = [
        label.column
        for label in labels
        if vocabulary.is_signed_amount(label.text) or (has_sides and vocabulary.is_amount(label.lower))
    ]
    return {places[0]: "both"} if len(places) == 1 else {}


def amount_sides(
    labels: Sequence[HeadingLabel], vocabulary: Vocabulary, around: Iterable[str]
) -> dict[int, str]:
    """Return {index: side} for a block's only column headed 金额; {} where no text names a side.

    ``around`` are the texts outside the heading, the nearest first.
    """
    fields = [vocabulary.field_of(label.upper, label.lower) for label in labels]
    amounts = [
        label
        for label, field in zip(labels, fields, strict=True)
        if field is None and vocabulary.is_amount(label.lower)
    ]
    side_fields = [field for field in fields if field is not None and field in vocabulary.sides.values()]
    if len(amounts) != 1 or side_fields:
        return {}
    headings = "".join(label.text for label in labels)
    side = next((found for text in (amounts[0].upper, headings, *around) if (found := side_in(text))), "")
    return {amounts[0].column: side} if side else {}
