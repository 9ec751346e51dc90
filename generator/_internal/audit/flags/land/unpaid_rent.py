"""Rent that is still owed after the agreed day."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from decimal import Decimal
from functools import cache, partial

from generator._internal.audit.flags.flagged_rows import lasting_name
from generator._internal.audit.flags.income.linked import linked_entries
from generator._internal.audit.flags.land.lowered_rent import lowered_rents
from generator._internal.audit.flags.land.rent_debts import (
    ANY_RENT,
    Debt,
    all_debts,
    citing_any,
    is_contract,
    is_next_year,
    is_put_off,
    is_said_paid,
    is_shown_overdue,
    may_be_partly_due,
    total_owed,
    unstated_rents,
)
from generator._internal.audit.flags.land.rent_minutes import (
    DEFERRED,
    DELAY,
    EVERYBODY,
    deferrals,
    deferred_until,
    defers_unread_part,
    grouped,
    reductions,
    said_of,
    term_end,
    words_on,
)
from generator._internal.audit.flags.land.rent_payments import (
    arrears_paid,
    is_paid_in_time,
    paid_since,
    taken_by_later_years,
    uncounted_payments,
    why_unknown,
)
from generator._internal.audit.flags.like_entries import Sought, said_of_like_entries
from generator._internal.audit.flags.meetings.uncounted_meetings import uncounted
from generator._internal.audit.flags.red_flag import RedFlag, title_of_rows
from generator._internal.checks.books.minutes.meetings import Meeting, lacks_minutes
from generator._internal.checks.books.phrases.written_sums import sums_in
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import are_apart, without_others
from generator._internal.checks.calendar.dates import reporting_day
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.model.table import ZERO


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
        "其余的照样问；一个钱数管着几笔欠款，或者只写了几户的，合在一起算；此外没有写这一笔的合同、欠款人或标的，又不是对所有人的，不算。会后才签的合同不算在内。"
        "该交的那一年或以后的会议减免的，不会过期。"
        "「欠收」空着的，按「本年应收」减「已收」算；算不出来、又有租金该收的，列为没有比对。"
        "账上写着别的合同号、或者别的欠款人的钱，不算交了这一笔。"
        "那一期起表里没有算、而对方相同、写着欠款人或者金额相同的收入，不减去，在疑点里列出。"
        "已经算作以后一年「已收」的钱，不再算作补交。补交的钱写的人或标的和表里不全一样的，列为没有比对。"
        "会议只缓交、减免一半或几成的，和减免几个月的，按该收的租金折成钱数；把租金减为一个总数的，差额算作减免。"
        "按亩减免的，乘以会议写的亩数，没有写就用合同的；只说一部分、算不出是多少的，照全数问，并附上原话。"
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
        yield from self.unproved(books, reason, list(unstated_rents(books)))
        yield from lowered_rents(self, books)
        reason = _("有的欠款的付款日还没有到，但按备注、年份或合同的期限早该交了，不知道哪个对。")
        put_off = [(one.row, one.amount) for one, _doubt in books.once(all_debts) if is_put_off(books, one)]
        yield from self.unproved(books, reason, put_off)
        reason = _("有的合同「本年应收」还欠着，付款日却写在以后的年份，不知道合同是不是这样约定的。")
        moved = [(one.row, one.amount) for one, _doubt in books.once(all_debts) if is_next_year(books, one)]
        yield from self.unproved(books, reason, moved)
        reason = _("有的租金表里还欠着，备注却像是说已经交了，不知道哪个对，也不知道钱在哪里。")
        paid = [(one.row, one.amount) for one, _doubt in books.once(all_debts) if is_said_paid(books, one)]
        yield from self.unproved(books, reason, paid)
        reason = _("有的欠款的付款日还没有到，备注却提到没有交或者分期交，不知道有没有已经过期的部分。")
        listed = {row for row, _amount in (*put_off, *moved, *paid)}
        early = (one for one, _doubt in books.once(all_debts) if may_be_partly_due(books, one))
        yield from self.unproved(books, reason, [(d.row, d.amount) for d in early if d.row not in listed])
        debts: list[Debt] = []
        matters: dict[object, list[Debt]] = {}
        for debt, doubt in books.once(all_debts):
            debts.append(debt)
            if debt.due is not None and debt.due >= books.as_of:
                continue
            if reason := doubt or why_unknown(books, debt):
                reason = reason.format(
                    table=debt.row.resource.title, line=debt.row.line, due=debt.due, day=books.last_day
                )
                yield self.not_compared(books, reason, debt.amount)
            elif debt.due is not None and not is_paid_in_time(books, debt):
                key = debt.row.text("合同号")
                matters.setdefault((key, debt.amount, debt.due.year) if key else debt, []).append(debt)
        spent: dict[LedgerEntry, Decimal] = {}
        payers: dict[LedgerEntry, list[Row]] = {}
        deferred = cache(lambda meeting: reductions(debts, meeting) | deferrals(books, debts, meeting))
        since = books.as_of - timedelta(self.days)
        asked: dict[Debt, list[Debt]] = {}
        under: dict[str, dict[Debt, None]] = {}
        for same in matters.values():
            for entry, row, share in taken_by_later_years(books, debt := same[0]):
                if row not in payers.setdefault(entry, []):
                    payers[entry].append(row)
                    spent[entry] = min(entry.amount, spent.get(entry, ZERO) + share)
            if entries := paid_since(books, debt, spent):
                for entry in entries:
                    payers.setdefault(entry, []).append(debt.row)
                if unsure := [one.row for one in entries if not debt.is_surely_paid_by(books, one)]:
                    reason = _("把{rows}当作了补交的欠款；那里写的人或标的和表里不全一样，不能肯定。")
                    reason = reason.format(rows=title_of_rows(unsure))
                    yield from self.unproved(books, reason, [(debt.row, debt.amount)])
                continue
            # A waiver does not run out, so the meetings of the year in which the rent was due always count.
            first = min(since, date((debt.due or since).year, 1, 1))
            said = said_of(books, same, partial(words_on, deferred, same, since), first)
            if all(sums_in(words, with_rates=False) for words in said):
                asked[debt] = same
                for words in "。".join(said).split("。"):
                    if sums_in(words, with_rates=False):
                        under.setdefault(words, {})[debt] = None
        is_unread = bool(asked) and lacks_minutes(books, since, books.as_of)
        for own, allowed in grouped(list(asked), under):
            if allowed < total_owed(own):
                rivals = {e: payers[e] for one in own for e in arrears_paid(books, one) if e in payers}
                yield self._of_debts(books, [asked[one] for one in own], allowed, rivals, is_unread=is_unread)

    def standing(self, books: Books) -> Iterator[tuple[str, str]]:
        """Yield what the newest tables show as owed."""
        for debt in (one for one, _doubt in books.once(all_debts) if not one.is_old):
            said = _("{row}仍写着欠 {amount} 元。").format(
                row=title_of_rows([debt.row]), amount=money(debt.amount)
            )
            if debt.due and debt.due >= books.as_of:
                said += _("现在写的付款日是 {day}，还没有到。").format(day=debt.due)
            yield _subject(debt), said

    def _of_debts(
        self,
        books: Books,
        matters: Sequence[Sequence[Debt]],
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
            amount=money(total_owed(own)),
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
        is_inferred = not all(is_shown_overdue(books, one) for one in own)
        if others := list(dict.fromkeys(row for rows in rivals.values() for row in rows)):
            message += _("{entries}补交的钱看不出是哪一笔的，算给了{rows}；欠着的也可能是那里的。").format(
                entries=title_of_rows([entry.row for entry in rivals]), rows=title_of_rows(others)
            )
        paid = dict.fromkeys(e for one in own for e in uncounted_payments(books, one) if e not in rivals)
        shown = reporting_day(debt.row.resource, books.as_of)
        is_searched = is_inferred and not (paid or is_joint or rivals)
        later = [e for e in books.incomes if is_searched and e.day > shown and debt.is_cited_in(e.summary)]
        counted = (one for one in books.once(linked_entries) if one.day <= shown)
        like = said_of_like_entries(
            books,
            (Sought([one.party], [one.amount], one.row.resource.period.start) for one in own),
            (one.row for one in (*paid, *rivals, *later, *counted)),
        )
        if paid:
            message += _("账上另有 {amount} 元可能是交的这笔租金，表里没有算，这里也没有减去。").format(
                amount=money(sum((one.amount for one in paid), ZERO))
            )
        elif later:
            message += _("制表以后的账上，{rows}写着这份合同或欠款人，但看不出交清了这一笔。").format(
                rows=title_of_rows([one.row for one in later])
            )
        elif is_searched and not like:
            message += _("制表以后的账上，也没有找到这笔钱。")
        return self.flag(
            [*(one.row for same in matters for one in same), *others, *(one.row for one in (*paid, *rivals))],
            total_owed(own) - allowed,
            message + like,
            day=debt.due if debt.is_stated else shown,
            subject=_subject(debt),
            is_likely=is_inferred or is_unread or is_old or is_joint or bool(rivals or aside),
            is_dated=debt.is_stated,
        )

    def _uncounted_meetings(self, books: Books, debt: Debt) -> str:
        """Return the meetings that speak of a debt's rent, each with why it does not count."""
        since = max(debt.row.day("签订日") or date.min, (debt.due or books.as_of) - timedelta(self.days))

        def is_about(meeting: Meeting) -> bool:
            if (debt.row.day("签订日") or date.min) > max(meeting.days) and not names(meeting.text):
                return False
            # The meeting that let the thing speaks of its rent too.
            is_later = meeting.days[0] > since
            return bool(DELAY.search(meeting.text) or (is_later and ANY_RENT.search(meeting.text)))

        def names(text: str) -> bool:
            is_named = debt.is_named_in(text) and not books.once(citing_any)(text)
            return bool(is_named or debt.is_cited_in(text) or EVERYBODY.search(text))

        def is_own(text: str) -> bool:
            return names(without_others(text, debt.name, debt.row.leads))

        def may_name(text: str) -> bool:
            is_anybody = DELAY.search(text) and ANY_RENT.search(text) and not are_apart(debt.name, text)
            return names(text) or bool(is_anybody and not books.once(citing_any)(text))

        def why(meeting: Meeting) -> str:
            words = "。".join(meeting.sentences)
            if (until := min(deferred_until(meeting, words), term_end(meeting, words, debt))) < books.as_of:
                return _("只缓到 {day}，已经过了").format(day=until)
            is_deferral = any(map(DEFERRED.search, meeting.sentences))
            if is_deferral and (books.as_of - meeting.days[0]).days > self.days:
                return _("会后已经过了 {days} 天（程序的默认值）").format(days=self.days)
            if (debt.row.day("签订日") or date.min) > max(meeting.days):
                return _("合同是会后才签的")
            if defers_unread_part(words):
                return _("像是只缓交或减免一部分，没有读出是多少")
            return _("没有读到同意缓交这一笔")

        # Meetings on other things are quoted only where there is none on its own.
        return uncounted(books, debt.row, is_own, why, is_about) or uncounted(
            books, debt.row, may_name, why, is_about
        )


def _subject(debt: Debt) -> str:
    # A contract's row owes its own year's rent; a receivable is one debt in every table.
    return lasting_name(debt.row) + (f"/{debt.row.resource.period.text}" if is_contract(debt.row) else "")
