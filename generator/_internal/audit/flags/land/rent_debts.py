"""Finds the rent that the tables show as owed, and when it was due."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal
from functools import cache

from generator._internal.audit.flags.land.leases import lease_of
from generator._internal.checks.books.minutes.meetings import days_named
from generator._internal.checks.books.netting import DEPOSIT
from generator._internal.checks.books.newest_rows import (
    current_rows,
    has_other_party,
    is_same_thing,
    lasting_key,
)
from generator._internal.checks.books.other_money import years_in
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.phrases.own_sums import clauses_of
from generator._internal.checks.books.phrases.references import with_digits
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.sameness import same_party
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import (
    WHEN,
    are_alike,
    are_apart,
    party_of,
    plain,
    subject_of,
)
from generator._internal.checks.calendar.dates import reporting_day
from generator._internal.messages import _
from generator._internal.model.table import ZERO
from generator._internal.system.lazy_regex import lazy_regex

_RENT = lazy_regex(r"租|承包|发包|流转|[占使]用费")
ANY_RENT = lazy_regex(r"承包[费金款户人方]?|租[金赁]费?|[旧拖尚]?欠款?")
_SAID_PAID = lazy_regex("已[^未催]{0,8}[交缴付收]([清齐讫])?")
ARREARS = lazy_regex(r"欠|补[交缴收]|[上去往]年")
_PAYING = lazy_regex(
    f"{ANY_RENT.pattern}|{ARREARS.pattern}|[收交缴][回来纳清]?|[所陈]欠|[历上去]年度?|[剩其]余|部分"
)
_TERMS = lazy_regex(r"^(?!.*[已催]).*[交付缴]")
_UNPAID_OR_IN_PARTS = lazy_regex(
    "[未没欠催拖拒缓延]|原[定约]|年初|开春|"
    "不[肯愿]?[交付缴给]|[按每逐][个一]?[月季]|季度|半年|[月季][交付缴结]|分.{0,3}[期次批笔]|[首一二三四两]期"
)
_YEAR_OWED = lazy_regex(
    rf"(?:(20\d\d)年|[去上往]年|[旧陈](?=欠)){WHEN}[^,;。已]{{0,6}}"
    r"(?:欠|租|承包[费款金]|未[交付缴])(?![^,;。]*已)"
)


@dataclass(slots=True, eq=False)
class Debt:
    """Rent that ``row`` shows as owed; ``name`` is what it is for. ``due`` may be read from its words.

    It ``is_old`` if its table is not the newest.
    """

    row: Row
    name: str
    party: str
    amount: Decimal
    due: date | None
    is_stated: bool
    is_old: bool

    def is_cited_in(self, text: str) -> bool:
        key, party = self.row.text("合同号"), party_of(self.party)
        return (len(key) > 3 and key in text) or bool(
            party and party in plain(text) and not are_apart(party, text)
        )

    def is_named_in(self, text: str) -> bool:
        return self.is_cited_in(text) or are_alike(ANY_RENT.sub("", self.name), text)

    def is_paid_by(self, books: Books, entry: LedgerEntry) -> bool:
        """Return whether ``entry`` names this debt, and not another's contract or tenant."""
        key, word = self.row.text("合同号"), books.cited_as.get("contracts")
        if key and (keys := [k for w, k in books.citations(entry.summary + entry.remark) if w == word]):
            return key in keys
        text = entry.summary
        return self.is_cited_in(text) or (self.is_named_in(text) and not books.once(citing_any)(text))

    def is_surely_paid_by(self, books: Books, entry: LedgerEntry) -> bool:
        """Return whether ``entry`` cites this debt's contract, or names no party and no thing but its own."""
        if (books.cited_as.get("contracts"), self.row.text("合同号")) in books.citations(
            entry.summary + entry.remark
        ):
            return True
        payer, said = parties_of(books, entry).payee, subject_of(_PAYING.sub("", entry.summary))
        is_own = set(said) <= set(plain(self.party + self.name))
        return is_own and (not payer or same_party(payer, self.party))


def total_owed(debts: Iterable[Debt]) -> Decimal:
    return sum((debt.amount for debt in debts), ZERO)


def is_contract(row: Row) -> bool:
    return row.resource.item.name == "contracts"


def _debts(books: Books) -> Iterator[tuple[Debt, str]]:
    """Yield the newest tables' debts, then the older ones that no table carries on, each with any doubt."""
    current = [*current_rows(books, "contracts"), *current_rows(books, "receivables")]
    yield from ((debt, "") for row in current if (debt := _debt(books, row, is_old=False)))
    newest, rows = set(current), (*books.rows("contracts"), *books.rows("receivables"))
    old = [debt for row in reversed(rows) if row not in newest and (debt := _debt(books, row, is_old=True))]
    index: dict[str, list[Row]] = {}
    for row in rows if old else ():
        for key in {lasting_key(row)} if is_contract(row) else _debtor(row) if _is_rent(row) else ():
            index.setdefault(key, []).append(row)
    held = [one.period.end for item in ("contracts", "receivables") for one in books.unusable(item)]
    for debt in old:
        keys = (lasting_key(debt.row), *_debtor(debt.row))
        listed = max((_carried(debt, row) for key in keys for row in index.get(key, ())), default=ZERO)
        if listed < debt.amount:
            doubt = _("「{table}」第 {line} 行有欠款；以后的表里列得少了，或者表不能用，不知道交了没有。")
            yield (
                debt,
                doubt if listed > 0 or any(end >= debt.row.resource.period.end for end in held) else "",
            )


def all_debts(books: Books) -> list[tuple[Debt, str]]:
    return list(_debts(books))


def citing_any(books: Books) -> Callable[[str], bool]:
    """Return the test of whether a text names the contract or the tenant of any debt."""
    return cache(lambda text: any(debt.is_cited_in(text) for debt, _doubt in books.once(all_debts)))


def unstated_rents(books: Books) -> Iterator[tuple[Row, Decimal]]:
    """Yield the contracts of which no cell tells whether the rent that is due came in, with that rent."""
    for row in books.rows("contracts"):
        rent, due = row.number("本年应收"), row.day("约定付款日")
        if rent is None and (due or _runs_in_period(row)):
            rent = round(lease_of(row).rent or ZERO, 2) - (row.number("已收") or ZERO)
        if rent and rent > 0 and row.number("欠收") is None and not (due and due >= books.as_of):
            yield row, rent


def _runs_in_period(row: Row) -> bool:
    period, start = row.resource.period, row.day("开始日") or row.day("签订日") or date.min
    is_ended = row.text("状态") == "已终止" or (row.day("到期日") or date.max) < period.start
    return start <= period.end and not is_ended


def _debt(books: Books, row: Row, *, is_old: bool) -> Debt | None:
    name, party, owed, day = (
        ("标的", "承包方", "欠收", "约定付款日") if is_contract(row) else ("事由", "对方", "尚欠", "约定日")
    )
    if (amount := row.number(owed) or ZERO) <= 0 or not _is_rent(row):
        return None
    due = row.day(day)
    return Debt(
        row, row.text(name), row.text(party), amount, due or _implied_day(books, row), bool(due), is_old
    )


def _is_rent(row: Row) -> bool:
    return bool(is_contract(row) or row.text("合同号") or _RENT.search(row.text("事由") + row.text("对方")))


def _debtor(row: Row) -> set[str]:
    return {row.text("合同号"), party_of(row.text("承包方") or row.text("对方"))} - {""}


def _carried(debt: Debt, row: Row) -> Decimal:
    """Return how much of an older table's debt ``row`` lists again; it is of the same contract or party."""
    period, end = debt.row.resource.period, row.resource.period.end
    if end < period.end or (end == period.end and row.resource.item.name == debt.row.resource.item.name):
        return ZERO
    if is_contract(row):
        if has_other_party(debt.row, row) and not is_same_thing(debt.row, row):
            return ZERO
        most = max(row.number("本年应收") or ZERO, row.number("已收") or ZERO)
        return most - (row.number("年租金") or debt.row.number("本年应收") or most)
    keys, day = {row.text("合同号"), debt.row.text("合同号")} - {""}, row.day("约定日")
    if len(keys) > 1:
        return ZERO
    if plain(row.text("事由")) != plain(debt.name) or is_contract(debt.row):
        years = years_in(row.text("事由"), end) or ({day.year} if day else set())
        ours = years_in(debt.name, period.end) or {period.end.year, (debt.due or period.end).year}
        if years and years.isdisjoint(ours):
            return ZERO
    return row.number("应收") or row.number("尚欠") or ZERO


def _implied_day(books: Books, row: Row) -> date | None:
    """Return the day that the remark sets, or else the end of a past year or term that the rent is for."""
    period, remark = row.resource.period, plain(row.text("备注"))
    year = period.end.year
    named = _YEAR_OWED.findall(f"{plain(row.text('事由'))},{remark}")
    owed_for = min(year, max((int(one or year - 1) for one in named), default=year))
    remark = with_digits(remark)
    terms = ",".join(filter(_TERMS.search, re.split("[,;。]", re.sub("年[底末]", "年12月", remark))))
    # Seen from September, a month without a year is one of that year.
    if days := [end for _start, end in days_named(books.without_citations(terms), date(owed_for, 9, 2))]:
        return max(days)
    ends = (row.day("到期日"), date(owed_for, 12, 31) if owed_for < year or period.end.month == 12 else None)
    return min((end for end in ends if end and end < books.as_of), default=None)


def is_put_off(books: Books, debt: Debt) -> bool:
    """Return whether only its stated day keeps a debt from being overdue, against the rest of its row."""
    if not (debt.is_stated and debt.due and debt.due >= books.as_of):
        return False
    is_far = is_contract(debt.row) and debt.due > debt.row.resource.period.end + timedelta(92)
    return is_far or (_implied_day(books, debt.row) or date.max) < books.as_of


def is_next_year(books: Books, debt: Debt) -> bool:
    """Return whether a year's rent is not yet due only since its stated day is in a later year."""
    due = debt.due if debt.is_stated and is_contract(debt.row) else None
    is_later = due is not None and due >= books.as_of and due.year > debt.row.resource.period.end.year
    return is_later and not is_put_off(books, debt)


def is_said_paid(books: Books, debt: Debt) -> bool:
    """Return whether the remark on a debt that is not yet due tells of more money than 已收 has."""
    if debt.due is None or debt.due < books.as_of:
        return False
    said = (_SAID_PAID.search(one) for one in clauses_of(debt.row.text("备注")) if not DEPOSIT.search(one))
    return any(match and (match[1] or not debt.row.number("已收")) for match in said)


def may_be_partly_due(books: Books, debt: Debt) -> bool:
    """Return whether the words on a debt that is not yet due speak of arrears or instalments at all."""
    is_waiting = debt.due is not None and debt.due >= books.as_of
    return is_waiting and bool(_UNPAID_OR_IN_PARTS.search(debt.row.text("备注")))


def is_shown_overdue(books: Books, debt: Debt) -> bool:
    shown, due = reporting_day(debt.row.resource, books.as_of), debt.due or date.max
    return due < shown or (not debt.is_stated and due == shown < books.as_of)
