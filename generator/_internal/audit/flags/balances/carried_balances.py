"""The red flag on a balance that appears from nowhere, or vanishes."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from generator._internal.audit.flags.balances import balance_breaks as breaks
from generator._internal.audit.flags.flagged_rows import lasting_name, quoted
from generator._internal.audit.flags.income.linked import linked_entries
from generator._internal.audit.flags.income.missing_sums import WRITTEN_OFF
from generator._internal.audit.flags.land.rent_debts import all_debts
from generator._internal.audit.flags.payments.likeness import is_routine, total_of
from generator._internal.audit.flags.red_flag import RedFlag, title_of_rows
from generator._internal.checks.books.minutes.meetings import meetings_naming
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.books.wording import matter_of, party_of, plain
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.model.table import ZERO

_OWED_TO_US = ("应收款", "其他债权")


class BalanceNotCarried(RedFlag):
    """A debt appears with an opening balance and is repaid, or a balance is gone from the next table."""

    name = "balance-not-carried"
    kind = N_("借款和账不符")
    title = N_("余额和上一期的表接不上")
    question = N_("这笔余额是从哪里来的，或者到哪里去了？")
    rule = N_(
        "村里欠的一笔债，上一期的表里没有，却带着期初余额出现，又减少了 {least} 元以上。"
        "或者债权债务、应收款、专项资金、捐款、救灾资金、运转经费、委托经费的余额，下一期的表里没有了，"
        "此后账上写着它的对方或名称、又没有算给别的行的钱，比余额少 {least} 元以上。"
        "列为没有比对的：其余带着余额出现的行；不见了而账上有钱、账不全、以后的表里像是还有、或者会议像是核销了的；"
        "余额换了对方的；一张表里对方、事由和钱数都相同的几笔债；没有付清就不再列的工程，和上一期已经开工却没有列的工程。"
        "不再列的租金欠款，在欠租的那一条里问。下一期没有表、或者登记为本期无的，不查。"
    )
    why = N_("凭空添一笔旧债，就可以用还债的名义付钱；把一笔欠款从表里拿掉，就没有人再去收。")
    innocent = N_("清查时才发现的旧账；没有变动的行漏抄了；换了编号或名称。")
    look_at = N_("原始的借据、欠条和入账凭证，并向对方核对余额。")
    needs = (LEDGER,)
    also_reads = (*breaks.CARRIED, "receivables", "projects", "contracts", "meeting")

    least: Decimal = Decimal(100)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such balance, and notes on those that may be slips."""
        gone = [one for one in breaks.dropped(books) if one.balance >= self.least]
        # Rent that an old table shows as owed is asked about as unpaid.
        rents = {debt.row for debt, _doubt in books.once(all_debts)} if gone else set()
        spent: set[LedgerEntry] = set()
        yield from (self._of_dropped(books, one, spent) for one in gone if one.row not in rents)
        unknown = []
        for row, opening in breaks.appeared(books):
            if any(one.balance == opening and breaks.is_same_balance(one.row, row) for one in gone):
                continue
            if flag := self._of_repaid(books, row, opening):
                yield flag
            else:
                unknown.append((row, opening))
        for reason, rows in (
            (_("有的行带着期初余额，上一期的表里却没有它，不知道是从哪里来的。"), unknown),
            (_("有的债的期初余额，上一期的表里记在别的对方名下。"), breaks.handed_over(books)),
            (_("有的工程还没有付清，以后的表里没有找到它。"), breaks.dropped_projects(books)),
            (_("有的工程上一期已经开工，那一期的表里却没有找到它。"), breaks.late_projects(books)),
        ):
            yield from self.unproved(books, reason, [one for one in rows if one[1] >= self.least])
        reason = _("有几笔债的对方、事由和钱数都相同，可能是一笔债列了两次。")
        for (first, *others), amount in breaks.twin_debts(books):
            yield from self.unproved(books, reason, [(first, amount), *((row, None) for row in others)])

    def _of_repaid(self, books: Books, row: Row, opening: Decimal) -> Flag | None:
        """Return the flag on a debt of the village that appeared in ``row``, if it went down since."""
        if row.resource.item.name != "debts" or row.text("种类") in _OWED_TO_US:
            return None
        repaying = [
            one
            for one in books.rows("debts")
            if one.resource.period >= row.resource.period
            and (one.text("主体"), one.text("编号")) == (row.text("主体"), row.text("编号"))
            and one.number("本期减少")
        ]
        repaid = min(opening, sum((one.number("本期减少") or ZERO for one in repaying), ZERO))
        if repaid < self.least:
            return None
        message = _(
            "{row}带着期初余额 {opening} 元，上一期的表里没有这笔债；表里写着已经减少了 {amount} 元。"
        )
        return self.flag(
            list(dict.fromkeys((row, *repaying))),
            repaid,
            message.format(row=title_of_rows([row]), opening=money(opening), amount=money(repaid)),
            subject=f"{row.resource.stem}/{lasting_name(row)}/opening",
            is_dated=False,
        )

    def _of_dropped(self, books: Books, gone: breaks.Dropped, spent: set[LedgerEntry]) -> Flag | NotCompared:
        """Return the flag or the note on a balance that is gone; the entries taken for it are ``spent``."""
        row, balance, table = gone
        said = _("{row}还有余额 {amount} 元，「{table}」里没有找到这一行。").format(
            row=title_of_rows([row]), amount=money(balance), table=table.title
        )
        entries = [one for one in _settling(books, row) if one not in spent]
        spent.update(entries)
        if entries:
            said += _("此后账上有 {amount} 元写着它的对方或名称，可能是这笔钱：{rows}。").format(
                amount=money(total_of(entries)), rows=title_of_rows([one.row for one in entries])
            )
        missing = balance - total_of(entries)
        if (doubt := _doubt(books, gone)) or missing < self.least:
            return NotCompared(self.name, books.village.slug, said + doubt, balance, names_rows=True)
        return self.flag(
            [row, *(one.row for one in entries)],
            missing,
            said + ("" if entries else _("此后的账上，没有找到写着它的对方或名称、又没有算给别的行的钱。")),
            subject=f"{row.resource.stem}/{lasting_name(row)}/closing",
            is_likely=bool(entries),
            is_dated=False,
        )


def _name_of(row: Row) -> str:
    return party_of(row.text("对方")) or matter_of(row.role("lead"))


def _settling(books: Books, row: Row) -> list[LedgerEntry]:
    """Return the later entries that no row took, and that name the row and would lower its balance."""
    is_ours = row.resource.item.name == "receivables" or row.text("种类") in _OWED_TO_US
    name, linked = _name_of(row), books.once(linked_entries)
    key = books.cited_as.get(row.resource.item.name), row.text("编号")
    return [
        one
        for one in (books.incomes if is_ours else books.payments)
        if one.day > row.resource.period.end
        and one not in linked
        and (is_ours or not row.text("对方") or not is_routine(one))
        and (
            (name and name in plain(f"{one.summary},{one.remark},{parties_of(books, one).payee}"))
            or key in books.citations(one.summary + one.remark)
        )
    ]


def _doubt(books: Books, gone: breaks.Dropped) -> str:
    """Return why the balance may not be lost after all; "" if nothing suggests it."""
    row, item, name = gone.row, gone.row.resource.item.name, _name_of(gone.row)
    items = ("debts", "receivables") if row.text("对方") else (item,)
    kept = [
        one
        for other in items
        for one in books.rows(other)
        if one.resource.period.end > row.resource.period.end
        and (
            breaks.is_same_balance(row, one)
            or (
                breaks.has_party_of(row, one)
                and (item == "receivables" or gone.balance in (one.number("期初余额"), one.number("尚欠")))
            )
        )
    ]
    if kept:
        return _("{row}可能还是它。").format(row=title_of_rows(kept[:1]))
    for meeting in meetings_naming(books, lambda text: bool(name) and name in plain(text)):
        is_since = meeting.days[0] >= row.resource.period.start
        if is_since and any(map(WRITTEN_OFF.search, meeting.sentences)):
            words = quoted(books, meeting.text, [meeting.row, row])
            return _("{day} 的会议原话：「{words}」").format(day=meeting.days[0], words=words)
    is_known = books.covers(gone.table.period.start, min(gone.table.period.end, books.as_of))
    return "" if is_known else _("那一期的账不全。")
