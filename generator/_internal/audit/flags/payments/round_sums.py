"""The red flag on large round payments that no record accounts for."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from decimal import Decimal

from generator._internal.audit.flags.income.group_dividends import shares_named
from generator._internal.audit.flags.income.households import household_payouts
from generator._internal.audit.flags.income.linked import all_links
from generator._internal.audit.flags.meetings.uncounted_meetings import undecided
from generator._internal.audit.flags.payments.collected_money import handed_on
from generator._internal.audit.flags.payments.likeness import (
    PAY,
    is_on_a_project,
    is_running_cost,
)
from generator._internal.audit.flags.payments.receipts import has_period_receipts
from generator._internal.audit.flags.red_flag import RedFlag, title_of_rows
from generator._internal.checks.books.decisions import DecisionState, decision_of
from generator._internal.checks.books.netting import DEPOSIT
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.sameness import same_party
from generator._internal.checks.books.stated_sums import DIVIDEND, WORKS, figures_of
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.books.wording import (
    are_alike,
    plain,
)
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.system.lazy_regex import lazy_regex

_FIGURE = lazy_regex(r"\d+(?:\.\d+)?")


class RoundSum(RedFlag):
    """A large round payment that was matched with no record."""

    name = "round-sum"
    kind = N_("白条入账")
    title = N_("整千元的支出，没有对上依据")
    question = N_("这个整数是怎么算出来的？")
    rule = N_(
        "一笔不少于 {least} 元、正好是整千元的支出，没有票据，没有会议决定，不在工程项目表和债权债务表里，"
        "也没有写出数量乘单价。报酬、退还账上收过的押金不算。"
        "别的表里写着这个数的（分配方案里各组的金额、摘要写到的几个组的合计也算，一个数只抵一笔），付给施工单位、算在一项工程「已付」里的，和兑付给农户、"
        "合计不超过「分配到户」的征地款，也不算。"
        "已经作为拆开付的支出、没有会议决定的大额支出提出的，并在那一条里问。"
        "cunwu export 写出的 round_sums.sql 列出全部这样的整数，不看有没有依据。"
        "只凭字面就不查的：摘要写着工资、租金、利息、水电、保洁、清运、分期或还贷的，"
        "和摘要、备注里有两个数相乘正好是金额的。整月的票据附在一起的，算有票据。"
        "押金只按金额对，不看是谁的。上缴此前三个月内代收的同一种钱、不超过代收的数的，不算。"
    )
    why = N_("照实结算的开支很少正好是整千元；没有依据的整数，可能是先定了数再找名目。")
    innocent = N_("讲好的包干价；定额的捐助或奖励。")
    look_at = N_("协议、报价单或结算单，收款人是谁，东西或活在哪里。")
    needs = (LEDGER,)
    also_reads = ("projects", "debts", "distribution", "land_compensation", "meeting")
    reads_parties = False

    least: Decimal = Decimal(5000)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such payment."""
        for entry in books.payments:
            amount = entry.amount
            if amount < self.least or entry.paid % 1000 or _has_basis(books, entry):
                continue
            state = decision_of(books, entry.remark, entry.summary, amount, entry.day, row=entry.row).state
            if books.has_only_ledger or state is DecisionState.UNKNOWN:
                yield self.not_compared(
                    books,
                    _("没有可查的会议记录，不知道 {day} 的整数支出有没有依据。").format(day=entry.day)
                    + _("见{rows}。").format(rows=title_of_rows([entry.row])),
                    amount,
                )
            elif state not in (DecisionState.DECIDED, DecisionState.LIKELY):
                aside = undecided(books, entry.row, entry.summary, amount, entry.day)
                message = (
                    _("{day} 付了整整 {amount} 元，程序没有把它和票据、工程项目或单价对上。")
                    if aside
                    else _("{day} 付了整整 {amount} 元，程序没有把它和票据、决议、工程项目或单价对上。")
                )
                yield self.flag(
                    [entry.row], amount, message.format(day=entry.day, amount=money(entry.paid)) + aside
                )


def _returned_deposits(books: Books) -> set[LedgerEntry]:
    """Return the payments that hand back a deposit of that amount, each deposit once."""
    held: Counter[Decimal] = Counter()
    found = set()
    for entry in books.net_entries:
        if DEPOSIT.search(entry.summary) and entry.is_income:
            held[entry.amount] += 1
        elif held[entry.amount] and DEPOSIT.search(entry.summary) and "退" in entry.summary:
            held[entry.amount] -= 1
            found.add(entry)
    return found


def _stated_payments(books: Books) -> set[LedgerEntry]:
    """Return the payments that are exactly a sum which a record states, or pieces of it, each piece once."""
    found = set()
    for link in books.once(all_links):
        stated, pieces = link.stated, Counter(figures_of(link.stated))
        for entry in link.entries:
            is_piece = pieces[entry.amount] > 0 and stated.kind.words.search(entry.summary)
            if is_piece or (entry.amount == stated.amount and not link.is_weak):
                pieces[entry.amount] -= 1
                found.add(entry)
            elif stated.kind is DIVIDEND:
                shares = Counter(shares_named(books, link, entry))
                if sum(shares.elements()) == entry.amount and all(pieces[s] >= shares[s] for s in shares):
                    pieces.subtract(shares)
                    found.add(entry)
    return found


def _instalments(books: Books) -> set[LedgerEntry]:
    """Return the payments to a project's builder that are counted in what the project was paid."""
    return {
        entry
        for link in books.once(all_links)
        if link.stated.kind is WORKS
        for entry in link.entries
        if same_party(link.stated.party, parties_of(books, entry).payee)
    }


def _has_basis(books: Books, entry: LedgerEntry) -> bool:
    if (
        entry.category in PAY
        or is_running_cost(entry)
        or entry.row.receipts
        or has_period_receipts(books, entry)
    ):
        return True
    if DEPOSIT.search(entry.summary) and entry in books.once(_returned_deposits):
        return True
    figures = [Decimal(figure) for figure in _FIGURE.findall(plain(f"{entry.summary}/{entry.remark}"))]
    return (
        any(
            a * b in (entry.amount, entry.paid)
            for at, a in enumerate(figures)
            for b in figures[:at]
            if 1 not in (a, b)
        )
        or is_on_a_project(books, entry, entry.amount)
        or entry in books.once(_instalments)
        or entry in books.once(household_payouts)
        or entry in books.once(handed_on)
        or entry in books.once(_stated_payments)
        or any(
            (row.number("本期减少") or 0) >= entry.amount
            and are_alike(row.text("对方") + row.text("事由"), entry.summary)
            for row in books.rows("debts")
        )
    )
