"""Rent that is still owed after the agreed day."""

from __future__ import annotations

import re
from calendar import monthrange
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal
from functools import cache, partial

from generator._internal.checks.books.decisions import Meeting, days_named, lacks_minutes
from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.netting import DEPOSIT
from generator._internal.checks.books.newest_rows import (
    current_rows,
    has_other_party,
    is_same_thing,
    lasting_key,
)
from generator._internal.checks.books.other_money import is_other_nature, years_in
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.phrases.own_sums import clauses_of, parts_on
from generator._internal.checks.books.phrases.references import with_digits
from generator._internal.checks.books.phrases.revised_sums import as_share_of
from generator._internal.checks.books.phrases.written_sums import sums_in
from generator._internal.checks.books.readings import readings_of
from generator._internal.checks.books.resolutions import excused, said_on
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.sameness import same_party
from generator._internal.checks.books.stated_sums import RENT
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import (
    WHEN,
    are_alike,
    are_apart,
    in_figures,
    pairs_of,
    party_of,
    plain,
    subject_of,
)
from generator._internal.checks.calendar.dates import reporting_day
from generator._internal.checks.figures import money
from generator._internal.flags.flagged_rows import lasting_name
from generator._internal.flags.income.linked import all_links
from generator._internal.flags.income.uncounted_meetings import uncounted
from generator._internal.flags.land.leases import lease_of
from generator._internal.flags.land.lowered_rent import lowered_rents
from generator._internal.flags.red_flag import RedFlag, title_of_rows
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.model.table import ZERO
from generator._internal.system.lazy_regex import lazy_regex

_RENT = lazy_regex(r"租|承包|发包|流转|[占使]用费")
_ANY_RENT = lazy_regex(r"承包[费金款户人方]?|租[金赁]费?|[旧拖尚]?欠款?")
_DELAY = lazy_regex("缓[交缴收到至]|延期|延[到至]|推迟|展期|宽限|分期[交缴还付]|减免|免[交收]")
_DEFERRED = affirmed(_DELAY.pattern)
_LOWERED = affirmed("(?:[减降][低少]?|下调|调整)[为到至]")
_SAID_PAID = lazy_regex("已[^未催]{0,8}[交缴付收]([清齐讫])?")
_WAITING = lazy_regex("[缓延迟]")
_MONTHS = lazy_regex(r"(\d+|[一二两三四五六七八九十]+)个月(?![以之]?[内后前])")
_ASKED = lazy_regex("申请|请求|要求|提出")
_AGREED = affirmed("同意|批准|准予|允许|通过")
_UNTIL = lazy_regex("[缓延迟][交缴期]?[到至]([^,;。]+)")
# Not 缓交三个月的租金, which is a share of the rent.
_FOR_TERM = lazy_regex(
    r"(?:[缓延迟][交缴期收]?|展期|宽限)(?:(\d\d?|[一二两三四五六七八九十]{1,2})个月|半年"
    r"|(\d{1,3}|[一二两三四五六七八九十百]{1,5})[天日])(?![的租承半])"
)
_QUARTER = lazy_regex(r"(?:^|,)(?:(20\d\d)年|([明次下]一?)年度?|[今本]年)?第?([1-4一二三四])季度")
_EVERYBODY = lazy_regex(r"(?:各|所有|全部|全体)(?:承[包租]|租|欠|旧欠)")
_ARREARS = lazy_regex(r"欠|补[交缴收]|[上去往]年")
_PAYING = lazy_regex(
    f"{_ANY_RENT.pattern}|{_ARREARS.pattern}|[收交缴][回来纳清]?|[所陈]欠|[历上去]年度?|[剩其]余|部分"
)
_REST = lazy_regex("[余剩已]")
_YEAR = lazy_regex(r"20\d\d ?年")
_TERMS = lazy_regex(r"^(?!.*[已催]).*[交付缴]")
_UNPAID_OR_IN_PARTS = lazy_regex(
    "[未没欠催拖拒]|不[肯愿]?[交付缴给]|[按每逐][个一]?[月季]|季度|半年|[月季][交付缴结]|分.{0,3}[期次批笔]|[首一二三四两]期"
)
_YEAR_OWED = lazy_regex(
    rf"(?:(20\d\d)年|[去上往]年|[旧陈](?=欠)){WHEN}[^,;。已]{{0,6}}"
    r"(?:欠|租|承包[费款金]|未[交付缴])(?![^,;。]*已)"
)


@dataclass(slots=True, eq=False)
class _Debt:
    """Rent that ``row`` shows as owed; ``name`` is what it is for. ``due`` may be read from its words.

    It ``is_old`` if its table is not the newest.
    """

    row: Row
    name: str
    party: str
    amount: Decimal
    due: date | None
    is_stated: bool
    is_old: bool

    def is_cited_in(self, text: str) -> bool:
        key, party = self.row.text("合同号"), party_of(self.party)
        return (len(key) > 3 and key in text) or bool(
            party and party in plain(text) and not are_apart(party, text)
        )

    def is_named_in(self, text: str) -> bool:
        return self.is_cited_in(text) or are_alike(_ANY_RENT.sub("", self.name), text)

    def is_paid_by(self, books: Books, entry: LedgerEntry) -> bool:
        """Return whether ``entry`` names this debt, and not another's contract or tenant."""
        key, word = self.row.text("合同号"), books.cited_as.get("contracts")
        if key and (keys := [k for w, k in books.citations(entry.summary + entry.remark) if w == word]):
            return key in keys
        text = entry.summary
        return self.is_cited_in(text) or (self.is_named_in(text) and not books.once(_citing)(text))

    def is_surely_paid_by(self, books: Books, entry: LedgerEntry) -> bool:
        """Return whether ``entry`` cites this debt's contract, or names no party and no thing but its own."""
        if (books.cited_as.get("contracts"), self.row.text("合同号")) in books.citations(
            entry.summary + entry.remark
        ):
            return True
        payer, said = parties_of(books, entry).payee, subject_of(_PAYING.sub("", entry.summary))
        is_own = set(said) <= set(plain(self.party + self.name))
        return is_own and (not payer or same_party(payer, self.party))


class UnpaidRent(RedFlag):
    """Rent is unpaid after the agreed day, and no meeting allowed the delay."""

    name = "unpaid-rent"
    kind = N_("租金不收")
    title = N_("过了约定的日子，租金还没有收到")
    question = N_("为什么还没有收？催过没有？")
    rule = N_(
        "合同表或应收款表里，租金、承包费过了约定的日子还欠着。合同每一年的欠款各是一件事；"
        "应收款表里年年列着的同一笔是一件事。往年的表里欠着的，"
        "以后的应收款表没有列、合同的「本年应收」或「已收」也没有多出这么多，照样问；列得少了的，"
        "列为没有比对。应收款只查写了合同号，或者事由、对方里有租、承包、流转、占用费这类字的。"
        "没有写付款日的，看备注里的日子；再没有，往年的欠款、已经过去的一年的表和已经到期的合同都算过期，"
        "其余列为没有比对。制表以后才到期的，看账上交了没有；账不全，或者只有一笔金额相同的，列为没有比对。"
        "会议同意缓交的，{days} 天之内不问；写了缓到哪个月、哪个季度的，过了就问；"
        "写了缓几个月、几天的，从开会和该交的日子里较晚的一天算起。写了缓交、减免多少钱的，"
        "其余的照样问；一个钱数管着几笔欠款，或者没有写是谁的，几笔合在一起算。会后才签的合同不算在内。"
        "该交的那一年或以后的会议减免的，不会过期。"
        "「欠收」空着的，按「本年应收」减「已收」算；算不出来、又有租金该收的，列为没有比对。"
        "账上写着别的合同号、或者别的欠款人的钱，不算交了这一笔。"
        "已经算作以后一年「已收」的钱，不再算作补交。补交的钱写的人或标的和表里不全一样的，列为没有比对。"
        "会议只缓交、减免一半或几成的，和减免几个月的，按该收的租金折成钱数；把租金减为一个总数的，差额算作减免。"
        "会议议了这笔租金、而没有读到缓交或减免的，照表里的数问，并附上原话。"
        "全年有效的合同，「本年应收」比一年的租金少 100 元以上，没有会议减免、往年也没有多收的，也问；"
        "写了备注的、可能是预收或还没有到期的，列为没有比对。"
        "不满一年的按天数折算：只差 31 天以内、付款日又在这一年的照样问，其余满 92 天的列为没有比对。"
        "付款日还没有到，却写在合同表的下一年，或者和备注、欠款的年份、合同的期限对不上的，也列为没有比对。"
        "还没有过期、备注却写着已经交了的，或者提到没有交、分期交的，同样列出；这只能凭字面，换了说法就看不出来。"
    )
    why = N_("该收的不收，等于白给人用；也可能已经收了，没有入账。")
    innocent = N_(
        "会议同意缓交，或者表没有更新。表的期间过后账上写明补交够了的，不提出；账上有钱而表里没有算的，"
        "仍然要问，并列出那几行。"
    )
    look_at = N_("直接问承包人交了没有、交给了谁，看催收的记录。")
    needs = ()
    also_reads = ("contracts", "receivables", "meeting", "finance")

    days: int = 366

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each debt that is overdue; one that both tables show gives one."""
        if books.village.kind == "village" and not (
            books.resources("contracts") or books.resources("receivables")
        ):
            yield self.not_compared(books, _("没有可用的合同表和应收款表"))
        reason = _("有的合同没有写「欠收」，「本年应收」和「已收」也不全，不知道欠不欠。")
        yield from self.unproved(books, reason, list(_unstated(books)))
        yield from lowered_rents(self, books)
        reason = _("有的欠款的付款日还没有到，但按备注、年份或合同的期限早该交了，不知道哪个对。")
        put_off = [(one.row, one.amount) for one, _doubt in books.once(_all_debts) if _is_put_off(books, one)]
        yield from self.unproved(books, reason, put_off)
        reason = _("有的合同「本年应收」还欠着，付款日却写在以后的年份，不知道合同是不是这样约定的。")
        moved = [(one.row, one.amount) for one, _doubt in books.once(_all_debts) if _is_next_year(books, one)]
        yield from self.unproved(books, reason, moved)
        reason = _("有的租金表里还欠着，备注却像是说已经交了，不知道哪个对，也不知道钱在哪里。")
        paid = [(one.row, one.amount) for one, _doubt in books.once(_all_debts) if _is_said_paid(books, one)]
        yield from self.unproved(books, reason, paid)
        reason = _("有的欠款的付款日还没有到，备注却提到没有交或者分期交，不知道有没有已经过期的部分。")
        listed = {row for row, _amount in (*put_off, *moved, *paid)}
        early = (one for one, _doubt in books.once(_all_debts) if _may_be_partly_due(books, one))
        yield from self.unproved(books, reason, [(d.row, d.amount) for d in early if d.row not in listed])
        debts: list[_Debt] = []
        matters: dict[object, list[_Debt]] = {}
        for debt, doubt in books.once(_all_debts):
            debts.append(debt)
            if debt.due is not None and debt.due >= books.as_of:
                continue
            if reason := doubt or _why_unknown(books, debt):
                reason = reason.format(table=debt.row.resource.title, line=debt.row.line)
                yield self.not_compared(books, reason, debt.amount)
            elif debt.due is not None and not _is_paid_in_time(books, debt):
                key = debt.row.text("合同号")
                matters.setdefault((key, debt.amount, debt.due.year) if key else debt, []).append(debt)
        spent: dict[LedgerEntry, Decimal] = {}
        payers: dict[LedgerEntry, list[Row]] = {}
        deferred = cache(lambda meeting: _lowered(debts, meeting) | _deferred(books, debts, meeting))
        since = books.as_of - timedelta(self.days)
        asked: dict[_Debt, list[_Debt]] = {}
        under: dict[str, dict[_Debt, None]] = {}
        for same in matters.values():
            for entry, row, share in _taken_by_later_years(books, debt := same[0]):
                if row not in payers.setdefault(entry, []):
                    payers[entry].append(row)
                    spent[entry] = min(entry.amount, spent.get(entry, ZERO) + share)
            if entries := _paid_since(books, debt, spent):
                for entry in entries:
                    payers.setdefault(entry, []).append(debt.row)
                if unsure := [one.row for one in entries if not debt.is_surely_paid_by(books, one)]:
                    reason = _("把{rows}当作了补交的欠款；那里写的人或标的和表里不全一样，不能肯定。")
                    reason = reason.format(rows=title_of_rows(unsure))
                    yield from self.unproved(books, reason, [(debt.row, debt.amount)])
                continue
            # A waiver does not run out, so the meetings of the year in which the rent was due always count.
            first = min(since, date((debt.due or since).year, 1, 1))
            said = _said_of(books, same, partial(_words_on, deferred, same, since), first)
            if all(sums_in(words, with_rates=False) for words in said):
                asked[debt] = same
                for words in "。".join(said).split("。"):
                    if sums_in(words, with_rates=False):
                        under.setdefault(words, {})[debt] = None
        is_unread = bool(asked) and lacks_minutes(books, since, books.as_of)
        for own, allowed in _together(list(asked), under):
            if allowed < _total(own):
                rivals = {e: payers[e] for one in own for e in _arrears(books, one) if e in payers}
                yield self._of_debts(books, [asked[one] for one in own], allowed, rivals, is_unread=is_unread)

    def standing(self, books: Books) -> Iterator[tuple[str, str]]:
        """Yield what the newest tables show as owed."""
        for debt in (one for one, _doubt in books.once(_all_debts) if not one.is_old):
            said = _("{row}仍写着欠 {amount} 元。").format(
                row=title_of_rows([debt.row]), amount=money(debt.amount)
            )
            if debt.due and debt.due >= books.as_of:
                said += _("现在写的付款日是 {day}，还没有到。").format(day=debt.due)
            yield _subject(debt), said

    def _of_debts(
        self,
        books: Books,
        matters: Sequence[Sequence[_Debt]],
        allowed: Decimal,
        rivals: dict[LedgerEntry, list[Row]],
        *,
        is_unread: bool,
    ) -> Flag:
        """Return the flag on the ``matters``, of which meetings ``allowed`` so much in all to wait.

        ``rivals`` are the entries that fit them too, each with the rows that it was taken for.
        """
        own = [same[0] for same in matters]
        debt, is_joint = own[0], len(own) > 1
        message = (
            _("{count} 笔过期的租金看不出缓的是哪几笔，合在一起算，没有分到各笔：共欠 {amount} 元，")
            if is_joint
            else _("「{name}」应在 {due} 前交清，{table}里还欠 {amount} 元，")
        ).format(
            name=debt.name,
            due=debt.due,
            table=debt.row.resource.title,
            count=len(own),
            amount=money(_total(own)),
        )
        if allowed:
            message += _("会议记录里读到缓交或减免的只有 {amount} 元。").format(amount=money(allowed))
        aside = "" if allowed else self._uncounted_meetings(books, debt)
        message += aside
        if is_unread:
            message += _("有的会议记录暂不公开，不知道那里有没有同意缓交。")
        elif not (allowed or aside):
            message += _("没有找到同意缓交的会议。")
        if not all(one.is_stated for one in own):
            message += _("表里没有填付款日，这个日子是从备注、年份或到期日推出来的。")
        if is_old := any(one.is_old for one in own):
            message += _("以后的表里没有找到这笔欠款，也可能后来已经交了。")
        is_inferred = not all(_is_shown_overdue(books, one) for one in own)
        if others := list(dict.fromkeys(row for rows in rivals.values() for row in rows)):
            message += _("{entries}补交的钱看不出是哪一笔的，算给了{rows}；欠着的也可能是那里的。").format(
                entries=title_of_rows([entry.row for entry in rivals]), rows=title_of_rows(others)
            )
        if paid := dict.fromkeys(e for one in own for e in _uncounted(books, one) if e not in rivals):
            message += _("账上另有 {amount} 元可能是交的这笔租金，表里没有算，这里也没有减去。").format(
                amount=money(sum((one.amount for one in paid), ZERO))
            )
        elif is_inferred and not (is_joint or rivals):
            shown = reporting_day(debt.row.resource, books.as_of)
            later = [one.row for one in books.incomes if one.day > shown and debt.is_cited_in(one.summary)]
            message += (
                _("制表以后的账上，{rows}写着这份合同或欠款人，但看不出交清了这一笔。").format(
                    rows=title_of_rows(later)
                )
                if later
                else _("制表以后的账上，也没有找到这笔钱。")
            )
        return self.flag(
            [*(one.row for same in matters for one in same), *others, *(one.row for one in (*paid, *rivals))],
            _total(own) - allowed,
            message,
            day=debt.due if debt.is_stated else reporting_day(debt.row.resource, books.as_of),
            subject=_subject(debt),
            is_likely=is_inferred or is_unread or is_old or is_joint or bool(rivals or aside),
            is_dated=debt.is_stated,
        )

    def _uncounted_meetings(self, books: Books, debt: _Debt) -> str:
        """Return the meetings that speak of a debt's rent, each with why it does not count."""
        since = max(debt.row.day("签订日") or date.min, (debt.due or books.as_of) - timedelta(self.days))

        def is_about(meeting: Meeting) -> bool:
            # The meeting that let the thing speaks of its rent too.
            is_later = meeting.days[0] > since
            return bool(_DELAY.search(meeting.text) or (is_later and _ANY_RENT.search(meeting.text)))

        def names(text: str) -> bool:
            is_named = debt.is_named_in(text) and not books.once(_citing)(text)
            return bool(is_named or debt.is_cited_in(text) or _EVERYBODY.search(text))

        def why(meeting: Meeting) -> str:
            words = "。".join(meeting.sentences)
            if (until := min(_until(meeting, words), _term_end(meeting, words, debt))) < books.as_of:
                return _("只缓到 {day}，已经过了").format(day=until)
            is_deferral = any(map(_DEFERRED.search, meeting.sentences))
            if is_deferral and (books.as_of - meeting.days[0]).days > self.days:
                return _("会后已经过了 {days} 天（程序的默认值）").format(days=self.days)
            if (debt.row.day("签订日") or date.min) > max(meeting.days):
                return _("合同是会后才签的")
            return _("没有读到同意缓交这一笔")

        return uncounted(books, debt.row, names, why, is_about)


def _subject(debt: _Debt) -> str:
    # A contract's row owes its own year's rent; a receivable is one debt in every table.
    return lasting_name(debt.row) + (f"/{debt.row.resource.period.text}" if _is_contract(debt.row) else "")


def _said_of(books: Books, same: Sequence[_Debt], pick: Callable[[Meeting], str], since: date) -> list[str]:
    """Return the words that let a debt off; the reader is told of minutes that do not say whose it is."""
    readings = books.once(readings_of)
    before = len(readings)
    said = said_on(books, same[0].row, same[0].amount, pick, since)
    for at, one in enumerate(readings[before:], before):
        if not (_EVERYBODY.search(one.text) or any(debt.is_cited_in(one.text) for debt in same)):
            doubt = _("原话里没有找到{row}的欠款人或合同号，说的也可能是别人。")
            readings[at] = one._replace(aside=one.aside + doubt.format(row=title_of_rows([one.row])))
    return said


def _named_in(debts: Sequence[_Debt], text: str) -> set[_Debt]:
    """Return the debts that ``text`` names; the words for a cited tenant's thing name no other's."""
    named = {debt for debt in debts if debt.is_named_in(text)}
    cited = {debt for debt in named if debt.is_cited_in(text)}
    if not cited or "等" in text or _EVERYBODY.search(text):
        return named
    free = pairs_of(text).difference(*(pairs_of(debt.name) for debt in cited))
    keys = {debt.row.text("合同号") for debt in cited} - {""}
    return cited | {
        debt
        for debt in named
        if free & pairs_of(_ANY_RENT.sub("", debt.name))
        or debt.row.text("合同号") in keys
        or any(same_party(debt.party, one.party) for one in cited)
    }


def _until(meeting: Meeting, words: str) -> date:
    """Return the last day to which a meeting's ``words`` defer; the last of all if they name none."""
    named, day = ",".join(_UNTIL.findall(plain(words))), meeting.days[0]
    ends = [end for _start, end in days_named(named, day + timedelta(240))]
    for year, is_next, quarter in _QUARTER.findall(with_digits(named)):
        month = 3 * int(in_figures(quarter))
        own = int(year) if year else day.year + bool(is_next or month < day.month)
        ends.append(date(own, month, monthrange(own, month)[1]))
    return max(ends, default=date.max)


def _term_end(meeting: Meeting, words: str, debt: _Debt) -> date:
    """Return the end of the months or days for which ``words`` defer a debt, else the last day of all."""
    start, ends = max(*meeting.days, debt.due or date.min), []
    for months, days in _FOR_TERM.findall(plain(words)):
        count = in_figures((months or days).replace("两", "二") or "6")
        if not count.isdigit() or start.year > date.max.year - 10:
            return date.max
        if days:
            ends.append(start + timedelta(int(count)))
        else:
            year, month = divmod(start.year * 12 + start.month - 1 + int(count), 12)
            ends.append(date(year, month + 1, min(start.day, monthrange(year, month + 1)[1])))
    return max(ends, default=date.max)


def _waived(debt: _Debt, said: Iterable[str]) -> Iterator[str]:
    """Yield the clauses of ``said`` that waive a sum or a share, and so outlast a deferral beside them."""
    for words in said:
        if sums_in(own := _in_yuan(debt, "，".join(filter(_is_waiver, clauses_of(words))))):
            yield own


def _is_waiver(words: str) -> bool:
    return "免" in words and not _WAITING.search(words)


def _total(debts: Iterable[_Debt]) -> Decimal:
    return sum((debt.amount for debt in debts), ZERO)


def _together(
    debts: Sequence[_Debt], under: dict[str, dict[_Debt, None]]
) -> Iterator[tuple[list[_Debt], Decimal]]:
    """Yield the debts that are ``under`` the same words as one group, with what is deferred of it in all."""
    head = {debt: debt for debt in debts}
    for own in under.values():
        heads, first = {head[debt] for debt in own}, head[next(iter(own))]
        if len(heads) > 1:
            head = {debt: first if one in heads else one for debt, one in head.items()}
    groups: dict[_Debt, list[_Debt]] = {}
    for debt, one in head.items():
        groups.setdefault(one, []).append(debt)
    allowed = dict.fromkeys(groups, ZERO)
    # A sum that is stated again for the same debts counts once.
    for covered, amount in {(tuple(own), excused([words], _total(own))) for words, own in under.items()}:
        allowed[head[covered[0]]] += amount
    return ((group, allowed[one]) for one, group in groups.items())


def _words_on(
    deferred: Callable[[Meeting], dict[_Debt, str]], same: Sequence[_Debt], since: date, meeting: Meeting
) -> str:
    """Return a meeting's words that let a debt off; of a meeting before ``since``, only a waiver."""
    words = next(filter(None, map(deferred(meeting).get, same)), "")
    return words if max(meeting.days) >= since or _is_waiver(words) else ""


def _deferred(books: Books, debts: Sequence[_Debt], meeting: Meeting) -> dict[_Debt, str]:
    """Return the clauses that defer each debt: by name, all of them, or by a sum that names none."""
    is_agreed = any(map(_AGREED.search, meeting.sentences))
    clauses = {
        sentence: "，".join(
            one
            for one in clauses_of(sentence)
            if _DEFERRED.search(one) and (is_agreed or not _ASKED.search(one))
        )
        for sentence in filter(_DEFERRED.search, meeting.sentences)
    }
    if not (passed := "。".join(sentence for sentence, own in clauses.items() if own)):
        return {}
    topic = meeting.sentences[0]
    text = "。".join([topic, passed])
    if not _ANY_RENT.search(text) or _until(meeting, passed) < books.as_of:
        return {}
    for sentence, words in clauses.items():
        if words and not sums_in(words) and not _REST.search(words):
            # 旧欠 900 元，同意缓交.
            owed = (one for one in clauses_of(sentence) if _ANY_RENT.search(one) and not _REST.search(one))
            clauses[sentence] = "，".join([*filter(sums_in, owed), words])
    named = {sentence: _named_in(debts, sentence) for sentence in clauses}
    for sentence, own in named.items():
        if len(own) == 1 and len(sums_in(clauses[sentence])) > 1:
            clauses[sentence] = "，".join(parts_on(clauses[sentence], next(iter(own)).is_named_in))
    # The topic is read with the resolution, which may say whose rent it is.
    granting = (one for one, words in clauses.items() if words and (one != topic or _AGREED.search(one)))
    in_text = _named_in(debts, text).union(*(named[one] for one in granting))
    meant = [debt for debt in debts if _EVERYBODY.search(passed) or debt in in_text]
    if not meant and sums_in("。".join(clauses.values()), with_rates=False):
        meant = [debt for debt in debts if not are_apart(debt.name, text)]
    found = {}
    for debt in (one for one in meant if (one.row.day("签订日") or date.min) <= max(meeting.days)):
        said = [words for one, words in clauses.items() if words and (debt in named[one] or not named[one])]
        if _term_end(meeting, "。".join(said), debt) >= books.as_of:
            found[debt] = "。".join(_in_yuan(debt, words) for words in said)
        elif waived := "。".join(_waived(debt, said)):
            found[debt] = waived
    return found


def _lowered(debts: Sequence[_Debt], meeting: Meeting) -> dict[_Debt, str]:
    """Return for each contract whose rent a meeting sets lower, in one sum, words that waive the rest."""
    found = {}
    for sentence in meeting.sentences:
        if (match := _LOWERED.search(sentence)) and _ANY_RENT.search(sentence, 0, match.start()):
            rents = sums_in(sentence[match.end() :], with_rates=False)
            own = [debt for debt in debts if _is_contract(debt.row) and debt.is_named_in(sentence)]
            is_granted = _AGREED.search(sentence) or not _ASKED.search(sentence)
            if is_granted and len(rents) == len(own) == 1:
                row = own[0].row
                if (cut := (row.number("本年应收") or ZERO) - rents[0]) > 0:
                    found[own[0]] = _of_row(f"减免{cut}元", row)
    return found


def _in_yuan(debt: _Debt, words: str) -> str:
    """Return ``words``; if all that they defer is a share, with the sum that this is of the debt's rent."""
    deferring = [one for one in clauses_of(words) if _DEFERRED.search(one)]
    rent = debt.row.number("本年应收" if _is_contract(debt.row) else "应收") or debt.amount
    if len(deferring) > 1:
        return words
    clause = "".join(deferring)
    said = as_share_of(rent, clause) or _as_months_of(debt.row.number("年租金") or rent, clause)
    return _of_row(said, debt.row) if said else words


def _as_months_of(rent: Decimal, clause: str) -> str:
    """Return words that waive the sum, if ``clause`` waives some months of a year's ``rent``; else ""."""
    months = _MONTHS.findall(plain(clause))
    if len(months) != 1 or "免" not in clause or _WAITING.search(clause) or sums_in(clause):
        return ""
    count = in_figures(months[0].replace("两", "二"))
    return f"减免{rent * Decimal(count) / 12:.2f}元" if count.isdigit() else ""


def _of_row(words: str, row: Row) -> str:
    """Return ``words`` as those of one row: debts under the same words would share one sum."""
    return f"{words}，{row.resource.stem}/{row.line}"


def _is_contract(row: Row) -> bool:
    return row.resource.item.name == "contracts"


def _debts(books: Books) -> Iterator[tuple[_Debt, str]]:
    """Yield the newest tables' debts, then the older ones that no table carries on, each with any doubt."""
    current = [*current_rows(books, "contracts"), *current_rows(books, "receivables")]
    yield from ((debt, "") for row in current if (debt := _debt(books, row, is_old=False)))
    newest, rows = set(current), (*books.rows("contracts"), *books.rows("receivables"))
    old = [debt for row in reversed(rows) if row not in newest and (debt := _debt(books, row, is_old=True))]
    index: dict[str, list[Row]] = {}
    for row in rows if old else ():
        for key in {lasting_key(row)} if _is_contract(row) else _debtor(row) if _is_rent(row) else ():
            index.setdefault(key, []).append(row)
    held = [one.period.end for item in ("contracts", "receivables") for one in books.unusable(item)]
    for debt in old:
        keys = (lasting_key(debt.row), *_debtor(debt.row))
        listed = max((_carried(debt, row) for key in keys for row in index.get(key, ())), default=ZERO)
        if listed < debt.amount:
            doubt = _("「{table}」第 {line} 行有欠款；以后的表里列得少了，或者表不能用，不知道交了没有。")
            yield (
                debt,
                doubt if listed > 0 or any(end >= debt.row.resource.period.end for end in held) else "",
            )


def _all_debts(books: Books) -> list[tuple[_Debt, str]]:
    return list(_debts(books))


def _citing(books: Books) -> Callable[[str], bool]:
    """Return the test of whether a text names the contract or the tenant of any debt."""
    return cache(lambda text: any(debt.is_cited_in(text) for debt, _doubt in books.once(_all_debts)))


def _unstated(books: Books) -> Iterator[tuple[Row, Decimal]]:
    """Yield the contracts of which no cell tells whether the rent that is due came in, with that rent."""
    for row in books.rows("contracts"):
        rent, due = row.number("本年应收"), row.day("约定付款日")
        if rent is None and (due or _runs_in_period(row)):
            rent = round(lease_of(row).rent or ZERO, 2) - (row.number("已收") or ZERO)
        if rent and rent > 0 and row.number("欠收") is None and not (due and due >= books.as_of):
            yield row, rent


def _runs_in_period(row: Row) -> bool:
    period, start = row.resource.period, row.day("开始日") or row.day("签订日") or date.min
    is_ended = row.text("状态") == "已终止" or (row.day("到期日") or date.max) < period.start
    return start <= period.end and not is_ended


def _debt(books: Books, row: Row, *, is_old: bool) -> _Debt | None:
    name, party, owed, day = (
        ("标的", "承包方", "欠收", "约定付款日") if _is_contract(row) else ("事由", "对方", "尚欠", "约定日")
    )
    if (amount := row.number(owed) or ZERO) <= 0 or not _is_rent(row):
        return None
    due = row.day(day)
    return _Debt(
        row, row.text(name), row.text(party), amount, due or _implied_day(books, row), bool(due), is_old
    )


def _is_rent(row: Row) -> bool:
    return bool(_is_contract(row) or row.text("合同号") or _RENT.search(row.text("事由") + row.text("对方")))


def _debtor(row: Row) -> set[str]:
    return {row.text("合同号"), party_of(row.text("承包方") or row.text("对方"))} - {""}


def _carried(debt: _Debt, row: Row) -> Decimal:
    """Return how much of an older table's debt ``row`` lists again; it is of the same contract or party."""
    period, end = debt.row.resource.period, row.resource.period.end
    if end < period.end or (end == period.end and row.resource.item.name == debt.row.resource.item.name):
        return ZERO
    if _is_contract(row):
        if has_other_party(debt.row, row) and not is_same_thing(debt.row, row):
            return ZERO
        most = max(row.number("本年应收") or ZERO, row.number("已收") or ZERO)
        return most - (row.number("年租金") or debt.row.number("本年应收") or most)
    keys, day = {row.text("合同号"), debt.row.text("合同号")} - {""}, row.day("约定日")
    if len(keys) > 1:
        return ZERO
    if plain(row.text("事由")) != plain(debt.name) or _is_contract(debt.row):
        years = years_in(row.text("事由"), end) or ({day.year} if day else set())
        ours = years_in(debt.name, period.end) or {period.end.year, (debt.due or period.end).year}
        if years and years.isdisjoint(ours):
            return ZERO
    return row.number("应收") or row.number("尚欠") or ZERO


def _implied_day(books: Books, row: Row) -> date | None:
    """Return the day that the remark sets, or else the end of a past year or term that the rent is for."""
    period, remark = row.resource.period, plain(row.text("备注"))
    year = period.end.year
    named = _YEAR_OWED.findall(f"{plain(row.text('事由'))},{remark}")
    owed_for = min(year, max((int(one or year - 1) for one in named), default=year))
    remark = with_digits(remark)
    terms = ",".join(filter(_TERMS.search, re.split("[,;。]", re.sub("年[底末]", "年12月", remark))))
    # Seen from September, a month without a year is one of that year.
    if days := [end for _start, end in days_named(books.without_citations(terms), date(owed_for, 9, 2))]:
        return max(days)
    ends = (row.day("到期日"), date(owed_for, 12, 31) if owed_for < year or period.end.month == 12 else None)
    return min((end for end in ends if end and end < books.as_of), default=None)


def _is_put_off(books: Books, debt: _Debt) -> bool:
    """Return whether only its stated day keeps a debt from being overdue, against the rest of its row."""
    if not (debt.is_stated and debt.due and debt.due >= books.as_of):
        return False
    is_far = _is_contract(debt.row) and debt.due > debt.row.resource.period.end + timedelta(92)
    return is_far or (_implied_day(books, debt.row) or date.max) < books.as_of


def _is_next_year(books: Books, debt: _Debt) -> bool:
    """Return whether a year's rent is not yet due only since its stated day is in a later year."""
    due = debt.due if debt.is_stated and _is_contract(debt.row) else None
    is_later = due is not None and due >= books.as_of and due.year > debt.row.resource.period.end.year
    return is_later and not _is_put_off(books, debt)


def _is_said_paid(books: Books, debt: _Debt) -> bool:
    """Return whether the remark on a debt that is not yet due tells of more money than 已收 has."""
    if debt.due is None or debt.due < books.as_of:
        return False
    said = (_SAID_PAID.search(one) for one in clauses_of(debt.row.text("备注")) if not DEPOSIT.search(one))
    return any(match and (match[1] or not debt.row.number("已收")) for match in said)


def _may_be_partly_due(books: Books, debt: _Debt) -> bool:
    """Return whether the words on a debt that is not yet due speak of arrears or instalments at all."""
    is_waiting = debt.due is not None and debt.due >= books.as_of
    return is_waiting and bool(_UNPAID_OR_IN_PARTS.search(debt.row.text("备注")))


def _is_shown_overdue(books: Books, debt: _Debt) -> bool:
    shown, due = reporting_day(debt.row.resource, books.as_of), debt.due or date.max
    return due < shown or (not debt.is_stated and due == shown < books.as_of)


def _why_unknown(books: Books, debt: _Debt) -> str:
    """Return why it cannot be told whether a debt is overdue, with places for its table and line."""
    if debt.due is None:
        return _("「{table}」第 {line} 行有欠款，没有写哪天该交，不知道是否过期。")
    if _is_shown_overdue(books, debt) or _is_paid_in_time(books, debt):
        return ""
    since = reporting_day(debt.row.resource, books.as_of) + timedelta(1)
    if not books.covers(since, debt.due + timedelta(1)):
        return _("「{table}」第 {line} 行的欠款在制表以后到期，那时的账不全，不知道交了没有。")
    if any(one.amount == debt.amount for one in _rents(books, debt, since)):
        return _("「{table}」第 {line} 行的欠款在制表以后到期，账上有一笔金额相同的租金，不能肯定是它。")
    return ""


def _is_paid_in_time(books: Books, debt: _Debt) -> bool:
    """Return whether a contract's rent fell due after its table was drawn up, and the ledger has it."""
    # What a contract of an earlier table brings in may be for any year.
    if _is_shown_overdue(books, debt) or not _is_contract(debt.row):
        return False
    later = _rents(books, debt, reporting_day(debt.row.resource, books.as_of) + timedelta(1))
    end = max(debt.row.resource.period.end, debt.due or date.min) if debt.is_old else date.max
    return sum(one.amount for one in later if one.day <= end and debt.is_paid_by(books, one)) >= debt.amount


def _rents(books: Books, debt: _Debt, since: date) -> Iterator[LedgerEntry]:
    """Yield the incomes from ``since`` on that may be rent; a deposit or a penalty is none."""
    for one in (one for one in books.incomes if one.day >= since):
        is_like = one.category in RENT.categories or _ANY_RENT.search(one.summary)
        if (is_like or party_of(debt.party) in one.summary) and not is_other_nature(RENT, one, debt.name):
            yield one


def _arrears(books: Books, debt: _Debt) -> Iterator[LedgerEntry]:
    """Yield what the ledger has for a debt after the table's end, and not as another year's."""
    end = debt.row.resource.period.end
    years = {end.year, (debt.due or end).year, *years_in(debt.name, end)}
    return (
        one
        for one in books.incomes
        if one.day > end
        and (_ARREARS.search(one.summary) or f"{end.year}年" in plain(one.summary))
        and debt.is_paid_by(books, one)
        and not is_other_nature(RENT, one, debt.name)
        and not (
            _is_contract(debt.row)
            and _YEAR.search(one.summary)
            and years.isdisjoint(years_in(one.summary, one.day))
        )
    )


def _taken_by_later_years(books: Books, debt: _Debt) -> Iterator[tuple[LedgerEntry, Row, Decimal]]:
    """Yield the arrears that a later year's 已收 needs, each with that row and its share."""
    arrears = list(_arrears(books, debt))
    for link in books.once(all_links) if arrears else ():
        stated = link.stated
        if stated.kind is RENT and stated.start > debt.row.resource.period.end:
            taken = [one for one in arrears if one in link.entries]
            if not (taken and link.is_comparable(books)):
                continue
            rents = (one for one in _rents(books, debt, stated.start) if debt.is_paid_by(books, one))
            others = {*link.all_entries, *(one for one in rents if one.day <= stated.end)}.difference(taken)
            # What exceeds the year's own rent may be this very debt.
            own = min(link.booked, stated.row.number("年租金") or link.booked)
            need = own - sum(one.amount for one in others)
            for one in taken:
                if (share := min(need, one.amount)) > 0:
                    need -= share
                    yield one, stated.row, share


def _paid_since(books: Books, debt: _Debt, spent: dict[LedgerEntry, Decimal]) -> list[LedgerEntry]:
    """Return the arrears that pay all of a debt with what is not ``spent`` of them, and spend that."""
    rest, shares = debt.amount, {}
    for one in _arrears(books, debt):
        if share := min(rest, one.amount - spent.get(one, ZERO)):
            shares[one], rest = spent.get(one, ZERO) + share, rest - share
    if rest:
        return []
    spent.update(shares)
    return list(shares)


def _uncounted(books: Books, debt: _Debt) -> list[LedgerEntry]:
    """Return what the ledger has for a debt since its table's period began, and no table counts."""
    period, counted = debt.row.resource.period, books.once(_counted)
    is_running = _is_contract(debt.row)
    return [
        one
        for one in _rents(books, debt, period.start)
        if one not in counted
        and debt.is_paid_by(books, one)
        and (
            period.end.year in (years_in(one.summary, one.day) or {one.day.year})
            if is_running
            else _ARREARS.search(one.summary)
        )
    ]


def _counted(books: Books) -> set[LedgerEntry]:
    return {entry for link in books.once(all_links) for entry in link.entries}
