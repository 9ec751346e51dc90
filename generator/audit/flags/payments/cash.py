"""The red flag for more cash in hand than the limit allows."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, timedelta
from decimal import Decimal
from itertools import groupby, pairwise
from operator import itemgetter

from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.core.language import N_, _
from generator.core.values.book_kinds import AccountKind, account_kind
from generator.core.values.flag import Flag
from generator.subjects.finance.rows import Row


class CashAboveLimit(RedFlag):
    """More cash in the books than the limit, for longer than a payout takes."""

    name = "cash-above-limit"
    kind = N_("IOUs in place of cash")
    title = N_("The cash balance exceeds the limit")
    question = N_("Is this cash still in the safe?")
    rule = N_(
        "An entity's cash exceeds ¥{cash_limit:,} and is not paid out "
        "or banked within {days} working days. The flag's amount is the highest balance."
    )
    example = N_(
        "¥12,000 in cash is received on 3 March and paid out on the 27th. From 3 March 2026, "
        "the cash balance exceeded the default limit of ¥5,000.00, reaching ¥12,100.00."
    )
    why = N_(
        "When a large cash balance sits unused in the books, "
        "the safe may hold only IOUs while someone uses the money."
    )
    innocent = N_("Cash was drawn for a payout that was then put off.")
    look_at = N_("Count the cash unannounced, and compare it with the balance.")
    needs = (LEDGER,)
    reads_parties = False

    cash_limit: Decimal = Decimal(5000)
    days: int = 3

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield a flag for each stretch of days above the limit, on the row with which it begins."""
        for booked in _cash_balances(books).values():
            # A dip below the limit within a day does not restart the count of days.
            at_night = {day: balance for day, balance, _row in booked}
            balances = [
                (day, balance, row)
                for day, balance, row in booked
                if not balance <= self.cash_limit < at_night[day]
            ]
            next_index = 0
            for is_above, run in groupby(balances, key=lambda balance: balance[1] > self.cash_limit):
                stretch = list(run)
                next_index += len(stretch)
                start, _balance, first = stretch[0]
                end = balances[next_index][0] if next_index < len(balances) else books.as_of
                allowed = books.config.workdays.after(start, self.days) or start + timedelta(self.days + 2)
                if is_above and end > allowed and books.covers(start, allowed):
                    _day, peak, highest = max(stretch, key=itemgetter(1))
                    sentence = _(
                        "From {day} the cash in the books exceeds ¥{line} ({whose}), reaching ¥{amount}."
                    ).format(
                        day=start,
                        line=money(self.cash_limit),
                        whose=self.whose("cash_limit", books.config),
                        amount=money(peak),
                    )
                    rises = (now[2] for before, now in pairwise(stretch) if now[1] > before[1])
                    yield self.flag(list(dict.fromkeys((first, highest, *rises))), peak, sentence)


def _cash_balances(books: Books) -> dict[str, list[tuple[date, Decimal, Row]]]:
    """Return day, balance and row of each entity's cash account, by day."""
    by_entity: dict[str, list[tuple[date, Decimal, Row]]] = {}
    for resource in books.resources(LEDGER):
        table = resource.table
        accounts, entities, days, balances = (
            table.values.get(table.schema.name_of(role) or "", [None] * len(table))
            for role in ("account", "entity", "date", "balance")
        )
        for index, account in enumerate(accounts):
            if account_kind(account or "") is AccountKind.CASH and balances[index] is not None:
                row_balance = (
                    days[index] or resource.period.end,
                    balances[index],
                    Row(resource, table, index),
                )
                by_entity.setdefault(entities[index] or "", []).append(row_balance)
    return {entity: sorted(rows, key=itemgetter(0)) for entity, rows in by_entity.items()}
