"""Finds what the ledger has for owed rent since its table was drawn up."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, timedelta
from decimal import Decimal

from generator._internal.audit.flags.income.linked import all_links
from generator._internal.audit.flags.land.rent_debts import (
    ANY_RENT,
    ARREARS,
    Debt,
    is_contract,
    is_shown_overdue,
)
from generator._internal.checks.books.other_money import is_other_nature, years_in, years_of
from generator._internal.checks.books.phrases.named_months import with_full_years
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.stated_sums import RENT
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.books.wording import (
    party_of,
    plain,
)
from generator._internal.checks.calendar.dates import reporting_day
from generator._internal.messages import _
from generator._internal.model.table import ZERO
from generator._internal.system.lazy_regex import lazy_regex

_YEAR = lazy_regex(r"20\d\d ?年")


def why_unknown(books: Books, debt: Debt) -> str:
    """Return why it cannot be told whether a debt is overdue, with places for table, line and days."""
    if debt.due is None:
        return _("「{table}」第 {line} 行有欠款，约定的日子那一格空着，不知道是否过期。")
    if is_shown_overdue(books, debt) or is_paid_in_time(books, debt):
        return ""
    since = reporting_day(debt.row.resource, books.as_of) + timedelta(1)
    if not books.covers(since, debt.due + timedelta(1)):
        is_held = any(one.period.end > books.last_day for one in books.unusable(LEDGER))
        if books.months and books.covers(since, books.last_day) and not is_held:
            return _("「{table}」第 {line} 行的欠款 {due} 到期，账只到 {day}，不知道后来交了没有。")
        return _("「{table}」第 {line} 行的欠款在制表以后到期，那时的账不全，不知道交了没有。")
    if any(one.amount == debt.amount for one in _rents(books, debt, since)):
        return _("「{table}」第 {line} 行的欠款在制表以后到期，账上有一笔金额相同的租金，不能肯定是它。")
    return ""


def is_paid_in_time(books: Books, debt: Debt) -> bool:
    """Return whether a contract's rent fell due after its table was drawn up, and the ledger has it."""
    # What a contract of an earlier table brings in may be for any year.
    if is_shown_overdue(books, debt) or not is_contract(debt.row):
        return False
    later = _rents(books, debt, reporting_day(debt.row.resource, books.as_of) + timedelta(1))
    end = max(debt.row.resource.period.end, debt.due or date.min) if debt.is_old else date.max
    return sum(one.amount for one in later if one.day <= end and debt.is_paid_by(books, one)) >= debt.amount


def _rents(books: Books, debt: Debt, since: date) -> Iterator[LedgerEntry]:
    """Yield the incomes from ``since`` on that may be rent; a deposit or a penalty is none."""
    for one in (one for one in books.incomes if one.day >= since):
        is_like = one.category in RENT.categories or ANY_RENT.search(one.summary)
        if (is_like or party_of(debt.party) in one.summary) and not is_other_nature(RENT, one, debt.name):
            yield one


def arrears_paid(books: Books, debt: Debt) -> Iterator[LedgerEntry]:
    """Yield what the ledger has for a debt after the table's end, and not as another year's."""
    end = debt.row.resource.period.end
    years = {end.year, (debt.due or end).year, *years_in(debt.name, end)}
    return (
        one
        for one in books.incomes
        if one.day > end
        and (ARREARS.search(one.summary) or f"{end.year}年" in plain(one.summary))
        and debt.is_paid_by(books, one)
        and not is_other_nature(RENT, one, debt.name)
        and not (
            is_contract(debt.row)
            and _YEAR.search(with_full_years(one.summary, one.day))
            and years.isdisjoint(years_of(one))
        )
    )


def taken_by_later_years(books: Books, debt: Debt) -> Iterator[tuple[LedgerEntry, Row, Decimal]]:
    """Yield the arrears that a later year's 已收 needs, each with that row and its share."""
    arrears = list(arrears_paid(books, debt))
    for link in books.once(all_links) if arrears else ():
        stated = link.stated
        if stated.kind is RENT and stated.start > debt.row.resource.period.end:
            taken = [one for one in arrears if one in link.entries]
            if not (taken and link.is_comparable(books)):
                continue
            rents = (one for one in _rents(books, debt, stated.start) if debt.is_paid_by(books, one))
            others = {*link.all_entries, *(one for one in rents if one.day <= stated.end)}.difference(taken)
            # What exceeds the year's own rent may be this very debt.
            own = min(link.booked, stated.row.number("年租金") or link.booked)
            need = own - sum(one.amount for one in others)
            for one in taken:
                if (share := min(need, one.amount)) > 0:
                    need -= share
                    yield one, stated.row, share


def paid_since(books: Books, debt: Debt, spent: dict[LedgerEntry, Decimal]) -> list[LedgerEntry]:
    """Return the arrears that pay all of a debt with what is not ``spent`` of them, and spend that."""
    rest, shares = debt.amount, {}
    for one in arrears_paid(books, debt):
        if share := min(rest, one.amount - spent.get(one, ZERO)):
            shares[one], rest = spent.get(one, ZERO) + share, rest - share
    if rest:
        return []
    spent.update(shares)
    return list(shares)


def uncounted_payments(books: Books, debt: Debt) -> list[LedgerEntry]:
    """Return what the ledger has for a debt since its table's period began, and no table counts."""
    period, counted = debt.row.resource.period, books.once(_counted)
    is_running = is_contract(debt.row)
    return [
        one
        for one in _rents(books, debt, period.start)
        if one not in counted
        and debt.is_paid_by(books, one)
        and (
            period.end.year in (years_of(one) or {one.day.year})
            if is_running
            else ARREARS.search(one.summary)
        )
    ]


def _counted(books: Books) -> set[LedgerEntry]:
    return {entry for link in books.once(all_links) for entry in link.entries}
