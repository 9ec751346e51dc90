"""The red flag for more officers paid than the roster names."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from decimal import Decimal
from functools import lru_cache
from typing import NamedTuple

from generator._internal.audit.flags.officers.mentions import sum_by_table
from generator._internal.audit.flags.red_flag import RedFlag
from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.officers import (
    ELECTION,
    ROSTER,
    SUPERVISION,
    SUPERVISORS,
    Officer,
    officers_of,
)
from generator._internal.checks.books.phrases.references import with_digits
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books, months_between
from generator._internal.checks.books.wording import plain
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared, in_file_order
from generator._internal.model.period import Period
from generator._internal.system.lazy_regex import lazy_regex

_LEADERS = lazy_regex("(?:[村居]民)?小?组?组长|组干部")
_SUPERVISORS = lazy_regex("监督委员会(?:副?主任|成员|委员)?|监委会?(?:副?主任|成员|委员)?")
_COMMITTEES = lazy_regex("干部|两委|书记|主任|委员|支委|支书|村长|[正副]职|班子")
_FORMER = affirmed("离任|原(?:任|村干部|两委)|退休|卸任|离职|老干部|驻村|第一书记|挂职|选举|误工|保险")
_HIRED = affirmed("聘|后备|文书|会计|报账员|专干|网格员|妇联|妇女|团支|民兵")
_IN_CHARGE_OF = lazy_regex("(?:[分主协兼代][管办]|负责|兼(?![^,()]*(?:组长|监)))[^,()]*")
_PAY = lazy_regex("报酬|工资|补贴|绩效")
_BONUS = lazy_regex("绩效|奖|通讯|交通|考核")
_ARREARS = affirmed("差额|补差|补足|追补|调[增整标资]|提标")
_COUNT = lazy_regex(r"(?<![\d.每])(\d{1,3}|[一二两三四五六七八九十]{1,3})[人名位](?!均)")
_MONTH = lazy_regex(r"(?<![\d至到~-])(\d\d?)月(?![至到~-])")
_GROUPS = (("党组织", "村民委员会", "居民委员会"), ("村民小组", "居民小组"), (SUPERVISION,))
# A handover that begins so shortly before a period may fall into it.
_HANDOVER = timedelta(14)
_Groups = tuple[int, ...]


class _Share(NamedTuple):
    """What one row pays: ``heads`` persons, for so many ``months`` together."""

    row: Row
    heads: int
    months: Decimal
    amount: Decimal


def _rate(share: _Share) -> Decimal:
    return share.amount / (share.months or 1)


@dataclass(slots=True)
class _Paid:
    """The officers of some ``groups`` whom ``rows`` pay for a period; ``months`` count for all of them.

    Pay that is not by the month counts as one month's, in a period of one.
    """

    period: Period
    groups: _Groups
    is_monthly: bool = True
    shares: list[_Share] = field(default_factory=list)
    count: int = 0
    months: Decimal = Decimal(0)
    amount: Decimal = Decimal(0)

    def cheapest(self, months: Decimal) -> Decimal:
        """Return the least that so many of its ``months`` were paid."""
        total = Decimal(0)
        for share in sorted(self.shares, key=_rate):
            taken = min(months, share.months)
            total, months = total + taken * _rate(share), months - taken
        return round(total, 2)

    def add(self, row: Row, count: int, months: Decimal, amount: Decimal) -> None:
        self.shares.append(_Share(row, count, count * months, amount))
        self.count += count
        self.months += count * months
        self.amount += amount

    @property
    def rows(self) -> list[Row]:
        return [share.row for share in self.shares]

    @property
    def span(self) -> int:
        return len(list(months_between(self.period.start, self.period.end))) if self.is_monthly else 1


class MoreOfficersPaid(RedFlag):
    """The pay table or the ledger pays more officers than the roster names."""

    name = "more-officers-paid"
    kind = N_("吃空饷")
    title = N_("领报酬的干部比名册上的多")
    question = N_("多出来的报酬发给了谁？")
    rule = N_(
        "报酬表或账上「（N 人）」写的干部人数，多于名册上的人数；两委、组长、监督委员会分开数，兼职只算一人。"
        "写明是聘用、离任人员的不算，每位新上任的可以有一个月的交接。"
        "名册以前的期间，只在人数比那时别的期间多时才问。"
        "这只看岗位和摘要的字面，不另行核对："
        "写着聘用、离任、后备、文书、会计、网格员、驻村、误工、保险这类词的，整行都不数；"
        "报酬表里补差额、调标准的行也不数。"
        "按工、按年、按次算的，每行单独数；和别的行加起来才多的，列为没有比对。岗位或摘要看不出是干部的，"
        "和账上没有写人数的，数不了。"
        "不数的按月岗位，比以前的报酬表新添了或者加了人的，列为没有比对。"
        "名册公布以后换届的，村委会按当选的人数；补选主任的，原主任不再算；"
        "补选别的职务的，看不出谁离任，新旧都算。一期里人数有变的，按同时在任最多的一天算。"
        "账上写着同一个月、同一种报酬的几行（补差额的除外），和报酬表里同一期的几行，人数加起来比；"
        "其中可能有同一批人，所以只说各行写了几人，金额按每人钱数最少的算。"
        "报酬表列着的按月聘用人员，账上可以多出这么多人。"
    )
    why = N_("不在岗的人照领报酬，账上的数仍然是平的。")
    innocent = N_("和干部一起发的聘用人员；新旧交接；名册没有更新。")
    look_at = N_("报酬的发放清单和银行代发明细，逐个对名册。")
    needs = (ROSTER,)
    also_reads = ("finance", "cadre_pay", SUPERVISORS, ELECTION)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield one flag for each group of officers and year."""
        found: dict[tuple[_Groups, int], list[tuple[_Paid, list[Officer], Decimal]]] = {}
        payrolls = [*_by_pay_table(books), *_by_ledger(books)]
        bodies = [[o for o in officers_of(books) if o.body in group] for group in _GROUPS]
        listed = [any(o.row.resource.item.name != ELECTION for o in group) for group in bodies]
        since = [_complete_since(group) if group else date.min for group in bodies]
        heads: dict[tuple[Period, _Groups], int] = {}
        unsure: list[tuple[Row, Decimal]] = []
        for paid in sorted(payrolls, key=lambda one: not one.is_monthly):
            groups = [bodies[group] for group in paid.groups]
            if not all(listed[group] for group in paid.groups):
                yield self.not_compared(books, _("有一类干部领了报酬，名册里没有这一类，人数没有比对"))
                continue
            serving = [o for at in paid.groups for o in _serving(bodies[at], since[at], paid.period)]
            named = _count(serving)
            before = heads.get(key := (paid.period, paid.groups), 0)
            heads[key] = max(before, paid.count) if paid.is_monthly else before + paid.count
            if paid.count <= named:
                unsure += [(paid.rows[0], paid.amount)] if not paid.is_monthly and heads[key] > named else []
                continue
            starts = {o.name: o.start for g in groups for o in sorted(g, key=lambda o: o.start, reverse=True)}
            begun = sum(
                paid.period.start - _HANDOVER <= start <= paid.period.end for start in starts.values()
            )
            allowed = named + (
                _hired(books, paid.period) if paid.rows[0].resource.item.name != "cadre_pay" else 0
            )
            if paid.period.end < (first := max(since[group] for group in paid.groups)):
                like = (p for p in payrolls if p.groups == paid.groups and p.period.end < first)
                allowed = max(allowed, min(p.count for p in like if p.is_monthly == paid.is_monthly))
            if (excess := paid.months - allowed * paid.span - begun) > 0:
                one = (paid, serving, paid.cheapest(excess))
                found.setdefault((paid.groups, paid.period.end.year), []).append(one)
        reason = _("有的干部报酬不按月算，人数和别的行加起来多于名册，看不出是不是同一批人。")
        yield from self.unproved(books, reason, unsure)
        reason = _("报酬表里有新添的或者加了人的按月岗位，从字面看不出是名册上的干部，人数没有比对。")
        yield from self.unproved(books, reason, list(_new_posts(books)))
        for (kinds, year), excesses in found.items():
            paid, serving, _amount = excesses[0]
            total, sums = sum_by_table((other.rows[0], amount) for other, _named, amount in excesses)
            lists = {officer.row.resource.path for officer in serving}
            elections = (row for row in books.rows(ELECTION) if row.resource.path in lists)
            others = dict.fromkeys(one.period.title for one, *_rest in excesses if one.period != paid.period)
            also = _("{periods}写的人数合起来也多。").format(periods=_("、").join(others)) if others else ""
            also += _("超出的部分：{sums}").format(sums=sums) if len(excesses) > 1 else ""
            yield self.flag(
                [
                    *(row for other, *_rest in excesses for row in other.rows),
                    books.rows(ROSTER)[-1],
                    *elections,
                ],
                total,
                _said_of(books, paid, serving) + also,
                subject=f"{year}/{kinds}",
                is_likely=True,
            )


def _complete_since(group: Sequence[Officer]) -> date:
    """Return the day from which each body of a group has somebody on record."""
    return max(min(o.start for o in group if o.body == body) for body in {o.body for o in group})


def _serving(group: Sequence[Officer], since: date, period: Period) -> list[Officer]:
    """Return the most who are on the lists in force on one day of ``period``, or else on the nearest."""
    first = min(max(period.start, since), max(officer.end for officer in group))

    def on(day: date) -> list[Officer]:
        lists = {o.row.resource.path for o in group if o.serves(day)}
        return [o for o in group if o.row.resource.path in lists and day <= o.end]

    days = sorted({first, *(o.start for o in group if first < o.start <= period.end)}, reverse=True)
    return max(map(on, days), key=_count)


def _count(officers: Iterable[Officer]) -> int:
    return len({officer.name for officer in officers})


def _said_of(books: Books, paid: _Paid, serving: Sequence[Officer]) -> str:
    """Return both counts; that of those in office is the roster's only if one roster holds just them."""
    lists = {o.row.resource.path for o in serving}
    bodies = {body for group in paid.groups for body in _GROUPS[group]}
    listed = (o for o in officers_of(books) if o.row.resource.path in lists and o.body in bodies)
    is_roster = len(lists) == 1 and serving[0].row.resource.item.name == ROSTER
    is_roster = is_roster and _count(listed) == _count(serving)
    if len(paid.shares) > 1:
        message = _("{period}有 {rows} 行给干部发报酬，分别写着 {counts} 人；")
        message += (
            _("名册上这一类是 {named} 位。")
            if is_roster
            else _("按任职和选举的记录推算，这一类同时在任的至多 {named} 位。")
        )
        message += _(
            "这几行里可能有同一批人（补发、分次发），看不出实际有几位。"
            "金额是各行合起来超出的那部分，按每人钱数最少的算。"
        )
        shares = in_file_order(paid.shares, lambda share: (share.row.resource.path, share.row.line))
        counts = _("、").join(str(share.heads) for share in shares)
        return message.format(
            period=paid.period.title, rows=len(paid.shares), counts=counts, named=_count(serving)
        )
    message = (
        _("{period}给 {paid} 位干部发了报酬，名册上这一类是 {named} 位。金额是按人头平均估的。")
        if is_roster
        else _(
            "{period}给 {paid} 位干部发了报酬；按任职和选举的记录推算，这一类同时在任的至多 {named} 位。"
            "金额是按人头平均估的。"
        )
    )
    return message.format(period=paid.period.title, paid=paid.count, named=_count(serving))


@lru_cache(maxsize=1_024)
def _groups_in(text: str) -> _Groups:
    """Return the groups of officers that a post or a summary means; none if it means others too."""
    text = _IN_CHARGE_OF.sub("", text)
    if _FORMER.search(text) or _HIRED.search(re.sub("兼[^、和及,()]*|\\(.*\\)", "", text)):
        return ()
    rest = _LEADERS.sub("", _SUPERVISORS.sub("", text))
    found = (_COMMITTEES.search(rest) or "村组干部" in text, _LEADERS.search(text), _SUPERVISORS.search(text))
    return tuple(group for group, match in enumerate(found) if match)


def _hired(books: Books, period: Period) -> int:
    """Return the hired staff whom the pay table of that time lists; the ledger may pay them with the rest."""
    rows = (
        row
        for row in books.rows("cadre_pay")
        if row.resource.period.start <= period.end <= row.resource.period.end
    )
    hired = (
        row for row in rows if _HIRED.search(row.text("岗位")) and not _groups_in(plain(row.text("岗位")))
    )
    return sum(int(row.number("人数") or 0) for row in hired if row.text("计算单位") == "月")


def _new_posts(books: Books) -> Iterator[tuple[Row, Decimal | None]]:
    """Yield the uncounted rows of monthly pay that have more persons than their post had before."""
    most: dict[str, Decimal] = {}
    for row in (one for one in books.rows("cadre_pay") if one.text("计算单位") == "月"):
        post, heads = plain(row.text("岗位")), row.number("人数") or Decimal(0)
        if heads > most.get(post, 0) and not _groups_in(post):
            most[post] = heads
            if row.resource.period != books.resources("cadre_pay")[0].period:
                yield row, row.number("发放金额")


def _by_pay_table(books: Books) -> list[_Paid]:
    found: dict[object, _Paid] = {}
    # The row with most persons is the one to look at.
    for row in sorted(books.rows("cadre_pay"), key=lambda r: (r.resource.period, -(r.number("人数") or 0))):
        post, amount, period = plain(row.text("岗位")), row.number("发放金额"), row.resource.period
        if amount and not _ARREARS.search(post) and (groups := _groups_in(post)):
            is_monthly = row.text("计算单位") == "月"
            key = (period, groups, row.text("主体"), tuple(_BONUS.findall(post)))
            paid = found.setdefault(key if is_monthly else row, _Paid(period, groups, is_monthly))
            months = Decimal(min(row.number("数量") or paid.span, paid.span) if is_monthly else 1)
            paid.add(row, int(row.number("人数") or 0), months, amount)
    return list(found.values())


def _by_ledger(books: Books) -> list[_Paid]:
    found: dict[object, _Paid] = {}
    for entry in books.payments:
        if entry.category != "干部报酬" and (entry.category == "误工补贴" or not _PAY.search(entry.summary)):
            continue
        text = plain(entry.summary)
        counts = _COUNT.findall(text) or _COUNT.findall(plain(entry.remark))[:1]
        if not counts or not (groups := _groups_in(text)):
            continue
        months = [int(month) for month in _MONTH.findall(with_digits(text)) if 1 <= int(month) <= 12]
        month = months[0] if len(months) == 1 else entry.day.month
        period = Period.holding(date(entry.day.year - (month > entry.day.month + 1), month, 1), "month")
        # Payments are added up only where they name the same month and the same kind of pay.
        kind = (period, groups, entry.entity, *_BONUS.findall(text), *_PAY.findall(text))
        paid = found.setdefault(
            kind if len(months) == 1 and not _ARREARS.search(text) else entry, _Paid(period, groups)
        )
        count = sum(map(_number, counts)) if len(counts) == len(groups) else _number(counts[0])
        paid.add(entry.row, count, Decimal(1), entry.amount)
    for paid in found.values():
        # The row that pays least a head is the one whose money is asked about.
        paid.shares.sort(key=_rate)
    return list(found.values())


def _number(text: str) -> int:
    if text.isdecimal():
        return int(text)
    tens, ten, ones = text.replace("两", "二").rpartition("十")
    values = ["一二三四五六七八九".find(part) + 1 if part else 0 for part in (tens, ones)]
    return 10 * (values[0] or 1) + values[1] if ten else values[1]
