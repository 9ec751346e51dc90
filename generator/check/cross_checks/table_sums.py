"""Reads the amounts in a village's tables that should also appear in its ledger, and their date ranges.

For example, a lease whose column 已收 (received) says 6,000 for 2026 gives a ``TableSum`` of 6,000, to be
found among that year's income from rent. ``booked_sums`` then looks for the entries.

Other columns are 已付 (paid), 欠收 (arrears), 约定付款日 and 约定日 (due date), 签订日 (signed on), 开始日
(start date), 开工日 and 完工日 (start and end of the works), 验收日 (accepted on), 种类 (kind), 期初余额
and 期末余额 (opening and closing balance), and 本期增加 and 本期减少 (increase and decrease).
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date, timedelta
from decimal import Decimal
from functools import partial
from typing import NamedTuple

from generator.check.cross_checks.things import CitedThing, things_of
from generator.check.cross_checks.village_books import Books
from generator.check.phrases.named_times import days_named
from generator.core.values.nature import Nature
from generator.core.values.table import ZERO
from generator.subjects.finance.citations import ITEM_OF, Ref
from generator.subjects.finance.rows import Row

_DAY = timedelta(1)
_MONTH = timedelta(31)
_YEAR = timedelta(365)
# The kinds of debt that others owe to the village: receivables and other claims.
OWED_TO_US = ("应收款", "其他债权")


class BookingKind(NamedTuple):
    """How a kind of money is booked: as income or expense, and under which ``categories`` (any, if empty).

    ``repeats`` means that another table may list the same money.
    """

    is_income: bool
    categories: tuple[str, ...] = ()
    repeats: bool = False


RENT = BookingKind(True, ("发包收入", "租赁收入"))
COLLECTED = BookingKind(True, (*RENT.categories, "经营收入", "其他收入", Nature.RECOVERED), repeats=True)
SALE = BookingKind(True, ("其他收入",))
GRANT = BookingKind(True, ("财政补助", "社会捐赠", Nature.PASSED_ON))
OTHER_GRANT = GRANT._replace(repeats=True)
GIFT = BookingKind(True, ("社会捐赠",), repeats=True)
COMPENSATION = BookingKind(True, ("其他收入", Nature.PASSED_ON))
TO_HOUSEHOLDS = BookingKind(False, ("其他支出", Nature.PASSED_ON))
WORKS = BookingKind(False, ("工程建设",))
DIVIDEND = BookingKind(False, ("分红", "其他支出"))
BORROWED = BookingKind(True, (Nature.BORROWED,))
REPAID = BookingKind(False, (Nature.REPAID,))
SETTLED = BookingKind(False, repeats=True)


@dataclass(frozen=True, slots=True, eq=False)
class TableSum:
    """An ``amount`` in yuan that a table's cell says was received or paid between ``start`` and ``end``."""

    row: Row
    column: str
    amount: Decimal
    kind: BookingKind
    # A ledger entry may be linked to any of these.
    things: tuple[CitedThing, ...]
    start: date
    end: date
    # The amount can be called missing only if the ledger is available from ``since`` to ``until``.
    since: date
    until: date
    # How much earlier than ``start`` the ledger may book the amount. It may also book it a month late.
    leeway: timedelta = _MONTH
    # The part not to expect in the ledger: it is declared off the books, or was paid before the first month.
    elsewhere: Decimal = ZERO

    def is_near(self, day: date) -> bool:
        """Return whether a ledger entry dated ``day`` is close enough in time to belong to this amount."""
        return self.start - self.leeway <= day <= self.end + _MONTH


def off_books(row: Row) -> Decimal:
    """Return the amount that a row declares as paid or held outside the village's ledger."""
    return row.number(row.table.schema.name_of("off_books")) or ZERO


def posting_days(books: Books) -> Mapping[tuple[str, str], date]:
    """Return the date on which each table was last reviewed or posted, by item and file stem."""
    lines = books.package.publications
    days = ((line.reviewed_on or line.posted_from, line.item, line.stem) for line in lines)
    return {(item, stem): day for day, item, stem in sorted(day for day in days if day[0]) if day}


def drawn_up(books: Books, row: Row) -> date:
    """Return the last date that a row can reflect. A yearly table may be prepared before its year ends."""
    posted = books.once(posting_days).get((row.resource.item.name, row.resource.stem))
    return min(row.resource.period.end, posted or books.as_of)


def _of_period(books: Books, row: Row, column: str, kind: BookingKind) -> TableSum:
    period, item = row.resource.period, row.resource.item.name
    until = period.end
    if period.kind == "year":
        drawn = drawn_up(books, row)
        last = books.last_day
        is_posted = (item, row.resource.stem) in books.once(posting_days)
        # A posted table needs the ledger up to the last month that had ended when it was drawn up.
        until = (drawn + _DAY).replace(day=1) - _DAY if is_posted else min(drawn, last)
        # The table may already include payments that fell due after the ledger's last date.
        days = filter(None, map(row.day, ("约定付款日", "约定日", "完工日", "验收日")))
        until = max([period.start, until, *(day for day in days if day <= drawn)])
    things = (things_of(books).of_row(row),) if item in ITEM_OF.values() else ()
    span = period.start, period.end, period.start, until
    return TableSum(row, column, row.number(column) or ZERO, kind, things, *span, elsewhere=off_books(row))


def _rents(books: Books) -> Iterator[TableSum]:
    for row in books.rows("contracts"):
        table_sum = _of_period(books, row, "已收", RENT)
        due = row.day("约定付款日")
        since = max(table_sum.start, row.day("签订日") or row.day("开始日") or table_sum.start)
        # Assume that fully paid rent was paid around its due date, so the ledgers of earlier months are not
        # needed.
        if due:
            is_paid = due <= table_sum.until and not row.number("欠收")
            if due < table_sum.start or is_paid:
                since = due
        yield replace(table_sum, since=since, leeway=max(2 * _MONTH, table_sum.start - since + _MONTH))


def _receivables(books: Books) -> Iterator[TableSum]:
    """Yield the amount collected on each receivable since the previous table.

    The column 已收 ("received") is cumulative, so the previous table's value is subtracted.
    """
    things = things_of(books)
    for thing in things.of_item("receivables"):
        for earlier, row in zip((None, *thing.rows), thing.rows, strict=False):
            table_sum = _of_period(books, row, "已收", COLLECTED)
            table_sum = replace(
                table_sum, things=(thing, *things.meant([Ref("合同", row.text("合同号"))], table_sum.end))
            )
            if earlier is None:
                start = min(table_sum.start, (row.day("约定日") or table_sum.start).replace(month=1, day=1))
                yield replace(table_sum, since=start, leeway=table_sum.start - start + _YEAR)
            else:
                start = earlier.resource.period.end + _DAY
                yield replace(
                    table_sum,
                    amount=table_sum.amount - (earlier.number("已收") or 0),
                    start=start,
                    since=start,
                )


def _sales(books: Books) -> Iterator[TableSum]:
    for row in _first_listed(books, "assets", ("编号", "名称", "处置收入")):
        table_sum = _of_period(books, row, "处置收入", SALE)
        since = min(days_named(row.text("处置决议"), table_sum.end), default=table_sum.start)
        yield replace(table_sum, start=min(since, table_sum.start), since=since)


def _compensation(books: Books) -> Iterator[TableSum]:
    """Yield the land compensation that the collective keeps, by row, and the households' share, by project.

    The households' share is yielded twice: as income, and as a payment.
    """
    projects: dict[tuple[str, str], list[TableSum]] = {}
    for row in _first_listed(books, "land_compensation", ("主体", "项目", "补偿种类", "收到", "集体留用")):
        table_sum = _of_period(books, row, "集体留用", COMPENSATION)
        table_sum = replace(
            table_sum,
            start=table_sum.start - 5 * _MONTH,
            since=table_sum.start - _MONTH,
            end=table_sum.end + 2 * _MONTH,
        )
        projects.setdefault((row.resource.path, row.role("lead")), []).append(table_sum)
    for project_sums in projects.values():
        # One transfer commonly pays all kinds of a project's compensation.
        things = tuple(thing for table_sum in project_sums for thing in table_sum.things)
        yield from (replace(table_sum, things=things) for table_sum in project_sums)
        shares = {
            table_sum: amount for table_sum in project_sums if (amount := table_sum.row.number("分配到户"))
        }
        if shares:
            first = next(iter(shares))
            total = sum(shares.values(), ZERO)
            passing = replace(first, column="分配到户", amount=total, things=things, elsewhere=ZERO)
            yield passing
            yield replace(passing, kind=TO_HOUSEHOLDS, until=first.end, end=max(first.end, books.last_day))


def _first_listed(books: Books, item: str, columns: tuple[str, ...]) -> Iterator[Row]:
    """Yield the rows that no earlier table has with the same cells in ``columns``."""
    seen: dict[object, str] = {}
    for row in books.rows(item):
        if seen.setdefault(tuple(map(row.text, columns)), row.resource.path) == row.resource.path:
            yield row


def _funds(item: str, column: str, kind: BookingKind, books: Books) -> Iterator[TableSum]:
    seen = set()
    for row in books.rows(item):
        # 物资 means goods. A donation is money only if its description ends in 款 or 金 ("money").
        is_goods = row.text("种类") == "物资" or (item == "donations" and row.text("款物")[-1:] not in "款金")
        # The factor converts the unit to yuan. It is 0 or None for a row that is not money.
        factor = {"元": 1, "万元": 10_000, "": 0 if is_goods else 1}.get(row.role("measure"))
        if not factor or (item == "operating_funds" and row.text("来源") in ("集体", "其他")):
            continue
        table_sum = _of_period(books, row, column, kind)
        day = row.day(row.table.schema.name_of("date"))
        table_sum = replace(table_sum, amount=table_sum.amount * factor)
        if day is None:
            yield table_sum
        elif (receipt := (row.text("编号"), day, table_sum.amount)) not in seen:
            seen.add(receipt)
            yield replace(
                table_sum, start=min(day, table_sum.start), since=day, until=min(table_sum.end, day + _MONTH)
            )


def _works(books: Books) -> Iterator[TableSum]:
    """Yield the amount paid for each project. 已付 ("paid") is cumulative, so only the newest row is used."""
    first = min((month.start for month in books.months), default=date.min)
    for thing in things_of(books).of_item("projects"):
        table_sum = _of_period(books, thing.row, "已付", WORKS)
        listed = thing.rows[0].resource.period.start
        since = thing.row.day("开工日") or thing.row.day("开标日") or listed
        before = ZERO
        for row in (row for row in thing.rows if row.resource.period.end < first):
            since = row.resource.period.end + _DAY
            before = (row.number("已付") or ZERO) - off_books(row)
        table_sum = replace(
            table_sum, start=min(since, listed), end=max(table_sum.end, books.last_day), leeway=_YEAR / 2
        )
        yield replace(table_sum, since=since, elsewhere=table_sum.elsewhere + before)


def _dividends(books: Books) -> Iterator[TableSum]:
    for row in books.rows("distribution"):
        table_sum = _of_period(books, row, "成员分配", DIVIDEND)
        passed = row.day("通过日期") or table_sum.end
        due = row.day("发放起")
        start = min(passed, table_sum.end + _DAY)
        until = due + 2 * _MONTH if due else passed + 6 * _MONTH
        table_sum = replace(
            table_sum, amount=table_sum.amount + (row.number("其他分配") or ZERO), since=passed, until=until
        )
        yield replace(table_sum, start=start, end=max(start + _YEAR - 2 * _MONTH, until))


def _debts(books: Books) -> Iterator[TableSum]:
    """Yield what was borrowed, repaid, collected and settled; where that is not stated, the net change."""
    for thing in things_of(books).of_item("debts"):
        closing = None
        for row in thing.rows:
            opening = row.number("期初余额") if row.text("期初余额") else closing
            closing = row.number("期末余额")
            more = row.number("本期增加")
            less = row.number("本期减少")
            if more is None and less is None:
                if opening is None or closing is None:
                    continue
                more = max(closing - opening, ZERO)
                less = max(opening - closing, ZERO)
            kind = COLLECTED if row.text("种类") in OWED_TO_US else SETTLED
            if row.text("种类") == "借款":
                kind = REPAID
                yield replace(_of_period(books, row, "本期增加", BORROWED), amount=more or ZERO)
            yield replace(_of_period(books, row, "本期减少", kind), amount=less or ZERO)


READERS: Mapping[str, Callable[[Books], Iterator[TableSum]]] = {
    "contracts": _rents,
    "projects": _works,
    "land_compensation": _compensation,
    "assets": _sales,
    "special_funds": partial(_funds, "special_funds", "收到", GRANT),
    "donations": partial(_funds, "donations", "收到", GIFT),
    "distribution": _dividends,
    "relief_funds": partial(_funds, "relief_funds", "接收", OTHER_GRANT),
    "operating_funds": partial(_funds, "operating_funds", "实际到账", OTHER_GRANT),
    "assist_government": partial(_funds, "assist_government", "到账", OTHER_GRANT),
    "receivables": _receivables,
    "debts": _debts,
}
