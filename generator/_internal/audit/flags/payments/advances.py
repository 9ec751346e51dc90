"""Follows each advance or loan in the ledger through what came back of it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from decimal import Decimal
from itertools import islice
from typing import NamedTuple

from generator._internal.audit.flags.like_entries import Sought
from generator._internal.audit.flags.payments.likeness import NEIGHBOURS, names_payee, same_payee
from generator._internal.audit.flags.payments.loan_words import (
    ADVANCE,
    RETURN,
    borrower_words,
    is_lent,
    is_noted,
    own_words,
)
from generator._internal.audit.flags.payments.paid_back import (
    LOAN_NOUN,
    OWED_TO_US,
    is_party_of,
    is_repayment,
    may_refund_outlay,
)
from generator._internal.audit.flags.red_flag import title_of_rows
from generator._internal.checks.books.named_party import payees_named
from generator._internal.checks.books.negation import accomplished
from generator._internal.checks.books.netting import REFUND
from generator._internal.checks.books.other_money import side_money
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.phrases.entry_parts import adds_interest, interest_in
from generator._internal.checks.books.phrases.named_months import months_named
from generator._internal.checks.books.phrases.references import reference_in
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.stated_sums import LOAN
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import are_alike, are_apart, pairs_of, party_of, plain
from generator._internal.messages import _
from generator._internal.system.lazy_regex import lazy_regex

_FORMER_YEARS = lazy_regex("[往历]年|以前年度")
_IN_FULL = accomplished("[余尾]款|[结剩多]余|结[清算]|核销|报[销账]")
# Money on account goes either way, so the word alone does not say who owes.
ON_ACCOUNT = "往来款"
_PRINCIPAL = lazy_regex("本[金息]")
_FIRM = lazy_regex("(?:[场厂店队]|公司|合作社)$")
# How many of the latest advances a return is compared with.
_RECENT = 4 * NEIGHBOURS
_RENEWED_WITHIN = timedelta(7)


class _Fit(NamedTuple):
    """What shows that a return is for an advance, the weightiest first.

    ``party`` is -1 for another, 0 if unknown. It ``is_same`` if neither names anything that the other lacks.
    """

    party: int
    is_dated: bool
    is_same: bool
    is_doubtful: bool


@dataclass(slots=True, eq=False)
class Advance:
    """What is ``left`` of an advance, since the day on which something ``last`` came back.

    ``unproved`` is what is taken as spent, without a receipt, for the ``closing`` word of a row, and
    ``doubtful`` what came back in other words. It is ``together`` in one list with those that a return fits
    as well, and then only the sum of what is left of them is known. It ``renews`` those that its borrower
    repaid just before.
    """

    entry: LedgerEntry
    left: Decimal
    last: date
    unproved: Decimal = Decimal(0)
    closing: tuple[str, Row] | None = None
    doubtful: Decimal = Decimal(0)
    returns: list[LedgerEntry] = field(default_factory=list)
    together: list[Advance] = field(default_factory=list)
    renews: Sequence[Advance] = ()

    def __post_init__(self) -> None:
        self.together.append(self)

    @property
    def since(self) -> date:
        """Return the day from which its borrower has had the money."""
        return (self.renews[0] if self.renews else self).entry.day

    @property
    def rivals(self) -> list[Advance]:
        """Return the latest others that it is judged together with."""
        return [one for one in self.together[-_RECENT:] if one is not self]

    @property
    def further_rows(self) -> list[Row]:
        """Return the rows of its rivals, of those that it renews, and of what came back."""
        return rows_of([self, *self.rivals])[1:]

    @property
    def caveat(self) -> str:
        """Return the sentences that what came back is not divided, and that it was lent again."""
        said = _("退回的钱看不出还的是哪一笔，{rows}合在一起算，没有分到各笔。")
        rows = [one.entry.row for one in self.together[-_RECENT:]]
        again = _("{day} 借出的钱还了以后几天又借给同一个人，当作了同一笔，从那一天算起。")
        return (said.format(rows=title_of_rows(rows)) if len(rows) > 1 else "") + (
            again.format(day=self.since) if self.renews else ""
        )

    def said_if_late(self, days: int) -> str:
        """Return the sentence that it was settled after more than ``days``; "" if in time, or not yet."""
        took = (self.last - self.since).days
        if took <= days or any(one.left > 0 for one in (self, *self.rivals)):
            return ""
        said = _("{day} 预支或借出的钱，按账上算到 {last} 已经结清，隔了 {took} 天，超过 {days} 天。")
        return said.format(day=self.since, last=self.last, took=took, days=days)


def rows_of(advances: Sequence[Advance]) -> list[Row]:
    """Return the rows of advances, of those that they renew, and of what came back."""
    advances = [*advances, *(earlier for one in advances for earlier in one.renews)]
    entries = (*(one.entry for one in advances), *(back for one in advances for back in one.returns))
    return list(dict.fromkeys(entry.row for entry in entries))


def advances_of(books: Books) -> Sequence[Advance]:
    """Return the ledger's advances, with what later entries have left of each."""
    found: list[Advance] = []
    held: dict[LedgerEntry, Decimal] = {}
    for entry in books.net_entries:
        is_on_account = ON_ACCOUNT in entry.summary
        if is_on_account and not entry.is_income and _pays_back(books, entry, held):
            continue
        if not entry.is_income and is_lent(entry):
            if is_given_back(books, entry) is not False:
                continue
            days = (one.day for one in entry.row.reversals if one.amount)
            earlier = next((one for one in found[: -_RECENT - 1 : -1] if _renews(books, entry, one)), None)
            renews = [*earlier.renews[:1], *earlier.renews[1:][-NEIGHBOURS:], earlier] if earlier else ()
            found.append(Advance(entry, entry.amount, max(days, default=entry.day), renews=renews))
        elif is_on_account or (found and (_says_return(entry) or _is_principal(entry))):
            back = replace(entry, amount=entry.amount - paid) if (paid := interest_in(entry)) else entry
            fits = _returned(books, back, found[-_RECENT:])
            if not (is_on_account or _says_return(entry)):
                # Principal from anybody but the borrower may be what the village borrows.
                fits = [(fit, one) for fit, one in fits if fit.party > 0 or fit.is_same]
            _settle(back, fits, found[-_RECENT:])
            if is_on_account and entry.is_income and not fits:
                held[entry] = entry.amount
    return found


def _says_return(entry: LedgerEntry) -> bool:
    return bool(RETURN.search(f"{plain(entry.summary)}/{entry.remark}"))


def _is_principal(entry: LedgerEntry) -> bool:
    return entry.is_income and bool(_PRINCIPAL.search(entry.summary + entry.remark) or adds_interest(entry))


def counted_returns(books: Books) -> set[Row]:
    """Return the rows that were taken off any advance; ask through ``books.once``."""
    return {back.row for one in books.once(advances_of) for back in one.returns}


def sought_for(books: Books, advance: Advance) -> Sought:
    """Return what may have come back of an advance. Without a payee, any part of its words may be a name."""
    entry, payee = advance.entry, parties_of(books, advance.entry).payee
    names = payees_named(payee) or pairs_of(borrower_words(own_words(entry.summary)))
    return Sought(names, (entry.booked, advance.left), entry.day)


def repaid_advances(books: Books) -> dict[LedgerEntry, date]:
    """Return the advances that came back whole in money, each with the day; ask through ``books.once``."""
    return {
        one.entry: one.last
        for one in books.once(advances_of)
        if one.left <= 0 and sum(back.amount for back in one.returns if back.is_income) >= one.entry.amount
    }


def is_given_back(books: Books, entry: LedgerEntry) -> bool | None:
    """Return whether what reads like an advance gives back what the village owes; None if it only may."""
    if entry.remark and is_noted(entry.remark):
        return False
    if not ADVANCE.search(LOAN_NOUN.sub("", plain(entry.summary))):
        return "借款" in entry.summary and is_repayment(books, entry)
    is_outlay = may_refund_outlay(books, entry) and not ADVANCE.search(plain(entry.summary)[1:])
    return None if is_outlay else False


def _pays_back(books: Books, entry: LedgerEntry, held: dict[LedgerEntry, Decimal]) -> bool:
    """Return whether money on account goes to a creditor, or back to its payer; take that off ``held``."""
    own = [one for one in islice(reversed(held), _RECENT) if same_payee(books, one, entry) is not False]
    if sum(held[one] for one in own) < entry.amount:
        return any(
            row.text("种类") not in OWED_TO_US and is_party_of(books, entry, row)
            for row in books.rows("debts")
        )
    left = entry.amount
    for one in own:
        part = min(left, held[one])
        held[one], left = held[one] - part, left - part
    return True


def _renews(books: Books, entry: LedgerEntry, advance: Advance) -> bool:
    """Return whether ``entry`` lends again what the same person has just paid back in money."""
    taken = advance.entry
    if advance.left or not timedelta(0) <= entry.day - advance.last <= _RENEWED_WITHIN:
        return False
    is_repaid = sum(one.amount for one in advance.returns if one.is_income) >= taken.amount
    is_same = same_payee(books, taken, entry)
    if is_same is None:
        is_same = own_words(taken.summary) == own_words(entry.summary) != ""
    return is_same and is_repaid and taken.day < advance.last and 2 * entry.booked >= taken.booked


def _returned(books: Books, entry: LedgerEntry, advances: Sequence[Advance]) -> list[tuple[_Fit, Advance]]:
    """Return the open advances that ``entry`` may settle, the likeliest first."""
    words = f"{plain(entry.summary)}/{entry.remark}"
    is_named, ours = bool(ADVANCE.search(words)), own_words(entry.summary)
    if not (entry.is_income or (is_named and _IN_FULL.search(words))):
        return []
    is_return = is_named or "还" in words or bool(_IN_FULL.search(entry.summary) or REFUND.search(words))
    unsettled = {id(one.together) for one in advances if one.left > 0}
    owing, found = [one for one in advances if id(one.together) in unsettled], []
    for one in owing:
        taken, theirs = one.entry, own_words(one.entry.summary)
        is_same = same_payee(books, taken, entry)
        party = (
            1
            if is_same or names_payee(books, entry.summary, taken) or names_payee(books, taken.summary, entry)
            else -(is_same is False)
        )
        is_strange = party < 1 and min(len(ours), len(theirs)) > 1 and set(ours).isdisjoint(theirs)
        is_anothers = party < 0 and (
            is_strange or not entry.is_income or any(same_payee(books, x.entry, entry) for x in advances)
        )
        is_firms = party < 1 and _FIRM.search(ours) and _FIRM.search(theirs) and not are_alike(ours, theirs)
        if is_anothers or is_firms or side_money(LOAN, entry, taken.summary) or _is_older(entry, taken):
            continue
        signs = 2 * (one.left == entry.booked) + 2 * (party > 0 or are_alike(taken.summary, entry.summary))
        if signs + is_return >= 3 or (is_named and (len(unsettled) == 1 or not ours)):
            times = reference_in(words, entry.day).times
            is_dated = any(time.day and time.holds(taken.day, entry.day) for time in times)
            payees = [party_of(parties_of(books, x).payee) for x in (taken, entry)]
            matter, other = (text.replace(payees[0], "").replace(payees[1], "") for text in (ours, theirs))
            is_ours = (is_same and (is_named or matter in other)) or (ours and ours == payees[0])
            is_doubtful = (
                party < 0 or are_apart(taken.summary, entry.summary) or not (is_ours or matter == other)
            )
            # A name alone does not say which of that person's advances is settled in full.
            is_told = matter == other and bool(matter or not _IN_FULL.search(entry.summary))
            found.append((_Fit(party, is_dated, is_told and not is_doubtful, is_doubtful), one))
    return sorted(found, key=lambda x: (x[0][:3], x[1].left == entry.booked, x[1].left > 0), reverse=True)


def _is_older(entry: LedgerEntry, taken: LedgerEntry) -> bool:
    """Return whether ``entry`` repays a loan of a time before ``taken``, which names no such time itself."""
    if _FORMER_YEARS.search(entry.summary):
        return taken.day.year == entry.day.year
    months = set(months_named(entry.summary, entry.day))
    is_before = bool(months) and max(months) < taken.day.replace(day=1)
    return is_before and months.isdisjoint(months_named(taken.summary, taken.day))


def _settle(entry: LedgerEntry, meant: Sequence[tuple[_Fit, Advance]], recent: Sequence[Advance]) -> None:
    """Take ``entry`` off the advances that it fits best, which become one matter, then off the next."""
    if not (meant and entry.amount):
        for _fit, advance in meant[:1]:
            advance.returns.append(entry)
        return
    (best, first), rest = meant[0], entry.amount
    tied = [one for fit, one in meant if fit[:3] == best[:3]]
    for one in tied:
        if one.together is not first.together:
            few, many = sorted((one.together, first.together), key=len)
            many += few
            for moved in few:
                moved.together = many
    in_full = _IN_FULL.search(entry.summary) if entry.amount == entry.booked else None
    if in_full:
        # Where the words leave it open, the least is written off.
        tied.sort(key=lambda one: (one.left < rest, one.left))
    doubts = dict.fromkeys(
        (*tied, *(one for one in recent if one.together is first.together)), best.is_doubtful
    )
    doubts |= {one: fit.is_doubtful or not best.is_doubtful for fit, one in meant if one not in doubts}
    for advance in (one for one in doubts if one.left > 0):
        share = min(rest, advance.left)
        advance.left, rest = advance.left - share, rest - share
        advance.returns.append(entry)
        advance.last = max(advance.last, entry.day)
        advance.doubtful += share if doubts[advance] else 0
        if in_full:
            if not (entry.row.receipts or advance.entry.row.receipts):
                advance.unproved, advance.closing = advance.left, (in_full[0], entry.row)
            elif doubts[advance] or len(tied) > 1:
                advance.doubtful += advance.left
            advance.left = Decimal(0)
        if not (rest and entry.is_income):
            return
