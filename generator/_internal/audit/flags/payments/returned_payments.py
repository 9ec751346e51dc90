"""The red flag for money that was out for a time, which the rules on net sums do not see."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from decimal import Decimal

from generator._internal.audit.flags.evidence.shown_payees import bank_lines, shown_payees
from generator._internal.audit.flags.officers.mentions import Mention, mention_in
from generator._internal.audit.flags.payments.likeness import NEIGHBOURS, same_payee
from generator._internal.audit.flags.red_flag import LARGE_EXPENSE, RedFlag, title_of_rows
from generator._internal.checks.books.netting import LENT, REFUND
from generator._internal.checks.books.officers import OFFICER_ITEMS
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.rows import LedgerEntry, Reversal, Row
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
        "要摘要写着退回，或者对账单上有这笔进账；只写着冲销的，可能只是改账。"
        "其余不在当天冲销或退回、不少于 {least} 元的支出和收入，列为没有比对。冲销后又重记的不算。"
        "没有认出是退款、只是同一个对方后来交来同样多的钱的，也列为没有比对。"
    )
    why = N_("一出一进，账上正好相抵，别的规则都看不到；钱却在外面用了一段时间。")
    innocent = N_("工程或采购取消了；结算、审计以后退回多付的钱；代发没有成功。")
    look_at = N_("付款和退款的银行回单，当初的合同和审批。")
    needs = (LEDGER,)
    also_reads = OFFICER_ITEMS
    parties_ahead = 0

    large_expense: Decimal = LARGE_EXPENSE
    least: Decimal = Decimal(1000)
    days: int = 30

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such payment, and notes on what else was taken back."""
        paid: list[tuple[Row, Decimal]] = []
        received: list[tuple[Row, Decimal]] = []
        rebooked = {one.reversal for entry in books.net_entries for one in entry.row.rebookings}
        for entry in (one for one in books.net_entries if one.row.reversals):
            back = [
                x for x in entry.row.reversals if x.amount and x.day > entry.day and x.row not in rebooked
            ]
            if not entry.is_income and (flag := self._flag_on(books, entry, back)):
                yield flag
            elif (amount := _total(back)) >= self.least:
                (received if entry.is_income else paid).append((entry.row, amount))
        reason = _("有的支出后来冲销或退回了，别的规则只看剩下的数；这期间钱在哪里，没有比对。")
        yield from self.unproved(books, reason, paid)
        reason = _("有的收入后来冲销或退还了，别的规则只看剩下的数；该不该冲、退给了谁，没有比对。")
        yield from self.unproved(books, reason, received)
        reason = _("有的支出，同一个对方后来交来了同样多的钱；看不出是不是退回的，没有减去。")
        yield from self.unproved(books, reason, list(self._equal_incomes(books)))

    def _equal_incomes(self, books: Books) -> Iterator[tuple[Row, Decimal | None]]:
        """Yield each payment whose payee later paid in as much, and that income; a loan is no such case."""
        earlier: dict[Decimal, list[LedgerEntry]] = {}
        for entry in books.net_entries if books.package.parties else ():
            if entry.amount < self.least or entry in books.netted_refunds or LENT.search(entry.summary):
                continue
            equal = earlier.setdefault(entry.amount, [])
            if not entry.is_income:
                equal.append(entry)
            elif own := [one for one in equal[-NEIGHBOURS:] if same_payee(books, one, entry)]:
                equal.remove(own[-1])
                yield from ((own[-1].row, entry.amount), (entry.row, None))

    def _flag_on(self, books: Books, entry: LedgerEntry, back: list[Reversal]) -> Flag | None:
        mention = _officer_paid(books, entry)
        held = [x for x in back if (mention or (x.day - entry.day).days > self.days) and _has_moved(books, x)]
        if not held or (amount := _total(held)) < self.large_expense:
            return None
        message = _(
            "{day} 付了 {paid} 元，{rows}像是退回了其中的 {amount} 元，最晚的隔了 {days} 天"
            "（{line} 元以上才问，{whose}）。"
        ).format(
            day=entry.day,
            paid=money(entry.booked),
            rows=title_of_rows([one.row for one in held]),
            amount=money(amount),
            days=(max(one.day for one in held) - entry.day).days,
            line=money(self.large_expense),
            whose=self.whose("large_expense", books.config),
        )
        message += mention.said_of(_("摘要、记下的对方、发票或对账单上的收款方")) if mention else ""
        # Here what came back is what counts.
        rows = [replace(entry.row, reversals=()), *(one.row for one in held)]
        return self.flag(rows, amount, message, is_likely=True)


def _total(reversals: list[Reversal]) -> Decimal:
    return sum((one.amount for one in reversals), ZERO)


def _has_moved(books: Books, reversal: Reversal) -> bool:
    """Return whether money came in, and not only an entry was put right."""
    is_said = reversal.is_refund or REFUND.search(reversal.row.role("lead"))
    return bool(is_said) or any(line.amount > 0 for line in bank_lines(books, reversal.row))


def _officer_paid(books: Books, entry: LedgerEntry) -> Mention | None:
    if books.config.settings.private_content is None:
        return None
    shown = (one.name for one in books.once(shown_payees).get(entry, ()))
    mention = mention_in(books, "，".join((entry.summary, parties_of(books, entry).payee, *shown)), entry.day)
    return mention if mention and mention.officer else None
