"""The red flag for monthly pay that counts more months than have passed.

The pay table's columns are 主体 (payer), 岗位 (post), 计算单位 (unit, here 月: months), 数量 (quantity) and
发放金额 (amount paid).
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from datetime import timedelta
from decimal import Decimal

from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.village_books import Books, months_between
from generator.core.language import N_, _
from generator.core.values.flag import Flag
from generator.core.values.period import Period
from generator.core.values.table import ZERO
from generator.read.formats.cells.plain_text import plain
from generator.subjects.finance.rows import Row

_NEAR = timedelta(300)


class ExtraMonthsPaid(RedFlag):
    """A post is paid for more months than its period has, and no other period was paid less."""

    name = "extra-months-paid"
    kind = N_("Improper allowances")
    title = N_("More months of pay than there are in the period")
    question = N_("Which months did the extra pay cover?")
    rule = N_(
        "A row of monthly pay covers more months per person than the period contains. Any months for "
        "which the same post was not paid, up to three quarters earlier or later, are deducted first. A post "
        "that was not in the previous period may be paid for several periods at once, and is not flagged."
    )
    example = N_(
        "The first quarter was paid in full, but each person is paid for four months in the second quarter."
    )
    why = N_(
        "If an extra month is paid to the same people at the same rate, "
        "the pay table and the ledger still agree."
    )
    innocent = N_(
        "The payment includes arrears or an advance; an official document grants a thirteenth month's pay."
    )
    look_at = N_("The payrolls of each period, and the document that sets the rate.")
    needs = ("cadre_pay",)

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield a flag for each such row."""
        posts: dict[tuple[str, str], list[Row]] = defaultdict(list)
        for row in books.rows("cadre_pay"):
            if row.text("计算单位") == "月":
                posts[row.text("主体"), plain(row.text("岗位"))].append(row)
        for rows in posts.values():
            following = {row.resource.period.following for row in rows}
            for row, extra in _extra_months(rows):
                amount = round((row.number("发放金额") or ZERO) * extra / _months(row), 2)
                if amount and row.resource.period in following:
                    sentence = _(
                        "The period has {span} months, and each person was paid for {months}."
                    ).format(span=months_in(row.resource.period), months=_months(row))
                    yield self.flag([row], amount, sentence)


def months_in(period: Period) -> int:
    """Return how many months a period has."""
    return len(list(months_between(period.start, period.end)))


def _months(row: Row) -> Decimal:
    return row.number("数量") or ZERO


def _extra_months(rows: list[Row]) -> Iterator[tuple[Row, Decimal]]:
    """Yield the rows of one post with their excess months, less the months unpaid in nearby periods."""
    unpaid = {row.resource.period: Decimal(months_in(row.resource.period)) for row in rows}
    for row in rows:
        unpaid[row.resource.period] -= _months(row)
    for row in rows:
        period = row.resource.period
        extra = _months(row) - months_in(period)
        if extra > 0:
            for other, months in unpaid.items():
                if months > 0 and abs(other.start - period.start) <= _NEAR:
                    taken = min(extra, months)
                    extra -= taken
                    unpaid[other] = months - taken
        if extra > 0:
            yield row, extra
