"""Finds the rent that the tables show as owed, and when it was due.

The columns used are 年租金 (yearly rent), 本年应收 (due this year), 已收 (received), 欠收 and 尚欠 (still
owed), 约定付款日 and 约定日 (due date), and 对方 (debtor). See ``leases`` for the others.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from generator.audit.flags.flagged_rows import lasting_name
from generator.check.cross_checks.booked_sums import booked_sums
from generator.check.cross_checks.links import links_of
from generator.check.cross_checks.meetings import meetings_of
from generator.check.cross_checks.newest_rows import current_rows
from generator.check.cross_checks.table_sums import (
    drawn_up,
)
from generator.check.cross_checks.things import CitedThing, things_of
from generator.check.cross_checks.village_books import Books
from generator.check.phrases.wording import party_of
from generator.core.values.nature import Nature
from generator.core.values.table import ZERO
from generator.subjects.finance.rows import LedgerEntry, Row

_RENT_WORDS = ("租", "承包", "流转", "占用费")


class OwedRent(NamedTuple):
    """The ``amount`` that ``rows`` show as owed on ``things``; ``is_dated`` if a due date is stated."""

    rows: list[Row]
    things: list[CitedThing]
    amount: Decimal
    due: date
    is_dated: bool

    @property
    def subject(self) -> str:
        """Return the subject of its flag. A contract has one for each year, and a receivable only one."""
        row = self.rows[0]
        if self.things[0].item == "contracts":
            return f"{lasting_name(row)}/{row.resource.period.text}"
        return lasting_name(row)


def owed_rents(books: Books) -> Sequence[OwedRent]:
    """Return each debt once, oldest first; ask through ``books.once``."""
    receivables = [booked_sum.stated for booked_sum in booked_sums(books, "receivables")]
    # The last year in which the table of receivables has a debt of a contract, or of a tenant.
    carried: dict[object, date] = {}
    for receivable in sorted(receivables, key=lambda receivable: receivable.end):
        debtors = receivable.things[1:] or [party_of(receivable.row.text("对方"))]
        carried |= dict.fromkeys(debtors, receivable.end)
    debts: list[OwedRent] = []
    same: dict[object, OwedRent] = {}
    for thing in things_of(books).of_item("contracts"):
        keys = thing, party_of(thing.party)
        for index, row in enumerate(thing.rows):
            owed = (row.number("欠收") or ZERO) - sum(map(_beyond_rent, thing.rows[index + 1 :]))
            if owed > 0 and all(carried.get(key, date.min) <= row.resource.period.end for key in keys):
                debts.append(_owed(row, [thing], owed, "约定付款日"))
                same |= {(key, owed, row.resource.period.end): debts[-1] for key in keys}
    current = {row.place for row in current_rows(books, "receivables")}
    for receivable in receivables:
        row = receivable.row
        if row.place not in current:
            continue
        owed = row.number("尚欠") or ZERO
        # The receivable's contract if it cites one, and otherwise its debtor.
        debtor = (*receivable.things, party_of(row.text("对方")))[1]
        if twin := same.get((debtor, owed, receivable.end)):
            twin.rows.append(row)
            twin.things.append(receivable.things[0])
        elif owed > 0:
            is_rent = row.text("合同号") or any(word in row.role("lead") for word in _RENT_WORDS)
            if is_rent:
                debts.append(_owed(row, list(receivable.things), owed, "约定日"))
    return sorted(debts, key=lambda owed_rent: owed_rent.due)


def _owed(row: Row, things: list[CitedThing], amount: Decimal, column: str) -> OwedRent:
    due = row.day(column) or min(row.resource.period.end, row.day("到期日") or date.max)
    return OwedRent([row], things, amount, due, row.day(column) is not None)


def _beyond_rent(row: Row) -> Decimal:
    """Return how much a year's amount due or received exceeds its rent; the excess pays off arrears."""
    most = max(row.number("本年应收") or ZERO, row.number("已收") or ZERO)
    return max(ZERO, most - (row.number("年租金") or row.number("本年应收") or most))


def paid_since(books: Books, debt: OwedRent) -> Iterator[tuple[LedgerEntry, Decimal]]:
    """Yield the payments of a debt since its table, each without the part that a table already counts."""
    links = links_of(books)
    since = drawn_up(books, debt.rows[0])
    counted = books.once(_counted)
    for entry in dict.fromkeys(entry for thing in debt.things for entry in links.entries_of(thing)):
        link = links[entry]
        is_later_rent = link.period is not None and link.period.start > debt.rows[0].resource.period.end
        if (
            entry.is_income
            and entry.day > since
            and link.nature in (None, Nature.RECOVERED)
            and not is_later_rent
        ):
            yield entry, max(ZERO, entry.amount - counted[entry])


def _counted(books: Books) -> defaultdict[LedgerEntry, Decimal]:
    counted: defaultdict[LedgerEntry, Decimal] = defaultdict(Decimal)
    for booked_sum in booked_sums(books, "contracts"):
        for entry, share in (booked_sum.linked | booked_sum.guessed).items():
            counted[entry] += share
    return counted


def unasked_rents(books: Books) -> Iterator[tuple[Row, Decimal]]:
    """Yield the rows of past years whose amount due is below the yearly rent, with the difference."""
    for thing in things_of(books).of_item("contracts"):
        spare = meetings_of(books).decided(thing).waived + sum(map(_beyond_rent, thing.rows))
        for row in thing.rows:
            period = row.resource.period
            rent = row.number("年租金")
            asked = row.number("本年应收")
            start = row.day("开始日") or row.day("签订日") or date.min
            end = row.day("到期日") or date.max
            is_whole = start <= period.start and period.end <= min(end, drawn_up(books, row))
            if rent and asked is not None and is_whole and row.text("状态") != "已终止":
                less = max(ZERO, rent - max(asked, row.number("已收") or ZERO))
                if less > spare:
                    yield row, less - spare
                spare = max(ZERO, spare - less)
