"""What the bills of a year and of a month share: bars, balances, and the entities beneath a sum.

A "bill" is the statement of a period's money for villagers. An "entity" is a body with its own money.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from hashlib import sha256
from itertools import pairwise
from typing import NamedTuple

from generator.core.language import _, pgettext, translate_term, with_term
from generator.core.values.book_names import book_name
from generator.core.values.period import Period
from generator.core.values.table import known_sum
from generator.render.answers.ledger_payments import Payment
from generator.render.answers.named_persons import names_somebody
from generator.render.answers.passing_money import passing_lines, passing_sums
from generator.render.answers.time_spans import covered_days, previous
from generator.render.data.ledger_summary import (
    LedgerSummary,
    balance_of,
    balances_by_period,
    by_period,
    closing_of,
    sum_periods,
)
from generator.render.data.money_sums import MoneySums, sum_name
from generator.render.data.village_data import VillageData
from generator.render.parts.charts import bar_percent
from generator.render.parts.number_text import (
    YUAN,
    amount,
    exact_figure,
    in_unit,
    ledger_figure,
    money_text,
    rounded_amount,
)
from generator.render.village.year.ledger_charts import in_yuan
from generator.render.village.year.ledger_icons import icon_of
from generator.subjects.finance.coverage import Coverage
from generator.subjects.finance.village_balance import VillageBalance


class BillRow(NamedTuple):
    """A row with a figure and a bar of ``percent``, which is 0 for a negative figure.

    ``tone`` is "in", "out" or "". ``notes`` appear below the label. Without ``url`` the row is not a link.
    If ``label`` names a person, ``neutral_label`` replaces it in shared texts.
    """

    label: str
    figure: str
    percent: int = 0
    tone: str = ""
    icon: str = ""
    notes: tuple[str, ...] = ()
    url: str = ""
    neutral_label: str = ""


class EntityPart(NamedTuple):
    """One entity's share of a sum, from its opening to its closing balance, as (label, figure) in 元."""

    entity: str
    figures: tuple[tuple[str, str], ...]


def yuan(value: Decimal) -> str:
    """Return an exact amount: 12,345.60 元."""
    return in_unit(amount(value), YUAN)


def share_of(value: Decimal, longest: Decimal) -> int:
    """Return the length of a bar in per cent; a negative amount has none."""
    return bar_percent(value, longest) if value > 0 else 0


def side_rows(sums: MoneySums) -> tuple[BillRow, BillRow]:
    """Return income and spending as two bars on one scale; a note has a large sum in everyday form."""

    def side(name: str, value: Decimal, tone: str) -> BillRow:
        notes = (rounded_amount(value),) if exact_figure(value) else ()
        return BillRow(name, yuan(value), share_of(value, longest), tone, notes=notes)

    income = sums.total("income")
    expense = sums.total("expense")
    longest = max(income, expense)
    return side(sums.label("income"), income, "in"), side(sums.label("expense"), expense, "out")


def entity_parts(summaries: Sequence[LedgerSummary]) -> tuple[EntityPart, ...]:
    """Return each entity's totals over ``summaries``, in 元; () if there is only one entity."""
    if len({account.entity for summary in summaries for account in summary.accounts}) < 2:
        return ()
    summaries = MoneySums(summaries).summaries
    is_opening_assumed = by_period(summaries)[0].is_opening_assumed
    periods = balances_by_period(summaries)
    converted = []
    for summary in periods:
        if summary.unit == YUAN:
            converted.append(summary)
        else:
            converted.append(
                replace(summary, accounts=tuple(in_yuan(summary, [account]) for account in summary.accounts))
            )
    accounts = sum_periods(converted)
    # The money of a book that named no entity is in those that continue it.
    ended = set(summaries[0].resource.item.schema.unnamed_book)
    ended -= {account.entity for account in periods[-1].accounts}
    accounts = tuple(
        replace(account, closing=None) if account.entity in ended else account for account in accounts
    )
    labels = _balance_labels(summaries)
    parts = []
    for totals in accounts:
        if totals.entity not in labels:
            continue
        opening_label, closing_label = labels[totals.entity]
        amounts = []
        if (
            not is_opening_assumed
            and totals.opening is not None
            and totals.opening + totals.change == totals.closing
        ):
            amounts.append((opening_label, totals.opening))
        amounts.append((sum_name(summaries[-1].income), totals.income))
        amounts.append((sum_name(summaries[-1].expense), totals.expense))
        if totals.moved:
            amounts.append((_("Net internal transfers"), totals.moved))
        amounts += passing_lines(passing_sums(summaries, totals.entity))
        if totals.closing is not None:
            amounts.append((closing_label, totals.closing))
        figures = tuple((label, ledger_figure(value)) for label, value in amounts)
        parts.append(EntityPart(book_name(totals.entity), figures))
    return tuple(parts)


def _balance_labels(summaries: Sequence[LedgerSummary]) -> dict[str, tuple[str, str]]:
    """Return each entity's words for its two balances, with a date if its books start late or stop early."""
    periods: dict[str, list[Period]] = {}
    for summary in summaries:
        for totals in summary.accounts:
            periods.setdefault(totals.entity, []).append(summary.resource.period)
    labels = {}
    for entity, entity_periods in periods.items():
        opening = pgettext("short", "Opening balance")
        closing = pgettext("short", "Closing balance")
        if entity_periods[0] != summaries[0].resource.period:
            opening = with_term(opening, entity_periods[0].title)
        if entity_periods[-1] != summaries[-1].resource.period:
            closing = with_term(closing, entity_periods[-1].title)
        labels[entity] = (opening, closing)
    return labels


class BalanceSpan(NamedTuple):
    """The balances in 元 before the day ``start`` and on the day ``last``, and the ``sums`` between them.

    ``opening`` is what the period before closed with, even if books have come or gone since. ``joined`` is
    by how much opening balances exceed the closing balances before them. Unknown figures are None.
    """

    sums: MoneySums
    start: date
    last: date | None
    opening: Decimal | None
    joined: Decimal | None
    closing: Decimal | None
    # Whether a period between the first and the last is missing.
    has_gap: bool


def balance_span(
    village_data: VillageData, summaries: Sequence[LedgerSummary], coverage: Coverage | None = None
) -> BalanceSpan:
    """Return the balances of one period or, with the ``coverage`` of their books, those of a year."""
    closing = closing_of(summaries)
    sums = MoneySums(balances_by_period(summaries))
    periods = sums.summaries
    start = periods[0].resource.period.start
    last = village_data.covered_until(periods[-1].resource)
    has_gap = False
    if coverage is not None:
        start, last = covered_days(village_data, coverage, start.year)
        has_gap = not all(
            coverage.joins(earlier.resource.period, later.resource.period)
            for earlier, later in pairwise(periods)
        )
    totals = [in_yuan(summary) for summary in periods]
    opening = None if periods[0].is_opening_assumed else totals[0].opening
    earlier_closings = known_sum((total.closing for total in totals[:-1]), -1)
    joined = known_sum((*(total.opening for total in totals[1:]), earlier_closings))
    brought = previous_balance(village_data, periods[0]).total
    if opening is not None and joined is not None and brought is not None:
        joined += opening - brought
        opening = brought
    return BalanceSpan(
        sums=sums,
        start=start,
        last=last,
        opening=opening,
        joined=joined,
        closing=closing if periods[-1].accounts else None,
        has_gap=has_gap,
    )


def previous_balance(village_data: VillageData, first: LedgerSummary) -> VillageBalance:
    """Return the balance of the period before ``first``; empty unless a single ledger provides it."""
    earlier = [] if first.resource.position else previous(village_data, first.resource)
    summary = village_data.summaries.get(earlier[0].path) if len(earlier) == 1 else None
    return VillageBalance() if summary is None else balance_of([summary])


def category_keys(ranked: Sequence[str], most: int) -> dict[str, str]:
    """Return each category's key for links. There are at most ``most`` keys; the last is shared by the rest.

    A key is a digest of its categories' names, so a correction cannot make a link open another category.
    """
    groups = [[name] for name in ranked[: most - 1]]
    groups.append(sorted(ranked[most - 1 :]))
    keys: dict[str, str] = {}
    for group in groups:
        keys |= dict.fromkeys(group, sha256("\n".join(group).encode()).hexdigest()[:6])
    return keys


def category_name(category: str) -> str:
    """Return a category as a page prints it."""
    return translate_term(category) if category else _("No category given")


def payment_row(village_data: VillageData, payment: Payment, longest: Decimal, *notes: str) -> BillRow:
    """Return a payment as a bar that leads to its row, with its day and ``notes``."""
    neutral = _("One payment under {category}").format(category=category_name(payment.kind))
    return BillRow(
        label=payment.marked(village_data.things.label_and_thing(payment.label)[0] or neutral),
        figure=money_text(payment.amount),
        percent=share_of(payment.amount, longest),
        tone="out",
        icon=icon_of(payment.kind),
        notes=tuple(filter(None, (payment.day_text, *notes))),
        url=f"{village_data.url}{payment.url}",
        neutral_label=payment.marked(neutral) if names_somebody(payment.label) else "",
    )
