"""The red flag on officers' and helpers' pay beyond the pay table."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Sequence
from datetime import date, timedelta
from decimal import Decimal
from functools import lru_cache

from generator._internal.audit.flags.income.household_payees import is_to_business
from generator._internal.audit.flags.income.linked import said_of_other_times
from generator._internal.audit.flags.income.other_hands import in_other_hands
from generator._internal.audit.flags.payments.likeness import PAY, POST, total_of
from generator._internal.audit.flags.red_flag import RedFlag, title_of_rows
from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.linking.other_times import hints_at_other_time
from generator._internal.checks.books.named_party import firms_named, is_business
from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.phrases.named_months import months_paid_for
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.books.wording import are_alike, plain, share_named
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.model.period import Period
from generator._internal.system.lazy_regex import lazy_regex

_LOST_TIME = lazy_regex("误工(?!餐)")
_PAY = lazy_regex(
    "报酬|工资|补[贴助]|津贴|奖(?![状品杯牌补])|绩效|[车油话]补|包干|工[日天][款费钱]"
    "|(?:通[讯信]|交通|话|手机|值[班守]|加班|辛苦|[降高]温|取暖|烤火|油料?|过节)等?费"
)
# The holder of a post who only passes the money on, and a room that is named after a post.
_NOT_PAID = lazy_regex(
    rf"(?:{POST.pattern})(?:办公[室楼]|会议室|活动室|\w{{0,3}}(?:经[手办]|审批|批准|签字|代[发领]|垫付|看望|慰问(?![金费品补])))"
    rf"|(?:经[手办]|审批|批准|代领)人?:\w*|(?:经[手办]|审批|批准|代领)人\w*"
)
_JOURNEY = affirmed("出差|差旅|赴|培训|参加|开会|考察|办事")
_ONLY_MENTIONED = lazy_regex("[不无未另含]|审批|批准|经手|经办|签字|验收|代[发领]")
_ARREARS = affirmed("补发")


class PayAboveTable(RedFlag):
    """The ledger paid officers and helpers more than the pay table discloses."""

    name = "pay-above-table"
    kind = N_("违规津补贴")
    title = N_("账上发的报酬和补贴，比报酬表里的多")
    question = N_("多出来的报酬或补贴发给了谁，依据是什么？")
    rule = N_(
        "一期里账上的干部报酬和误工补贴（记在别的类别的也算），比报酬表的合计多 {least} 元以上。"
        "写明是哪个月、哪个季度的，算在那一期，只有付款那一期少发的可以抵；没有写的，前一期或后一期少发的可以抵。"
        "少发的钱只抵一次，抵掉的和算到别的期间的列为没有比对。"
        "写着职务的通讯、交通、值班、降温、取暖、油费和包干也算；写着职务的别的支出，出差、培训以外，列为没有比对。"
        "没有写月份，却写着补发、欠、预发或像是别的年份的数的，算进去，并列为没有比对。"
        "写着补发或别的期间、那一期又没法比的，"
        "列为没有比对。一期没有可用的报酬表的，不论过完没有，那一期发的钱也列为没有比对。"
        "备注里连同职务写着报酬、补贴的也算，同一句里有不、含、另、审批、经手这类字的除外。"
        "职务和名目写在摘要的哪里都算；只是经手、代发、去慰问的干部，和报销出差、培训的交通费，不算。"
        "记在别的类别、只写姓名不写职务的，除了误工都查不出来；职务只认得常见的叫法。"
        "记在别的类别的误工餐、奖状、奖品、奖补，不算报酬。只比合计，不比每个人。"
        "付给公司、商店的，和写着暂存、代管、代领、个人账户的，算进去，并列为没有比对。"
    )
    why = N_("报酬表按标准填，账上另外再发，只看一张表看不出来。")
    innocent = N_("确实出了工，表里漏填了；补发或提前发了别的季度的。")
    look_at = N_("出工记录、签领表和发放的依据。")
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
        paid = list(filter(counts_as_pay, books.payments))
        yield from self._for_officers(books, set(paid))
        yield from self._to_others(books, paid)
        kind = next((period.kind for period in tables), "quarter")
        whole = {period for period in tables if books.covers(period.start, period.end)}
        places = {entry: _periods(entry, kind, whole) for entry in paid}
        entries = _by_period(paid, lambda entry: places[entry][0])
        booked = _by_period(paid, lambda entry: Period.holding(entry.day, kind))
        running = Period.holding(books.as_of, kind)
        rest = [entry for entry in paid if places[entry][0] not in tables]
        for is_running, reason in (
            (False, _("有的报酬和补贴，那一期没有可用的报酬表，没有比对。")),
            (True, _("有的报酬和补贴，那一期还没有过完，还没有报酬表可比，没有比对。")),
        ):
            own = [(e.row, e.amount) for e in rest if (places[e][0].start >= running.start) == is_running]
            yield from self.unproved(books, reason, own)
        late = [
            (e.row, e.amount)
            for e in paid
            if (home := places[e][0]) in tables and home not in whole and e not in booked[home]
        ]
        reason = _("有的报酬写着是补发以前的，那一期的报酬表或账不在这里，没有比对。")
        yield from self.unproved(books, reason, late)
        over = {period: total_of(entries[period]) - _stated(rows) for period, rows in tables.items()}
        for entry in (entry for entry in paid if places[entry][0] in tables):
            (home, *others), left = places[entry], entry.amount
            for other in filter(whole.__contains__, others):
                moved = max(kinds.ZERO, min(left, over[home], -over[other]))
                over[home], over[other], left = over[home] - moved, over[other] + moved, left - moved
        for period, rows in tables.items():
            excess = over[period] if over[period] >= self.least else kinds.ZERO
            if excess > 0:
                yield self._flag(rows, entries[period], excess)
            most = max(entries[period], booked[period], key=total_of)
            netted = total_of(most) - _stated(rows) - excess
            if netted > 0 and netted >= self.least and not (excess and most is entries[period]):
                away = [entry for entry in most if places[entry][0] != period]
                named = dict.fromkeys((*away, *_oddest_first(rows, most, netted)))
                reason = _("账上的报酬和补贴比「{table}」多的 {amount} 元，当作了别的期间的，不能肯定。")
                reason = reason.format(table=rows[0].resource.title, amount=money(netted))
                where = _("见{rows}。").format(rows=title_of_rows([entry.row for entry in named]))
                yield self.not_compared(books, reason + where, netted)
            elif not excess:
                yield from self._of_other_times(books, period, entries[period])
            yield from self._beside_direct(books, rows, entries[period])
        short = [(rows[0], -over[period]) for period, rows in tables.items() if -over[period] >= self.least]
        reason = _("有的报酬表合计比账上找到的多；可能还没有发、由乡镇直接发、记在别处，或者那一期的账不全。")
        yield from self.unproved(books, reason, short)

    def _beside_direct(
        self, books: Books, rows: Sequence[Row], entries: Sequence[LedgerEntry]
    ) -> Iterator[NotCompared]:
        """Yield a note if the table covers the ledger's pay only with rows that another body pays."""
        direct = [row for row in rows if kinds.PAID_ELSEWHERE.search(row.text("备注"))]
        hidden = _stated(direct) + min(total_of(entries) - _stated(rows), kinds.ZERO)
        if direct and hidden >= self.least:
            reason = _("报酬表里有的行像是由别的单位直接发的；不算它们，账上发的就比表里多。")
            named = [*(entry.row for entry in _oddest_first(rows, entries, hidden)), *direct]
            yield self.not_compared(books, reason + _("见{rows}。").format(rows=title_of_rows(named)), hidden)

    def _of_other_times(
        self, books: Books, period: Period, entries: Sequence[LedgerEntry]
    ) -> Iterator[NotCompared]:
        """Yield a note on the pay that counts for ``period``, names no month and may be of another time."""
        own = [e for e in entries if not months_paid_for(e) and hints_at_other_time(e, {period.start.year})]
        if own:
            yield self.not_compared(books, said_of_other_times(books, own), total_of(own))

    def _to_others(self, books: Books, paid: Sequence[LedgerEntry]) -> Iterator[NotCompared]:
        """Yield notes on the pay that went to a firm, or by its words into other hands."""
        rows = [
            (one.row, one.amount)
            for one in paid
            if is_to_business(books, one) or any(map(is_business, firms_named(one.summary)))
        ]
        reason = _("有的钱算作了报酬，收款方或摘要里写的却像是公司或商店。")
        yield from self.unproved(books, reason, rows)
        yield from in_other_hands(self, books, paid)

    def _for_officers(self, books: Books, paid: set[LedgerEntry]) -> Iterator[NotCompared]:
        """Yield a note on the payments that name a post and no word for pay."""
        others = [
            (entry.row, entry.amount)
            for entry in books.payments
            if entry.amount >= self.least and _is_for_officers(entry.summary) and entry not in paid
        ]
        reason = _("有的支出写着村干部的职务，看不出是不是发给个人的，没有算作报酬。")
        yield from self.unproved(books, reason, others)

    def _flag(self, rows: Sequence[Row], entries: Sequence[LedgerEntry], excess: Decimal) -> Flag:
        table = rows[0].resource
        message = _("账上这一期的报酬和补贴共 {booked} 元，「{table}」合计 {stated} 元；")
        is_net = excess != total_of(entries) - _stated(rows)
        message += _("抵掉别的期间的，还多 {excess} 元。") if is_net else _("多 {excess} 元。")
        return self.flag(
            [
                *(entry.row for entry in _oddest_first(rows, entries, excess)),
                *rows,
            ],
            excess,
            message.format(
                booked=money(total_of(entries)),
                table=table.title,
                stated=money(_stated(rows)),
                excess=money(excess),
            ),
            subject=f"cadre_pay/{table.period.text}",
        )


def _periods(entry: LedgerEntry, kind: str, whole: set[Period]) -> list[Period]:
    """Return the periods whose table may list a payment, the likeliest first."""
    own = Period.holding(entry.day, kind)
    before = Period.holding(own.start - timedelta(1), kind)
    if named := [Period.holding(month, kind) for month in reversed(months_paid_for(entry))]:
        return list(dict.fromkeys([own, *named] if own in named else [*named, own]))
    if _ARREARS.search(entry.summary):
        return [own, before] if before in whole else [before, own]
    return [own, before, own.following]


def _by_period(
    entries: Sequence[LedgerEntry], period: Callable[[LedgerEntry], Period]
) -> defaultdict[Period, list[LedgerEntry]]:
    found: defaultdict[Period, list[LedgerEntry]] = defaultdict(list)
    for entry in entries:
        found[period(entry)].append(entry)
    return found


def _oddest_first(rows: Sequence[Row], entries: Sequence[LedgerEntry], excess: Decimal) -> list[LedgerEntry]:
    """Return the payments, first those that the table's ``rows`` explain least."""
    times = Counter(entry.amount for entry in entries)
    listed = {row.number("发放金额") for row in rows}
    posts = {row.role("lead") for row in rows}

    def oddness(entry: LedgerEntry) -> tuple[bool, bool, bool, bool, Decimal, date]:
        is_regular = entry.amount in listed or times[entry.amount] == 3
        is_listed = any(
            are_alike(post, entry.summary) and share_named(post, entry.summary) > 0.3 for post in posts
        )
        is_all, is_much = abs(entry.amount - excess) < 1, entry.amount * 10 >= excess
        return is_all, not is_regular, is_much, not is_listed, entry.amount, entry.day

    return sorted(entries, key=oddness, reverse=True)


def counts_as_pay(entry: LedgerEntry) -> bool:
    """Return whether a payment is held against the table of pay."""
    return entry.category in PAY or is_pay(entry.summary) or _notes_pay(entry.remark)


@lru_cache(maxsize=8_192)
def is_pay(text: str) -> bool:
    """Return whether ``text`` has lost time, or a post and a word for pay, wherever they stand."""
    words = plain(text)
    if _JOURNEY.search(words) and not words.startswith(("发", "补发")):
        words = words.replace("交通费", "")
    return bool(_LOST_TIME.search(words) or (_PAY.search(words) and POST.search(_NOT_PAID.sub(",", words))))


@lru_cache(maxsize=8_192)
def _is_for_officers(text: str) -> bool:
    return bool(
        POST.search(text) and POST.search(_NOT_PAID.sub(",", plain(text))) and not _JOURNEY.search(text)
    )


def _notes_pay(remark: str) -> bool:
    """Return whether a clause of the remark calls the payment an officer's pay."""
    clauses = re.split("[，,；;。]", remark) if POST.search(remark) else ()
    return any(POST.search(one) and is_pay(one) and not _ONLY_MENTIONED.search(one) for one in clauses)


def _stated(rows: Sequence[Row]) -> Decimal:
    return sum((row.number("发放金额") or kinds.ZERO for row in rows), kinds.ZERO)
