"""The red flag on spending that is split to stay under a line."""

from __future__ import annotations

from bisect import bisect_right
from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import timedelta
from decimal import Decimal
from itertools import pairwise

from generator._internal.audit.flags.income.counter_entries import may_undo_proceeds
from generator._internal.audit.flags.income.households import household_payouts
from generator._internal.audit.flags.income.linked import linked_entries
from generator._internal.audit.flags.payments.advances import repaid_advances
from generator._internal.audit.flags.payments.in_parts import undone_with_parts
from generator._internal.audit.flags.payments.likeness import (
    NEIGHBOURS,
    is_decided,
    is_on_a_project,
    marked_apart,
    overlap,
    payee_groups,
    recurs,
    same_payee,
    spelling_note,
    total_of,
)
from generator._internal.audit.flags.payments.nearby import (
    between,
    in_order,
    later_than,
    payees_nearest,
    payments_around,
    payments_by_payee,
    said_of_left_out,
)
from generator._internal.audit.flags.payments.repeats import is_in_series
from generator._internal.audit.flags.red_flag import LARGE_EXPENSE, RedFlag, title_of_rows
from generator._internal.checks.books.named_party import firms_named
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.readings import readings_of
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.books.wording import (
    are_alike,
    pairs_of,
    places_of,
    share_named,
    subject_of,
)
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared, without_covered

# The shares of the line from which a payment counts, and from which it is just under it.
_COUNTS, _JUST_UNDER = Decimal("0.4"), Decimal("0.8")
_YEAR, _WEEKS, _SOON, _AT_ONCE = 365, 28, 14, 3
# So many payments to one payee are listed whatever their size and words.
_BUNCH = 3
# From this many 元 a smaller payment to the same payee may be the rest of a price.
_LEAST_REST = 1000
# A word that is a smaller share of a summary is mentioned only in passing.
_IN_PASSING = 0.25
# Words that many unrelated purchases have in common.
_COMMON = frozenset(
    ("维修", "更换", "材料", "用工", "人工", "安装", "修补", "修复", "清理", "配件", "运费", "抢修")
).union(*map(pairs_of, ("春节", "元旦", "清明节", "端午节", "中秋节", "国庆节", "重阳节", "村干部")))


class SplitSpending(RedFlag):
    """Payments for one thing that each stay under the line for a decision, and together pass it."""

    name = "split-spending"
    kind = N_("化整为零")
    title = N_("几笔都在限额以下，加起来超过")
    question = N_("这几笔是不是一件事拆开付的？")
    rule = N_(
        "{days} 天内付给同一个收款方（不知道收款方的，看摘要是不是同一件事或同一家店）几笔，"
        "每笔在 {large_expense} 元的四成到十成之间，"
        "加起来超过。几段这样的日子有同一笔的，连成一条，头尾可以不止 {days} 天。"
        "只有两笔、又不都在八成以上的，"
        "要相隔不过 14 天，且没有写明是不同的期次。报酬和按月的开支、"
        "写明期次又附着同一张发票的、"
        "开会定过总数的、工程项目表里有着落的，不算。县里没有定限额的，{lower_line} 元这条线也查。"
        "cunwu export 写出的 split_spending.sql 用县里的限额（没有定的用 {lower_line} 元），只按类别粗查。"
        "只凭字面就不查的：摘要写着工资、租金、利息、水电、保洁、清运、分期或还贷的，"
        "和各笔写着不同月份、季度、节日的。"
        "其中租金、清运要写着期间，或者三个月都有同样的摘要，才不查。"
        "不到四成、不少于 1000 元的一笔，和这样的一笔付给同一个收款方，"
        "相隔不过 3 天（摘要相近的，14 天）的，也算。"
        "提出以后，前后 14 天内同一收款方或同样摘要的小额支出都算进合计；"
        "{days} 天内其余没有算的，另外写明。"
        "摘要相同、3 天内付给不同收款方的：三笔以上都在八成以上、有三种以上钱数，"
        "那几天又没有别的同样摘要的，也算；"
        "其余列为没有比对。收款方和摘要都不同的，查不出来。已经还清的借款不算。"
        "按上面不查的，28 天内付给同一个收款方三笔以上、加起来超过 {large_expense} 元，"
        "又没有写不同月份、对不上别的表的，列为没有比对。"
        "一年内付给同一个收款方（不知道的，看摘要是否相同）三笔以上、每笔都在限额的八成到十成之间的，"
        "不论相隔多久，同样列出；报酬和上面只凭字面就不查的除外。"
        "可能是把租金或处置收入冲回的支出不算，列在那笔收入的没有比对里。"
        "一笔支出冲销或退回了 1000 元以上（只看最大的 48 笔），一年内同一收款方或摘要相近的几笔较小的支出"
        "加起来正好是这个数，或者两个数都超过限额的，也列为没有比对。"
        "两笔相差不超过 1 元、像是重复报销的，两条规则都问。"
        "名称只差空格、括号、开头的地名或结尾的「店」「经营部」「公司」的，算同一个收款方；"
        "字号只差一个字的，当作不知道收款方。"
    )
    why = N_("超过限额的支出要开会决定；拆成几笔，每一笔就都不用开会。")
    innocent = N_("几样不相关的东西，碰巧前后脚买。")
    look_at = N_("几张发票是不是同一家开的，号码是不是连着，东西是不是一次送来的。")
    needs = (LEDGER,)
    looks_back = NEIGHBOURS
    also_reads = ("projects", "meeting")

    large_expense: Decimal = LARGE_EXPENSE
    lower_line: Decimal = Decimal(5000)
    days: int = 45

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such set of payments, unless it is part of a set under the other line."""
        is_set = "large_expense" in books.config.settings.thresholds
        unsure: dict[Row, Decimal] = {}
        lines = (self.large_expense,) if is_set else (self.lower_line, self.large_expense)
        flags = list(
            without_covered(
                flag
                for line in lines
                for flag in type(self)(**vars(self) | {"large_expense": line})._under_line(books, unsure)
            )
        )
        yield from flags
        reason = _(
            "有的支出摘要相同、日子挨着，加起来超过限额，只是收款方不同；看不出是拆开付的，还是各付各的。"
        )
        yield from self.unproved(books, reason, list(unsure.items()))
        asked = {(row.stem, row.line) for flag in flags for row in flag.rows}
        reason = _("有的收款方四周以内收了三笔以上，加起来超过限额，看不出是不是一件事拆开付的。")
        bunched = list(self._bunched(books, asked))
        for own in bunched:
            yield from self.unproved(books, reason, [(one.row, one.amount) for one in own])
        reason = _(
            "一年内有三笔以上收款方或摘要相同的支出，每笔都略低于 {line} 元，看不出是不是一件事分次付的。"
        )
        told = asked | {
            (row.resource.stem, row.line) for row in (*unsure, *(one.row for own in bunched for one in own))
        }
        for line in lines:
            for own in _spread(books, line):
                if not told.issuperset((e.row.resource.stem, e.row.line) for e in own):
                    rows = [(e.row, e.amount) for e in own]
                    yield from self.unproved(books, reason.format(line=money(line)), rows)
        reason = _(
            "{row}冲销或退回了 {amount} 元；此后同一收款方或摘要相近的 {count} 笔支出共 {total} 元，"
            "看不出是不是把它拆开重记的。"
        )
        for whole, parts in undone_with_parts(books, self.large_expense if is_set else self.lower_line):
            if not asked.issuperset((one.row.resource.stem, one.row.line) for one in parts):
                said = reason.format(
                    row=title_of_rows([whole.row]),
                    amount=money(whole.booked - whole.amount),
                    count=len(parts),
                    total=money(total_of(parts)),
                )
                yield from self.unproved(books, said, [(one.row, one.amount) for one in parts])

    def _bunched(self, books: Books, asked: set[tuple[str, int]]) -> Iterator[list[LedgerEntry]]:
        """Yield one payee's payments that pass the line within days, and that nothing else accounts for."""
        read = {one.row for one in books.once(readings_of)}
        for own in (own for own in payments_by_payee(books) if len(own) >= _BUNCH):
            left = [
                one
                for one in own
                if 0 < one.amount <= self.large_expense
                and (one.row.resource.stem, one.row.line) not in asked
                and one.row not in read
                and one not in books.once(linked_entries)
                and one not in books.once(repaid_advances)
            ]
            found: dict[LedgerEntry, None] = {}
            for day in dict.fromkeys(one.day for one in left):
                group = between(left, day, day + timedelta(_WEEKS))
                if (
                    len(group) >= _BUNCH
                    and total_of(group) > self.large_expense
                    and all(marked_apart(a.summary, b.summary) <= {"part", "day"} for a, b in pairwise(group))
                ):
                    found |= dict.fromkeys(group)
            if found:
                yield list(found)

    def _under_line(self, books: Books, unsure: dict[Row, Decimal]) -> Iterator[Flag]:
        """Yield the flags, and add to ``unsure`` what only different payees speak for."""
        least = self.large_expense * _COUNTS
        chains: list[list[LedgerEntry]] = []
        for entry in books.payments:
            if (
                least <= entry.amount
                and self._may_be_part(books, entry)
                and entry not in books.once(repaid_advances)
                and not may_undo_proceeds(books, entry)
            ):
                latest = range(len(chains))[: -NEIGHBOURS - 1 : -1]
                near = (at for at in latest if (entry.day - chains[at][-1].day).days <= self.days)
                at = next((at for at in near if self._joins(books, chains[at], entry)), None)
                chains.append([] if at is None else chains.pop(at))
                chains[-1].append(entry)
        chains.sort(key=lambda one: one[0].day)
        groups = [group for chain in chains for group in self._splits(books, chain)]
        taken = {entry for group in groups for entry in group}
        for entry in (one for chain in chains for one in chain if one not in taken):
            if split := self._with_rest(books, entry, taken):
                groups.append(split)
                taken.update(split)
        for group in self._among_payees(
            books, [one for chain in chains for one in chain if one not in taken]
        ):
            # What households get is scattered, or the same for all.
            words, amounts = subject_of(group[0].summary), {one.amount for one in group}
            beside = between(books.payments, *(group[0].day + timedelta(n) for n in (-_AT_ONCE, _AT_ONCE)))
            is_alone = sum(subject_of(one.summary) == words for one in beside) == len(group)
            if is_alone and len(amounts) > 2 and min(amounts) >= self.large_expense * _JUST_UNDER:
                groups.append(group)
                taken.update(group)
            else:
                unsure |= {one.row: one.amount for one in group}
        for group in sorted(groups, key=lambda one: one[0].day):
            more = [
                entry
                for entry in payments_around(books, group, _SOON)
                if entry not in taken
                and self._may_be_part(books, entry)
                and any(marked_apart(one.summary, entry.summary) <= {"part", "day"} for one in group)
                and not is_on_a_project(books, entry, entry.amount)
            ]
            taken.update(more)
            yield self._flag(books, sorted((*group, *more), key=in_order))

    def _among_payees(self, books: Books, entries: Sequence[LedgerEntry]) -> Iterator[Sequence[LedgerEntry]]:
        """Yield the splits among ``entries`` that have one subject, within days, and several payees."""
        alike: dict[object, list[list[LedgerEntry]]] = {}
        for entry in sorted(entries, key=in_order):
            if (words := subject_of(entry.summary)) and entry not in books.once(household_payouts):
                own = alike.setdefault((words, places_of(entry.summary)), [])
                if not own or (entry.day - own[-1][0].day).days > _AT_ONCE:
                    own.append([])
                own[-1].append(entry)
        for group in (group for own in alike.values() for group in own):
            if (
                any(same_payee(books, a, b) is False for a, b in pairwise(group))
                and all(marked_apart(a.summary, b.summary) <= {"part", "day"} for a, b in pairwise(group))
                and (total := total_of(group)) > self.large_expense
                and self._is_split(books, group, total)
            ):
                yield group

    def _flag(self, books: Books, group: Sequence[LedgerEntry]) -> Flag:
        total, first, last = total_of(group), group[0].day, group[-1].day
        is_known = all(same_payee(books, group[0], entry) for entry in group[1:])
        message = _("{days} 的 {count} 笔支出每笔都不超过 {line} 元（{whose}），加起来 {amount} 元。").format(
            days=first if first == last else _("{first} 至 {last}").format(first=first, last=last),
            count=len(group),
            line=money(self.large_expense),
            whose=self.whose("large_expense", books.config),
            amount=money(total),
        )
        doubt = spelling_note(books, group) if is_known else _("按摘要看可能是同一件事，不能肯定。")
        message += doubt or _("收款方是同一个。")
        left_out = payments_around(books, group, self.days)
        message += said_of_left_out(left_out)
        return self.flag(
            [entry.row for entry in (*group, *later_than(group, left_out))],
            total,
            message,
            is_likely=bool(doubt),
        )

    def _may_be_part(self, books: Books, entry: LedgerEntry) -> bool:
        return entry.amount <= self.large_expense and not recurs(books, entry)

    def _with_rest(self, books: Books, entry: LedgerEntry, taken: set[LedgerEntry]) -> list[LedgerEntry]:
        """Return ``entry`` and its payee's smaller payments of those days, if together they are a split."""
        rest = [
            one
            for one in payees_nearest(books, entry)
            if _LEAST_REST <= one.amount < self.large_expense * _COUNTS
            and one not in taken
            and abs((one.day - entry.day).days)
            <= (_SOON if are_alike(one.summary, entry.summary) else _AT_ONCE)
            and self._may_be_part(books, one)
            and self._belongs(books, entry, one)
        ]
        group = sorted((entry, *rest), key=in_order)
        total = total_of(group)
        is_split = total > self.large_expense and self._is_split(books, group, total)
        return group if is_split and not is_decided(books, entry, group) else []

    def _splits(self, books: Books, chain: Sequence[LedgerEntry]) -> list[Sequence[LedgerEntry]]:
        """Return the stretches of ``chain`` that are split within ``days``; those that overlap are one."""
        spans: list[tuple[int, int]] = []
        tried: Counter[int] = Counter()
        for start, first in enumerate(chain[:-1]):
            end = bisect_right(chain, first.day + timedelta(self.days), key=lambda one: one.day)
            tried[end] += 1
            if end - start < 2 or tried[end] > NEIGHBOURS or (spans and end <= spans[-1][1]):
                continue
            window = chain[start:end]
            if (total := total_of(window)) > self.large_expense and self._is_split(books, window, total):
                spans.append((spans.pop()[0] if spans and start < spans[-1][1] else start, end))
        return [chain[start:end] for start, end in spans]

    def _joins(self, books: Books, group: Sequence[LedgerEntry], entry: LedgerEntry) -> bool:
        """Return whether ``entry`` follows the group's last payment, or else the last with a known payee."""
        known = (one for one in reversed(group[-NEIGHBOURS:]) if same_payee(books, one, entry) is not None)
        last = next(known, group[-1])
        return self._belongs(books, last, entry) or (
            last is not group[-1] and self._belongs(books, group[-1], entry)
        )

    def _belongs(self, books: Books, first: LedgerEntry, second: LedgerEntry) -> bool:
        ours, theirs, is_same = first.summary, second.summary, same_payee(books, first, second)
        shared = len((pairs_of(ours) & pairs_of(theirs)) - _COMMON)
        if is_same is None and set(firms_named(ours)) & set(firms_named(theirs)):
            is_same = True
        elif is_same is None:
            is_close = min(first.amount, second.amount) >= self.large_expense * _JUST_UNDER
            is_soon = (second.day - first.day).days <= _SOON and first.category == second.category != ""
            is_same = shared > 0 and (
                shared >= 2
                or (
                    overlap(ours, theirs) >= 0.7
                    and min(share_named(ours, theirs), share_named(theirs, ours)) >= _IN_PASSING
                )
                or (is_close and is_soon and overlap(ours, theirs) >= 0.4)
            )
            is_same = is_same and (is_close or are_alike(ours, theirs))
        return is_same and marked_apart(ours, theirs) <= {"part", "day"}

    def _is_split(self, books: Books, group: Sequence[LedgerEntry], total: Decimal) -> bool:
        first, last = group[0], group[-1]
        invoices = ({one.sha256 for one in entry.row.receipts if "发票" in one.caption} for entry in group)
        if set.intersection(*invoices) and all(
            "part" in marked_apart(a.summary, b.summary) for a, b in pairwise(group)
        ):
            return False
        if len(group) == 2:
            is_close = min(first.amount, last.amount) >= self.large_expense * _JUST_UNDER
            is_apart = (last.day - first.day).days > _SOON or marked_apart(first.summary, last.summary)
            if (is_apart and not is_close) or is_in_series(books, first, last):
                return False
        return not any(is_on_a_project(books, e, total) or is_decided(books, e, group) for e in (first, last))


def _spread(books: Books, line: Decimal) -> Iterator[list[LedgerEntry]]:
    """Yield the payments just under ``line`` that come three in a year, to one payee or on one subject."""
    series: dict[object, list[LedgerEntry]] = {}
    for one in books.payments:
        if line * _JUST_UNDER <= one.amount <= line and not recurs(books, one):
            payee = parties_of(books, one).payee
            key = books.once(payee_groups).get(payee, payee) if payee else (subject_of(one.summary),)
            series.setdefault(key, []).append(one)
    read = {one.row for one in books.once(readings_of)}
    for own in (own for key, own in series.items() if len(own) >= _BUNCH and key != ("",)):
        known = (books.once(linked_entries), books.once(repaid_advances), books.once(household_payouts))
        left = [one for one in own if not any(one in entries for entries in known)]
        found: dict[LedgerEntry, None] = {}
        for group in (left[at : at + _BUNCH] for at in range(len(left) - _BUNCH + 1)):
            if (group[-1].day - group[0].day).days <= _YEAR and all(
                marked_apart(a.summary, b.summary) <= {"part", "day"} for a, b in pairwise(group)
            ):
                found |= dict.fromkeys(group)
        rest = [one for one in found if one.row not in read]
        if rest and not is_decided(books, rest[0], list(found)):
            yield list(found)
