"""Reads from a village's tables the sums that its ledger should show, and when."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal
from itertools import groupby

from generator._internal.checks.books.minutes.meetings import Meeting, days_named
from generator._internal.checks.books.negation import Affirmed, accomplished, affirmed
from generator._internal.checks.books.phrases.dividend_words import DIVIDEND_WORDS
from generator._internal.checks.books.phrases.own_sums import clauses_of
from generator._internal.checks.books.phrases.written_sums import sums_in
from generator._internal.checks.books.resolutions import Passage, own_words, passages_on
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import WHEN, are_alike, party_of, share_named
from generator._internal.model.resource import Resource
from generator._internal.system.lazy_regex import lazy_regex

ZERO = Decimal(0)
_DAY, _MONTH, _YEAR = timedelta(1), timedelta(31), timedelta(365)
PAID_ELSEWHERE = accomplished(
    r"直接?(?:[支拨]?付|拨|转|发|打)|(?<!出纳|会计|个人)代[管付]|专户|报账制"
    r"|[不未没]有?(?:[进入](?!账)|经过?|走)[^，,；;。]*账"
)
_BOOKED_EARLIER = accomplished(
    rf"预[收交缴付]|一次性?[交付缴收]|提前|期初|[上去]年{WHEN}[^，；]{{0,6}}[收交缴入]"
)
_OUTSIDE_MONEY = affirmed(r"补助|奖补|财政|上级|专项|衔接|[县镇乡市省局]|捐")
_CASH_GIFT = lazy_regex(r"[^及和与、，]*(?:款|(?<!五)金)[\d.,万元 ]*(?:[（(].*)?")
_NOTES = ("备注", "说明", "用在哪里", "用途", "完成情况", "催收情况")


@dataclass(frozen=True, slots=True, eq=False)
class Kind:
    """How the ledger books a kind of money: in one of ``categories``, or with one of ``words``."""

    categories: tuple[str, ...]
    words: re.Pattern[str]


RENT = Kind(("发包收入", "租赁收入"), lazy_regex("承包|租|流转"))
RECEIVABLE = Kind(("发包收入", "租赁收入", "经营收入", "其他收入"), lazy_regex("欠|收回|[补还][交缴款]"))
SALE = Kind(("其他收入",), lazy_regex("处置|变卖|[出拍]卖|出售|转让|报废"))
COMPENSATION = Kind((), lazy_regex("补偿|[征占]地|征收"))
GRANT = Kind(("财政补助",), lazy_regex("拨|补助|奖补|专项"))
RUNNING_COSTS = Kind(("财政补助",), lazy_regex("拨"))
GIFT = Kind(("社会捐赠",), lazy_regex("捐|赞助"))
WORKS = Kind(("工程建设",), lazy_regex("工程|[尾付]款|进度款|保证金|质保金|结算"))
DIVIDEND = Kind((), DIVIDEND_WORDS)
LOAN = Kind((), lazy_regex("^[借还]|借[款入给出]|贷款|还[本贷款]|[归偿]还|本金"))
PAYABLE = Kind((), lazy_regex("欠|尾款|保证金|质保金|付清"))
_MAY_BYPASS = (WORKS, GRANT, GIFT, COMPENSATION)


@dataclass(slots=True, eq=False)
class StatedSum:
    """The ``amount`` in 元 that ``column`` of ``row`` says came in or went out from ``start`` to ``end``.

    The ledger may have it up to ``leeway`` before, and a month after. It can lack it only if it is known
    over the span ``needed``. The table was drawn up on ``stated_on``, if the register says so.
    """

    row: Row
    column: str
    amount: Decimal
    kind: Kind
    is_income: bool
    name: str
    party: str
    start: date
    end: date
    needed: tuple[date, date]
    leeway: timedelta = _MONTH
    key: tuple[str, str] | None = None
    stated_on: date | None = None

    @property
    def item(self) -> str:
        """Return the name of the row's item."""
        return self.row.resource.item.name


def note_of(row: Row) -> str:
    """Return the free text of a row."""
    return "；".join(filter(None, map(row.text, _NOTES)))


def figures_of(stated: StatedSum) -> list[Decimal]:
    """Return the pieces in which the record gives the sum: its column, the rest, and a document's parts."""
    row, own = stated.row, stated.row.number(stated.column) or ZERO
    parts = row.resource.parts.values()
    amounts = (one for part in parts for one in part.values.get(part.schema.name_of("amount") or "", ()))
    pieces = (own, stated.amount - own) if row.resource.item.is_document else ()
    return [one for one in (*pieces, *amounts) if isinstance(one, Decimal)]


def _of_period(
    books: Books, row: Row, column: str, kind: Kind, party: str, *, is_income: bool = True
) -> StatedSum:
    """Return what ``row`` states of its own period. A yearly table is drawn up while its year runs."""
    period, item = row.resource.period, row.resource.item
    stated_on, until = books.once(posting_days).get((item.name, row.resource.stem)), period.end
    if period.kind == "year":
        last = books.last_day if stated_on is None else stated_on.replace(day=1) - _DAY
        until = max(period.start, min(until, last))
    key = None
    if item.things is not None and item.things.cited:
        key = item.things.cited, row.text(item.things.key)
    unit = row.text("单位" if item.name == "relief_funds" else "计量单位") if kind in (GRANT, GIFT) else ""
    amount = (row.number(column) or ZERO) * (10_000 if unit == "万元" else 1)
    span = (period.start, period.end, (period.start, until))
    name, party = row.role("lead"), row.text(party)
    return StatedSum(row, column, amount, kind, is_income, name, party, *span, key=key, stated_on=stated_on)


def posting_days(books: Books) -> Mapping[tuple[str, str], date]:
    """Return by item and stem the day on which a table was last reviewed or posted."""
    lines = books.package.publications
    days = ((line.reviewed_on or line.posted_from, line.item, line.stem) for line in lines)
    return {(item, stem): day for day, item, stem in sorted(one for one in days if one[0]) if day}


def _rents(books: Books) -> Iterator[StatedSum]:
    for row in books.rows("contracts"):
        if row.number("已收") is None:
            continue
        stated = _of_period(books, row, "已收", RENT, "承包方")
        signed = row.day("签订日") or row.day("开始日")
        since = max(stated.start, signed or stated.start)
        if _BOOKED_EARLIER.search(note_of(row)):
            is_lump_sum = signed is not None and "一次" in note_of(row)
            since = signed if signed and is_lump_sum else min(since, stated.start - _MONTH)
            ahead = "，".join(filter(_BOOKED_EARLIER.search, re.split("[，；。]", note_of(row))))
            since = min([since, *(start for start, _end in days_named(ahead, stated.start))])
        stated.needed = since, max(since, stated.needed[1])
        stated.leeway = max(_MONTH, stated.start - signed + _MONTH) if signed else _YEAR
        yield stated


def _with_earlier(rows: Sequence[Row]) -> Iterator[tuple[Row, Row | None]]:
    """Yield each receivable with its last row in an earlier table; more cells tell like debts apart."""
    last: list[Row] = []
    for _period, run in groupby(rows, key=lambda row: row.resource.period):
        own, paired = list(run), dict[Row, Row]()
        for columns in (("合同号", "应收", "编号"), ("合同号", "应收"), ("编号",), ()):
            waiting: dict[object, list[Row]] = {}
            for row in last:
                waiting.setdefault(_debt(row, columns), []).append(row)
            for row in own if last else ():
                if row not in paired and (same := waiting.get(_debt(row, columns))):
                    paired[row] = same.pop()
            last = [row for same in waiting.values() for row in same]
        yield from ((row, paired.get(row)) for row in own)
        last += own


def _debt(row: Row, columns: Sequence[str]) -> object:
    cells = (row.number(column) if column == "应收" else row.text(column) for column in columns)
    return party_of(row.text("对方")), row.role("lead"), *cells


def _receivables(books: Books) -> Iterator[StatedSum]:
    """Yield what was collected since the table before; 已收 counts from the debt's beginning."""
    for row, earlier in _with_earlier(books.rows("receivables")):
        stated = _of_period(books, row, "已收", RECEIVABLE, "对方")
        if earlier is not None:
            stated.amount -= earlier.number("已收") or ZERO
            stated.start = earlier.resource.period.end + _DAY
        else:
            years = map(int, re.findall(r"(20\d\d) ?年", stated.name))
            stated.start = date(
                min(stated.start.year, (row.day("约定日") or stated.start).year, *years), 1, 1
            )
        stated.needed = stated.start, stated.needed[1]
        if row.text("合同号") and "contracts" in books.cited_as:
            stated.key = books.cited_as["contracts"], row.text("合同号")
        yield stated


def _sales(books: Books) -> Iterator[StatedSum]:
    seen = set()
    for row in books.rows("assets"):
        sale = row.text("编号"), row.role("lead"), row.number("处置收入")
        if sale[2] and sale not in seen:
            seen.add(sale)
            stated = _of_period(books, row, "处置收入", SALE, "")
            decided = min(
                (start for start, _end in days_named(row.text("处置决议"), stated.end)), default=None
            )
            if decided is not None and decided <= stated.end:
                stated.start, stated.needed = (
                    min(decided, stated.start),
                    (decided, max(decided, stated.needed[1])),
                )
            yield stated


def _compensation(books: Books) -> Iterator[StatedSum]:
    seen: dict[object, Resource] = {}
    for row in books.rows("land_compensation"):
        # A later table may list the same payment again.
        payment = tuple(map(row.text, ("主体", "项目", "补偿种类", "收到", "集体留用")))
        if seen.setdefault(payment, row.resource) is not row.resource:
            continue
        stated = _of_period(books, row, "集体留用", COMPENSATION, "")
        stated.leeway = _YEAR / 2
        since = stated.start - (stated.leeway if _BOOKED_EARLIER.search(note_of(row)) else _MONTH)
        stated.needed, stated.end = (since, stated.end), stated.end + 2 * _MONTH
        yield stated


def _funds(item: str, column: str, party: str, kind: Kind) -> Callable[[Books], Iterator[StatedSum]]:
    def read(books: Books) -> Iterator[StatedSum]:
        seen = set()
        for row in books.rows(item):
            unit = row.text("计量单位") or ("元" if re.search("[款金]$", row.text("款物")) else "")
            # Money that is counted like goods, as 1 笔, has its sum where their value stands.
            is_counted = item == "donations" and unit not in ("元", "万元")
            own = "折价" if is_counted else column
            if (
                not (row.number(column) and row.number(own))
                or row.text("种类") == "物资"
                or (is_counted and not _CASH_GIFT.fullmatch(row.text("款物")))
                or (item == "operating_funds" and row.text("来源") in ("集体", "其他"))
            ):
                continue
            is_gift = "捐" in row.role("lead") + row.text("来源")
            stated = _of_period(books, row, own, GIFT if is_gift else kind, party)
            day = row.day(row.table.schema.name_of("date"))
            receipt = row.text("编号"), day, stated.amount
            if day is not None and receipt in seen:
                continue
            seen.add(receipt)
            if day is not None:
                stated.start = min(day, stated.start)
                stated.needed = day, min(max(day, stated.end), day + _MONTH)
            yield stated

    return read


def _works(books: Books) -> Iterator[StatedSum]:
    """Yield each project's 已付 from its newest row, since it counts from the project's beginning."""
    projects: dict[str, list[list[Row]]] = {}
    for row in books.rows("projects"):
        # A new year may give the number to another project.
        runs = projects.setdefault(key := row.text("项目号"), [])
        if runs and (last := runs[-1][-1]).resource.period == row.resource.period and not _is_same(last, row):
            # Two groups may each have a table of the period, with the same numbers.
            runs = projects.setdefault(f"{key}/{row.resource.slug}", [])
        if not runs or not (re.search(r"20\d\d", row.text("项目号")) or _is_same(runs[-1][-1], row)):
            runs.append([])
        runs[-1].append(row)
    for runs in projects.values():
        for rows in runs:
            row = rows[-1]
            stated = _of_period(books, row, "已付", WORKS, "施工单位", is_income=False)
            begun = row.day("开工日") or row.day("开标日") or rows[0].resource.period.start
            stated.start, stated.leeway = min(begun, rows[0].resource.period.start), _YEAR / 2
            stated.needed = begun, max(begun, stated.needed[1])
            if rows is runs[-1]:
                stated.end = max(stated.end, books.last_day)
            yield stated


def _is_same(first: Row, second: Row) -> bool:
    return first.role("lead") == second.role("lead") or are_alike(first.role("lead"), second.role("lead"))


def _dividends(books: Books) -> Iterator[StatedSum]:
    for row in books.rows("distribution"):
        stated = _of_period(books, row, "成员分配", DIVIDEND, "", is_income=False)
        stated.amount += row.number("其他分配") or ZERO
        passed = row.day("通过日期") or stated.end
        due = row.day("发放起") or passed
        stated.name, stated.start = "", min(passed, stated.end + _DAY)
        stated.end = max(stated.start + _YEAR - 2 * _MONTH, due + 3 * _MONTH)
        stated.needed = passed, due + (2 if row.day("发放起") else 6) * _MONTH
        yield stated


def _debts(books: Books) -> Iterator[StatedSum]:
    for row in books.rows("debts"):
        is_ours = row.text("种类") in ("应收款", "其他债权")
        if row.text("种类") == "借款" or re.search("借[款给出]", row.role("lead")):
            yield _of_period(books, row, "本期增加", LOAN, "对方", is_income=not is_ours)
            yield _of_period(books, row, "本期减少", LOAN, "对方", is_income=is_ours)
        elif row.number("本期减少") and not DIVIDEND.words.search(row.role("lead")):
            yield _of_period(
                books, row, "本期减少", RECEIVABLE if is_ours else PAYABLE, "对方", is_income=is_ours
            )


READERS: Mapping[str, Callable[[Books], Iterator[StatedSum]]] = {
    "contracts": _rents,
    "projects": _works,
    "land_compensation": _compensation,
    "assets": _sales,
    "special_funds": _funds("special_funds", "收到", "来源", GRANT),
    "donations": _funds("donations", "收到", "捐赠方", GIFT),
    "distribution": _dividends,
    "relief_funds": _funds("relief_funds", "接收", "来源", GRANT),
    "operating_funds": _funds("operating_funds", "实际到账", "", RUNNING_COSTS),
    "assist_government": _funds("assist_government", "到账", "委托部门", GRANT),
    "receivables": _receivables,
    "debts": _debts,
}


def may_come_later(books: Books, stated: StatedSum, booked: Decimal) -> bool:
    """Return whether the row of a yearly table may count money of days that the ledger has not reached."""
    row, last = stated.row, books.last_day
    until = min(row.resource.period.end, stated.stated_on or books.as_of)
    if until <= last or row.resource.period.kind != "year":
        return False
    days = [row.day(column) for column in ("约定付款日", "约定日", "完工日", "验收日")]
    if (begun := row.day("开始日")) is not None:
        days.append(date(until.year, begun.month, min(begun.day, 28)))
    # Rent paid in parts, of which all that were due are there.
    rent = row.number("年租金") or ZERO
    is_up_to_date = stated.amount < 2 * rent and booked > 0 and 12 * booked >= last.month * rent
    return is_up_to_date or any(day and last - timedelta(10) < day <= until for day in days)


def predates(stated: StatedSum, day: date, text: str) -> bool:
    """Return whether ``day`` is before a contract, and neither ``text`` nor the row says "paid ahead"."""
    since = min(filter(None, map(stated.row.day, ("签订日", "开始日"))), default=date.min)
    return day < since and not _BOOKED_EARLIER.search(f"{text}；{note_of(stated.row)}")


def said_of(books: Books, stated: StatedSum, amount: Decimal, words: Affirmed) -> list[Passage]:
    """Return each meeting's sentences with ``words`` about the row's matter, of which ``amount`` is asked."""

    def names(text: str) -> bool:
        is_named = are_alike(stated.name, text) and share_named(stated.name, text) >= 0.4
        return is_named or stated.key in books.citations(text) or bool(stated.party and stated.party in text)

    def pick(meeting: Meeting) -> str:
        own = meeting.on(names) if any(map(words.search, meeting.sentences)) else ()
        return own_words(stated.row, filter(words.search, own), names) if own else ""

    return passages_on(books, stated.row, amount, pick, stated.start - _YEAR, act=words.pattern)


def paid_before_ledger(books: Books, stated: StatedSum) -> Decimal:
    """Return what a project's remark, or an earlier table, says was paid before the ledger's first month."""
    first, row = min((month.start for month in books.months), default=date.min), stated.row
    if stated.start >= first:
        return ZERO
    said = (
        amount
        for clause in clauses_of(row.text("备注"))
        if re.search("(?<![未应待再])付", clause)
        and any(end < first for _start, end in days_named(clause, stated.start + _YEAR / 2))
        for amount in sums_in(clause)
    )
    listed = (
        one.number("已付") or ZERO
        for one in books.rows("projects")
        if one.resource.period.end < first and one.text("项目号") == row.text("项目号") and _is_same(one, row)
    )
    return max([sum(said, ZERO), *listed])


def said_to_bypass(books: Books, stated: StatedSum, amount: Decimal) -> list[Passage]:
    """Return where minutes say that another body held or paid the money."""
    return said_of(books, stated, amount, PAID_ELSEWHERE) if stated.kind in _MAY_BYPASS else []


def bypasses_ledger(books: Books, stated: StatedSum) -> bool:
    """Return whether the tables show that another body held or paid the money. A remark alone does not."""
    row = stated.row
    if stated.kind not in _MAY_BYPASS:
        return False
    other = {"projects": "special_funds", "special_funds": "projects"}.get(stated.item, "")
    related = [
        one for one in books.rows(other) if _pays_for(*((one, row) if other != "projects" else (row, one)))
    ]
    if not any(PAID_ELSEWHERE.search(note_of(one) + one.text("资金来源")) for one in (row, *related)):
        return False
    if stated.kind is WORKS:
        return bool(related or _OUTSIDE_MONEY.search(row.text("资金来源")))
    # Relief is commonly paid by the office that grants it, and no other table of the village shows it.
    is_relief = stated.item == "relief_funds" and 2 * (row.number("使用") or ZERO) > (
        row.number("接收") or ZERO
    )
    return bool(related) or is_relief


def _pays_for(fund: Row, project: Row) -> bool:
    purpose, name = fund.text("指定用途"), project.role("lead")
    is_source = share_named(fund.role("lead"), project.text("资金来源")) > 0.7
    return (
        is_source
        or f" {project.text('项目号')}）" in purpose
        or (are_alike(name, purpose) and share_named(name, purpose) > 0.7)
    )
