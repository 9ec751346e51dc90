"""The red flag for monthly pay that counts more months than have passed."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from generator._internal.audit.flags.red_flag import RedFlag, title_of_rows
from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books, months_between
from generator._internal.checks.books.wording import plain
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.model.period import Period
from generator._internal.model.table import ZERO

_OTHER_TIME = affirmed("补[发差足]|预发|提前|[去上]年|差额")
_NEAR_DAYS = 300


class ExtraMonthsPaid(RedFlag):
    """A post is paid for more months than its period has, and no other period was paid less."""

    name = "extra-months-paid"
    kind = N_("违规津补贴")
    title = N_("按月的报酬，发的月数比这一期多")
    question = N_("多出来的月数，发的是哪几个月的报酬？")
    rule = N_(
        "报酬表里按月算的一行，每人的月数多于这一期的月数；前后三个季度里同名岗位少发的月数，先从中减去。"
        "上一期没有表或者没有这个岗位的，和岗位、备注写着补发、预发的，列为没有比对。"
        "每月的标准对不对，程序不知道，要看「标准依据」写的文件。"
    )
    why = N_("人数和标准都不动，多写一个月，表和账仍然对得上。")
    innocent = N_("补发以前的，或者预发下一期的；文件规定的第十三个月报酬。")
    look_at = N_("各期的发放清单，和定标准的文件。")
    needs = ("cadre_pay",)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such row."""
        posts: dict[tuple[str, str], list[Row]] = {}
        for row in (one for one in books.rows("cadre_pay") if one.text("计算单位") == "月"):
            posts.setdefault((row.text("主体"), plain(row.text("岗位"))), []).append(row)
        unsure: list[tuple[Row, Decimal]] = []
        for rows in posts.values():
            following = {row.resource.period.following for row in rows}
            for row, extra in _extra_months(rows):
                period, months = row.resource.period, _months(row)
                if not (amount := round((row.number("发放金额") or ZERO) * extra / months, 2)):
                    continue
                if period not in following or _OTHER_TIME.search(row.text("岗位") + row.text("备注")):
                    unsure.append((row, amount))
                    continue
                message = _(
                    "{row}每人发了 {months} 个月，这一期只有 {span} 个月；"
                    "其中 {extra} 个月，在已有的前后几期里没有找到同名岗位相应少发。"
                ).format(row=title_of_rows([row]), months=months, span=_span(period), extra=extra)
                yield self.flag([row], amount, message)
        reason = _("有的报酬发的月数比这一期多，可能是补发、预发或者几期一起发，无法核对。")
        yield from self.unproved(books, reason, unsure)


def _months(row: Row) -> Decimal:
    return row.number("数量") or ZERO


def _span(period: Period) -> int:
    return len(list(months_between(period.start, period.end)))


def _extra_months(rows: list[Row]) -> Iterator[tuple[Row, Decimal]]:
    """Yield the rows of one post with the months beyond their period that no other period lacks."""
    unpaid = {row.resource.period: Decimal(_span(row.resource.period)) for row in rows}
    for row in rows:
        unpaid[row.resource.period] -= _months(row)
    for row in rows:
        period = row.resource.period
        extra = _months(row) - _span(period)
        for other in unpaid if extra > 0 else ():
            if unpaid[other] > 0 and abs((other.start - period.start).days) <= _NEAR_DAYS:
                taken = min(extra, unpaid[other])
                extra, unpaid[other] = extra - taken, unpaid[other] - taken
        if extra > 0:
            yield row, extra
