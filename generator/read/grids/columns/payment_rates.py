"""Relates the rate of a list of payments to the numbers that it is multiplied by.

A record has one quantity, but a sheet's rate may be for two, such as each person and each month. Such a rate
is left out, and its amounts are kept or computed. ``draft`` is the column mapping in progress, and a *count*
is a number of something in each row.

For example, 400 yuan per person and month gives 2,400 yuan for 2 people and 3 months. ``per`` is the set of
units that a rate is per: here 人 (person) and 月 (month). A schema calls the rate ``standard``, and the
quantity's unit ``measure``.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import ROUND_HALF_UP, Decimal
from itertools import combinations
from math import prod
from typing import NamedTuple

from generator.core.language import _, join_texts, translate_term
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import Field
from generator.read.formats.cells.counted_units import TIME_UNITS
from generator.read.formats.cells.grid import BLANK, text_cell
from generator.read.formats.cells.normalise_label import listed_word
from generator.read.grids.columns.column_contents import Figures, figure_in, is_product
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.columns.heading_hints import counts_things
from generator.read.grids.columns.payment_units import (
    is_other_unit,
    unit_of_quantity,
    units_of_count,
    units_of_payment_rate,
)
from generator.read.grids.columns.supplements import settle_supplements
from generator.read.grids.heading.header_rows import HeadingLabel
from generator.read.grids.heading.split_tables import has_own_heading

_CENT = Decimal("0.01")
_MONTHS_IN = {"季": 3, "年": 12}
# Every pair of counts is tried, so only the first columns take part.
_MOST_COUNTS = 8
_OF_HOUSEHOLDS = lazy_regex("户|(?i:household)")
_HOUSEHOLD_SUM = lazy_regex("金|额")


class _Count(NamedTuple):
    """A number of ``unit`` in each row. ``label`` is None if no column has it, and ``unit`` may be ""."""

    unit: str
    figures: Figures
    label: HeadingLabel | None = None

    @property
    def is_one(self) -> bool:
        return set(self.figures.values()) <= {1}


def separate_counts(draft: BlockDraft) -> None:
    """Keep one of two quantities, such as people and months, unless the amounts follow just one of them."""
    labels = draft.labels_of(draft.vocabulary.schema.name_of("quantity"))
    rate = draft.in_role("standard")
    if not draft.is_of_payments or rate is None or len(labels) != 2:
        return
    times = [label for label in labels if units_of_count(label) & TIME_UNITS]
    if len(times) != 1 or any(draft.vocabulary.is_confirmed(label.upper, label.lower) for label in labels):
        return
    if amount := draft.in_role("amount"):
        amounts, rates, first, second = map(draft.cells.figures, (amount, rate, *labels))
        if is_product(amounts, [rates, first]) or is_product(amounts, [rates, second]):
            return
        if not is_product(amounts, [rates, first, second]):
            return
    draft.release(times[0])
    draft.unplaced.append(times[0])


def settle_rate(draft: BlockDraft) -> None:
    """Leave out a rate that is not for one unit of the quantity, and compute or ask for missing amounts."""
    rate = draft.in_role("standard")
    if rate is None or not draft.is_of_payments or not draft.vocabulary.schema.name_of("measure"):
        return
    if not draft.cells.figures(rate) or has_own_heading(draft.grid, draft.table, draft.vocabulary.schema):
        return
    if amount := draft.in_role("amount"):
        _take_proved_quantity(draft, rate, draft.cells.figures(amount))
        _prove_rate(draft, rate, draft.cells.figures(amount))
        if draft.in_role("standard"):
            settle_supplements(draft, rate, amount)
        _clear_unused_factors(draft, rate, draft.cells.figures(amount))
    elif not draft.answers.is_record and not _given(draft, "amount"):
        _compute_amounts(draft, rate)


def _take_proved_quantity(draft: BlockDraft, rate: HeadingLabel, amounts: Figures) -> None:
    """Map the one column that counts something, and whose product with the rate is the amount."""
    if _quantity(draft):
        return
    cells = draft.cells
    counts = (label for label in draft.unplaced if units_of_count(label))
    proved = [label for label in counts if is_product(amounts, [cells.figures(rate), cells.figures(label)])]
    field = _field(draft, "quantity")
    allowed = _field(draft, "measure").constraints.get("enum", ())
    if len(proved) == 1 and not units_of_count(proved[0]).isdisjoint(allowed):
        draft.take(proved[0], field)
        draft.plan.inferred.add(field.name)


def _prove_rate(draft: BlockDraft, rate: HeadingLabel, amounts: Figures) -> None:
    """Leave the rate out if the amounts need further counts. The item's check reports any other mismatch."""
    rates = draft.cells.figures(rate)
    quantity = _quantity(draft)
    if quantity is None or is_product(amounts, [rates, quantity.figures]):
        return
    per = units_of_payment_rate(rate)
    others = _other_counts(draft)
    if "月" in per and draft.span_word in _MONTHS_IN:
        others.append(_constant(draft, "月", Decimal(_MONTHS_IN[draft.span_word])))
    for counts in _possible_factors(quantity, others, per):
        if is_product(amounts, [rates, *(count.figures for count in counts)]):
            _leave_rate(draft, rate, counts)
            return


def _clear_unused_factors(draft: BlockDraft, rate: HeadingLabel, amounts: Figures) -> None:
    """Clear a quantity and a rate that are both 0 beside an amount, which is how exports write a lump sum."""
    quantity = draft.in_role("quantity")
    if quantity is None:
        return
    for row, amount in amounts.items():
        if amount and draft.cells.figures(quantity).get(row) == draft.cells.figures(rate).get(row) == 0:
            draft.plan.cells[row, quantity.column] = BLANK
            draft.plan.cells[row, rate.column] = BLANK


def _possible_factors(quantity: _Count, others: Sequence[_Count], per: set[str]) -> Iterator[list[_Count]]:
    further = [count for count in others if count.unit != quantity.unit][:_MOST_COUNTS]
    for size in range(3):
        for counts in combinations(further, size):
            yield [quantity, *counts]
            if is_other_unit(quantity.unit, per):
                yield list(counts)


def _compute_amounts(draft: BlockDraft, rate: HeadingLabel) -> None:
    """Let the amounts be computed only if every number that the rate refers to is known."""
    per = units_of_payment_rate(rate)
    _choose_quantity(draft, per)
    quantity = _quantity(draft)
    others = _other_counts(draft)
    factors, unknown = _factors(draft, per, quantity, others)
    if quantity is None and not factors:
        return  # the clerk is asked for the missing column of amounts
    if unknown or not factors:
        _ask_for_number(draft, rate, unknown or per)
    elif doubtful := _possible_factor(draft, rate, factors, others):
        _ask_if_factor(draft, rate, doubtful)
    elif quantity not in factors or not all(count.is_one for count in factors if count is not quantity):
        _write_amounts(draft, rate, factors)
        _leave_rate(draft, rate, factors)
    else:
        _leave_counts(draft, factors)


def _choose_quantity(draft: BlockDraft, per: set[str]) -> None:
    """Use the quantity that the clerk gave, or else a column that counts what the rate is per."""
    label = draft.in_role("quantity")
    if _given(draft, "quantity"):
        unit = _given_unit(draft)
        if label and unit and unit_of_quantity(draft) not in ("", unit):
            draft.release(label)
            draft.unplaced.append(label)
        return
    allowed = per.intersection(_field(draft, "measure").constraints.get("enum", ()))
    fitting = [
        count for count in _other_counts(draft) if count.unit in allowed and count.label in draft.unplaced
    ]
    if label is None and len(fitting) == 1 and fitting[0].label:
        draft.take(fitting[0].label, _field(draft, "quantity"))


def _factors(
    draft: BlockDraft, per: set[str], quantity: _Count | None, others: Sequence[_Count]
) -> tuple[list[_Count], set[str]]:
    """Return the counts by which the rate is multiplied, and the units whose number is unknown."""
    factors = []
    uncounted = set(per)
    if quantity and not is_other_unit(quantity.unit, per):
        factors.append(quantity)
        uncounted.discard(quantity.unit)
    ambiguous = set()
    for unit in sorted(uncounted):
        counts = [count for count in others if count.unit == unit]
        if len(counts) == 1:
            factors += counts
            uncounted.discard(unit)
        elif counts:
            ambiguous.add(unit)
    if quantity and not quantity.unit and len(uncounted - {draft.span_word}) <= 1:
        # A quantity without a unit counts the one thing that is left.
        return factors, set()
    return factors, ambiguous | {unit for unit in uncounted if not _is_one_for_each_row(draft, unit)}


def _is_one_for_each_row(draft: BlockDraft, unit: str) -> bool:
    """Return whether the list's period or its rows are one ``unit``. A household's size is unknown."""
    if unit == "人":
        person = draft.in_role("person")
        return person is not None and not _OF_HOUSEHOLDS.search(person.text)
    # Each row is one household (户) and one payment (次), for the length of the list's period.
    return unit in ("户", "次", draft.span_word)


def _possible_factor(
    draft: BlockDraft, rate: HeadingLabel, factors: Sequence[_Count], others: Sequence[_Count]
) -> HeadingLabel | None:
    """Return a column of people or time that the rate's heading neither mentions nor rules out."""
    per = units_of_payment_rate(rate)
    counted = {count.unit for count in factors}
    has_time = not TIME_UNITS.isdisjoint(per | counted)
    has_recipient = bool(per - TIME_UNITS) or "人" in counted or _HOUSEHOLD_SUM.search(rate.text)
    for count in others:
        may_count_time = count.unit in TIME_UNITS and not has_time
        may_count_people = count.unit == "人" and not has_recipient
        if not (may_count_time or may_count_people) or count.is_one:
            continue
        # The schema defines its own rate as that of the whole row, whatever its other columns count.
        is_defined = rate.text == _field(draft, "standard").name or draft.vocabulary.is_confirmed(
            rate.upper, rate.lower
        )
        if count.label in draft.unplaced or not is_defined:
            return count.label
    return None


def _ask_for_number(draft: BlockDraft, rate: HeadingLabel, units: set[str]) -> None:
    named = join_texts(_(", "), map(translate_term, sorted(units)))
    advice = _(
        "If every row has the same number, give it with --set {quantity}=NUMBER --set {measure}={unit}"
    )
    names = {role: _field(draft, role).name for role in ("quantity", "measure")}
    can_be_given = len(units) == 1 and units <= set(_field(draft, "measure").constraints.get("enum", ()))
    draft.ask_meaning(
        rate,
        _field(draft, "amount"),
        _("is a figure per {unit}").format(unit=named),
        option_hint=advice.format(unit=min(units), **names) if can_be_given else "",
    )


def _ask_if_factor(draft: BlockDraft, rate: HeadingLabel, label: HeadingLabel) -> None:
    if label in draft.unplaced:
        draft.ask(
            "sheet-column-matters",
            label,
            holds=_("numbers by which the rate may have to be multiplied"),
            first_hint=_("If so, add a column “{column}” to the sheet").format(
                column=_field(draft, "amount").name
            ),
        )
        return
    doubt = _("may be for each person or for the whole household (which is “{column}”)")
    draft.ask_meaning(rate, _field(draft, "amount"), doubt.format(column=_field(draft, "standard").name))


def _write_amounts(draft: BlockDraft, rate: HeadingLabel, factors: Sequence[_Count]) -> None:
    """Compute the amount of each row that has all its factors. Any other row is reported as incomplete."""
    name = _field(draft, "amount").name
    for row, figure in draft.cells.figures(rate).items():
        if all(row in count.figures for count in factors):
            amount = prod((count.figures[row] for count in factors), start=figure)
            values = draft.plan.label_values.setdefault((row, draft.first), {})
            values[name] = f"{amount.quantize(_CENT, ROUND_HALF_UP):f}"
    draft.report("sheet-amount-reckoned", under=name, column=name)


def _leave_rate(draft: BlockDraft, rate: HeadingLabel, factors: Sequence[_Count]) -> None:
    name = _field(draft, "standard").name
    draft.leave(rate, _("this rate is not for one unit of the quantity"))
    draft.say("sheet-rate-left", rate, name, count=len(draft.cells.figures(rate)))
    _leave_counts(draft, factors)


def _leave_counts(draft: BlockDraft, factors: Sequence[_Count]) -> None:
    for count in factors:
        if count.label and count.label in draft.unplaced:
            draft.leave(count.label, _("a number by which the rate is multiplied"))


def _quantity(draft: BlockDraft) -> _Count | None:
    """Return the rows' quantity, from its column or from the clerk's answer."""
    if label := draft.in_role("quantity"):
        return _Count(_given_unit(draft) or unit_of_quantity(draft), draft.cells.figures(label), label)
    figure = figure_in(text_cell(_given(draft, "quantity")))
    return None if figure is None else _constant(draft, _given_unit(draft), figure)


def _other_counts(draft: BlockDraft) -> list[_Count]:
    """Return the columns besides the quantity that count one unit, except those that the clerk left out."""
    counts = []
    for label in draft.labels:
        units = units_of_count(label)
        if len(units) != 1 or label == draft.in_role("quantity") or units_of_payment_rate(label) - units:
            continue
        if "元" in label.text or draft.vocabulary.is_left_out(label.upper, label.lower):
            continue
        is_count = counts_things(label) or label in draft.unplaced
        if is_count and (figures := draft.cells.figures(label)):
            counts.append(_Count(units.pop(), figures, label))
    return counts


def _constant(draft: BlockDraft, unit: str, figure: Decimal) -> _Count:
    return _Count(unit, dict.fromkeys(draft.cells.entries, figure))


def _given(draft: BlockDraft, role: str) -> str:
    """Return the value that the clerk gave a field for all rows, or ""."""
    return draft.answers.confirmed.constants.get(_field(draft, role).name, "")


def _given_unit(draft: BlockDraft) -> str:
    return listed_word(_given(draft, "measure"), _field(draft, "measure"))


def _field(draft: BlockDraft, role: str) -> Field:
    schema = draft.vocabulary.schema
    return schema.field_named(str(schema.name_of(role)))
