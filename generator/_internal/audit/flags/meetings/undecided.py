"""Red flags on large payments that no meeting on record decided.

A *decision* is what the minutes show for one payment. A *reading* is a passage of the minutes that let a
payment pass, kept so that a person can read it again. A *link* joins a sum that a table states with the
ledger's entries for it (see ``checks.books.links``).
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date, timedelta
from decimal import Decimal
from itertools import accumulate
from statistics import median
from typing import ClassVar

from generator._internal.audit.flags.flagged_rows import quoted
from generator._internal.audit.flags.income.beyond_sums import instalments_beyond_sums, readings_beyond_sums
from generator._internal.audit.flags.income.households import household_payouts
from generator._internal.audit.flags.income.linked import all_links
from generator._internal.audit.flags.meetings.uncounted_meetings import lost_vote, undecided
from generator._internal.audit.flags.meetings.under_meetings import AROUND, further_payments
from generator._internal.audit.flags.payments.collected_money import handed_on
from generator._internal.audit.flags.payments.likeness import (
    PAY,
    SERVICE,
    is_routine,
    is_running_cost,
    total_of,
)
from generator._internal.audit.flags.payments.nearby import (
    in_order,
    later_than,
    payments_around,
    said_of_left_out,
)
from generator._internal.audit.flags.red_flag import LARGE_EXPENSE, RedFlag, said_of_inferred, title_of_rows
from generator._internal.audit.flags.works.rises import CHANGE, allowed_price
from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.decisions import (
    COSTS_NOTHING,
    OVERRUN,
    Decision,
    DecisionState,
    decision_of,
    inferred_reading,
)
from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.phrases.entry_parts import interest_in
from generator._internal.checks.books.readings import Reading, last_change, readings_of, take_readings
from generator._internal.checks.books.resolutions import resolved_on
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.books.wording import subject_of
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.system.lazy_regex import lazy_regex

_WAGES = affirmed("工资|报酬|补贴|误工|用工|个工|绩效|津贴")
_UPKEEP = affirmed(f"工资|[电水]费|{SERVICE}|社保|保险")
_RUNNING = affirmed(f"{_UPKEEP.pattern}|月份?")
_UTILITY = affirmed("[电水气]费|水电|[用供][水电]|电量")
_HANDED_ON = affirmed(
    "代[发缴]|补偿[费款]|安置补助|[退缴]税|税款|退(?![耕休役伍])[^，,；;。]*(?:押金|保证金)"
)
_CITES = lazy_regex("[经按据].*会|会.*(?:决|通过|同意)")
# A payment of one subject in this many months is a running cost.
_MONTHS = 3
_PASSED = (DecisionState.DECIDED, DecisionState.LIKELY)


class _Undecided(RedFlag):
    """Payments above ``large_expense`` whose decision is in the state ``state``."""

    state: ClassVar[DecisionState]
    kind = N_("未经决议")
    why = N_("大额支出应当由会议决定。备注里写了字不等于开过会，所以要和会议记录对照。")
    look_at = N_("会议记录本、签到表和表决结果。")
    needs = (LEDGER,)
    also_reads = ("meeting", "projects", "tenders", "debts", "distribution", "land_compensation", "cadre_pay")

    large_expense: Decimal = LARGE_EXPENSE

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield one flag for the large payments on each thing, or under each sum that a meeting allowed."""
        groups: dict[object, list[tuple[LedgerEntry, Decision]]] = {}
        unknown: list[LedgerEntry] = []
        claimed: list[tuple[Row, Decimal]] = []
        decisions = books.once(_Decisions)
        asked = dict(decisions.above(self.large_expense))
        for entry, decision in asked.items():
            if decision.state is DecisionState.LIKELY and not decision.meeting:
                claimed.append((entry.row, entry.amount))
            elif (decision.limit or decision.state in _PASSED) and self.state is DecisionState.OTHER_MATTER:
                books.once(readings_of).extend(decisions.readings[entry])
            elif decision.state is self.state:
                books.once(readings_of).extend(
                    one for one in decisions.readings[entry] if last_change(one.later)
                )
            if decision.state is self.state:
                keys = tuple(books.citations(entry.summary + entry.remark))
                thing = (
                    decisions.instalments.get(entry)
                    or _purchase(entry, decision)
                    or (keys or (subject_of(entry.summary), entry.remark, entry.day.year, entry.day.month))
                )
                groups.setdefault((decision.day, decision.passed) if decision.limit else thing, []).append(
                    (entry, decision)
                )
            if decision.state is DecisionState.UNKNOWN:
                unknown.append(entry)
        is_set = "large_expense" in books.config.settings.thresholds
        line = _("大额的线是县里定的 {line} 元。") if is_set else _("大额的线是程序的默认值 {line} 元。")
        for payments in groups.values():
            (first, decision), total = payments[0], sum((entry.amount for entry, _d in payments), kinds.ZERO)
            paid = (
                _("{day} 付了 {amount} 元，")
                if len(payments) == 1
                else _("{day} 起 {count} 笔共付了 {amount} 元，")
            )
            entries = [entry for entry, _d in payments]
            # A meeting's sum is held against what stayed paid.
            told = total if decision.limit else sum((entry.paid for entry in entries), kinds.ZERO)
            message = paid.format(day=first.day, count=len(payments), amount=money(told))
            left_out = payments_around(books, entries, AROUND)
            if decision.limit and total <= decision.limit:
                resolution = decision.day, decision.passed
                together = money(decisions.totals[resolution])
                message += _("加上写着这次会议的别的支出，共 {amount} 元，").format(amount=together)
                counted = {entry for entry, one in asked.items() if (one.day, one.passed) == resolution}
                left_out = [one for one in left_out if one not in counted]
            message += self.said(books, first, decision)
            if decision.limit:
                message += said_of_inferred([one.row for one in entries if one in decisions.inferred])
                # One that has a meeting of its own is told under that, with its words.
                later = [one for one in later_than(entries, left_out) if not decisions.readings.get(one)]
            else:
                left_out = [one for one in left_out if one not in asked]
                later = [one for one in later_than(entries, left_out) if not is_routine(one)]
            message += said_of_left_out(left_out)
            # The payment with which the meeting's sum is passed comes first.
            sums = accumulate(entry.amount for entry, _d in payments)
            at = sum(one <= (decision.limit or 0) for one in sums)
            rows = [
                *(entry.row for entry, _d in payments[at:] + payments[:at]),
                *filter(None, [decision.meeting]),
                *(entry.row for entry in later),
            ]
            if decision.text:
                words = quoted(books, decision.text, rows)
                message += _("{day} 的会议原话：「{words}」").format(day=decision.day, words=words)
            yield self.flag(rows, total, message + line.format(line=money(self.large_expense)))
        if self.state is DecisionState.OTHER_MATTER:
            books.once(readings_of).extend(readings_beyond_sums(books, asked))
            yield from self._small_ones(books, (one for one in decisions.unpassed if one not in asked))
        if self.state is DecisionState.NONE_NAMED:
            reason = _(
                "有的大额支出没有找到决定它的会议，只凭摘要里的字或当期新记的欠款，当作了不用开会的开支。"
            )
            yield from self.unproved(books, reason, claimed)
        if unknown and self.state is DecisionState.NOT_ON_RECORD:
            reason = _(
                "{count} 笔大额支出没有和会议对照：那时的会议记录没有公开、暂不公开，或者还不到公开的时候。"
            )
            yield from self.unproved(
                books, reason.format(count=len(unknown)), [(e.row, e.amount) for e in unknown]
            )

    def _small_ones(self, books: Books, entries: Iterable[LedgerEntry]) -> Iterator[NotCompared]:
        """Yield a note with the minutes for each payment whose meeting spoke of it and did not pass it."""
        for entry in entries:
            if any(last_change(one.later) for one in books.once(_Decisions).readings[entry]):
                books.once(readings_of).extend(books.once(_Decisions).readings[entry])
            elif said := undecided(books, entry.row, entry.summary, entry.amount, entry.day):
                reason = _("{row}（{amount} 元）不到大额的线，写到的会议却没有读到通过了这件事。").format(
                    row=title_of_rows([entry.row]), amount=money(entry.amount)
                )
                yield NotCompared(self.name, books.village.slug, reason + said, entry.amount, True)

    def said(self, books: Books, entry: LedgerEntry, decision: Decision) -> str:
        """Return what the records show of the decision."""
        aside = (
            "" if decision.meeting else undecided(books, entry.row, entry.summary, entry.amount, entry.day)
        )
        if decision.state is DecisionState.NONE_NAMED and aside:
            return _("没有写明哪次会议决定。") + aside
        if decision.state is DecisionState.NONE_NAMED:
            return _("没有写明哪次会议决定，会议记录里也没有找到这件事。")
        if decision.is_undated:
            return _("写着开过会或走过程序，但没有写是哪一天的会；会议记录里也没有找到这件事。")
        if decision.state is DecisionState.NOT_ON_RECORD:
            return _("写到的会议在会议记录里没有找到。") + aside
        if decision.searched and (decision.limit is None or last_change(decision.later)):
            said = _("没有读到写的是哪一天的会；程序对了 {days} 的会议，没有读到对这笔支出仍然有效的同意。")
            return said.format(days=_("、").join(map(str, decision.searched)))
        if last_change(decision.later):
            return _("写到的 {day} 的会议，决议后来像是改了。").format(day=decision.day)
        if decision.limit is None and (lost := lost_vote(decision.vote)):
            return _("写到的 {day} 的会议，记录里没有读到通过了这件事。").format(day=decision.day) + lost
        if decision.limit is None and COSTS_NOTHING.search(decision.text):
            return _("写到了 {day} 的会议，记录里却像是说村集体不出钱。").format(day=decision.day)
        if decision.limit is None:
            said = _("写到了 {day} 的会议；程序只会对字眼，在记录里没有找到同意这件事的字句，请读原话。")
            return said.format(day=decision.day)
        said = _("比程序从 {day} 的会议记录里读到的 {limit} 元多。")
        guess = _("有的支出没有读到写的是哪一天的会，这次会议是程序按字眼找的，可能说的是别的事。")
        return said.format(day=decision.day, limit=money(decision.limit)) + (
            guess if decision.searched else ""
        )


class _Decisions:
    """Looks up the decisions of a village's large payments, once for the three red flags."""

    def __init__(self, books: Books) -> None:
        self._books = books
        self.readings: dict[LedgerEntry, list[Reading]] = {}
        self.inferred: set[LedgerEntry] = set()
        # The payments of any size whose meeting is on record and did not pass their matter.
        self.unpassed: list[LedgerEntry] = []
        # The payments of a project that are above the line only together, each with the project's row.
        self.instalments: dict[LedgerEntry, Row] = {}
        # What was paid under each meeting, under each of its resolutions, and on each purchase.
        self.totals: dict[object, Decimal] = {}
        self._found: dict[Decimal, list[tuple[LedgerEntry, Decision]]] = {}

    def above(self, line: Decimal) -> list[tuple[LedgerEntry, Decision]]:
        """Return the payments above ``line`` that need a decision of their own, each with it."""
        if line not in self._found:
            found = dict(self._look_up(line))
            further = further_payments(self._books, found, line)
            further |= instalments_beyond_sums(self._books, found | further, line)
            for entry, decision in further.items():
                found[entry] = decision
                self.readings[entry] = [inferred_reading(self._books, decision, entry.row, entry.amount)]
                self.inferred.add(entry)
            by_day = sorted(found.items(), key=lambda one: in_order(one[0]))
            self._found[line] = list(self._held_to_limits(by_day, line))
            self._note_left_out(by_day)
            self.unpassed = [
                e for e, one in by_day if one.state is DecisionState.OTHER_MATTER and not one.limit
            ]
        return self._found[line]

    def _note_left_out(self, found: list[tuple[LedgerEntry, Decision]]) -> None:
        """Put beside a reading the payee's further payments, if with them the meeting's sum is passed."""
        placed = {entry for entry, one in found if one.meeting and one.state in _PASSED}
        sums: dict[tuple[date, str, Decimal], list[LedgerEntry]] = {}
        for entry, one in found:
            if one.limit and one.day:
                sums.setdefault((one.day, one.passed, one.limit), []).append(entry)
        for (day, _words, limit), own in sums.items():
            around = payments_around(self._books, own, AROUND)
            more = [e for e in around if e.day >= day and e not in placed and not is_running_cost(e)]
            if more and total_of([*own, *more]) > limit:
                aside = said_of_left_out(more)
                for entry in own:
                    self.readings[entry] = [one._replace(aside=aside) for one in self.readings[entry]]

    def _held_to_limits(
        self, found: list[tuple[LedgerEntry, Decision]], line: Decimal
    ) -> Iterator[tuple[LedgerEntry, Decision]]:
        """Yield the large payments, and all that together exceed the sum that one meeting allowed."""
        totals = self.totals = {}
        for entry, decision in found:
            for key in ((decision.day, decision.passed), decision.day, _purchase(entry, decision) or ()):
                totals[key] = totals.get(key, kinds.ZERO) + entry.amount
        for entry, decision in found:
            total = totals[decision.day, decision.passed]
            if decision.limit and total > max(line, decision.limit * OVERRUN):
                yield entry, decision._replace(state=DecisionState.OTHER_MATTER)
            elif (
                entry.paid > line
                or entry in self.instalments
                or (totals[decision.day] > line and decision.meeting and decision.state in _PASSED)
                or ((purchase := _purchase(entry, decision)) and totals[purchase] > line)
            ):
                yield entry, decision
            elif entry in self.inferred and decision.state is DecisionState.DECIDED:
                # Only a later meeting's words keep it out of an earlier one's sum, so a person reads them.
                yield entry, decision

    def _look_up(self, line: Decimal) -> Iterator[tuple[LedgerEntry, Decision]]:
        books = self._books
        links = books.once(all_links)
        for link in (one for one in links if one.stated.kind is kinds.WORKS):
            if total_of(link.entries) > line and all(one.paid <= line for one in link.entries):
                self.instalments |= dict.fromkeys(link.entries, link.stated.row)
        asked = [
            entry
            for entry in books.payments
            if entry.paid > line
            or entry in self.instalments
            or "会" in entry.remark
            or "决议" in entry.remark
            or ("会" in entry.summary and _CITES.search(entry.summary))
        ]
        sum_of = {entry: link.stated for link in reversed(links) for entry in link.entries}
        totals = {entry: link.total for link in reversed(links) for entry in link.entries}
        series: dict[str, dict[tuple[int, int], Decimal]] = {}
        # A running cost may be just under the line in its other months.
        for entry in (*(one for one in books.payments if line < 2 * one.amount), *asked):
            series.setdefault(subject_of(entry.summary), {})[entry.day.year, entry.day.month] = entry.amount
        usual = {subject: median(one.values()) for subject, one in series.items() if len(one) >= _MONTHS}
        owed: dict[LedgerEntry, Decimal] = {}
        for link in (one for one in links if one.stated.kind is kinds.PAYABLE):
            owed |= {entry: owed.get(entry, 0) + link.booked for entry in link.entries}
        for entry in asked:
            take_readings(books)
            text, stated = entry.summary, sum_of.get(entry)
            is_running = entry.amount <= 2 * usual.get(subject_of(text), 0) and _RUNNING.search(text)
            is_pay = _WAGES.search(text) and (entry.category in ("", *PAY) or "工资" in text)
            is_in_pay_table = entry.category in PAY and any(
                one.period.start <= entry.day <= one.period.end for one in books.resources("cadre_pay")
            )
            # Repaying a listed debt, or paying a dividend as planned, was decided before.
            is_owed = stated is not None and stated.kind is not kinds.WORKS and stated.column != "本期增加"
            is_owed = (
                is_owed and max(interest_in(entry), entry.amount - owed.get(entry, entry.amount)) <= line
            )
            is_handed_on = _HANDED_ON.search(text) and (
                "补" not in text or books.resources("land_compensation")
            )
            is_share = entry in books.once(household_payouts)
            keys = [*books.citations(entry.remark), *([stated.key] if stated and stated.key else [])]
            about = text + "".join(f"（{word} {key}）" for word, key in keys)
            cited = entry.remark + ("；" + text if _CITES.search(text) else "")
            decision = decision_of(books, cited, about, entry.amount, entry.day, row=entry.row)
            if (
                stated is not None
                and stated.kind is kinds.WORKS
                and decision.state is not DecisionState.DECIDED
            ):
                # The project's row may name the meeting, and the meeting the project in other words.
                named = stated.row.text("决议") if decision.state is DecisionState.NONE_NAMED else cited
                decision = decision_of(books, named, stated.name, entry.amount, entry.day, row=entry.row)
            if stated and _is_changed(books, stated.row, totals[entry], decision, entry.day):
                decision = decision._replace(state=DecisionState.DECIDED, limit=None, passed="")
            self.readings[entry] = [
                one._replace(row=entry.row, amount=entry.amount) for one in take_readings(books)
            ]
            if decision.state is DecisionState.NONE_NAMED:
                is_old_debt = is_owed and not (stated and _is_new_debt(stated))
                if (
                    (is_running and _UPKEEP.search(text))
                    or (is_pay and is_in_pay_table and entry.category == "干部报酬")
                    or is_old_debt
                    or is_share
                ):
                    continue
                if (
                    is_running
                    or is_owed
                    or is_pay
                    or is_handed_on
                    or entry in books.once(handed_on)
                    or (entry.category in ("", "水电费") and _UTILITY.search(text))
                ):
                    decision = Decision(DecisionState.LIKELY)
                elif books.has_only_ledger:
                    decision = Decision(DecisionState.UNKNOWN)
            yield entry, decision
        take_readings(books)


def _is_new_debt(stated: kinds.StatedSum) -> bool:
    """Return whether more of a bill was paid than was owed when the table's period began."""
    return stated.kind is kinds.PAYABLE and stated.amount > (stated.row.number("期初余额") or 0)


def _purchase(entry: LedgerEntry, decision: Decision) -> tuple[object, ...] | None:
    """Return what is equal for the parts of one purchase whose named meeting did not decide it."""
    is_undecided = decision.state in (DecisionState.OTHER_MATTER, DecisionState.NOT_ON_RECORD)
    if not is_undecided or decision.limit or _RUNNING.search(entry.summary) or _WAGES.search(entry.summary):
        return None
    return decision.state, subject_of(entry.summary), decision.day or entry.remark


def _is_changed(books: Books, row: Row, total: Decimal, decision: Decision, day: date) -> bool:
    """Return whether a meeting changed the decided matter; above the first sum, by enough for ``total``."""
    if decision.state is DecisionState.DECIDED and (not decision.limit or CHANGE.search(decision.passed)):
        return bool(resolved_on(books, row, total, CHANGE, day=day))
    if not decision.limit or decision.day is None:
        return False
    allowed = allowed_price(books, row, decision.limit, total, decision.day + timedelta(1), day)
    return allowed > decision.limit and allowed * OVERRUN >= total


class NoMeetingNamed(_Undecided):
    """A large payment names no meeting, and none on record decided it."""

    name = "no-meeting-named"
    title = N_("大额支出没有写哪次会议决定")
    question = N_("这笔支出是哪次会议决定的？")
    rule = N_(
        "一笔支出超过 {large_expense} 元，没有写会议，此前两年到此后四个月的会议记录里也没有这件事。"
        "工程表里的一项工程，每笔都不超过这个数的，合在一起算。"
        "不用另有决议的：有当期报酬表可比的干部报酬；三个月以上都有、不超过平常两倍的日常开支；"
        "按方案发的分红；归还表里列着的债；兑付给农户、合计不超过「分配到户」的征地款。"
        "只是摘要写着工资、水电费、代发或月份的，和当期欠、当期还的，列为没有比对；只看类别不算。"
        "上缴此前三个月内代收的同一种钱、不超过代收的数的，也列为没有比对。"
        "后来退回一部分的，按当时付的数算。"
        "前后一年内收款方或摘要相同的支出另外写明；再付一笔，了结的也重新提出，报酬和日常开支除外。"
    )
    innocent = N_("抢险救灾，来不及开会；开过会，记录还没有公开。")
    state = DecisionState.NONE_NAMED


class MeetingNotOnRecord(_Undecided):
    """A large payment names a meeting of which there is no record."""

    name = "meeting-not-on-record"
    title = N_("大额支出写的会议没有记录")
    question = N_("这次会议的记录在哪里？")
    rule = N_(
        "一笔支出超过 {large_expense} 元，写到的会议"
        "不在会议决策、小组议事会、社区议事会、一事一议和收益分配的记录里。"
        "摘要和写到的会议都相同的几笔，合在一起算，工资和日常开支除外。"
        "最近半个月的会议和开始公开以前的会议不算。"
    )
    innocent = N_("会议记录还没有公开；日期写错了。")
    state = DecisionState.NOT_ON_RECORD


class MeetingOnOtherMatter(_Undecided):
    """A large payment names a meeting in whose minutes no approval of it was read."""

    name = "meeting-on-other-matter"
    title = N_("大额支出写的会议里，没有读到同意这件事或这么多钱")
    question = N_("这次会议的哪一条决议同意了这笔支出？")
    rule = N_(
        "一笔支出超过 {large_expense} 元，写到的会议有记录，但程序在议题和决议里没有找到这件事的字眼，"
        "或者没有通过；或者按这次会议为这件事付的各笔，不论大小，加起来超过这条线，又比同意的数多一成以上。"
        "会议没有通过这件事的，摘要和写到的会议都相同的几笔也合在一起算，工资和日常开支除外。"
        "不超过这条线的支出，写了这次会议的，不论摘要都算进去（会议定了几个钱数的，看收款方；看不出的只列出来）；"
        "没有写会议的，会后付的、前后一年内摘要相同或者收款方相同而摘要相近的，也算，日常开支和后来另有会议提到的除外。"
        "每笔都不超过这条线、又都没有写会议的，会后一年内摘要相同（或者收款方相同而摘要相近）的几笔，同样合在一起算。"
        "其余摘要像是这件事的支出（会后一年内；会后没有按它付大额的，连同会前四个月），不论付给谁，"
        "加起来比同意的数多一成以上的，只列出来，工程表里有的事按工程表比；"
        "摘要里没有这件事的名称、又没有写会议的，查不出来。"
        "会议写明村集体不出钱、又没有定钱数的，不算同意了这笔支出。"
        "同一天有几份记录的，按把这件事的名称、地点和期次写得最全的那一份。"
        "采购、安装、材料、配件、运费、人工这类词不算名称：「路灯采购款」和「安装路灯」是同一件事。"
        "只有「人员」「补贴」「设备」这类词相同的，不是同一件事；名称只有一部分相同、会议又没有定钱数的，列为没有比对。"
        "不超过这条线的支出，写到的会议议了这件事而没有读到通过的，只连同原话列出来。"
    )
    innocent = N_("会上议过，记录里没有写；同一件事，两处的叫法不同。")
    state = DecisionState.OTHER_MATTER
