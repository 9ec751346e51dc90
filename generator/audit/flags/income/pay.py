"""The red flag on officers' and helpers' pay beyond the pay table."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import timedelta
from decimal import Decimal

from generator.audit.flags.likeness import PAY, total_of
from generator.audit.flags.red_flag import RedFlag, title_of_rows
from generator.check.cross_checks.links import links_of, says
from generator.check.cross_checks.village_books import LEDGER, Books, months_between
from generator.check.figures import money
from generator.core.language import N_, _
from generator.core.values.flag import Flag, NotCompared
from generator.core.values.period import Period
from generator.core.values.table import ZERO
from generator.subjects.finance.rows import LedgerEntry, Row


class PayAboveTable(RedFlag):
    """The ledger paid officers and helpers more than the pay table discloses."""

    name = "pay-above-table"
    kind = N_("Improper allowances")
    title = N_("The ledger shows more pay and allowances than the pay table does")
    question = N_("Who received the extra pay or allowance, and on what basis?")
    rule = N_(
        "The officials' pay and allowances in the ledger "
        "for a period exceed the pay table's total by ¥{least:,} or more. "
        "Entries in other categories are included if their description mentions officials' pay "
        "or allowances. An entry that states which period it covers is counted in that period. "
        "Underpayments in the period of payment and the adjacent periods are offset against the excess."
    )
    example = N_(
        "The pay table shows ¥1,000.00 for patrols. The ledger shows another ¥900.00 "
        "for duty shifts, which is not in the tables for the adjacent periods either."
    )
    why = N_("A pay table that shows only the standard rates can hide extra payments in the ledger.")
    innocent = N_(
        "The work was done but left out of the table; pay for another quarter was paid late or in advance."
    )
    look_at = N_("Work records, signed lists and the basis of the payments.")
    needs = (LEDGER, "cadre_pay")
    reads_parties = False

    least: Decimal = Decimal(100)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each period in which more was paid."""
        tables: dict[Period, list[Row]] = {}
        for row in books.rows("cadre_pay"):
            tables.setdefault(row.resource.period, []).append(row)
        for resource in books.unusable("cadre_pay"):
            tables.pop(resource.period, None)
        kind = books.resources("cadre_pay")[0].period.kind
        places = {
            entry: _periods(books, entry, kind) for entry in books.ledger.payments if _is_pay(books, entry)
        }
        paid = {
            period: [entry for entry, pay_periods in places.items() if pay_periods[0] == period]
            for period in tables
        }
        over = {period: total_of(paid[period]) - _stated(rows) for period, rows in tables.items()}
        whole = {period for period in tables if books.covers(period.start, period.end)}
        # Move an excess to another period that the entry may belong to, if that period was underpaid.
        for entry, (home, *others) in places.items():
            left = entry.amount
            for other in others:
                if other not in whole or home not in tables:
                    continue
                moved = max(ZERO, min(left, over[home], -over[other]))
                over[home] -= moved
                over[other] += moved
                left -= moved
        for period, excess in over.items():
            if excess >= self.least:
                yield self._flag(tables[period], paid[period], excess)
        away = [
            entry
            for entry, pay_periods in places.items()
            if pay_periods[0] not in tables and Period.holding(entry.day, kind) in tables
        ]
        if away:
            sentence = _("{rows} are pay for another period, which has no usable pay table; not compared.")
            title = title_of_rows([entry.row for entry in away])
            yield self.not_compared(books, sentence.format(rows=title), total_of(away))

    def _flag(self, rows: Sequence[Row], entries: Sequence[LedgerEntry], excess: Decimal) -> Flag:
        times = Counter(entry.amount for entry in entries)
        # The likeliest extra payment comes first: one that equals the excess, then the rarest amount.
        oddest = sorted(
            entries, key=lambda entry: (entry.amount != excess, times[entry.amount], -entry.amount)
        )
        sentence = _(
            "The ledger shows ¥{booked} paid for the period, but the pay table totals ¥{stated}. "
            "¥{excess} is not in the tables for the adjacent periods either."
        )
        return self.flag(
            [*(entry.row for entry in oddest), *rows],
            excess,
            sentence.format(
                booked=money(total_of(entries)), stated=money(_stated(rows)), excess=money(excess)
            ),
            subject=f"cadre_pay/{rows[0].resource.period.text}",
            is_likely=any(entry.category not in PAY for entry in entries),
        )


def _is_pay(books: Books, entry: LedgerEntry) -> bool:
    return (
        entry.category in PAY
        or (says(entry, "paid_posts") and says(entry, "allowances"))
        or links_of(books)[entry].category in PAY
    )


def _periods(books: Books, entry: LedgerEntry, kind: str) -> list[Period]:
    """Return the periods whose table may list a payment, the likeliest first."""
    booked_in = Period.holding(entry.day, kind)
    named = links_of(books)[entry].period
    day = min(max(entry.day, named.start), named.end) if named else entry.day
    months = months_between(named.start, named.end) if named else ()
    days = (
        day,
        *(month.start for month in months),
        entry.day,
        booked_in.start - timedelta(1),
        booked_in.following.start,
    )
    return list(dict.fromkeys(Period.holding(named_day, kind) for named_day in days))


def _stated(rows: Sequence[Row]) -> Decimal:
    return sum((row.number("发放金额") or ZERO for row in rows), ZERO)
