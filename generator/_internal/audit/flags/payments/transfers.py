"""The red flag for money that is booked as moved between accounts, and so is seen by no other rule."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from decimal import Decimal
from itertools import groupby

from generator._internal.audit.flags.like_entries import Sought, said_of_like_entries
from generator._internal.audit.flags.red_flag import RedFlag
from generator._internal.checks.books.named_party import is_go_between
from generator._internal.checks.books.other_money import FIXED_DEPOSIT
from generator._internal.checks.books.parties import is_ours, parties_of
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.model.table import ZERO
from generator._internal.system.lazy_regex import lazy_regex

_SHORT_BANK = lazy_regex("(?:联社|农商|农信|邮储|[支分农工建中]行)$")
_Run = Sequence[LedgerEntry]


class TransferUnmatched(RedFlag):
    """A transfer left one account and reached none, or the other way round."""

    name = "transfer-unmatched"
    kind = N_("挪用")
    title = N_("内部转账只有一头")
    question = N_("这些钱转到了哪个账户，或者是从哪个账户来的？")
    rule = N_(
        "记作内部转账的钱，前后 {days} 天里别的账户没有同样多的钱转入或转出；"
        "同一个账户的，要在同一天或者是冲销。"
        "一年算一条，金额是多转出的和多转入的之中较大的一个。"
        "摘要写着定期存款、对方又没有写别人的，和那几天的账不在这里的，列为没有比对。"
        "两头对得上的内部转账，不看摘要和对方。"
        "转出以后的收入、转入以前的支出，金额或对方相同的，不算另一头，在疑点里列出。"
    )
    why = N_("内部转账不算收入和支出，查收支的规则都不看它。把付给别人的钱记成转账，就绕过了这些规则。")
    innocent = N_("钱转到了没有公开的账户（现金账、乡镇代管的账户）；类别填错了；另一头漏记或晚记。")
    look_at = N_("看银行的转账回单，和收款的那个账户的对账单。")
    needs = (LEDGER,)

    days: int = 7

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each year with such transfers; the largest comes first."""
        near = timedelta(self.days)
        single = _without_pairs(books.transfers, near)
        deposits = dict.fromkeys(entry for entry in single if _is_deposit(books, entry))
        runs = _runs([entry for entry in single if entry not in deposits], near)
        asked, unknown = list[_Run](), list[LedgerEntry]()
        for run in (run for run in runs if not _cancels(run)):
            # The other half comes after money that left, and before money that arrived.
            before, after = (near, timedelta()) if _inflow(run) > 0 else (timedelta(), near)
            if books.covers(run[0].day - before, run[0].day + after):
                asked.append(run)
            else:
                unknown += run
        for year, own in groupby(asked, key=lambda run: run[0].day.year):
            yield self._of_year(books, year, list(own))
        for reason, entries in (
            (_("有的内部转账写着定期存款，账里没有这个账户，要看存单。"), deposits),
            (_("有的内部转账只有一头，前后几天的账不在这里，不知道有没有另一头。"), unknown),
        ):
            yield from self.unproved(books, reason, [(one.row, abs(one.amount)) for one in entries])

    def _of_year(self, books: Books, year: int, runs: Sequence[_Run]) -> Flag:
        # A run that adds up to nothing left an account, and came back to it on a later day.
        nets = [net for run in runs for net in ([_inflow(run)] if _inflow(run) else _each(run))]
        left, came = -sum((net for net in nets if net < 0), ZERO), sum((net for net in nets if net > 0), ZERO)
        entries = sorted((one for run in runs for one in run), key=lambda one: -abs(one.amount))
        message = _("{year} 年有 {count} 笔内部转账，前后 {days} 天里和别的账户对不上。").format(
            year=year, count=len(entries), days=self.days
        )
        message += _("转出的有 {amount} 元找不到转入。").format(amount=money(left)) if left else ""
        message += _("转入的有 {amount} 元找不到转出。").format(amount=money(came)) if came else ""
        message += said_of_like_entries(books, (_other_half(books, one) for one in entries), ())
        return self.flag([one.row for one in entries], max(left, came), message, subject=str(year))


def _other_half(books: Books, entry: LedgerEntry) -> Sought:
    """Return where the other half may stand under another category: after money left, before it arrived."""
    party = parties_of(books, entry).payee
    names = [] if _is_bank_or_ours(books, party) else [party]
    if _inflow([entry]) < 0:
        return Sought(names, [abs(entry.amount)], entry.day)
    return Sought(names, [abs(entry.amount)], date.min, entry.day, is_income=False)


def _each(run: _Run) -> list[Decimal]:
    return [entry.amount if entry.is_income else -entry.amount for entry in run]


def _inflow(run: _Run) -> Decimal:
    return sum(_each(run), ZERO)


def _cancels(run: _Run) -> bool:
    """Return whether as much arrived as left, and was not merely put back on a later day."""
    accounts, days = {(one.entity, one.account) for one in run}, {one.day for one in run}
    return not _inflow(run) and (len(accounts) > 1 or len(days) == 1 or any(one.amount < 0 for one in run))


def _without_pairs(transfers: _Run, near: timedelta) -> list[LedgerEntry]:
    """Return the transfers by day, less those that one of the same amount completes or reverses."""
    waiting: dict[Decimal, list[LedgerEntry]] = {}
    paired: set[LedgerEntry] = set()
    for entry in transfers:
        others = waiting.get(-_inflow([entry]))
        if others and _are_pair(others[-1], entry, near):
            paired |= {others.pop(), entry}
        else:
            waiting.setdefault(_inflow([entry]), []).append(entry)
    return [entry for entry in transfers if entry not in paired]


def _are_pair(first: LedgerEntry, second: LedgerEntry, near: timedelta) -> bool:
    if (first.entity, first.account) != (second.entity, second.account):
        return second.day - first.day <= near
    # A deposit that is due does not say where other money of that day went.
    is_alike = bool(FIXED_DEPOSIT.search(first.summary)) == bool(FIXED_DEPOSIT.search(second.summary))
    return second.amount < 0 or (first.day == second.day and is_alike)


def _runs(entries: _Run, near: timedelta) -> list[list[LedgerEntry]]:
    """Return the entries in runs that each lie within ``near``, and end as soon as they cancel."""
    runs: list[list[LedgerEntry]] = []
    net = ZERO
    for entry in entries:
        if not net or entry.day - runs[-1][0].day > near:
            runs.append([])
            net = ZERO
        runs[-1].append(entry)
        net += _inflow([entry])
    return runs


def _is_deposit(books: Books, entry: LedgerEntry) -> bool:
    if not FIXED_DEPOSIT.search(entry.summary):
        return False
    party = parties_of(books, entry).payee
    return not party or _is_bank_or_ours(books, party)


def _is_bank_or_ours(books: Books, party: str) -> bool:
    return is_go_between(party) or bool(_SHORT_BANK.search(party)) or is_ours(books, party)
