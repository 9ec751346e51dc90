"""Converts a monthly rate to a yearly one only if the tables show that it was paid all year."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.answer_rule import RowChoice, pieces_of
from generator.render.answers.declared.rule_figures import RuleFigures
from generator.render.answers.figures import Rows
from generator.render.answers.time_spans import files_of, series_of

_A_YEAR = timedelta(days=365)
_MOST_OF_A_YEAR = 9  # months
# A clause with a placeholder such as {标准:yearly}, from the comma or semicolon before it.
_YEARLY_CLAUSE = lazy_regex(r"[，,；;][^，,；;。]*\{[^{}]*:yearly\}[^，,；;。.]*")


def as_far_as_paid(figures: RuleFigures, wording: str, rows: Rows, choice: RowChoice) -> str:
    """Return ``wording`` without its clause on a year's pay, unless the tables prove that clause.

    The result is "" if the clause cannot be separated from the rest.
    """
    column = next((name for _words, name, form in pieces_of(wording) if form == "yearly"), None)
    if column is None or _is_steady(figures, column, rows, choice):
        return wording
    rest = _YEARLY_CLAUSE.sub("", wording)
    return "" if ":yearly}" in rest else rest


def _is_steady(figures: RuleFigures, column: str, rows: Rows, choice: RowChoice) -> bool:
    # Steady means that each comparable table of the last twelve months paid for all of its months, that the
    # recent ones paid the current rate, and that together they cover at least ``_MOST_OF_A_YEAR`` months.
    village = figures.village
    resource = figures.resource
    now = figures.resource.period
    earlier = {
        resource.period: figures.chosen(resource, replace(choice, number=""))
        for resource in series_of(village, resource)
        if timedelta(0) < now.end - resource.period.end < _A_YEAR
        and all(map(figures.rows.is_comparable, files_of(village, resource)))
    }
    quantity = rows.schema.name_of("quantity")
    rates = set(rows.cells(column))
    paid = 0
    for period, period_rows in {now: rows, **earlier}.items():
        length = period.end.month - period.start.month + 1
        months = list(filter(None, period_rows.cells(quantity))) if quantity else [length]
        # A rate may rise with the new year.
        is_recent = period.end.year == now.end.year or period.following == now
        if (
            not period_rows.rows
            or sum(months) < length
            or (is_recent and rates.isdisjoint(period_rows.cells(column)))
        ):
            return False
        paid += max(months)
    return paid >= _MOST_OF_A_YEAR
