"""Finds the contracts whose 本年应收 is less than a year's rent, so that nothing shows as owed."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, timedelta
from decimal import Decimal

from generator._internal.audit.flags.flagged_rows import lasting_name
from generator._internal.audit.flags.land.leases import lease_of
from generator._internal.audit.flags.land.rent_parts import as_sum, clauses_with_rates, is_unread_part
from generator._internal.audit.flags.red_flag import RedFlag
from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.newest_rows import lasting_key
from generator._internal.checks.books.phrases.written_sums import sums_in
from generator._internal.checks.books.resolutions import Passage, covered, resolved_on
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import names_matter
from generator._internal.checks.calendar.dates import reporting_day
from generator._internal.checks.figures import money
from generator._internal.messages import _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.model.table import ZERO

_LET_OFF = affirmed("减免|减[收租半]|免[交收租除]|缓[交缴收]|抵[扣顶]")
_NEW_TERMS = affirmed("调整|下调|降|[减改][为到至]|一次性|预[收交缴]|分期")
_AHEAD = affirmed("一次性|预[收交缴]")
_LEAST = Decimal(100)
# The days that a contract may lack of a year and be asked about, and the fewest for which it is listed.
_NEARLY_ALL, _FEWEST_DAYS = 31, 92


def lowered_rents(red_flag: RedFlag, books: Books) -> Iterator[Flag | NotCompared]:
    """Yield a flag for each such row with no reason on record, and a note on those that may have one."""
    ahead: dict[str, Decimal] = {}
    doubtful: list[tuple[Row, Decimal]] = []
    for row in books.rows("contracts"):
        rent, due, key = lease_of(row).rent, row.number("本年应收"), lasting_key(row)
        if not rent or due is None:
            continue
        period, days = row.resource.period, _days_run(row)
        year = (period.end - period.start).days + 1
        own = rent if days == year else round(rent * days / year, 2)
        gap, paid = own - max(due, row.number("已收") or ZERO), ahead.get(key, ZERO)
        ahead[key] = max(ZERO, paid + (row.number("已收") or ZERO) - rent)
        if (gap := gap - paid) < _LEAST or days < _FEWEST_DAYS:
            continue
        since = period.start - timedelta(366)
        passages = resolved_on(books, row, gap, _LET_OFF, since)
        allowed = covered([read for one in passages if (read := _with_sum(one, row, rent))], gap, {})
        if (gap := gap - allowed) < _LEAST:
            continue
        # A first or last year's rent may fall due in the year after or before.
        is_due = period.start <= (row.day("约定付款日") or date.min) <= period.end
        is_plain = days == year or (is_due and year - days <= _NEARLY_ALL)
        if not is_plain or _may_have_reason(books, row, due / rent, since):
            doubtful.append((row, gap))
            continue
        message = (
            _("「{name}」的合同全年有效，一年租金 {rent} 元，")
            if days == year
            else _("「{name}」的合同这一年有效 {days} 天，按天数折算租金 {rent} 元，")
        ) + (
            _("{table}的「本年应收」只有 {due} 元；其中相差的 {gap} 元，从会议的原话里算不出也在减免之内。")
            if passages
            else _(
                "{table}的「本年应收」只有 {due} 元；"
                "其中相差的 {gap} 元，没有找到减免它的会议或预收的记录，备注也没有写原因。"
            )
        )
        message = message.format(
            name=row.text("标的"),
            days=days,
            rent=money(own),
            table=row.resource.title,
            due=money(due),
            gap=money(gap),
        )
        yield red_flag.flag(
            [row],
            gap,
            message,
            day=reporting_day(row.resource, books.as_of),
            subject=f"{lasting_name(row)}/{period.text}/本年应收",
            is_likely=True,
            is_dated=False,
        )
    reason = _("有的合同「本年应收」少于一年的租金，可能是分期、预收或减免，从记录里无法核对。")
    yield from red_flag.unproved(books, reason, doubtful)


def _with_sum(passage: Passage, row: Row, rent: Decimal) -> Passage | None:
    """Return ``passage`` with the sum of the part that it lets off; None if that cannot be computed."""
    if sums_in(passage.words, with_rates=False):
        return passage
    clauses = list(filter(_LET_OFF.search, clauses_with_rates(passage.words)))
    if words := "。".join(filter(None, (as_sum(row, rent, one) for one in clauses))):
        return passage._replace(words=words)
    return None if any(map(is_unread_part, clauses)) else passage


def _days_run(row: Row) -> int:
    """Return on how many days of its table's year a contract runs; none if the table is not a year's."""
    period, start = row.resource.period, row.day("开始日") or row.day("签订日") or date.min
    days = (min(period.end, row.day("到期日") or date.max) - max(period.start, start)).days + 1
    return max(days, 0) if period.kind == "year" else 0


def _may_have_reason(books: Books, row: Row, share: Decimal, since: date) -> bool:
    """Return whether words, or the time of year, may explain why only ``share`` of the rent is due."""
    shown, name = reporting_day(row.resource, books.as_of), row.text("标的")
    is_so_far = shown < row.resource.period.end and (
        12 * share >= shown.month - 1 or (row.day("约定付款日") or date.min) >= shown
    )
    return bool(
        row.text("备注")
        or row.text("状态") == "已终止"
        or is_so_far
        or resolved_on(books, row, None, _NEW_TERMS, since)
        or any(one.period.end >= since for one in books.unusable("meeting"))
        or any(_AHEAD.search(one.summary) and names_matter(one.summary, name) for one in books.incomes)
    )
