"""Red flags for one expense that is paid twice."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal
from functools import partial
from itertools import combinations

from generator._internal.audit.flags.evidence.attached_invoices import paid_in_parts
from generator._internal.audit.flags.payments.advances import repaid_advances
from generator._internal.audit.flags.payments.in_parts import wholes_with_parts
from generator._internal.audit.flags.payments.likeness import (
    NEIGHBOURS,
    PAY,
    REGULAR_MONTHS,
    equal_amounts,
    is_on_a_project,
    is_running_cost,
    marked_apart,
    marks_of,
    names_payee,
    overlap,
    same_payee,
    shared_characters,
    spelling_note,
    total_of,
)
from generator._internal.audit.flags.payments.near_repeats import near_repeats
from generator._internal.audit.flags.payments.nearby import in_order
from generator._internal.audit.flags.payments.same_month import Repeat, repeats_for_a_year, repeats_of
from generator._internal.audit.flags.red_flag import RedFlag
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.phrases.references import reference_in
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.books.wording import are_alike, are_apart, places_of, plain
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.system.lazy_regex import lazy_regex

_MARGIN = Decimal(1)
_LABOUR = lazy_regex("误工|用工|补[贴助发]")
_POST = lazy_regex(
    "副?(?:书记|支书)|(?:副|妇女|妇联|治保|监委会?)?主任|文书|会计|出纳|报账员|连长|网格员|主席"
)
_SHARE_OF_JOB = lazy_regex("材料|人工|运[费输]|安装|机械")
_BY_RATE = (*PAY, "福利慰问")
# An allowance per case is at most this many 元.
_MOST_PER_CASE = 1000
# Smaller amounts agree, or add up, by chance too often.
_LEAST_STRIKING = 1000


class PaidTwice(RedFlag):
    """Payments of one day with the same words and amount."""

    name = "paid-twice"
    kind = N_("重复报销")
    title = N_("同一天、同样的摘要和金额")
    question = N_("这几笔是不是同一笔开支记了两次？")
    rule = N_(
        "同一天有两笔以上支出，摘要相同，金额相差不超过 1 元，不论记在哪个主体、账户和类别。"
        "已经冲销的、收款方不同的，不算；至少三个月都这样成对发的，和只有备注写着不同月份或期次的，列为没有比对。"
        "收款方不同、1000 元以上、又不是报酬或日常开支的，也列为没有比对。"
        "后来退回不到一半的，仍按原来的金额比。同一张发票够付这几笔的，不算。金额不含第一笔。"
        "名称只差空格、括号、开头的地名或结尾的「店」「经营部」「公司」的，算同一个收款方；"
        "字号只差一个字的，和字号里有另一位收款人的名字的，当作不知道收款方。"
        "已经作为多付的工程款、重复使用的票据或发票提出的，并在那一条里问。"
    )
    why = N_("把一张单据再报一次，是最省事的多领办法。")
    innocent = N_("同一天付给两个人同样的钱；一笔款分两次转出；记重了，还没有冲销。")
    look_at = N_("每一笔各自的原始凭证和银行回单：是不是两张，收款人是谁。")
    needs = (LEDGER,)
    looks_back = NEIGHBOURS

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each set of such payments; the last of them comes first."""
        remarked: list[tuple[Row, Decimal]] = []
        to_others: list[tuple[Row, Decimal | None]] = []
        paired: list[tuple[Row, Decimal]] = []
        for equal in books.once(equal_payments):
            same: dict[tuple[str, date], list[LedgerEntry]] = {}
            for entry in equal:
                same.setdefault((plain(entry.summary), entry.day), []).append(entry)
            sets = {key: entries for key, entries in same.items() if len(entries) > 1}
            months = Counter(words for words, _month in {(words, day.month) for words, day in sets})
            apart = [_by_payee(books, entries) for entries in sets.values()]
            for (first,), *others in (one for one in apart if max(map(len, one)) == 1):
                if rest := [own[0] for own in others if _is_striking(books, first, own[0])]:
                    to_others += [(first.row, None), *((e.row, e.amount) for e in rest)]
            for first, *twins in (own for payees in apart for own in payees):
                if months[plain(first.summary)] >= REGULAR_MONTHS - 1:
                    paired += ((e.row, e.amount) for e in twins)
                    continue
                each = _compared(books, first)
                again = [entry for entry in twins if not marked_apart(first.remark, entry.remark)]
                remarked += ((e.row, e.amount) for e in twins if marked_apart(first.remark, e.remark))
                if again:
                    message = (
                        _("{day} 有 {count} 笔支出摘要相同，每笔都是 {amount} 元。")
                        if all(_compared(books, entry) == each for entry in again)
                        else _(
                            "{day} 有 {count} 笔支出摘要相同，一笔是 {amount} 元，其余的和它相差不超过 1 元。"
                        )
                    ).format(day=first.day, count=len(again) + 1, amount=money(each))
                    doubt = spelling_note(books, [*again, first])
                    message += _said_of_all([*again, first]) + doubt
                    rows = [e.row for e in (*reversed(again), first)]
                    yield self.flag(rows, total_of(again), message, is_likely=bool(doubt))
        reason = _("有的支出同一天、同样的摘要和金额，只有备注写着不同的月份或期次，无法核对。")
        yield from self.unproved(books, reason, remarked)
        reason = _("有的支出至少三个月都是同一天成对地付，看不出是不是付给不同的人。")
        yield from self.unproved(books, reason, paired)
        reason = _("有的支出同一天、同样的摘要和金额，只是记下的收款方不同，无法核对。")
        yield from self.unproved(books, reason, to_others)


class PaidAgain(RedFlag):
    """A payment with the amount of an earlier one, for what seems the same thing."""

    name = "paid-again"
    kind = N_("重复报销")
    title = N_("同样的金额，像是又付了一次")
    question = N_("后一笔和前一笔是不是同一件事？")
    rule = N_(
        "{days} 天内（不满 1000 元的，{small_days} 天内）"
        "有两笔不少于 {least} 元的支出，"
        "金额相差不超过 1 元，摘要相近；类别或收款方相同、金额有零头的，"
        "摘要沾边就算。写明不同月份、期次、组别的，收款方不同的，按月一笔的，按标准发的小额慰问，"
        "工程项目表或报酬表里有着落的，不算。"
        "付给不同职务的人的，整百元而分别写着材料、人工、运费的，也不算。"
        "{odd_days} 天内分毫不差的零散金额（不是 50 的整数倍；不满 2000 元的，不是 10 的），"
        "不论摘要和类别都算，除非三个以上的月份都有这个数。"
        "写着同一个组、不少于 1000 元的，这样的金额 {days} 天内都算。"
        "只有期次（第二期、尾款）或备注不同的，列为没有比对。月份、组别、职务只看摘要的字面；"
        "摘要写着工资、租金、利息、水电、保洁、清运、分期或还贷的，不在同一个月就算按月一笔。"
        "上面说不算的（比如组别不同），金额再零散也不算。后来退回不到一半的，仍按原来的金额比。"
        "写的月份（季度、半年、全年）已经付过、每月的钱数又相同的，不论隔多久都算："
        "摘要是同一件事，或者相近而收款方相同。"
        "两笔都写一整年的，要有一笔写明全年，又都没有写期次、一半才算；只写年份的和付了三笔的，可能是分次付，"
        "列为没有比对；四笔以上的当作分期，不列。"
        "只有收款方相同或只是摘要相近的，按月的开支钱数不同的，和别的月份也付这么多笔的，列为没有比对。"
        "收款方不同、却有一笔写着另一笔的收款方的，"
        "照样算；{far_days} 天内摘要写着前一笔的日子和同一件事的，也算。"
        "此外收款方不同或者隔得更久的同一件事，1000 元以上的列为没有比对；不知道收款方的整百元不列。"
        "{days} 天内付给同一个收款方同样的钱（1000 元以上，账上不到四笔）、摘要不相近的，也列为没有比对。"
        "其中一笔写着一整年、另一笔写着同一年或者就在那一年付的，不论隔多久都列出。"
        "14 天内接连的两三笔，加起来正好是 {days} 天内同一件事的另一笔（1000 元以上）的，也算；"
        "其中写着期次的、收款方不同的、整千元的（不知道收款方的，整百元的），列为没有比对。"
        "拆得更碎或凑得不正好的，查不出来。"
        "前一笔是已经还清的借款的，不算。"
        "60 天内付给同一个收款方的两笔（1000 元以上，不是日常开支）相差不到百分之一的："
        "在一周内或者摘要相近的也算，其余列为没有比对。"
        "金额不含第一笔。"
        "月份要带「月」字才认得。收款方是不是同一个，和同一天重复报销的规则一样看。"
        "至少四个月都有或者多于四笔的算按月一笔，其中同一个月多出一两笔的才问；小额慰问是指不超过 1000 元的。"
        "同一张发票够付这几笔的，不算。"
        "已经作为多付的工程款、重复使用的票据或发票提出的，并在那一条里问。"
    )
    why = N_("隔几周换个说法再报一次，逐月看账的人不容易发现；两件不同的事，金额很少正好一样。")
    innocent = N_("分期付款；按月发的工资；同样的东西又买了一次。")
    look_at = N_("两笔各自的发票、送货单或验收记录：日期和号码是不是不同，东西是不是有两份。")
    needs = (LEDGER,)
    looks_back = NEIGHBOURS
    also_reads = ("projects", "cadre_pay")

    days: int = 120
    small_days: int = 45
    odd_days: int = 60
    far_days: int = 300
    least: Decimal = Decimal(200)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each payment that others repeat; the last of them comes first."""
        parts: dict[Row, Decimal] = {}
        unsure: dict[Row, Decimal] = {}
        asked: set[LedgerEntry] = set()
        for equal in books.once(equal_payments):
            if equal[0].amount < self.least:
                continue
            days = self.small_days if equal[0].amount < 1000 else self.days
            is_rare = len({(entry.day.year, entry.day.month) for entry in equal}) < REGULAR_MONTHS - 1
            chains: dict[int, list[LedgerEntry]] = {}
            for at, later in enumerate(equal):
                for before in range(at - 1, max(at - NEIGHBOURS, 0) - 1, -1):
                    earlier = equal[before]
                    if (gap := (later.day - earlier.day).days) > self.far_days:
                        break
                    is_one_place = not places_of(earlier.summary).isdisjoint(places_of(later.summary))
                    odd_days = max(self.odd_days, days * is_one_place) if is_rare else -1
                    if (
                        (gap > days and not _is_same_purchase(earlier, later))
                        or not _resembles(books, earlier, later, odd_days)
                        or _is_regular(equal, before, at)
                        or books.once(repaid_advances).get(earlier, date.max) <= later.day
                    ):
                        continue
                    is_one = _may_be_one(books, earlier, later) or _is_passed_on(books, earlier, later)
                    if not is_one or (gap > days and not _names_time_of(later, earlier)):
                        unsure |= {later.row: later.amount} if _is_striking(books, earlier, later) else {}
                    elif _is_next_part(earlier, later):
                        parts[later.row] = later.amount
                    else:
                        parts.pop(later.row, None)
                        unsure.pop(later.row, None)
                        chains[at] = chains.pop(before, [earlier])
                        chains[at].append(later)
                        break
            for chain in (one[::-1] for one in chains.values()):
                asked.update(chain[:-1])
                message = _(
                    "{day} 付了 {amount} 元，"
                    "{earlier} 已经付过 {before} 元。按摘要和金额看可能是同一件事，不能肯定。"
                ).format(
                    day=chain[0].day,
                    amount=money(chain[0].amount),
                    earlier=chain[1].day,
                    before=money(chain[1].amount),
                )
                message += _said_of_all(chain)
                yield self.flag([e.row for e in chain], total_of(chain[:-1]), message, is_likely=True)
        reason = _(
            "有的支出和前一笔金额相同、摘要相近，只是写着不同的期次，或者备注写着不同的月份，无法核对。"
        )
        yield from self.unproved(books, reason, list(parts.items()))
        repeats = [
            one
            for one in repeats_of(books, partial(_may_be_one_post, books))
            if one.later not in asked and one.later.row not in parts and one.amount >= self.least
        ]
        told = {*parts, *(one.later.row for one in repeats)}
        reason = _("有的支出和前一笔金额相同、写的是同一件事，只是收款方不同或者隔得久，无法核对。")
        yield from self.unproved(books, reason, [one for one in unsure.items() if one[0] not in told])
        reason = _("有的支出和前一笔金额相同、收款方也相同，只是摘要不像同一件事，无法核对。")
        reworded = dict.fromkeys(one for one in self._reworded(books) if one not in asked)
        yield from self.unproved(
            books, reason, [(e.row, e.amount) for e in reworded if e.row not in told and e.row not in unsure]
        )
        told.update(unsure, (one.row for one in (*asked, *reworded)))
        reason = _("有的支出和前一笔金额相同、收款方也相同，像是为同一年付的，无法核对。")
        yearly = (one for one in _yearly_repeats(books) if one.row not in told)
        yield from self.unproved(books, reason, [(one.row, one.amount) for one in yearly])
        yield from near_repeats(self, books, books.once(equal_payments), told)
        yield from self._of_same_month(books, repeats)
        yield from self._in_parts(books, asked)

    def _reworded(self, books: Books) -> Iterator[LedgerEntry]:
        """Yield each payment that gives one payee a rare amount again, in words that are not alike."""
        for equal in books.once(equal_payments):
            if equal[0].amount >= _LEAST_STRIKING and len(equal) < REGULAR_MONTHS:
                for earlier, later in combinations(equal, 2):
                    if (
                        (later.day - earlier.day).days <= self.days
                        and later.category not in PAY
                        and all(parties_of(books, one).payee for one in (earlier, later))
                        and _may_be_one(books, earlier, later)
                        and not are_alike(earlier.summary, later.summary)
                        and not marked_apart(earlier.summary, later.summary)
                        and earlier not in books.once(repaid_advances)
                    ):
                        yield later
                        break

    def _in_parts(self, books: Books, asked: set[LedgerEntry]) -> Iterator[Flag | NotCompared]:
        """Yield what is paid both whole and in parts, unless it is ``asked`` about."""
        payments = [one for one in books.payments if one.category not in _BY_RATE and one not in asked]
        unsure: list[tuple[Row, Decimal | None]] = []
        for whole, parts in wholes_with_parts(books, payments, self.days):
            amount, entries = whole.amount, sorted((whole, *parts), key=in_order, reverse=True)
            if (
                amount < _LEAST_STRIKING
                or is_running_cost(whole)
                or is_on_a_project(books, whole, 2 * amount)
            ):
                continue
            is_known = all(same_payee(books, whole, one) for one in parts)
            if amount % (1000 if is_known else 100) and all(
                _may_be_one(books, whole, one) and "part" not in marks_of(whole.summary + one.summary)
                for one in parts
            ):
                message = _(
                    "{day} 付了 {amount} 元，{first} 起的 {count} 笔加起来正好也是这个数。"
                    "按摘要和金额看可能是同一件事，不能肯定。"
                ).format(day=whole.day, amount=money(amount), first=parts[0].day, count=len(parts))
                yield self.flag([one.row for one in entries], amount, message, is_likely=True)
            else:
                unsure += [(whole.row, amount), *((one.row, None) for one in parts)]
        reason = _("有的几笔支出加起来正好是摘要相近的另一笔，可能是分期付款或者碰巧，无法核对。")
        yield from self.unproved(books, reason, unsure)

    def _of_same_month(self, books: Books, repeats: Sequence[Repeat]) -> Iterator[Flag | NotCompared]:
        """Yield what is paid again for a named month, with what was paid before."""
        unsure: dict[Row, Decimal | None] = {}
        for later, earlier, amount, is_surplus in repeats:
            first, last = earlier[0], earlier[-1]
            if is_surplus and "part" not in marked_apart(*(e.summary + e.remark for e in (last, later))):
                span = _("{first} 至 {last}").format(first=first.day, last=last.day)
                message = _("{day} 付的钱里有 {amount} 元，摘要写的月份 {earlier} 已经付过。").format(
                    day=later.day, amount=money(amount), earlier=last.day if first.day == last.day else span
                )
                rows = [one.row for one in (later, *reversed(earlier))]
                yield self.flag(rows, amount, message, is_likely=True, known_by=last.row)
            else:
                unsure.setdefault(last.row, None)
                unsure[later.row] = amount
        reason = _("有的支出写的月份以前付过，可能是补差、分次付或者付给另一个人，无法核对。")
        yield from self.unproved(books, reason, list(unsure.items()))


def _yearly_repeats(books: Books) -> Iterator[LedgerEntry]:
    """Yield the striking sums that a payee gets again for one year, unless one invoice has them all."""
    for equal in books.once(equal_payments):
        if equal[0].amount >= _LEAST_STRIKING:
            yield from (
                one for one in repeats_for_a_year(books, equal) if one not in books.once(paid_in_parts)
            )


def _said_of_all(entries: Sequence[LedgerEntry]) -> str:
    """Return how the flag's amount comes about, if several payments repeat the last of ``entries``."""
    if len(entries) <= 2:
        return ""
    return _("这样的支出共 {count} 笔，最早的一笔在 {day}，其余的合计 {amount} 元。").format(
        count=len(entries), day=entries[-1].day, amount=money(total_of(entries[:-1]))
    )


def equal_payments(books: Books) -> list[list[LedgerEntry]]:
    """Return the sets of payments of one amount; ask through ``books.once``."""
    return list(equal_amounts(books.payments, _MARGIN, partial(_compared, books)))


def _compared(books: Books, entry: LedgerEntry) -> Decimal:
    """Return the net amount; or the booked one, if another payment has it too and most of it stayed paid."""
    is_kept = entry.row.reversals and 2 * entry.amount > entry.booked
    return entry.booked if is_kept and books.once(_booked)[entry.booked] > 1 else entry.amount


def _booked(books: Books) -> Counter[Decimal]:
    return Counter(entry.booked for entry in books.payments)


def _by_payee(books: Books, entries: Sequence[LedgerEntry]) -> list[list[LedgerEntry]]:
    """Return the payments of one day in sets that may be one expense, each in the ledger's order."""
    found: list[list[LedgerEntry]] = []
    for entry in sorted(entries, key=lambda one: parties_of(books, one).payee, reverse=True):
        own = next((one for one in found[-NEIGHBOURS:] if _may_be_one(books, one[0], entry)), None)
        if own is None:
            found.append([entry])
        else:
            own.append(entry)
    return [sorted(own, key=lambda entry: entry.row.index) for own in found]


def _may_be_one(books: Books, first: LedgerEntry, second: LedgerEntry) -> bool:
    """Return False for two payees, and for the parts of an invoice that is large enough for both."""
    parts = books.once(paid_in_parts)
    are_parts = first in parts and parts[first] == parts.get(second)
    return not are_parts and same_payee(books, first, second) is not False


def _may_be_one_post(books: Books, first: LedgerEntry, second: LedgerEntry) -> bool:
    return not _differ_in(_POST, first, second) and _may_be_one(books, first, second)


def _is_passed_on(books: Books, first: LedgerEntry, second: LedgerEntry) -> bool:
    """Return whether of two payments to different payees just one names the other's."""
    ours, theirs = (
        names_payee(books, a.summary + a.remark, b) for a, b in ((first, second), (second, first))
    )
    return ours != theirs and same_payee(books, first, second) is False


def _names_time_of(later: LedgerEntry, earlier: LedgerEntry) -> bool:
    return any(time.holds(earlier.day, later.day) for time in reference_in(later.summary, later.day).times)


def _is_same_purchase(first: LedgerEntry, second: LedgerEntry) -> bool:
    """Return whether one subject has the whole of the other, and is nothing that is paid again and again."""
    return (
        first.category not in _BY_RATE
        and overlap(first.summary, second.summary) == 1
        and not is_running_cost(first)
    )


def _is_striking(books: Books, first: LedgerEntry, second: LedgerEntry) -> bool:
    """Return whether two equal payments are worth a look although their payees differ or much time passed."""
    is_same = same_payee(books, first, second)
    return (
        second.amount >= _LEAST_STRIKING
        and bool(second.amount % 100 or is_same is not None)
        and _is_same_purchase(first, second)
        and (is_same is False or _may_be_one(books, first, second))
    )


def is_in_series(books: Books, first: LedgerEntry, second: LedgerEntry) -> bool:
    """Return whether two like payments belong to a regular series of that amount."""
    if not (_resembles(books, first, second, -1) and _may_be_one(books, first, second)) or _is_next_part(
        first, second
    ):
        return False
    places = books.once(_places)
    (equal, before), (other, at) = (places.get(one, ([], 0)) for one in (first, second))
    return equal is other and bool(equal) and _is_regular(equal, before, at)


def _places(books: Books) -> dict[LedgerEntry, tuple[list[LedgerEntry], int]]:
    return {entry: (equal, at) for equal in books.once(equal_payments) for at, entry in enumerate(equal)}


def _is_next_part(first: LedgerEntry, second: LedgerEntry) -> bool:
    return bool(marked_apart(first.summary, second.summary) or marked_apart(first.remark, second.remark))


def _differ_in(words: re.Pattern[str], first: LedgerEntry, second: LedgerEntry) -> bool:
    """Return whether both summaries have some of ``words``, and none in common."""
    ours, theirs = set(words.findall(first.summary)), set(words.findall(second.summary))
    return bool(ours and theirs) and ours.isdisjoint(theirs)


def _resembles(books: Books, first: LedgerEntry, second: LedgerEntry, odd_days: int) -> bool:
    """Return whether only payees, words for an instalment, or remarks could tell two payments apart.

    Within ``odd_days`` the same odd amount is sign enough.
    """
    ours, theirs = first.summary, second.summary
    earlier, amount = _compared(books, first), _compared(books, second)
    if marked_apart(ours, theirs) - {"part"} or are_apart(ours, theirs) or abs(earlier - amount) > _MARGIN:
        return False
    if first.day == second.day and plain(ours) == plain(theirs):
        return False
    if _differ_in(_POST, first, second) or (amount % 100 == 0 and _differ_in(_SHARE_OF_JOB, first, second)):
        return False
    is_by_rate = {first.category, second.category} <= {"", *_BY_RATE}
    if is_by_rate and amount <= _MOST_PER_CASE and (amount % 100 == 0 or overlap(ours, theirs) < 0.7):
        return False
    if (
        first.category in ("", *PAY)
        and sum(row.number("发放金额") == amount for row in books.rows("cadre_pay")) > 1
    ):
        return False
    shared, shorter = shared_characters(_LABOUR.sub("", ours), _LABOUR.sub("", theirs))
    is_round = amount % 100 == 0 and amount < 5000
    signs = (
        min(shared, 3),
        shared > 0 and 2 * shared >= shorter,
        first.category == second.category != "" and not is_by_rate,
        # The less round an amount, the less likely it is met twice by chance.
        3 if amount % 1 and amount == earlier else 1 if earlier % 10 else -is_round,
        amount >= 5000 and amount % 1000 != 0,
        2 * bool(same_payee(books, first, second)),
    )
    is_odd = amount == earlier and amount % (10 if amount < 2000 else 50) != 0 and not is_by_rate
    return (sum(signs) >= 3 or (is_odd and (second.day - first.day).days <= odd_days)) and not (
        is_on_a_project(books, first, 2 * amount) and is_on_a_project(books, second, 2 * amount)
    )


def _is_regular(equal: Sequence[LedgerEntry], before: int, at: int) -> bool:
    """Return whether two of the ``equal`` payments belong to a series that has no payment too many."""
    first, second = equal[before], equal[at]
    if {"month", "quarter"} & marks_of(first.summary).keys() & marks_of(second.summary).keys():
        return False
    series = [
        entry.day.year * 12 + entry.day.month
        for entry in equal[max(at - 2 * NEIGHBOURS, 0) : at + 2 * NEIGHBOURS]
        if entry is first or entry is second or are_alike(entry.summary, first.summary)
    ]
    if len(set(series)) < REGULAR_MONTHS and len(series) <= REGULAR_MONTHS and not is_running_cost(first):
        return False
    too_many = len(series) - (series[-1] - series[0] + 1)
    return first.day.month != second.day.month or first.day == second.day or too_many not in (1, 2)
