"""The sums and sentences with which a table's public page begins, as texts for the reviewer.

Nothing is added up here: the figures come from the models that the public page prints.

That beginning is the page's "lead". A ``bill`` is a ledger's monthly statement: opening balance, income,
expense and closing balance.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from generator.core.language import _, translate_term
from generator.core.values.resource import Resource
from generator.render.answers.ledger_answers import month_answer
from generator.render.answers.time_spans import ledgers_together, shows_whole_period
from generator.render.data.village_data import VillageData
from generator.render.village.disclosure_lines import resource_title
from generator.render.village.period.ledger_part import Equation
from generator.render.village.period.period_view import period_answer
from generator.render.village.year.month_bill import MonthBill, month_bill, whole_period_bill
from generator.render.village.year.month_sum import SumLine

_SIGNS = {1: "+ ", -1: "− ", 0: ""}


@dataclass(frozen=True, slots=True)
class ShownSum:
    """One sum of a page, as (label, figure). The ``closing`` balance is None if the page has none."""

    title: str
    rows: Sequence[tuple[str, str]]
    closing: tuple[str, str] | None


@dataclass(frozen=True, slots=True)
class PageLead:
    """The beginning of a page. ``unit`` is set if the figures of the ``sums`` do not name their own."""

    sums: tuple[ShownSum, ...]
    sentences: tuple[str, ...]
    unit: str = ""


def lead_of(village: VillageData, resource: Resource) -> PageLead:
    """Return the lead of a table's page. A ledger that shares its period begins with the period's sum."""
    bill = month_bill(village, resource)
    files = ledgers_together(village, resource)
    whole = whole_period_bill(village, files, month_answer(village, files)) if files else None
    if whole and (bill is None or shows_whole_period(village, resource)):
        return PageLead(tuple(_sums(whole, _("All published tables of this period"))), _remarks(whole))
    if whole and bill:
        total = _shown(_("All published tables of this period"), whole.lines)
        return PageLead((total, *_sums(bill, resource_title(resource))), _remarks(whole))
    if bill:
        return PageLead(tuple(_sums(bill, _("Total"))), _remarks(bill))
    return _lead_without_bill(village, resource)


def _lead_without_bill(village: VillageData, resource: Resource) -> PageLead:
    """Return the lead of any page but a monthly statement."""
    equations, sentences = period_answer(village, resource)
    if not equations:
        return PageLead((), sentences)
    unit = translate_term(village.summaries[resource.path].unit)
    return PageLead(tuple(map(_shown_equation, equations)), (), unit)


def _sums(bill: MonthBill, title: str) -> Iterator[ShownSum]:
    """Yield the sum of all books, and each owner's sum if the page offers a choice of owners."""
    yield _shown(title, bill.lines)
    if bill.books and bill.books.has_choice:
        for owner in (*bill.books.owners, *bill.books.absent_groups):
            yield _shown(owner.name, owner.lines)


def _remarks(bill: MonthBill) -> tuple[str, ...]:
    """Return the remarks that the page prints below its sum, such as which books are idle."""
    return tuple(remark for remark in bill.answer.remarks if remark not in bill.remarks_in_sum)


def _shown(title: str, lines: Sequence[SumLine]) -> ShownSum:
    rows = []
    closing = None
    for line in lines:
        row = (f"{_SIGNS[line.sign]}{line.label}{line.note}", line.figure)
        if line.role == "closing":
            closing = row
        else:
            rows.append(row)
    return ShownSum(title, rows, closing)


def _shown_equation(equation: Equation) -> ShownSum:
    return ShownSum(equation.title, equation.rows, equation.total)
