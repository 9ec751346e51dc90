"""Finds the sums of a table that the ledger lacks, for the red flags that ask about them."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from decimal import Decimal
from operator import attrgetter
from typing import ClassVar

from generator._internal.audit.flags.income.counter_entries import counter_entries
from generator._internal.audit.flags.income.linked import (
    all_links,
    is_keyed_throughout,
    joint_links,
    likely_note,
    other_times_note,
    subject_of_row,
    unrelated_note,
)
from generator._internal.audit.flags.income.loose_money import loose_money, loose_refunds
from generator._internal.audit.flags.income.other_hands import linked_to_others, names_other_hands
from generator._internal.audit.flags.income.shortfalls import (
    said_of_elsewhere,
    said_of_refused,
    said_of_shortfall,
    why_unknown,
    why_weak,
)
from generator._internal.audit.flags.income.uncompared_rows import uncompared_rows
from generator._internal.audit.flags.income.uncounted_entries import (
    MOST_READ,
    as_transfers,
    passed_on,
    set_aside,
)
from generator._internal.audit.flags.like_entries import Sought, said_of_like_entries
from generator._internal.audit.flags.red_flag import RedFlag, title_of_rows
from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.linking.links import Link
from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.newest_rows import current_rows
from generator._internal.checks.books.other_money import (
    most_by_year,
    other_nature,
    side_money,
    years_of,
)
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.resolutions import Passage, covered
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import names_matter, party_of, plain
from generator._internal.checks.calendar.dates import reporting_day
from generator._internal.checks.figures import money
from generator._internal.messages import _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.system.lazy_regex import lazy_regex

_OF_HOUSEHOLDS = lazy_regex("[^，；。]*[到农各]户[^，；。]*")
WRITTEN_OFF = affirmed("核销|减免|免除|免收|抵[扣顶销]|冲抵")
_MOST_ENTRIES = 12
# The columns that say when the money moved.
_DAYS = ("收到日", "接收日")


class Unbooked(RedFlag):
    """The ledger lacks at least ``least`` 元 of a sum of one of the kinds ``sums``."""

    sums: ClassVar[tuple[kinds.Kind, ...]]
    also_reads: ClassVar[tuple[str, ...]] = ("meeting",)

    least: Decimal = Decimal(100)

    @property
    def stated_rule(self) -> str:
        """Return the rule, and how far the ledger is searched."""
        reach = _("账上没有写编号的，字词或金额相同的各只看那一期里还没有对上的前 40 笔，和此前的 40 笔。")
        outside = _(
            "记在那一期以外的钱，写着别的年份、季度或月份的不算（欠款、借款、工程款和补偿费除外）；"
            "看不出是哪一期的，算进去，并列为没有比对。"
        )
        outside += _(
            "租金和分红，摘要或备注写明是别的年份的不算；拨款、捐款和补偿费，表里的名称写着年份、账上写着另一年的不算。"
            "这几种钱算进去了，却写着补交、欠、预交、跨年的租期或像是别的年份的数的，列为没有比对，并引出原话。"
        )
        loose = _("和表里的对方（拨款单位除外）另有往来、对不上哪一行的，也列为没有比对。")
        loose += _(
            "支出栏里只写着「冲」或「调减」和一笔收入的摘要或凭证号的，从那笔收入里减去。其余方向相反的钱，"
            "写着它的编号或凭证号的，或者金额和其中一笔相同、又写着这件事或对方的，不论怎么措辞，都列为没有比对；"
            "别的表里有的、押金，和表里写明已使用的拨款、捐款除外。对方一格里另写着别的人或单位的，也列为没有比对。"
        )
        fees = _(
            "摘要末尾是别的费、经费或税的（如会务费、担保费），只是提到了这件事，不算，记在这种钱专用的类别里的除外。"
            "没有编号的几笔凑成一个数、类别或对方又不一样的，列为没有比对。"
        )
        again = _(
            "应收款、债权债务、救灾、运转经费和委托经费的表可能重复别的表的钱，同一笔账在那里可以再算一次。"
        )
        other = _(
            "没有编号、也没有写表里的对方，而地点相反（东街和西街），或者交款人和事由都不一样的，不算；"
            "其余交款人或地点不一样的，算进去，并列为没有比对。"
        )
        further = _(
            "算进去的钱，不论有没有编号，摘要里除了表里的名称、对方、日期和这种钱的通常叫法还写着别的事的，"
            "列为没有比对，并引出那几个字；摘要也照着表写的，看不出来。"
        )
        hands = _(
            "算进去的钱，写着暂存、代管、代领、个人账户的，或者摘要和记下的对方不是一个人的，列为没有比对。"
        )
        return super().stated_rule + reach + outside + loose + fees + other + further + hands + again

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield one flag for each missing sum, however many tables state it."""
        matters: dict[object, list[list[Link]]] = {}
        unknown: dict[str, list[Link]] = {}
        weak: dict[str, list[Link]] = {}
        owed: list[Link] = []
        told: set[Link] = set()
        # Two tables may show the same money, so each has the meetings' sums to itself.
        spent: defaultdict[str, dict[Passage, Decimal]] = defaultdict(dict)
        for link in books.once(joint_links):
            stated = link.stated
            if stated.kind not in self.sums:
                continue
            if not link.missing or link.missing < self.least:
                doubt = why_weak(link) + other_times_note(books, link) if link.booked >= self.least else ""
                if doubt and all(entry in link.unrelated for entry in link.all_entries):
                    doubt += unrelated_note(books, link)
                    told.add(link)
                if doubt:
                    weak.setdefault(doubt, []).append(link)
            elif not (link.is_comparable(books) or link.has_stopped(books)):
                unknown.setdefault(why_unknown(books, link), []).append(link)
            elif self._is_excused(books, link, spent[stated.item]):
                if doubt := other_times_note(books, link):
                    weak.setdefault(doubt, []).append(link)
            elif any(kinds.bypasses_ledger(books, one) for one in link.sums):
                reason = _("{row}的钱，按记录由别的单位代管或直接支付，没有和村里的账比对。")
                yield self.not_compared(books, reason.format(row=title_of_rows(link.rows)), link.missing)
            elif stated.kind is kinds.DIVIDEND and self._is_owed(books, link):
                owed.append(link)
            else:
                groups = matters.setdefault((link.missing, stated.is_income, stated.end.year), [])
                same = next((group for group in groups[:_MOST_ENTRIES] if _repeats(link, group)), None)
                if same is None:
                    groups.append([link])
                else:
                    same.append(link)
        if len(owed) > 1 and sum(one.missing for one in owed) - _dividends_owed(books, None) >= self.least:
            reason = _("几年的分红账上都少了，表里列为应付的不够合计，看不出是哪一年的。")
            unknown[reason] = owed
        elif owed:
            unknown[_("分红账上少的钱，债权债务表里列为应付，当作了还没有发。")] = owed
        yield from (self._flag(books, group) for groups in matters.values() for group in groups)
        yield from self._refunds(books)
        yield from self._uncompared(books)
        yield from linked_to_others(
            self, books, (one for one in books.once(joint_links) if one.stated.kind in self.sums)
        )
        short = (link for groups in matters.values() for group in groups for link in group)
        yield from self._unrelated(books, {*told, *(group[0] for own in matters.values() for group in own)})
        yield from self._loose_money(books, short)
        for reason, links in unknown.items():
            yield from self.unproved(books, reason, _rows_of(links, attrgetter("missing")))
        for reason, links in weak.items():
            yield from self.unproved(books, reason, _rows_of(links, attrgetter("booked")))

    def _unrelated(self, books: Books, told: Collection[Link]) -> Iterator[NotCompared]:
        """Yield a note on each link's entries that name something else, unless that is ``told`` already."""
        for link in (one for one in books.once(joint_links) if one.unrelated and one not in told):
            if link.stated.kind not in self.sums or self._is_exceeded(link):
                continue
            amount = sum((entry.amount for entry in link.unrelated), kinds.ZERO)
            if amount >= self.least and not all(map(names_other_hands, link.unrelated)):
                rows = [(row, None if at else amount) for at, row in enumerate(link.rows)]
                yield from self.unproved(books, unrelated_note(books, link), rows)

    def _is_exceeded(self, link: Link) -> bool:
        """Return whether the red flag asks about what the ledger has beyond the link's sum."""
        return False

    def _uncompared(self, books: Books) -> Iterator[NotCompared]:
        """Yield a note for each reason for which rows' money is not held against the ledger."""
        notes: dict[str, list[tuple[Row, Decimal]]] = {}
        for reason, row, amount in (one for kind in self.sums for one in uncompared_rows(books, kind)):
            if amount >= self.least:
                notes.setdefault(reason, []).append((row, amount))
        for reason, rows in notes.items():
            yield from self.unproved(books, reason, rows)

    def _told_apart(self, books: Books) -> Collection[LedgerEntry]:
        """Return the entries that no link has, and that the red flag itself counts or names."""
        return ()

    def _refunds(self, books: Books) -> Iterator[NotCompared]:
        """Yield notes on refunds and other entries that may undo a sum, and were taken off no entry."""
        told = self._told_apart(books)
        refunds = [entry for entry in books.once(loose_refunds) if entry not in told]
        links = [one for one in books.once(all_links) if one.stated.kind in self.sums] if refunds else []
        named = [one for one in refunds if any(_may_undo(books, one, link) for link in links[:MOST_READ])]
        reason = _("账上有像是退款的钱，提到了表里的事或对方；看不出退的是哪一笔，没有从中减去。")
        yield from self.unproved(books, reason, [(entry.row, entry.amount) for entry in named])
        against: dict[Row, list[tuple[Row, Decimal]]] = {}
        for entry, stated in books.once(counter_entries).items():
            if stated.kind in self.sums and entry not in told and entry not in named:
                against.setdefault(stated.row, []).append((entry.row, entry.amount))
        reason = _(
            "{row}的钱记了账，另有方向相反的钱写着它的编号或凭证号，或者金额相同、又写着这件事或对方；"
            "看不出是不是把它冲回了，没有减去。"
        )
        for row, rows in against.items():
            yield from self.unproved(books, reason.format(row=title_of_rows([row])), rows)

    def _loose_money(self, books: Books, short: Iterable[Link]) -> Iterator[NotCompared]:
        """Yield a note on the parties' other money. That of builders is named with what was overpaid."""
        named = {
            *books.once(loose_refunds),
            *books.once(counter_entries),
            *self._told_apart(books),
            *(
                entry
                for one in short
                for entry in (*set_aside(books, one), *passed_on(books, one), *one.refused)
            ),
        }
        sums = [kind for kind in self.sums if kind is not kinds.WORKS]
        yield from loose_money(self, books, sums, self.least, named)

    def _is_excused(self, books: Books, link: Link, spent: dict[Passage, Decimal]) -> bool:
        """Return whether meetings wrote off, or say that others paid, as much as is missing."""
        said = [one for stated in link.sums for one in kinds.said_to_bypass(books, stated, link.missing)]
        if link.stated.item in ("debts", "receivables"):
            said += kinds.said_of(books, link.stated, link.missing, WRITTEN_OFF)
        return bool(said) and link.missing - covered(said, link.missing, spent) < self.least

    def _is_owed(self, books: Books, link: Link) -> bool:
        """Return whether the dividend is on record as still owed."""
        return link.missing - _dividends_owed(books, link.stated.row.resource.period.end.year) < self.least

    def _flag(self, books: Books, group: Sequence[Link]) -> Flag:
        link, stated = group[0], group[0].stated
        message, may_be_later = said_of_shortfall(books, link), not link.is_comparable(books)
        if again := [row for one in group[1:] for row in one.rows]:
            message += _("{rows}少的也是这个数，当作了同一笔；如果不是同一笔，合计 {amount} 元。").format(
                rows=title_of_rows(again), amount=money(link.missing * len(group))
            )
        if may_be_later:
            message += _("账只到 {day}，少的钱也可能是这以后才收的。").format(day=books.last_day)
        if kinds.PAID_ELSEWHERE.search(_OF_HOUSEHOLDS.sub("", kinds.note_of(stated.row))):
            message += _("表里写了由别处代管或支付，但没有找到别的记录可以印证。")
        aside: dict[str, list[LedgerEntry]] = {}
        for entry in set_aside(books, link):
            aside.setdefault(_why_aside(stated, entry), []).append(entry)
        for why, own in aside.items():
            # What was wholly reversed is told of with its reversal.
            if not (rows := [entry.row for entry in own if why or entry.amount]):
                continue
            said = _("{rows}像是提到了它，但{why}，没有算。") if why else _("{rows}像是提到了它，没有算。")
            message += said.format(rows=title_of_rows(rows), why=why)
        if passing := passed_on(books, link):
            said = _("{rows}和「分配到户」的数相同，当作了农户的钱，没有算。")
            message += said.format(rows=title_of_rows([entry.row for entry in passing]))
        message += said_of_refused(link)
        rivals = sorted(link.rivals, key=lambda entry: -entry.amount)
        others = list(dict.fromkeys(link.rivals[entry].row for entry in rivals))
        if others:
            message += _("{entries}看不出是哪一行的，少的也可能是{rows}的。").format(
                entries=title_of_rows([entry.row for entry in rivals]), rows=title_of_rows(others)
            )
        message += said_of_elsewhere(
            books, link, [*rivals, *(entry for own in aside.values() for entry in own)]
        )
        if transfers := as_transfers(books, link):
            said = _("{rows}像是提到了它，但记作内部转账，没有算。")
            message += said.format(rows=title_of_rows([entry.row for entry in transfers]))
        beside = (
            entry
            for own in (*aside.values(), passing, link.refused, rivals, transfers)
            for entry in own[:_MOST_ENTRIES]
        )
        entries = dict.fromkeys((*link.entries, *beside))
        if stated.item == "debts":
            sought = Sought([stated.party], [link.missing], stated.start, is_income=stated.is_income)
            message += said_of_like_entries(books, [sought], (e.row for e in (*entries, *link.elsewhere)))
        # An entry that was given back in full is no longer among the link's.
        is_cited = any(stated.key in books.citations(one.summary + one.remark) for one in entries)
        lacks_keys = bool(link.likely or rivals) or not (is_cited or is_keyed_throughout(books, link))
        moved = next(filter(None, map(stated.row.day, _DAYS)), None)
        return self.flag(
            [
                *(row for one in group for row in one.rows),
                *others[:_MOST_ENTRIES],
                *(entry.row for entry in entries),
            ],
            link.missing,
            message + likely_note(lacks_keys),
            day=moved or min(reporting_day(stated.row.resource, books.as_of), books.last_day),
            is_dated=moved is not None,
            subject=subject_of_row(stated),
            is_likely=lacks_keys or link.is_likely or may_be_later,
        )


def _dividends_owed(books: Books, year: int | None) -> Decimal:
    """Return the dividends that the village owes, of the plan for ``year`` or else of any."""
    total = kinds.ZERO
    for row in current_rows(books, "debts"):
        if row.text("种类") not in ("应收款", "其他债权") and kinds.DIVIDEND.words.search(row.role("lead")):
            # A dividend may be called after the year in which it is paid.
            years = set(map(int, re.findall(r"20\d\d", row.role("lead"))))
            if (
                year is None
                or not years
                or min(years) - 1 <= year <= max(years)
                or "以前" in row.role("lead")
            ):
                total += row.number("期末余额") or 0
    return total


def _may_undo(books: Books, refund: LedgerEntry, link: Link) -> bool:
    stated, text = link.stated, refund.summary + refund.remark
    if refund.is_income == stated.is_income or not link.entries or refund.day < link.entries[0].day:
        return False
    party = party_of(stated.party)
    return (
        (len(party) > 1 and party in plain(text + parties_of(books, refund).payee))
        or names_matter(refund.summary, stated.name)
        or stated.key in books.citations(text)
        or (stated.kind is kinds.DIVIDEND and bool(stated.kind.words.search(text)))
    )


def _rows_of(links: Sequence[Link], amount: Callable[[Link], Decimal]) -> list[tuple[Row, Decimal | None]]:
    return [(row, None if at else amount(link)) for link in links for at, row in enumerate(link.rows)]


def _why_aside(stated: kinds.StatedSum, entry: LedgerEntry) -> str:
    """Return the word, the years or the time for which an entry does not count; "" if it is none of them."""
    matter = stated.name + stated.row.text("指定用途")
    if word := side_money(stated.kind, entry, matter):
        return _("写着「{word}」").format(word=word)
    if other_nature(stated.kind, entry, matter):
        return _("摘要末尾像是别的费或税")
    if entry.amount and not most_by_year(stated, entry):
        return _("读起来是 {years} 年的钱").format(years=_("、").join(map(str, sorted(years_of(entry)))))
    return _("记在这一期以前，读起来是别的期间的钱") if entry.day < stated.start else ""


def _repeats(link: Link, group: Sequence[Link]) -> bool:
    first, stated = group[0].stated, link.stated
    is_at_once = first.start <= stated.end and stated.start <= first.end
    return is_at_once and all(one.stated.item != stated.item for one in group)
