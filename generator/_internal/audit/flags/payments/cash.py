"""The red flag for more cash in hand than the limit allows."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, timedelta
from decimal import Decimal
from itertools import groupby, pairwise
from operator import itemgetter

from generator._internal.audit.flags.red_flag import RedFlag
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared

_OFTEN = 3


class CashAboveLimit(RedFlag):
    """More cash in the books than the limit, for longer than a payout takes."""

    name = "cash-above-limit"
    kind = N_("白条抵库")
    title = N_("账上的现金超过限额")
    question = N_("这些现金还在保险柜里吗？")
    rule = N_(
        "一个主体账上的现金超过 {cash_limit} 元，{days} 个工作日内没有发出去或存回银行。"
        "只看账户写着「现金」的行的结余；金额是最多时的结余。那几天的账不在这里的，列为没有比对。"
        "这几个工作日还没有过完的，先不问；没有那一年的放假安排的，按多两天的日历天数算。结余空着的行不看。"
        "取出又按时存回三次以上的，列为没有比对。"
    )
    why = N_("账上的现金多而不动，柜里放的可能是白条，钱已经被人拿去用了。")
    innocent = N_("取了现金准备发放，发放的日子推迟了。")
    look_at = N_("不打招呼，当面点一次现金，和账上的结余比。")
    needs = (LEDGER,)
    reads_parties = False

    cash_limit: Decimal = Decimal(5000)
    days: int = 3

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each stretch of days above the limit, on the row with which it begins."""
        for booked in _cash_balances(books).values():
            # A dip within a day does not start the days anew.
            at_night = {day: balance for day, balance, _row in booked}
            balances = [one for one in booked if not one[1] <= self.cash_limit < at_night[one[0]]]
            at, turns = 0, list[tuple[Row, Decimal]]()
            for is_above, run in groupby(balances, key=lambda one: one[1] > self.cash_limit):
                stretch = list(run)
                at += len(stretch)
                if not is_above:
                    continue
                start, first = stretch[0][0], stretch[0][2]
                allowed = books.config.workdays.after(start, self.days) or start + timedelta(self.days + 2)
                _day, peak, highest = max(stretch, key=itemgetter(1))
                if (balances[at][0] if at < len(balances) else books.as_of) <= allowed:
                    if (
                        at < len(balances)
                        and first.text("类别") == balances[at][2].text("类别") == "内部转账"
                    ):
                        turns.append((first, peak))
                    continue
                if not books.covers(start, allowed):
                    reason = _("账上的现金超过限额，此后几天的账不在这里，不知道有没有发出去或存回银行。")
                    yield from self.unproved(books, reason, [(first, peak)])
                    continue
                message = _("从 {day} 起账上的现金超过 {line} 元（{whose}），最多时 {amount} 元。").format(
                    day=start,
                    line=money(self.cash_limit),
                    whose=self.whose("cash_limit", books.config),
                    amount=money(peak),
                )
                if at < len(balances):
                    message += _("账上到 {day} 才降下来。").format(day=balances[at][0])
                else:
                    message += _("到已有的账的最后一笔，还没有降下来。")
                rises = (now[2] for before, now in pairwise(stretch) if now[1] > before[1])
                rows = {(row.resource.path, row.index): row for row in (first, highest, *rises)}
                yield self.flag(list(rows.values()), peak, message)
            if len(turns) >= _OFTEN:
                reason = _("超过限额的现金几次取出又存回，每一次都没有过期，看不出取来做什么。")
                most = max(turns, key=itemgetter(1))
                yield from self.unproved(
                    books, reason, [one if one is most else (one[0], None) for one in turns]
                )


def _cash_balances(books: Books) -> dict[str, list[tuple[date, Decimal, Row]]]:
    """Return day, balance and row of each entity's cash account, by day."""
    found: dict[str, list[tuple[date, Decimal, Row]]] = {}
    for resource in books.resources(LEDGER):
        table = resource.table
        accounts, entities, days, balances = (
            table.values.get(table.schema.name_of(role) or "", [None] * len(table))
            for role in ("account", "entity", "date", "balance")
        )
        for index, account in enumerate(accounts):
            if account == "现金" and balances[index] is not None:
                one = (days[index] or resource.period.end, balances[index], Row(resource, table, index))
                found.setdefault(entities[index] or "", []).append(one)
    return {entity: sorted(rows, key=itemgetter(0)) for entity, rows in found.items()}
