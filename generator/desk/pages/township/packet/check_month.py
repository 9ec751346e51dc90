"""Computes a village's figures for one month, and compares the month with the bank."""

from __future__ import annotations

from datetime import timedelta
from decimal import Decimal

from generator.check.arithmetic.balances import flows_of
from generator.check.cross_checks.ledger_balances import village_balances
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.core.language import _
from generator.core.values.period import Period
from generator.core.values.table import ZERO, known_sum
from generator.desk.pages.bank.bank_check import check_bank
from generator.desk.pages.bank.waiting_statements import books_with
from generator.desk.pages.clerk.submitting.following_view import hand_in_notices, nil_notices
from generator.desk.pages.township.packet.village_month import VillageMonth
from generator.desk.stores.county_cache import village_stats
from generator.desk.stores.month_checks import (
    Figures,
    MonthCheck,
)
from generator.desk.web.app_context import AppContext
from generator.subjects.finance.village_balance import yuan_in


def check_month(context: AppContext, source: VillageMonth) -> MonthCheck:
    """Return the month's results, which are cached until one of their inputs changes."""
    snapshot = context.whole_county()
    inputs = (
        snapshot.generation,
        context.day(snapshot),
        village_stats(source.village, snapshot.config),
        source.digest,
        [(draft.upload.key, draft.upload.version) for draft in source.drafts],
        [
            (statement.number, statement.overrides, statement.book)
            for statement in source.statements
            if statement.export
        ],
        source.submitted,
        source.is_nil,
    )
    key = (source.village.folder, source.month)
    return context.month_checks.get(key, inputs, lambda: _check(context, source))


def _check(context: AppContext, source: VillageMonth) -> MonthCheck:
    month = source.month
    change = source.change(context)
    books = books_with(context, change)
    notices = []
    if source.is_nil:
        notices = nil_notices(context, change)
    elif source.draft and source.draft.table.is_sound:
        notices = hand_in_notices(context, source.draft.alone)
    texts = [notice.text for notice in notices]

    last_closing = _last_closing(books, month)
    ledgers = [resource for resource in books.resources(LEDGER) if resource.period == month]
    flows = [flow for ledger in ledgers for flow in flows_of(ledger)]
    if month not in books.months:
        figures = Figures(last_closing)
    elif flows:
        balance = books.once(village_balances)[month]
        openings = [account_balance.opening for account_balance in balance.listed]
        figures = Figures(
            known_sum([*openings, yuan_in(balance.carried)]),
            known_sum(flow.income for flow in flows),
            known_sum(flow.expense for flow in flows),
            balance.total,
        )
    else:
        figures = Figures(last_closing, ZERO, ZERO, last_closing)
    if moved := sum((flow.moved for flow in flows), ZERO):
        texts.append(
            _("The closing balance also includes internal transfers of {amount} yuan.").format(
                amount=money(moved)
            )
        )

    bank = check_bank(books, source.statements, month)
    return MonthCheck(figures, last_closing, bank, tuple(texts), any(notice.is_barred for notice in notices))


def _last_closing(books: Books, month: Period) -> Decimal | None:
    """Return the balance before ``month``, carried over nil reports; None if a month is missing."""
    balances = books.once(village_balances)
    last = max((period for period in balances if period.end < month.start), default=None)
    if last is None or not books.covers(last.end, month.start - timedelta(days=1)):
        return None
    return balances[last].total
