"""The part of a record's page that only a ledger has: its sums, and what the bank confirmed.

The "bill" is the monthly statement that the built-in ("stock") page shows; see ``month_bill``.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from datetime import timedelta
from functools import partial
from typing import NamedTuple

from generator.core.language import _, ngettext
from generator.core.values.book_names import book_name
from generator.core.values.resource import Resource
from generator.read.formats.cells.units import money_factor
from generator.render.answers.passing_money import passing_lines, passing_sums
from generator.render.data.ledger_summary import LedgerSummary
from generator.render.data.money_sums import MoneySums, sum_name
from generator.render.data.village_data import VillageData
from generator.render.parts.links import ListLink
from generator.render.parts.number_text import (
    day_beside,
    join_sentences,
    ledger_figure,
    month_day,
)
from generator.render.village.period.ledger_status import (
    reconciled_text,
)
from generator.render.village.period.owner_corrections import corrections_by_owner
from generator.render.village.year.month_bill import MonthBill, month_bill


class Equation(NamedTuple):
    """Opening + income − expense = closing, of one entity; ``rows`` are (label, figure)."""

    title: str
    rows: tuple[tuple[str, str], ...]
    total: tuple[str, str]


@dataclass(slots=True)
class LedgerPart:
    """A ledger's sums. The stock page draws the ``bill``, and posters print the ``equations``."""

    equations: tuple[Equation, ...] = ()
    bill: MonthBill | None = None
    reconciled: str = ""
    reconciled_note: str = ""
    # If a period has several ledgers, the page that shows all of them has ``files``. The others link to it.
    files: tuple[ListLink, ...] = ()
    whole_period: ListLink | None = None
    # The number of corrections by an owner's anchor; empty if they cannot be divided among the owners.
    owner_corrections: Mapping[str, int] = field(default_factory=dict)


def ledger_part(village_data: VillageData, resource: Resource, *, is_stock: bool) -> LedgerPart:
    """Return the sums of one file. With ``is_stock``, a page that draws its bill gets no equations."""
    summary = village_data.summaries.get(resource.path)
    bill = month_bill(village_data, resource)
    is_bill_only = is_stock and bill is not None and resource.item.layout == "ledger"
    return LedgerPart(
        equations=() if is_bill_only else tuple(equations_of(village_data, summary, resource)),
        bill=bill,
        owner_corrections=corrections_by_owner(village_data, [resource], bill),
        reconciled=reconciled_text(village_data, resource),
        reconciled_note=_reconciled_note(village_data, resource),
    )


def equations_of(
    village_data: VillageData, summary: LedgerSummary | None, resource: Resource
) -> Iterator[Equation]:
    if summary is None:
        return
    (summary,) = MoneySums([summary]).summaries
    last = village_data.covered_until(resource)
    figure = partial(ledger_figure, unit=summary.unit)
    before = day_beside(resource.period.start - timedelta(days=1), resource.period.end.year)
    closing = _("= Closing balance ({day})").format(day=month_day(last)) if last else _("= Closing balance")
    for entity_totals in summary.accounts:
        ends = entity_totals.opening, entity_totals.closing
        if ends == (None, None) and resource.item.schema.rows.statement:
            continue
        opened, left = (_("unknown") if end is None else figure(end) for end in ends)
        if summary.is_opening_assumed:
            opened = _("Not given")
        rows = [
            (_("Previous balance ({day})").format(day=before), opened),
            (
                _("+ {side}").format(side=sum_name(summary.income)),
                figure(entity_totals.income),
            ),
            (
                _("− {side}").format(side=sum_name(summary.expense)),
                figure(entity_totals.expense),
            ),
        ]
        lines = passing_lines(passing_sums([summary], entity_totals.entity))
        factor = money_factor(summary.unit)
        rows += ((label, figure(value / (factor or 1))) for label, value in lines)
        if entity_totals.moved:
            rows.append((_("+ Net internal transfers"), figure(entity_totals.moved)))
        yield Equation(book_name(entity_totals.entity), tuple(rows), (closing, left))


def _reconciled_note(village_data: VillageData, resource: Resource) -> str:
    mark = village_data.reconciled.get(resource.path)
    if mark is None:
        return ""
    explained = ngettext(
        " {count} entry could not be matched directly "
        "and relies on an explanation from the person who did the reconciliation.",
        " {count} entries could not be matched directly "
        "and rely on explanations from the person who did the reconciliation.",
        mark.explained,
    ).format(count=mark.explained)
    return join_sentences(
        _(
            "Reconciliation checks the amounts and balance against the bank's records. "
            "It does not prove who received the money."
        ),
        explained if mark.explained else "",
    )
