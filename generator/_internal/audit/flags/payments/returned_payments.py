"""The red flag for money that was out for a time, which the rules on net sums do not see."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from decimal import Decimal

from generator._internal.audit.flags.evidence.shown_payees import bank_lines
from generator._internal.audit.flags.red_flag import LARGE_EXPENSE, RedFlag
from generator._internal.checks.books.links import links_of, words_in
from generator._internal.checks.books.officers import OFFICER_ITEMS, officers_named
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.model.table import ZERO


class PaidAndReturned(RedFlag):
    """A large payment came back after a long time, or from an officer."""

    name = "paid-and-returned"
    kind = N_("挪用")
    title = N_("付出去的钱，过些日子又退了回来")
    question = N_("退回以前，这笔钱在谁手里，当初为什么要付？")
    rule = N_(
        "一笔支出，{days} 天以后退回了 {large_expense} 元以上；收款方和村干部同名的，隔天退回就算。"
        "摘要没有写退回、对账单上也没有这笔进账的，可能只是改账，只列出来。"
    )
    example = N_(
        " 2 月付「苗木款」30000 元，5 月全数退回。"
        "2026-02-10 付了 30,000.00 元，到 2026-05-10 冲销或退回了 30,000.00 元。"
    )
    why = N_("一出一进，账上正好相抵，别的规则都看不到；钱却在外面用了一段时间。")
    innocent = N_("工程或采购取消了；结算、审计以后退回多付的钱；代发没有成功。")
    look_at = N_("付款和退款的银行回单，当初的合同和审批。")
    needs = (LEDGER,)
    parties_ahead = 0
    also_reads = OFFICER_ITEMS

    large_expense: Decimal = LARGE_EXPENSE
    days: int = 30

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such payment that is no loan or deposit."""
        for entry in books.net_entries:
            if entry.is_income or not entry.row.reversals or links_of(books)[entry].nature:
                continue
            allowed = 0 if officers_named(books, parties_of(books, entry).payee, entry.day) else self.days
            back = [one for one in entry.row.reversals if (one.day - entry.day).days > allowed]
            if not back or (amount := sum((one.amount for one in back), ZERO)) < self.large_expense:
                continue
            said = _("{day} 付了 {paid} 元，到 {last} 冲销或退回了 {amount} 元。")
            said = said.format(
                day=entry.day, paid=money(entry.booked), last=back[-1].day, amount=money(amount)
            )
            # Here what came back is what counts.
            rows = [replace(entry.row, reversals=()), *(one.row for one in back)]
            has_moved = any(_has_moved(books, one.row) for one in back)
            yield self.flag(rows, amount, said, is_likely=True) if has_moved else self.gap(rows, amount, said)


def _has_moved(books: Books, row: Row) -> bool:
    return bool(words_in(row.role("lead"), "refund")) or any(
        line.amount > 0 for line in bank_lines(books, row)
    )
