"""Holds a project's price against the sum that its meeting allowed, before the ledger shows the money."""

from __future__ import annotations

from collections.abc import Iterator

from generator._internal.checks.books.decisions import OVERRUN, decision_of
from generator._internal.checks.books.newest_rows import newest_rows
from generator._internal.checks.books.readings import Reading, take_readings
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.figures import money
from generator._internal.messages import _
from generator._internal.model.table import ZERO


def prices_beyond_meetings(books: Books) -> Iterator[Reading]:
    """Yield the minutes for each project whose price, and not yet its 已付, is a tenth above their sum."""
    for row in newest_rows(books, "projects"):
        price = max(row.number("合同价") or ZERO, row.number("结算价") or ZERO)
        if not (price and row.text("决议")):
            continue
        day = row.day("开工日") or row.day("开标日") or row.resource.period.end
        limit = decision_of(books, row.text("决议"), row.text("项目"), price, day, row=row).limit
        readings = take_readings(books)
        if limit and (row.number("已付") or ZERO) <= limit * OVERRUN < price:
            said = _("这项工程的合同价或结算价是 {amount} 元，比会议的钱数多一成以上，多出的还没有付。")
            yield from (one._replace(aside=said.format(amount=money(price))) for one in readings)
